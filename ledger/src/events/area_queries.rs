//! Queries about an event's areas (products without numbered seats), including how many tickets are left when several
//! areas share a capacity.

use std::collections::BTreeMap;

use super::{ALL_PERCENT, Area, CapacityPool, EventPlan, NEVER, share_of};
use crate::command::{LegWant, Want};
use crate::ids::{SectionNo, Timestamp};
use crate::seats::{Counts, Stock};

impl EventPlan {
    pub fn area(&self, section: SectionNo) -> Option<&Area> {
        self.section(section)?.area.as_deref()
    }

    pub fn areas(&self) -> impl Iterator<Item = &Area> {
        self.sections.iter().filter_map(|it| it.area.as_deref())
    }

    pub fn has_areas(&self) -> bool {
        self.areas().next().is_some()
    }

    pub fn is_extra(&self, section: SectionNo) -> bool {
        self.area(section).is_some_and(Area::is_extra)
    }

    /// The event's capacity pools by number, each with the sections that share it.
    pub fn pools(&self) -> Vec<(CapacityPool, Vec<SectionNo>)> {
        let mut pools = BTreeMap::new();
        for (number, section) in (0..).map(SectionNo).zip(&self.sections) {
            for pool in section.area.iter().flat_map(|area| &area.pools) {
                let (_, members) = pools.entry(pool.number).or_insert((*pool, Vec::new()));
                members.push(number);
            }
        }
        pools.into_values().collect()
    }

    /// The number of sections in the event's plan, without the sections that were created as areas (products without
    /// numbered seats).
    pub fn base_section_count(&self) -> usize {
        let last = self.sections.iter().rposition(|it| !it.is_added());
        last.map_or(0, |last| last + 1)
    }

    /// The area that a leg requests; `None` if it requests numbered seats or an ordinary standing section.
    pub fn area_of(&self, want: &Want) -> Option<&Area> {
        match want {
            Want::Standing { section, .. } => self.area(*section),
            Want::Seats { .. } | Want::Best { .. } => None,
        }
    }

    /// The number of extras, such as parking tickets, that `legs` request.
    pub fn extras_among(&self, legs: &[LegWant]) -> u16 {
        let is_extra = |leg: &&LegWant| self.area_of(&leg.want).is_some_and(Area::is_extra);
        let counts = legs.iter().filter(is_extra).map(|leg| leg.want.count());
        counts.fold(0, u16::saturating_add)
    }

    /// Whether an order for `legs` needs a queue pass from the waiting room. That is the case if it requests any
    /// admission ticket that is on sale to the public. Extras, such as parking, need no pass.
    pub fn needs_pass(&self, legs: &[LegWant]) -> bool {
        let is_public = |it: &LegWant| self.area_of(&it.want).is_none_or(Area::is_public_admission);
        legs.iter().any(is_public)
    }

    /// How many more tickets the sections selected by `is_offered` can sell in total, if each section and each capacity
    /// pool may be filled up to `percent`.
    ///
    /// Sections can share a capacity pool, so the sum of their `available` counts would be too high. This function
    /// instead simulates the sale, beginning with the sections that have the fewest pools. The returned number of
    /// tickets can always be sold, and it is 0 only if no ticket can be sold.
    pub fn places_left(
        &self,
        counts: impl Fn(SectionNo) -> Counts,
        percent: u8,
        is_offered: impl Fn(SectionNo) -> bool,
    ) -> u32 {
        let (mut total, mut left, mut members) = (0u32, BTreeMap::new(), Vec::new());
        for (number, section) in (0..).map(SectionNo).zip(&self.sections) {
            let (counts, area) = (counts(number), section.area.as_deref());
            let percent = area.filter(|it| it.is_extra()).map_or(percent, |_| ALL_PERCENT);
            let pools = area.map_or(&[][..], |area| &area.pools);
            for pool in pools {
                let share = share_of(pool.capacity, percent);
                let left = left.entry(pool.number).or_insert(share);
                *left = left.saturating_sub(counts.taken());
            }
            match (is_offered(number), pools) {
                (false, _) => {}
                (true, []) => total = total.saturating_add(counts.available_below(percent)),
                (true, pools) => members.push((pools, counts.available)),
            }
        }
        members.sort_by_key(|(pools, _)| pools.len());
        for (pools, available) in members {
            let limits = pools.iter().filter_map(|pool| left.get(&pool.number));
            let places = limits.fold(available, |places, left| places.min(*left));
            for pool in pools {
                left.entry(pool.number).and_modify(|left| *left -= places);
            }
            total = total.saturating_add(places);
        }
        total
    }

    /// Counts the remaining tickets (stock), by which a waiting room decides whether to admit more buyers. Only
    /// admission tickets on public sale are counted, and only in the sections for which `is_counted` returns `true`.
    ///
    /// Some areas may go on sale later. If no ticket is available now, the tickets of those areas are reported as held,
    /// so that the event does not appear to be sold out.
    pub(crate) fn stock(
        &self,
        counts: impl Fn(SectionNo) -> Counts,
        percent: u8,
        now: Timestamp,
        is_counted: impl Fn(SectionNo) -> bool,
    ) -> Stock {
        let is_left = |section| {
            let area = self.area(section);
            is_counted(section) && area.is_none_or(|it| it.is_public_admission() && now < it.ends_at)
        };
        let is_open = |it| is_left(it) && self.area(it).is_none_or(|area| area.opens_at <= now);
        let available = self.places_left(&counts, percent, is_open);
        let later = self.places_left(&counts, percent, |it| is_left(it) && !is_open(it));
        // An area that has ended can share its pool with one that has not.
        let sections = (0..self.sections.len() as u16).map(SectionNo);
        let admissions = sections.filter(|it| is_counted(*it) && !self.is_extra(*it));
        let held = admissions.map(&counts).map(|it| it.held + it.pinned);
        Stock {
            available,
            held: held.fold(if available == 0 { later } else { 0 }, u32::saturating_add),
            ..Stock::default()
        }
    }

    /// The first time after `now` at which the sale of an area opens or ends.
    pub fn next_area_change(&self, now: Timestamp) -> Option<Timestamp> {
        let times = self.areas().flat_map(|area| [area.opens_at, area.ends_at]);
        times.filter(|at| now < *at && *at != NEVER).min()
    }
}
