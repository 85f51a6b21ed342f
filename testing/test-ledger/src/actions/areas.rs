//! Actions on areas: corrections that append them, change their terms, and put sections into pools.

use ledger::events::*;
use ledger::*;

use super::events::{publish, vary_section};
use crate::commands::install;
use crate::{Action, Scenario, World};

pub const ACTIONS: &[(usize, Action)] = &[(2, correct)];

const SECTIONS_MAX: usize = 7;
/// Of the admissions of a shard, and of its extras.
const POOLS: u16 = 3;
const POOL_CAPACITIES: [u32; 6] = [0, 2, 5, 5, 12, 40];

/// Shards below the version of areas refuse the correction.
fn correct(world: &mut dyn Scenario) -> Option<()> {
    let mut plan = world.plan()?;
    let is_standing = |at: &usize| matches!(plan.sections[*at].layout, Layout::Standing { .. });
    let standing = world.rng.pick((0..plan.sections.len()).filter(is_standing))?;
    match world.rng.below(4) {
        // Most events stay without areas, so that tickets are resold and seats are searched for.
        _ if !plan.has_areas() && world.rng.one_in(2) => return None,
        0 if plan.sections.len() < SECTIONS_MAX => append(world, &mut plan),
        1 if plan.has_areas() => resize_pool(world, &mut plan)?,
        // The section can have resale listings, and more taken places than its new pools allow.
        _ => vary_terms(world, &mut plan, standing),
    }
    let is_old = |shard: &ShardId| world.shard(*shard).version() < version::AREAS;
    if let Some(old) = world.shard_ids().find(is_old) {
        plan.version += 1;
        assert!(world.send(old, install(plan)).is_err());
        return None;
    }
    publish(world, plan, install);
    Some(())
}

/// Adds an area to the shard of another section, usually of the last one, so that they share pools.
pub fn append(world: &World, plan: &mut EventPlan) {
    use AreaKind::{Admission, Donation, Extra};
    let at = plan.sections.len();
    let other = world.rng.one_of(&[at - 1, at - 1, world.rng.below(at)]);
    let mut section = SectionPlan {
        layout: Layout::Standing { capacity: 1 },
        area: Some(added(
            world.rng.weighted(&[(4, Admission), (2, Extra), (1, Donation)]),
            &[],
        )),
        ..plan.sections[other].clone()
    };
    vary_section(world, &mut section);
    plan.sections.push(section);
    vary_terms(world, plan, at);
}

/// The terms of a new area that everybody can buy at any time. `pools`: numbers and capacities.
pub fn added(kind: AreaKind, pools: &[(u16, u32)]) -> Box<Area> {
    let pools = pools
        .iter()
        .map(|&(number, capacity)| CapacityPool { number, capacity });
    Box::new(Area {
        kind,
        audience: Audience::Public,
        opens_at: Timestamp(0),
        ends_at: NEVER,
        is_added: true,
        pools: pools.collect(),
    })
}

fn vary_terms(world: &World, plan: &mut EventPlan, at: usize) {
    use Audience::{Closed, Code, Office, Public};
    let (rng, now, section) = (&world.rng, world.now, &plan.sections[at]);
    let kind = section.area.as_ref().map_or(AreaKind::Admission, |it| it.kind);
    let first = (section.shard.0 * 2 + u16::from(kind != AreaKind::Admission)) * POOLS;
    let pools = (first..first + POOLS).filter(|_| rng.one_in(2)).map(|number| {
        let known = plan.areas().flat_map(|it| &it.pools).find(|it| it.number == number);
        let capacity = rng.one_of(&POOL_CAPACITIES);
        known.copied().unwrap_or(CapacityPool { number, capacity })
    });
    let area = Area {
        kind,
        audience: rng.weighted(&[(9, Public), (2, Code), (1, Office), (1, Closed)]),
        opens_at: rng.weighted(&[(7, Timestamp(0)), (1, now.plus_ms(5_000))]),
        ends_at: rng.weighted(&[(4, NEVER), (1, now.plus_ms(8_000)), (1, now.plus_ms(90_000))]),
        is_added: section.is_added(),
        pools: pools.collect(),
    };
    let (number, is_named) = (SectionNo(at as u16), area.audience == Code || rng.one_in(6));
    if let Some(voucher) = plan.rules.vouchers.last_mut().filter(|_| is_named)
        && !voucher.sections.contains(&number)
    {
        voucher.sections.push(number);
    }
    plan.sections[at].area = Some(Box::new(area));
}

fn resize_pool(world: &World, plan: &mut EventPlan) -> Option<()> {
    let number = world.rng.pick(plan.areas().flat_map(|it| &it.pools))?.number;
    set_capacity(plan, number, world.rng.one_of(&POOL_CAPACITIES));
    Some(())
}

/// Changes a pool in all of its members.
pub fn set_capacity(plan: &mut EventPlan, pool: u16, capacity: u32) {
    let areas = plan.sections.iter_mut().filter_map(|it| it.area.as_mut());
    let pools = areas.flat_map(|it| &mut it.pools);
    pools
        .filter(|it| it.number == pool)
        .for_each(|it| it.capacity = capacity);
}

/// The places of a pool's members that orders have, and their tickets that are listed for resale.
pub fn taken(ledger: &Ledger, plan: &EventPlan, pool: &CapacityPool) -> u32 {
    let (seats, event) = (ledger.seats(), plan.event);
    let is_member = |key: SectionKey| plan.area(key.section).is_some_and(|it| it.pools.contains(pool));
    let members = seats.sections(event).filter(|it| is_member(it.key()));
    let places = members.map(|it| it.counts().taken() + seats.seats_on_sale(it.key()).count() as u32);
    places.sum()
}
