//! Queries over the orders of an event, for reports and for refunds after its cancellation.

use crate::ids::*;
use crate::orders::Order;
use crate::outcome::OrderPhase;
use crate::slab::PART_RECORDS;
use crate::state::Ledger;

impl Ledger {
    /// Calls `visit` for one batch of the shard's orders, in no particular order. Orders that have ended unpaid are
    /// left out. `part` is the number of the batch. Returns `false` if there is no such batch.
    ///
    /// The scan is split into batches so that the ledger can apply commands between two calls.
    pub fn visit_orders(&self, part: usize, visit: impl FnMut(&Order)) -> bool {
        self.orders.visit_part(part, visit)
    }

    /// Calls `visit` for one batch of an event's orders ([`Ledger::orders_of`]). `cursor` is 0 for the first batch.
    /// Returns the cursor of the next batch, or `None` after the last batch. Batches allow the caller to let the ledger
    /// apply commands during a long scan.
    pub fn visit_orders_of(&self, event: EventId, cursor: u32, mut visit: impl FnMut(&Order)) -> Option<u32> {
        let mut orders = self.orders.of_event(event, cursor);
        let part = orders.by_ref().take(PART_RECORDS);
        part.for_each(|(_, order)| visit(order));
        orders.next().map(|(slot, _)| slot)
    }

    /// Up to `limit` orders of cancelled events that can be cancelled or refunded now, each with its buyer and its
    /// state.
    pub fn orders_of_cancelled_events(&self, limit: usize) -> Vec<(OrderId, BuyerId, OrderPhase)> {
        let orders = self.orders_to_end().flat_map(|(_, orders)| orders);
        orders.take(limit).collect()
    }

    /// All orders of cancelled events that can be cancelled or refunded now, grouped by event.
    /// [`Self::orders_of_cancelled_events`] returns a limited number of the same orders.
    pub fn orders_to_end(
        &self,
    ) -> impl Iterator<Item = (EventId, impl Iterator<Item = (OrderId, BuyerId, OrderPhase)>)> {
        self.orders.of_cancelled_events().map(|(event, orders)| {
            let orders = orders.map(|order| (order.id, order.buyer, order.phase()));
            let can_end = orders
                .filter(|(_, _, phase)| matches!(phase, OrderPhase::Opening | OrderPhase::Held | OrderPhase::Paid));
            (event, can_end)
        })
    }
}
