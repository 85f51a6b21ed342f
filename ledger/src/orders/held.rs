//! Recording of which legs of a new order have their seats held. The order becomes held once all of its legs are held.
//! It ends if any leg is refused.

use super::{Order, OrderState};
use crate::change::Change;
use crate::command::{CloseReason, HoldLeg};
use crate::ids::*;
use crate::messages::Message;
use crate::outcome::{Acceptance, HeldLeg, OrderPhase, Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    /// Handles the API server's report that other shards now hold the seats of an order's `legs`.
    ///
    /// If the order has already ended, the report is rejected, and no seats have to be freed here. The message
    /// `Release` was sent for every leg when the order ended, and a released leg never holds seats again.
    pub(crate) fn record_held(&mut self, id: OrderId, legs: &[HeldLeg], now: Timestamp) -> Outcome {
        let Some(order) = self.orders.get_mut(&id) else {
            return Err(match self.closed.get(id) {
                Some(closed) => Rejection::OrderClosed { why: closed.why },
                None => Rejection::OrderUnknown,
            });
        };
        if matches!(order.state(), OrderState::Opening { .. }) {
            if legs.iter().any(|held| !fits(order, held)) {
                return Err(Rejection::OrderInvalid);
            }
            if now >= order.until {
                return Err(Rejection::HoldExpired);
            }
            for held in legs {
                order.legs[usize::from(held.leg)].hold(held);
            }
            if order.all_held() {
                order.enter(OrderState::Held, &mut self.due);
                let held = Change::OrderHeld {
                    order: order.reference(),
                    until: order.until,
                };
                self.feed.record(&mut self.seats.changes, held);
            }
        }
        Ok(order.acceptance())
    }

    /// Handles [`Message::LegHeld`]: records that one leg of an opening order holds its seats.
    pub(crate) fn leg_held(&mut self, id: OrderId, held: &HeldLeg, now: Timestamp) {
        // A rejection needs no answer: the order has ended, or its deadline has passed and a tick will end
        // it.
        let _ = self.record_held(id, std::slice::from_ref(held), now);
    }

    /// Handles [`Message::LegRefused`]: ends an order that is still opening, because one of its legs could not be held.
    ///
    /// The message is ignored if all legs of the order have already been reported as held. This is safe: if a leg has
    /// lost its seats, pinning that leg fails before the buyer is charged.
    pub(crate) fn leg_refused(&mut self, leg: LegKey, now: Timestamp) {
        if self
            .orders
            .get(&leg.order)
            .is_some_and(|order| matches!(order.state(), OrderState::Opening { .. }))
        {
            probes::reached(probes::Mark::RelayRefused);
            self.end_order(leg.order, CloseReason::Refused, now);
        }
    }

    /// Sends a `Hold` message for each leg of an order that is not held yet. Normally the API server has the legs held
    /// and reports the result. This function is the fallback if that report does not arrive in time.
    pub(crate) fn request_legs(&mut self, id: OrderId) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        probes::reached(probes::Mark::OrderDriven);
        for leg in 0..order.legs.len() {
            let part = &order.legs[leg];
            if let Some(want) = part.want().filter(|_| !part.is_held()) {
                let hold = HoldLeg {
                    leg: order.leg_key(leg),
                    event: order.event,
                    buyer: order.buyer,
                    want,
                    until: order.until,
                    phase: order.phase_number(),
                };
                self.outboxes.send(part.shard, Message::Hold(Box::new(hold)));
            }
        }
        order.enter(OrderState::Opening { driven: true }, &mut self.due);
    }
}

/// Whether `order` has a leg with the index of `held`, and that leg has the same number of seats as `held`.
fn fits(order: &Order, held: &HeldLeg) -> bool {
    order
        .legs
        .get(usize::from(held.leg))
        .is_some_and(|leg| leg.count() == held.seats.count())
}

impl Ledger {
    /// The answer to a payment command: the order's present phase.
    pub(crate) fn payment_acceptance(&self, id: OrderId) -> Outcome {
        if let Some(order) = self.orders.get(&id) {
            return Ok(Acceptance::Payment { phase: order.phase() });
        }
        let closed = self.closed.get(id).ok_or(Rejection::OrderUnknown)?;
        Ok(Acceptance::Payment {
            phase: OrderPhase::Closed(closed.why),
        })
    }
}
