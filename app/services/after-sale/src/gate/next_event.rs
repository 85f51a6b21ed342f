//! Default event for operator commands, so that no id has to be copied.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::{EventRecord, text};
use charts::formats::words;
use ledger::events::Sale;

use super::setups::end_of_evening;

/// An event by its id, or the next one with all these words in its name. Without a text, the next one of all.
///
/// # Errors
/// `EVENT_UNKNOWN` if there is none.
pub async fn next_event(context: &Context, wanted: Option<&str>) -> Result<Arc<EventRecord>, Problem> {
    let wanted = wanted.unwrap_or_default();
    if let Some(event) = text::parse_event(wanted) {
        return context.event_to_change(event).await;
    }
    let wanted = words(wanted);
    let now = context.backend.now();
    let is_meant = |record: &Arc<EventRecord>| {
        let name = words(&record.name);
        record.plan.rules.sale != Sale::Cancelled
            && end_of_evening(record).is_none_or(|end| now < end)
            && wanted.iter().all(|word| name.contains(word))
    };
    let events = context.backend.events().into_iter().filter(is_meant);
    // Events without a date come last.
    let next = events.min_by_key(|record| {
        let starts_at = record.details.starts_at;
        (starts_at.is_none(), starts_at, record.plan.event)
    });
    next.ok_or_else(|| {
        let detail = "no event with this name is to come";
        Problem::new(Code::EVENT_UNKNOWN, detail)
    })
}
