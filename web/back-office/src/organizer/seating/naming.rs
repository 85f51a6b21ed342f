//! The form that blocks selected seats, optionally with a name and a release time.

use std::collections::BTreeSet;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::office::BlockingRequest;
use catalogue::blocks::{BLOCK_NAME_CHARS_MAX, BLOCKS_PER_EVENT_MAX};
use catalogue::text;
use jiff::tz::TimeZone;
use locale::format::{fill, number};
use web::shop::{Failure, Language, Visitor};

use super::words::EventSeats;
use crate::organizer::form_state::FormState;
use crate::organizer::times::from_field;
use crate::texts::{OrganizerTexts, SeatingTexts};

/// The event's named blocks, as the page of selected seats shows them.
pub struct Naming {
    pub names: Vec<String>,
    /// How many of the selected seats each block has, in words.
    pub counts: Vec<String>,
    /// The number of selected seats that are blocked without a name.
    pub unnamed: usize,
    pub unnamed_label: String,
    pub zone: String,
}

impl Naming {
    pub async fn read(
        visitor: &Visitor,
        event: &EventView,
        seats: &EventSeats,
        selected: &[String],
    ) -> Result<Self, Failure> {
        let (language, s) = (visitor.language, SeatingTexts::of(visitor.language));
        let call = calls::blocks_list(&event.event_id);
        let blocks = visitor.person()?.send(call).await?.blocks;
        let mut others: BTreeSet<&str> = selected.iter().map(String::as_str).collect();
        let mut counts = Vec::new();
        for block in &blocks {
            let own = block.seats.iter().filter(|id| others.remove(id.as_str()));
            let count = own.count() as u64;
            if count > 0 {
                counts.push(fill(s.in_block, &[&number(language, count), &block.name]));
            }
        }
        let unnamed = others.iter().filter(|id| seats.is_blocked(id)).count();
        Ok(Self {
            names: blocks.into_iter().map(|block| block.name).collect(),
            counts,
            unnamed,
            unnamed_label: fill(s.include_unnamed, &[&number(language, unnamed as u64)]),
            zone: zone_name(event).to_owned(),
        })
    }
}

/// Blocks seats as the form says. Refusals are noted at its fields.
pub async fn block(
    visitor: &Visitor,
    event: &EventView,
    seats: &[String],
    input: &mut FormState,
) -> Result<(), Failure> {
    let (language, s) = (visitor.language, SeatingTexts::of(visitor.language));
    let name = Some(input.text("block").to_owned()).filter(|name| !name.is_empty());
    let release_at = read_time(language, event, input.get("release_at"));
    match &release_at {
        Err(why) => input.refuse("release_at", *why),
        Ok(Some(_)) if name.is_none() => input.refuse("block", s.time_needs_name),
        Ok(_) => {}
    }
    if input.faults() > 0 {
        return Ok(());
    }
    let request = BlockingRequest {
        block: seats.to_vec(),
        include_unnamed: name.is_some() && input.is("include_unnamed", "1"),
        name,
        release_at: release_at.unwrap_or_default(),
        ..BlockingRequest::default()
    };
    let call = calls::seats_change(&event.event_id, &request);
    let Err(refusal) = visitor.person()?.send(call).await else {
        return Ok(());
    };
    match refusal.text("field") {
        Some("name") => {
            let [chars, blocks] = [BLOCK_NAME_CHARS_MAX, BLOCKS_PER_EVENT_MAX].map(|max| number(language, max as u64));
            input.refuse("block", fill(s.wrong_block_name, &[&chars, &blocks]));
        }
        Some("release_at") => input.refuse("release_at", s.wrong_time),
        Some("include_unnamed") => input.refuse("include_unnamed", s.all_unnamed),
        _ => return Err(refusal.into()),
    }
    Ok(())
}

/// The time zone in which release times are typed and shown.
pub fn zone_name(event: &EventView) -> &str {
    let zone = event.about.time_zone.as_deref();
    zone.filter(|zone| !zone.is_empty()).unwrap_or("UTC")
}

/// A typed release time as the API takes it; `None` for an empty field.
///
/// # Errors
/// The text for a field that contains no time.
pub fn read_time(language: Language, event: &EventView, typed: &str) -> Result<Option<String>, &'static str> {
    if typed.trim().is_empty() {
        return Ok(None);
    }
    let zone = TimeZone::get(zone_name(event)).unwrap_or(TimeZone::UTC);
    let time = from_field(typed, &zone).ok_or(OrganizerTexts::of(language).no_time)?;
    Ok(Some(text::time(time)))
}
