//! Transfer of a held order to another buyer, in one log entry.
//!
//! The old order ends, and a new order gets its seats, deadline, ticket types, prices and promo code. The earlier buyer
//! gets back any store credit that the order had used, and their turn in the waiting room ends. The seats count against
//! the new buyer's limit. They also keep counting against the queue pass with which they were reserved
//! (`pass_owner.rs`, P7).
//!
//! Cancelling and reserving again would lose these terms, and an offer of the waiting list. The id changes, because
//! lists, the feed and the people's store assume one buyer for each order. The new order stays in the shard of the
//! earlier one, which asks the new buyer's home for their limit.

use super::part::Part;
use super::{Order, leg_keys};
use crate::PlaceMask;
use crate::buyers::BuyerKey;
use crate::change::OrderRef;
use crate::command::{ChangeBuyer, CloseReason};
use crate::ids::*;
use crate::outcome::{Outcome, Rejection};
use crate::quotas::Counter;
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::ChangeBuyer`](crate::Command::ChangeBuyer): ends a held order, and opens one with the same
    /// seats for another buyer.
    pub(crate) fn change_buyer(&mut self, change: &ChangeBuyer, now: Timestamp) -> Outcome {
        if let Some(known) = self.orders.get(&change.new_order) {
            probes::reached(probes::Mark::RepeatedCommand);
            return if known.buyer == change.to && change.new_order != change.order {
                Ok(known.acceptance())
            } else {
                Err(Rejection::OrderExistsWithDifferentContent)
            };
        }
        if let Some(closed) = self.closed.get(change.new_order) {
            return Err(Rejection::OrderClosed { why: closed.why });
        }
        let before = self.changeable_order(change.order, change.from)?.clone();
        self.check_new_order(&before, change.new_order, now)?;
        if change.to == change.from {
            return Err(Rejection::OrderInvalid);
        }
        self.check_new_buyer(&before, change.to)?;
        let all = Part::of(&before, PlaceMask::ALL);
        self.seats.check_unused(change.new_order, 0..all.legs_count())?;
        let event = before.event;
        let order = OrderRef {
            order: change.new_order,
            event,
            buyer: change.to,
        };
        self.check_limits_elsewhere(&before, change.to)?;
        let remote = self.ask_to_regroup(&before, &[(order, &all)])?;

        // Nothing below refuses the change.
        self.commit_steps();
        let key = |buyer| BuyerKey { event, buyer };
        let claims = self.seats.take_claims(leg_keys(before.id));
        self.free_seats(&before, now);
        self.end_order(before.id, CloseReason::Cancelled, now);
        self.end_turns(key(change.from), now);
        self.buyers.take(key(change.to), self.admission_count(&before), None);
        let acceptance = self.open_part(&before, order, &all, before.voucher(), &remote, now);
        self.seats.give_claims(claims, leg_keys(order.order));
        Ok(acceptance)
    }

    /// Checks that `buyer` stays within the purchase limits when taking over a held order. Unlike
    /// [`Self::check_new_buyer`], it counts the buyer's tickets in all shards.
    fn check_limits_elsewhere(&mut self, order: &Order, buyer: BuyerId) -> Result<(), Rejection> {
        let state = self.events.get(&order.event).ok_or(Rejection::EventUnknown)?;
        let seats = order.admission_count(&state.plan);
        // The seats of an order that stays with its mailbox are already counted.
        let is_counted = self.other_accounts(order.event, buyer).contains(&order.buyer);
        let max = u32::from(state.plan.rules.buyer_seats_max.max(seats));
        let counted = if is_counted { seats.into() } else { 0 };
        let limit = (Counter::person(buyer), max + counted);
        let left = self.quota(order.event, &[limit], seats.into())? as u16;
        if left < seats {
            return Err(Rejection::BuyerSeatsMax { left });
        }
        self.confirm_buyer_change(order, buyer)
    }

    /// Checks that the new buyer of an order may have its seats and its promo code. The check uses only the counts that
    /// this shard knows.
    ///
    /// # Errors
    /// The new buyer is in a cooldown, or would exceed the seat limit or the promo code's limit.
    pub fn check_new_buyer(&self, order: &Order, buyer: BuyerId) -> Result<(), Rejection> {
        let event = order.event;
        let state = self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let (rules, key) = (&state.plan.rules, BuyerKey { event, buyer });
        self.check_cooldown(key)?;
        let seats = order.admission_count(&state.plan);
        // The box office can reserve more seats than a buyer can.
        let max = rules.buyer_seats_max.max(seats);
        self.buyers.check_allowance(key, seats, max)?;
        self.check_buyer_change(order, buyer)
    }
}
