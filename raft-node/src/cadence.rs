//! Common start times for a node's periodic work.
//!
//! Most of an idle node's CPU time goes into waking threads. Tasks whose rounds begin at multiples of their interval
//! since one epoch share these wake-ups, and their requests to a peer can share a message.

use std::time::Duration;

use tokio::time::{Instant, sleep_until};

/// The first moment after `now` that is a whole number of intervals after `epoch`. `interval` must not be zero.
pub(crate) fn next_round(epoch: Instant, interval: Duration, now: Instant) -> Instant {
    let passed = now.saturating_duration_since(epoch).as_nanos() % interval.as_nanos();
    now + (interval - Duration::from_nanos(passed as u64))
}

/// Waits for [`next_round`], which takes at most `interval`. Missed rounds are skipped.
pub(crate) async fn wait_for_round(epoch: Instant, interval: Duration) {
    sleep_until(next_round(epoch, interval, Instant::now())).await;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounds_begin_at_the_same_moments_whenever_the_previous_ones_ended() {
        let (epoch, interval) = (Instant::now(), Duration::from_millis(20));
        let at = |micros: u64| epoch + Duration::from_micros(micros);
        for (now, next_ms) in [(0, 20), (1, 20), (19_999, 20), (20_000, 40), (95_400, 100)] {
            assert_eq!(next_round(epoch, interval, at(now)), at(next_ms * 1_000));
        }
    }
}
