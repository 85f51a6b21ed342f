//! The simulated provider's webhooks.

use ledger::payments::DisputeStatus;
use payments::{ProviderState, model};
use serde_json::json;

use super::Dispute;

/// A webhook about a changed payment.
#[derive(Clone, Debug)]
pub struct Webhook {
    /// The payment's new state.
    pub kind: ProviderState,
    pub order: String,
    /// Idempotency key of the call that caused the change.
    pub key: String,
    /// The provider's payment id.
    pub reference: String,
    /// Number of the payment attempt, if it does not follow from the key.
    pub attempt: Option<u8>,
    /// What was returned of the payment, if the webhook is about that.
    pub refunded: Option<u64>,
    /// Idempotency key of the authorization.
    pub payment_key: String,
    /// The refund with this key has failed after all.
    pub has_refund_failed: bool,
    /// The new state of the payment's dispute, if the webhook is about that.
    pub dispute: Option<Dispute>,
}

impl Webhook {
    /// The webhook about a payment's state, which the call with this key has caused.
    pub(super) fn new(payment: &model::Payment, key: &str) -> Self {
        Self {
            kind: payment.status,
            order: payment.order.clone(),
            key: key.to_owned(),
            reference: payment.id.clone(),
            attempt: None,
            refunded: None,
            payment_key: String::new(),
            has_refund_failed: false,
            dispute: None,
        }
    }

    /// The webhook about the refund with this key.
    pub(super) fn of_refund(payment: &model::Payment, key: &str) -> Self {
        Self {
            refunded: Some(payment.refunded_amount),
            payment_key: payment.key.clone(),
            ..Self::new(payment, key)
        }
    }

    /// The JSON that the sandbox provider sends. `id` is the same for every repetition.
    pub fn body(&self, id: &str) -> String {
        let kind = match self.dispute.map(|dispute| dispute.status) {
            Some(DisputeStatus::ChargedBack) => "charged_back",
            Some(DisputeStatus::Won) => "dispute_won",
            Some(DisputeStatus::Bounced) => "bounced",
            None if self.has_refund_failed => "refund_failed",
            None => self.kind.name(),
        };
        let body = json!({
            "id": id, "type": kind, "order": self.order, "key": self.key,
            "reference": self.reference, "attempt": self.attempt, "refunded": self.refunded,
            "payment_key": self.payment_key,
            "dispute": self.dispute.map(|_| "dp_1"), "disputed": self.dispute.map(|dispute| dispute.amount),
        });
        body.to_string()
    }
}
