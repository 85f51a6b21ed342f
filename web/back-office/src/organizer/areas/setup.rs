//! The days and areas of a draft or a published event, and storing a change of them.

use api_types::client::calls;
use api_types::events::{About, Area, ChangeRequest, Day, EventView};
use api_types::questions::Question;
use axum::response::Response;
use catalogue::text;
use jiff::tz::TimeZone;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value, json};
use web::shop::{Failure, Refusal, Visitor, redirect};

use crate::organizer::all_dates::is_changeable;
use crate::organizer::causes::{event_refusal, is_about_content};
use crate::organizer::draft::{Draft, put, text_in};
use crate::organizer::form_state::FormState;
use crate::organizer::owner::Owner;
use crate::organizer::preview::check;
use crate::organizer::production::event_to_change;
use crate::organizer::times::{from_field, to_field};
use crate::organizer::translations::OutdatedNotice;
use crate::texts::OrganizerTexts;

/// The name under which a form shows an error that belongs to none of its fields.
pub const WHOLE_FORM: &str = "form";

/// The parts of an event that refer to each other by name.
#[derive(Clone, PartialEq, Eq)]
pub struct Products {
    pub days: Vec<Day>,
    pub areas: Vec<Area>,
    pub questions: Vec<Question>,
}

/// A list of a draft. It is empty if a program has stored something else.
fn list<T: DeserializeOwned>(value: Option<&Value>) -> Vec<T> {
    let list = value.and_then(|it| Vec::deserialize(it).ok());
    list.unwrap_or_default()
}

impl Products {
    pub fn of_draft(event: &Map<String, Value>) -> Self {
        Self {
            days: list(event.get("days")),
            areas: list(event.get("areas")),
            questions: list(event.get("about").and_then(|it| it.get("questions"))),
        }
    }

    /// Writes the lists that differ into a draft.
    pub fn write(&self, event: &mut Map<String, Value>) {
        let before = Self::of_draft(event);
        let unless_empty = |list: Value| Some(list).filter(|it| *it != json!([]));
        if self.days != before.days {
            put(event, "days", unless_empty(json!(self.days)));
        }
        if self.areas != before.areas {
            put(event, "areas", unless_empty(json!(self.areas)));
        }
        if self.questions != before.questions
            && let Some(Value::Object(about)) = event.get_mut("about")
        {
            put(about, "questions", unless_empty(json!(self.questions)));
        }
    }

    /// Also removes the questions that are asked only there.
    pub fn remove_area(&mut self, name: &str) {
        self.areas.retain(|it| it.name != name);
        self.questions.retain(|it| it.areas != [name]);
        for question in &mut self.questions {
            question.areas.retain(|it| it != name);
        }
    }
}

enum Target {
    Draft(Box<Draft>),
    Event(Box<EventView>),
}

pub struct Setup {
    target: Target,
    pub products: Products,
    /// Names of the ticket types.
    pub types: Vec<String>,
    /// Names of the sections that are not areas, as far as they are known. Those of a draft's hall plan are not.
    pub sections: Vec<String>,
    /// Whether tickets are also sold outside of areas.
    pub has_sections: bool,
    pub currency: String,
    pub zone: String,
    pub is_changeable: bool,
    /// Name and date of a draft.
    pub heading: String,
    pub outdated: OutdatedNotice,
    /// Of the overview.
    pub path: String,
}

/// The subject of a refusal's field, and the rest of the field's name.
pub enum Subject<'a> {
    Area(&'a Area, &'a str),
    /// With its index in the changed list.
    Day(usize, &'a str),
    Other,
}

/// Splits `tiers[2].price` into `2` and `price`.
pub fn entry_of<'a>(list: &str, field: &'a str) -> Option<(usize, &'a str)> {
    let (at, rest) = field.strip_prefix(list)?.strip_prefix('[')?.split_once("].")?;
    Some((at.parse().ok()?, rest))
}

impl Setup {
    pub async fn read(visitor: &Visitor, owner: Owner) -> Result<Self, Failure> {
        let outdated = OutdatedNotice::of(visitor.language, &owner);
        let heading = owner.heading(visitor.language);
        match owner {
            Owner::Draft(draft) => {
                let names = |field: &str| -> Vec<String> {
                    let entries: Vec<Map<String, Value>> = list(draft.event.get(field));
                    entries.iter().map(|it| text_in(it, "name").to_owned()).collect()
                };
                let sections = names("sections");
                Ok(Self {
                    products: Products::of_draft(&draft.event),
                    types: names("ticket_types"),
                    has_sections: !sections.is_empty() || !draft.text("chart").is_empty(),
                    sections,
                    currency: match draft.text("currency") {
                        "" => "EUR".to_owned(),
                        known => known.to_owned(),
                    },
                    zone: draft.about().map_or("", |it| text_in(it, "time_zone")).to_owned(),
                    is_changeable: true,
                    heading,
                    outdated,
                    path: draft.path("/areas"),
                    target: Target::Draft(draft),
                })
            }
            Owner::Event(event) => {
                let (event, _) = event_to_change(visitor, &event.event_id).await?;
                let sections = event.sections.iter().filter(|it| it.area.is_none());
                let sections: Vec<String> = sections.map(|it| it.name.clone()).collect();
                Ok(Self {
                    products: Products {
                        days: event.days.clone(),
                        areas: event.areas.clone(),
                        questions: event.about.questions.clone().unwrap_or_default(),
                    },
                    types: event.ticket_types.iter().map(|it| it.name.clone()).collect(),
                    has_sections: !sections.is_empty(),
                    sections,
                    currency: event.currency.clone(),
                    zone: event.about.time_zone.clone().unwrap_or_default(),
                    is_changeable: is_changeable(&visitor.shop, &event),
                    heading,
                    outdated,
                    path: format!("/organizer/events/{}/areas", event.event_id),
                    target: Target::Event(Box::new(event)),
                })
            }
            Owner::House(_) => Err(Failure::NotFound),
        }
    }

