//! Removal of an event that was deleted from the catalogue and has no orders or taken seats in this shard.

use crate::ids::*;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    pub(crate) fn remove_event(&mut self, event: EventId) -> Outcome {
        let Some(state) = self.events.get(&event) else {
            return Ok(Acceptance::EventRemoved);
        };
        if !state.plan.rules.sale.is_over() || self.has_orders_of(event) {
            return Err(Rejection::EventInUse);
        }
        self.removed_events.insert(event);
        self.forget_event(event);
        Ok(Acceptance::EventRemoved)
    }

    /// Whether the shard has removed the event.
    pub fn has_removed(&self, event: EventId) -> bool {
        self.removed_events.contains(&event)
    }

    /// Whether this shard has an order of the event, or seats that are held, pinned or sold for such an order. Orders
    /// that ended unpaid do not count. An order that was paid always counts, even after a refund.
    pub fn has_orders_of(&self, event: EventId) -> bool {
        let seats = self.seats.counts(event);
        seats.held + seats.pinned + seats.sold > 0 || self.orders_of(event).next().is_some()
    }
}
