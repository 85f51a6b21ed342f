//! Creation and changes of areas and days (ADR 0137).
//!
//! [`describe`] writes a request into an event's details. [`plan_sections`] then derives the sections that shards need,
//! and [`check_taken`] compares a change with what orders have.

pub(crate) mod days;
mod describe;
mod sections;
mod taken;

pub(super) use describe::{AreaChange, describe};
pub(crate) use sections::plan_sections;
pub(super) use taken::check_taken;

use api_types::problem::{FieldCause, Problem};
use catalogue::text;
use ledger::Timestamp;
use ledger::limits::STANDING_CAPACITY_MAX;

fn read_time(field: String, time: &str) -> Result<Timestamp, Problem> {
    text::parse_time(time).ok_or_else(|| Problem::field(field, "an RFC 3339 time since 1970"))
}

fn read_capacity(field: String, capacity: Option<u32>) -> Result<Option<u32>, Problem> {
    let (min, max) = (1, STANDING_CAPACITY_MAX.into());
    if capacity.is_none_or(|it| (min..=max).contains(&u64::from(it))) {
        Ok(capacity)
    } else {
        Err(Problem::invalid(field, FieldCause::OutOfRange { min, max }))
    }
}

fn read_name(field: String, name: &str, chars_max: usize) -> Result<String, Problem> {
    super::request::require_printable(&field, name.trim(), chars_max)?;
    Ok(name.trim().to_owned())
}
