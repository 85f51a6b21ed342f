//! Chargebacks and failed payments, as the provider reports them and as the ledger keeps them.

use std::hash::{Hash, Hasher};

use crate::Money;
use crate::exchanges::CarriedMoney;
use crate::ids::*;
use crate::text::Text;

/// The [`Dispute::reason`] of a bank transfer that the bank has taken back. The new orders of exchanges get it too.
pub const TRANSFER_REVERSED: &str = "transfer_reversed";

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
    /// When the order was opened, in seconds since the Unix epoch, as the provider's report states it. It distinguishes
    /// orders that have had the same id; see [`Command::RecordPayment`](crate::Command::RecordPayment).
    pub opened_s: Option<u32>,
    /// The provider's id of the dispute. The latest report with an id replaces earlier ones, so it must state the
    /// dispute's present state.
    pub id: String,
    pub status: DisputeStatus,
    /// The amount that the bank has taken from the organizer and not given back.
    ///
    /// For a payment that has bounced, 0 means the whole payment less its refunds: 70 for a payment of 100 with a
    /// refund of 30. Below cluster version 6, every bounce is treated in this way, whatever amount it states.
    pub amount: Money,
    /// The provider's code for the reason of the dispute.
    pub reason: String,
    /// The number of reports about this dispute ([`Dispute::reports`]) that the ledger had before the caller fetched
    /// the dispute from the provider; 0 for a new dispute. If the ledger's number has changed since, this report may be
    /// outdated and is refused.
    pub earlier_reports: u32,
    /// For each order that an exchange has created from the disputed order: how much of the money that it has received
    /// pays for valid tickets, is owed to the buyer, or has become store credit. The ledger needs these amounts only to
    /// divide the disputed amount between the old order and the new orders. Empty below cluster version 6.
    pub carried: Vec<CarriedMoney>,
    /// The clerk who recorded the disputed bank transfer, if the dispute is about an additional transfer and not about
    /// the order's own payment. The loss is posted to this clerk's till.
    ///
    /// Example: an order was paid by card, a surcharge of 30 was paid by bank transfer, and the bank takes the 30 back.
    /// Used from cluster version 7 on.
    pub transfer_clerk: Option<BuyerId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dispute {
    /// The provider's id of the dispute, from [`RecordDispute::id`].
    pub id: Text,
    pub status: DisputeStatus,
    /// The disputed amount.
    pub amount: Money,
    /// The provider's code for the reason of the dispute.
    pub reason: Text,
    /// When the dispute was first reported.
    pub at: Timestamp,
    /// Number of recorded reports, including those that have only confirmed the status.
    pub reports: u32,
    /// If the dispute is about an additional bank transfer that the bank has taken back: the clerk who had recorded
    /// that transfer. The value is copied from [`RecordDispute::transfer_clerk`] in the first report of the dispute.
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
