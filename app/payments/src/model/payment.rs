//! One payment: its state transitions, its refunds and its balance.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Chargeback;
use crate::{PaymentCall, ProviderState};

/// The provider's fee: 1.5 % and 25 minor units.
const FEE_PER_MILLE: u64 = 15;
const FEE_FIXED: u64 = 25;

/// Amounts are in minor units. The sandbox stores and lists payments in this form, so the names of the fields are fixed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payment {
    /// Chosen by the provider.
    pub id: String,
    /// Idempotency key of the authorization.
    pub key: String,
    /// The merchant's order id.
    pub order: String,
    pub amount: u64,
    /// ISO 4217.
    pub currency: String,
    pub status: ProviderState,
    /// Milliseconds since the Unix epoch. Only the sandbox sets this field, `return_url` and `calls`.
    pub authorized_at: u64,
    pub captured_amount: u64,
    pub refunded_amount: u64,
    /// Idempotency keys of the refunds.
    #[serde(default)]
    pub refund_keys: Vec<String>,
    /// Reasons of the refunds that were refused for good, by idempotency key.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub refund_refusals: BTreeMap<String, String>,
    /// Whether all further refunds are refused.
    #[serde(default)]
    pub refunds_expired: bool,
    /// The sum of the disputes that are not won.
    #[serde(default)]
    pub disputed_amount: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputes: Vec<Chargeback>,
    /// Why the payment has failed after its capture. Its status is `refunded` then, and only what was refunded counts as captured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bounce: Option<String>,
    /// What the provider keeps, once the payment is captured.
    #[serde(default)]
    pub fee: u64,
    /// Where the buyer returns from the bank's page.
    #[serde(default)]
    pub return_url: String,
    /// Number of calls about the payment, including replayed ones.
    pub calls: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefundRefusal {
    /// The payment is not captured, or does not have the amount.
    NotRefundable,
    /// The refund is refused for good, with this code.
    Final(&'static str),
}

impl Payment {
    /// The payment that an authorization makes. `status` is a state before the capture.
    pub fn new(id: String, authorization: &PaymentCall, status: ProviderState) -> Self {
        Self {
            id,
            key: authorization.key.clone(),
            order: authorization.order.clone(),
            amount: authorization.amount,
            currency: authorization.currency.clone(),
            status,
            authorized_at: 0,
            captured_amount: 0,
            refunded_amount: 0,
            refund_keys: Vec::new(),
            refund_refusals: BTreeMap::new(),
            refunds_expired: false,
            disputed_amount: 0,
            disputes: Vec::new(),
            bounce: None,
            fee: 0,
            return_url: String::new(),
            calls: 0,
        }
    }

    /// What was captured and not refunded. It includes what banks have taken back.
    pub fn unrefunded(&self) -> u64 {
        self.captured_amount - self.refunded_amount
    }

    /// What the provider still has of the payment.
    pub fn balance(&self) -> u64 {
        self.unrefunded().saturating_sub(self.disputed_amount)
    }

    fn is_undecided(&self) -> bool {
        use ProviderState::{AwaitingBuyer, Processing};
        matches!(self.status, AwaitingBuyer | Processing)
    }

    /// Decides about a payment that awaits its buyer or the provider. Returns whether it did.
    pub fn decide(&mut self, is_authorized: bool) -> bool {
        let is_undecided = self.is_undecided();
        if is_undecided {
            self.status = match is_authorized {
                true => ProviderState::Authorized,
                false => ProviderState::Declined,
            };
        }
        is_undecided
    }

    /// Takes the reserved money. Returns whether it did.
    pub fn capture(&mut self) -> bool {
        let is_reserved = self.status == ProviderState::Authorized;
        if is_reserved {
            self.status = ProviderState::Captured;
            // A sum, so that a second capture would show.
            self.captured_amount += self.amount;
            self.fee = self.amount * FEE_PER_MILLE / 1_000 + FEE_FIXED;
        }
        is_reserved
    }

    /// Ends a payment before its capture. Returns whether it did.
    pub fn cancel(&mut self) -> bool {
        let is_open = self.status == ProviderState::Authorized || self.is_undecided();
        if is_open {
            self.status = ProviderState::Cancelled;
        }
        is_open
    }

    /// Refunds `part`, or everything that is left, and returns the amount.
    ///
    /// # Errors
    /// Why no money has moved.
    pub fn refund(&mut self, key: &str, part: Option<u64>) -> Result<u64, RefundRefusal> {
        if self.status != ProviderState::Captured {
            return Err(RefundRefusal::NotRefundable);
        }
        if let Some(reason) = self.final_refusal(part) {
            self.refund_refusals.insert(key.into(), reason.into());
            return Err(RefundRefusal::Final(reason));
        }
        if part.is_some_and(|part| part == 0 || part > self.unrefunded()) {
            return Err(RefundRefusal::NotRefundable);
        }
        let amount = part.unwrap_or(self.unrefunded());
        self.refunded_amount += amount;
        self.refund_keys.push(key.to_owned());
        if self.unrefunded() == 0 {
            self.status = ProviderState::Refunded;
        }
        Ok(amount)
    }

    /// Why a refund of `part`, or of everything that is left, is refused for good.
    pub fn final_refusal(&self, part: Option<u64>) -> Option<&'static str> {
        if self.disputed_amount > 0 && part.unwrap_or(self.unrefunded()) > self.balance() {
            return Some("charge_disputed");
        }
        self.refunds_expired.then_some("refund_period_expired")
    }

    /// Undoes the latest refund, which had this amount: the buyer's bank has sent it back.
    pub fn fail_latest_refund(&mut self, amount: u64) {
        self.refund_keys.pop();
        self.refunded_amount -= amount;
        self.status = ProviderState::Captured;
    }
}
