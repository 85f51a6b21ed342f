//! P1: the capacities and periods of areas hold at every log index, as the shard knows them by then (ADR 0137).
//!
//! - No command takes a tier, an area or a day above its capacity.
//! - A buyer's order opens only in areas that are on sale, apart from the places of the order that it replaces.
//! - An area's available places are exactly those that its capacities allow, and no request for them is refused.
//!
//! Mechanism: capacities are pools in the shard of their sections.

use std::collections::{BTreeMap, BTreeSet};

use ledger::change::Change;
use ledger::command::{OpenOrder, Want};
use ledger::events::{Audience, EventPlan};
use ledger::{Acceptance, Command, EventId, LegKey, OrderId, Rejection, SectionKey, SectionNo, ShardId, Timestamp};

use super::RunRecord;
use super::run_record::{AppliedCommand, SectionCount};

/// Places by section.
type Places = BTreeMap<SectionKey, i64>;

/// The capacity of an area or a pool.
struct Limit {
    capacity: i64,
    sections: Vec<SectionKey>,
}

impl Limit {
    fn sum(&self, places: &Places) -> i64 {
        self.sections.iter().filter_map(|it| places.get(it)).sum()
    }
}

/// An independent account of one shard.
#[derive(Default)]
struct Shard<'a> {
    plans: BTreeMap<EventId, &'a EventPlan>,
    /// Held, pinned and sold places.
    taken: Places,
    orders: BTreeMap<OrderId, &'a OpenOrder>,
    /// A repeated request gets the first refusal again.
    refused: BTreeSet<LegKey>,
}

pub(super) fn check(record: &RunRecord) -> Vec<String> {
    let mut shards: BTreeMap<ShardId, Shard<'_>> = BTreeMap::new();
    let mut wrong = Vec::new();
    for entry in &record.entries {
        let (shard, mut found) = (shards.entry(entry.shard).or_default(), Vec::new());
        for applied in &entry.commands {
            shard.install(applied);
            found.extend(shard.count_places(applied));
            found.extend(shard.judge_order(applied, entry.clock));
            found.extend(shard.judge_refusal(applied, entry.shard));
        }
        found.extend(entry.sections.iter().filter_map(|it| shard.compare(it)));
        let at = |why| format!("shard {} entry {}: {why}", entry.shard, entry.index);
        wrong.extend(found.into_iter().map(at));
    }
    wrong
}

impl<'a> Shard<'a> {
    fn install(&mut self, applied: &'a AppliedCommand) {
        let is_news = |it: &Change| matches!(it, Change::EventInstalled { .. } | Change::RulesChanged { .. });
        if let Command::InstallEvent(plan) = &applied.command
            && applied.changes.iter().any(is_news)
        {
            self.plans.insert(plan.event, plan);
        }
    }

    /// The capacity of an area and those of its pools. `None` for other sections.
    fn limits(&self, key: SectionKey) -> Option<Vec<Limit>> {
        let (plan, event) = (self.plans.get(&key.event)?, key.event);
        let pools = plan.area(key.section)?.pools.iter().map(|pool| {
            let all = (0..plan.sections.len() as u16).map(SectionNo);
            let members = all.filter(|it| plan.area(*it).is_some_and(|area| area.pools.contains(pool)));
            Limit {
                capacity: pool.capacity.into(),
                sections: members.map(|section| SectionKey { event, section }).collect(),
            }
        });
        let own = Limit {
            capacity: plan.section(key.section)?.layout.capacity().into(),
            sections: vec![key],
        };
        Some(pools.chain([own]).collect())
    }

    /// The organizer can lower a capacity below the places that are taken, so only an increase counts.
    fn count_places(&mut self, applied: &AppliedCommand) -> Option<String> {
        let mut added = Places::new();
        for change in &applied.changes {
            let (moved, sign) = match change {
                Change::SeatsHeld(moved) => (moved, 1),
                Change::SeatsFreed(moved) | Change::SaleRevoked(moved) | Change::SeatReturned { seat: moved, .. } => {
                    (moved, -1)
                }
                _ => continue,
            };
            for places in [&mut added, &mut self.taken] {
                *places.entry(moved.section).or_default() += sign * i64::from(moved.seats.count());
            }
        }
        let mut limits = added.keys().filter_map(|it| self.limits(*it)).flatten();
        let limit = limits.find(|it| it.sum(&added) > 0 && it.sum(&self.taken) > it.capacity)?;
        let (taken, Limit { capacity, sections }) = (limit.sum(&self.taken), limit);
        Some(format!("{taken} of {capacity} places of {sections:?} are taken"))
    }

    fn judge_order(&mut self, applied: &'a AppliedCommand, now: Timestamp) -> Option<String> {
        let Command::OpenOrder(open) = &applied.command else {
            return None;
        };
        applied
            .changes
            .iter()
            .find(|it| matches!(it, Change::OrderOpened { .. }))?;
        self.orders.insert(open.order, open);
        let plan = self.plans.get(&open.event).filter(|_| open.office.is_none())?;
        let replaced = open.instead_of.and_then(|it| self.orders.get(&it));
        let kept = standing(open.event, replaced.iter().flat_map(|it| &it.legs).map(|it| &it.want));
        let is_on_sale = |section| {
            plan.area(section).is_none_or(|it| {
                let is_admitted =
                    it.audience == Audience::Public || it.audience == Audience::Code && open.voucher.is_some();
                is_admitted && it.opens_at <= now && now < it.ends_at
            })
        };
        let mut wanted = standing(open.event, open.legs.iter().map(|it| &it.want)).into_iter();
        let (key, _) = wanted.find(|(key, count)| !is_on_sale(key.section) && kept.get(key) < Some(count))?;
        Some(format!("{} was opened while {key:?} was not on sale", open.order))
    }