    /// `None` for a draft.
    pub fn event(&self) -> Option<&EventView> {
        match &self.target {
            Target::Draft(_) => None,
            Target::Event(event) => Some(event),
        }
    }

    /// The time in a field; `None` if it is empty or refused. One that was not edited stays `stored`, with the seconds
    /// that the field does not show.
    pub fn read_time(
        &self,
        o: &OrganizerTexts,
        input: &mut FormState,
        field: &str,
        stored: Option<&str>,
    ) -> Option<String> {
        let given = input.text(field);
        if given == to_field(stored, &self.zone) {
            return stored.map(str::to_owned);
        }
        let at = from_field(given, &TimeZone::get(&self.zone).unwrap_or(TimeZone::UTC));
        if at.is_none() && !given.is_empty() {
            input.refuse(field, o.no_time);
        }
        at.map(text::time)
    }

    /// The version of the draft or the event.
    pub fn version(&self) -> u64 {
        match &self.target {
            Target::Draft(draft) => draft.revision,
            Target::Event(event) => event.version,
        }
    }

    /// Stores what differs in `after`, and leads to the overview. `None` means that the form has errors.
    ///
    /// `locate` returns the form's field for a refusal, and a text if that of its cause does not fit. A draft is stored
    /// although it has errors elsewhere, which its preview names.
    pub async fn save(
        &self,
        visitor: &Visitor,
        after: &Products,
        input: &mut FormState,
        locate: impl Fn(Subject<'_>, &Refusal) -> Option<(String, Option<&'static str>)>,
    ) -> Result<Option<Response>, Failure> {
        if input.faults() > 0 {
            return Ok(None);
        }
        let caller = visitor.person()?;
        let version = input.expected_version().unwrap_or(self.version());
        let reason = |refusal: &Refusal| event_refusal(visitor.language, refusal).text;
        let located = |refusal: &Refusal, sent: &[Area]| {
            let field = refusal.text("field")?;
            let subject = match (entry_of("areas", field), entry_of("days", field)) {
                (Some((at, rest)), _) => Subject::Area(sent.get(at)?, rest),
                (_, Some((at, rest))) => Subject::Day(at, rest),
                _ => Subject::Other,
            };
            let (field, why) = locate(subject, refusal)?;
            Some((field, why.map_or_else(|| reason(refusal), str::to_owned)))
        };
        match &self.target {
            _ if *after == self.products => {}
            Target::Draft(draft) => {
                let mut draft = Draft::clone(draft);
                after.write(&mut draft.event);
                if let Err(refusal) = check(caller, &draft).await {
                    if !refusal.is_final() {
                        return Err(refusal.into());
                    }
                    if let Some((field, why)) = located(&refusal, &after.areas) {
                        input.refuse(&field, why);
                        return Ok(None);
                    }
                }
                draft.save(caller, version).await?;
            }
            Target::Event(event) => {
                let mut change = self.difference(after);
                change.expected_version = Some(version);
                let call = calls::event_change(&event.event_id, &change);
                if let Err(refusal) = caller.send(call).await {
                    if !is_about_content(&refusal) {
                        return Err(refusal.into());
                    }
                    let general = || (WHOLE_FORM.to_owned(), reason(&refusal));
                    let (field, why) = located(&refusal, &change.areas).unwrap_or_else(general);
                    input.refuse(&field, why);
                    return Ok(None);
                }
            }
        }
        Ok(Some(redirect(&format!("{}?done=saved", self.path))))
    }

    fn difference(&self, after: &Products) -> ChangeRequest {
        let before = &self.products;
        let areas = after.areas.iter().filter(|it| !before.areas.contains(it));
        ChangeRequest {
            areas: areas.cloned().collect(),
            days: (after.days != before.days).then(|| after.days.clone()),
            about: (after.questions != before.questions).then(|| About {
                questions: Some(after.questions.clone()),
                ..About::default()
            }),
            ..ChangeRequest::default()
        }
    }
}
