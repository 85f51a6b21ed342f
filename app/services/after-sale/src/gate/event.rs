//! Event details and admission rules for scanners.

use api_types::events::DoorRules;
use api_types::gate::{DoorQuery, GateEvent, OtherEventDate};
use api_types::problem::Problem;
use base::Context;
use base::identity::Caller;
use base::keys::code::event_half;
use base::keys::one_time::CodeKey;
use catalogue::{EventRecord, text};
use locale::format::known;
use sale::events::areas::day_view;
use sale::tickets::shown_code::code_key;

use super::door::Door;
use super::terms::Terms;

/// A month before and after, for a theatre that plays daily.
const OTHER_DATES_MAX: usize = 60;

/// The event of a door.
pub async fn show(context: &Context, caller: Caller, query: DoorQuery) -> Result<GateEvent, Problem> {
    let Door { event, name: door } = Door::of(context, &caller, &query)?;
    let (details, terms) = (&event.details, Terms::of(&event));
    let sections = event.plan.sections.iter();
    let special_types = details.ticket_types.iter().skip(1);
    Ok(GateEvent {
        event_id: text::id(event.plan.event.0),
        version: event.plan.version,
        name: event.name.clone(),
        starts_at: details.starts_at.map(text::time),
        doors_at: details.door_plan().opens_at.map(text::time),
        ends_at: details.ends_at.map(text::time),
        time_zone: Some(details.time_zone.clone()).filter(|zone| !zone.is_empty()),
        now: text::time(context.backend.now()),
        until: text::time(caller.until),
        door,
        doors: details.doors.iter().map(DoorRules::of).collect(),
        exclusive_doors: details.exclusive_doors().collect(),
        re_entry: details.re_entry,
        sections: event.section_names.clone(),
        keys: context.ticket_keys.published().keys.clone(),
        code_key: code_key(context, &event).map(CodeKey::text),
        places: sections.map(|section| u64::from(section.layout.capacity())).sum(),
        shop: context.config.shop.name.clone(),
        special_ticket_types: special_types.map(|kind| kind.name.clone()).collect(),
        checks_id: details.has_resale_protection,
        has_imported_tickets: super::imported::has_valid(context, &event)?,
        other_dates: other_dates(context, &event),
        days: terms.days.iter().map(day_view).collect(),
        areas: terms.areas,
    })
}

fn other_dates(context: &Context, event: &EventRecord) -> Vec<OtherEventDate> {
    let own_start = event.details.starts_at.unwrap_or(event.created_at);
    let events = context.backend.events().into_iter();
    let mut others: Vec<_> = events
        .filter(|other| other.organizer == event.organizer && other.plan.event != event.plan.event)
        .filter_map(|other| Some((other.details.starts_at?, other)))
        .collect();
    others.sort_by_key(|(start, _)| start.0.abs_diff(own_start.0));
    let nearest = others.into_iter().take(OTHER_DATES_MAX);
    let dates = nearest.map(|(start, other)| OtherEventDate {
        id_prefix: format!("{:016x}", event_half(other.plan.event)),
        starts_at: text::time(start),
        time_zone: known(&other.details.time_zone),
    });
    dates.collect()
}
