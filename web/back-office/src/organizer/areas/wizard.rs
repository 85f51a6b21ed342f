//! The festival template, and the effects of a draft's other pages on its areas.

use std::collections::{BTreeMap, BTreeSet};

use api_types::events::{Area, AreaKind, Day, PriceTier};
use catalogue::text;
use jiff::civil::{Date, DateTime, Weekday};
use jiff::tz::TimeZone;
use jiff::{SignedDuration, ToSpan};
use ledger::Timestamp;
use locale::Language;
use locale::format::{fill, numeric_date};
use serde_json::{Map, Value};

use super::setup::Products;
use crate::organizer::times::{from_field, to_field};
use crate::texts::AreaSetupTexts;

/// A day lasts until this hour of the next morning.
const CLOSING_HOUR: i8 = 4;
/// The second tier ends so long before the festival.
const LAST_TIER_MS: u64 = 30 * 86_400_000;
/// The length of a long weekend.
const WEEKEND_DAYS_MAX: usize = 4;

/// The days of the festival template.
#[derive(Clone, Copy)]
pub struct FestivalSize {
    pub days: i64,
    pub day_capacity: u32,
}

impl FestivalSize {
    pub const USUAL: Self = Self {
        days: 3,
        day_capacity: 5_000,
    };
}

/// Names of a draft's areas.
pub fn names(event: &Map<String, Value>) -> Vec<String> {
    let areas = Products::of_draft(event).areas.into_iter();
    areas.map(|it| it.name).collect()
}

/// Whether a draft sells its tickets only in areas.
pub fn is_festival(event: &Map<String, Value>) -> bool {
    let sections = event.get("sections").and_then(Value::as_array);
    sections.is_none_or(Vec::is_empty)
        && event.get("chart").is_none_or(Value::is_null)
        && Products::of_draft(event).areas.iter().any(|it| !it.is_extra())
}

/// The number of tickets that a draft's areas can sell, or a little more. It serves to suggest an admission rate.
pub fn places(event: &Map<String, Value>) -> u64 {
    let Products { days, areas, .. } = Products::of_draft(event);
    let of_days = days.iter().filter_map(|it| it.capacity).map(u64::from).sum::<u64>();
    let tickets = areas
        .iter()
        .filter(|it| !it.is_extra() && (it.days.is_empty() || of_days == 0));
    of_days + tickets.filter_map(|it| it.capacity).map(u64::from).sum::<u64>()
}

/// Moves the prices and questions of ticket types to their new names. `None` removes a type.
pub fn rename_types(event: &mut Map<String, Value>, new_name: impl Fn(&str) -> Option<String>) {
    let mut products = Products::of_draft(event);
    for tier in products.areas.iter_mut().flat_map(|it| &mut it.tiers) {
        let prices = std::mem::take(&mut tier.type_prices).into_iter();
        tier.type_prices = prices
            .filter_map(|(name, price)| Some((new_name(&name)?, price)))
            .collect();
    }
    // A question that loses the last of its types is asked for all.
    for question in &mut products.questions {
        let before = std::mem::take(&mut question.ticket_types);
        question.ticket_types = before.iter().filter_map(|it| new_name(it)).collect();
    }
    products.write(event);
}

/// Removes all days and areas.
pub fn clear(event: &mut Map<String, Value>) {
    let mut products = Products::of_draft(event);
    products.days.clear();
    for name in names(event) {
        products.remove_area(&name);
    }
    products.write(event);
}

/// Adds the template's days from the draft's date on, unless it has days, and the template's areas that it lacks.
pub fn add_festival(language: Language, event: &mut Map<String, Value>, size: FestivalSize, now: Timestamp) {
    let a = AreaSetupTexts::of(language);
    let about = |field: &str| event.get("about")?.get(field)?.as_str();
    let starts_at = about("starts_at");
    let mut products = Products::of_draft(event);
    let zone = about("time_zone").unwrap_or_default();
    if products.days.is_empty() {
        products.days = days(language, starts_at, zone, size).unwrap_or_default();
    }
    let until = starts_at
        .and_then(text::parse_time)
        .map(|at| Timestamp(at.0.saturating_sub(LAST_TIER_MS)));
    let pass = pass_name(a, &products.days, zone);
    for area in areas(a, pass, &products.days, until.filter(|at| *at > now)) {
        if products.areas.iter().all(|it| it.name != area.name) {
            products.areas.push(area);
        }
    }
    products.write(event);
}

