//! The payments of a paid order, and the parts into which refunds, fees and disputes split them.
//!
//! Splitting never changes the sum of a payment and its parts, and no part is removed. Example: a return with a refund
//! of 45 and a fee of 5 splits a payment of 100 into 50, 45 and 5.

use super::Claim;
use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::{RareFields, RefundDetails};
use super::table::Payments;
use crate::Money;
use crate::ids::*;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::state::Ledger;
use crate::table::fingerprint_of;
use crate::text::Text;
use crate::version;

impl Order {
    /// The key of the order's latest payment attempt. If the order is paid, this is the attempt that succeeded.
    pub(crate) fn payment_key(&self) -> AttemptKey {
        AttemptKey {
            order: self.id,
            attempt: self.attempts,
        }
    }
}

impl Payments {
    /// All money that was captured for an order, as stored payment attempts. The checkout payments come first, then the
    /// surcharges, and then the parts that were split off a payment, for example by partial refunds.
    pub(crate) fn of_order(&self, order: &Order) -> impl Iterator<Item = (AttemptKey, &Attempt)> + use<'_> {
        let id = order.id;
        let key = move |attempt| AttemptKey { order: id, attempt };
        let find = |key| Some((key, self.get(key)?));
        let own = (1..=order.attempts).map(key);
        let parts = PaymentKind::Part.numbers().map(key).map_while(find);
        let charges = own.chain(self.surcharges(order)).filter_map(find);
        charges.chain(parts).filter(|(_, attempt)| attempt.captured)
    }

    /// The money that the organizer has retained from an order's returned tickets, as a fee or in exchange for store
    /// credit. Example: a ticket of 50 was paid by card, and returned for a credit of 45 and a fee of 5, so the result
    /// is 50.
    pub(crate) fn retained(&self, order: &Order) -> Money {
        let attempts = self.of_order(order).map(|(_, attempt)| attempt);
        let kept = attempts.filter(|attempt| attempt.state == AttemptState::Kept);
        kept.fold(Money::ZERO, |sum, kept| sum.saturating_add(kept.amount))
    }

    /// The key of the payment part that holds the money which the organizer has kept from an order's returned tickets,
    /// such as fees. An order has at most one such part; `None` if it has none.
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

    /// Moves up to `amount` from a part back to the payment from which it was split, and returns the amount moved.
    /// Example: moving 20 turns a payment of 70 and a part of 30 into 90 and 10. Nothing is moved unless the payment is
    /// in the state `Captured`.
    pub(crate) fn merge_back(&mut self, part: AttemptKey, paid: AttemptKey, amount: Money) -> Money {
        let is_captured = |paid: &Attempt| paid.state == AttemptState::Captured;
        if !self.get(paid).is_some_and(is_captured) {
            return Money::ZERO;
        }
        self.move_amount(part, paid, amount)
    }

    /// Moves up to `amount` between two records of one payment, and returns the amount moved.
    pub(super) fn move_amount(&mut self, from: AttemptKey, to: AttemptKey, amount: Money) -> Money {
        let amount = self.get(from).map_or(Money::ZERO, |part| part.amount.min(amount));
        self.change(from, |part| part.amount -= amount);
        self.change(to, |paid| paid.amount += amount);
        amount
    }
}

impl Ledger {
    /// The amount that the buyer has got back, by refund or chargeback, without returning tickets. It is subtracted
    /// from the next refund of tickets. Example: the valid tickets cost 100, and 80 are left of the payments, so the
    /// result is 20.
    pub fn refunded_in_advance(&self, order: &Order) -> Money {
        if order.is_paid() {
            order.amount().saturating_sub(self.payments.kept_of(order))
        } else {
            Money::ZERO
        }
    }

    /// The rejection for a change, such as a partial refund, that needs another payment record although the order
    /// already has the maximum number of them.
    pub(crate) fn no_payment_number(&self) -> Rejection {
        if self.version >= version::REFUNDS_LIMITED {
            Rejection::RefundsMax
        } else {
            Rejection::Overloaded
        }
    }

