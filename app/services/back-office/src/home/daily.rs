//! Tickets and revenue by day of purchase, from the ledgers' sums for each quarter of an hour.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use api_types::home::{DAYS, DailySales, SalesPeak};
use api_types::problem::Problem;
use base::Context;
use base::archive::AnyEvent;
use jiff::Span;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use ledger::reports::{Earned, Takings};
use locale::format::LocalTime;
use sale::events::tour::Members;

use super::Entry;

/// Events that are read while a ledger is locked once.
const EVENTS_PER_READ: usize = 32;

const PEAKS_MAX: usize = 2;

/// A day without a sale phase is a peak if it has this many times the sales of the median day.
const PEAK_FACTOR: i64 = 3;

/// The days that are shown, and as many days before them.
pub(super) struct Calendar {
    /// The beginning of each day, today last.
    begins: [Timestamp; 2 * DAYS],
}

impl Calendar {
    /// `zone` is an IANA name; without a known one, days are those of UTC.
    pub fn new(zone: &str, now: Timestamp) -> Self {
        let today = LocalTime::new(now, zone).civil_date();
        let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
        let begin = |day: usize| {
            let date = today.saturating_sub(Span::new().days((2 * DAYS - 1 - day) as i64));
            let begin = date.to_zoned_datetime(zone.clone());
            let ms = begin.map_or(0, |begin| begin.timestamp().as_millisecond());
            Timestamp(u64::try_from(ms).unwrap_or(0))
        };
        Self {
            begins: std::array::from_fn(begin),
        }
    }

    /// The position of a time's day among those that are shown; `None` for an earlier day. The ledger's clock may be
    /// ahead of this node's, so later times count for today.
    fn shown_day(&self, at: Timestamp) -> Option<usize> {
        let begun = self.begins.partition_point(|begin| *begin <= at);
        begun.checked_sub(DAYS + 1)
    }
}

/// The sales of one event in all shards.
#[derive(Default)]
pub(super) struct EventSales {
    /// The days that are shown, by number of the sale phase.
    by_phase: BTreeMap<u8, [Earned; DAYS]>,
    /// The sum of the days before.
    before: Earned,
    first_at: Option<Timestamp>,
}

impl EventSales {
    fn add(&mut self, calendar: &Calendar, takings: &Takings) {
        let first = takings.earned_from(Timestamp(0)).next().map(|(at, ..)| at);
        self.first_at = self.first_at.into_iter().chain(first).min();
        for (at, phase, earned) in takings.earned_from(calendar.begins[0]) {
            let sum = match calendar.shown_day(at) {
                Some(day) => &mut self.by_phase.entry(phase).or_default()[day],
                None => &mut self.before,
            };
            sum.tickets = sum.tickets.saturating_add(earned.tickets);
            sum.income += earned.income;
        }
    }

    /// The tickets of one of the days that are shown.
    pub fn tickets_on(&self, day: usize) -> u32 {
        self.by_phase.values().map(|days| days[day].tickets).sum()
    }
}

/// Adds the sales of all shards to the events that are not archived.
pub(super) fn read(context: &Context, calendar: &Calendar, entries: &mut [Entry]) -> Result<(), Problem> {
    let live = entries.iter_mut().filter(|it| it.event.live_record().is_some());
    let mut live: Vec<&mut Entry> = live.collect();
    for shard in context.router()?.shards() {
        for entries in live.chunks_mut(EVENTS_PER_READ) {
            context.read(shard, |ledger, _| {
                for entry in entries {
                    if let Some(takings) = ledger.takings(entry.date.event) {
                        entry.sales.add(calendar, takings);
                    }
                }
            })?;
        }
    }
    Ok(())
}

pub(super) fn tickets(context: &Context, calendar: &Calendar, entries: &[Entry]) -> DailySales {
    let entries: Vec<&Entry> = entries.iter().collect();
    series(context, calendar, &entries, |earned| earned.tickets.into())
}

/// A series for each currency with sales on the days that are shown.
pub(super) fn revenue(context: &Context, calendar: &Calendar, entries: &[Entry]) -> Vec<DailySales> {
    let mut by_currency = BTreeMap::<&str, Vec<&Entry>>::new();
    for entry in entries {
        // The totals have no revenue if the caller may not see it.
        if let Some(revenue) = entry.date.view.totals.revenue.first() {
            by_currency.entry(&revenue.currency).or_default().push(entry);
        }
    }
    let income = |earned: Earned| earned.income.clamp(i64::MIN.into(), i64::MAX.into()) as i64;
    let all = by_currency.into_iter().map(|(currency, entries)| DailySales {
        currency: Some(currency.to_owned()),
        ..series(context, calendar, &entries, income)
    });
    all.filter(|it| it.days.iter().any(|day| *day != 0)).collect()
}