/// Moves the days of a draft so that the first one begins at the draft's start. They keep their hours, which were in
/// `old_zone`, and the template's names follow them. Returns `None`, and changes nothing, if the draft lacks a valid
/// start or day.
pub fn move_days(language: Language, event: &mut Map<String, Value>, old_zone: &str) -> Option<()> {
    let a = AreaSetupTexts::of(language);
    let about = |field: &str| event.get("about")?.get(field)?.as_str();
    let zone_name = about("time_zone").unwrap_or_default();
    let zone = TimeZone::get(zone_name).unwrap_or(TimeZone::UTC);
    let time = |at: DateTime| from_field(&at.to_string(), &zone).map(text::time);
    let start = local(about("starts_at")?, zone_name)?;
    let mut products = Products::of_draft(event);
    let first = local(&products.days.first()?.starts_at, old_zone)?;
    let shift = start.date().since(first.date()).ok()?;
    let (count, old_pass) = (products.days.len(), pass_name(a, &products.days, old_zone));
    let mut day_names = BTreeMap::new();
    for (at, day) in products.days.iter_mut().enumerate() {
        let before = local(&day.starts_at, old_zone)?;
        let starts = before.checked_add(shift).ok()?;
        let ends = local(&day.ends_at, old_zone)?.checked_add(shift).ok()?;
        let starts = if at == 0 && start < ends { start } else { starts };
        (day.starts_at, day.ends_at) = (time(starts)?, time(ends)?);
        let name = if day.name == day_name(language, before.date(), count) {
            day_name(language, starts.date(), count)
        } else {
            day.name.clone()
        };
        day_names.insert(day.name.clone(), name);
    }
    // One of the organizer's own names can be in the way.
    if day_names.values().collect::<BTreeSet<_>>().len() < count {
        day_names.clear();
    }
    let ticket = |day: &str| fill(a.day_ticket, &[day]);
    let tickets = day_names.iter().map(|(old, new)| (ticket(old), ticket(new)));
    let mut area_names: BTreeMap<_, _> = tickets.collect();
    area_names.insert(old_pass, pass_name(a, &products.days, zone_name));
    for day in &mut products.days {
        rename(&mut day.name, &day_names);
    }
    for area in &mut products.areas {
        rename(&mut area.name, &area_names);
        for day in &mut area.days {
            rename(day, &day_names);
        }
    }
    for area in products.questions.iter_mut().flat_map(|it| &mut it.areas) {
        rename(area, &area_names);
    }
    products.write(event);
    Some(())
}

/// Moves a draft's sale periods, tier ends and entrance times as those of a published event move: they keep their local
/// times, which were in `old_zone`, and follow a start that has moved to another day. A draft has sold nothing, so past
/// times move too. `old_start` is the value of a field. The first day takes its place, so call this before
/// [`move_days`].
pub fn move_sale_times(event: &mut Map<String, Value>, old_start: &str, old_zone: &str) {
    let about = |field: &str| event.get("about")?.get(field)?.as_str();
    let zone_name = about("time_zone").unwrap_or_default();
    let zone = TimeZone::get(zone_name).unwrap_or(TimeZone::UTC);
    let mut products = Products::of_draft(event);
    let old = match products.days.first() {
        Some(first) => local(&first.starts_at, old_zone),
        None => old_start.parse::<DateTime>().ok(),
    };
    let new = about("starts_at").and_then(|at| local(at, zone_name));
    let starts = old.zip(new).filter(|(old, new)| old.date() != new.date());
    if starts.is_none() && zone_name == old_zone {
        return;
    }
    let shift = starts.map_or(SignedDuration::ZERO, |(old, new)| new.duration_since(old));
    let moved = |at: &str| {
        let clock = local(at, old_zone)?.checked_add(shift).ok()?;
        from_field(&clock.to_string(), &zone).map(text::time)
    };
    for area in &mut products.areas {
        let tier_ends = area.tiers.iter_mut().map(|it| &mut it.until);
        for at in tier_ends.chain([&mut area.opens_at, &mut area.ends_at]).flatten() {
            if let Some(after) = moved(at) {
                *at = after;
            }
        }
    }
    products.write(event);
    // A copy has the entrances of its original.
    let doors = event.get_mut("about").and_then(|it| it.get_mut("doors"));
    for door in doors.and_then(Value::as_array_mut).into_iter().flatten() {
        for field in ["from", "until"] {
            if let Some(after) = door[field].as_str().and_then(moved) {
                door[field] = after.into();
            }
        }
    }
}

