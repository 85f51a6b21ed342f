//! A simulated receiver of webhooks. Until the run heals, it refuses messages, hangs, and loses answers after it has
//! taken a message.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use after_sale::subscriptions::{WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport};
use futures::future::BoxFuture;

use crate::seed::Stream;

/// The only URL at which it takes messages. No request leaves the process.
pub const RECEIVER_URL: &str = "https://receiver.example/usher";
/// Each of the four faults hits one message in so many.
const FAULT_EVERY: u64 = 30;
const ANSWER_MS_MAX: u64 = 30;

/// The messages that the receiver has taken.
#[derive(Clone, Debug, Default)]
pub struct Received {
    /// Their headers `webhook-id`.
    pub ids: BTreeSet<String>,
    /// Whether one of them has reported facts that are no longer kept.
    pub has_gap_notice: bool,
}

pub struct Receiver {
    received: Mutex<Received>,
    has_faults: AtomicBool,
    random: Stream,
}

impl Receiver {
    pub fn new(entropy: u64) -> Self {
        Self {
            received: Mutex::default(),
            has_faults: AtomicBool::new(true),
            random: Stream::new(entropy, "receiver"),
        }
    }

    /// Ends all faults.
    pub fn heal(&self) {
        self.has_faults.store(false, Ordering::SeqCst);
    }

    pub fn received(&self) -> MutexGuard<'_, Received> {
        self.received.lock().expect("no holder of the lock panics")
    }

    fn take(&self, request: &WebhookRequest) {
        let mut received = self.received();
        received.ids.insert(request.id.clone());
        received.has_gap_notice |= String::from_utf8_lossy(&request.body).contains("webhook.feed_gone");
    }
}

impl WebhookTransport for Receiver {
    fn post<'a>(&'a self, request: &'a WebhookRequest) -> BoxFuture<'a, Result<WebhookAnswer, WebhookError>> {
        Box::pin(async move {
            let answer = |status| WebhookAnswer {
                status,
                retry_after: None,
            };
            let delay = Duration::from_millis(self.random.between(1, ANSWER_MS_MAX));
            tokio::time::sleep(delay).await;
            if request.url != RECEIVER_URL {
                return Ok(answer(410));
            }
            let has_faults = self.has_faults.load(Ordering::SeqCst);
            match has_faults.then(|| self.random.below(FAULT_EVERY)) {
                Some(0) => Ok(answer(500)),
                Some(1) => Err(WebhookError::ConnectionFailed),
                Some(2) => std::future::pending().await,
                Some(3) => {
                    self.take(request);
                    Err(WebhookError::ConnectionFailed)
                }
                _ => {
                    self.take(request);
                    Ok(answer(204))
                }
            }
        })
    }
}
