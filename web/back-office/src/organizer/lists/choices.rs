//! Options of a filter: days, blocks and categories of the hall, ticket types, and other dates of the production.

use std::collections::BTreeSet;

use api_types::events::{EventSummary, EventView, ListQuery};
use web::shop::{Caller, Language, Refusal};

use crate::organizer::all_dates::{self, date_label, events_of_house};
use crate::organizer::form_state::FormState;
use crate::texts::ListTexts;

/// Dates of a series that can be seen together.
const DATES_MAX: usize = 59;
/// The limit of the API's search.
const SEARCH_CHARS_MAX: usize = 100;

pub struct Select {
    pub name: &'static str,
    pub label: &'static str,
    pub choices: Vec<Choice>,
}

pub struct Choice {
    pub value: String,
    pub text: String,
    pub is_chosen: bool,
}

/// Other dates of an event.
pub struct Dates {
    pub choices: Vec<Choice>,
    pub has_chosen: bool,
}

impl Dates {
    /// Their ids.
    pub fn chosen(&self) -> Vec<String> {
        let chosen = self.choices.iter().filter(|date| date.is_chosen);
        chosen.map(|date| date.value.clone()).collect()
    }
}

impl Select {
    /// Values with their texts. A value in `input` that is not among them is forgotten.
    pub fn new(input: &mut FormState, name: &'static str, label: &'static str, choices: Vec<(String, String)>) -> Self {
        let chosen = input.get(name).to_owned();
        if !choices.iter().any(|(value, _)| *value == chosen) {
            input.set(name, "");
        }
        let choices = choices.into_iter().map(|(value, text)| Choice {
            is_chosen: value == chosen,
            value,
            text,
        });
        Self {
            name,
            label,
            choices: choices.collect(),
        }
    }

    pub fn of_names(input: &mut FormState, name: &'static str, label: &'static str, names: Vec<String>) -> Self {
        let choices = names.into_iter().map(|name| (name.clone(), name));
        Self::new(input, name, label, choices.collect())
    }
}

/// The days of the event, if it has several.
pub fn days(l: &ListTexts, event: &EventView, input: &mut FormState) -> Option<Select> {
    let days = event.days.iter().filter(|_| event.days.len() > 1);
    let select = Select::of_names(input, "day", l.day, days.map(|it| it.name.clone()).collect());
    (!select.choices.is_empty()).then_some(select)
}

/// Parts of the hall, price categories with areas, and ticket types, where there are several.
pub fn places(l: &ListTexts, event: &EventView, input: &mut FormState) -> Vec<Select> {
    let mut blocks: Vec<String> = Vec::new();
    let mut categories: Vec<String> = Vec::new();
    for section in &event.sections {
        let block = section.block.as_ref().unwrap_or(&section.name);
        if section.area.is_none() && !blocks.contains(block) {
            blocks.push(block.clone());
        }
        let area = section.area.as_ref().map(|area| &area.name);
        let beside_areas = (!event.areas.is_empty()).then_some(&section.name);
        let category = section.category_name.as_ref().or(area).or(beside_areas);
        categories.extend(category.filter(|name| !categories.contains(name)).cloned());
    }
    let types = event.ticket_types.iter().map(|kind| kind.name.clone());
    let selects = [
        Select::of_names(input, "block", l.block, blocks),
        Select::of_names(input, "category", l.category, categories),
        Select::of_names(input, "ticket_type", l.ticket_type, types.collect()),
    ];
    let selects = selects.into_iter();
    selects.filter(|select| select.choices.len() > 1).collect()
}

/// The other dates of the event's production, the earliest first.
///
/// Series of earlier releases have only their title in common. So the title also counts if either event was never
/// combined with another.
async fn other_dates(caller: &Caller, event: &EventView) -> Result<Vec<EventSummary>, Refusal> {
    let mut dates = all_dates::dates(caller, event).await?;
    dates.retain(|it| it.event_id != event.event_id);
    let is_single = dates.is_empty() && event.production_id == event.event_id;
    let query = ListQuery {
        search: Some(event.name.chars().take(SEARCH_CHARS_MAX).collect()),
        ..ListQuery::default()
    };
    let found = events_of_house(caller, event, query).await?;
    let joined = found.iter().filter(|it| it.production_id != it.event_id);
    let combined: BTreeSet<String> = joined.map(|it| it.production_id.clone()).collect();
    dates.extend(found.into_iter().filter(|it| {
        it.name == event.name
            && it.production_id != event.production_id
            && (is_single || !combined.contains(&it.production_id))
    }));
    dates.truncate(DATES_MAX);
    dates.sort_by(|one, other| one.starts_at.cmp(&other.starts_at));
    Ok(dates)
}

pub async fn dates(
    caller: &Caller,
    language: Language,
    event: &EventView,
    chosen: &[String],
) -> Result<Dates, Refusal> {
    let choice = |other: EventSummary| {
        let (start, zone) = (other.starts_at.as_deref(), other.time_zone.as_deref());
        let when = date_label(language, start, zone);
        Choice {
            text: if other.name == event.name {
                when
            } else {
                format!("{when}, {}", other.name)
            },
            is_chosen: chosen.contains(&other.event_id),
            value: other.event_id,
        }
    };
    let others = other_dates(caller, event).await?;
    let choices: Vec<Choice> = others.into_iter().map(choice).collect();
    Ok(Dates {
        has_chosen: choices.iter().any(|date| date.is_chosen),
        choices,
    })
}
