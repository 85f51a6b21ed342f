//! Delayed delivery: after a fraud review, the organizer can withhold an order's tickets until shortly before the doors
//! open. An event that is protected against resale withholds those of all orders.
//!
//! Until then, the ticket codes are left out of all API responses, files and emails for the buyer. The box office and
//! the scanners are not affected. A review's decision replaces the codes that the buyer has seen.
//!
//! Cancelling would harm honest buyers whose orders look like a reseller's, while a late ticket is only hard to sell.
//! Without new codes the delay would protect nothing, because the first email leaves seconds after the payment. That
//! email does not wait for a review: during a large sale, there is no time for one. The decision is in the people's
//! store, because it changes only what people are shown, and the catalogue would keep it for ever.

use api_types::problem::{Code, Problem};
use base::Context;
use base::identity::{Caller, Role};
use catalogue::backend::read_people;
use catalogue::{EventRecord, text};
use ledger::{OrderId, Timestamp};

/// Withheld tickets are delivered this long before the doors open, or before the start if no door time is set.
const BEFORE_DOORS_MS: u64 = 2 * 3_600_000;

/// The time at which buyers receive tickets that are withheld. This is shortly before the doors open.
/// Returns `None` for an event without a date.
pub fn delivery_time(record: &EventRecord) -> Option<Timestamp> {
    let details = &record.details;
    let doors = details.doors_at.or(details.starts_at)?;
    Some(Timestamp(doors.0.saturating_sub(BEFORE_DOORS_MS)))
}

/// The time at which an order's withheld tickets will be delivered; `None` if the buyer already has them. The time is
/// computed from the event's current date, so it follows every change of that date.
pub fn delivered_later(context: &Context, order: OrderId, record: &EventRecord) -> Option<Timestamp> {
    if record.details.has_resale_protection {
        delivery_time(record).filter(|at| context.backend.now() < *at)
    } else {
        delayed_by_review(context, order, record)
    }
}

/// As [`delivered_later`], but only for a delay that a fraud review has decided.
pub fn delayed_by_review(context: &Context, order: OrderId, record: &EventRecord) -> Option<Timestamp> {
    let review = read_people(&*context.backend, |people, _| people.order_review(order));
    let decided = review?.delivery?;
    let at = delivery_time(record).unwrap_or(decided);
    (context.backend.now() < at).then_some(at)
}

/// Checks that the caller may get an order's ticket codes now. Staff always may.
///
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

/// The error `TICKETS_LATER` for a request for withheld ticket codes, with the time of their delivery.
pub fn tickets_later(at: Timestamp) -> Problem {
    let at = text::time(at);
    let detail = format!("you get the tickets at {at}");
    Problem::new(Code::TICKETS_LATER, detail).with("delivered_at", at)
}
