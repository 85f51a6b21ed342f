//! Shift of an event's times to another beginning, for copies and for postponed events.

use catalogue::{AreaDetails, EventDetails};
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use ledger::Timestamp;

/// Moves times by the same number of days and hours on the clock of the venue, also over a change to summer time.
pub(crate) struct Shift {
    zone: TimeZone,
    before: DateTime,
    after: DateTime,
}

impl Shift {
    /// Events without a date count from the opening of their sale.
    pub fn new(details: &EventDetails, opens_at: Timestamp, starts_at: Timestamp) -> Self {
        let zone = TimeZone::get(&details.time_zone).unwrap_or(TimeZone::UTC);
        let before = details.starts_at.unwrap_or(opens_at);
        let [before, after] = [before, starts_at].map(|at| zone.to_datetime(instant(at)));
        Self {
            zone,
            before,
            after,
        }
    }

    pub fn is_to_another_day(&self) -> bool {
        self.before.date() != self.after.date()
    }

    pub fn apply(&self, at: Timestamp) -> Timestamp {
        let distance = self
            .zone
            .to_datetime(instant(at))
            .duration_since(self.before);
        let moved = self.after.checked_add(distance).ok();
        let moved = moved.and_then(|moved| self.zone.to_timestamp(moved).ok());
        let ms = moved.and_then(|moved| u64::try_from(moved.as_millisecond()).ok());
        ms.map_or(at, Timestamp)
    }

    pub fn details(&self, details: &EventDetails) -> EventDetails {
        let mut moved = details.clone();
        let times = [
            &mut moved.starts_at,
            &mut moved.doors_at,
            &mut moved.ends_at,
            &mut moved.sale_ends_at,
            &mut moved.returns_end_at,
        ];
        let of_doors = moved.doors.iter_mut();
        let of_doors = of_doors.flat_map(|door| [&mut door.from, &mut door.until]);
        let earlier = moved.earlier_deadlines.iter_mut().map(|it| &mut it.end);
        let releases = moved.blocks.iter_mut().map(|it| &mut it.release_at);
        for time in times
            .into_iter()
            .chain(of_doors)
            .chain(earlier)
            .chain(releases)
        {
            *time = time.map(|at| self.apply(at));
        }
        for day in &mut moved.days {
            (day.starts_at, day.ends_at) = (self.apply(day.starts_at), self.apply(day.ends_at));
        }
        if moved.after_sale.ends_at > Timestamp(0) {
            moved.after_sale.ends_at = self.apply(moved.after_sale.ends_at);
        }
        // Also of an event that had no date.
        moved.starts_at = Some(self.apply_to_start());
        moved
    }

    /// The area of a copy. A postponed event keeps these times, so that no tier opens again.
    pub fn area(&self, area: &AreaDetails) -> AreaDetails {
        let mut moved = area.clone();
        let of_tiers = moved.tiers.iter_mut().map(|tier| &mut tier.until);
        for time in of_tiers.chain([&mut moved.opens_at, &mut moved.ends_at]) {
            *time = time.map(|at| self.apply(at));
        }
        moved
    }

    fn apply_to_start(&self) -> Timestamp {
        let start = self.zone.to_timestamp(self.after).ok();
        let ms = start.and_then(|start| u64::try_from(start.as_millisecond()).ok());
        Timestamp(ms.unwrap_or_default())
    }
}

fn instant(at: Timestamp) -> jiff::Timestamp {
    let ms = i64::try_from(at.0).unwrap_or(i64::MAX);
    jiff::Timestamp::from_millisecond(ms).unwrap_or(jiff::Timestamp::MAX)
}
