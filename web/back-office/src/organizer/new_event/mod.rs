//! `/organizer/new`: the short first step of a new event. It stores one draft, whose preview is the second step.
//!
//! | module | contents |
//! |---|---|
//! | `kind` | one date, several dates, a tour or a festival |
//! | `form` | the draft that the fields describe |
//! | `date_rule`, `date_list` | the rule by which several dates repeat, and their list with its exceptions |
//! | `admission` | capacity and prices of general admission |
//! | `summary` | the column beside the form |
//!
//! The page has the fields of all kinds, and its stylesheet hides those of the others. So changing the kind keeps the
//! input, also without scripts.

mod admission;
mod date_list;
mod date_rule;
mod form;
mod kind;
mod summary;

use api_types::client::calls;
use api_types::events::{EventSummary, ListQuery};
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use back_office::drafts::ids_of_key;
use catalogue::text;
use locale::CURRENCIES;
use serde::Deserialize;
use serde_json::{Map, Value};
use web::shop::{
    Caller, Failure, Form, Frame, PageResult, Params, Refusal, Visitor, form_status, private_html_with, redirect,
};

use self::date_list::DateList;
use self::kind::Kind;
use self::summary::Summary;
use super::draft::{Draft, put};
use super::form_key;
use super::form_state::FormState;
use super::further_dates::{self, Row};
use super::venue_choices::VenueChoices;
use super::{houses, preview};
use crate::texts::{AreaSetupTexts, NewEventTexts, OrganizerTexts};

#[derive(Template)]
#[template(path = "organizer/new_event/page.html")]
struct NewEventPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    n: &'static NewEventTexts,
    a: &'static AreaSetupTexts,
    input: FormState,
    choices: VenueChoices,
    /// The further nights of a tour.
    rows: Vec<Row>,
    dates: DateList,
    summary: Summary,
    /// Ids of the draft and of the event that the form's key leads to. The event's decides its poster.
    draft_id: String,
    event_id: String,
    /// What the form's key has already created, as a sentence; empty for a new form.
    created: &'static str,
    is_conflict: bool,
    message: &'static str,
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub struct PageQuery {
    kind: String,
    /// Id of a hall that is chosen already.
    hall: String,
}

pub async fn show(visitor: &Visitor, Params(query): Params<PageQuery>) -> PageResult {
    let caller = visitor.person()?;
    let mut input = FormState::default();
    input.set("key", form_key::of_url(visitor)?);
    input.set("revision", "1");
    input.set("kind", query.kind);
    input.set("seating", if query.hall.is_empty() { "" } else { "numbered" });
    input.set("hall", query.hall);
    input.set("currency", "EUR");
    // Most houses stay where they are.
    if let Some(latest) = latest_event(caller).await? {
        input.set("venue", latest.venue);
        input.set("zone", latest.time_zone.unwrap_or_default());
        input.set("currency", latest.currency);
    }
    let mut page = NewEventPage::new(visitor, input).await?;
    page.created = page.read_created(caller).await?;
    Ok(page.answer())
}

pub async fn act(visitor: &Visitor, form: Form) -> PageResult {
    let mut page = NewEventPage::new(visitor, FormState::of(&form)).await?;
    match form.get("action") {
        "update" => {}
        action if action.starts_with(date_list::ACTION) => {}
        "more_dates" => page.rows = further_dates::more_rows(&page.input),
        action => {
            let is_finished = action != "later";
            let step = form::read(visitor, &mut page.input, is_finished);
            if page.input.faults() == 0 {
                let next_page = is_finished.then_some(step.next_page);
                if let Some(path) = page.store(visitor, step.event, next_page).await? {
                    return Ok(redirect(&path));
                }
            }
        }
    }
    Ok(page.answer())
}

impl NewEventPage {
    async fn new(visitor: &Visitor, mut input: FormState) -> Result<Self, Failure> {
        let language = visitor.language;
        let o = OrganizerTexts::of(language);
        let house = houses::own(visitor.person()?).await?;
        if !houses::may(&house, "sale") || house.limited {
            return Err(Refusal::from(Code::ROLE_MISSING).into());
        }
        let house_id = text::parse_id(&house.house_id).ok_or(Failure::NotFound)?;
        let (draft, event) = ids_of_key(house_id, input.get("key"));
        let kind = Kind::of(&input);
        input.set("kind", kind.value());
        date_list::edit(&mut input);
        Ok(Self {
            frame: visitor.frame(o.new_event).with_script("new-event.js"),
            o,
            n: NewEventTexts::of(language),
            a: AreaSetupTexts::of(language),
            choices: VenueChoices::read(visitor, &mut input).await?,
            rows: further_dates::rows(&input),
            dates: DateList::of(language, &input),
            summary: Summary::of(visitor, &input, &house),
            draft_id: text::id(draft.0),
            event_id: text::id(event.0),
            input,
            created: "",
            is_conflict: false,
            message: "",
        })
    }

