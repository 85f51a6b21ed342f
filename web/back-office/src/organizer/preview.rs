//! `/organizer/drafts/{id}/preview`: the event as buyers will see it, what looks like a mistake, links to all settings,
//! and the button that publishes it.

use std::ops::Deref;

use api_types::client::calls;
use api_types::drafts::{FURTHER_DATES, FurtherDate, PublishRequest};
use api_types::events::{CreateQuery, EventView};
use api_types::problem::Code;
use api_types::receipts::Tax;
use askama::Template;
use axum::response::Response;
use catalogue::text;
use http::StatusCode;
use locale::format::{fill, price};
use web::shop::format::{Show, Time, event_time, number};
use web::shop::pages::event::EventPage;
use web::shop::{
    Caller, Failure, Form, Frame, Id, PageResult, Refusal, Visitor, invalid_form, private_html_with, redirect,
};

use super::causes::{Localized, event_refusal, is_about_content};
use super::checks::{has_type_free_for_all, warnings};
use super::draft::Draft;
use super::translations::Originals;
use super::translations::OutdatedNotice;
use super::{further_dates, phases, tax_question};
use crate::texts::{AreaSetupTexts, NewEventTexts, OrganizerTexts, TaxTexts, TimelineTexts};

/// The buyers' page, with a strip above it and without its button.
#[derive(Template)]
#[template(path = "organizer/preview.html")]
struct PreviewPage<'a> {
    page: EventPage<'a>,
    o: &'static OrganizerTexts,
    steps: &'static NewEventTexts,
    draft: String,
    revision: u64,
    warnings: Vec<String>,
    outdated: OutdatedNotice,
    /// The highest possible revenue.
    sum: String,
    /// Links to the other settings: the path after the draft's, and the text.
    settings: Vec<(&'static str, &'static str)>,
    /// The start and the venue of each.
    further_dates: Vec<String>,
    becomes_tour: bool,
    /// When the sale opens, as markup.
    opens: String,
    /// How fast people are admitted; empty without a waiting room.
    rate: String,
    /// The consequences of joining a tour; empty for other events.
    night: &'static str,
    /// The texts of the question about tax, while it is open.
    tax_question: Option<&'static TaxTexts>,
    confirms_free_type: bool,
    message: &'static str,
}

impl<'a> Deref for PreviewPage<'a> {
    type Target = EventPage<'a>;

    fn deref(&self) -> &EventPage<'a> {
        &self.page
    }
}

/// The reason why a draft cannot be published.
#[derive(Template)]
#[template(path = "organizer/not_ready.html")]
struct NotReadyPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    name: String,
    /// Where the missing field is.
    page: String,
    link: &'static str,
    reason: Localized,
}

pub async fn show(visitor: &Visitor, Id(id): Id) -> PageResult {
    let draft = Draft::read(visitor.person()?, &id).await?;
    preview(visitor, &draft, "").await
}

pub async fn publish(visitor: &Visitor, form: Form, Id(id): Id) -> PageResult {
    let caller = visitor.person()?;
    let o = OrganizerTexts::of(visitor.language);
    let revision = form.parse("revision")?;
    if let Some((draft, event)) = checked(caller, &id).await? {
        if has_type_free_for_all(&event) && form.get("free_for_all") != "1" {
            return preview(visitor, &draft, o.free_unconfirmed).await;
        }
        if tax_question::is_open(caller, &draft, &event).await? {
            if form.get("action") != "publish_without_tax" {
                return preview(visitor, &draft, TaxTexts::of(visitor.language).unanswered).await;
            }
            tax_question::answer(&draft.publisher(caller), Tax::default()).await?;
        }
    }
    let call = calls::draft_publish(&id, &PublishRequest { revision });
    let refusal = match caller.send(call).await {
        Ok(event) if form.get("then") == "phases" => {
            let path = phases::path(&event.event_id);
            return Ok(redirect(&format!("{path}?done=published")));
        }
        Ok(event) => {
            return Ok(redirect(&format!(
                "/organizer/events/{}/live?done=published",
                event.event_id
            )));
        }
        Err(refusal) => refusal,
    };
    let message = match refusal.code() {
        Some(Code::DRAFT_UNKNOWN) => return Err(Failure::NotFound),
        Some(Code::DRAFT_CHANGED) => Some(o.preview_old),
        Some(Code::IDEMPOTENCY_KEY_REUSED) => Some(o.published_before),
        _ if is_about_content(&refusal) => None,
        _ => return Err(refusal.into()),
    };
    let draft = Draft::read(caller, &id).await?;
    match message {
        Some(message) => preview(visitor, &draft, message).await,
        None => Ok(not_ready(visitor, &draft, &refusal)),
    }
}

/// The draft, and the event that it would become. One that is gone or not ready gets its answer from the publication.
async fn checked(caller: &Caller, id: &str) -> Result<Option<(Draft, EventView)>, Refusal> {
    let draft = match Draft::read(caller, id).await {
        Err(refusal) if refusal.is(Code::DRAFT_UNKNOWN) => return Ok(None),
        draft => draft?,
    };
    let event = match check(caller, &draft).await {
        Err(refusal) if is_about_content(&refusal) => return Ok(None),
        event => event?,
    };
    Ok(Some((draft, event)))
}

