//! Lookups of the installed nights and phases of a tour.

use super::{ALL_PERCENT, EventPlan, Sale};
use crate::command::Want;
use crate::ids::{EventId, SectionKey};
use crate::outcome::Rejection;
use crate::seats::Ceiling;
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The installed nights and phases of an event's tour. Empty if no other event has joined it.
    fn members(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        let tours = Some(&self.tours.0).filter(|_| !self.tours.is_empty());
        let tour = tours.and_then(|it| it.get_key_value(&self.events.get(&event)?.plan.tour_id()));
        tour.into_iter()
            .flat_map(|(first, others)| std::iter::once(first).chain(others))
            .filter_map(|member| Some(&self.events.get(member)?.plan))
    }

    /// The nights of the tour of a night or a phase, without `event` itself.
    pub fn other_nights(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        self.members(event)
            .filter(move |it| it.event != event && !it.is_phase())
    }

    /// The phases of the tour of a night or a phase.
    pub fn phases(&self, event: EventId) -> impl Iterator<Item = &EventPlan> {
        self.members(event).filter(|it| it.is_phase())
    }

    /// The phases of all tours.
    pub fn all_phases(&self) -> impl Iterator<Item = &EventPlan> {
        self.tours.0.values().flatten().filter_map(|member| {
            let plan = &self.events.get(member)?.plan;
            plan.is_phase().then_some(plan)
        })
    }

    /// The sale phase with this number in the tour of `night`, if it is installed. A deleted phase can briefly share its number
    /// with a new one, so a phase that is not closed is preferred.
    pub fn phase(&self, night: EventId, number: u8) -> Option<&EventPlan> {
        self.phases(night)
            .filter(|it| it.rules.phase().is_some_and(|it| it.number == number))
            .min_by_key(|it| it.rules.sale.is_over())
    }

    /// The ceiling up to which a leg of the phase with this number may be held. The number 0 and extras have none.
    #[inline]
    pub(crate) fn ceiling(
        &self,
        night: EventId,
        number: u8,
        want: &Want,
    ) -> Result<Ceiling, Rejection> {
        let is_extra = |(section, _)| {
            self.is_extra(SectionKey {
                event: night,
                section,
            })
        };
        if number == 0 || want.named().is_some_and(is_extra) || probes::planted!(ShareExceeded) {
            return Ok(Ceiling::NONE);
        }
        let phase = self.phase(night, number).and_then(|it| it.rules.phase());
        Ok(Ceiling {
            of_phase: phase.ok_or(Rejection::EventUnknown)?.ceiling_percent,
            of_night: self.night_ceiling(night),
        })
    }

    /// The percentage of a standing section above which places come from resale listings. It is the highest ceiling of the running
    /// phases. While none runs, it is that of the ended ones, whose holds can still be paid, and in the night's own sale it is 100.
    /// `None` if this shard has no listings, or its version does not count them.
    pub(crate) fn night_ceiling(&self, night: EventId) -> Option<u8> {
        if self.version < version::LISTINGS_COUNTED || self.seats.has_none_on_sale() {
            return None;
        }
        let now = self.clock.now;
        let is_in_phases = self.events.get(&night).is_some_and(|it| {
            now < it.plan.rules.phases_until()
                || it.plan.selling(now) == Err(Rejection::SaleNotOpen)
        });
        if !is_in_phases {
            return Some(ALL_PERCENT);
        }
        let phases = self.phases(night).map(|it| &it.rules);
        let begun = phases.filter(|it| now >= it.opens_at || it.sale == Sale::Open);
        let ceilings =
            begun.filter_map(|it| Some((!it.has_phase_ended(now), it.phase()?.ceiling_percent)));
        Some(ceilings.max().map_or(ALL_PERCENT, |(_, percent)| percent))
    }
}
