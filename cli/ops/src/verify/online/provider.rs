//! Payments as the sandbox provider lists them.

use payments::ProviderState;
use serde::Deserialize;

/// One payment of `GET /v1/ledger`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Payment {
    /// The provider's id.
    pub id: String,
    /// Idempotency key of the authorization.
    #[serde(default)]
    pub key: String,
    pub order: String,
    /// Minor units.
    pub amount: u64,
    /// ISO 4217.
    #[serde(default)]
    pub currency: String,
    /// `authorized`, `captured`, `cancelled`, `refunded` or `declined`.
    pub status: String,
    /// Minor units.
    pub captured_amount: u64,
    /// Minor units.
    pub refunded_amount: u64,
    /// What banks have taken back and kept, in minor units.
    #[serde(default)]
    pub disputed_amount: u64,
}

impl Payment {
    /// What the seller has of the buyer's money, in minor units. Negative if a bank has taken back money that was
    /// refunded.
    pub fn kept_amount(&self) -> i128 {
        i128::from(self.captured_amount) - i128::from(self.refunded_amount) - i128::from(self.disputed_amount)
    }

    /// Whether the seller has money of the buyer.
    pub fn is_charge(&self) -> bool {
        self.kept_amount() > 0
    }

    /// Whether the money is reserved or may still be, neither captured nor released.
    pub fn is_open(&self) -> bool {
        use ProviderState::{Authorized, AwaitingBuyer, Processing};
        let state = ProviderState::parse(&self.status);
        matches!(state, Some(Authorized | AwaitingBuyer | Processing))
    }
}