    /// The records of an order's checkout payment: the latest payment attempt, and the parts that were split off a
    /// payment, for example by a partial refund.
    pub(crate) fn parts_of_payment<'a>(&'a self, order: &'a Order) -> impl Iterator<Item = (AttemptKey, &'a Attempt)> {
        let attempts = self.payments.of_order(order);
        attempts.filter(|(key, _)| key.attempt == order.attempts || key.kind() == PaymentKind::Part)
    }

    /// The sum of those parts of an order's payment whose state is in `states`. A payment is split into parts by
    /// partial refunds, for example. If €30 of €100 were refunded, the sum for the state `Refunded` is €30.
    pub(crate) fn sum_of_parts(&self, order: &Order, states: &[AttemptState]) -> Money {
        let parts = self.parts_of_payment(order).map(|(_, part)| part);
        let wanted = parts.filter(|part| states.contains(&part.state));
        wanted.fold(Money::ZERO, |sum, part| sum.saturating_add(part.amount))
    }

    /// A number that keeps the idempotency keys of an order's refunds unique after a restore from a backup. A restore
    /// can lose the record of a refund. If a new refund reused the lost refund's key, the provider would report the new
    /// refund as done without paying.
    ///
    /// A new claim adds the number to [`RefundDetails::request`], which is part of the key. It is random. Below cluster
    /// version 8, it is the sum of the refunds that the ledger knows only from the provider's reports, and below
    /// version 5 it is 0.
    pub(super) fn refund_key_offset(&self, id: OrderId) -> u64 {
        if self.version >= version::REFUND_FACTS {
            return fingerprint_of(&(self.entropy, id, self.payments.free_part_numbers(id) as u64));
        }
        let parts = self.orders.get(&id).map(|it| self.parts_of_payment(it));
        let parts = parts.into_iter().flatten().map(|(_, part)| part);
        let foreign = parts.filter(|part| part.is_foreign_refund());
        foreign
            .map(|part| part.amount)
            .fold(Money::ZERO, Money::saturating_add)
            .0
    }

    /// Moves up to `amount` of a payment or part into `state`, and returns the amount moved, which is at most what the
    /// source has. Example: taking 30 from a captured payment of 100 leaves 70, and creates a part of 30 in `state`.
    ///
    /// # Errors
    /// `RefundsMax` if the order already has the largest number of payment parts; nothing has changed then.
    pub(crate) fn take_from_payment(
        &mut self,
        key: AttemptKey,
        amount: Money,
        state: AttemptState,
        describe: impl FnOnce(&mut RefundDetails),
    ) -> Result<Money, Rejection> {
        let now = self.clock.now;
        let Some(source) = self.payments.get(key) else {
            return Ok(Money::ZERO);
        };
        let amount = amount.min(source.amount);
        let offset = match state {
            AttemptState::Refunding | AttemptState::RefundSuspended => self.refund_key_offset(key.order),
            _ => 0,
        };
        let describe = |refund: &mut RefundDetails| {
            describe(refund);
            refund.request = refund.request.wrapping_add(offset);
        };
        // The payment of a paid order stays captured, also without an amount.
        let stays = key.kind() == PaymentKind::Checkout && source.state == AttemptState::Captured;
        // A claim on retained money gets a new number, which shows that earlier refunds were known when it was granted.
        let is_granted = (key.kind(), source.state) == (PaymentKind::Part, AttemptState::Kept)
            && (state == AttemptState::Refunding || AttemptState::UNPAID.contains(&state))
            && self.version >= version::REFUND_FACTS;
        match amount {
            Money::ZERO => {}
            _ if amount == source.amount && !stays && !is_granted => {
                self.payments.change(key, |whole| {
                    whole.enter(state, now);
                    whole.rare.change_refund(describe);
                });
            }
            _ => {
                let is_claim = self.is_open_claim(key.order, source);
                let mut refund = RefundDetails::default();
                describe(&mut refund);
                self.split_payment(key, amount, state, refund, now)?;
                if is_claim && self.version >= version::REFUND_FACTS {
                    self.renew_claim(key);
                }
            }
        }
        Ok(amount)
    }

    /// Gives a claim whose amount has changed a new idempotency key. If its old key may have paid it, it becomes a debt
    /// that is held.
    fn renew_claim(&mut self, key: AttemptKey) {
        let (request, now) = (self.refund_key_offset(key.order), self.clock.now);
        let is_unknown = self.refund_of_claim(key).is_some();
        self.payments.change(key, |claim| {
            // Below cluster version 8, an unanswered call has left only the flag.
            let is_old = claim.rare.refund().is_none_or(|it| it.claim == Claim::default());
            claim.rare.change_refund(|it| it.request = request);
            if is_unknown || is_old && claim.unknown {
                claim.enter(AttemptState::Owed, now);
            }
        });
    }

    /// Splits `amount` off a payment, as a new attempt in `state`, and returns its key: splitting 30 off 100 leaves 70.
    /// Fails if the order already has the largest number of payment parts.
    pub(crate) fn split_payment(
        &mut self,
        paid: AttemptKey,
        amount: Money,
        state: AttemptState,
        refund: RefundDetails,
        now: Timestamp,
    ) -> Result<AttemptKey, Rejection> {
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
        Ok(key(number))
    }
}
