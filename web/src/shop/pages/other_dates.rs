//! Links to the other dates of a production, with their prices or the state of their sales.

use std::time::Duration;

use api_types::client::calls;
use api_types::events::{EventSummary, EventView, ListQuery};
use api_types::productions::PRODUCTION_DATES_MAX;
use api_types::tours::NightView;
use askama::Template;
use catalogue::text;
use ledger::Timestamp;
use locale::format::LocalTime;
use tokio::time::timeout;

use crate::shop::{Language, Refusal, Visitor};
use crate::texts::PageTexts;

/// A longer list is folded.
const UNFOLDED_MAX: usize = 5;
/// The page of an event does not wait behind other people's searches.
const WAIT_MAX: Duration = Duration::from_millis(500);
const HOUR_MS: u64 = 3_600_000;

#[derive(Template)]
#[template(path = "shop/other_dates.html")]
pub struct OtherDates {
    title: &'static str,
    links: Vec<DateLink>,
    is_open: bool,
}

impl OtherDates {
    /// `None` without links. `has_room` unfolds a short list.
    pub fn new(language: Language, links: Vec<DateLink>, has_room: bool) -> Option<Self> {
        let title = PageTexts::of(language).other_dates;
        let is_open = has_room && links.len() <= UNFOLDED_MAX;
        (!links.is_empty()).then_some(Self { title, links, is_open })
    }
}

pub struct DateLink {
    path: String,
    label: String,
    /// Markup.
    state: String,
    /// Target of a day in the calendar, or empty.
    pub anchor: String,
}

impl DateLink {
    /// The label has the date's name and venue if they differ from those that the page shows.
    pub fn new(language: Language, year: i16, date: &EventSummary, [name, venue]: [&str; 2]) -> Self {
        let zone = date.time_zone.as_deref().unwrap_or_default();
        let starts_at = date.starts_at.as_deref().and_then(text::parse_time);
        let parts = [
            starts_at.map(|at| LocalTime::new(at, zone).short(language, year)),
            (date.name != name || starts_at.is_none()).then(|| date.name.clone()),
            (date.venue != venue).then(|| date.venue.clone()),
        ];
        Self {
            path: date.public_path(),
            label: Vec::from_iter(parts.into_iter().flatten()).join(", "),
            state: super::sale_summary::state(language, date),
            anchor: String::new(),
        }
    }
}

/// The upcoming ones, except the `nights` of the event's tour. `None` also while the node is too busy to list them.
pub async fn of(visitor: &Visitor, event: &EventView, nights: &[NightView]) -> Result<Option<OtherDates>, Refusal> {
    if event.about.starts_at.is_none() {
        return Ok(None);
    }
    let mut found = match timeout(WAIT_MAX, find(visitor, event)).await {
        Ok(Ok(found)) => found,
        Ok(Err(refusal)) if !refusal.is_temporary() => return Err(refusal),
        _ => return Ok(None),
    };
    found.retain(|date| nights.iter().all(|it| it.event_id != date.event_id));
    let (language, zone) = (visitor.language, event.about.time_zone.as_deref());
    let year = LocalTime::new(visitor.shop.now(), zone.unwrap_or_default())
        .civil_date()
        .year();
    let link = |date| DateLink::new(language, year, date, [&event.name, &event.venue]);
    Ok(OtherDates::new(language, found.iter().map(link).collect(), true))
}

/// The dates other than `event` that have not begun, the next one first.
async fn find(visitor: &Visitor, event: &EventView) -> Result<Vec<EventSummary>, Refusal> {
    let now = visitor.shop.now();
    let filter = ListQuery {
        order: Some("start".to_owned()),
        // All visitors within an hour ask the same, and share the answer.
        from: Some(text::time(Timestamp(now.0 / HOUR_MS * HOUR_MS))),
        dates_of: Some(event.event_id.clone()),
        limit: Some(PRODUCTION_DATES_MAX),
        ..ListQuery::default()
    };
    let call = calls::events_list().query(&filter);
    let mut found = visitor.caller().send(call).await?.events;
    found.retain(|other| {
        let starts_at = other.starts_at.as_deref().and_then(text::parse_time);
        other.event_id != event.event_id && starts_at > Some(now)
    });
    Ok(found)
}
