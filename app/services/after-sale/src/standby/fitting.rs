//! Search for available seats that suit an entry of the waiting list.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::command::{LegWant, Want};
use ledger::events::{Area, Layout};
use ledger::limits::LEGS_PER_ORDER_MAX;
use ledger::outcome::LegSeats;
use ledger::{SectionNo, ShardId};
use people::StandbyWish;
use sale::events::areas::is_public_admission;

/// The distance that the ledger's search states for seats that are not side by side.
const SCATTERED: usize = usize::MAX.isqrt();

/// The number of available admissions of each section that has any.
pub(crate) fn available(
    context: &Context,
    record: &EventRecord,
) -> Result<BTreeMap<SectionNo, u32>, Problem> {
    let mut free = BTreeMap::new();
    for shard in record.plan.shards() {
        context.read(shard, |ledger, _| {
            let sections = ledger.seats().sections(record.plan.event);
            let counts = sections.map(|it| (it.key().section, it.counts().available));
            free.extend(
                counts.filter(|(it, available)| *available > 0 && !record.plan.is_extra(*it)),
            );
        })?;
    }
    Ok(free)
}

/// The places that each pool has left, by its number, if `taken` returns the used places of a section.
pub(super) fn pools_left(
    record: &EventRecord,
    taken: impl Fn(SectionNo) -> u64,
) -> BTreeMap<u16, u64> {
    let pools = record.plan.pools().into_iter();
    let left = pools.map(|(pool, members)| {
        let used: u64 = members.into_iter().map(&taken).sum();
        (pool.number, u64::from(pool.capacity).saturating_sub(used))
    });
    left.collect()
}

/// Whether one of these sections has a wheelchair space.
pub(super) fn has_wheelchair_space(
    record: &EventRecord,
    sections: impl IntoIterator<Item = SectionNo>,
) -> bool {
    let mut plans = sections
        .into_iter()
        .filter_map(|section| record.plan.section(section));
    plans.any(|plan| match &plan.layout {
        Layout::Seated(grid) => !grid.accessible.is_empty(),
        Layout::Standing { .. } => false,
    })
}

/// The legs to request for a wish. `None` if no available seats suit it. `free` is the result of [`available`].
pub(crate) fn legs(
    context: &Context,
    record: &EventRecord,
    free: &BTreeMap<SectionNo, u32>,
    wish: &StandbyWish,
) -> Result<Option<Vec<LegWant>>, Problem> {
    let (event, (mut sections, tiers)) = (record.plan.event, accepted(context, record, wish));
    sections.retain(|section| free.contains_key(section));
    let mut found = Vec::new();
    for (shard, sections) in by_shard(record, &sections) {
        let best = context.read(shard, |ledger, _| {
            ledger
                .seats()
                .best_free(event, &sections, wish.count, wish.is_accessible)
        })?;
        found.extend(best.map(|rank| (rank.2 >= SCATTERED, rank, shard, sections)));
    }
    if let Some((is_scattered, _, shard, sections)) = found.into_iter().min()
        && !(is_scattered && wish.is_together)
    {
        return Ok(Some(one_leg(
            shard,
            sections,
            wish.count,
            wish.is_accessible,
        )));
    }
    let has_room = |tier: &&SectionNo| free.get(tier).is_some_and(|it| *it >= wish.count.into());
    if let Some(tier) = tiers.iter().find(has_room) {
        return Ok(tier_leg(record, *tier, wish.count));
    }
    if wish.is_together || wish.is_accessible {
        return Ok(None);
    }
    let free = sections
        .iter()
        .map(|section| (*section, free[section]))
        .collect();
    let leg = |(section, count)| {
        Some(one_leg(
            record.plan.section(section)?.shard,
            vec![section],
            count,
            false,
        ))
    };
    Ok(spread(free, wish.count).map(|parts| parts.into_iter().filter_map(leg).flatten().collect()))
}

fn by_shard(record: &EventRecord, sections: &[SectionNo]) -> BTreeMap<ShardId, Vec<SectionNo>> {
    let mut shards: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for section in sections {
        if let Some(plan) = record.plan.section(*section) {
            shards.entry(plan.shard).or_default().push(*section);
        }
    }
    shards
}

