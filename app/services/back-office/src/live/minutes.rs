//! Tickets that an event, or a sale phase over all nights, has sold in each minute.

use std::collections::BTreeMap;

use api_types::live::SoldInSteps;
use catalogue::text;
use ledger::Timestamp;

use super::days::{MINUTE_MS, MINUTES};

const STEPS_MAX: u64 = 60;

/// Tickets by minute since the Unix epoch.
#[derive(Default)]
pub(super) struct SoldMinutes(BTreeMap<u64, u32>);

impl SoldMinutes {
    pub fn add(&mut self, at: Timestamp, tickets: u32) {
        let sum = self.0.entry(at.0 / MINUTE_MS).or_default();
        *sum = sum.saturating_add(tickets);
    }

    /// The tickets of each of the last [`MINUTES`], the present one last.
    pub fn last_hour(&self, now: Timestamp) -> Vec<u32> {
        let sold = |ago| self.0.get(&(now.0 / MINUTE_MS).checked_sub(ago)?).copied();
        let minutes = (0..MINUTES as u64).rev();
        minutes.map(|ago| sold(ago).unwrap_or(0)).collect()
    }

    /// The tickets from the opening until `now`, or without it until the last sale.
    pub fn in_steps(&self, opens_at: Timestamp, now: Option<Timestamp>) -> SoldInSteps {
        let opening = opens_at.0 / MINUTE_MS;
        let first = self.0.keys().next().map_or(opening, |it| opening.min(*it));
        // The ledger's clock may be ahead of this node's.
        let now = now.filter(|it| *it >= opens_at).map(|it| it.0 / MINUTE_MS);
        let last = now.max(self.0.keys().next_back().copied());
        let minutes = last.map_or(0, |last| last - first + 1);
        let step_minutes = minutes.div_ceil(STEPS_MAX).max(1);
        let mut tickets = vec![0u32; minutes.div_ceil(step_minutes) as usize];
        for (minute, sold) in &self.0 {
            let sum = &mut tickets[((minute - first) / step_minutes) as usize];
            *sum = sum.saturating_add(*sold);
        }
        SoldInSteps {
            from: text::time(Timestamp(first * MINUTE_MS)),
            step_minutes,
            tickets,
        }
    }
}
