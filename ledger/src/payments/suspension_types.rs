//! Suspensions of payments, as they are reported and as the ledger keeps them.

use crate::Money;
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
    /// The order's event was cancelled, and its money is going back to the online payment from which an exchange has
    /// brought it. From cluster version 8 on.
    Exchange,
    /// A restore or a repair may have lost a refund or a payout, and a person has to decide. From cluster version 8 on.
    Restore,
}

impl SuspensionCause {
    /// The cause's name in the API.
    pub fn name(self) -> &'static str {
        match self {
            Self::CaptureFailed => "capture_failed",
            Self::RefundFailed => "refund_failed",
            Self::BankDebit => "bank_debit",
            Self::Restore => "restore",
            Self::Exchange => "exchange",
        }
    }
}

/// The content of [`Command::RecordSuspension`](crate::Command::RecordSuspension).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordSuspension {
    pub order: OrderId,
    /// The provider's id of the failed capture or refund, or the id of the bank statement's entry. Reports with the
    /// same id are about one suspension.
    pub id: String,
    pub cause: SuspensionCause,
    /// Whether the report begins the suspension (`true`) or ends it (`false`). An end that arrives first is stored too,
    /// so that the delayed report of the beginning has no effect.
    pub is_open: bool,
    /// The amount of the capture, refund or bank debit whose outcome is open.
    pub amount: Money,
    /// The provider's explanation of the failure, which is shown to the organizer.
    pub reason: String,
    /// When the report was made, by the clock of its sender. The time is used only to order reports about the same
    /// suspension: the latest report applies. If two times are equal, the report that ends the suspension applies.
    pub reported_at: Timestamp,
}

/// The stored state of a suspension: a capture, refund or bank debit whose outcome is or was in doubt. The fields come
/// from the latest [`RecordSuspension`] command about it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suspension {
    pub id: Text,
    pub cause: SuspensionCause,
    pub is_open: bool,
    /// The amount of the capture, refund or bank debit whose outcome is not known yet.
    pub amount: Money,
    pub reason: Text,
    pub reported_at: Timestamp,
    /// When the suspension last began, by the ledger's clock. Further reports of an open suspension do not move this
    /// time.
    pub since: Timestamp,
}

impl Suspension {
    pub(crate) fn rewind(&mut self, rewind: Rewind) {
        self.since = self.since.min(rewind.to);
    }
}
