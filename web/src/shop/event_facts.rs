//! Name, time and place of an event. If one was changed, it stands beside what applied before: people have planned with
//! that, and have it in their calendar.

use api_types::events::{AreaKind, Day, EventView};
use api_types::tickets::TicketView;
use catalogue::text;
use locale::format::{LocalTime, known};
use sale::events::about::place_line;
use sale::tickets::days::Schedule;

use super::format::event_time;
use super::texts::{Language, fill};
use crate::texts::{PageTexts, TicketStateTexts};

pub struct EventFacts {
    pub name: String,
    /// Day and time, or the first and the last day; empty if they are not known.
    pub when: String,
    /// Venue, address and town.
    pub place: String,
    /// When people are let in; empty if that is not known.
    pub doors: String,
}

impl EventFacts {
    /// With the dates of the admissions among these sections, if all of them have days.
    pub fn of_tickets<'a>(language: Language, event: &EventView, sections: impl Iterator<Item = &'a str>) -> Self {
        let held = sections.filter_map(|name| event.admissions().find(|it| it.name == name));
        let areas = held.map(|it| event.area_of(it).filter(|area| !area.days.is_empty()));
        let areas: Vec<_> = areas.collect::<Option<_>>().unwrap_or_default();
        let is_own = |day: &&Day| areas.iter().any(|area| area.days.contains(&day.name));
        let days: Vec<Day> = event.days.iter().filter(is_own).cloned().collect();
        let facts = Self::of(language, event);
        let when = schedule(event, &days).dates(language).unwrap_or(facts.when);
        Self { when, ..facts }
    }

    pub fn of(language: Language, event: &EventView) -> Self {
        let t = PageTexts::of(language);
        let beside = |now: String, before: Option<&str>| match before {
            Some(before) if before != now => fill(t.instead_of, &[&now, before]),
            _ => now,
        };
        let about = &event.about;
        let zone = about.time_zone.as_deref();
        let time = |at: &Option<String>| event_time(language, at.as_deref(), zone);
        let before = time(&event.previous_starts_at);
        let clock = |at: &Option<String>| {
            let at = at.as_deref().and_then(text::parse_time)?;
            Some(LocalTime::new(at, zone.unwrap_or_default()).clock(language))
        };
        let doors = clock(&about.doors_at).filter(|_| event.days.is_empty()).map(|doors| {
            let before = clock(&event.previous_doors_at);
            fill(t.doors, &[&beside(doors, before.as_deref())])
        });
        Self {
            name: beside(event.name.clone(), event.previous_name.as_deref()),
            when: beside(
                dates(language, event),
                Some(&*before).filter(|before| !before.is_empty()),
            ),
            place: beside(place(event), event.previous_place.as_deref()),
            doors: doors.unwrap_or_default(),
        }
    }
}

/// The start of an event, or its first and last day; empty if they are not known.
pub fn dates(language: Language, event: &EventView) -> String {
    let about = &event.about;
    let start = || event_time(language, about.starts_at.as_deref(), about.time_zone.as_deref());
    schedule(event, &[]).dates(language).unwrap_or_else(start)
}

/// The times of tickets with these days.
pub fn schedule<'a>(event: &'a EventView, own: &[Day]) -> Schedule<'a> {
    let times = |day: &Day| text::parse_time(&day.starts_at).zip(text::parse_time(&day.ends_at));
    let [own, all] = [own, &event.days].map(|days| days.iter().filter_map(times).collect());
    Schedule::new(own, all, event.about.time_zone.as_deref().unwrap_or_default())
}

/// The lines that say when a ticket admits: its days, or the start of the event.
pub fn ticket_times(language: Language, event: &EventView, ticket: &TicketView) -> Vec<String> {
    if event.days.is_empty() {
        Vec::from_iter(known(&EventFacts::of(language, event).when))
    } else {
        schedule(event, &ticket.days).lines(language)
    }
}

/// A ticket's type as it is shown, or the note that it is an extra.
pub fn ticket_kind(language: Language, ticket: &TicketView) -> Option<String> {
    match ticket.kind {
        Some(AreaKind::Extra) => Some(TicketStateTexts::of(language).extra.to_owned()),
        _ => PageTexts::of(language).type_label(ticket.ticket_type.as_deref(), ticket.complimentary),
    }
}

/// Name and date, which tell the dates of a series apart.
pub fn dated_name(language: Language, event: &EventView) -> String {
    let about = &event.about;
    match event_time(language, about.starts_at.as_deref(), about.time_zone.as_deref()).as_str() {
        "" => event.name.clone(),
        when => format!("{}, {when}", event.name),
    }
}

/// As the API writes the earlier place.
pub fn place(event: &EventView) -> String {
    let about = &event.about;
    place_line([Some(&event.venue), about.address.as_ref(), about.town.as_ref()])
}
