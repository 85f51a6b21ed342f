//! Validation of an order's requested legs against the event's plan and the limits.

use std::collections::BTreeSet;

use crate::command::{LegWant, OpenOrder, Want};
use crate::events::{EventPlan, Layout, SectionPlan};
use crate::ids::*;
use crate::limits::*;
use crate::outcome::Rejection;
use crate::version::LARGE_ORDERS;

/// Checks all legs of the request `open`, and returns the number of requested tickets without extras. This number must
/// not exceed `max`. If several checks fail, the result is the reason that [`Rejection`] lists first.
pub(crate) fn check_order(plan: &EventPlan, open: &OpenOrder, max: u16, version: u16) -> Result<u16, Rejection> {
    let extras = plan.extras_among(&open.legs);
    let places_max = max.saturating_add(extras);
    let checked = if version >= LARGE_ORDERS {
        check_filled_legs(plan, &open.legs, places_max)
    } else {
        check_legs(plan, &open.legs, places_max)
    };
    match checked {
        Ok(places) => Ok(places - extras),
        Err(Rejection::OrderSeatsMax { max: all }) if all < SEATS_PER_ORDER_MAX => {
            Err(Rejection::OrderSeatsMax { max })
        }
        Err(why) => Err(why),
    }
}

pub(crate) fn check_legs(plan: &EventPlan, legs: &[LegWant], max: u16) -> Result<u16, Rejection> {
    if legs.is_empty() || legs.len() > LEGS_PER_ORDER_MAX {
        return Err(Rejection::OrderInvalid);
    }
    if legs.iter().any(|leg| !well_formed(&leg.want)) || names_a_section_twice(legs) {
        return Err(Rejection::OrderInvalid);
    }
    count_seats(plan, legs, max)
}

/// Checks the legs of a buyer's order. All its seats can be in one section, whose numbered seats continue in a further
/// leg only after a full one. Other shards rely on this to recognize such a section (`remote_legs.rs`).
fn check_filled_legs(plan: &EventPlan, legs: &[LegWant], max: u16) -> Result<u16, Rejection> {
    let continues = |earlier: &Want, later: &Want| match (earlier, later) {
        (Want::Seats { seats: full, .. }, Want::Seats { seats, .. }) => {
            let full = full.as_slice();
            full.len() == SEATS_PER_LEG_MAX && !seats.as_slice().iter().any(|it| full.contains(it))
        }
        _ => false,
    };
    let is_valid = |(at, LegWant { want, .. }): (usize, &LegWant)| {
        let earlier = legs[..at].iter().map(|leg| &leg.want);
        let mut same = earlier.filter(|it| named_section(it).is_some_and(|of| named_section(want) == Some(of)));
        is_possible(want) && same.all(|it| continues(it, want))
    };
    if legs.is_empty() || legs.len() > LEGS_PER_ORDER_MAX || !legs.iter().enumerate().all(is_valid) {
        return Err(Rejection::OrderInvalid);
    }
    count_seats(plan, legs, max)
}

/// Checks the requested legs of an order that may be as large as a group booking, such as a box office order. Returns
/// the number of seats. Unlike [`check_legs`], it allows all seats of the order to be in one section. Numbered seats of
/// a section may be spread over several legs, but its standing places must be in one leg.
pub(crate) fn check_group_legs(plan: &EventPlan, legs: &[LegWant]) -> Result<u16, Rejection> {
    let mut named = BTreeSet::new();
    let is_distinct = |leg: &LegWant| match &leg.want {
        Want::Seats { section, seats } => seats
            .as_slice()
            .iter()
            .all(|seat| named.insert((*section, Some(*seat)))),
        Want::Standing { section, .. } => named.insert((*section, None)),
        Want::Best { .. } => true,
    };
    if legs.is_empty() || legs.len() > LEGS_PER_ORDER_MAX || !legs.iter().all(is_distinct) {
        return Err(Rejection::OrderInvalid);
    }
    count_seats(plan, legs, SEATS_PER_ORDER_MAX)
}

