//! Opening times of a waiting list, and the duration of an offer.

use base::Context;
use catalogue::EventRecord;
use ledger::Timestamp;
use ledger::events::Sale;
use people::StandbyRules;

use super::fitting::public_sections;

/// The shortest time in which people can answer an offer.
pub(crate) const OFFER_MS_MIN: u64 = 30 * 60_000;

/// Of the time that is left until the list closes, an offer takes at most this part, so that others get a chance as
/// well.
const PARTS: u64 = 4;

const MINUTE_MS: u64 = 60_000;

const DAY_MS: u64 = 24 * 60 * MINUTE_MS;

/// When the list closes. `None` if the event has no date.
pub(crate) fn closes_at(record: &EventRecord, rules: StandbyRules) -> Option<Timestamp> {
    let start = record.details.starts_at;
    let before = start.map(|start| Timestamp(start.0.saturating_sub(rules.closes_before_ms)));
    let sale_end = record.details.sale_end(record.plan.rules.opens_at);
    before.into_iter().chain(sale_end).min()
}

/// Whether the event's offers can be paid. They are paid online, so tickets with a price need a payment provider.
/// Otherwise the list counts as closed.
pub(crate) fn is_payable(context: &Context, record: &EventRecord) -> bool {
    let mut sections = public_sections(record).filter_map(|it| record.plan.section(it));
    !context.accounts.lacks_provider(record.organizer) || sections.all(|it| it.price.is_zero())
}

/// Whether people wait for seats, also while the sale pauses.
pub(crate) fn is_open(record: &EventRecord, rules: StandbyRules, now: Timestamp) -> bool {
    let has_time = |closes_at: Timestamp| closes_at.since_ms(now) >= OFFER_MS_MIN;
    !rules.is_closed && !is_over(record, now) && closes_at(record, rules).is_none_or(has_time)
}

/// The end of the hold for seats that are offered now. `None`: the list is closed, or the sale pauses.
pub fn offer_until(record: &EventRecord, rules: StandbyRules, now: Timestamp) -> Option<Timestamp> {
    if !is_open(record, rules, now) || !is_selling(record, now) {
        return None;
    }
    let left = closes_at(record, rules).map_or(u64::MAX, |closes_at| closes_at.since_ms(now));
    let offer_ms = rules.offer_ms.min(left / PARTS);
    let until = now.plus_ms(offer_ms.max(OFFER_MS_MIN));
    // People read the minute.
    Some(Timestamp(until.0.div_ceil(MINUTE_MS) * MINUTE_MS))
}

fn is_selling(record: &EventRecord, now: Timestamp) -> bool {
    match record.plan.rules.sale {
        Sale::Open => true,
        Sale::Scheduled => record.plan.rules.opens_at <= now,
        Sale::Paused | Sale::Closed | Sale::Cancelled => false,
    }
}

/// Whether the list makes no more offers. Until a day before the event, the organizer can open a closed list again.
pub fn has_ended(record: &EventRecord, rules: StandbyRules, now: Timestamp) -> bool {
    let is_soon = |start: Timestamp| start.since_ms(now) <= DAY_MS;
    let is_closed = closes_at(record, rules).is_some_and(|closes_at| closes_at <= now);
    is_over(record, now) || is_closed && record.details.starts_at.is_some_and(is_soon)
}

/// Whether the list is no longer needed: the event has begun, or nothing more is sold.
pub fn is_over(record: &EventRecord, now: Timestamp) -> bool {
    let has_begun = record.details.starts_at.is_some_and(|start| start <= now);
    has_begun || record.plan.rules.sale.is_over()
}
