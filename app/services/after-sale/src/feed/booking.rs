//! Rendering of a paid order with its tickets, payments, postings and documents.

use api_types::feed::{BookingView, DocumentNumberView, ItemView, PaymentView, PostingView};
use base::Context;
use catalogue::{EventRecord, text};
use ledger::invoices::Issued;
use ledger::journal::{Account, BookedItem, BookedPayment, Booking, Posting};
use ledger::office::Till;
use ledger::payments::{AttemptState, PaymentKind, unless_default};
use sale::orders::type_name;
use sale::receipts::number::Series;

use super::view::{seat_name, section_name};

/// Sections, seats and ticket types have their present names.
pub fn booking_view(context: &Context, record: Option<&EventRecord>, booking: &Booking) -> BookingView {
    let (event, home) = (booking.order.event, booking.order.order.home());
    let restores = context.backend.restores();
    let series = Series::new(&restores, event, home);
    let document = |number: String, issued: &Issued| DocumentNumberView {
        number,
        issued_at: text::time(issued.at()),
    };
    let (invoices, corrections) = (booking.invoices.iter(), booking.corrections.iter());
    let items = (1..).zip(&booking.items);
    let postings = (booking.earlier_postings + 1..).zip(&booking.postings);
    BookingView {
        currency: booking.currency.into_iter().map(char::from).collect(),
        items: items
            .map(|(position, item)| item_view(record, position, item))
            .collect(),
        payments: booking.payments.iter().map(payment_view).collect(),
        postings: postings
            .map(|(position, posting)| posting_view(booking, position, posting))
            .collect(),
        invoices: invoices
            .map(|issued| document(series.invoice(*issued), issued))
            .collect(),
        credit_notes: corrections
            .map(|issued| document(series.correction(*issued), issued))
            .collect(),
    }
}

fn item_view(record: Option<&EventRecord>, position: u32, item: &BookedItem) -> ItemView {
    ItemView {
        position,
        ticket_id: text::id(item.ticket.0),
        section: section_name(record, item.section),
        seat_id: item.seat.map(|seat| seat_name(record, item.section, seat)),
        ticket_type: record
            .filter(|record| !record.plan.is_extra(item.section))
            .and_then(|record| type_name(record, item.price.ticket_type)),
        price: item.price.price.0,
        discount: item.price.discount.0,
        credit: item.price.credit.0,
        is_valid: item.is_valid,
    }
}

fn payment_view(payment: &BookedPayment) -> PaymentView {
    let till = Till::parse(&payment.reference);
    let account = Account::of_reference(&payment.reference);
    let id = payment.reference.payment_id().filter(|_| account == Account::Provider);
    PaymentView {
        number: payment.number,
        amount: payment.amount.0,
        state: state_name(payment.state).to_owned(),
        method: account.name().to_owned(),
        reference: id.map(str::to_owned),
        payment_account: payment_account(payment),
        clerk_id: till.map(|till| text::id(till.clerk.0)),
    }
}

fn payment_account(payment: &BookedPayment) -> Option<String> {
    unless_default(payment.reference.account())
}

/// Clients depend on these names, so they never change.
fn state_name(state: AttemptState) -> &'static str {
    match state {
        AttemptState::Authorizing | AttemptState::AwaitingBuyer | AttemptState::Resuming | AttemptState::Capturing => {
            "pending"
        }
        AttemptState::Declined => "declined",
        AttemptState::Cancelling | AttemptState::Cancelled | AttemptState::Settled => "cancelled",
        AttemptState::Captured => "captured",
        AttemptState::Refunding | AttemptState::RefundAccepted | AttemptState::RefundSuspended => "refund_pending",
        AttemptState::RefundFailed => "refund_failed",
        AttemptState::Refunded => "refunded",
        AttemptState::ReturnedOtherwise => "refunded_otherwise",
        AttemptState::Kept => "retained",
        AttemptState::Owed => "owed",
        AttemptState::ChargedBack => "charged_back",
    }
}

fn posting_view(booking: &Booking, position: u32, posting: &Posting) -> PostingView {
    // An earlier attempt can have succeeded late, at another account. It is returned, and has no postings.
    let mut payments = booking.payments.iter();
    let own = payments.rfind(|it| PaymentKind::of(it.number) == PaymentKind::Checkout);
    let online = own.filter(|_| posting.is_at_provider());
    let places = posting.seats.places();
    let tickets = places.filter_map(|place| booking.items.get(usize::from(place)));
    PostingView {
        position,
        at: text::time(posting.at),
        kind: posting.kind.name().to_owned(),
        is_reversal: posting.is_reversal,
        debit: posting.debit.name().to_owned(),
        credit: posting.credit.name().to_owned(),
        amount: posting.amount.0,
        ticket_ids: tickets.map(|item| text::id(item.ticket.0)).collect(),
        payment_account: online.and_then(payment_account),
        clerk_id: posting.till().map(|till| text::id(till.clerk.0)),
    }
}
