//! The payments of a paid order, and the parts into which refunds, fees and disputes split them.
//!
//! Splitting never changes the sum of a payment and its parts, and no part is removed.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::{RareFields, RefundDetails};
use super::table::Payments;
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::text::Text;
use crate::version;

impl Order {
    /// Key of the latest payment attempt, which is the payment of a paid order.
    pub(crate) fn payment_key(&self) -> AttemptKey {
        AttemptKey {
            order: self.id,
            attempt: self.attempts,
        }
    }
}

impl Payments {
    /// All captured payments of an order, then its surcharges, then the parts of its payment.
    pub(crate) fn of_order(
        &self,
        order: &Order,
    ) -> impl Iterator<Item = (AttemptKey, &Attempt)> + use<'_> {
        let id = order.id;
        let key = move |attempt| AttemptKey { order: id, attempt };
        let find = |key| Some((key, self.get(key)?));
        let own = (1..=order.attempts).map(key);
        let parts = PaymentKind::Part.numbers().map(key).map_while(find);
        let charges = own.chain(self.surcharges(order)).filter_map(find);
        charges.chain(parts).filter(|(_, attempt)| attempt.captured)
    }

    /// The money that was retained for returned tickets, as a fee or for credit, in minor units.
    pub(crate) fn retained(&self, order: &Order) -> u64 {
        let attempts = self.of_order(order).map(|(_, attempt)| attempt);
        let kept = attempts.filter(|attempt| attempt.state == AttemptState::Kept);
        kept.fold(0, |sum, kept| sum.saturating_add(kept.amount))
    }

    /// The key of the retained part of an order's own payment, of which there is at most one; `None` if nothing is retained.
    pub(crate) fn retained_part(&self, order: OrderId) -> Option<AttemptKey> {
        let key = |attempt| AttemptKey { order, attempt };
        let keys = PaymentKind::Part.numbers().map(key);
        let mut parts = keys.map_while(|key| Some((key, self.get(key)?.state)));
        Some(parts.find(|(_, state)| *state == AttemptState::Kept)?.0)
    }

    pub(crate) fn free_part_numbers(&self, order: OrderId) -> usize {
        let numbers = PaymentKind::Part.assignable_numbers();
        numbers
            .filter(|&attempt| self.get(AttemptKey { order, attempt }).is_none())
            .count()
    }

    /// Moves up to `amount` from a part back to its payment, unless that is being refunded. Returns the amount moved, in minor units.
    pub(crate) fn merge_back(&mut self, part: AttemptKey, paid: AttemptKey, amount: u64) -> u64 {
        let is_captured = |paid: &Attempt| paid.state == AttemptState::Captured;
        if !self.get(paid).is_some_and(is_captured) {
            return 0;
        }
        let amount = self.get(part).map_or(0, |part| part.amount.min(amount));
        self.change(part, |part| part.amount -= amount);
        self.change(paid, |paid| paid.amount += amount);
        amount
    }
}

impl Ledger {
    /// The amount that was refunded without tickets or charged back, in minor units. It counts for the tickets that are refunded
    /// next. Example: the valid tickets cost 100, and 80 are left of the payments, so 20 were refunded in advance.
    pub fn refunded_in_advance(&self, order: &Order) -> u64 {
        match order.is_paid() {
            true => order.amount().saturating_sub(self.payments.kept_of(order)),
            false => 0,
        }
    }

    /// The rejection of a change for which an order has no payment number left.
    pub(crate) fn no_payment_number(&self) -> Rejection {
        match self.version >= version::REFUNDS_LIMITED {
            true => Rejection::RefundsMax,
            false => Rejection::Overloaded,
        }
    }