fn rename(name: &mut String, new_names: &BTreeMap<String, String>) {
    if let Some(new) = new_names.get(name) {
        name.clone_from(new);
    }
}

/// A time of the API by the clock at the venue.
fn local(at: &str, zone: &str) -> Option<DateTime> {
    to_field(Some(at), zone).parse().ok()
}

/// The template's name for one of `count` days.
fn day_name(language: Language, date: Date, count: usize) -> String {
    let weekday = date.weekday().to_monday_one_offset().to_string();
    let weekday = fill(AreaSetupTexts::of(language).weekday, &[&weekday]);
    // Names have to differ.
    if count > 7 {
        format!("{weekday} {}", numeric_date(language, &date.to_string()))
    } else {
        weekday
    }
}

/// The template's name for the ticket for all days.
fn pass_name(a: &AreaSetupTexts, days: &[Day], zone: &str) -> String {
    let mut starts = days.iter().filter_map(|it| local(&it.starts_at, zone));
    let has_saturday = starts.any(|it| it.weekday() == Weekday::Saturday);
    if days.is_empty() || (has_saturday && days.len() <= WEEKEND_DAYS_MAX) {
        a.pass.to_owned()
    } else {
        fill(a.pass_of_days, &[&days.len().to_string()])
    }
}

/// `None` without a date.
fn days(language: Language, starts_at: Option<&str>, zone: &str, size: FestivalSize) -> Option<Vec<Day>> {
    let first = local(starts_at?, zone)?;
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let time = |at: DateTime| from_field(&at.to_string(), &zone).map(text::time);
    let day = |number: i64| {
        let start = first.checked_add(number.days()).ok()?;
        let next = start.tomorrow().ok()?;
        Some(Day {
            name: day_name(language, start.date(), size.days as usize),
            starts_at: time(start)?,
            ends_at: time(next.min(next.date().at(CLOSING_HOUR, 0, 0, 0)))?,
            capacity: Some(size.day_capacity),
        })
    };
    (0..size.days).map(day).collect()
}

/// The pass has a tier that ends at `until`, or without that time by its quantity. Prices are in minor units.
fn areas(a: &AreaSetupTexts, pass: String, days: &[Day], until: Option<Timestamp>) -> Vec<Area> {
    let capacity = days.iter().filter_map(|it| it.capacity).min();
    let capacity = capacity.unwrap_or(FestivalSize::USUAL.day_capacity);
    let share = |percent: u32| capacity.saturating_mul(percent).div_ceil(100);
    let at_price = |price| PriceTier {
        price,
        ..PriceTier::default()
    };
    let tier = |name: &str, price| PriceTier {
        name: Some(name.to_owned()),
        ..at_price(price)
    };
    let day_ticket = |day: &Day| Area {
        name: fill(a.day_ticket, &[&day.name]),
        days: vec![day.name.clone()],
        tiers: vec![at_price(5_900)],
        ..Area::default()
    };
    let all_days = || days.iter().map(|it| it.name.clone()).collect();
    let pass = Area {
        name: pass,
        days: all_days(),
        tiers: vec![
            PriceTier {
                quantity: Some(share(10)),
                ..tier(a.early_bird, 9_900)
            },
            PriceTier {
                quantity: until.is_none().then_some(share(30)),
                until: until.map(text::time),
                ..tier(a.regular, 12_900)
            },
            tier(a.last_minute, 14_900),
        ],
        ..Area::default()
    };
    let extra = |name: &str, capacity, price, needs_ticket| Area {
        name: name.to_owned(),
        kind: AreaKind::Extra,
        // Without days, an area admits only once.
        days: all_days(),
        capacity: Some(capacity),
        tiers: vec![at_price(price)],
        needs_ticket,
        ..Area::default()
    };
    let (camping, parking) = (
        extra(a.camping, share(40), 3_500, true),
        extra(a.parking, share(20), 1_500, false),
    );
    let others = [pass, camping, parking];
    days.iter().map(day_ticket).chain(others).collect()
}
