//! Shift of an event's times to another beginning, for copies and for postponed events.

use catalogue::EventDetails;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use ledger::Timestamp;

use super::times::visit_times;

/// Moves times by the same number of days and hours on the clock of the venue, also over a change to summer time.
pub(crate) struct Shift {
    zone: TimeZone,
    before: Timestamp,
    after: Timestamp,
}

impl Shift {
    /// Events without a date count from the opening of their sale.
    pub fn new(details: &EventDetails, opens_at: Timestamp, starts_at: Timestamp) -> Self {
        Self::between(details, details.starts_at.unwrap_or(opens_at), starts_at)
    }

    /// The shift that moves `before` to `after`.
    pub fn between(details: &EventDetails, before: Timestamp, after: Timestamp) -> Self {
        Self {
            zone: zone(&details.time_zone),
            before,
            after,
        }
    }

    pub fn is_to_another_day(&self) -> bool {
        self.clock(self.before).date() != self.clock(self.after).date()
    }

    pub fn apply(&self, at: Timestamp) -> Timestamp {
        // The clock shows some times twice, so these two results must not be derived from it.
        if at == self.before {
            return self.after;
        }
        if self.before == self.after {
            return at;
        }
        let distance = self.clock(at).duration_since(self.clock(self.before));
        let moved = self.clock(self.after).checked_add(distance).ok();
        moved.and_then(|it| instant(&self.zone, it)).unwrap_or(at)
    }

    /// The details of a copy, in which every time has moved.
    pub fn details(&self, details: &EventDetails) -> EventDetails {
        let mut moved = details.clone();
        visit_times(&mut moved, |_, _, at| *at = self.apply(*at));
        moved.starts_at.get_or_insert(self.after);
        moved
    }

    fn clock(&self, at: Timestamp) -> DateTime {
        clock(&self.zone, at)
    }
}

/// The time at which clocks in the zone `to` show what clocks in the zone `from` show at `at`.
pub(super) fn same_clock(at: Timestamp, from: &str, to: &str) -> Timestamp {
    if from == to {
        at
    } else {
        instant(&zone(to), clock(&zone(from), at)).unwrap_or(at)
    }
}

fn zone(name: &str) -> TimeZone {
    TimeZone::get(name).unwrap_or(TimeZone::UTC)
}

fn clock(zone: &TimeZone, at: Timestamp) -> DateTime {
    let ms = i64::try_from(at.0).unwrap_or(i64::MAX);
    zone.to_datetime(jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX))
}

fn instant(zone: &TimeZone, clock: DateTime) -> Option<Timestamp> {
    let ms = zone.to_timestamp(clock).ok()?.as_millisecond();
    u64::try_from(ms).ok().map(Timestamp)
}
