//! Lookups of the installed nights and phases of a tour.

use super::{ALL_PERCENT, EventPlan};
use crate::command::Want;
use crate::ids::{EventId, SectionKey};
use crate::outcome::Rejection;
use crate::state::Ledger;

impl Ledger {
    /// The installed nights and phases of an event's tour. Empty if no other event has joined it.
    fn members(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        let tours = (!self.tours.is_empty()).then_some(&self.tours.0);
        let tour = tours.and_then(|it| it.get_key_value(&self.events.get(&event)?.plan.tour_id()));
        tour.into_iter()
            .flat_map(|(first, others)| std::iter::once(first).chain(others))
            .filter_map(|member| Some(&self.events.get(member)?.plan))
    }

    /// All nights of the tour to which `event` belongs, except `event` itself. `event` can be a night or a sale phase.
    pub fn other_nights(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        self.members(event)
            .filter(move |it| it.event != event && !it.is_phase())
    }

    /// The sale phases of the tour to which `event` belongs. `event` can be a night or a sale phase.
    pub fn phases(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        self.members(event).filter(|it| it.is_phase())
    }

    /// The plans of the sale phases of all tours that this shard knows.
    pub fn all_phases(&self) -> impl Iterator<Item = &EventPlan> {
        self.tours.0.values().flatten().filter_map(|member| {
            let plan = &self.events.get(member)?.plan;
            plan.is_phase().then_some(plan)
        })
    }

    /// The sale phase with this number in the tour of `night`, if it is installed. A deleted phase can briefly share
    /// its number with a new one, so a phase that is not closed is preferred.
    pub fn phase(&self, night: EventId, number: u8) -> Option<&EventPlan> {
        self.phases(night)
            .filter(|it| it.rules.phase().is_some_and(|it| it.number == number))
            .min_by_key(|it| it.rules.sale.is_over())
    }

    /// The maximum percentage of a section's seats that the sale phase `number` may sell; see
    /// [`Phase::ceiling_percent`]. The result is 100 (no limit) if `number` is 0, which stands for a sale without a
    /// phase, or if `want` requests extras.
    #[inline]
    pub(crate) fn ceiling(&self, night: EventId, number: u8, want: &Want) -> Result<u8, Rejection> {
        let is_extra = |(section, _)| self.is_extra(SectionKey { event: night, section });
        if number == 0 || want.named().is_some_and(is_extra) || probes::planted!(ShareExceeded) {
            return Ok(ALL_PERCENT);
        }
        let phase = self.phase(night, number).and_then(|it| it.rules.phase());
        Ok(phase.ok_or(Rejection::EventUnknown)?.ceiling_percent)
    }
}
