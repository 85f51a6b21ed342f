//! The checkers' record of a payment.
//!
//! It has its own arithmetic, and the simulator counts the movements of money that it observes. The checkers therefore rely
//! neither on Usher's books nor on the model's rule that money moves once.

use ledger::payments::DisputeStatus;
use payments::ProviderState;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    /// Idempotency key of the authorization.
    pub key: String,
    pub order: String,
    /// In minor units, without refunds.
    pub amount: u64,
    pub state: ProviderState,
    /// Number of captures. More than one violates P4.
    pub captures: u64,
    /// Number of refunds of everything that was left.
    pub refunds: u64,
    /// What was refunded in the provider's dashboard. Not contained in `amount`.
    pub returned_by_people: u64,
    /// What the bank has taken stays in `amount`.
    pub dispute: Option<Dispute>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dispute {
    pub status: DisputeStatus,
    /// Minor units.
    pub amount: u64,
}

impl Payment {
    /// What the buyer's bank has taken back and kept, in minor units.
    pub fn disputed(&self) -> u64 {
        let lost = self.dispute.filter(|it| it.status != DisputeStatus::Won);
        lost.map_or(0, |dispute| dispute.amount)
    }

    /// What the provider has of the payment, in minor units.
    pub fn balance(&self) -> u64 {
        match self.state {
            ProviderState::Captured => self.amount - self.disputed(),
            _ => 0,
        }
    }

    /// Whether an event at the provider can have made the order's tickets void.
    pub fn may_void_tickets(&self) -> bool {
        let has_bounced = |dispute: Dispute| dispute.status == DisputeStatus::Bounced;
        self.returned_by_people > 0 || self.dispute.is_some_and(has_bounced)
    }
}
