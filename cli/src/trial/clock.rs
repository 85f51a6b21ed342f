//! The trial's clock, which begins in the past and steps forward to the present.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use raft_node::platform::{Clock, Platform};

/// A step also moves the monotonic time, as if the machine had slept. The log follows a jump of the wall clock alone
/// only slowly.
pub struct TrialClock {
    machine: Arc<dyn Clock>,
    first_lag_ms: u64,
    /// Never grows.
    lag_ms: AtomicU64,
}

impl TrialClock {
    pub fn behind_by(lag_ms: u64) -> Self {
        Self {
            machine: Platform::os_clock(),
            first_lag_ms: lag_ms,
            lag_ms: AtomicU64::new(lag_ms),
        }
    }

    /// Steps to this time, but neither backwards nor beyond the present.
    pub fn advance_to(&self, at_ms: u64) {
        let lag_ms = self.machine.now_ms().saturating_sub(at_ms);
        self.lag_ms.fetch_min(lag_ms, Ordering::SeqCst);
    }
}

impl Clock for TrialClock {
    fn now_ms(&self) -> u64 {
        let lag_ms = self.lag_ms.load(Ordering::SeqCst);
        self.machine.now_ms().saturating_sub(lag_ms)
    }

    fn monotonic(&self) -> Duration {
        let skipped_ms = self.first_lag_ms - self.lag_ms.load(Ordering::SeqCst);
        self.machine.monotonic() + Duration::from_millis(skipped_ms)
    }
}
