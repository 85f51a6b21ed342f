//! Checks whether an order can be paid by bank transfer, and calculates its payment deadline. These checks run outside
//! the ledger, because they need data that the order's home shard lacks, such as the house's bank account.

use std::collections::BTreeSet;

use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use catalogue::EventRecord;
use catalogue::backend::read_catalogue;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::events::BankTransferTerms;
use ledger::office::TransferUse;
use ledger::orders::Order;
use ledger::quotas::Counter;
use ledger::{Rejection, Timestamp};
use locale::format::LocalTime;

const DAY_MS: u64 = 86_400_000;

/// The error `BANK_TRANSFER_UNAVAILABLE`. The values of `reason` are part of the API.
pub fn unavailable(reason: &'static str, detail: &'static str) -> Problem {
    Problem::new(Code::BANK_TRANSFER_UNAVAILABLE, detail).with("reason", reason)
}

/// The payment deadline that a held order would get if its buyer chose bank transfer now, according to the local
/// replicas.
///
/// # Errors
/// `BANK_TRANSFER_UNAVAILABLE` if the order cannot be paid by bank transfer.
pub fn deadline(context: &Context, record: &EventRecord, order: &Order) -> Result<Timestamp, Problem> {
    let terms = record.plan.rules.bank_transfer;
    let terms = terms.ok_or_else(|| unavailable("off", "this event offers no bank transfer"))?;
    let house = context.house_of(record);
    if house.is_none_or(|house| house.bank_account.is_none()) {
        return Err(unavailable("no_account", "the house has no bank account"));
    }
    let (details, now) = (&record.details, context.backend.now());
    let until = last_minute(terms, details.starts_at, &details.time_zone, now);
    let until = until.ok_or_else(|| unavailable("too_late", "the event begins too soon"))?;
    if admission_rate_of_waiting(context, record, now)?.is_some() {
        return Err(unavailable("people_wait", "people wait in a waiting room"));
    }
    // The sellers of resale tickets could neither use them nor get their money for days.
    for shard in BTreeSet::from_iter(order.legs.iter().map(|leg| leg.shard)) {
        if context.read(shard, |ledger, _| ledger.resold_seats(order))? > 0 {
            return Err(unavailable("order", "resale tickets are paid online"));
        }
    }
    // After a change of buyer, a person can have orders outside their home shard.
    let mut used = TransferUse::default();
    let tour_shards = record.plan.rules.tour.iter().flat_map(|it| it.shards());
    for shard in BTreeSet::from_iter(tour_shards.chain(record.plan.shards())) {
        used.add(context.read(shard, |ledger, _| ledger.transfer_use(order.event, order.buyer))?);
    }
    if !used.allows(order, &record.plan) {
        let detail = "the buyer has too many extras unpaid, or has left orders unpaid for too long";
        return Err(unavailable("budget", detail));
    }
    let checked = context.read(order.id.home(), |ledger, _| ledger.check_bank_transfer(order))?;
    let (seats, max) = checked.map_err(rejections::problem)?;
    let left = context.read(record.plan.first_shard(), |ledger, _| {
        max.saturating_sub(ledger.count(order.event, Counter::BankTransfers))
    })?;
    if left < u32::from(seats) {
        Err(rejections::problem(Rejection::BankTransferSeatsMax { left }))
    } else {
        Ok(until.max(order.until))
    }
}

/// Checks whether people are queueing for this event, and if so returns their waiting room's admission rate in people
/// per minute. The waiting rooms of the sale phases of the event's tour are checked first, and then the event's own
/// waiting room. Returns `None` if all of these rooms are empty.
pub(crate) fn admission_rate_of_waiting(
    context: &Context,
    record: &EventRecord,
    now: Timestamp,
) -> Result<Option<u32>, Problem> {
    let phases: Vec<_> = read_catalogue(&*context.backend, |catalogue| {
        let members = record.plan.rules.tour.iter().flat_map(|it| catalogue.tour(it.id));
        members.filter(|it| it.plan.is_phase()).cloned().collect()
    });
    for room in phases.iter().map(|it| &**it).chain([record]) {
        let rules = &room.plan.rules;
        if rules.queue.is_some() && !rules.sale.is_over() && !rules.has_phase_ended(now) {
            let (waiting, _) = context.read_room(room, |room| room.status(rules).waiting)?;
            if waiting.is_some_and(|people| people > 0) {
                return Ok(rules.queue.as_ref().map(|it| it.admit_per_minute));
            }
        }
    }
    Ok(None)
}

/// The payment deadline for a buyer who chooses bank transfer at `now`. The deadline is 23:59 in the venue's time zone
/// on the last day of the payment period, or on the day before the event if that is earlier. Returns `None` if the
/// event starts too soon for bank transfers.
pub fn last_minute(
    terms: BankTransferTerms,
    starts_at: Option<Timestamp>,
    zone: &str,
    now: Timestamp,
) -> Option<Timestamp> {
    let day_of = |at: Timestamp| -> Date { LocalTime::new(at, zone).civil_date() };
    let days = jiff::Span::new().try_days(terms.days_to_pay).ok()?;
    let mut day = day_of(now).checked_add(days).ok()?;
    if let Some(start) = starts_at {
        if now.plus_ms(u64::from(terms.ends_days_before) * DAY_MS) > start {
            return None;
        }
        day = day.min(day_of(start).yesterday().ok()?);
    }
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let end = day.at(23, 59, 0, 0).to_zoned_datetime(zone).ok()?;
    let end_ms = u64::try_from(end.timestamp().as_millisecond()).ok()?;
    Some(Timestamp(end_ms))
}
