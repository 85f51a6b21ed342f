//! The refunds of a payment. Each has an id, and stays in the payment's list after it has failed.

use ledger::payments::RefundStatus;
use ledger::{Money, Timestamp};
use serde::{Deserialize, Serialize};

use super::Payment;
use crate::{PaymentReading, ProviderRefund, ProviderState};

/// A refund in the provider's model. The sandbox stores and lists it, so its fields must not be renamed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// The refund's id, chosen by the provider.
    pub id: String,
    /// Idempotency key of the request.
    pub key: String,
    /// In minor units.
    pub amount: u64,
    /// The text that the shop has asked the provider to store with the refund.
    pub claim: String,
    pub status: RefundState,
    /// Why the refund has failed; empty unless it has.
    pub reason: String,
    /// In milliseconds since the Unix epoch.
    pub created_at: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RefundState {
    /// The money has left the payment, and is on its way to the buyer.
    Pending,
    Succeeded,
    Failed,
}

/// A request for a refund, by the shop or in the provider's dashboard.
#[derive(Clone, Copy, Debug, Default)]
pub struct RefundRequest<'a> {
    pub key: &'a str,
    /// In minor units; `None` for all that is left.
    pub amount: Option<u64>,
    pub claim: &'a str,
    /// The provider's time, in milliseconds since the Unix epoch.
    pub now_ms: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefundRefusal {
    /// The payment is not captured, or the requested refund is 0 or exceeds the amount that is left to refund.
    NotRefundable,
    /// The refund is refused permanently. The value is the provider's error code.
    Final(&'static str),
}

impl RefundRefusal {
    /// The provider's error code.
    pub fn code(self) -> &'static str {
        match self {
            Self::NotRefundable => "not_refundable",
            Self::Final(code) => code,
        }
    }
}

impl Refund {
    /// The refund as a read of its payment returns it.
    pub fn describe(&self) -> ProviderRefund {
        ProviderRefund {
            id: self.id.clone(),
            amount: Money(self.amount),
            status: match self.status {
                RefundState::Pending => RefundStatus::Pending,
                RefundState::Succeeded => RefundStatus::Succeeded,
                RefundState::Failed => RefundStatus::Failed,
            },
            key: self.key.clone(),
            claim: self.claim.clone(),
            reason: self.reason.clone(),
            created_at: Timestamp(self.created_at),
        }
    }
}

impl Payment {
    /// Makes a refund, which succeeds at once.
    ///
    /// # Errors
    /// The reason why nothing was refunded.
    pub fn refund(&mut self, request: RefundRequest<'_>) -> Result<&mut Refund, RefundRefusal> {
        let amount = request.amount.unwrap_or(self.unrefunded());
        let refusal = match self.final_refusal(request.amount) {
            _ if self.status != ProviderState::Captured => Some(RefundRefusal::NotRefundable),
            Some(reason) => Some(RefundRefusal::Final(reason)),
            None if amount == 0 || amount > self.unrefunded() => Some(RefundRefusal::NotRefundable),
            None => None,
        };
        if let Some(refusal) = refusal {
            self.refund_refusals.insert(request.key.into(), refusal.code().into());
            return Err(refusal);
        }
        self.refunded_amount += amount;
        self.refund_keys.push(request.key.to_owned());
        if self.unrefunded() == 0 {
            self.status = ProviderState::Refunded;
        }
        let index = self.refunds.len();
        self.refunds.push(Refund {
            id: format!("re_{}_{}", self.id, index + 1),
            key: request.key.to_owned(),
            amount,
            claim: request.claim.to_owned(),
            status: RefundState::Succeeded,
            reason: String::new(),
            created_at: request.now_ms,
        });
        Ok(&mut self.refunds[index])
    }

    /// The error code if a refund of `part`, or of all that is left, is refused permanently; otherwise `None`. After a
    /// chargeback of €60 on €100, a refund of more than €40 is refused.
    pub fn final_refusal(&self, part: Option<u64>) -> Option<&'static str> {
        if self.disputed_amount > 0 && part.unwrap_or(self.unrefunded()) > self.balance() {
            return Some("charge_disputed");
        }
        self.refunds_expired.then_some("refund_period_expired")
    }

    /// The refund that was made with an idempotency key, in any state.
    pub fn refund_with_key(&self, key: &str) -> Option<&Refund> {
        self.refunds.iter().find(|it| it.key == key)
    }

    /// Lets the refund with this key succeed if it is pending.
    pub fn complete_refund(&mut self, key: &str) {
        let pending = |it: &&mut Refund| it.key == key && it.status == RefundState::Pending;
        if let Some(refund) = self.refunds.iter_mut().find(pending) {
            refund.status = RefundState::Succeeded;
        }
    }

    /// Lets the refund with this key fail, which returns its money to the payment. Returns false, and changes nothing,
    /// if there is no such refund or if it has failed before.
    pub fn fail_refund(&mut self, key: &str, reason: &str) -> bool {
        let live = |it: &&mut Refund| it.key == key && it.status != RefundState::Failed;
        let Some(refund) = self.refunds.iter_mut().find(live) else {
            return false;
        };
        refund.status = RefundState::Failed;
        reason.clone_into(&mut refund.reason);
        self.refunded_amount -= refund.amount;
        self.refund_keys.retain(|known| known != key);
        self.status = ProviderState::Captured;
        true
    }

    /// The payment's refunds and disputes.
    ///
    /// Sandboxes before release 0.7 stored only the sum of the refunds. The part of the sum that the list lacks is one
    /// refund without an id.
    pub fn reading(&self) -> PaymentReading {
        let live = self.refunds.iter();
        let live = live.filter(|it| it.status != RefundState::Failed);
        let unlisted = (self.refunded_amount).saturating_sub(live.map(|it| it.amount).sum());
        let earlier = (unlisted > 0).then(|| Refund {
            id: String::new(),
            key: String::new(),
            amount: unlisted,
            claim: String::new(),
            status: RefundState::Succeeded,
            reason: String::new(),
            created_at: self.authorized_at,
        });
        let refunds = earlier.iter().chain(&self.refunds);
        PaymentReading {
            refunds: refunds.map(Refund::describe).collect(),
            disputes: self.describe_disputes(),
            left: Money(self.balance()),
            is_absent: false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sum_that_was_stored_without_its_refunds_is_read_as_one_refund() {
        let stored = r#"{"id": "p", "key": "k", "order": "o", "amount": 100, "currency": "EUR", "status": "captured",
            "authorized_at": 5, "captured_amount": 100, "refunded_amount": 30, "refund_keys": ["a", "b"], "calls": 4}"#;
        let mut payment: Payment = serde_json::from_str(stored).expect("a payment of 0.6.0");
        for (key, amount) in [("c", Some(20)), ("d", None)] {
            let request = RefundRequest {
                key,
                amount,
                ..RefundRequest::default()
            };
            payment.refund(request).expect("money is left");
        }
        assert!(payment.fail_refund("c", "lost_or_stolen_card"));
        assert!(!payment.fail_refund("c", "lost_or_stolen_card"));
        let refunds = payment.reading().refunds;
        let refunds = refunds.iter().map(|it| (&*it.id, it.amount.0, it.status));
        let expected = [
            ("", 30, RefundStatus::Succeeded),
            ("re_p_1", 20, RefundStatus::Failed),
            ("re_p_2", 50, RefundStatus::Succeeded),
        ];
        assert_eq!(refunds.collect::<Vec<_>>(), expected);
        assert_eq!(payment.unrefunded(), 20);
    }
}
