//! The newest time that a node has seen, and the last long gap in its times. A gap is an outage or a wrong clock.

use serde::{Deserialize, Serialize};

const HOUR_MS: u64 = 3_600_000;
/// Longer gaps are doubted.
const GAP_MS_MAX: u64 = 7 * 24 * HOUR_MS;
/// How long a gap is doubted.
const DOUBT_MS: u64 = 24 * HOUR_MS;
/// Smaller differences between two clocks are left to the pace of the stamps.
pub(super) const OFFSET_MS_MAX: u64 = 60_000;

/// Persisted as JSON. All times are in ms since the Unix epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) seen_ms: u64,
    /// `None` once it is no longer doubted.
    pub(super) gap: Option<Gap>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Gap {
    /// The last time that is not doubted.
    pub(super) from_ms: u64,
    pub(super) to_ms: u64,
}

impl Record {
    pub(super) fn new(seen_ms: u64) -> Self {
        Self { seen_ms, gap: None }
    }

    /// Notes a reading of the wall clock. `passed_ms` have passed on the monotonic clock since the last one.
    pub(super) fn advance(&mut self, passed_ms: u64, now_ms: u64) {
        let expected_ms = self.seen_ms.saturating_add(passed_ms);
        if now_ms.saturating_sub(expected_ms) > GAP_MS_MAX {
            let from_ms = self.gap.map_or(self.seen_ms, |gap| gap.from_ms);
            let to_ms = now_ms;
            self.gap = Some(Gap { from_ms, to_ms });
        }
        let seen_ms = expected_ms.max(now_ms);
        self.seen_ms = seen_ms;
        self.gap = self.gap.filter(|gap| seen_ms.saturating_sub(gap.to_ms) < DOUBT_MS);
    }

    pub(super) fn is_ahead_of(&self, now_ms: u64) -> bool {
        self.seen_ms.saturating_sub(now_ms) > OFFSET_MS_MAX
    }

    /// Whether the clock has gone back, but not further than the gap has taken it ahead.
    pub(super) fn is_corrected(&self, now_ms: u64) -> bool {
        let is_in_gap = |gap: Gap| gap.from_ms.saturating_sub(now_ms) <= OFFSET_MS_MAX;
        self.is_ahead_of(now_ms) && self.gap.is_some_and(is_in_gap)
    }

    pub(super) fn is_doubtful(&self, now_ms: u64) -> bool {
        self.gap.is_some() || self.is_ahead_of(now_ms)
    }

    /// Accepts an earlier time. What remains of the gap is still doubted if it is long.
    pub(super) fn go_back(&mut self, now_ms: u64) {
        self.seen_ms = now_ms;
        let shortened = self.gap.map(|gap| Gap {
            to_ms: gap.to_ms.min(now_ms),
            ..gap
        });
        self.gap = shortened.filter(|gap| gap.to_ms.saturating_sub(gap.from_ms) > GAP_MS_MAX);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: u64 = 24 * HOUR_MS;

    #[test]
    fn a_gap_above_a_week_is_doubted_for_a_day() {
        let mut record = Record::new(100 * DAY);
        for (passed_ms, now_ms, is_doubtful) in [
            (0, 107 * DAY, false),
            (30 * DAY, 137 * DAY, false),
            (0, 144 * DAY + 1, true),
            (DAY - 1, 145 * DAY, true),
            (0, 145 * DAY + 1, false),
            (0, 144 * DAY, true),
        ] {
            record.advance(passed_ms, now_ms);
            assert_eq!(record.is_doubtful(now_ms), is_doubtful, "{now_ms}");
            assert!(!record.is_corrected(now_ms));
        }
    }

    #[test]
    fn a_clock_is_followed_back_into_the_gap_and_no_further() {
        let mut record = Record::new(100 * DAY);
        record.advance(0, 800 * DAY);
        record.advance(0, 900 * DAY);
        assert!(record.is_corrected(100 * DAY) && !record.is_corrected(99 * DAY));
        record.go_back(114 * DAY);
        assert!(record.is_doubtful(114 * DAY), "two weeks are a gap too");
        record.go_back(101 * DAY);
        assert_eq!(record, Record::new(101 * DAY));
    }
}