    /// The order's own payment, and the parts that were split off it.
    pub(crate) fn parts_of_payment<'a>(
        &'a self,
        order: &'a Order,
    ) -> impl Iterator<Item = (AttemptKey, &'a Attempt)> {
        let attempts = self.payments.of_order(order);
        attempts.filter(|(key, _)| key.attempt == order.attempts || key.kind() == PaymentKind::Part)
    }

    /// How much of the order's own payment is in one of these states, in minor units.
    pub(crate) fn sum_of_parts(&self, order: &Order, states: &[AttemptState]) -> u64 {
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let wanted = parts.filter(|part| states.contains(&part.state));
        wanted.fold(0, |sum, part| sum.saturating_add(part.amount))
    }

    /// The offset that a new refund adds to [`RefundDetails::request`], and so to its idempotency key: the sum of the order's refunds
    /// that only the provider has reported, in minor units. It is 0 below cluster version 5.
    ///
    /// That sum includes Usher's own refunds that were lost in a restore from a backup. Without the offset, a new refund could reuse
    /// the key of a lost one, and the provider would report it as done without making it.
    pub(super) fn refund_key_offset(&self, id: OrderId) -> u64 {
        let parts = self.orders.get(&id).map(|it| self.parts_of_payment(it));
        let parts = parts.into_iter().flatten().map(|(_, part)| part);
        let foreign = parts.filter(|part| part.is_foreign_refund());
        foreign.fold(0, |sum, part| sum.saturating_add(part.amount))
    }

    /// Moves up to `amount` of a payment or part into `state`, and splits it if necessary. Returns the amount moved, in minor
    /// units: at most what the source has.
    ///
    /// # Errors
    /// `RefundsMax` if the order has no payment number left; nothing has changed then.
    pub(crate) fn take_from_payment(
        &mut self,
        key: AttemptKey,
        amount: u64,
        state: AttemptState,
        describe: impl FnOnce(&mut RefundDetails),
    ) -> Result<u64, Rejection> {
        let now = self.clock.now;
        let Some(source) = self.payments.get(key) else {
            return Ok(0);
        };
        let amount = amount.min(source.amount);
        let offset = match state {
            AttemptState::Refunding | AttemptState::RefundSuspended => {
                self.refund_key_offset(key.order)
            }
            _ => 0,
        };
        let describe = |refund: &mut RefundDetails| {
            describe(refund);
            refund.request = refund.request.wrapping_add(offset);
        };
        // The payment of a paid order stays captured, also without an amount.
        let stays = key.kind() == PaymentKind::Checkout && source.state == AttemptState::Captured;
        match amount {
            0 => {}
            _ if amount == source.amount && !stays => {
                self.payments.change(key, |whole| {
                    whole.enter(state, now);
                    whole.rare.change_refund(describe);
                });
            }
            _ => {
                let mut refund = RefundDetails::default();
                describe(&mut refund);
                self.split_payment(key, amount, state, refund, now)?;
            }
        }
        Ok(amount)
    }

    /// Splits `amount` off a payment, as a new attempt in `state`. Fails if the order has no payment number left.
    pub(crate) fn split_payment(
        &mut self,
        paid: AttemptKey,
        amount: u64,
        state: AttemptState,
        refund: RefundDetails,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let key = |attempt| AttemptKey { attempt, ..paid };
        let kind = match paid.kind() {
            PaymentKind::Checkout | PaymentKind::Part => PaymentKind::Part,
            PaymentKind::Surcharge | PaymentKind::Unclaimed => PaymentKind::Surcharge,
        };
        let mut numbers = kind.assignable_numbers();
        let number = numbers.find(|number| self.payments.get(key(*number)).is_none());
        let number = number.ok_or(self.no_payment_number())?;
        let whole = self.payments.change(paid, |whole| {
            whole.amount -= amount;
            whole.clone()
        });
        let part = Attempt {
            number,
            amount,
            state,
            since: now,
            rare: RareFields::new(Text::default(), refund),
            ..whole.expect("a paid order has its payment")
        };
        self.payments.insert(paid.order, part);
        Ok(())
    }
}
