//! The time at which the money of a payment was taken.

use ledger::Timestamp;
use ledger::orders::Order;
use ledger::payments::{Attempt, AttemptState, PaymentKind};

use crate::receipts::seconds;

/// A refund replaces the time of the payment by its own. So the time is that of the order's receipt, which is issued when the order is
/// paid, whatever happens afterwards.
///
/// What the box office takes later for better seats has no such receipt, so its own time counts.
///
/// Orders that were paid below cluster version 4 have no receipt. After their refund only the time of the reservation is left.
pub fn taken_at(order: &Order, attempt: &Attempt) -> Timestamp {
    if attempt.kind() == PaymentKind::Surcharge {
        return attempt.since;
    }
    let invoice = order.invoice();
    match (invoice, attempt.state) {
        (Some(invoice), _) => seconds(invoice.issued.at_s),
        (None, AttemptState::Captured) => attempt.since,
        (None, _) => order.ordered_at(),
    }
}
