//! Reports of money that the buyer's bank has taken back.

use ledger::exchanges::CarriedMoney;
use ledger::payments::{Dispute as RecordedDispute, DisputeStatus, PaymentRef, RecordDispute};
use ledger::{Command, Money, OrderId};
use serde::{Deserialize, Serialize};

/// A chargeback, its reversal, or a payment that has failed after it was accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dispute {
    /// The provider's id, which is the same in all reports about this dispute.
    pub id: String,
    pub status: DisputeStatus,
    /// The amount that the buyer's bank has taken and not given back. There are two special cases:
    ///
    /// - A dispute that the merchant has won keeps its original amount: €100 for a won chargeback of €100.
    /// - For a payment that has failed after it was accepted, 0 means the whole rest of the payment: €70 if €30 of €100
    ///   were refunded.
    pub amount: Money,
    /// The provider's reason for the dispute, such as `fraudulent`.
    pub reason: String,
}

impl Dispute {
    /// Builds the dispute for a bounce: a payment that has failed after it was accepted, such as an unpaid direct
    /// debit. A bounce has no id of its own, so it gets the payment's id.
    pub fn bounce(reference: &str, reason: &str) -> Self {
        Self {
            id: reference.to_owned(),
            status: DisputeStatus::Bounced,
            amount: Money::ZERO,
            reason: reason.to_owned(),
        }
    }

    /// Whether the ledger's record `known` is up to date, meaning that it has this dispute's status and amount. The
    /// amount is ignored in any of these cases:
    ///
    /// - This dispute's amount is 0, which stands for the whole rest of the payment.
    /// - The merchant has won the dispute.
    pub fn is_recorded_as(&self, known: &RecordedDispute) -> bool {
        let has_amount = self.amount.is_positive() && self.status != DisputeStatus::Won;
        known.status == self.status && (known.amount == self.amount || !has_amount)
    }

    /// The command that records the dispute for an order's payment.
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
    pub reference: PaymentRef,
    /// The order and the authorization of the disputed payment. `None` if the webhook does not state them;
    /// [`PaymentGateway::origin_of`](crate::PaymentGateway::origin_of) then finds them.
    pub origin: Option<PaymentOrigin>,
    pub dispute: Dispute,
}

/// The order for which Usher created a payment, and the idempotency key of the payment's authorization.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentOrigin {
    /// Usher's order id.
    pub order: String,
    /// Idempotency key of the authorization.
    pub key: String,
}
