//! The other dates of a play: coming events of the same organizer with the same name.

use std::time::Duration;

use api_types::client::calls;
use api_types::events::{EventSummary, EventView, ListQuery};
use catalogue::text;
use ledger::Timestamp;
use tokio::time::timeout;

use crate::shop::Shop;
use crate::shop::api_client::Refusal;
use crate::shop::format::event_time;
use crate::shop::visitor::Visitor;

const DATES_MAX: usize = 12;
/// The page of an event does not wait behind other people's searches.
const WAIT_MAX: Duration = Duration::from_millis(500);
const HOUR_MS: u64 = 3_600_000;
/// Of the API's search.
const SEARCH_CHARS_MAX: usize = 100;

/// Id and time of each, the next one first. Empty while the node is too busy to search.
pub async fn of(
    shop: &Shop,
    visitor: &Visitor,
    event: &EventView,
) -> Result<Vec<(String, String)>, Refusal> {
    if event.about.starts_at.is_none() {
        return Ok(Vec::new());
    }
    let now = shop.now();
    // All visitors within an hour ask the same, and share the answer.
    let from = text::time(Timestamp(now.0 / HOUR_MS * HOUR_MS));
    let name: String = event.name.chars().take(SEARCH_CHARS_MAX).collect();
    let filter = ListQuery {
        order: Some("start".to_owned()),
        organizer: Some(event.organizer.clone()),
        from: Some(from),
        search: Some(name),
        ..ListQuery::default()
    };
    let call = calls::events_list().query(&filter);
    let found = match timeout(WAIT_MAX, shop.api.send(visitor.caller(), call)).await {
        Ok(Ok(found)) => found.events,
        Ok(Err(refusal)) if !refusal.is_temporary() => return Err(refusal),
        _ => return Ok(Vec::new()),
    };
    let is_date = |other: &EventSummary| {
        let starts_at = other.starts_at.as_deref().and_then(text::parse_time);
        other.name == event.name && other.event_id != event.event_id && starts_at > Some(now)
    };
    let date = |other: EventSummary| {
        let when = event_time(
            visitor.language,
            other.starts_at.as_deref(),
            other.time_zone.as_deref(),
        );
        (other.event_id, when)
    };
    Ok(found
        .into_iter()
        .filter(is_date)
        .take(DATES_MAX)
        .map(date)
        .collect())
}
