//! Measures the offset of a peer's clock with one request (Cristian, "Probabilistic clock synchronization",
//! 1989). The error bound holds also when the request and the answer take different times.
//!
//! ```text
//!   here    request ───────────╮             ╭── answer       rtt    = answer - request
//!   peer                       ╰─ peer time ─╯                offset = peer time - (answer - rtt/2), ± rtt/2
//! ```

use std::time::Duration;

/// The offset of a peer's clock from this node's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PeerClock {
    /// Positive when the peer's clock is ahead.
    pub ahead_ms: i64,
    /// Largest error of `ahead_ms` in either direction.
    pub error_ms: u64,
}

impl PeerClock {
    /// `ours_ms` is this node's clock when the answer arrived, `theirs_ms` the peer's in the answer.
    pub(super) fn measured(round_trip: Duration, ours_ms: u64, theirs_ms: u64) -> Self {
        let half_ms = (round_trip.as_millis() / 2) as u64;
        let then_ms = ours_ms.saturating_sub(half_ms);
        let ahead_ms = i128::from(theirs_ms) - i128::from(then_ms);
        Self {
            ahead_ms: ahead_ms.clamp(i64::MIN.into(), i64::MAX.into()) as i64,
            // Plus 3, because both clocks and the half of the round trip are rounded down.
            error_ms: half_ms + 3,
        }
    }

    /// Whether the offset certainly exceeds the limit.
    pub fn is_further_than(&self, limit_ms: u64) -> bool {
        self.ahead_ms.unsigned_abs().saturating_sub(self.error_ms) > limit_ms
    }

    /// Chooses between this measurement and a newer one. The newer one is taken unless it is much less
    /// precise and agrees with this one.
    pub(super) fn or_newer(self, newer: Self) -> Self {
        let apart = self.ahead_ms.abs_diff(newer.ahead_ms);
        let agree = apart <= self.error_ms + newer.error_ms;
        if agree && newer.error_ms > 3 * self.error_ms {
            self
        } else {
            newer
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measured(round_trip_ms: u64, ours_ms: u64, theirs_ms: u64) -> PeerClock {
        PeerClock::measured(Duration::from_millis(round_trip_ms), ours_ms, theirs_ms)
    }

    #[test]
    fn the_true_offset_is_within_the_error_bound_however_asymmetric_the_round_trip_is() {
        for truth_ms in [-7_000_i64, -1, 0, 3, 60_000] {
            for (there_ms, back_ms) in [(0, 0), (5, 5), (0, 900), (900, 0), (31, 2)] {
                let asked_ms = 1_000_000_u64;
                let theirs_ms = (asked_ms + there_ms).saturating_add_signed(truth_ms);
                let ours_ms = asked_ms + there_ms + back_ms;
                let clock = measured(there_ms + back_ms, ours_ms, theirs_ms);
                let wrong_by = clock.ahead_ms.abs_diff(truth_ms);
                assert!(wrong_by <= clock.error_ms, "{clock:?} {truth_ms}");
            }
        }
    }

    /// A request was sent at 1000.9 ms and answered at 1034.8 ms; the peer read the same clock at once. The
    /// bound was 17 ms, although the estimate was wrong by 18 ms.
    #[test]
    fn the_error_bound_includes_what_is_lost_by_rounding_down() {
        let clock = PeerClock::measured(Duration::from_micros(33_900), 1_034, 1_000);
        assert!(clock.ahead_ms.unsigned_abs() <= clock.error_ms, "{clock:?}");
    }

    #[test]
    fn a_slow_answer_replaces_a_quick_one_only_when_they_contradict_each_other() {
        let quick = measured(4, 1_000_000, 1_000_100);
        let slow = measured(4_000, 1_000_000, 999_000);
        assert_eq!(quick.or_newer(slow), quick);
        let jumped = measured(4_000, 1_000_000, 1_060_000);
        assert_eq!(quick.or_newer(jumped), jumped);
        assert_eq!(slow.or_newer(quick), quick);
    }

    #[test]
    fn an_offset_within_the_error_bound_is_not_certain() {
        let uncertain = measured(9_000, 1_000_000, 1_004_000);
        assert!(!uncertain.is_further_than(5_000));
    }
}
