//! Comparison of changed areas and days with the places that orders and imported tickets have.
//!
//! It reads replicas, so a reservation can overtake it. The ledger then keeps that order, and sells no further place.

use api_types::events::Area;
use api_types::problem::{FieldCause, Problem};
use base::Context;
use catalogue::{AreaDetails, EventDetails, EventRecord};
use ledger::SectionNo;
use sale::events::browse::shards;

/// Refuses a capacity below the places that are sold, reserved or imported, and other days for an area with such
/// places.
pub(in crate::events) fn check_taken(
    context: &Context,
    record: &EventRecord,
    requested: &[Area],
    after: &EventDetails,
) -> Result<(), Problem> {
    let before = &record.details;
    if (&before.areas, &before.days) == (&after.areas, &after.days) {
        return Ok(());
    }
    let mut by_section = vec![0; record.plan.sections.len()];
    for shard in shards(record) {
        context.read_seats(shard, record.plan.event, |seats, _| {
            for section in seats.sections() {
                if let Some(taken) = by_section.get_mut(usize::from(section.key().section.0)) {
                    *taken = seats.places_in_use(section);
                }
            }
        })?;
    }
    let taken = |section: SectionNo| by_section.get(usize::from(section.0)).copied().unwrap_or(0);
    let of_area = |area: &AreaDetails| area.sections().map(taken).sum::<u32>() + before.imported_of_area(area);
    let check = |field: String, capacity: Option<u32>, sold: u32| match capacity {
        Some(capacity) if capacity < sold => Err(Problem::invalid(field, FieldCause::CapacityBelowSold { sold })),
        _ => Ok(()),
    };
    for (at, requested) in requested.iter().enumerate() {
        let name = requested.name.trim();
        let (known, Some(area)) = (before.area_named(name), after.area_named(name)) else {
            continue;
        };
        if known.is_none_or(|it| it.capacity != area.capacity) {
            check(format!("areas[{at}].capacity"), area.capacity, of_area(area))?;
        }
        for (number, tier) in area.tiers.iter().enumerate() {
            if !known.is_some_and(|it| it.tiers.contains(tier)) {
                check(
                    format!("areas[{at}].tiers[{number}].quantity"),
                    tier.quantity,
                    taken(tier.section),
                )?;
            }
        }
        // An extra uses no place of a day, so it can gain days.
        let keeps_days = |it: &AreaDetails| {
            if area.is_extra() {
                it.days.iter().all(|day| area.days.contains(day))
            } else {
                it.days == area.days
            }
        };
        if known.is_some_and(|it| !it.days.is_empty() && !keeps_days(it)) && of_area(area) > 0 {
            return Err(Problem::invalid(format!("areas[{at}].days"), FieldCause::DaysSold));
        }
    }
    for (at, day) in after.days.iter().enumerate() {
        let on_day = |details: &EventDetails| {
            let areas = details
                .areas
                .iter()
                .filter(|it| !it.is_extra() && it.days.contains(&day.name));
            areas.map(of_area).sum::<u32>()
        };
        let is_same = |it: &catalogue::Day| (&it.name, it.capacity) == (&day.name, day.capacity);
        if !before.days.iter().any(is_same) || on_day(before) != on_day(after) {
            check(format!("days[{at}].capacity"), day.capacity, on_day(after))?;
        }
    }
    Ok(())
}
