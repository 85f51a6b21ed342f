//! Removes an event that was deleted from the catalogue, if this shard has nothing of it.

use crate::due::Due;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::outcome::{Outcome, Receipt, Rejection};

impl Ledger {
    pub(crate) fn remove_event(&mut self, event: EventId) -> Outcome {
        let Some(state) = self.events.get(&event) else {
            return Ok(Receipt::EventRemoved);
        };
        if !state.plan.rules.sale.is_over() || self.has_orders_of(event) {
            return Err(Rejection::EventInUse);
        }
        self.removed_events.insert(event);
        self.forget_event(event);
        Ok(Receipt::EventRemoved)
    }

    /// Removes an event of which the shard has no orders and no legs.
    pub(crate) fn forget_event(&mut self, event: EventId) {
        if let Some(at) = self
            .events
            .remove(&event)
            .and_then(|it| it.waiting_room_due)
        {
            self.due.clear(at, Due::WaitingRoom(event));
        }
        self.orders.set_cancelled(event, false);
        self.waiting_rooms.remove(&event);
        self.earlier_terms.remove(&event);
        self.buyers.forget_event(event);
        self.quotas.forget_event(event);
        self.unpaid.forget_event(event);
        self.expired.forget_event(event);
        self.doors.forget_event(event);
        self.imported.forget_event(event);
        self.seats.remove_event(event, &mut self.due);
    }

    /// Whether the shard has removed the event.
    pub fn has_removed(&self, event: EventId) -> bool {
        self.removed_events.contains(&event)
    }

    /// Whether the shard has an order of the event that is not closed, or seats of one. Paid orders count for ever,
    /// refunded ones too.
    pub fn has_orders_of(&self, event: EventId) -> bool {
        let seats = self.seats.counts(event);
        seats.held + seats.pinned + seats.sold > 0 || self.orders_of(event).next().is_some()
    }
}
