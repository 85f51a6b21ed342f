//! Payment instruments by order, for the fraud review. Purchase limits are in `payments/instruments.rs`.

use std::collections::{BTreeMap, BTreeSet};

use crate::ids::*;
use crate::state::Ledger;

impl Ledger {
    /// The card, or another payment instrument, of each order of these events that has one. Only for orders of this home shard.
    pub fn instruments_of(&self, events: &BTreeSet<EventId>) -> BTreeMap<OrderId, Instrument> {
        let orders = events.iter().flat_map(|event| self.orders_of(*event));
        let paid = orders.filter_map(|order| Some((order.id, self.instruments.get(order.id)?)));
        paid.map(|(order, paid)| (order, paid.instrument)).collect()
    }
}