fn count_seats(plan: &EventPlan, legs: &[LegWant], max: u16) -> Result<u16, Rejection> {
    for leg in legs {
        check_group_leg(plan, leg.shard, &leg.want)?;
    }
    let seats: u16 = legs.iter().map(|leg| leg.want.count()).sum();
    let max = max.min(SEATS_PER_ORDER_MAX);
    if seats > max {
        return Err(Rejection::OrderSeatsMax { max });
    }
    Ok(seats)
}

/// Checks what one leg requests from `shard`.
pub(super) fn check_leg(plan: &EventPlan, shard: ShardId, want: &Want, version: u16) -> Result<(), Rejection> {
    if version < LARGE_ORDERS && !well_formed(want) {
        return Err(Rejection::OrderInvalid);
    }
    check_group_leg(plan, shard, want)
}

/// Checks one leg of a group order. It allows as many standing places as a whole order can have.
pub(super) fn check_group_leg(plan: &EventPlan, shard: ShardId, want: &Want) -> Result<(), Rejection> {
    if !is_possible(want) {
        return Err(Rejection::OrderInvalid);
    }
    let named = |section: SectionNo| -> Result<&SectionPlan, Rejection> {
        let plan = plan.section(section).ok_or(Rejection::SectionUnknown { section })?;
        if plan.shard == shard {
            Ok(plan)
        } else {
            Err(Rejection::OrderInvalid)
        }
    };
    match want {
        Want::Seats { section, seats } => {
            let plan = named(*section)?;
            let exists = |seat: &SeatNo| match &plan.layout {
                Layout::Seated(grid) => grid.has_seat(*seat),
                Layout::Standing { .. } => false,
            };
            match seats.as_slice().iter().find(|seat| !exists(seat)) {
                Some(seat) => Err(Rejection::SeatUnknown {
                    section: *section,
                    seat: *seat,
                }),
                None => Ok(()),
            }
        }
        Want::Standing { section, .. } => match named(*section)?.layout {
            Layout::Standing { .. } => Ok(()),
            Layout::Seated(_) => Err(Rejection::OrderInvalid),
        },
        // A search would not check the terms of an area.
        Want::Best { sections, .. } => sections.iter().try_for_each(|it| match named(*it)?.area {
            Some(_) => Err(Rejection::OrderInvalid),
            None => Ok(()),
        }),
    }
}

/// As [`well_formed`], with as many standing places as an order can have.
fn is_possible(want: &Want) -> bool {
    match want {
        Want::Standing { .. } => (1..=SEATS_PER_ORDER_MAX).contains(&want.count()),
        Want::Seats { .. } | Want::Best { .. } => well_formed(want),
    }
}

/// Whether a leg's request has a valid count and no duplicates. These checks do not need the event's plan.
fn well_formed(want: &Want) -> bool {
    let count = usize::from(want.count());
    if count == 0 || count > SEATS_PER_LEG_MAX {
        return false;
    }
    match want {
        Want::Seats { seats, .. } => {
            let seats = seats.as_slice();
            (1..seats.len()).all(|i| !seats[..i].contains(&seats[i]))
        }
        Want::Standing { .. } => true,
        Want::Best { sections, .. } => {
            !sections.is_empty()
                && sections.len() <= SECTIONS_PER_EVENT_MAX
                && (sections.len() == 1 || sections.iter().collect::<BTreeSet<_>>().len() == sections.len())
        }
    }
}

fn named_section(want: &Want) -> Option<SectionNo> {
    match want {
        Want::Seats { section, .. } | Want::Standing { section, .. } => Some(*section),
        Want::Best { .. } => None,
    }
}

/// Whether two legs name the same section. Such seats must be requested as one leg.
fn names_a_section_twice(legs: &[LegWant]) -> bool {
    legs.iter().enumerate().any(|(i, leg)| {
        let section = named_section(&leg.want);
        section.is_some() && legs[..i].iter().any(|other| named_section(&other.want) == section)
    })
}
