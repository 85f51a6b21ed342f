//! `/organizer/drafts/{id}`: name, place, times, hall and policies of an event that is not published yet.

use api_types::client::calls;
use api_types::problem::Code;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Map, Value, json};
use web::shop::{
    Failure, Form, Frame, Id, Language, PageResult, Shop, Visitor, form_status, private_html_with, redirect,
};

use super::areas::wizard::{self, FestivalSize};
use super::draft::{Draft, put, text_in};
use super::facts::{self, require};
use super::form_state::FormState;
use super::further_dates::{self, Row};
use super::times::to_field;
use super::venue_choices::{FESTIVAL, VenueChoices};
use super::{limits, prices, rate, resale_protection};
use crate::texts::{AreaSetupTexts, OrganizerTexts, TimelineTexts};

/// People whom a new waiting room admits within a minute, until the page with the prices suggests a number.
const ADMIT_PER_MINUTE: u32 = 600;

#[derive(Template)]
#[template(path = "organizer/facts.html")]
struct FactsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    t: &'static TimelineTexts,
    a: &'static AreaSetupTexts,
    input: FormState,
    /// The revision that is replaced.
    revision: u64,
    /// Id of the event's picture; empty without one.
    picture: String,
    choices: VenueChoices,
    /// Empty for a draft without further dates.
    rows: Vec<Row>,
    is_tour: bool,
    has_prices: bool,
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let draft = Draft::read(visitor.person()?, &id).await?;
    let mut input = FormState::default();
    let (none, about) = (Map::new(), draft.about());
    let about = about.unwrap_or(&none);
    facts::show(&mut input, draft.text("name"), draft.text("venue"), about);
    let is_unlisted = about.get("unlisted") == Some(&Value::Bool(true));
    facts::show_link(&mut input, draft.text("slug"), is_unlisted);
    let opens_at = text::parse_time(draft.text("opens_at"));
    if opens_at.is_some_and(|at| at > visitor.shop.now()) {
        let shown = to_field(Some(draft.text("opens_at")), text_in(about, "time_zone"));
        input.set("opens", shown);
    }
    if let Some(further) = further_dates::of(&draft.event) {
        further_dates::show(&mut input, &further, text_in(about, "time_zone"));
    }
    if has_festival_days(&draft.event) {
        input.set("hall", FESTIVAL);
    } else {
        input.set("hall", draft.text("chart"));
    }
    input.set("night_of", draft.text("night_of"));
    input.set("night", "1");
    let has_queue = draft.event.get("queue").is_some_and(Value::is_object);
    input.set("queue", if has_queue { "lot" } else { "" });
    Ok(answer(FactsPage::new(visitor, input, &draft).await?))
}

pub async fn save(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    if form.get("action") == "delete" {
        if form.get("sure") != "1" {
            return Err(Failure::BadForm);
        }
        match caller.send(calls::draft_delete(&id)).await {
            Err(refusal) if !refusal.is(Code::DRAFT_UNKNOWN) => return Err(refusal.into()),
            // It was deleted before, for example by the same button.
            Ok(()) | Err(_) => return Ok(redirect("/organizer")),
        }
    }
    let mut draft = Draft::read(caller, &id).await?;
    let mut input = FormState::of(&form);
    let revision = form.parse("revision")?;
    if input.text("name") != draft.text("name").trim() {
        // A copy with another title is another show.
        draft.event.remove("date_of");
    }
    let had_queue = draft.event.get("queue").is_some_and(Value::is_object);
    read(&visitor.shop, visitor.language, &mut input, &mut draft.event);
    if !had_queue && input.is("queue", "lot") && has_prices(&draft) {
        let places = prices::count_places(&visitor.shop, &draft).await?;
        draft.event["queue"]["admit_per_minute"] = rate::suggest(places).into();
    }
    if input.faults() > 0 {
        return Ok(answer(FactsPage::new(visitor, input, &draft).await?));
    }
    let draft = draft.save(caller, revision).await?;
    Ok(go_on(&draft, form.get("action")))
}

impl FactsPage {
    async fn new(visitor: &Visitor, mut input: FormState, draft: &Draft) -> Result<Self, Failure> {
        let o = OrganizerTexts::of(visitor.language);
        let choices = VenueChoices::read(visitor, &mut input).await?;
        let further = further_dates::of(&draft.event);
        Ok(Self {
            frame: visitor.frame(o.what).with_script("organizer.js"),
            o,
            t: TimelineTexts::of(visitor.language),
            a: AreaSetupTexts::of(visitor.language),
            rows: further.as_ref().map_or(Vec::new(), |_| further_dates::rows(&input)),
            is_tour: further.is_some_and(|it| it.as_tour),
            has_prices: has_prices(draft),
            revision: draft.revision,
            picture: draft.about().map_or("", |about| text_in(about, "picture")).to_owned(),
            input,
            choices,
        })
    }
}

