//! Prices of legs that were held before a correction. A leg keeps the price at which it was held.
//!
//! The buyer and the order's home shard learn that price from separate answers to the same hold. They have to agree, also if the
//! section's price is corrected between them.

use super::SeatTable;
use super::legs::{LegRecord, LegState};
use crate::events::EventPlan;
use crate::slab::Keyed;

impl SeatTable {
    /// The price per seat at which a leg was held, in minor units.
    pub(super) fn price_of(&self, leg: &LegRecord) -> u64 {
        let held = self.held_prices.get(&leg.key()).copied();
        held.unwrap_or_else(|| self.sections[leg.section as usize].price())
    }

    /// Records the price of each unsold leg before `plan` changes the prices of the sections: a leg held at €50 stays at €50 if its section
    /// rises to €60. Sold legs get no new entry, because their hold request, whose answer states the price, is not repeated.
    pub(super) fn keep_held_prices(&mut self, plan: &EventPlan) {
        let legs = self.leg_numbers(plan.event).map(|no| self.legs.get(no));
        let prices = legs.filter_map(|leg| {
            let section = self.sections[leg.section as usize].key();
            let is_asked = leg.state != LegState::Sold || self.held_prices.contains_key(&leg.key());
            if !is_asked {
                return None;
            }
            let corrected = plan.sections.get(usize::from(section.section.0))?.price;
            let held = self.price_of(leg);
            Some((leg.key(), (held != corrected).then_some(held)))
        });
        // Each leg has its own entry, so their sequence has no effect.
        for (leg, price) in prices.collect::<Vec<_>>() {
            match price {
                Some(price) => self.held_prices.insert(leg, price),
                None => self.held_prices.remove(&leg),
            };
        }
    }
}
