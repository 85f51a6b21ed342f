//! Validation of the days of an event.

use api_types::events::Day;
use api_types::problem::{FieldCause, Problem};
use base::input::at_most;
use catalogue::EventDetails;
use ledger::limits::DAYS_PER_EVENT_MAX;

use super::{read_capacity, read_name, read_time};

const NAME_CHARS_MAX: usize = 32;

pub(super) fn read(days: &[Day]) -> Result<Vec<catalogue::Day>, Problem> {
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
            return Err(Problem::invalid(
                field("ends_at"),
                FieldCause::DayEndsBeforeStart,
            ));
        }
        if valid.last().is_some_and(|it| day.starts_at < it.ends_at) {
            return Err(Problem::invalid(
                field("starts_at"),
                FieldCause::DaysOverlap,
            ));
        }
        valid.push(day);
    }
    Ok(valid)
}

/// Lets the event last until the end of its last day, so that scanners work and it is not archived before.
pub(super) fn extend_event(details: &mut EventDetails) {
    if let Some((first, last)) = details.days.first().zip(details.days.last()) {
        let starts_at = details.starts_at.filter(|at| *at < last.ends_at);
        details.starts_at = starts_at.or(Some(first.starts_at));
        details.ends_at = details.ends_at.max(Some(last.ends_at));
    }
}
