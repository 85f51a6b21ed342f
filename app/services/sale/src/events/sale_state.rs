//! The state of a sale: not yet open, running or over.

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use ledger::Timestamp;
use ledger::events::{EventRules, Sale};

/// Whether the time in which tickets are sold online has passed.
pub fn is_over(record: &EventRecord, now: Timestamp) -> bool {
    let end = record.details.sale_end(record.plan.rules.opens_at);
    end.is_some_and(|end| end <= now)
}

/// Checks that the event's online sale has not ended.
///
/// # Errors
/// `SALE_CLOSED` if the end of the online sale has passed.
pub(crate) fn check_end(record: &EventRecord, now: Timestamp) -> Result<(), Problem> {
    if is_over(record, now) {
        Err(Problem::new(Code::SALE_CLOSED, "the sale has ended"))
    } else {
        Ok(())
    }
}

/// The sale's state according to its rules alone: `scheduled`, `open`, `paused`, `closed` or `cancelled`.
pub fn state(rules: &EventRules, now: Timestamp) -> &'static str {
    match rules.sale {
        Sale::Closed => "closed",
        Sale::Cancelled => "cancelled",
        Sale::Paused => "paused",
        Sale::Scheduled if now < rules.opens_at => "scheduled",
        Sale::Scheduled | Sale::Open => "open",
    }
}