    /// A draft with several dates leads to its details instead. After Back, browsers restore the rule of this form
    /// without its exceptions and added rows, so sending it would undo those.
    async fn read_created(&self, caller: &Caller) -> Result<&'static str, Failure> {
        if preview::exists(caller, &self.event_id).await? {
            return Ok(self.n.has_event);
        }
        match Draft::read(caller, &self.draft_id).await {
            Err(refusal) if refusal.is(Code::DRAFT_UNKNOWN) => Ok(""),
            Err(refusal) => Err(refusal.into()),
            Ok(draft) => match further_dates::of(&draft.event) {
                Some(_) => Err(Failure::Redirect(draft.path(""))),
                None => Ok(self.n.has_draft),
            },
        }
    }

    /// Stores the draft, and returns the path of its `next_page`, or else that of the list of drafts. `None` means that
    /// this page has a message.
    async fn store(
        &mut self,
        visitor: &Visitor,
        mut event: Map<String, Value>,
        next_page: Option<&str>,
    ) -> Result<Option<String>, Failure> {
        let caller = visitor.person()?;
        if preview::exists(caller, &self.event_id).await? {
            // The form was sent again after its draft was published.
            return Ok(Some(format!("/organizer/events/{}/live?done=published", self.event_id)));
        }
        let latest = latest_event(caller).await?;
        if let Some(latest) = latest.filter(|it| it.venue == self.input.text("venue"))
            && let Some(Value::Object(about)) = event.get_mut("about")
        {
            put(about, "town", latest.town.map(Value::from));
        }
        let stored = match Draft::create(caller, self.input.get("key"), &event).await {
            Err(refusal) if refusal.is(Code::IDEMPOTENCY_KEY_REUSED) => self.replace(visitor, event).await?,
            Err(refusal) if refusal.is(Code::DRAFTS_MAX) => {
                self.message = self.o.too_many_drafts;
                None
            }
            created => Some(created?),
        };
        Ok(stored.map(|draft| next_page.map_or("/organizer?list=drafts".to_owned(), |it| draft.path(it))))
    }

    /// Replaces the draft that this form has created before. `None` if it was edited since: sending the form once more
    /// replaces it too.
    async fn replace(&mut self, visitor: &Visitor, mut event: Map<String, Value>) -> Result<Option<Draft>, Failure> {
        let caller = visitor.person()?;
        let mut draft = Draft::read(caller, &self.draft_id).await?;
        // These values are not from the form. With them, a repetition is no change.
        let is_open = |at: &Value| at.as_str().and_then(text::parse_time) <= Some(visitor.shop.now());
        if let Some(before) = draft.event.get("opens_at").filter(|at| is_open(at))
            && event.get("opens_at").is_some_and(is_open)
        {
            put(&mut event, "opens_at", Some(before.clone()));
        }
        if let Some(Value::Object(about)) = event.get_mut("about") {
            put(about, "tax", draft.about().and_then(|it| it.get("tax")).cloned());
        }
        draft.event = event;
        let revision = self.input.get("revision").parse();
        match draft.save(caller, revision.map_err(|_| Failure::BadForm)?).await {
            Err(refusal) if refusal.is(Code::DRAFT_CHANGED) => {
                self.is_conflict = true;
                self.input.set("revision", draft.revision.to_string());
                Ok(None)
            }
            saved => Ok(Some(saved?)),
        }
    }

    fn answer(self) -> Response {
        let is_refused = self.input.faults() > 0 || self.is_conflict || !self.message.is_empty();
        private_html_with(form_status(is_refused), &self)
    }

    /// The usual currencies, and the chosen one: the API takes any three letters.
    fn currencies(&self) -> Vec<&str> {
        let mut currencies = CURRENCIES.to_vec();
        let chosen = self.input.get("currency");
        if chosen.len() == 3 && !currencies.contains(&chosen) {
            currencies.push(chosen);
        }
        currencies
    }

    /// The city in the name of the time zone.
    fn city(&self) -> String {
        match self.input.text("zone").rsplit('/').next() {
            None | Some("") => self.n.local.to_owned(),
            Some(city) => city.replace('_', " "),
        }
    }
}

/// The last of the organizer's events in the order of their start.
async fn latest_event(caller: &Caller) -> Result<Option<EventSummary>, Refusal> {
    let query = ListQuery {
        order: Some("start".to_owned()),
        ..ListQuery::default()
    };
    let mut list = caller.send(calls::own_events().query(&query)).await?;
    Ok(list.events.pop())
}
