//! Fees that the organizer retains from the price of returned and resold tickets.
//!
//! A fee is a payment in the state [`AttemptState::Kept`]. It comes from the checkout payment as far as possible, and from surcharges
//! beyond that.

use crate::ids::*;
use crate::ledger::Ledger;
use crate::outcome::Rejection;
use crate::payments::{AttemptKey, AttemptState, RefundDetails, keys_of_order};

impl Ledger {
    /// Retains `amount` for the returned tickets in the mask `seats`.
    pub(crate) fn retain_fee(
        &mut self,
        id: OrderId,
        amount: u64,
        seats: u64,
        now: Timestamp,
    ) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let (event, attempt) = (order.event, order.attempts);
        let paid = AttemptKey { order: id, attempt };
        let beyond = amount.saturating_sub(self.payments.kept(paid));
        let amount = amount - beyond;
        self.retain_fee_from_surcharges(id, beyond)?;
        if amount == 0 {
            return Ok(());
        }
        let is_kept = |key: &AttemptKey| {
            let known = self.payments.get(*key);
            known.is_some_and(|known| known.state == AttemptState::Kept)
        };
        match keys_of_order(id).find(is_kept) {
            Some(known) => {
                self.payments.change(paid, |paid| paid.amount -= amount);
                self.payments.change(known, |known| {
                    known.amount += amount;
                    known.rare.change_refund(|refund| refund.seats |= seats);
                });
            }
            None => {
                let refund = RefundDetails {
                    seats,
                    ..RefundDetails::default()
                };
                self.split_payment(paid, amount, AttemptState::Kept, refund, now)?;
            }
        }
        self.count_fee(event, amount);
        Ok(())
    }

    /// Retains the part of a fee that the checkout payment does not cover.
    fn retain_fee_from_surcharges(
        &mut self,
        id: OrderId,
        mut amount: u64,
    ) -> Result<(), Rejection> {
        let Some(order) = self.orders.get(&id) else {
            return Ok(());
        };
        let event = order.event;
        let keys: Vec<AttemptKey> = self.payments.surcharges(order).collect();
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
            self.count_fee(event, part);
            amount -= part;
        }
        Ok(())
    }
}
