//! `/organizer/events/{id}`: the form with the details of a published event.
//!
//! Its handler also receives the forms that end, archive and restore an event.

use api_types::client::calls;
use api_types::events::{About, ChangeRequest, EarlierValues, EventView, RefundsAnswer};
use api_types::problem::{Code, FieldCause};
use askama::Template;
use ledger::Timestamp;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use web::shop::{
    Caller, Done, Failure, Form, Frame, Id, PageResult, Params, Visitor, invalid_form, private_html, redirect,
};

use super::all_dates::{Change, DateChoice, is_all, is_changeable};
use super::facts::{self, require};
use super::form_state::FormState;
use super::houses::{may, of_event};
use super::translations::Originals;
use super::translations::OutdatedNotice;
use super::{archive, sale};
use crate::texts::{OrganizerTexts, ProductionTexts};

/// The fields that a change for all dates cannot pass on.
const OWN_TIMES: [&str; 7] = [
    "starts",
    "doors",
    "ends",
    "zone",
    "sale_ends",
    "returns_end",
    "tickets_end",
];

#[derive(Template)]
#[template(path = "organizer/event.html")]
struct EventPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    /// Whether the visitor may change the event and its sale.
    may_sell: bool,
    is_changeable: bool,
    version: u64,
    input: FormState,
    dates: DateChoice,
    outdated: OutdatedNotice,
    message: &'static str,
}

pub async fn show(visitor: &Visitor, Id(id): Id, Params(query): Params<Done>) -> PageResult {
    let page = EventPage::read(visitor, &id).await?;
    if !page.may_sell || page.frame.is_archived {
        return Ok(redirect(&format!("/organizer/events/{id}/live")));
    }
    let message = match &*query.done {
        "saved" => page.o.saved,
        "announced" => page.o.saved_announced,
        _ => "",
    };
    Ok(private_html(&EventPage { message, ..page }))
}

pub async fn act(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    match form.get("action") {
        "close" | "cancel" => sale::act(visitor, &form, &id).await,
        action @ ("archive" | "restore") => archive::act(visitor, action, &id).await,
        "change" => change(visitor, &form, &id).await,
        _ => Err(Failure::BadForm),
    }
}

/// Changes what people read about the event.
async fn change(visitor: &Visitor, form: &Form, id: &str) -> PageResult {
    let caller = visitor.person()?;
    let o = OrganizerTexts::of(visitor.language);
    let mut input = FormState::of(form);
    let before = caller.send(calls::event_show(id)).await?;
    let mut about = edited(o, &mut input, &before, visitor.shop.now());
    let (slug, is_unlisted) = facts::read_link(o, &mut input);
    if is_unlisted == before.is_listed() {
        about.insert("unlisted".to_owned(), is_unlisted.into());
    }
    require(o, &mut input, &["name", "venue"]);
    if input.is("protect", "1") {
        require(o, &mut input, &["starts"]);
    }
    let all_dates = is_all(form.get("dates"));
    if all_dates {
        let shown = shown_form(&before);
        for field in OWN_TIMES {
            // The page's script fills in a missing time zone. The event has no time then that it could move.
            let is_filled_in = field == "zone" && shown.text(field).is_empty();
            if input.text(field) != shown.text(field) && !is_filled_in {
                input.refuse(field, ProductionTexts::of(visitor.language).own_time);
            }
        }
    }
    if input.faults() == 0 {
        let about = About::deserialize(Value::Object(about)).map_err(|error| {
            tracing::error!(%error, "the form of an event does not fit the API");
            Failure::Internal
        })?;
        let change = ChangeRequest {
            expected_version: form.expected_version(),
            name: Some(input.text("name").to_owned()).filter(|it| it != before.name.trim()),
            venue: Some(input.text("venue").to_owned()).filter(|it| it != before.venue.trim()),
            slug: Some(slug).filter(|it| before.slug.as_ref() != Some(it)),
            about: Some(about),
            all_dates,
            earlier: all_dates.then(|| EarlierValues {
                after_sale: Some(before.about.after_sale.clone().unwrap_or_default()),
                ..EarlierValues::default()
            }),
            ..ChangeRequest::default()
        };
        match caller.send(calls::event_change(id, &change)).await {
            Err(refusal) if refusal.text("field") == Some("about.changing_codes") => {
                input.refuse("changing_codes", o.codes_printed);
            }
            Err(refusal) if refusal.text("field") == Some("about.resale_protection") => {
                input.refuse("protect", o.protect_too_late);
            }
            Err(refusal) if refusal.text("field").is_some_and(is_of_one_door) => {
                input.refuse("doors", o.door_closes_early);
            }
            Err(refusal)
                if refusal.is(Code::TRANSITION_ILLEGAL) && refusal.text("field") == Some("about.starts_at") =>
            {
                input.refuse("starts", ProductionTexts::of(visitor.language).has_begun);
            }
            Err(refusal) if refusal.cause() == Some(FieldCause::DateExists) => {
                input.refuse("starts", o.date_exists);
            }
            Err(refusal) if refusal.text("field") == Some("slug") => {
                let why = super::causes::event_refusal(visitor.language, &refusal);
                input.refuse("slug", why.text);
            }
            changed => {
                let changed = changed?;
                let done = if changed.announced.is_empty() {
                    "saved"
                } else {
                    "announced"
                };
                let back = format!("/organizer/events/{id}?done={done}");
                let change = Change::Event(Box::new(change));
                return Ok(change.results(visitor, id, &back, changed.dates));
            }
        }
    }
    let page = EventPage::read(visitor, id).await?;
    Ok(invalid_form(&EventPage { input, ..page }))
}

