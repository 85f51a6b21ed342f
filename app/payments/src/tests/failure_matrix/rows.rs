//! The table of failure scenarios that the matrix plays.

use super::provider::{Fault, Kind};

/// An action or incident in a scenario, which happens before a given round.
#[derive(Clone, Copy, Debug)]
pub(super) enum Action {
    /// The buyer repeats the request to pay, or pays again after a refusal.
    Pay,
    /// The buyer comes back from the bank.
    ComeBack,
    /// The buyer abandons the current payment attempt and pays in another way.
    Abandon,
    /// The organizer requests a refund of the whole order. The request may be a repetition.
    Refund,
    RefundOneTicket,
    /// The organizer cancels the event.
    CancelEvent,
    /// The leader's clock jumps an hour ahead.
    ClockJumps,
    /// All nodes are down for a day.
    DayOff,
    /// Two payment workers try to make the same provider call.
    TwoWorkers,
    /// The cluster is restored from a backup that was taken when the payment had begun.
    Restore,
}

pub(super) struct Row {
    /// The row's number. Rows are numbered from 1 without gaps.
    pub(super) number: u8,
    pub(super) failure: &'static str,
    pub(super) faults: &'static [Fault],
    pub(super) actions: &'static [(u64, Action)],
    /// The allowed outcomes of the order. The first is the expected outcome if no worker crashes and the provider
    /// reserves money before it captures.
    pub(super) ends: &'static [End],
}

impl Row {
    pub(super) fn can_happen_at(&self, kind: Kind) -> bool {
        kind.is_adyen() || !matches!(self.faults, [F::PaysTwice | F::PaysLate])
    }

    pub(super) fn ends_at(&self, kind: Kind) -> &'static [End] {
        match self.actions {
            // The lost webhook does not come again, and the settlement report comes after the hold has ended.
            [(_, Restore)] if kind.is_adyen() => &[Over],
            _ => self.ends,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Paid,
    /// The order is paid, and one of its tickets is refunded.
    PartlyRefunded,
    Refunded,
    /// The order has ended without a sale: nothing is charged, and its seats are available again.
    Over,
}

use Action::*;
use End::*;
use Fault as F;

pub(super) const NO_ANSWER: [Fault; 60] = [F::Lost; 60];

#[rustfmt::skip] // one row a line
pub(super) const ROWS: [Row; 30] = [
    Row { number: 1, failure: "the buyer repeats the request to pay", faults: &[], actions: &[(1, Pay), (2, Pay)], ends: &[Paid] },
    Row { number: 2, failure: "none but crashes", faults: &[], actions: &[], ends: &[Paid] },
    Row { number: 3, failure: "a crash after the call", faults: &[F::CrashAfter], actions: &[], ends: &[Paid] },
    Row { number: 4, failure: "two leaders make the same call", faults: &[], actions: &[(0, TwoWorkers)], ends: &[Paid] },
    Row { number: 5, failure: "time-out, and the money is reserved", faults: &[F::AnswerLost], actions: &[], ends: &[Paid] },
    Row { number: 6, failure: "time-out, and the call never arrived", faults: &[F::Lost], actions: &[], ends: &[Paid] },
    Row { number: 7, failure: "a stored error without effect", faults: &[F::Error], actions: &[], ends: &[Over, Paid] },
    Row { number: 8, failure: "a stored error with effect", faults: &[F::ErrorDone], actions: &[], ends: &[Paid] },
    Row { number: 9, failure: "a call with the same key is running", faults: &[F::Conflict, F::Conflict], actions: &[], ends: &[Paid] },
    Row { number: 10, failure: "all nodes are down until the key is forgotten", faults: &[F::CrashAfter], actions: &[(1, DayOff)], ends: &[Paid, Over] },
    Row { number: 11, failure: "the provider refuses the capture's parameters", faults: &[F::None, F::Error], actions: &[], ends: &[Paid, Over] },
    Row { number: 12, failure: "declined, then another card", faults: &[F::Declined], actions: &[(1, Pay)], ends: &[Paid, Over] },
    Row { number: 13, failure: "the hold ends while the payment is open", faults: &[F::Lost, F::Lost, F::Lost], actions: &[(1, ClockJumps)], ends: &[Over, Paid] },
    Row { number: 14, failure: "the outcome stays unknown until the deadline", faults: &NO_ANSWER, actions: &[], ends: &[Over, Paid] },
    Row { number: 15, failure: "a cancellation races the buyer's confirmation", faults: &[F::Confirmed], actions: &[(0, Abandon), (1, Abandon)], ends: &[Paid, Over] },
    Row { number: 16, failure: "the provider decides later", faults: &[F::Undecided], actions: &[], ends: &[Paid] },
    Row { number: 17, failure: "the buyer confirms with the bank", faults: &[F::Confirmed], actions: &[(1, ComeBack)], ends: &[Paid] },
    Row { number: 18, failure: "the buyer refuses to confirm", faults: &[F::Unconfirmed], actions: &[(1, ComeBack)], ends: &[Over, Paid] },
    Row { number: 19, failure: "the buyer closes the bank's page", faults: &[F::Abandoned], actions: &[], ends: &[Over, Paid] },
    Row { number: 20, failure: "a refund is requested before the capture", faults: &[F::None, F::AnswerLost], actions: &[(0, Refund), (1, Refund)], ends: &[Paid, Refunded] },
    Row { number: 21, failure: "a refund is requested twice", faults: &[], actions: &[(5, Refund), (5, Refund), (6, Refund)], ends: &[Refunded] },
    Row { number: 22, failure: "one ticket is refunded twice, without an answer", faults: &[F::None, F::None, F::AnswerLost], actions: &[(5, RefundOneTicket), (6, RefundOneTicket)], ends: &[PartlyRefunded] },
    Row { number: 23, failure: "one ticket is refunded, then the order", faults: &[], actions: &[(5, RefundOneTicket), (5, Refund)], ends: &[Refunded] },
    Row { number: 24, failure: "the capture is refused", faults: &[F::None, F::Declined], actions: &[], ends: &[Over, Paid] },
    Row { number: 25, failure: "the event is cancelled during the payment", faults: &[F::AnswerLost], actions: &[(0, CancelEvent)], ends: &[Refunded, Over] },
    Row { number: 26, failure: "the provider is down for half an hour", faults: &[F::Lost; 30], actions: &[], ends: &[Over, Paid] },
    Row { number: 27, failure: "the leader's clock jumps an hour", faults: &[F::Lost], actions: &[(0, ClockJumps)], ends: &[Over, Paid] },
    Row { number: 28, failure: "the cluster is restored from a backup", faults: &[], actions: &[(5, Restore)], ends: &[Paid] },
    Row { number: 29, failure: "a hosted page is paid twice", faults: &[F::PaysTwice], actions: &[], ends: &[Paid] },
    Row { number: 30, failure: "a payment succeeds after its page has expired", faults: &[F::PaysLate], actions: &[], ends: &[Over] },
];
