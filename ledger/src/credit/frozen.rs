//! Frozen credit: store credit whose payment is suspended or gone (ADR 0069).
//!
//! Nothing is stored for it. The amount follows from the order that has granted the credit, so a won dispute or the end
//! of a suspension releases it. The balance may be in another shard than that order, so the caller of `UseCredit`
//! states the sum for the account.

use crate::Money;
use crate::orders::Order;
use crate::payments::AttemptState;
use crate::state::Ledger;

impl Ledger {
    /// The part of the credit that an order has granted and that the buyer must not spend. Example: a ticket of 50 was
    /// returned for credit, and the bank then charges back 30, so the result is 30.
    pub fn frozen_credit(&self, order: &Order) -> Money {
        let granted = order.credit().map_or(Money::ZERO, |it| it.granted);
        if self.is_suspended(order.id) {
            return granted;
        }
        let charged_back = self.sum_of_parts(order, &[AttemptState::ChargedBack]);
        let of_valid_tickets = charged_back.min(self.refunded_in_advance(order));
        let lost = self.uncovered_disputes(order).saturating_add(of_valid_tickets);
        // Credit that was withheld or withdrawn counts as a fee, so it does not cover the loss twice.
        let lost = lost.saturating_sub(self.retained_fees(order));
        granted.min(lost.saturating_add(self.unpaid_credit(order)))
    }
}
