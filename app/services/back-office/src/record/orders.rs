//! Rows of a paid order: its items, payments, postings and receipts.

use after_sale::feed::booking_view;
use api_types::orders::currency;
use api_types::problem::Problem;
use api_types::record::{OrderItemRow, OrderRow, PaymentRow, PostingRow, ReceiptRow, Rows};
use base::Context;
use base::halls::Places;
use catalogue::text;
use ledger::journal::{Booking, Totals};
use ledger::orders::Order;
use ledger::payments::AttemptState;
use ledger::{Ledger, OrderId, TicketId};
use locale::Language;
use sale::orders::status;
use sale::tickets::words::order_name;

use crate::lists::documents;
use crate::lists::money::whole;

/// Adds the rows of an order, if it was paid, and returns its tickets.
pub(super) fn add(
    context: &Context,
    places: &Places<'_>,
    id: OrderId,
    rows: &mut Rows,
) -> Result<Vec<TicketId>, Problem> {
    let Some((order, booking)) = context.read(id.home(), |ledger, _| read(ledger, id))? else {
        return Ok(Vec::new());
    };
    let order_id = text::id(id.0);
    let valid = booking.items.iter().filter(|item| item.is_valid);
    let channel = if order.is_by_office() { "box_office" } else { "online" };
    rows.orders.push(OrderRow {
        id: order_id.clone(),
        event_id: text::id(order.event.0),
        buyer_id: text::id(order.buyer.0),
        reference: order_name(id),
        status: status(order.phase()).to_owned(),
        channel: channel.to_owned(),
        ordered_at: text::time(order.ordered_at()),
        currency: currency(places.record()),
        amount: whole(valid.map(|item| item.price.price.signed()).sum::<i128>()),
        phase_no: Some(order.phase_number().into()).filter(|number| *number > 0),
    });
    for (position, item) in (1..=u16::MAX).zip(&booking.items) {
        rows.order_items.push(OrderItemRow {
            order_id: order_id.clone(),
            position,
            ticket_id: text::id(item.ticket.0),
            section_no: item.section.0,
            seat_no: item.seat.map(|seat| seat.0),
            type_no: item.price.ticket_type.into(),
            price: whole(item.price.price.0),
            discount: whole(item.price.discount.0),
            credit: whole(item.price.credit.0),
            is_valid: item.is_valid,
        });
    }
    add_money(context, places, &order_id, &booking, rows);
    add_receipts(places, &order_id, &order, rows)?;
    Ok(booking.items.iter().map(|item| item.ticket).collect())
}

fn read(ledger: &Ledger, id: OrderId) -> Option<(Order, Booking)> {
    let order = ledger.order(id).filter(|order| order.was_paid())?;
    let mut booking = ledger.booking(order);
    // No fact reports that a failed refund is tried again, so it counts as failed until it has succeeded.
    for payment in &mut booking.payments {
        let attempt = ledger.attempt(id, payment.number);
        let refund = attempt.and_then(|attempt| attempt.rare.refund());
        let is_pending = matches!(payment.state, AttemptState::Refunding | AttemptState::RefundAccepted);
        if is_pending && refund.is_some_and(|refund| refund.failures > 0) {
            payment.state = AttemptState::RefundFailed;
        }
    }
    Some((order.clone(), booking))
}

fn add_money(context: &Context, places: &Places<'_>, order_id: &str, booking: &Booking, rows: &mut Rows) {
    let view = booking_view(context, Some(places.record()), booking);
    for payment in view.payments {
        rows.payments.push(PaymentRow {
            order_id: order_id.to_owned(),
            number: payment.number.into(),
            amount: whole(payment.amount),
            state: payment.state,
            method: payment.method,
            reference: payment.reference,
            clerk_id: payment.clerk_id,
            payment_account: payment.payment_account,
        });
    }
    for (view, posting) in view.postings.into_iter().zip(&booking.postings) {
        rows.postings.push(PostingRow {
            order_id: order_id.to_owned(),
            position: view.position.into(),
            event_id: text::id(booking.order.event.0),
            currency: currency(places.record()),
            posted_at: view.at,
            kind: view.kind,
            is_reversal: view.is_reversal,
            debit: view.debit,
            credit: view.credit,
            amount: whole(view.amount),
            invoiced: whole(Totals::of([posting]).invoiced()),
            clerk_id: view.clerk_id,
            payment_account: view.payment_account,
        });
    }
}

/// A row for each document and tax rate, as the monthly statement adds them up.
fn add_receipts(places: &Places<'_>, order_id: &str, order: &Order, rows: &mut Rows) -> Result<(), Problem> {
    let mut position = 0;
    for document in documents::of_order(places, order, Language::EN)? {
        let seller = match &document.facts.tax {
            Some(stated) => &stated.seller.name,
            None => &document.facts.seller,
        };
        for (rate, documents::Amounts { net, tax, gross }) in documents::by_rate(&document) {
            position += 1;
            rows.receipts.push(ReceiptRow {
                order_id: order_id.to_owned(),
                position,
                number: document.number.clone(),
                seller: seller.clone(),
                issued_at: text::time(document.issued_at),
                corrects: document.corrects.as_ref().map(|(number, _)| number.clone()),
                tax_rate: rate.map(|rate| rate.basis_points),
                net,
                tax,
                gross,
            });
        }
    }
    Ok(())
}
