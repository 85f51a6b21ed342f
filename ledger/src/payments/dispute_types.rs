//! Chargebacks and failed payments, as the provider reports them and as the ledger keeps them.

use std::hash::{Hash, Hasher};

use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::text::Text;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DisputeStatus {
    /// The bank has taken the money. The dispute is open or lost.
    ChargedBack,
    /// The dispute has ended in the organizer's favour, and the bank has returned the money.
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
    /// The opening time of the order as the report states it; see [`Command::RecordPayment`](crate::Command::RecordPayment).
    pub opened_s: Option<u32>,
    /// The provider's id of the dispute. The latest report with an id replaces earlier ones, so it must state the dispute's
    /// present state.
    pub id: String,
    pub status: DisputeStatus,
    /// The amount that the bank has taken and not given back, in minor units. For a bounced payment, 0 stands for all that was not
    /// refunded: 70 for a payment of 100 with a refund of 30. Below cluster version 6, a bounce always takes all that was not refunded.
    pub amount: u64,
    /// The provider's code for the reason of the dispute.
    pub reason: String,
    /// The value of [`Dispute::reports`] before the provider was asked; 0 for a new dispute. If the count has changed since, this
    /// report may be outdated and is refused.
    pub earlier_reports: u32,
    /// The present use of the money that each exchange has carried away from the order. It only decides which order bears which
    /// part of the loss. Empty below cluster version 6.
    pub carried: Vec<CarriedMoney>,
    /// The clerk whose till for bank transfers has lost the money, if that is not the account of the order's own payment. Example: a
    /// surcharge of 30 on a card order was paid by transfer, and the bank has taken it back. From cluster version 7 on.
    pub transfer_clerk: Option<BuyerId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dispute {
    /// The provider's id of the dispute, from [`RecordDispute::id`].
    pub id: Text,
    pub status: DisputeStatus,
    /// The disputed amount in minor units.
    pub amount: u64,
    /// The provider's code for the reason of the dispute.
    pub reason: Text,
    /// When the dispute was first reported.
    pub at: Timestamp,
    /// Number of recorded reports, including those that have only confirmed the status.
    pub reports: u32,
    /// [`RecordDispute::transfer_clerk`] of the first report.
    pub transfer_clerk: Option<BuyerId>,
}

impl Hash for Dispute {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            id,
            status,
            amount,
            reason,
            at,
            reports,
            transfer_clerk,
        } = self;
        (id, status, amount, reason, at, reports).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if let Some(clerk) = transfer_clerk {
            clerk.hash(state);
        }
    }
}