pub(super) fn archived_with_sales(calendar: &Calendar, entries: &[Entry]) -> u64 {
    let is_missing = |it: &&Entry| is_missing_since(it, calendar.begins[DAYS]);
    entries.iter().filter(is_missing).count() as u64
}

/// Whether an event may have had sales since `begin` that are not counted. The summary of an archived event has no
/// days.
fn is_missing_since(entry: &Entry, begin: Timestamp) -> bool {
    match &entry.event {
        AnyEvent::Live(_) => false,
        AnyEvent::Archived(archived) => archived.contents.last_posting_at >= Some(begin),
    }
}

/// The sales of one sale phase, or those of a row outside of phases.
struct Part<'a> {
    /// The first event with such sales.
    entry: &'a Entry,
    phase: u8,
    days: [i64; DAYS],
}

fn series(context: &Context, calendar: &Calendar, entries: &[&Entry], value: impl Fn(Earned) -> i64) -> DailySales {
    let mut parts = BTreeMap::<(u128, u8), Part<'_>>::new();
    let (mut days, mut in_phases) = ([0; DAYS], [0; DAYS]);
    for &entry in entries {
        for (&phase, earned) in &entry.sales.by_phase {
            let tour = entry.event.live_record().filter(|_| phase > 0);
            let key = (tour.map_or(entry.group, |it| it.plan.tour_id().0), phase);
            let part = parts.entry(key).or_insert(Part {
                entry,
                phase,
                days: [0; DAYS],
            });
            let values = earned.map(&value);
            add(&mut part.days, values);
            add(&mut days, values);
            if phase > 0 {
                add(&mut in_phases, values);
            }
        }
    }
    let before = entries.iter().map(|it| value(it.sales.before));
    let parts: Vec<Part<'_>> = parts.into_values().collect();
    DailySales {
        currency: None,
        before: has_history(calendar, entries).then(|| before.fold(0, i64::saturating_add)),
        peaks: peaks(context, &parts, days),
        days: days.into(),
        in_phases: in_phases.into(),
    }
}

fn add(sums: &mut [i64; DAYS], values: [i64; DAYS]) {
    for (sum, value) in sums.iter_mut().zip(values) {
        *sum = sum.saturating_add(value);
    }
}

/// Whether the sales began on the calendar's first day or earlier, and are known for all its days.
fn has_history(calendar: &Calendar, entries: &[&Entry]) -> bool {
    let first_at = |entry: &&Entry| match &entry.event {
        AnyEvent::Live(_) => entry.sales.first_at,
        AnyEvent::Archived(archived) => archived.contents.first_posting_at,
    };
    let is_complete = !entries.iter().any(|it| is_missing_since(it, calendar.begins[0]));
    is_complete && entries.iter().filter_map(first_at).any(|at| at < calendar.begins[1])
}

/// The highest days on which one part has had its best sales, and at least half of all.
fn peaks(context: &Context, parts: &[Part<'_>], days: [i64; DAYS]) -> Vec<SalesPeak> {
    let mut sorted = days;
    sorted.sort_unstable();
    let usual = sorted[DAYS / 2];
    let mut candidates = Vec::new();
    for part in parts {
        let day = (0..DAYS).max_by_key(|day| part.days[*day]).unwrap_or(0);
        let (own, all) = (part.days[day], days[day]);
        // The only event needs no label.
        let is_unusual = parts.len() > 1 && usual > 0 && all / PEAK_FACTOR >= usual;
        if own > 0 && own >= all - own && (part.phase > 0 || is_unusual) {
            candidates.push((day, part));
        }
    }
    candidates.sort_by_key(|(day, _)| Reverse(days[*day]));
    let mut taken = BTreeSet::new();
    candidates.retain(|(day, _)| taken.insert(*day));
    let peak = |(day, part): (usize, &Part<'_>)| SalesPeak {
        day: day as u8,
        name: part.entry.event.name().to_owned(),
        phase: phase_name(context, part),
    };
    candidates.into_iter().take(PEAKS_MAX).map(peak).collect()
}

fn phase_name(context: &Context, part: &Part<'_>) -> Option<String> {
    let night = part.entry.event.live_record().filter(|_| part.phase > 0)?;
    let members = Members::of(context, night);
    let (record, _) = members.terms().find(|(_, it)| it.number == part.phase)?;
    Some(record.name.clone())
}
