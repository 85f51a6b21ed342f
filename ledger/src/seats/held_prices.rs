//! Prices of legs that were held before the organizer corrected a section's price. A leg keeps the price at which it
//! was held.
//!
//! The buyer and the order's home shard learn the price from separate answers to the same hold request. Both answers
//! must state the same price, even if the correction happens between them.

use super::SeatTable;
use super::legs::{LegRecord, LegState};
use crate::Money;
use crate::events::EventPlan;
use crate::slab::Keyed;

impl SeatTable {
    /// The price per seat at which a leg was held.
    pub(super) fn price_of(&self, leg: &LegRecord) -> Money {
        let held = self.held_prices.get(&leg.key()).copied();
        held.unwrap_or_else(|| self.sections[leg.section as usize].price())
    }

    /// Records the present price of each unsold leg before the corrected `plan` changes the prices of the sections.
    /// Example: a leg that was held at €50 stays at €50 if the price of its section rises to €60.
    ///
    /// The recorded price is used only to answer a repeated hold request, so no record is added for a leg that is
    /// already sold.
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
