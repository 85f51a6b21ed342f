//! Deadlines of reservations, which never lie after their event.

use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use ledger::limits::OFFICE_HOLD_MS_MAX;
use ledger::orders::Order;
use ledger::{Command, EventId, Rejection, Timestamp};
use sale::events::about::end_of_event;
use sale::orders::every::orders_of_event;
use sale::orders::reservation::is_reservation;
use sale::orders::{FoundOrder, reminder};

use super::find;
use crate::office::reminders::remind_of;

/// How long a customer at the counter has to pay, also during and after the event.
pub(crate) const AT_COUNTER_MS: u64 = 10 * 60_000;

/// The latest deadline that a reservation can get now.
pub(crate) fn latest(record: &EventRecord, now: Timestamp) -> Timestamp {
    let longest = now.plus_ms(OFFICE_HOLD_MS_MAX);
    end_of_event(record).map_or(longest, |end| end.clamp(now.plus_ms(AT_COUNTER_MS), longest))
}

/// A requested deadline, or the end of the event if that is earlier.
///
/// # Errors
/// `FIELD_INVALID` if the time has passed or is too far ahead.
pub(crate) fn read_until(until: &str, record: &EventRecord, now: Timestamp) -> Result<Timestamp, Problem> {
    let longest = now.plus_ms(OFFICE_HOLD_MS_MAX);
    let until = text::parse_time(until).filter(|until| *until > now && *until <= longest);
    let until = until.ok_or_else(|| Problem::field("until", "a time within the next 45 days"))?;
    Ok(until.min(latest(record, now)))
}

/// The order after it was shortened, if it would outlast its event as the local catalogue has it now.
pub(super) async fn fit(context: &Context, order: &Order) -> Result<Order, Problem> {
    let record = context.event(order.event)?;
    let (id, until) = (order.id, latest(&record, context.backend.now()));
    if order.until <= until || order.is_sold() {
        return Ok(order.clone());
    }
    match find::decide(context, id, Command::ShortenOrder { order: id, until }).await? {
        Ok(_) => {}
        // It has ended meanwhile.
        Err(Rejection::OrderUnknown) => return Ok(order.clone()),
        Err(why) => return Err(rejections::problem(why)),
    }
    let mut shortened = order.clone();
    shortened.until = until;
    Ok(shortened)
}

/// Extends a reservation of a postponed event and plans its reminder, unless it has been paid or has ended meanwhile.
pub(crate) async fn extend_reservation(
    context: &Context,
    record: &EventRecord,
    order: &Order,
    until: Timestamp,
) -> Result<(), Problem> {
    let id = order.id;
    match find::decide(context, id, Command::ExtendOrder { order: id, until }).await? {
        Ok(_) => reminder::plan(context, record, order, until).await,
        Err(why @ (Rejection::Overloaded | Rejection::OrderInvalid | Rejection::Busy)) => Err(rejections::problem(why)),
        Err(why) => {
            tracing::debug!(?why, "a reservation of a postponed event is no longer held");
            Ok(())
        }
    }
}

/// Shortens the reservations that would outlast an event whose times have changed, and plans their reminders.
///
/// # Errors
/// `OUTCOME_UNKNOWN`. The event has changed, and a repetition continues.
pub(crate) async fn shorten_reservations(context: &Context, event: EventId) -> Result<(), Problem> {
    let record = context.event(event)?;
    let now = context.backend.now();
    let until = latest(&record, now);
    if until == now.plus_ms(OFFICE_HOLD_MS_MAX) {
        return Ok(());
    }
    let shortened = async {
        context.catch_up_event(&record.plan).await?;
        let mut orders = Vec::new();
        for shard in record.plan.shards() {
            orders_of_event(context, shard, event, |order| {
                if order.is_reservation() && !order.is_sold() && order.until > until {
                    orders.push(order.clone());
                }
            })?;
        }
        orders.retain(|order| is_reservation(context, order));
        for order in orders {
            let order = Box::new(fit(context, &order).await?);
            remind_of(context, &record, &FoundOrder::Open(order)).await?;
        }
        Ok(())
    };
    shortened.await.map_err(find::unfinished)
}