fn shown_form(event: &EventView) -> FormState {
    let (mut input, about, none) = (FormState::default(), json!(event.about), Map::new());
    let about = about.as_object().unwrap_or(&none);
    facts::show(&mut input, &event.name, &event.venue, about);
    // Times without a time zone are shown in UTC. The page's script would fill in the browser's, and so move them.
    if input.text("zone").is_empty() && OWN_TIMES.iter().any(|field| !input.text(field).is_empty()) {
        input.set("zone", "UTC");
    }
    let slug = event.slug.as_deref().unwrap_or_default();
    facts::show_link(&mut input, slug, !event.is_listed());
    input
}

/// The fields of `about` that the visitor has edited. The others are left out, so that other dates keep theirs.
fn edited(o: &OrganizerTexts, input: &mut FormState, event: &EventView, now: Timestamp) -> Map<String, Value> {
    let known = json!(event.about);
    let unedited = facts::read_changes(o, &mut shown_form(event), &known, now).about;
    let given = facts::read_changes(o, input, &known, now).about.into_iter();
    let mut about = Map::new();
    for (field, value) in given.filter(|it| !unedited.contains(it)) {
        let is_known = !known[field].is_null();
        let value = match value {
            None if is_known && field.ends_with("_at") => {
                input.refuse(field.trim_end_matches("_at"), o.not_removed);
                continue;
            }
            None if is_known => json!(""),
            None => continue,
            Some(value) => value,
        };
        if known[field] != value {
            about.insert(field.to_owned(), value);
        }
    }
    about
}

fn is_of_one_door(field: &str) -> bool {
    field.starts_with("about.doors[")
}

/// # Errors
/// The event belongs to another organizer.
pub async fn require_own(caller: &Caller, id: &str) -> Result<RefundsAnswer, Failure> {
    match caller.send(calls::event_refunds(id)).await {
        Ok(orders) => Ok(orders),
        Err(refusal) if refusal.is(Code::FORBIDDEN) => Err(Failure::NotFound),
        Err(refusal) => Err(refusal.into()),
    }
}

impl EventPage {
    async fn read(visitor: &Visitor, id: &str) -> Result<Self, Failure> {
        let caller = visitor.person()?;
        require_own(caller, id).await?;
        let house = of_event(caller, id).await?;
        let may_sell = may(&house, "sale");
        let event = caller.send(calls::event_show(id)).await?;
        let o = OrganizerTexts::of(visitor.language);
        let originals = Originals::of_event(visitor.language, &json!(event));
        Ok(Self {
            outdated: OutdatedNotice::new(visitor.language, &originals, &format!("/organizer/events/{id}")),
            dates: DateChoice::of(visitor, &event).await?,
            frame: visitor.frame(o.what),
            o,
            may_sell,
            is_changeable: is_changeable(&visitor.shop, &event),
            version: event.version,
            input: shown_form(&event),
            message: "",
        })
    }
}
