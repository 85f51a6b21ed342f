//! Name, time and place of an event. If one was changed, it stands beside what applied before: people have planned with that, and
//! have it in their calendar.

use api_types::events::EventView;
use catalogue::text;
use locale::format::LocalTime;
use sale::events::about::place_line;

use super::format::event_time;
use super::texts::{Language, fill};
use crate::texts::PageTexts;

pub struct EventFacts {
    pub name: String,
    /// Day and time; empty if they are not known.
    pub when: String,
    /// Venue, address and town.
    pub place: String,
    /// When people are let in; empty if that is not known.
    pub doors: String,
}

impl EventFacts {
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
        let doors = clock(&about.doors_at).map(|doors| {
            let before = clock(&event.previous_doors_at);
            fill(t.doors, &[&beside(doors, before.as_deref())])
        });
        Self {
            name: beside(event.name.clone(), event.previous_name.as_deref()),
            when: beside(
                time(&about.starts_at),
                Some(&*before).filter(|before| !before.is_empty()),
            ),
            place: beside(place(event), event.previous_place.as_deref()),
            doors: doors.unwrap_or_default(),
        }
    }
}

/// Name and date, which tell the dates of a series apart.
pub fn dated_name(language: Language, event: &EventView) -> String {
    let about = &event.about;
    match event_time(
        language,
        about.starts_at.as_deref(),
        about.time_zone.as_deref(),
    )
    .as_str()
    {
        "" => event.name.clone(),
        when => format!("{}, {when}", event.name),
    }
}

/// As the API writes the earlier place.
pub fn place(event: &EventView) -> String {
    let about = &event.about;
    place_line([
        Some(&event.venue),
        about.address.as_ref(),
        about.town.as_ref(),
    ])
}
