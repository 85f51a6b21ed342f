//! Query for the card or other payment instrument with which an order was paid. The fraud review uses it. Purchase
//! limits per card are in `payments/instruments.rs`.

use crate::ids::*;
use crate::state::Ledger;

impl Ledger {
    /// `None` if the order's home is another shard, or its instrument is not known.
    pub fn instrument_of(&self, order: OrderId) -> Option<Instrument> {
        Some(self.instruments.get(order)?.instrument)
    }
}