async fn preview(visitor: &Visitor, draft: &Draft, message: &'static str) -> PageResult {
    let event = match check(visitor.person()?, draft).await {
        Ok(event) => event,
        Err(refusal) if is_about_content(&refusal) => {
            return Ok(not_ready(visitor, draft, &refusal));
        }
        Err(refusal) => return Err(refusal.into()),
    };
    let (language, now) = (visitor.language, visitor.shop.now());
    let o = OrganizerTexts::of(language);
    let t = TimelineTexts::of(language);
    let a = AreaSetupTexts::of(language);
    let sections = event.admissions();
    let sums = sections.map(|section| section.price.saturating_mul(section.counts.available));
    let sum = price(language, sums.fold(0, u64::saturating_add), &event.currency);
    let places = number(language, event.counts.available);
    let opens_at = text::parse_time(&event.opens_at).filter(|at| *at > now);
    let opens = match opens_at {
        _ if event.sells_in_phases() => t.joins_phases.to_owned(),
        None => o.opens_at_once.to_owned(),
        Some(at) => {
            let time = Time::new(language, at, Show::Short).to_string();
            fill(o.opens_later, &[&time])
        }
    };
    let n = NewEventTexts::of(language);
    let further = further_dates::of(&draft.event).unwrap_or_default();
    let date_line = |date: &FurtherDate| {
        let when = event_time(language, Some(&date.starts_at), event.about.time_zone.as_deref());
        format!("{when} · {}", date.venue.as_ref().unwrap_or(&event.venue))
    };
    let is_interrupted = !further.dates.is_empty() && exists(visitor.person()?, &event.event_id).await?;
    let originals = Originals::of_event(language, &serde_json::json!(draft.event));
    let asks_for_tax = tax_question::is_open(visitor.person()?, draft, &event).await?;
    let page = PreviewPage {
        tax_question: asks_for_tax.then(|| TaxTexts::of(language)),
        confirms_free_type: has_type_free_for_all(&event),
        outdated: OutdatedNotice::new(language, &originals, &draft.path("")),
        page: EventPage::of(visitor, &event),
        o,
        draft: draft.path(""),
        revision: draft.revision,
        warnings: warnings(&visitor.shop, language, &event, draft),
        // With shared capacities, the revenue depends on what buyers choose.
        sum: if event.admissions().any(|it| it.area.is_some()) {
            fill(a.at_most_tickets, &[&places])
        } else {
            fill(o.if_all_sold, &[&places, &sum])
        },
        steps: n,
        settings: settings(visitor),
        further_dates: further.dates.iter().map(date_line).collect(),
        becomes_tour: further.as_tour,
        opens,
        rate: event.queue.as_ref().map_or(String::new(), |queue| {
            fill(o.admits, &[&number(language, queue.admit_per_minute.into())])
        }),
        night: event.tour.as_ref().map_or("", |_| t.as_night_more),
        message: match message {
            "" if is_interrupted => n.partly_published,
            message => message,
        },
    };
    let status = if message.is_empty() {
        StatusCode::OK
    } else {
        StatusCode::CONFLICT
    };
    Ok(private_html_with(status, &page))
}

fn settings(visitor: &Visitor) -> Vec<(&'static str, &'static str)> {
    let language = visitor.language;
    let (o, a) = (OrganizerTexts::of(language), AreaSetupTexts::of(language));
    vec![
        ("/picture", o.picture),
        ("#sale", NewEventTexts::of(language).sale_settings),
        ("#policies", o.policies),
        ("/areas", a.title),
        ("/tax", o.tax),
        ("/questions", o.questions),
        ("/translations", o.translations),
    ]
}

/// Whether an event with this id is published.
pub async fn exists(caller: &Caller, event_id: &str) -> Result<bool, Refusal> {
    match caller.send(calls::event_show(event_id)).await {
        Err(refusal) if refusal.is(Code::EVENT_UNKNOWN) => Ok(false),
        found => found.map(|_| true),
    }
}

/// The event that the draft would become, without its further dates.
pub async fn check(caller: &Caller, draft: &Draft) -> Result<EventView, Refusal> {
    let mut request = draft.event.clone();
    request.remove(FURTHER_DATES);
    let call = calls::event_create_from_draft(&request).query(&CreateQuery { check: true });
    let call = call.key(&draft.publish_key).answered_with();
    draft.publisher(caller).send(call).await
}

fn not_ready(visitor: &Visitor, draft: &Draft, refusal: &Refusal) -> Response {
    let o = OrganizerTexts::of(visitor.language);
    let field = refusal.text("field").unwrap_or_default();
    let of_prices = [
        "currency",
        "max_per",
        "prices",
        "sections",
        "ticket_types",
        "held_back",
        "queue",
    ];
    let (page, link) = if field.starts_with("areas") || field.starts_with("days") {
        ("/areas", AreaSetupTexts::of(visitor.language).title)
    } else if field.starts_with("about.questions") {
        let q = crate::texts::QuestionTexts::of(visitor.language);
        ("/questions", q.title)
    } else if of_prices.iter().any(|start| field.starts_with(start)) {
        ("/prices", o.change_prices)
    } else {
        ("", o.change_facts)
    };
    let page = NotReadyPage {
        frame: visitor.frame(o.preview),
        o,
        name: draft.heading(visitor.language),
        page: draft.path(page),
        link,
        reason: event_refusal(visitor.language, refusal),
    };
    invalid_form(&page)
}
