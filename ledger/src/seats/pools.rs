//! Capacity pools: a shared maximum for the taken places of several standing sections (P1, ADR 0137).
//!
//! Each section's count of `available` places is lowered to what its pools allow, so a hold only has to check that
//! count. Pools are not saved in snapshots, because they can be derived from the event's plan and the legs.
//!
//! An organizer can lower a pool's capacity below the number of places that are already taken. Even in such an overfull
//! pool, a command that frees places may take the same places again.

use std::collections::BTreeMap;

use probes::planted;

use super::{ELSEWHERE, EventSeats, SeatMask, SeatStatus, SeatTable};
use crate::command::Want;
use crate::events::{EventPlan, share_of};
use crate::ids::*;
use crate::outcome::Rejection;

#[derive(Clone, Debug, Default)]
pub(super) struct Pools {
    all: Vec<PoolState>,
    /// For each section, the capacity pools to which it belongs, as indexes into `all`. The key is the section's index
    /// in `SeatTable::sections`.
    members: BTreeMap<u32, Vec<usize>>,
}

#[derive(Clone, Copy, Debug)]
struct PoolState {
    capacity: u32,
    left: u32,
}

impl Pools {
    /// Builds the capacity pools of the sections that this shard owns in `plan`; `sections` is
    /// [`EventSeats::sections`]. The pools have no places left until the caller calls [`SeatTable::settle_pools`].
    pub(super) fn new(plan: &EventPlan, sections: &[u32]) -> Self {
        let (mut pools, mut indexes) = (Self::default(), BTreeMap::new());
        let owned = sections.iter().zip(&plan.sections);
        for (at, section) in owned.filter(|(at, _)| **at != ELSEWHERE) {
            for pool in section.area.iter().flat_map(|area| &area.pools) {
                let index = *indexes.entry(pool.number).or_insert_with(|| {
                    let (capacity, left) = (pool.capacity, 0);
                    pools.all.push(PoolState { capacity, left });
                    pools.all.len() - 1
                });
                pools.members.entry(*at).or_default().push(index);
            }
        }
        pools
    }

    #[inline]
    pub(super) fn has(&self, section_at: u32) -> bool {
        self.members.contains_key(&section_at)
    }

    fn of(&self, section_at: u32) -> &[usize] {
        self.members.get(&section_at).map_or(&[], Vec::as_slice)
    }

    /// Number of places that can still be taken in a section before one of its capacity pools is `percent` % full.
    /// `None` if the section belongs to no pool.
    pub(super) fn left_below(&self, section_at: u32, percent: u8) -> Option<u32> {
        let left = |PoolState { capacity, left }| left.saturating_sub(capacity - share_of(capacity, percent));
        self.of(section_at).iter().map(|it| left(self.all[*it])).min()
    }
}

impl SeatTable {
    /// Updates the capacity pools of a section after some of its seats or standing places have changed from the status
    /// `from` to `to`. `places` is how many have changed. Also updates how many places are available in the sections
    /// that share those pools.
    pub(super) fn change_pools(&mut self, section_at: u32, places: u32, from: SeatStatus, to: SeatStatus) {
        let event_at = self.sections[section_at as usize].event_at();
        let Pools { all, members } = &mut self.events[event_at].pools;
        for pool in members.get(&section_at).into_iter().flatten() {
            let left = &mut all[*pool].left;
            match (from, to) {
                (SeatStatus::Available, _) => *left = left.saturating_sub(places),
                (_, SeatStatus::Available) => *left += places,
                _ => return,
            }
        }
        self.limit_members(event_at, false);
    }

    /// Recalculates how many places each capacity pool of an event has left, from the places that orders have taken.
    pub(super) fn settle_pools(&mut self, event_at: usize) {
        let Pools { all, members } = &mut self.events[event_at].pools;
        all.iter_mut().for_each(|pool| pool.left = pool.capacity);
        for (at, pools) in members {
            let section = &self.sections[*at as usize];
            // Tickets that were listed for resale before their section joined a pool are still valid.
            let taken = section.counts().taken() + self.on_sale.count(section.key());
            let skipped = usize::from(pools.len() > 2 && planted!(PassMissesADay));
            for pool in &pools[skipped..] {
                all[*pool].left = all[*pool].left.saturating_sub(taken);
            }
        }
        self.limit_members(event_at, true);
    }

    fn limit_members(&mut self, event_at: usize, is_settled: bool) {
        let EventSeats { pools, counts, .. } = &mut self.events[event_at];
        for (at, own) in &pools.members {
            let section = &mut self.sections[*at as usize];
            let before = section.counts();
            let left = own.iter().map(|pool| pools.all[*pool].left).min();
            section.limit(left.unwrap_or(u32::MAX), is_settled);
            counts.replace(&before, &section.counts());
        }
    }

    /// Checks that the event's capacity pools have room for all places in `wants` together. The places in `given_back`
    /// count as available.
    pub(super) fn check_pools<'a>(
        &self,
        event: EventId,
        wants: impl Iterator<Item = &'a Want>,
        given_back: &[(LegKey, SeatMask)],
    ) -> Result<(), Rejection> {
        let Some(seats) = self.event(event).filter(|it| !it.pools.all.is_empty()) else {
            return Ok(());
        };
        let pools_of = |section| seats.pools.of(seats.section(section).unwrap_or(ELSEWHERE));
        let mut left: Vec<u32> = seats.pools.all.iter().map(|pool| pool.left).collect();
        for (leg, places) in given_back {
            if let Some(leg) = self.leg(*leg).filter(|leg| leg.event == event) {
                let freed = places.without(leg.on_sale.with(leg.returned)).count();
                for pool in pools_of(leg.section) {
                    left[*pool] += u32::from(freed);
                }
            }
        }
        for (section, places) in wants.filter_map(Want::named) {
            for pool in pools_of(section) {
                let rest = left[*pool].checked_sub(places.count().into());
                left[*pool] = rest.ok_or(Rejection::NotEnoughSeats { left: left[*pool] })?;
            }
        }
        Ok(())
    }

    /// Whether two sections of an event belong to a common capacity pool.
    pub(super) fn share_a_pool(&self, section_at: u32, other: SectionNo) -> bool {
        let event = &self.events[self.sections[section_at as usize].event_at()];
        let others = event.pools.of(event.section(other).unwrap_or(ELSEWHERE));
        event.pools.of(section_at).iter().any(|it| others.contains(it))
    }
}
