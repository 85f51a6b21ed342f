//! The sections, terms and pools that follow from the areas of an event.

use api_types::events::Area;
use api_types::problem::Problem;
use catalogue::{AreaDetails, EventDetails};
use ledger::events::{self, Audience, CapacityPool, Layout, NEVER, SectionPlan};
use ledger::limits::{DAYS_PER_EVENT_MAX, STANDING_CAPACITY_MAX};
use ledger::{Money, SectionNo, ShardId};

/// Adds the sections of new tiers, sets the prices of the `requested` areas, and derives the terms of all. `details`
/// has the result of [`super::describe`]. A new area goes to `first_shard`, unless it shares a day with one that is
/// elsewhere.
///
/// # Errors
/// Sections of different shards would share a day's capacity.
pub(crate) fn plan_sections(
    requested: &[Area],
    details: &EventDetails,
    first_shard: ShardId,
    sections: &mut Vec<SectionPlan>,
) -> Result<(), Problem> {
    let shard_of = |area: &AreaDetails, sections: &[SectionPlan]| {
        let oldest = area.sections().min()?;
        Some(sections.get(usize::from(oldest.0))?.shard)
    };
    let on_days = details
        .areas
        .iter()
        .filter(|it| day_pools(details, it).next().is_some());
    let mut shards = on_days.filter_map(|area| shard_of(area, sections));
    let shard = shards.next().unwrap_or(first_shard);
    if shards.any(|other| other != shard) {
        let detail =
            "these standing sections are in different shards, and cannot share a capacity; add new areas instead";
        return Err(Problem::field("areas", detail));
    }
    while let Some(area) = details.area_of(SectionNo(sections.len() as u16)) {
        sections.push(SectionPlan {
            shard: shard_of(area, sections).unwrap_or(shard),
            layout: Layout::Standing { capacity: 1 },
            price: Money::ZERO,
            tier: 0,
            type_prices: Vec::new(),
            area: Some(Box::new(terms(details, area, Vec::new(), true))),
        });
    }
    for (number, area) in (DAYS_PER_EVENT_MAX as u16..).zip(&details.areas) {
        if let Some(requested) = requested.iter().find(|it| it.name.trim() == area.name) {
            set_prices(requested, area, details, sections);
        }
        set_terms(details, area, number, sections);
    }
    Ok(())
}

/// The pools of an area's days. Their numbers are the indexes of the days, and they lack the places of imported
/// tickets.
fn day_pools(details: &EventDetails, area: &AreaDetails) -> impl Iterator<Item = CapacityPool> {
    let days = (0..).zip(&details.days);
    let own = days.filter(|(_, day)| !area.is_extra() && area.days.contains(&day.name));
    own.filter_map(|(number, day)| {
        let areas = details.areas.iter();
        let areas = areas.filter(|it| !it.is_extra() && it.days.contains(&day.name));
        let imported = areas.map(|it| details.imported_of_area(it)).sum();
        let capacity = day.capacity?.saturating_sub(imported);
        Some(CapacityPool { number, capacity })
    })
}

/// A ticket type that is not sold in a tier has the ordinary price there.
fn set_prices(requested: &Area, area: &AreaDetails, details: &EventDetails, sections: &mut [SectionPlan]) {
    for (requested, tier) in requested.tiers.iter().zip(&area.tiers) {
        if let Some(section) = sections.get_mut(usize::from(tier.section.0)) {
            let further = details.ticket_types.iter().skip(1);
            let prices = further.map(|it| requested.type_prices.get(&it.name));
            section.price = Money(requested.price);
            section.type_prices = prices.map(|it| Money(it.map_or(requested.price, |it| it.0))).collect();
        }
    }
}

/// An area that shares any capacity also has a pool of its own with this `number`, to which the share of a sale phase
/// applies.
fn set_terms(details: &EventDetails, area: &AreaDetails, number: u16, sections: &mut [SectionPlan]) {
    let mut pools: Vec<CapacityPool> = day_pools(details, area).collect();
    let of_days = pools.iter().map(|pool| pool.capacity).min();
    let imported = details.imported_of_area(area);
    let own = area.capacity.map(|it| it.saturating_sub(imported));
    let capacity = own.or(of_days).unwrap_or(STANDING_CAPACITY_MAX);
    if !pools.is_empty() || area.sections().count() > 1 {
        pools.push(CapacityPool { number, capacity });
    }
    for (at, tier) in area.all_tiers().enumerate() {
        if let Some(section) = sections.get_mut(usize::from(tier.section.0)) {
            let mut terms = terms(details, area, pools.clone(), section.is_added());
            terms.ends_at = terms.ends_at.min(tier.until.unwrap_or(NEVER));
            if at >= area.tiers.len() {
                terms.audience = Audience::Closed;
            }
            let capacity = match tier.quantity {
                // Without a pool, only this number limits the area.
                Some(quantity) if pools.is_empty() && imported > 0 => quantity.min(capacity),
                quantity => quantity.unwrap_or(capacity),
            };
            section.layout = Layout::Standing { capacity };
            section.area = Some(Box::new(terms));
        }
    }
}

fn terms(details: &EventDetails, area: &AreaDetails, pools: Vec<CapacityPool>, is_added: bool) -> events::Area {
    let last_day = details.days_of_area(area).last().map(|day| day.ends_at);
    events::Area {
        kind: area.kind,
        audience: area.audience,
        opens_at: area.opens_at.unwrap_or_default(),
        ends_at: area.ends_at.into_iter().chain(last_day).min().unwrap_or(NEVER),
        is_added,
        pools,
    }
}
