//! A time that follows a target at 0.9 to 1.1 times the speed of the monotonic clock, and never goes back.
//!
//! The bounds apply between any two readings. If they applied to the whole time since the start, ten days of a
//! steady clock would permit a jump of one day.

use std::time::Duration;

pub(crate) struct Pace {
    /// Since the Unix epoch. Finer than milliseconds, so that frequent readings lose nothing by rounding.
    at: Duration,
    /// Monotonic time of the last reading.
    read_at: Duration,
    last_ms: u64,
}

impl Pace {
    pub(crate) fn new(at_ms: u64, monotonic: Duration) -> Self {
        Self {
            at: Duration::from_millis(at_ms),
            read_at: monotonic,
            last_ms: at_ms,
        }
    }

    /// The last reading, in ms since the Unix epoch.
    pub(crate) fn last_ms(&self) -> u64 {
        self.last_ms
    }

    /// Moves as close to `target_ms` as the bounds permit, and returns the time in ms since the Unix epoch.
    pub(crate) fn follow(&mut self, target_ms: u64, monotonic: Duration) -> u64 {
        let passed = monotonic.saturating_sub(self.read_at);
        let slowest = self.at.saturating_add(passed - passed / 10);
        let fastest = self.at.saturating_add(passed + passed / 10);
        self.at = Duration::from_millis(target_ms).clamp(slowest, fastest);
        self.read_at = self.read_at.max(monotonic);
        let at_ms = u64::try_from(self.at.as_millis()).unwrap_or(u64::MAX);
        // The target is rounded down, so a steady clock differs by a millisecond at times.
        let at_ms = if at_ms.abs_diff(target_ms) <= 1 {
            target_ms
        } else {
            at_ms
        };
        self.last_ms = self.last_ms.max(at_ms);
        self.last_ms
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: u64 = 1_000_000;

    #[test]
    fn a_time_that_is_ahead_continues_slowly_until_the_target_has_caught_up() {
        let mut pace = Pace::new(START + 60_000, Duration::ZERO);
        let mut at = |s: u64| pace.follow(START + s * 1_000, Duration::from_secs(s)) - START;
        assert_eq!(at(0), 60_000);
        assert_eq!(at(100), 150_000, "a minute ahead: 0.9 times the speed");
        assert_eq!(at(600), 600_000, "the target has caught up");
        assert_eq!(at(700), 700_000);
    }

    #[test]
    fn a_jump_of_the_target_is_followed_slowly_and_never_backwards() {
        let mut pace = Pace::new(START, Duration::ZERO);
        let mut at = |target, ms| pace.follow(target, Duration::from_millis(ms)) - START;
        assert_eq!(at(1_001_000, 1_000), 1_000, "a steady clock is unchanged");
        assert_eq!(at(9_000_000, 2_000), 2_100, "ahead: 1.1 times the speed");
        assert_eq!(at(1_002_100, 2_100), 2_190, "back: 0.9 times the speed");
        assert_eq!(at(500_000, 10_000), 9_300);
        assert_eq!(at(1_020_000, 20_000), 20_000, "it has caught up again");
    }

    #[test]
    fn a_long_steady_time_permits_no_jump() {
        const DAY_MS: u64 = 86_400_000;
        let mut pace = Pace::new(START, Duration::ZERO);
        let mut at = |target, ms| pace.follow(START + target, Duration::from_millis(ms)) - START;
        assert_eq!(at(20 * DAY_MS, 20 * DAY_MS), 20 * DAY_MS);
        assert_eq!(at(21 * DAY_MS, 20 * DAY_MS + 1_000), 20 * DAY_MS + 1_100);
    }

    #[test]
    fn frequent_readings_of_a_steady_clock_equal_it() {
        let mut pace = Pace::new(START, Duration::from_micros(900));
        for micros in (900..5_000_000).step_by(37) {
            let target_ms = START + micros / 1_000;
            let at_ms = pace.follow(target_ms, Duration::from_micros(micros));
            assert_eq!(at_ms, target_ms);
        }
    }
}
