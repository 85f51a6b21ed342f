//! Queries over the orders of an event, for reports and for refunds after its cancellation.

use std::collections::BTreeSet;

use crate::event::Sale;
use crate::events::EventState;
use crate::ids::*;
use crate::ledger::Ledger;
use crate::orders::Order;
use crate::outcome::OrderPhase;

impl Ledger {
    /// Visits one part of the orders that are not closed, in no particular order. Returns `false` after the last part. The caller lets
    /// commands through between two parts.
    pub fn visit_orders(&self, part: usize, visit: impl FnMut(&Order)) -> bool {
        self.orders.visit_part(part, visit)
    }

    /// Some orders of cancelled events that can be cancelled or refunded now, with their buyers and phases.
    pub fn orders_of_cancelled_events(&self, limit: usize) -> Vec<(OrderId, BuyerId, OrderPhase)> {
        let is_cancelled = |state: &&EventState| state.plan.rules.sale == Sale::Cancelled;
        let cancelled = self.events.values().filter(is_cancelled);
        let cancelled: BTreeSet<EventId> = cancelled.map(|state| state.plan.event).collect();
        if cancelled.is_empty() {
            return Vec::new();
        }
        self.orders.find_some(limit, |order| {
            let phase = order.phase();
            let can_end = matches!(
                phase,
                OrderPhase::Opening | OrderPhase::Held | OrderPhase::Paid
            );
            let due = can_end && cancelled.contains(&order.event);
            due.then_some((order.id, order.buyer, phase))
        })
    }

    /// Numbers of the ticket types of an event's tickets, without the first type.
    pub fn ticket_types_of(&self, event: EventId) -> Vec<(LegKey, u8, u8)> {
        let types = |order: &Order| {
            let legs = 0..order.legs.len();
            let seats = legs.flat_map(|leg| {
                let count = order.legs[leg].count() as u8;
                (0..count).map(move |ordinal| (leg, ordinal))
            });
            let types = seats.filter_map(|(leg, ordinal)| {
                let kind = order.seat_price(leg, ordinal)?.ticket_type;
                (kind > 0).then(|| (order.leg_key(leg), ordinal, kind))
            });
            types.collect::<Vec<_>>()
        };
        let of_event = self.orders.find_some(usize::MAX, |order| {
            let has_types = order.event == event && !order.seat_prices().is_empty();
            has_types.then(|| types(order))
        });
        of_event.into_iter().flatten().collect()
    }
}
