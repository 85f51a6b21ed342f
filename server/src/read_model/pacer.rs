//! The writer's share of the CPU, and the signal that stops it.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use raft_node::platform::Clock;

#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// Pause between two rounds of work, in which facts accumulate.
    pub pause: Duration,
    /// Longest work without a pause.
    pub work_max: Duration,
    /// Time between two flushes of the database to disk.
    pub flush_interval: Duration,
    /// Time between two rebuilds of the same group, or two attempts to open a database.
    pub retry_interval: Duration,
    /// How long facts that the node is fetching are waited for. Most gaps are filled sooner than a rebuild would be finished.
    pub fetch_wait: Duration,
    /// Time without a pause after which the writer counts as stuck.
    pub stuck_after: Duration,
}

impl Default for Schedule {
    fn default() -> Self {
        Self {
            pause: Duration::from_millis(100),
            // 4 % of a core, because a rush needs the cores for applying entries.
            work_max: Duration::from_millis(4),
            flush_interval: Duration::from_secs(2),
            retry_interval: Duration::from_secs(60),
            fetch_wait: Duration::from_secs(2),
            stuck_after: Duration::from_secs(60),
        }
    }
}

/// Shared between the writer and its owner.
#[derive(Debug, Default)]
pub struct Control {
    stopped: Mutex<bool>,
    stop: Condvar,
    pauses: AtomicU64,
}

impl Control {
    /// Asks the writer to close the database and to end.
    pub fn stop(&self) {
        *self.stopped() = true;
        self.stop.notify_all();
    }

    /// Number of the writer's pauses so far.
    pub fn pauses(&self) -> u64 {
        self.pauses.load(Ordering::Relaxed)
    }

    // A flag cannot be half changed.
    fn stopped(&self) -> MutexGuard<'_, bool> {
        self.stopped.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

pub struct Pacer {
    pub schedule: Schedule,
    control: Arc<Control>,
    clock: Arc<dyn Clock>,
    /// End of the last pause.
    resumed_at: Duration,
}

impl Pacer {
    pub fn new(control: Arc<Control>, clock: Arc<dyn Clock>, schedule: Schedule) -> Self {
        Self {
            schedule,
            control,
            resumed_at: clock.monotonic(),
            clock,
        }
    }

    /// Monotonic time.
    pub fn now(&self) -> Duration {
        self.clock.monotonic()
    }

    /// Whether `interval` has passed since an attempt, or there was none.
    pub fn is_due(&self, attempted_at: Option<Duration>, interval: Duration) -> bool {
        attempted_at.is_none_or(|at| self.now().saturating_sub(at) >= interval)
    }

    /// Whether the writer may go on without a pause.
    pub fn has_time(&self) -> bool {
        !self.is_due(Some(self.resumed_at), self.schedule.work_max)
    }

    /// Blocks the thread for a pause, or until the writer is to stop. Returns whether it is to stop.
    pub fn pause(&mut self) -> bool {
        let control = &self.control;
        control.pauses.fetch_add(1, Ordering::Relaxed);
        let slept =
            control
                .stop
                .wait_timeout_while(control.stopped(), self.schedule.pause, |stopped| !*stopped);
        self.resumed_at = self.clock.monotonic();
        *slept.unwrap_or_else(PoisonError::into_inner).0
    }
}
