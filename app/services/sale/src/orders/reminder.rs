//! Calculation of the time at which a customer is reminded to pay for a reservation.

use api_types::problem::Problem;
use base::Context;
use catalogue::EventRecord;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use ledger::orders::Order;
use people::{PeopleCommand, Reminder};

/// The hour at which the reminder is sent, in the venue's time zone.
const HOUR: i8 = 10;

/// The minimum time between making a reservation and its payment reminder. If the reminder would be due sooner, no
/// reminder is sent.
const RESERVED_BEFORE_MS: u64 = 24 * 3_600_000;

/// The time of the payment reminder for a reservation that expires at `until`: 10:00 on the day before its last day.
/// `None` if that is less than 24 hours away.
pub fn due_at(until: Timestamp, zone: &str, now: Timestamp) -> Option<Timestamp> {
    // Seats that are kept until midnight are kept until the end of the day before it.
    let at = on_day_before(Timestamp(until.0.checked_sub(1)?), zone)?;
    (at >= now.plus_ms(RESERVED_BEFORE_MS)).then_some(at)
}

/// The time of a reminder of `time`: 10:00 on the day before.
pub fn on_day_before(time: Timestamp, zone: &str) -> Option<Timestamp> {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let time = jiff::Timestamp::from_millisecond(i64::try_from(time.0).ok()?).ok()?;
    let day = zone.to_datetime(time).date().yesterday().ok()?;
    let at = day.at(HOUR, 0, 0, 0).to_zoned_datetime(zone).ok()?;
    u64::try_from(at.timestamp().as_millisecond()).ok().map(Timestamp)
}

/// Schedules the payment reminder of a reservation that expires at `until`. Scheduling the same reminder again has no
/// effect.
pub async fn plan(context: &Context, record: &EventRecord, order: &Order, until: Timestamp) -> Result<(), Problem> {
    let Some(at) = due_at(until, &record.details.time_zone, context.backend.now()) else {
        return Ok(());
    };
    let command = PeopleCommand::Remind(Reminder {
        at,
        person: order.buyer,
        order: order.id,
    });
    context.store_for(order.event, None, command).await.map(drop)
}
