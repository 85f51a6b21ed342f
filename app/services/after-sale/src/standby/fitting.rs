//! Search for available seats that suit an entry of the waiting list.

use std::collections::{BTreeMap, BTreeSet};

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use ledger::command::{LegWant, Want};
use ledger::events::{Area, Layout};
use ledger::limits::{LEGS_PER_ORDER_MAX, SEATS_PER_LEG_MAX};
use ledger::outcome::LegSeats;
use ledger::{SectionNo, ShardId};
use people::StandbyWish;
use sale::events::areas::is_public_admission;
use sale::reserve::{Search, best_wants};

/// The distance that the ledger's search states for seats that are not side by side.
const SCATTERED: usize = usize::MAX.isqrt();

/// The number of available admissions of each section that has any.
pub(crate) fn available(context: &Context, record: &EventRecord) -> Result<BTreeMap<SectionNo, u32>, Problem> {
    let mut free = BTreeMap::new();
    for shard in record.plan.shards() {
        context.read(shard, |ledger, _| {
            let sections = ledger.seats().sections(record.plan.event);
            let counts = sections.map(|it| (it.key().section, it.counts().available));
            free.extend(counts.filter(|(it, available)| *available > 0 && !record.plan.is_extra(*it)));
        })?;
    }
    Ok(free)
}

/// The places that each pool has left, by its number, if `taken` returns the used places of a section.
pub(super) fn pools_left(record: &EventRecord, taken: impl Fn(SectionNo) -> u64) -> BTreeMap<u16, u64> {
    let pools = record.plan.pools().into_iter();
    let left = pools.map(|(pool, members)| {
        let used: u64 = members.into_iter().map(&taken).sum();
        (pool.number, u64::from(pool.capacity).saturating_sub(used))
    });
    left.collect()
}

/// Whether one of these sections has a wheelchair space.
pub(super) fn has_wheelchair_space(record: &EventRecord, sections: impl IntoIterator<Item = SectionNo>) -> bool {
    let mut plans = sections.into_iter().filter_map(|section| record.plan.section(section));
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
    let (mut sections, tiers) = accepted(context, record, wish);
    sections.retain(|section| free.contains_key(section));
    let found = if is_large(wish.count) {
        large_in_one_shard(context, record, free, &sections, wish)?
    } else {
        best_leg(context, record, &sections, wish)?
    };
    if found.is_some() {
        return Ok(found);
    }
    let has_room = |tier: &&SectionNo| free.get(tier).is_some_and(|it| *it >= wish.count.into());
    if let Some(tier) = tiers.iter().find(has_room) {
        return Ok(standing_leg(record, *tier, wish.count));
    }
    if wish.is_together || wish.is_accessible {
        return Ok(None);
    }
    let free = sections.iter().map(|section| (*section, free[section])).collect();
    let legs = spread(free, wish.count).map(|parts| {
        let legs = |(section, count)| section_legs(record, section, count, false);
        Vec::from_iter(parts.into_iter().filter_map(legs).flatten())
    });
    Ok(legs.filter(|legs| legs.len() <= LEGS_PER_ORDER_MAX))
}

/// Whether so many seats are more than one search of the ledger finds.
fn is_large(count: u8) -> bool {
    usize::from(count) > SEATS_PER_LEG_MAX
}

/// The search in the shard that has the best seats for a wish.
fn best_leg(
    context: &Context,
    record: &EventRecord,
    sections: &[SectionNo],
    wish: &StandbyWish,
) -> Result<Option<Vec<LegWant>>, Problem> {
    let (event, mut found) = (record.plan.event, Vec::new());
    for (shard, sections) in by_shard(record, sections) {
        let best = context.read(shard, |ledger, _| {
            ledger
                .seats()
                .best_free(event, &sections, wish.count, wish.is_accessible)
        })?;
        found.extend(best.map(|rank| (rank.2 >= SCATTERED, rank, shard, sections)));
    }
    let best = found.into_iter().min();
    let best = best.filter(|(is_scattered, ..)| !(*is_scattered && wish.is_together));
    Ok(best.map(|(_, _, shard, sections)| searches(shard, &sections, wish.count, wish.is_accessible)))
}

/// Seats of one shard for a large wish, or else places of one standing section. `sections` have available seats, the
/// best come first.
///
/// Each search depends on the seats that the earlier ones take. They therefore run on a copy, and the legs name their
/// results.
fn large_in_one_shard(
    context: &Context,
    record: &EventRecord,
    free: &BTreeMap<SectionNo, u32>,
    sections: &[SectionNo],
    wish: &StandbyWish,
) -> Result<Option<Vec<LegWant>>, Problem> {
    let (standing, seated): (Vec<_>, Vec<_>) = sections.iter().partition(|it| seats_per_row(record, **it).is_none());
    let is_adjacent = |legs: &Vec<LegWant>| {
        let seats = legs.iter().filter_map(|leg| match &leg.want {
            Want::Seats { section, seats } => Some((*section, LegSeats::Numbered(*seats))),
            Want::Standing { .. } | Want::Best { .. } => None,
        });
        is_one_block(record, seats)
    };
    let mut shards = Vec::from_iter(by_shard(record, &seated));
    if wish.is_together {
        // A search in several sections would take the best seats of each.
        shards = Vec::from_iter(seated.iter().flat_map(|it| by_shard(record, &[*it])));
    }
    shards.retain(|(_, own)| own.iter().map(|it| free[it]).sum::<u32>() >= wish.count.into());
    shards.sort_by_key(|(_, own)| seated.iter().position(|it| own.first() == Some(it)));
    for (shard, sections) in shards {
        let search = Search {
            sections: &Vec::from_iter(sections.into_iter().map(|it| (shard, it))),
            count: wish.count,
            accessible: wish.is_accessible,
            except: &BTreeSet::new(),
        };
        let mut found = search.attempts(context, record)?.into_iter();
        if let Some(legs) = found.find(|legs| !wish.is_together || is_adjacent(legs)) {
            return Ok(Some(legs));
        }
    }
    let has_room = |section: &SectionNo| !wish.is_accessible && free[section] >= wish.count.into();
    let section = standing.into_iter().find(has_room);
    Ok(section.and_then(|it| standing_leg(record, it, wish.count)))
}

