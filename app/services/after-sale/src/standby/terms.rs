//! Opening times of a waiting list, and the duration of an offer.

use catalogue::EventRecord;
use ledger::Timestamp;
use ledger::events::Sale;
use people::StandbyRules;

/// The shortest time in which people can answer an offer.
pub(crate) const OFFER_MS_MIN: u64 = 30 * 60_000;

/// Of the time that is left until the list closes, an offer takes at most this part, so that others get a chance as well.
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

/// Whether people wait for seats, also while the sale pauses.
pub(crate) fn is_open(record: &EventRecord, rules: StandbyRules, now: Timestamp) -> bool {
    let has_time = |closes_at: Timestamp| closes_at.since_ms(now) >= OFFER_MS_MIN;
    !rules.is_closed && !is_over(record, now) && closes_at(record, rules).is_none_or(has_time)
}

/// The end of the hold for seats that are offered now. `None`: the list is closed, or the sale pauses.
pub(crate) fn offer_until(
    record: &EventRecord,
    rules: StandbyRules,
    now: Timestamp,
) -> Option<Timestamp> {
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
pub(crate) fn has_ended(record: &EventRecord, rules: StandbyRules, now: Timestamp) -> bool {
    let is_soon = |start: Timestamp| start.since_ms(now) <= DAY_MS;
    let is_closed = closes_at(record, rules).is_some_and(|closes_at| closes_at <= now);
    is_over(record, now) || is_closed && record.details.starts_at.is_some_and(is_soon)
}

/// Whether the list is no longer needed: the event has begun, or nothing more is sold.
pub(crate) fn is_over(record: &EventRecord, now: Timestamp) -> bool {
    let has_begun = record.details.starts_at.is_some_and(|start| start <= now);
    has_begun || record.plan.rules.sale.is_over()
}

#[cfg(test)]
mod tests {
    use catalogue::EventDetails;
    use ledger::events::Layout;
    use ledger::{EventId, ShardId, examples};

    use super::*;

    const HOUR: u64 = 3_600_000;
    const START: Timestamp = Timestamp(1_000 * HOUR);

    fn record(starts_at: Option<Timestamp>) -> EventRecord {
        let layout = Layout::Standing { capacity: 10 };
        let section = examples::section(ShardId(1), layout, 1);
        EventRecord {
            plan: examples::event(EventId(7), vec![section]),
            name: "Gala".to_owned(),
            venue: "Opera".to_owned(),
            section_names: vec!["Floor".to_owned()],
            organizer: 1,
            created_at: Timestamp(1),
            request_hash: None,
            details: EventDetails {
                starts_at,
                ..EventDetails::default()
            },
        }
    }

    /// How long an offer lasts, by the hours until the event begins.
    fn minutes(hours: u64) -> Option<u64> {
        let now = Timestamp(START.0 - hours * HOUR);
        let until = offer_until(&record(Some(START)), StandbyRules::default(), now);
        until.map(|until| until.since_ms(now) / MINUTE_MS)
    }

    #[test]
    fn offers_get_shorter_before_the_event_and_end_with_the_list() {
        assert_eq!(minutes(500), Some(720));
        assert_eq!(minutes(26), Some(360));
        assert_eq!(minutes(3), Some(30));
        assert_eq!(minutes(2), None, "the list closes two hours before");
        let now = Timestamp(1);
        let undated = offer_until(&record(None), StandbyRules::default(), now);
        assert_eq!(undated, Some(Timestamp(12 * HOUR + MINUTE_MS)));
    }

    #[test]
    fn nothing_is_offered_while_the_organizer_has_closed_the_list_or_paused_the_sale() {
        let is_closed = true;
        let closed = StandbyRules {
            is_closed,
            ..StandbyRules::default()
        };
        let now = Timestamp(START.0 - 50 * HOUR);
        let mut event = record(Some(START));
        assert_eq!(offer_until(&event, closed, now), None);
        event.plan.rules.sale = Sale::Paused;
        assert_eq!(offer_until(&event, StandbyRules::default(), now), None);
        assert!(!is_over(&event, now));
        assert!(is_over(&event, START));
        event.plan.rules.sale = Sale::Open;
        let early = StandbyRules {
            closes_before_ms: 48 * HOUR,
            ..StandbyRules::default()
        };
        for (hours, usual, closed_early) in [(47, false, false), (24, false, true), (2, true, true)]
        {
            let now = Timestamp(START.0 - hours * HOUR);
            assert_eq!(has_ended(&event, StandbyRules::default(), now), usual);
            assert_eq!(has_ended(&event, early, now), closed_early, "{hours} h");
        }
    }
}
