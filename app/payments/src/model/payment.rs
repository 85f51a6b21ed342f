//! One payment: its state transitions and its balance.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Chargeback, Refund};
use crate::{PaymentCall, ProviderState};

/// The provider's fee is 1.5 % plus 25 minor units: €1.75 for a payment of €100.
const FEE_PER_MILLE: u64 = 15;
const FEE_FIXED: u64 = 25;

/// A payment in the provider's model, with amounts in minor units. The sandbox stores and lists it, so its fields must
/// not be renamed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payment {
    /// The payment's id, chosen by the provider.
    pub id: String,
    /// Idempotency key of the authorization.
    pub key: String,
    /// The id of the order that the payment is for, as the shop has sent it to the provider.
    pub order: String,
    /// The id of the buyer, if the shop has sent it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub buyer: Option<String>,
    pub amount: u64,
    /// The currency's ISO 4217 code.
    pub currency: String,
    pub status: ProviderState,
    /// Time of the authorization, in milliseconds since the Unix epoch. Only the sandbox provider sets this field.
    pub authorized_at: u64,
    pub captured_amount: u64,
    /// The sum of the refunds that have not failed.
    pub refunded_amount: u64,
    /// All refunds, the oldest first.
    #[serde(default)]
    pub refunds: Vec<Refund>,
    /// Idempotency keys of the refunds that have not failed.
    #[serde(default)]
    pub refund_keys: Vec<String>,
    /// Reasons of the refunds that were refused, by idempotency key.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub refund_refusals: BTreeMap<String, String>,
    /// Whether the period for refunding this payment has expired, so that the simulated provider refuses all further
    /// refunds.
    #[serde(default)]
    pub refunds_expired: bool,
    /// The sum of the disputes that are not won.
    #[serde(default)]
    pub disputed_amount: u64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputes: Vec<Chargeback>,
    /// The reason why the payment has failed after its capture; `None` if it has not failed. A failed payment has the
    /// status `refunded`, and its `captured_amount` is lowered to the amount that was already refunded. For example, a
    /// payment of €100 with a refund of €30 then has a `captured_amount` of €30.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bounce: Option<String>,
    /// The provider's fee; 0 until the payment is captured.
    #[serde(default)]
    pub fee: u64,
    /// Where the buyer returns from the bank's page.
    #[serde(default)]
    pub return_url: String,
    /// Number of API calls that the simulated provider has received for this payment, including repetitions of a call.
    pub calls: u64,
}

impl Payment {
    /// Creates the payment for an authorization call. `status` must be a state before the capture.
    pub fn new(id: String, authorization: &PaymentCall, status: ProviderState) -> Self {
        Self {
            id,
            key: authorization.key.clone(),
            order: authorization.order.clone(),
            buyer: authorization.buyer.map(|it| catalogue::text::id(it.0)),
            amount: authorization.amount.0,
            currency: authorization.currency.clone(),
            status,
            authorized_at: 0,
            captured_amount: 0,
            refunded_amount: 0,
            refunds: Vec::new(),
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

    /// The captured amount less refunds; chargebacks are not deducted. €100 with €30 refunded and €20 charged back give
    /// €70.
    pub fn unrefunded(&self) -> u64 {
        self.captured_amount - self.refunded_amount
    }

    /// The captured amount less refunds and chargebacks, at least 0. €100 with €30 refunded and €20 charged back give
    /// €50.
    pub fn balance(&self) -> u64 {
        self.unrefunded().saturating_sub(self.disputed_amount)
    }

    fn is_undecided(&self) -> bool {
        use ProviderState::{AwaitingBuyer, Processing};
        matches!(self.status, AwaitingBuyer | Processing)
    }

    /// Authorizes or declines a payment that awaits its buyer or the provider. Returns false, and changes nothing, in
    /// any other state.
    pub fn decide(&mut self, is_authorized: bool) -> bool {
        let is_undecided = self.is_undecided();
        if is_undecided {
            self.status = if is_authorized {
                ProviderState::Authorized
            } else {
                ProviderState::Declined
            };
        }
        is_undecided
    }

    /// Captures an authorized payment. Returns false, and changes nothing, in any other state.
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

    /// Cancels an authorized or undecided payment. Returns false, and changes nothing, in any other state.
    pub fn cancel(&mut self) -> bool {
        let is_open = self.status == ProviderState::Authorized || self.is_undecided();
        if is_open {
            self.status = ProviderState::Cancelled;
        }
        is_open
    }
}
