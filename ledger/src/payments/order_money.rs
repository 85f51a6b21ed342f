//! What a buyer has paid for an order, and what of it goes back: for everything that names these amounts to people.

use super::attempt::{Attempt, AttemptKey, AttemptState, PARTIAL_REFUND_FIRST, UNCLAIMED_FIRST};
use crate::ledger::Ledger;
use crate::orders::Order;

/// In minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderMoney {
    /// Whatever was returned since, with what the box office has taken for better seats.
    pub paid: u64,
    /// What is with the buyer again, or on the way.
    pub returned: u64,
    /// The part of that which the bank has sent back, and which has not reached the buyer since.
    pub stuck: u64,
}

impl Attempt {
    fn is_stuck(&self) -> bool {
        let is_over = matches!(
            self.state,
            AttemptState::Refunded | AttemptState::ReturnedOtherwise
        );
        self.is_returned() && !is_over && self.refund_failures() > 0
    }

    fn is_returned(&self) -> bool {
        match self.state {
            AttemptState::Refunding
            | AttemptState::Refunded
            | AttemptState::RefundAccepted
            | AttemptState::RefundFailed
            | AttemptState::ReturnedOtherwise => true,
            AttemptState::Authorizing
            | AttemptState::Declined
            | AttemptState::Cancelling
            | AttemptState::Cancelled
            | AttemptState::Capturing
            | AttemptState::Captured
            | AttemptState::Settled
            | AttemptState::AwaitingBuyer
            | AttemptState::Resuming
            | AttemptState::Kept => false,
        }
    }
}

impl Ledger {
    /// Nothing is paid before the payment is captured.
    pub fn money_of(&self, order: &Order) -> OrderMoney {
        let key = |attempt| AttemptKey {
            order: order.id,
            attempt,
        };
        let parts = (PARTIAL_REFUND_FIRST..UNCLAIMED_FIRST).map(key);
        let parts = parts.take_while(|key| self.payments.get(*key).is_some());
        let own = std::iter::once(key(order.attempts));
        let all = own.chain(self.payments.at_office(order)).chain(parts);
        let captured = all.filter_map(|key| self.payments.get(key));
        let captured = captured.filter(|attempt| attempt.captured);
        captured.fold(OrderMoney::default(), |sum, attempt| OrderMoney {
            paid: sum.paid.saturating_add(attempt.amount),
            returned: match attempt.is_returned() {
                true => sum.returned.saturating_add(attempt.amount),
                false => sum.returned,
            },
            stuck: match attempt.is_stuck() {
                true => sum.stuck.saturating_add(attempt.amount),
                false => sum.stuck,
            },
        })
    }
}