fn answer(page: FactsPage) -> Response {
    let status = form_status(page.input.faults() > 0);
    private_html_with(status, &page)
}

fn go_on(draft: &Draft, action: &str) -> Response {
    match action {
        "later" => redirect("/organizer?list=drafts"),
        "hall" => redirect(&draft.path("/hall")),
        "picture" => redirect(&draft.path("/picture")),
        "questions" => redirect(&draft.path("/questions")),
        "translations" => redirect(&draft.path("/translations")),
        "preview" if has_prices(draft) => redirect(&draft.path("/preview")),
        _ => redirect(&draft.path("/prices")),
    }
}

fn has_prices(draft: &Draft) -> bool {
    let is_filled = |field: &str| match draft.event.get(field) {
        Some(Value::Array(entries)) => !entries.is_empty(),
        Some(Value::Object(entries)) => !entries.is_empty(),
        _ => false,
    };
    let has_tickets = is_filled("prices") || is_filled("sections") || wizard::is_festival(&draft.event);
    has_tickets && !draft.text("currency").is_empty()
}

/// General admission with price tiers is also sold only in areas, but has no days.
fn has_festival_days(event: &Map<String, Value>) -> bool {
    wizard::is_festival(event) && has_days(event)
}

fn has_days(event: &Map<String, Value>) -> bool {
    let days = event.get("days").and_then(Value::as_array);
    days.is_some_and(|days| !days.is_empty())
}

/// The start as its field shows it, and the time zone.
fn start_of(event: &Map<String, Value>) -> (String, String) {
    let about = |field: &str| event.get("about")?.get(field)?.as_str();
    let zone = about("time_zone").unwrap_or_default();
    (to_field(about("starts_at"), zone), zone.to_owned())
}

/// Changes the event's fields as the form says.
fn read(shop: &Shop, language: Language, input: &mut FormState, event: &mut Map<String, Value>) {
    let o = OrganizerTexts::of(language);
    let now = shop.now();
    let facts = facts::read_draft(o, input, event.get("about").unwrap_or(&Value::Null), now);
    if matches!(input.get("action"), "prices" | "preview") {
        require(o, input, &["name", "venue", "starts"]);
    }
    put(event, "name", facts.name);
    put(event, "venue", facts.venue);
    let opens_at: Timestamp = facts.opens_at.unwrap_or(now);
    put(event, "opens_at", Some(text::time(opens_at).into()));
    let (slug, is_unlisted) = facts::read_link(o, input);
    put(event, "slug", (!slug.is_empty()).then(|| slug.into()));
    let (old_start, old_zone) = start_of(event);
    let about = event.entry("about").or_insert_with(|| json!({}));
    if let Value::Object(about) = about {
        put(about, "unlisted", is_unlisted.then_some(Value::Bool(true)));
        for (field, value) in facts.about {
            put(about, field, value);
        }
        resale_protection::require_names(about);
    }
    if let Some(further) = further_dates::of(event).filter(|_| input.is("has_dates", "1")) {
        further_dates::read(o, input, event, further.as_tour);
    }
    let (was_festival, is_festival) = (has_festival_days(event), input.is("hall", FESTIVAL));
    let chart = text::parse_id(input.get("hall")).map(text::id);
    if wizard::is_festival(event) && (was_festival != is_festival || chart.is_some()) {
        wizard::clear(event);
    }
    if chart.as_deref() != event.get("chart").and_then(Value::as_str) {
        // Prices and places belong to their hall.
        for field in ["prices", "held_back", "sections"] {
            event.remove(field);
        }
    }
    put(event, "chart", chart.map(Value::from));
    let (start, zone) = start_of(event);
    if start != old_start || zone != old_zone {
        let moves_days = is_festival && was_festival;
        // Days that stay where they are decide the start of the event.
        if moves_days || !has_days(event) {
            wizard::move_sale_times(event, &old_start, &old_zone);
        }
        if moves_days {
            wizard::move_days(language, event, &old_zone);
        }
    }
    if is_festival && !was_festival {
        if input.text("starts").is_empty() {
            input.refuse("starts", AreaSetupTexts::of(language).festival_needs_date);
        }
        event.remove("sections");
        wizard::add_festival(language, event, FestivalSize::USUAL, now);
    }
    if let Some(night) = text::parse_id(input.get("night_of")) {
        put(
            event,
            "night_of",
            input.is("night", "1").then(|| text::id(night).into()),
        );
    }
    let queue = event.remove("queue").filter(Value::is_object);
    if input.get("queue") == "lot" {
        if queue.is_none() {
            limits::lower_default(event);
        }
        let queue = queue.unwrap_or_else(|| json!({ "admit_per_minute": ADMIT_PER_MINUTE }));
        put(event, "queue", Some(queue));
    }
}
