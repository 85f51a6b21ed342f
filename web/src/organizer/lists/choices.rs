//! Options of a filter: blocks and categories of the hall, ticket types, and other dates of the same event.

use api_types::client::calls;
use api_types::events::{EventSummary, EventView, ListQuery};

use crate::organizer::form_state::FormState;
use crate::shop::Shop;
use crate::shop::api_client::{Caller, Refusal};
use crate::shop::format::event_time;
use crate::shop::texts::Language;
use crate::texts::ListTexts;

/// Dates of a series that can be seen together.
const DATES_MAX: usize = 59;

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
    /// Values with their texts. A value in `typed` that is not among them is forgotten.
    pub fn new(
        typed: &mut FormState,
        name: &'static str,
        label: &'static str,
        choices: Vec<(String, String)>,
    ) -> Self {
        let chosen = typed.get(name).to_owned();
        if !choices.iter().any(|(value, _)| *value == chosen) {
            typed.set(name, "");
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

    pub fn of_names(
        typed: &mut FormState,
        name: &'static str,
        label: &'static str,
        names: Vec<String>,
    ) -> Self {
        let choices = names.into_iter().map(|name| (name.clone(), name));
        Self::new(typed, name, label, choices.collect())
    }
}

/// Parts of the hall, price categories and ticket types, where there are several.
pub fn places(l: &ListTexts, event: &EventView, typed: &mut FormState) -> Vec<Select> {
    let mut blocks: Vec<String> = Vec::new();
    let mut categories: Vec<String> = Vec::new();
    for section in &event.sections {
        let block = section.block.as_ref().unwrap_or(&section.name);
        if !blocks.contains(block) {
            blocks.push(block.clone());
        }
        let category = section.category_name.as_ref();
        categories.extend(category.filter(|name| !categories.contains(name)).cloned());
    }
    let types = event.ticket_types.iter().map(|kind| kind.name.clone());
    let selects = [
        Select::of_names(typed, "block", l.block, blocks),
        Select::of_names(typed, "category", l.category, categories),
        Select::of_names(typed, "ticket_type", l.ticket_type, types.collect()),
    ];
    let selects = selects.into_iter();
    selects.filter(|select| select.choices.len() > 1).collect()
}

/// The organizer's other events with the same name.
pub async fn dates(
    shop: &Shop,
    caller: &Caller,
    language: Language,
    event: &EventView,
    chosen: &[String],
) -> Result<Dates, Refusal> {
    let name: String = event.name.chars().take(100).collect();
    let query = ListQuery {
        order: Some("start".to_owned()),
        limit: Some(500),
        search: Some(name),
        ..ListQuery::default()
    };
    let list = shop
        .api
        .send(caller, calls::own_events().query(&query))
        .await?;
    let others = list.events.into_iter();
    let others =
        others.filter(|other| other.name == event.name && other.event_id != event.event_id);
    let choice = |other: EventSummary| Choice {
        text: event_time(
            language,
            other.starts_at.as_deref(),
            other.time_zone.as_deref(),
        ),
        is_chosen: chosen.contains(&other.event_id),
        value: other.event_id,
    };
    let choices: Vec<Choice> = others.take(DATES_MAX).map(choice).collect();
    Ok(Dates {
        has_chosen: choices.iter().any(|date| date.is_chosen),
        choices,
    })
}
