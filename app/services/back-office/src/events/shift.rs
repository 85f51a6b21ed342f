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
            zone: TimeZone::get(&details.time_zone).unwrap_or(TimeZone::UTC),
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
        let moved = moved.and_then(|moved| self.zone.to_timestamp(moved).ok());
        let ms = moved.and_then(|moved| u64::try_from(moved.as_millisecond()).ok());
        ms.map_or(at, Timestamp)
    }

    /// The details of a copy, in which every time has moved.
    pub fn details(&self, details: &EventDetails) -> EventDetails {
        let mut moved = details.clone();
        visit_times(&mut moved, |_, _, at| *at = self.apply(*at));
        moved.starts_at.get_or_insert(self.after);
        moved
    }

    fn clock(&self, at: Timestamp) -> DateTime {
        let ms = i64::try_from(at.0).unwrap_or(i64::MAX);
        let instant = jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX);
        self.zone.to_datetime(instant)
    }
}
