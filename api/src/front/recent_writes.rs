//! Reads that follow a write. A front's views are some 100 ms old, so a client would not see its own change.
//!
//! For a moment after each write, reads are forwarded instead. A budget bounds their rate, so during a busy sale almost
//! all reads still come from the views. Their answers state their age.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use axum::extract::Request;
use tokio::time::Instant;

/// Views are replaced several times within this time.
const WINDOW: Duration = Duration::from_millis(400);
/// Mean time between two forwarded reads.
const READ_INTERVAL: Duration = Duration::from_millis(20);
/// How far the reads may be ahead of that rate.
const BURST: Duration = Duration::from_secs(4);

/// Beginnings of the paths for signing in and joining. Views have no people, and give the right position also for a
/// join that they lack.
const ARRIVAL_PATHS: [&str; 4] = ["/signin", "/api/v1/signin/", "/api/v1/sessions/", "/api/v1/queue/join"];

/// Whether a request is a write that the client's next read from a view could miss.
pub(crate) fn changes_views(request: &Request) -> bool {
    let is_start = |start: &&str| request.uri().path().starts_with(start);
    !request.method().is_safe() && !ARRIVAL_PATHS.iter().any(is_start)
}

#[derive(Default)]
pub struct RecentWrites(Mutex<Option<Times>>);

struct Times {
    written: Instant,
    /// When the reads so far would have ended at their mean rate.
    reads_until: Instant,
}

impl RecentWrites {
    pub fn record(&self, written: Instant) {
        let mut times = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let reads_until = times.as_ref().map_or(written, |times| times.reads_until);
        *times = Some(Times { written, reads_until });
    }

    /// Whether a read is to be forwarded. It is then counted.
    pub fn claim_read(&self, now: Instant) -> bool {
        let mut times = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_claimable = |times: &&mut Times| now < times.written + WINDOW && times.reads_until < now + BURST;
        let claimed = times.as_mut().filter(is_claimable);
        let counted = claimed.map(|it| it.reads_until = it.reads_until.max(now) + READ_INTERVAL);
        counted.is_some()
    }
}
