//! The writer's share of the CPU, and the signal that stops it.
//!
//! The writer always has a small share. Beyond it, it works only while cores are idle, which it checks between steps of
//! less than a millisecond. It keeps its priority, because it takes locks that the applier needs too.
//!
//! With only its fixed 4 % of a core, lists fell behind above about 4,000 operations a second. Idle cores are read from
//! `/proc/loadavg`, which `ProcSubset=pid` hides and which describes the host. A small container on a busy host, or
//! another system than Linux, therefore has only the fixed share. A low priority would not respect a CPU quota either.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use raft_node::platform::Clock;

/// How often a writer that is behind looks for idle cores.
const IDLE_CHECK_INTERVAL: Duration = Duration::from_millis(10);
/// A writer that is behind has this many shares in the time of one pause. They are short, because requests wait for
/// the core meanwhile.
const SHARES_PER_PAUSE: u32 = 4;

#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// Pause between two rounds of work, in which facts accumulate.
    pub pause: Duration,
    /// Longest work after a pause while the cores are busy.
    pub work_max: Duration,
    /// The writer continues while the machine has at most this number of runnable threads, its own included.
    pub runnable_max: usize,
    /// Time between two batches of a group in a rush. The longer it is, the more holds end within their batch.
    pub rush_interval: Duration,
    /// Time between two flushes of the database to disk.
    pub flush_interval: Duration,
    /// Time between two rebuilds of the same group, or two attempts to open a database.
    pub retry_interval: Duration,
    /// How long facts that the node is fetching are waited for. Most gaps are filled sooner than a rebuild would be
    /// finished.
    pub fetch_wait: Duration,
    /// Time without a pause after which the writer counts as stuck.
    pub stuck_after: Duration,
}

impl Default for Schedule {
    fn default() -> Self {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        Self {
            pause: Duration::from_millis(100),
            // With all its shares 4 % of a core, because a rush needs the cores for applying entries.
            work_max: Duration::from_millis(1),
            // One core stays free for the next thread that wakes up.
            runnable_max: (cores - 1).max(1),
            rush_interval: Duration::from_secs(1),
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

    /// Blocks the thread for a time, or until the writer is to stop. Returns whether it is to stop.
    fn sleep(&self, time: Duration) -> bool {
        let slept = self.stop.wait_timeout_while(self.stopped(), time, |stopped| !*stopped);
        *slept.unwrap_or_else(PoisonError::into_inner).0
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
    /// Beginning of the latest share.
    share_at: Duration,
    /// Beginning of the next one, from the first pause after the latest.
    next_share_at: Option<Duration>,
    /// Whether work was refused since the last pause.
    is_behind: AtomicBool,
}

impl Pacer {
    pub fn new(control: Arc<Control>, clock: Arc<dyn Clock>, schedule: Schedule) -> Self {
        Self {
            schedule,
            control,
            resumed_at: clock.monotonic(),
            share_at: clock.monotonic(),
            next_share_at: None,
            is_behind: AtomicBool::new(false),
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
        // A round on idle cores ends too, so that all groups are served, and the database is flushed.
        let has_time = !self.is_due(Some(self.share_at), self.schedule.work_max)
            || !self.is_due(Some(self.resumed_at), self.schedule.pause) && self.are_cores_idle();
        self.is_behind.fetch_or(!has_time, Ordering::Relaxed);
        has_time
    }

    /// Blocks the thread until its next share, or until cores are idle if it is behind. Returns whether the writer is
    /// to stop.
    pub fn pause(&mut self) -> bool {
        self.control.pauses.fetch_add(1, Ordering::Relaxed);
        let is_behind = std::mem::take(self.is_behind.get_mut());
        let shares = if is_behind { SHARES_PER_PAUSE } else { 1 };
        let usual_end = self.now() + self.schedule.pause / shares;
        let end = *self.next_share_at.get_or_insert(usual_end);
        loop {
            let left = end.saturating_sub(self.now());
            let is_stopped = self
                .control
                .sleep(if is_behind { left.min(IDLE_CHECK_INTERVAL) } else { left });
            self.resumed_at = self.now();
            if self.resumed_at >= end {
                (self.share_at, self.next_share_at) = (self.resumed_at, None);
                return is_stopped;
            }
            if is_stopped || is_behind && self.are_cores_idle() {
                return is_stopped;
            }
        }
    }

    /// False on a system that does not tell.
    fn are_cores_idle(&self) -> bool {
        let load = std::fs::read_to_string("/proc/loadavg");
        let runnable = load.ok().and_then(|load| runnable_threads(&load));
        runnable.is_some_and(|count| count <= self.schedule.runnable_max)
    }
}

/// The number in `/proc/loadavg` of the threads that run or wait for a core. Sandboxes that do not count them report 0.
fn runnable_threads(load: &str) -> Option<usize> {
    let (runnable, _all) = load.split(' ').nth(3)?.split_once('/')?;
    runnable.parse().ok().filter(|count| *count > 0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_real_count_of_runnable_threads_is_used() {
        assert_eq!(runnable_threads("2.26 3.58 5.83 3/142 1378\n"), Some(3));
        assert_eq!(runnable_threads("0.00 0.00 0.00 0/0 0\n"), None);
        assert_eq!(runnable_threads(""), None);
    }
}
