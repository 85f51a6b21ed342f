//! Data types of a booking: the feed's report about a paid order after a change.

use super::posting::Posting;
use crate::Money;
use crate::ids::*;
use crate::invoices::Issued;
use crate::orders::{OrderRef, SeatPrice};
use crate::payments::{AttemptState, PaymentRef};

/// The change feed's record of a paid order after a change: its tickets, payments and invoices, and the new postings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Booking {
    pub order: OrderRef,
    /// ISO 4217 code of the currency.
    pub currency: [u8; 3],
    /// One item for each place of the order, void tickets included. [`Posting::seats`] refers to them.
    pub items: Vec<BookedItem>,
    pub payments: Vec<BookedPayment>,
    /// The order's invoices, sorted by number. `corrections` is sorted in the same way.
    pub invoices: Vec<Issued>,
    pub corrections: Vec<Issued>,
    /// Number of postings that the order had before this change.
    pub earlier_postings: u32,
    /// The postings that the change has added.
    pub postings: Vec<Posting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct BookedItem {
    pub ticket: TicketId,
    pub section: SectionNo,
    /// The ticket's seat; `None` in a standing section.
    pub seat: Option<SeatNo>,
    pub price: SeatPrice,
    pub is_valid: bool,
}

/// A captured payment, or a part of one that is refunded or retained.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BookedPayment {
    /// Number of the payment or part in its order; see [`Attempt::number`](crate::payments::Attempt::number).
    pub number: u8,
    /// The amount of the payment. If a part of a payment was refunded or retained, that part has its own entry and is
    /// not included here. Example: after a refund of 30 from a payment of 100, the two entries have the amounts 70
    /// and 30.
    pub amount: Money,
    /// The payment's state, in a simplified form that does not change when a call to the payment provider is retried. A
    /// refund is `Refunding` until it succeeds or first fails. After a failure, it stays `RefundFailed` while it is
    /// being retried.
    pub state: AttemptState,
    /// The provider's id of the payment, or the [`Till`](crate::payments::Till) that has taken it.
    pub reference: PaymentRef,
}
