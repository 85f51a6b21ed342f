//! Event ids in requests, and the wait for the shards of an event.

mod installation;

use api_types::problem::Problem;
use catalogue::text;
use ledger::EventId;

pub use installation::wait_until_installed;

pub fn parse_event_id(id: &str) -> Result<EventId, Problem> {
    text::parse_event(id).ok_or_else(crate::rejections::unknown_event)
}
