//! Suspensions of payments, as they are reported and as the ledger keeps them.

use crate::clock::Rewind;
use crate::ids::{OrderId, Timestamp};
use crate::text::Text;

/// The reason why an order's refunds and payouts are suspended: a movement of its money whose outcome is not known yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SuspensionCause {
    /// The capture has failed, and the provider repeats it by itself.
    CaptureFailed,
    /// A refund has failed, and the provider repeats it by itself.
    RefundFailed,
    /// A bank statement has a debit for the order. A clerk has to decide whether it is a reversal or a refund.
    BankDebit,
}

impl SuspensionCause {
    /// The cause's name in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::CaptureFailed => "capture_failed",
            Self::RefundFailed => "refund_failed",
            Self::BankDebit => "bank_debit",
        }
    }
}

/// The content of [`Command::RecordSuspension`](crate::Command::RecordSuspension).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordSuspension {
    pub order: OrderId,
    /// The provider's id of the movement, or the id of the bank entry. Reports with the same id are about one suspension.
    pub id: String,
    pub cause: SuspensionCause,
    /// `false` ends the suspension. An end is also stored if it arrives first, so that the delayed beginning has no effect.
    pub is_open: bool,
    /// The amount of the movement, in minor units.
    pub amount: u64,
    /// The provider's text, for the organizer.
    pub reason: String,
    /// The time of the report by the reporter's clock. It only orders reports with the same id: the latest one counts, and an end
    /// counts before a beginning with the same time.
    pub reported_at: Timestamp,
}

/// A suspension with the fields of its latest [`RecordSuspension`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suspension {
    pub id: Text,
    pub cause: SuspensionCause,
    pub is_open: bool,
    /// The amount of the movement, in minor units.
    pub amount: u64,
    pub reason: Text,
    pub reported_at: Timestamp,
    /// When the suspension last began, by the ledger's clock. Further reports of an open suspension do not move this time.
    pub since: Timestamp,
}

impl Suspension {
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        self.since = self.since.min(rewind.to);
    }
}
