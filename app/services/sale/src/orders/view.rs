//! Orders in JSON.

use api_types::orders::{BuyerActionView, OrderCreditView, OrderView, OrderVoucher, Price};
use base::halls::Places;
use catalogue::{EventRecord, text};
use ledger::Money;
use ledger::command::CloseReason;
use ledger::mail::OrderMail;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;

use super::find::FoundOrder;
use super::seat_view::order_seat_views;
use crate::vouchers::text::code_of;

fn voucher_view(record: &EventRecord, order: &Order) -> Option<OrderVoucher> {
    let code = order.voucher()?.code;
    let voucher = record.plan.rules.voucher(code.voucher)?;
    Some(OrderVoucher {
        code: code_of(voucher, code.single),
        discount: order.discount().0,
        tickets: order.voucher_tickets(),
        required: order.needs_voucher(&record.plan),
    })
}

pub(crate) fn buyer_action_view(found: &FoundOrder) -> Option<BuyerActionView> {
    let FoundOrder::Open(order) = found else {
        return None;
    };
    let awaited = order.phase() == OrderPhase::AwaitingBuyer;
    let action = order.buyer_action().filter(|_| awaited)?;
    Some(BuyerActionView {
        url: action.url.0.clone(),
        until: text::time(action.until),
    })
}

pub fn order_view(places: &Places<'_>, found: &FoundOrder, for_buyer: bool) -> OrderView {
    let record = places.record();
    let (seats, amount, held_until) = match found {
        FoundOrder::Open(order) => {
            let seats = order_seat_views(places, order);
            // Until all seats are held, the sum is that of some of them.
            let amount = match order.phase() {
                OrderPhase::Opening => Money::ZERO,
                _ => order.amount(),
            };
            (seats, amount, Some(text::time(order.until)))
        }
        FoundOrder::Closed(_) => (Vec::new(), Money::ZERO, None),
    };
    OrderView {
        order_id: text::id(found.id().0),
        event_id: text::id(record.plan.event.0),
        status: status(found.phase()).into(),
        exchanged: matches!(found, FoundOrder::Open(order) if order.is_exchanged()),
        held_until,
        seats,
        price: Price::of(record, amount.0),
        money: None,
        disputes: Vec::new(),
        suspensions: Vec::new(),
        resold_seats: None,
        payment_account: None,
        reserved_by_office: false,
        bank_transfer: None,
        bank_transfer_until: None,
        voucher: match found {
            FoundOrder::Open(order) => voucher_view(record, order),
            FoundOrder::Closed(_) => None,
        },
        credit: match found {
            FoundOrder::Open(order) => order.credit().map(|credit| OrderCreditView {
                spent: Price::of(record, credit.spent.0),
                granted: Price::of(record, credit.granted.0),
            }),
            FoundOrder::Closed(_) => None,
        },
        ticket_ids: found.ticket_ids(),
        returned_ticket_ids: match found {
            FoundOrder::Open(order) => returned_tickets(order),
            FoundOrder::Closed(_) => Vec::new(),
        },
        attempts_left: found.attempts_left(),
        action: buyer_action_view(found).filter(|_| for_buyer),
        paused_until: None,
        mail: match found {
            FoundOrder::Open(order) => mail_state(order.mail).into(),
            FoundOrder::Closed(_) => "none".into(),
        },
    }
}

/// The ids of an order's returned tickets. Tickets that were replaced by a change of seats are not included.
fn returned_tickets(order: &Order) -> Vec<String> {
    let moved = order.moved_places();
    let legs = 0..order.legs.len();
    let returned = legs.flat_map(|leg| {
        let returned = order.returned_seats(leg);
        let tickets = (0u8..).zip(order.leg_tickets(leg));
        tickets.filter(move |(ordinal, _)| returned.contains(*ordinal) && !moved.contains(order.place(leg, *ordinal)))
    });
    returned.map(|(_, ticket)| text::id(ticket.0)).collect()
}

/// The API's name for the state of an order's email (the field `mail`).
pub(crate) fn mail_state(mail: OrderMail) -> &'static str {
    match mail {
        OrderMail::None => "none",
        OrderMail::Due(_) => "due",
        OrderMail::Sent => "sent",
        OrderMail::Undeliverable => "undeliverable",
    }
}

/// The API's name for an order's phase (the field `status`).
pub fn status(phase: OrderPhase) -> &'static str {
    match phase {
        OrderPhase::Opening | OrderPhase::Held => "pending",
        OrderPhase::Paying | OrderPhase::InDoubt | OrderPhase::Committed | OrderPhase::Refunding => "processing",
        OrderPhase::AwaitingBuyer => "action_required",
        OrderPhase::Paid => "paid",
        OrderPhase::Refunded => "refunded",
        OrderPhase::Closed(CloseReason::Cancelled) => "cancelled",
        OrderPhase::Closed(CloseReason::Expired) => "expired",
        OrderPhase::Closed(
            CloseReason::Refused
            | CloseReason::Declined
            | CloseReason::PaymentCancelled
            | CloseReason::LegLost
            | CloseReason::CaptureRefused,
        ) => "failed",
    }
}
