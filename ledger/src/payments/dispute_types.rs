//! Chargebacks and failed payments, as the provider reports them and as the ledger keeps them.

use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::text::Text;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DisputeStatus {
    /// The bank has taken the money. The dispute is open or lost.
    ChargedBack,
    /// The provider has the money again.
    Won,
    /// The payment has failed after it was accepted.
    Bounced,
}

/// The content of [`Command::RecordDispute`](crate::Command::RecordDispute).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RecordDispute {
    pub order: OrderId,
    /// Number of the payment attempt, from 1.
    pub attempt: u8,
    /// As in [`Command::RecordPayment`](crate::Command::RecordPayment).
    pub opened_s: Option<u32>,
    /// The provider's id of the dispute. Reports with the same id are about the same one, and the latest counts, so it has to be the
    /// provider's present state.
    pub id: String,
    pub status: DisputeStatus,
    /// What the bank has taken and not given back, in minor units. 0 for a bounce of all that the provider has; below cluster version 6
    /// every bounce is taken for that.
    pub amount: u64,
    /// The provider's code.
    pub reason: String,
    /// [`Dispute::reports`] before the provider was asked; 0 for a new dispute. With another count the report is refused, because
    /// it may be older than the one that was recorded since.
    pub earlier_reports: u32,
    /// What has become of the money of the order's exchanges. It only decides which order bears which part of the loss. Empty below
    /// cluster version 6.
    pub carried: Vec<CarriedMoney>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Dispute {
    /// As [`RecordDispute::id`].
    pub id: Text,
    pub status: DisputeStatus,
    /// Minor units.
    pub amount: u64,
    /// The provider's code.
    pub reason: Text,
    /// When it was first reported.
    pub at: Timestamp,
    /// Number of recorded reports, including those that have only confirmed the status.
    pub reports: u32,
}
