//! The draft, published event or house whose details a page changes.

use api_types::client::calls;
use api_types::events::{About, ChangeRequest, EventView};
use api_types::houses::{Face, HouseChange, HouseView};
use api_types::questions::Question;
use api_types::receipts::Tax;
use api_types::translations::TranslationMap;
use axum::extract::FromRequestParts;
use axum::response::Response;
use http::request::Parts;
use serde_json::{Map, Value, json};
use web::shop::{Caller, Failure, Frame, Id, Language, Refusal, Visitor, redirect};

use super::all_dates::{Change, DateChoice, is_all};
use super::draft::{Draft, put};
use super::event::require_own;
use super::houses;

pub enum Owner {
    Draft(Box<Draft>),
    Event(Box<EventView>),
    House(Box<HouseView>),
}

/// A detail that has a page of its own.
pub enum Detail {
    /// Id of the picture, or of a house's logo. An empty one removes it.
    Picture(String),
    Questions(Vec<Question>),
    Tax(Box<Tax>),
    /// All of a draft; otherwise the changed ones.
    Translations(TranslationMap),
}

impl Detail {
    fn into_about(self) -> About {
        let mut about = About::default();
        match self {
            Self::Picture(picture) => about.picture = Some(picture),
            Self::Questions(questions) => about.questions = Some(questions),
            Self::Tax(tax) => about.tax = Some(*tax),
            Self::Translations(texts) => about.translations = Some(texts.into()),
        }
        about
    }
}

/// Reads the owner that the route names: `/organizer/drafts/{id}/…`, `/organizer/events/{id}/…` or
/// `/organizer/house/…`.
impl FromRequestParts<()> for Owner {
    type Rejection = Failure;

    async fn from_request_parts(parts: &mut Parts, (): &()) -> Result<Self, Failure> {
        let id = Id::from_request_parts(parts, &()).await;
        let visitor = Visitor::of(&parts.extensions)?;
        match parts.uri.path().split('/').nth(2) {
            Some("drafts") => {
                let Id(id) = id?;
                let draft = Draft::read(visitor.person()?, &id).await?;
                Ok(Self::Draft(Box::new(draft)))
            }
            Some("events") => {
                let (Id(id), caller) = (id?, visitor.person()?);
                require_own(caller, &id).await?;
                let event = caller.send(calls::event_show(&id)).await?;
                Ok(Self::Event(Box::new(event)))
            }
            Some("house") => {
                let house = houses::own(visitor.person()?).await?;
                Ok(Self::House(Box::new(house)))
            }
            _ => Err(Failure::NotFound),
        }
    }
}

impl Owner {
    /// Name and date of a draft. Empty for events and houses, which the navigation names.
    pub fn heading(&self, language: Language) -> String {
        match self {
            Self::Draft(draft) => draft.heading(language),
            Self::Event(_) | Self::House(_) => String::new(),
        }
    }

    /// The page that follows a change: `back` for a draft, and otherwise the same tab with a confirmation.
    pub fn after_saving(&self, back: &str, frame: &Frame) -> String {
        match self {
            Self::Draft(_) => back.to_owned(),
            Self::Event(_) | Self::House(_) => format!("{}?done=saved", frame.path_without_query()),
        }
    }

    /// Path of the page of the draft or the event.
    pub fn path(&self) -> String {
        match self {
            Self::Draft(draft) => draft.path(""),
            Self::Event(event) => format!("/organizer/events/{}/live", event.event_id),
            Self::House(_) => "/organizer/house".to_owned(),
        }
    }

    /// The version of the stored details.
    pub fn version(&self) -> u64 {
        match self {
            Self::Draft(draft) => draft.revision,
            Self::Event(event) => event.version,
            Self::House(house) => house.revision,
        }
    }

    pub async fn date_choice(&self, visitor: &Visitor) -> Result<DateChoice, Failure> {
        match self {
            Self::Event(event) => DateChoice::of(visitor, event).await,
            _ => Ok(DateChoice::none(visitor.language)),
        }
    }

    /// Stores a detail for the `dates` of a [`DateChoice`], and leads to the path `back`.
    pub async fn save(
        self,
        visitor: &Visitor,
        detail: Detail,
        expected_version: Option<u64>,
        dates: &str,
        back: &str,
    ) -> Result<Response, Refusal> {
        let Self::Event(event) = &self else {
            self.set(visitor.caller(), detail, expected_version).await?;
            return Ok(redirect(back));
        };
        let change = Change::Event(Box::new(ChangeRequest {
            expected_version,
            about: Some(detail.into_about()),
            all_dates: is_all(dates),
            ..ChangeRequest::default()
        }));
        change.apply(visitor, &event.event_id, back).await
    }

    /// Stores a detail. A house has no questions.
    pub async fn set(self, caller: &Caller, detail: Detail, expected_version: Option<u64>) -> Result<(), Refusal> {
        let about = detail.into_about();
        match self {
            Self::Draft(mut draft) => {
                let about = json!(about);
                let edit = |event: &mut Map<String, Value>| merge_about(event, &about);
                match expected_version {
                    Some(revision) => {
                        edit(&mut draft.event);
                        draft.save(caller, revision).await?
                    }
                    None => draft.change(caller, edit).await?,
                };
            }
            Self::Event(event) => {
                let change = ChangeRequest {
                    expected_version,
                    about: Some(about),
                    ..ChangeRequest::default()
                };
                caller.send(calls::event_change(&event.event_id, &change)).await?;
            }
            Self::House(house) => {
                let change = HouseChange {
                    revision: expected_version.unwrap_or(house.revision),
                    face: Face {
                        logo: about.picture,
                        translations: about.translations,
                        ..Face::default()
                    },
                    tax: about.tax,
                };
                caller.send(calls::house_change(&change)).await?;
            }
        }
        Ok(())
    }
}

/// Writes the members of `changes` into `about` of a draft. An empty text, list or object removes its member.
fn merge_about(event: &mut Map<String, Value>, changes: &Value) {
    let about = event.entry("about").or_insert_with(|| json!({}));
    if let (Value::Object(about), Value::Object(changes)) = (about, changes) {
        for (member, value) in changes {
            let is_empty = *value == json!("") || *value == json!([]) || *value == json!({});
            put(about, member, (!is_empty).then(|| value.clone()));
        }
    }
}
