//! The times of the daily email. They follow from the present dates of the events, so they move with a postponement.

use catalogue::settlement_mails::SettlementScope;
use catalogue::{Catalogue, EventRecord};
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use ledger::events::Sale;
use locale::format::LocalTime;

const HOUR: i8 = 7;

/// 07:00 on one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Morning {
    pub at: Timestamp,
    /// Whether no email follows: the event is over or cancelled.
    pub is_last: bool,
    /// Whether the event has no date, and so no last morning of its own.
    pub is_undated: bool,
}

/// The latest morning up to `now`; `None` if the event is not live. A tour has the mornings of its last night that is
/// not cancelled. Every morning after the event counts as the last one, so that an email follows even if the end has
/// moved into the past.
pub fn latest(catalogue: &Catalogue, scope: SettlementScope, now: Timestamp) -> Option<Morning> {
    let record = if scope.is_tour {
        let nights = catalogue.tour(scope.event).filter(|it| !it.plan.is_phase());
        nights.max_by_key(|it| (!is_cancelled(it), it.details.starts_at.is_none(), it.details.starts_at))?
    } else {
        catalogue.event(scope.event)?
    };
    let (details, zone) = (&record.details, &record.details.time_zone);
    let day = |at: Timestamp| LocalTime::new(at, zone).civil_date();
    let today = day(now);
    let at = morning(today, zone).filter(|at| *at <= now);
    let at = at.or_else(|| morning(today.yesterday().ok()?, zone))?;
    // The first morning after the event's end, and at the earliest that of the day after its start.
    let last = details.starts_at.and_then(|start| {
        let ends = details
            .ends_at
            .into_iter()
            .chain(details.days.last().map(|it| it.ends_at));
        let end = ends.max().unwrap_or(start);
        let first = day(end).max(day(start).tomorrow().ok()?);
        let at = morning(first, zone).filter(|at| *at >= end);
        at.or_else(|| morning(first.tomorrow().ok()?, zone))
    });
    Some(Morning {
        at,
        is_undated: last.is_none(),
        is_last: is_cancelled(record) || last.is_some_and(|last| last <= at),
    })
}

pub fn is_cancelled(record: &EventRecord) -> bool {
    record.plan.rules.sale == Sale::Cancelled
}

fn morning(day: Date, zone: &str) -> Option<Timestamp> {
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let time = day.at(HOUR, 0, 0, 0).to_zoned_datetime(zone).ok()?;
    u64::try_from(time.timestamp().as_millisecond()).ok().map(Timestamp)
}
