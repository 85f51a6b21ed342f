use ledger::events::EventPlan;
use ledger::seats::{FirstOrders, SavedEventSeats, Stock};
use ledger::snapshot::EventPart;

use crate::error::DecodeError;
use crate::wire::{Wire, counter, unless_default};
use crate::{messages, v1};

messages! {
    Stock = SavedStock { available, held, first_orders as unless_default }
    FirstOrders = FirstOrders { count, choosing_ms as counter }
}

/// The values of the event's seats are fields of the part.
impl Wire<v1::SavedEvent> for EventPart {
    fn encode(&self) -> v1::SavedEvent {
        v1::SavedEvent {
            plan: self.plan.encode(),
            told: self.seats.reported.encode(),
            told_at_ms: self.seats.reported_at.encode(),
            told_due_ms: self.seats.due_at.encode(),
            revisions: self.seats.revisions.encode(),
            room_due_ms: self.waiting_room_due.encode(),
            first_orders: unless_default::encode(&self.seats.first_orders),
        }
    }

    fn decode(wire: v1::SavedEvent, _: &'static str) -> Result<Self, DecodeError> {
        let plan: EventPlan = Wire::decode(wire.plan, "SavedEvent.plan")?;
        let revisions = wire.revisions.into_iter();
        let revisions = revisions.map(|wire| counter::decode(wire, "SavedEvent.revisions"));
        let seats = SavedEventSeats {
            event: plan.event,
            reported: Wire::decode(wire.told, "SavedEvent.told")?,
            reported_at: Wire::decode(wire.told_at_ms, "SavedEvent.told_at_ms")?,
            due_at: Wire::decode(wire.told_due_ms, "SavedEvent.told_due_ms")?,
            first_orders: unless_default::decode(wire.first_orders, "SavedEvent.first_orders")?,
            revisions: revisions.collect::<Result<_, _>>()?,
        };
        Ok(Self {
            plan,
            seats,
            waiting_room_due: Wire::decode(wire.room_due_ms, "SavedEvent.room_due_ms")?,
        })
    }
}
