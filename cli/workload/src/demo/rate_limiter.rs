//! Slows a sale down, so that seats remain until all planned kills, or the planned maintenance, are done.
//!
//! Buyers acquire a permit before each reservation. [`Disturbances`] estimates the remaining time, and
//! thereby the rate at which permits are added.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use tokio::sync::Semaphore;

const REFILL_INTERVAL: Duration = Duration::from_millis(50);
/// Unused permits are kept for up to this number of intervals.
const BURST_INTERVALS: f64 = 4.0;

#[derive(Debug)]
pub struct RateLimiter {
    permits: Semaphore,
    disabled: AtomicBool,
}

impl RateLimiter {
    /// Grants no permit until [`refill`](Self::refill) adds some.
    pub fn enabled() -> Self {
        Self {
            permits: Semaphore::new(0),
            disabled: AtomicBool::new(false),
        }
    }

    pub fn disabled() -> Self {
        let limiter = Self::enabled();
        limiter.disable();
        limiter
    }

    pub async fn acquire(&self) {
        if self.disabled.load(Ordering::Relaxed) {
            return;
        }
        // The semaphore is closed if the limiter was disabled meanwhile.
        if let Ok(permit) = self.permits.acquire().await {
            permit.forget();
        }
    }

    /// Grants every current and future permit at once.
    pub fn disable(&self) {
        self.disabled.store(true, Ordering::Relaxed);
        self.permits.close();
    }

    /// Adds permits at the current rate of `per_second` until the limiter is disabled.
    pub async fn refill(&self, per_second: impl Fn() -> f64) {
        let mut due = 0.0;
        while !self.disabled.load(Ordering::Relaxed) {
            let per_interval = per_second() * REFILL_INTERVAL.as_secs_f64();
            let burst = 1.0 + per_interval * BURST_INTERVALS;
            due = (due + per_interval).min(burst);
            let unused = self.permits.available_permits() as f64;
            if due >= 1.0 && unused < burst {
                self.permits.add_permits(due as usize);
                due = due.fract();
            }
            tokio::time::sleep(REFILL_INTERVAL).await;
        }
    }
}

/// Estimated duration of the kill of one node, including its restart.
const SECONDS_PER_KILL: u64 = 7;
/// Estimated duration of the final kill of all nodes.
const SECONDS_FOR_ALL: u64 = 12;

/// What is planned to disturb a sale.
#[derive(Debug)]
pub enum Disturbances {
    /// Nodes are killed one after the other, and finally all at once.
    Kills { planned: u64, done: AtomicU64 },
    /// Maintenance that is expected to end at this time.
    MaintenanceUntil(Instant),
}

impl Disturbances {
    pub fn kills(planned: u64) -> Self {
        Self::Kills {
            planned,
            done: AtomicU64::new(0),
        }
    }

    pub fn maintenance(seconds: u64) -> Self {
        Self::MaintenanceUntil(Instant::now() + Duration::from_secs(seconds))
    }

    pub fn kill_done(&self) {
        if let Self::Kills { done, .. } = self {
            done.fetch_add(1, Ordering::Relaxed);
        }
    }

    /// The rate of reservations at which a quarter of the available seats remains in the end.
    pub fn reserves_per_second(&self, available: u64) -> f64 {
        const SEATS_PER_ORDER: f64 = 2.4;
        const SHARE_SOLD: f64 = 0.75;
        let seconds = match self {
            Self::Kills { planned, done } => {
                let remaining = planned.saturating_sub(done.load(Ordering::Relaxed));
                remaining * SECONDS_PER_KILL + SECONDS_FOR_ALL
            }
            // Maintenance may take longer than expected, and the event must not sell out before it ends.
            Self::MaintenanceUntil(end) => {
                let remaining = end.saturating_duration_since(Instant::now());
                remaining.as_secs().max(15)
            }
        };
        (available as f64 * SHARE_SOLD / SEATS_PER_ORDER / seconds as f64).max(2.0)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    #[tokio::test]
    async fn permits_come_at_the_requested_rate_and_at_once_when_the_limiter_is_disabled() {
        let limiter = Arc::new(RateLimiter::enabled());
        let refilled = limiter.clone();
        let refill = tokio::spawn(async move { refilled.refill(|| 200.0).await });
        let start = Instant::now();
        for _ in 0..60 {
            limiter.acquire().await;
        }
        assert!(start.elapsed() > Duration::from_millis(150), "{:?}", start.elapsed());
        limiter.disable();
        let start = Instant::now();
        for _ in 0..10_000 {
            limiter.acquire().await;
        }
        assert!(start.elapsed() < Duration::from_secs(2));
        refill.await.unwrap();
    }

    #[test]
    fn a_quarter_of_the_seats_remains_after_the_planned_kills() {
        let kills = Disturbances::kills(5);
        let rate = kills.reserves_per_second(70_000);
        let seconds = (5 * SECONDS_PER_KILL + SECONDS_FOR_ALL) as f64;
        assert!(rate * 2.4 * seconds <= 70_000.0 * 0.76, "{rate}");
        (0..5).for_each(|_| kills.kill_done());
        assert!(kills.reserves_per_second(70_000) > rate);
        assert!(
            kills.reserves_per_second(0) > 0.0,
            "the sale must never stop completely"
        );
    }
}
