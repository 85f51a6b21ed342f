//! Requests and answers of all clients in order, and a hash that makes runs comparable.

use std::sync::Mutex;
use std::time::Duration;

use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::client::Reply;

/// A success that was reported to a buyer. An unknown outcome is never recorded as a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SuccessKind {
    /// 201: the seats are held.
    Held,
    /// 200: the order is paid.
    Paid,
    /// The order was cancelled by its buyer.
    Cancelled,
    /// Not an answer: the organizer is about to refund the order.
    RefundRequested,
    /// Not an answer: the organizer is about to refund this amount, and the tickets stay valid.
    AmountRefundRequested,
    /// Not an answer: the box office is about to give tickets other seats.
    MoveRequested,
}

/// A success that a client was told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Success {
    pub kind: SuccessKind,
    pub order: String,
    /// By id or `section x count`, sorted.
    pub seats: Vec<String>,
    /// In minor units.
    pub amount: u64,
    /// End of the hold as reported, in ms since 1970.
    pub held_until_ms: u64,
    /// Tickets of a paid order.
    pub tickets: Vec<String>,
}

/// One request and its result. A repeated request is recorded separately.
#[derive(Clone, Debug)]
pub struct Op {
    pub who: String,
    /// The bearer token that was sent.
    pub token: String,
    /// Time when the request was sent.
    pub invoked: Duration,
    /// Time of the answer, or the time when the client gave up. In the latter case the request can still take
    /// effect.
    pub returned: Duration,
    pub method: String,
    /// Path and query.
    pub path: String,
    pub key: Option<String>,
    pub body: Value,
    pub reply: Reply,
}

impl Op {
    /// Whether the request is for a refund of an amount or of credit, after which all tickets are still valid.
    pub fn keeps_tickets(&self) -> bool {
        !self.body["amount"].is_null() || !self.body["credit"].is_null()
    }
}

/// A request that must be refused, and its answer.
#[derive(Clone, Debug)]
pub struct ForbiddenRequest {
    pub who: String,
    pub what: String,
    pub reply: Reply,
    /// Error codes that are correct refusals.
    pub allowed: &'static [&'static str],
}

/// The history of a run.
pub struct History {
    elapsed: Box<dyn Fn() -> Duration + Send + Sync>,
    inner: Mutex<Inner>,
}

#[derive(Default)]
struct Inner {
    successes: Vec<Success>,
    granted: Vec<(String, String)>,
    ops: Vec<Op>,
    forbidden_requests: Vec<ForbiddenRequest>,
    lines: Vec<String>,
    trace: Sha256,
    events: u64,
}

impl History {
    /// An empty history. `elapsed` returns the time since the beginning of the run.
    pub fn new(elapsed: impl Fn() -> Duration + Send + Sync + 'static) -> Self {
        Self {
            elapsed: Box::new(elapsed),
            inner: Mutex::default(),
        }
    }

    /// Adds a line to the trace. All actions and observations of clients and of the fault injector are recorded.
    pub fn note(&self, what: &str) {
        let line = format!("{:>10.6} {what}", (self.elapsed)().as_secs_f64());
        let mut inner = self.lock();
        inner.trace.update(line.as_bytes());
        inner.trace.update(b"\n");
        inner.events += 1;
        tracing::debug!("{line}");
        inner.lines.push(line);
    }

    pub fn success(&self, success: Success) {
        self.note(&format!("{:?} {} {:?}", success.kind, success.order, success.seats));
        self.lock().successes.push(success);
    }

    /// Records a change that an operator was granted: the request's id and the action.
    pub fn granted(&self, request: &str, action: &str) {
        let granted = (request.to_owned(), action.to_owned());
        self.lock().granted.push(granted);
    }

    pub fn all_granted(&self) -> Vec<(String, String)> {
        self.lock().granted.clone()
    }

    pub fn op(&self, op: Op) {
        self.lock().ops.push(op);
    }

    pub fn forbidden_request(&self, forbidden_request: ForbiddenRequest) {
        let ForbiddenRequest { who, what, reply, .. } = &forbidden_request;
        self.note(&format!("{who} tries {what}: {}", reply.code()));
        self.lock().forbidden_requests.push(forbidden_request);
    }

    pub fn forbidden_requests(&self) -> Vec<ForbiddenRequest> {
        self.lock().forbidden_requests.clone()
    }

    /// All requests in the order of their ends.
    pub fn ops(&self) -> Vec<Op> {
        self.lock().ops.clone()
    }

    pub fn successes(&self) -> Vec<Success> {
        self.lock().successes.clone()
    }

    /// Hash and number of all recorded lines.
    pub fn trace(&self) -> (String, u64) {
        let inner = self.lock();
        let hash = inner.trace.clone().finalize();
        (catalogue::text::hex(&hash), inner.events)
    }

    /// The last `count` lines.
    pub fn tail(&self, count: usize) -> Vec<String> {
        let inner = self.lock();
        inner.lines[inner.lines.len().saturating_sub(count)..].to_vec()
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Inner> {
        self.inner.lock().expect("noting does not panic")
    }
}
