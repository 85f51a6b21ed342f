//! Money that the box office takes for better seats of an order that is paid already.
//!
//! It is a payment beside the buyer's own, because it is returned by the box office and not by the payment provider.

use std::ops::Range;

use super::attempt::{Attempt, AttemptKey, AttemptState, PARTIAL_REFUND_FIRST, UNCLAIMED_FIRST};
use super::rare_fields::{RareFields, RefundDetails};
use super::table::Payments;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::orders::Order;
use crate::outcome::Rejection;
use crate::text::Text;

/// Number of the first such payment of an order. The buyer's payments have lower numbers, partial refunds higher ones.
pub const OFFICE_FIRST: u8 = 32;

/// The numbers that an order has for such payments, and for their parts.
pub(super) fn office_numbers() -> Range<u8> {
    OFFICE_FIRST..probes::limit(PARTIAL_REFUND_FIRST, OFFICE_FIRST + 4)
}

/// The numbers that an order has for parts of the buyer's own payment.
pub(super) fn part_numbers() -> Range<u8> {
    PARTIAL_REFUND_FIRST..probes::limit(UNCLAIMED_FIRST, PARTIAL_REFUND_FIRST + 4)
}

impl Payments {
    /// Keys of what the box office has taken for better seats.
    pub(super) fn at_office(&self, order: &Order) -> impl Iterator<Item = AttemptKey> + use<'_> {
        // Other orders need no search.
        let numbers = match order.moves().is_empty() {
            true => 0..0,
            false => OFFICE_FIRST..PARTIAL_REFUND_FIRST,
        };
        let order = order.id;
        let keys = numbers.map(move |attempt| AttemptKey { order, attempt });
        keys.take_while(|key| self.get(*key).is_some())
    }

    /// What is left of the buyer's payment and of what the box office has taken, in minor units.
    pub(super) fn kept_of(&self, order: &Order) -> u64 {
        let own = self.kept(AttemptKey {
            order: order.id,
            attempt: order.attempts,
        });
        let others = self.at_office(order).map(|key| self.kept(key));
        others.fold(own, u64::saturating_add)
    }

    fn has_free_number(&self, order: OrderId, mut numbers: Range<u8>) -> bool {
        numbers.any(|attempt| self.get(AttemptKey { order, attempt }).is_none())
    }
}

impl Ledger {
    /// Whether money of an order can be taken and returned in parts once more.
    pub(crate) fn check_payments(&self, order: &Order) -> Result<(), Rejection> {
        // One payment is taken, and a part of it returned later.
        let own = OFFICE_FIRST..office_numbers().end - 1;
        let has_room = |numbers| self.payments.has_free_number(order.id, numbers);
        match has_room(own) && has_room(part_numbers()) {
            true => Ok(()),
            false => Err(Rejection::Overloaded),
        }
    }

    /// Records money that the box office has taken for an order. `method` says how, and who has taken it.
    pub(crate) fn take_at_office(
        &mut self,
        id: OrderId,
        amount: u64,
        method: &str,
        now: Timestamp,
    ) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let own = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        let own = self.payments.get(own);
        let number = match own.is_some_and(|own| own.state == AttemptState::Captured) {
            true => {
                let taken = self.payments.at_office(order).count() as u8;
                OFFICE_FIRST + taken
            }
            // The tickets have cost nothing so far.
            false => {
                order.attempts += 1;
                order.attempts
            }
        };
        let event = self.events.get(&order.event);
        let payment = Attempt {
            number,
            amount,
            currency: event.map_or(*b"XXX", |event| event.plan.rules.currency),
            rare: RareFields::new(Text::default(), RefundDetails::default()),
            reference: method.into(),
            state: AttemptState::Captured,
            unknown: false,
            captured: true,
            since: now,
            opened_s: order.opened_s,
        };
        self.payments.insert(id, payment);
    }

    /// Notes what the organizer keeps for returned tickets beyond the buyer's own payment.
    pub(super) fn keep_at_office(&mut self, id: OrderId, mut amount: u64) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let event = order.event;
        let keys: Vec<AttemptKey> = self.payments.at_office(order).collect();
        for key in keys {
            let left = self.payments.kept(key);
            let part = amount.min(left);
            let Some(paid) = self.payments.get(key).filter(|_| part > 0) else {
                continue;
            };
            // The money keeps its time, by which tills count it.
            let (state, since) = (AttemptState::Kept, paid.since);
            if part == left {
                self.payments.change(key, |paid| paid.enter(state, since));
            } else {
                self.split_payment(key, part, state, RefundDetails::default(), since)?;
            }
            self.takings.entry(event).or_default().add_money(part);
            amount -= part;
        }
        Ok(())
    }

    /// Returns what the box office has taken for better seats of an order that ends.
    pub(super) fn return_office_payments(&mut self, id: OrderId, now: Timestamp) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let keys: Vec<AttemptKey> = self.payments.at_office(order).collect();
        for key in keys {
            self.payments.change(key, |payment| {
                if payment.state == AttemptState::Captured {
                    payment.enter(AttemptState::Refunding, now);
                }
            });
        }
    }
}
