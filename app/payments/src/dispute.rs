//! Reports of money that the buyer's bank has taken back.

use ledger::exchanges::CarriedMoney;
use ledger::payments::{Dispute as RecordedDispute, DisputeStatus, RecordDispute};
use ledger::{Command, OrderId, version};
use serde::{Deserialize, Serialize};

/// A chargeback, its reversal, or a payment that has failed after it was accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dispute {
    /// The provider's id, which is the same in all reports about this dispute.
    pub id: String,
    pub status: DisputeStatus,
    /// What the bank has taken and not given back, in minor units. After a win it is what the bank had claimed, so a won chargeback of 100
    /// EUR still has 10,000. It is 0 for a bounce of all that is left of the payment.
    pub amount: u64,
    /// The provider's code.
    pub reason: String,
}

impl Dispute {
    /// The bounce of a payment. It has no id of its own, so it is named after the payment.
    pub fn bounce(reference: &str, reason: &str) -> Self {
        Self {
            id: reference.to_owned(),
            status: DisputeStatus::Bounced,
            amount: 0,
            reason: reason.to_owned(),
        }
    }

    /// Whether the ledger's record `known` already has this dispute's status and, where that matters, its amount. The amount is not
    /// compared if it is 0, if the dispute is won, or below the cluster version that records the provider's amounts.
    pub fn is_recorded_as(&self, known: &RecordedDispute, version: u16) -> bool {
        let has_amount = self.amount > 0
            && self.status != DisputeStatus::Won
            && version >= version::PROVIDER_AMOUNTS;
        known.status == self.status && (known.amount == self.amount || !has_amount)
    }

    /// The command that records the dispute for an order's payment. It needs cluster version 5.
    pub fn command(
        &self,
        order: OrderId,
        attempt: u8,
        opened_s: Option<u32>,
        earlier_reports: u32,
        carried: Vec<CarriedMoney>,
    ) -> Command {
        Command::RecordDispute(Box::new(RecordDispute {
            order,
            attempt,
            opened_s,
            id: self.id.clone(),
            status: self.status,
            amount: self.amount,
            reason: self.reason.clone(),
            earlier_reports,
            carried,
            transfer_clerk: None,
        }))
    }
}

/// The content of a webhook about a dispute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisputeNotice {
    /// The provider's payment id.
    pub reference: String,
    /// `None` if the webhook does not state it; see [`PaymentGateway::origin_of`](crate::PaymentGateway::origin_of).
    pub origin: Option<PaymentOrigin>,
    pub dispute: Dispute,
}

/// The order and the call for which Usher has made a payment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentOrigin {
    /// Usher's order id.
    pub order: String,
    /// Idempotency key of the authorization.
    pub key: String,
}
