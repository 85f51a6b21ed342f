//! Paid and refunded totals of an order, for pages and emails.

use crate::ledger::Ledger;
use crate::orders::Order;
use crate::payments::{Attempt, AttemptKey, AttemptState, PaymentKind};

/// In minor units.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OrderMoney {
    /// Surcharges included, and before refunds.
    pub paid: u64,
    /// Refunds that are complete or in progress.
    pub returned: u64,
    /// The part of `returned` whose refund has failed and has not succeeded since.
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
        let parts = PaymentKind::Part.numbers().map(key);
        let parts = parts.take_while(|key| self.payments.get(*key).is_some());
        let own = std::iter::once(key(order.attempts));
        let all = own.chain(self.payments.surcharges(order)).chain(parts);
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
