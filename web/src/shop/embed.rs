//! Events on other websites: a link to the shop that says "sold out" or "from 18:00", and an organizer's events as a
//! list.
//!
//! The other site contains a link, which works alone, and `/embed.js` (`web/assets/shop/embed.js`), which asks here
//! what is behind the link. That script's address and the attribute `data-usher` never change, because they are in
//! pages that are no longer maintained. These answers are the same for all visitors, set no cookies and may be read by
//! every site.

use api_types::client::calls;
use api_types::events::{EventSummary, ListQuery, SaleState};
use axum::extract::{Path, RawQuery, Request, State};
use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::{HeaderName, HeaderValue, header};
use ledger::Timestamp;
use serde::Serialize;

use super::Shop;
use super::api_client::Refusal;
use super::event_facts::dates;
use super::format::event_time;
use super::poster::refused;
use super::productions::{Production, by_production, days, read_page};
use super::slugs::EVENT_HEADER;
use super::texts::Language;
use super::visitor::language;
use super::visitor::session::SitePart;
use crate::texts::{EmbedTexts, PageTexts, TourTexts};

pub const SCRIPT: &str = "/embed.js";
pub const EVENT: &str = "/embed/e/{id}";
pub const EVENTS: &str = "/embed/";

const PRODUCTIONS_MAX: usize = 20;
const HOUR_MS: u64 = 3_600_000;

#[derive(Serialize)]
struct EmbedAnswer {
    /// Of the words, so that times fit them.
    language: &'static str,
    other_dates_title: &'static str,
    events: Vec<Line>,
}

#[derive(Serialize)]
struct Line {
    path: String,
    name: String,
    /// Day, time and place; empty if they are not known.
    when: String,
    /// Why there are no tickets now; empty while there are. `{0}` stands for the time `opens_at`, which browsers write.
    state: String,
    opens_at: String,
    /// The rest of the production, in a list of events.
    other_dates: Vec<Line>,
}

/// The data of an event that the script shows.
struct Facts<'a> {
    path: String,
    name: String,
    venue: &'a str,
    /// Day and time, or the first and the last day; empty if they are not known.
    when: String,
    sale: SaleState,
    sells_in_phases: bool,
    opens_at: String,
}

fn line(language: Language, facts: Facts<'_>) -> Line {
    let t = PageTexts::of(language);
    Line {
        path: facts.path,
        name: facts.name,
        when: [&*facts.when, facts.venue]
            .join(", ")
            .trim_start_matches(", ")
            .to_owned(),
        state: match facts.sale {
            SaleState::Scheduled | SaleState::Open if facts.sells_in_phases => TourTexts::of(language).see_sale_dates,
            SaleState::Open => "",
            SaleState::Scheduled => EmbedTexts::of(language).from.template(),
            SaleState::SoldOut => t.sold_out,
            SaleState::Paused => t.paused,
            SaleState::Closed => t.closed,
            SaleState::Cancelled => t.event_cancelled,
        }
        .to_owned(),
        opens_at: facts.opens_at,
        other_dates: Vec::new(),
    }
}

/// One event, by its id or a slug.
pub async fn event(State(shop): State<Shop>, Path(id): Path<String>, request: Request) -> Response {
    let id = shop.event_named(&id).map_or(id, |event| text::id(event.0));
    let language = language::read(shop.cookies(), request.headers(), SitePart::Shop);
    let mut caller = shop.caller(&request);
    caller.reader = Some(language);
    let answer = caller.send(calls::event_show(&id)).await;
    let events = answer.map(|event| {
        vec![line(
            language,
            Facts {
                path: event.public_path(),
                sale: event.sale(),
                sells_in_phases: event.sells_in_phases(),
                when: dates(language, &event),
                name: event.name,
                venue: &event.venue,
                opens_at: event.opens_at,
            },
        )]
    });
    let header = events.is_ok().then(|| id.parse::<HeaderValue>());
    let header = header.and_then(Result::ok).map(|id| (EVENT_HEADER, id));
    let mut response = answer_with(language, events);
    response.headers_mut().extend(header);
    response
}

/// The next productions, of one organizer if the query says so.
pub async fn events(State(shop): State<Shop>, RawQuery(query): RawQuery, request: Request) -> Response {
    let language = language::read(shop.cookies(), request.headers(), SitePart::Shop);
    let query = query.unwrap_or_default();
    let mut fields = form_urlencoded::parse(query.as_bytes());
    let organizer = fields.find(|(name, _)| name == "organizer");

    // Within an hour, all visitors ask for the same list. A festival stays in it until its end.
    let now = shop.now().0;
    let filter = ListQuery {
        order: Some("start".to_owned()),
        ends_from: Some(text::time(Timestamp(now - now % HOUR_MS))),
        organizer: organizer.map(|(_, value)| value.into_owned()),
        ..ListQuery::default()
    };
    let mut caller = shop.caller(&request);
    caller.reader = Some(language);
    let answer = read_page(&caller, filter, PRODUCTIONS_MAX).await;
    let events = answer.map(|list| {
        let productions = by_production(list.events, |event| event).into_iter();
        productions.map(|it| production_line(language, it)).collect()
    });
    answer_with(language, events)
}

fn production_line(language: Language, production: Production<EventSummary>) -> Line {
    let date = |event: EventSummary| {
        let facts = Facts {
            path: event.public_path(),
            sale: event.sale(),
            sells_in_phases: event.sells_in_phases,
            when: days(language, &event, i16::MIN)
                .unwrap_or_else(|| event_time(language, event.starts_at.as_deref(), event.time_zone.as_deref())),
            name: event.name,
            venue: &event.venue,
            opens_at: event.opens_at,
        };
        line(language, facts)
    };
    Line {
        other_dates: production.others.into_iter().map(date).collect(),
        ..date(production.shown)
    }
}

fn answer_with(language: Language, events: Result<Vec<Line>, Refusal>) -> Response {
    let mut response = match events {
        Ok(events) => {
            let shown = EmbedAnswer {
                language: language.code(),
                other_dates_title: PageTexts::of(language).other_dates,
                events,
            };
            axum::Json(shown).into_response()
        }
        Err(refusal) => refused(&refusal),
    };
    let is_shown = response.status().is_success();
    let caching = if is_shown { "public, max-age=10" } else { "no-store" };
    response.headers_mut().extend(headers(caching));
    response
}

/// The script.
pub async fn script() -> impl IntoResponse {
    let kind = (header::CONTENT_TYPE, "text/javascript; charset=utf-8");
    let script = include_bytes!("../../assets/shop/embed.js");
    (headers("public, max-age=3600"), [kind], script.as_slice())
}

/// Every site may read these answers.
fn headers(caching: &'static str) -> http::HeaderMap {
    let policy = HeaderName::from_static("cross-origin-resource-policy");
    let headers = [
        (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"),
        (policy, "cross-origin"),
        (header::CACHE_CONTROL, caching),
        (header::VARY, "Accept-Language, Accept-Encoding"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    ];
    let headers = headers.map(|(name, value)| (name, HeaderValue::from_static(value)));
    headers.into_iter().collect()
}
