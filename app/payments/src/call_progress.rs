//! Progress of a node's calls to an external service, used to detect that it has stopped responding.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Counts the responses of an external service, and records whether a call has begun since the last one. Clones share
/// their state.
#[derive(Clone, Default)]
pub struct CallProgress(Arc<AtomicU64>);

/// Mask for the lowest bit of the `CallProgress` counter. The bit is set if a call to the external service has begun
/// since the service last responded. The higher bits count the responses.
const WAITING: u64 = 1;

impl CallProgress {
    pub fn begin(&self) {
        self.0.fetch_or(WAITING, Ordering::Relaxed);
    }

    pub fn record_answer(&self) {
        let next = (self.0.load(Ordering::Relaxed) | WAITING) + 1;
        self.0.fetch_max(next, Ordering::Relaxed);
    }

    /// A counter that grows when responses arrive. Concurrent responses may count as one.
    pub fn answers(&self) -> u64 {
        self.0.load(Ordering::Relaxed) >> 1
    }

    /// Whether a call to the external service has begun since its last response.
    pub fn is_waiting(&self) -> bool {
        self.0.load(Ordering::Relaxed) & WAITING != 0
    }
}
