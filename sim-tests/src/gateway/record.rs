//! The checkers' record of a payment.
//!
//! It has its own arithmetic, and the simulator counts the movements of money that it observes. The checkers therefore
//! rely neither on Usher's books nor on the model's rule that money moves once.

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
    pub by_people: ByPeople,
    /// What the bank has taken stays in `amount`.
    pub dispute: Option<Dispute>,
}

/// A payment's refund in the provider's dashboard, in minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ByPeople {
    /// Whether there is one, even if it has failed since.
    pub was_made: bool,
    /// Its amount, unless it has failed. Not contained in [`Payment::amount`].
    pub returned: u64,
    /// The same, but 0 if Usher could know of it when it refunded tickets, and therefore had to deduct it.
    pub undeducted: u64,
}

impl ByPeople {
    /// A refund that none of Usher's had to allow for.
    pub fn unknown_to_calls(amount: u64) -> Self {
        Self {
            was_made: amount > 0,
            returned: amount,
            undeducted: amount,
        }
    }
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
        self.by_people.was_made || self.dispute.is_some_and(has_bounced)
    }
}
