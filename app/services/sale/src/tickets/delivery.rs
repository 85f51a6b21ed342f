//! Tickets that buyers get shortly before the doors open, because the organizer has decided so after a review (ADR 0062).
//!
//! Until then no answer to the buyer, no file and no mail contains their codes. The box office and the doors have the tickets as always,
//! and a code that was shown before the decision stays valid.

use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::{Caller, Role};
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::{OrderId, Timestamp};

/// How long before the doors open, or before the beginning if that is not known.
const BEFORE_DOORS_MS: u64 = 2 * 3_600_000;

/// When tickets come that are delivered later; `None` for an event without a date.
pub fn delivery_time(record: &EventRecord) -> Option<Timestamp> {
    let details = &record.details;
    let doors = details.doors_at.or(details.starts_at)?;
    Some(Timestamp(doors.0.saturating_sub(BEFORE_DOORS_MS)))
}

/// When the buyer of an order gets its tickets; `None` if they have them. If the event begins earlier than it was to at the time of
/// the decision, the tickets come earlier as well.
pub fn delivered_later(
    context: &Context,
    order: OrderId,
    record: &EventRecord,
) -> Option<Timestamp> {
    let review = read_people(&*context.backend, |people, _| people.order_review(order));
    let decided = review?.delivery?;
    let at = delivery_time(record).map_or(decided, |at| at.min(decided));
    (context.backend.now() < at).then_some(at)
}

/// # Errors
/// `TICKETS_LATER` for a buyer whose tickets come later.
pub fn check_delivered(
    context: &Context,
    caller: &Caller,
    order: OrderId,
    record: &EventRecord,
) -> Result<(), Problem> {
    let later = (caller.role == Role::Buyer).then(|| delivered_later(context, order, record));
    later.flatten().map_or(Ok(()), |at| Err(tickets_later(at)))
}

/// The refusal of what contains codes, with the time at which the tickets come.
pub fn tickets_later(at: Timestamp) -> Problem {
    let at = text::time(at);
    let detail = format!("you get the tickets at {at}");
    Problem::new(Code::TICKETS_LATER, detail).with("delivered_at", at)
}
