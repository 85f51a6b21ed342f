//! The progress of a node's calls to an external service, by which it notices that answers have stopped.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Clones share their state.
#[derive(Clone, Default)]
pub struct CallProgress(Arc<AtomicU64>);

/// The lowest bit: a call has begun since the last answer. The others count the answers.
const WAITING: u64 = 1;

impl CallProgress {
    pub fn begin(&self) {
        self.0.fetch_or(WAITING, Ordering::Relaxed);
    }

    pub fn record_answer(&self) {
        let next = (self.0.load(Ordering::Relaxed) | WAITING) + 1;
        self.0.fetch_max(next, Ordering::Relaxed);
    }

    /// A number that grows with the answers.
    pub fn answers(&self) -> u64 {
        self.0.load(Ordering::Relaxed) >> 1
    }

    /// Whether a call has begun since the last answer.
    pub fn is_waiting(&self) -> bool {
        self.0.load(Ordering::Relaxed) & WAITING != 0
    }
}