/// A request for the wish, whatever is free. The ledger refuses it if it has no such seats.
pub(crate) fn any_legs(
    context: &Context,
    record: &EventRecord,
    wish: &StandbyWish,
) -> Vec<LegWant> {
    let (sections, tiers) = accepted(context, record, wish);
    let first = by_shard(record, &sections).pop_first();
    let legs =
        first.map(|(shard, sections)| one_leg(shard, sections, wish.count, wish.is_accessible));
    legs.or_else(|| tier_leg(record, *tiers.first()?, wish.count))
        .unwrap_or_default()
}

/// The ledger's search knows no areas, so a tier is named.
fn tier_leg(record: &EventRecord, section: SectionNo, count: u8) -> Option<Vec<LegWant>> {
    let (shard, want) = (
        record.plan.section(section)?.shard,
        Want::Standing { section, count },
    );
    Some(vec![LegWant { shard, want }])
}

/// The sections for which people can wait: all but extras and areas that are not public.
pub(crate) fn public_sections(record: &EventRecord) -> impl Iterator<Item = SectionNo> + Clone {
    let all = (0..).map(SectionNo).take(record.plan.sections.len());
    all.filter(|it| record.plan.area(*it).is_none_or(Area::is_public_admission))
}

/// A wish for an area also accepts the tiers that were added since.
pub(crate) fn accepts(record: &EventRecord, wish: &StandbyWish, section: SectionNo) -> bool {
    match record.details.area_of(section) {
        Some(area) => !wish.is_accessible && area.sections().any(|it| wish.accepts(it)),
        None => wish.accepts(section),
    }
}

/// Whether seats are side by side, in a hall whose row has `seats_per_row` cells. Places without numbers always are.
pub fn are_together(seats: &LegSeats, seats_per_row: u16) -> bool {
    let LegSeats::Numbered(seats) = seats else {
        return true;
    };
    let mut cells: Vec<u16> = seats.as_slice().iter().map(|seat| seat.0).collect();
    cells.sort_unstable();
    let row = |cell: u16| cell / seats_per_row.max(1);
    cells
        .windows(2)
        .all(|pair| pair[1] == pair[0] + 1 && row(pair[0]) == row(pair[1]))
}

/// The sections that a wish accepts, the best ones first, and the tiers on sale that it accepts, the cheapest first.
fn accepted(
    context: &Context,
    record: &EventRecord,
    wish: &StandbyWish,
) -> (Vec<SectionNo>, Vec<SectionNo>) {
    let now = context.backend.now();
    let numbered = (0..).map(SectionNo).zip(&record.plan.sections);
    let mut accepted: Vec<_> = numbered
        .filter(|(it, _)| accepts(record, wish, *it) && is_public_admission(record, *it, now))
        .map(|(section, plan)| (record.seat_rank(plan.tier, plan.price), section))
        .collect();
    accepted.sort_unstable();
    let accepted = accepted.into_iter().map(|(.., section)| section);
    let (sections, mut tiers): (_, Vec<_>) =
        accepted.partition(|it| record.plan.area(*it).is_none());
    tiers.sort_by_key(|it| record.plan.section(*it).map(|plan| plan.price));
    (sections, tiers)
}

fn one_leg(shard: ShardId, sections: Vec<SectionNo>, count: u8, accessible: bool) -> Vec<LegWant> {
    let want = Want::Best {
        sections,
        count,
        accessible,
    };
    vec![LegWant { shard, want }]
}

/// Takes `count` seats from as few sections as possible. `None` if there are not enough.
pub fn spread(mut free: Vec<(SectionNo, u32)>, count: u8) -> Option<Vec<(SectionNo, u8)>> {
    free.sort_by_key(|(_, free)| std::cmp::Reverse(*free));
    let (mut parts, mut left) = (Vec::new(), count);
    for (section, free) in free.into_iter().take(LEGS_PER_ORDER_MAX) {
        let part = left.min(u8::try_from(free).unwrap_or(u8::MAX));
        if part > 0 {
            parts.push((section, part));
            left -= part;
        }
    }
    (left == 0).then_some(parts)
}
