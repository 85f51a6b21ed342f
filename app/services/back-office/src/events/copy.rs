//! An event as the request that creates another one like it.

use std::collections::BTreeMap;

use api_types::events::{
    Amount, CategoryPrice, CreateRequest, HeldBack, QueueRequest, SectionRequest, TicketTypeRequest,
};
use api_types::orders::currency;
use api_types::problem::{Code, Problem};
use api_types::translations::Translations;
use base::Context;
use base::halls::Places;
use catalogue::{EventRecord, TicketType, seat_ids, text};
use charts::Hall;
use ledger::events::{DrawRules, Grid, Layout, SectionPlan};
use ledger::{SeatNo, SectionNo, Timestamp};
use sale::events::about::about_view;
use sale::events::areas::{area_view, day_view};

use super::request::default_release_window_s;
use super::shift::Shift;

/// The request for an event that begins at `starts_at` and is otherwise like this one. All other times keep their
/// distance to the beginning, by the clock of the venue.
///
/// # Errors
/// This node does not have the event's hall plan yet.
pub(crate) fn request_like(
    context: &Context,
    record: &EventRecord,
    starts_at: Timestamp,
) -> Result<CreateRequest, Problem> {
    let rules = &record.plan.rules;
    let details = &record.details;
    let hall = context.hall_of(record)?;
    if hall.is_none() && details.chart.is_some() {
        let detail = "this node cannot read the event's hall plan";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    let hall = hall.as_ref().map(|loaded| &loaded.hall);
    let places = Places::of(context, record)?;
    let shift = Shift::new(details, rules.opens_at, starts_at);
    let ticket_type = |known: &TicketType| TicketTypeRequest {
        name: known.name.clone(),
        companion: known.is_companion,
        needs_adult: known.needs_adult,
        only_for: only_for(&places, known),
    };
    let draw = rules.queue.as_ref().map(|queue| &queue.draw);
    let release_window_s = u16::try_from(rules.release_window_ms / 1_000).unwrap_or(u16::MAX);
    let is_usual = release_window_s == default_release_window_s(draw);
    let moved = shift.details(details);
    let mut about = about_view(&moved);
    about.translations = Translations::of(&details.translations);
    for (copy, door) in about.doors.iter_mut().flatten().zip(&details.doors) {
        copy.exclusive = (!door.is_exclusive && !door.sections.is_empty()).then_some(false);
    }
    Ok(CreateRequest {
        name: record.name.clone(),
        venue: record.venue.clone(),
        opens_at: text::time(shift.apply(rules.opens_at)),
        currency: currency(record),
        hold_seconds: u32::try_from(rules.hold_ms / 1_000).unwrap_or(u32::MAX),
        max_per_order: rules.order_seats_max,
        max_per_buyer: rules.buyer_seats_max,
        queue: rules.queue.as_ref().map(|queue| QueueRequest {
            admit_per_minute: queue.admit_per_minute,
            verify_at_turn: queue.verify_at_turn,
            draw: "random".to_owned(),
            beacon: match &queue.draw {
                DrawRules::Secret { public_value, .. } if !public_value.is_empty() => {
                    Some(String::from_utf8_lossy(public_value).into_owned())
                }
                _ => None,
            },
        }),
        spread: None,
        sections: hall.is_none().then(|| rectangular(record)),
        release_window_seconds: (!is_usual).then_some(release_window_s),
        chart: details.chart.map(|chart| text::id(chart.0)),
        prices: hall.map_or(BTreeMap::new(), |hall| prices(hall, &record.plan.sections)),
        held_back: hall.map_or(Vec::new(), |hall| held_back(hall, &record.plan.sections)),
        ticket_types: details.ticket_types.iter().map(ticket_type).collect(),
        about: Some(about),
        slug: None,
        date_of: None,
        night_of: None,
        areas: moved.areas.iter().map(|it| area_view(record, it)).collect(),
        days: moved.days.iter().map(day_view).collect(),
    })
}

/// Lets the areas of a copy open, and their price tiers end, at the same times as those of the `original`. `request` is
/// the result of [`request_like`] for `starts_at`. An area that would open too late for an earlier date keeps its
/// shifted times.
pub(crate) fn sell_areas_together(request: &mut CreateRequest, original: &EventRecord, starts_at: Timestamp) {
    for (area, original) in request.areas.iter_mut().zip(&original.details.areas) {
        let end = area.ends_at.as_deref().and_then(text::parse_time);
        if original.opens_at >= end.or(Some(starts_at)) {
            continue;
        }
        area.opens_at = original.opens_at.map(text::time);
        for (tier, original) in area.tiers.iter_mut().zip(&original.tiers) {
            tier.until = original.until.map(text::time);
        }
    }
}

/// `None` if the type is sold in all sections that are not areas.
pub(crate) fn only_for(places: &Places<'_>, kind: &TicketType) -> Option<Vec<String>> {
    let is_limited = sections_without_areas(places.record()).any(|it| !kind.is_sold_in(it));
    is_limited.then(|| sold_categories(places, kind))
}

/// The categories in which the type is sold.
pub(crate) fn sold_categories(places: &Places<'_>, kind: &TicketType) -> Vec<String> {
    places.categories(sections_without_areas(places.record()).filter(|it| kind.is_sold_in(*it)))
}

fn sections_without_areas(record: &EventRecord) -> impl Iterator<Item = SectionNo> {
    let sections = (0..record.plan.sections.len() as u16).map(SectionNo);
    sections.filter(move |it| record.plan.area(*it).is_none())
}

fn rectangular(record: &EventRecord) -> Vec<SectionRequest> {
    let full = record.details.with_full_capacities(&record.plan.sections);
    let sections = record.section_names.iter().zip(&full);
    let section = |(name, plan): (&String, &SectionPlan)| {
        let (mut rows, mut seats_per_row, mut best_row, mut capacity) = (None, None, None, None);
        let (mut blocked, mut accessible) = (Vec::new(), Vec::new());
        match &plan.layout {
            Layout::Seated(grid) => {
                let ids = |seats: &[SeatNo]| {
                    let seats = seats.iter();
                    seats
                        .map(|seat| seat_ids::seat_id(name, grid.seats_per_row, *seat))
                        .collect()
                };
                (rows, seats_per_row) = (Some(grid.rows), Some(grid.seats_per_row));
                best_row = Some(grid.best_row + 1).filter(|row| *row > 1);
                (blocked, accessible) = (ids(&grid.blocked), ids(&grid.accessible));
            }
            // Only an area can have none here, and its own capacity replaces this one.
            Layout::Standing { capacity: places } => capacity = Some((*places).max(1)),
        }
        SectionRequest {
            name: name.clone(),
            rows,
            seats_per_row,
            best_row,
            capacity,
            price: plan.price.0,
            tier: plan.tier,
            type_prices: plan.type_prices.iter().map(|price| price.0).collect(),
            blocked,
            accessible,
        }
    };
    sections.take(record.plan.base_section_count()).map(section).collect()
}

/// The sections of an event are those of its hall, in the same order.
fn prices(hall: &Hall, plans: &[SectionPlan]) -> BTreeMap<String, CategoryPrice> {
    let sections = hall.sections.iter().zip(plans);
    let price = |(section, plan): (&charts::Section, &SectionPlan)| {
        let key = hall.categories[usize::from(section.category)].key.clone();
        let all = std::iter::once(&plan.price).chain(&plan.type_prices);
        let price = if plan.type_prices.is_empty() {
            CategoryPrice::One(Amount(plan.price.0))
        } else {
            CategoryPrice::ByType(all.map(|price| Amount(price.0)).collect())
        };
        (key, price)
    };
    sections.map(price).collect()
}

/// Seats that are not for sale, by row.
fn held_back(hall: &Hall, plans: &[SectionPlan]) -> Vec<HeldBack> {
    let mut by_row: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
    for (section, plan) in hall.sections.iter().zip(plans) {
        let Layout::Seated(Grid {
            blocked, seats_per_row, ..
        }) = &plan.layout
        else {
            continue;
        };
        for seat in blocked {
            if let Some((row, chair)) = section.chair(seat.0 / seats_per_row, seat.0 % seats_per_row) {
                let block = &*hall.block_of(section).name;
                let seats = by_row.entry((block, &row.label)).or_default();
                seats.push(chair.number.to_string());
            }
        }
    }
    let rows = by_row.into_iter();
    rows.map(|((block, row), seats)| HeldBack {
        block: block.to_owned(),
        row: Some(row.to_owned()),
        seats: Some(seats),
    })
    .collect()
}
