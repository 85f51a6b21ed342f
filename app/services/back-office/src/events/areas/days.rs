//! Validation of the days of an event, and the start, doors and end that follow from them.
//!
//! The days decide, so that these times cannot disagree. The derived values are stored, so no reader needs a case for
//! festivals. An event of an earlier release gets them with its next change.

use api_types::events::Day;
use api_types::problem::{FieldCause, Problem};
use base::input::at_most;
use catalogue::EventDetails;
use ledger::Timestamp;
use ledger::limits::DAYS_PER_EVENT_MAX;

use super::{read_capacity, read_name, read_time};

const NAME_CHARS_MAX: usize = 32;
const DAY_MS: u64 = 24 * 3_600_000;

pub(in crate::events) fn read(days: &[Day]) -> Result<Vec<catalogue::Day>, Problem> {
    at_most("days", days.len(), DAYS_PER_EVENT_MAX)?;
    let mut valid: Vec<catalogue::Day> = Vec::new();
    for (at, day) in days.iter().enumerate() {
        let field = |name: &str| format!("days[{at}].{name}");
        let day = catalogue::Day {
            name: read_name(field("name"), &day.name, NAME_CHARS_MAX)?,
            starts_at: read_time(field("starts_at"), &day.starts_at)?,
            ends_at: read_time(field("ends_at"), &day.ends_at)?,
            capacity: read_capacity(field("capacity"), day.capacity)?,
        };
        if valid.iter().any(|it| it.name == day.name) {
            return Err(Problem::invalid(field("name"), FieldCause::NameTaken));
        }
        if day.ends_at <= day.starts_at {
            return Err(Problem::invalid(field("ends_at"), FieldCause::DayEndsBeforeStart));
        }
        if valid.last().is_some_and(|it| day.starts_at < it.ends_at) {
            return Err(Problem::invalid(field("starts_at"), FieldCause::DaysOverlap));
        }
        valid.push(day);
    }
    Ok(valid)
}

/// Replaces the days. The doors keep their distance to the first day, and the event ends with a last day that has
/// changed.
pub(in crate::events) fn replace(details: &mut EventDetails, days: Vec<catalogue::Day>) {
    if let Some((first, last)) = days.first().zip(days.last()) {
        let start = first.starts_at;
        // Doors that were set for the first day's date stay when an event gets its days.
        let is_far = |at: &Timestamp| at.0.abs_diff(start.0) >= DAY_MS;
        let known = details.days.first().map(|day| day.starts_at);
        if let Some(known) = known.or(details.starts_at.filter(is_far)) {
            let moved = |doors| Timestamp(start.0.saturating_sub(known.since_ms(doors)));
            details.doors_at = details.doors_at.map(moved);
        }
        if (details.days.last()).is_some_and(|day| day.ends_at != last.ends_at) {
            details.ends_at = None;
        }
    }
    details.days = days;
    fit_event(details);
}

/// Lets an event with days start with the first one, with its doors open, and last until the end of the last one.
pub(crate) fn fit_event(details: &mut EventDetails) {
    if let Some((first, last)) = details.days.first().zip(details.days.last()) {
        details.starts_at = Some(first.starts_at);
        details.doors_at = details.doors_at.map(|at| at.min(first.starts_at));
        details.ends_at = details.ends_at.max(Some(last.ends_at));
    }
}