/// `None` for a standing section.
fn seats_per_row(record: &EventRecord, section: SectionNo) -> Option<u16> {
    match &record.plan.section(section)?.layout {
        Layout::Seated(grid) => Some(grid.seats_per_row),
        Layout::Standing { .. } => None,
    }
}

/// The legs for `count` places of one section. Its standing places have to be in one leg.
fn section_legs(record: &EventRecord, section: SectionNo, count: u8, accessible: bool) -> Option<Vec<LegWant>> {
    if is_large(count) && seats_per_row(record, section).is_none() {
        return standing_leg(record, section, count);
    }
    let shard = record.plan.section(section)?.shard;
    Some(searches(shard, &[section], count, accessible))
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
pub(crate) fn any_legs(context: &Context, record: &EventRecord, wish: &StandbyWish) -> Vec<LegWant> {
    let (sections, tiers) = accepted(context, record, wish);
    let (count, accessible) = (wish.count, wish.is_accessible);
    let legs = if is_large(count) {
        let mut possible = sections.iter().copied();
        let first = possible.find(|it| !accessible || has_wheelchair_space(record, [*it]));
        first.and_then(|it| section_legs(record, it, count, accessible))
    } else {
        let first = by_shard(record, &sections).pop_first();
        first.map(|(shard, sections)| searches(shard, &sections, count, accessible))
    };
    legs.or_else(|| standing_leg(record, *tiers.first()?, wish.count))
        .unwrap_or_default()
}

/// The ledger's search knows no areas and finds at most a leg's seats, so the section is named.
fn standing_leg(record: &EventRecord, section: SectionNo, count: u8) -> Option<Vec<LegWant>> {
    let (shard, want) = (record.plan.section(section)?.shard, Want::Standing { section, count });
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

/// Whether there are legs, all in one section, and their seats [are together](are_together).
pub(super) fn is_one_block(record: &EventRecord, legs: impl Iterator<Item = (SectionNo, LegSeats)>) -> bool {
    let (sections, seats): (BTreeSet<_>, Vec<_>) = legs.unzip();
    let width = sections.first().and_then(|it| seats_per_row(record, *it));
    sections.len() == 1 && are_together(&seats, width.unwrap_or(1))
}

/// Whether the seats of these legs are side by side, in a section whose row has `seats_per_row` cells. They can use one
/// row for each [`SEATS_PER_LEG_MAX`] seats, each directly behind the one before. Places without numbers are always
/// together.
pub fn are_together(legs: &[LegSeats], seats_per_row: u16) -> bool {
    let numbered = legs.iter().flat_map(|leg| match leg {
        LegSeats::Numbered(seats) => seats.as_slice(),
        LegSeats::Standing(_) => &[],
    });
    let mut cells: Vec<u16> = numbered.map(|seat| seat.0).collect();
    cells.sort_unstable();
    let width = seats_per_row.max(1);
    let rows = Vec::from_iter(cells.chunk_by(|one, next| one / width == next / width));
    let has_no_gap = |row: &&[u16]| row.array_windows().all(|[one, next]| next - one == 1);
    let touch = |[front, back]: &[&[u16]; 2]| {
        let mut before = back.iter().filter_map(|cell| cell.checked_sub(width));
        before.any(|cell| front.contains(&cell))
    };
    rows.len() <= cells.len().div_ceil(SEATS_PER_LEG_MAX)
        && rows.iter().all(has_no_gap)
        && rows.array_windows().all(touch)
}

/// The sections that a wish accepts, the best ones first, and the tiers on sale that it accepts, the cheapest first.
fn accepted(context: &Context, record: &EventRecord, wish: &StandbyWish) -> (Vec<SectionNo>, Vec<SectionNo>) {
    let now = context.backend.now();
    let numbered = (0..).map(SectionNo).zip(&record.plan.sections);
    let mut accepted: Vec<_> = numbered
        .filter(|(it, _)| accepts(record, wish, *it) && is_public_admission(record, *it, now))
        .map(|(section, plan)| (record.seat_rank(plan.tier, plan.price), section))
        .collect();
    accepted.sort_unstable();
    let accepted = accepted.into_iter().map(|(.., section)| section);
    let (sections, mut tiers): (_, Vec<_>) = accepted.partition(|it| record.plan.area(*it).is_none());
    tiers.sort_by_key(|it| record.plan.section(*it).map(|plan| plan.price));
    (sections, tiers)
}

fn searches(shard: ShardId, sections: &[SectionNo], count: u8, accessible: bool) -> Vec<LegWant> {
    let wants = best_wants(sections, count, accessible);
    wants.map(|want| LegWant { shard, want }).collect()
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
