//! The call with which the setup pages open the shop. The work is done outside of the request, so a closed browser
//! cannot interrupt it.

use std::sync::{Arc, OnceLock};

use http::HeaderValue;
use tokio::sync::{mpsc, oneshot};

/// The first admin's way into the open shop.
#[derive(Clone)]
pub struct Opened {
    /// Each is a `Set-Cookie` header of the session.
    pub cookies: Vec<HeaderValue>,
    /// The path of "New event".
    pub next: String,
}

/// Gets the reason of a refusal that leaves the setup unfinished. Dropping it passes on the recorded outcome.
type Reply = oneshot::Sender<String>;

#[derive(Clone)]
pub struct Opener {
    requests: mpsc::UnboundedSender<Reply>,
    outcome: Arc<OnceLock<Result<Opened, String>>>,
}

/// The calls of [`Opener::open`] that wait for an answer.
pub struct Requests {
    waiting: mpsc::UnboundedReceiver<Reply>,
    current: Option<Reply>,
}

impl Opener {
    pub fn new() -> (Self, Requests) {
        let (requests, waiting) = mpsc::unbounded_channel();
        let (outcome, current) = (Arc::default(), None);
        (Self { requests, outcome }, Requests { waiting, current })
    }

    /// Opens the shop with the stored answers, and returns when its node listens. Further calls return the same
    /// session.
    ///
    /// # Errors
    /// A sentence for the operator.
    pub async fn open(&self) -> Result<Opened, String> {
        let (reply, refusal) = oneshot::channel();
        if self.requests.send(reply).is_ok()
            && let Ok(reason) = refusal.await
        {
            return Err(reason);
        }
        let stopped = || Err("Usher was stopped. Start it again to continue.".to_owned());
        self.outcome.get().cloned().unwrap_or_else(stopped)
    }

    /// Records what the calls return after [`Requests::release`]. Only the first outcome counts.
    pub fn record(&self, outcome: Result<Opened, String>) {
        self.outcome.get_or_init(|| outcome);
    }
}

impl Requests {
    /// Waits for the next call.
    pub async fn next(&mut self) {
        self.current = self.waiting.recv().await;
    }

    /// Answers the current call with an error.
    pub fn refuse(&mut self, reason: String) {
        if let Some(reply) = self.current.take() {
            // Fails if the browser has left.
            let _ = reply.send(reason);
        }
    }

    /// Lets all present and future calls return the recorded outcome.
    pub fn release(&mut self) {
        self.current = None;
        self.waiting.close();
        while self.waiting.try_recv().is_ok() {}
    }
}