    /// Judges requests that only have areas of this shard, and no share of a phase.
    fn judge_refusal(&mut self, applied: &AppliedCommand, here: ShardId) -> Option<String> {
        let (Ok(Acceptance::OrderRefused(why) | Acceptance::LegRefused(why)) | Err(why)) = &applied.outcome else {
            return None;
        };
        let (leg, event, wanted) = match &applied.command {
            _ if !matches!(why, Rejection::NotEnoughSeats { .. }) => return None,
            Command::HoldLeg(hold) => (hold.leg, hold.event, vec![&hold.want]),
            Command::OpenOrder(open) if open.legs.iter().all(|it| it.shard == here) => {
                let leg = LegKey {
                    order: open.order,
                    leg: 0,
                };
                (leg, open.event, open.legs.iter().map(|it| &it.want).collect())
            }
            _ => return None,
        };
        let plan = self.plans.get(&event).filter(|it| it.rules.tour.is_none())?;
        let are_areas = wanted.iter().all(|it| plan.area_of(it).is_some());
        (are_areas && self.refused.insert(leg)).then_some(())?;
        let wanted = standing(event, wanted.into_iter());
        let mut limits = wanted.keys().filter_map(|it| self.limits(*it)).flatten();
        let fits = limits.all(|it| it.sum(&self.taken) + it.sum(&wanted) <= it.capacity);
        fits.then(|| format!("{} was refused {wanted:?}, which the capacities allow", leg.order))
    }

    fn compare(&self, section: &SectionCount) -> Option<String> {
        let left = self
            .limits(section.key)?
            .into_iter()
            .map(|it| it.capacity - it.sum(&self.taken));
        let expected = (self.taken.get(&section.key).copied().unwrap_or(0), left.min()?.max(0));
        let found = (section.counts.taken().into(), section.counts.available.into());
        (found != expected).then(|| format!("{expected:?} places are taken and left, but it is {section:?}"))
    }
}

fn standing<'a>(event: EventId, wants: impl Iterator<Item = &'a Want>) -> Places {
    let places = wants.filter_map(|want| match *want {
        Want::Standing { section, count } => Some((SectionKey { event, section }, count.into())),
        Want::Seats { .. } | Want::Best { .. } => None,
    });
    places.collect()
}

#[cfg(test)]
mod tests {
    use ledger::Money;
    use ledger::events::{Area, AreaKind, CapacityPool, Layout, SectionPlan};
    use ledger::examples;
    use ledger::seats::Counts;

    use super::*;
    use crate::checker::example::{caused, entry, opening, order, seat, with};
    use crate::checker::run_record::Entry;

    /// Two areas share three places until 2 s, and the second one has one of them.
    fn violations(ms: u64, commands: Vec<AppliedCommand>, sections: Vec<SectionCount>) -> usize {
        let area = Area {
            kind: AreaKind::Admission,
            audience: Audience::Public,
            opens_at: Timestamp(0),
            ends_at: Timestamp(2_000),
            is_added: true,
            pools: vec![CapacityPool { number: 0, capacity: 3 }],
        };
        let section = SectionPlan {
            area: Some(Box::new(area)),
            ..examples::section(ShardId(1), Layout::Standing { capacity: 8 }, Money(100))
        };
        let (event, mut other) = (EventId(1), seat(order(1, 9), 0));
        other.section.section = SectionNo(1);
        let install = Command::InstallEvent(Box::new(examples::event(event, vec![section; 2])));
        let first = caused(
            install,
            vec![Change::EventInstalled { event, version: 1 }, Change::SeatsHeld(other)],
        );
        let commands = [vec![first], commands].concat();
        check(&with(vec![Entry {
            commands,
            sections,
            ..entry(1, 1, ms, Vec::new())
        }]))
        .len()
    }

    #[test]
    fn an_area_sells_what_its_pool_has_left_until_its_end() {
        let held = |(ms, count)| {
            let mut applied = opening(order(1, 1), 0, count);
            applied
                .changes
                .extend((0..count).map(|it| Change::SeatsHeld(seat(order(1, 1), it))));
            violations(ms, vec![applied], Vec::new())
        };
        assert_eq!([(1_999, 2), (1_999, 3), (2_000, 2)].map(held), [0, 1, 1]);
    }

    #[test]
    fn places_that_the_pool_has_left_are_shown_and_not_refused() {
        let refused = |count| {
            let mut applied = opening(order(1, 1), 0, count);
            applied.changes.clear();
            applied.outcome = Ok(Acceptance::OrderRefused(Rejection::NotEnoughSeats { left: 0 }));
            violations(0, vec![applied], Vec::new())
        };
        assert_eq!([2, 3].map(refused), [1, 0]);
        let shown = |available| {
            let section = SectionCount {
                key: seat(order(1, 1), 0).section,
                capacity: None,
                counts: Counts {
                    available,
                    ..Counts::default()
                },
                by_seat: None,
                tickets: 0,
                on_sale: 0,
                revision: 1,
            };
            violations(0, Vec::new(), vec![section])
        };
        assert_eq!([1, 2, 3].map(shown), [1, 0, 1]);
    }
}
