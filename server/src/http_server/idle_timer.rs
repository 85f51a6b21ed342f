//! The timer for the head of a connection's next request, which waits longer after a poll of a waiting room.
//!
//! hyper has one timeout per connection. If it were shorter than the pause between polls, each poll would cost a TLS
//! handshake; if it were longer for all, every browser would keep the connections on which it has loaded a page's
//! files.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use hyper::rt::{Sleep, Timer};
use hyper_util::rt::TokioTimer;

/// Buyers are told to poll every 30 s at most, and the shop's page waits up to a fifth longer.
const AFTER_POLL: Duration = Duration::from_secs(45);

#[derive(Clone)]
pub(super) struct IdleTimer {
    has_polled: Arc<AtomicBool>,
    /// What a poll adds to the connection's timeout.
    extension: Duration,
}

impl IdleTimer {
    pub(super) fn new(head_timeout: Duration) -> Self {
        Self {
            has_polled: Arc::default(),
            extension: AFTER_POLL.saturating_sub(head_timeout),
        }
    }

    /// Records whether the latest response has answered a poll.
    pub(super) fn answered(&self, is_poll: bool) {
        self.has_polled.store(is_poll, Ordering::Relaxed);
    }

    fn extend(&self, deadline: Instant) -> Instant {
        if self.has_polled.load(Ordering::Relaxed) {
            deadline + self.extension
        } else {
            deadline
        }
    }
}

impl Timer for IdleTimer {
    fn sleep(&self, duration: Duration) -> Pin<Box<dyn Sleep>> {
        self.sleep_until(self.now() + duration)
    }

    fn sleep_until(&self, deadline: Instant) -> Pin<Box<dyn Sleep>> {
        TokioTimer::new().sleep_until(self.extend(deadline))
    }

    fn reset(&self, sleep: &mut Pin<Box<dyn Sleep>>, deadline: Instant) {
        TokioTimer::new().reset(sleep, self.extend(deadline));
    }

    fn now(&self) -> Instant {
        TokioTimer::new().now()
    }
}
