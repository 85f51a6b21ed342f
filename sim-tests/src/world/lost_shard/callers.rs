//! Clients of the public API around the loss of a shard, and the times of that loss.

use std::sync::Arc;
use std::time::Duration;

use catalogue::text;
use ledger::{EventId, Timestamp};
use serde_json::Value;
use tokio::time::sleep;

use crate::client::{Client, Reply};
use crate::history::History;
use crate::platform::{elapsed, world_now_ms};
use crate::world::World;

const TRIES: u32 = 30;

/// Times since the beginning of the run.
pub(super) struct Loss {
    /// From then on, entries can be lost.
    pub lags_at: Duration,
    /// The voters are destroyed.
    pub lost_at: Duration,
    /// The core node that receives the whole log and fails with the voters, as an index into the members.
    pub witness: Option<u64>,
}

pub(super) async fn wait_until(at: Duration) {
    sleep(at.saturating_sub(elapsed())).await;
}

/// The wall clock at a future time of the run. The nodes' clocks are correct after the faults.
pub(super) fn wall_clock(at: Duration) -> String {
    let ahead_ms = at.saturating_sub(elapsed()).as_millis() as u64;
    text::time(Timestamp(world_now_ms() + ahead_ms))
}

/// The text of a field that an answer has to have.
pub(super) fn text_of(answer: &Value, field: &str) -> Result<String, String> {
    let text = answer[field].as_str().map(str::to_owned);
    text.ok_or_else(|| format!("{answer} has no {field}"))
}

/// The id of an event or a phase in an answer.
pub(super) fn event_of(answer: &Value, field: &str) -> Result<EventId, String> {
    let event = answer[field].as_str().and_then(text::parse_event);
    event.ok_or_else(|| format!("{answer} has no {field}"))
}

/// Paths are relative to `/api/v1`. Every call has a new idempotency key.
pub(super) struct Caller {
    pub client: Client<World>,
}

impl Caller {
    pub async fn sign_in(world: &Arc<World>, history: &Arc<History>, name: &str, role: &str) -> Self {
        let entropy = world.scenario.entropy;
        let client = Client::sign_in(world.clone(), history.clone(), entropy, name, role).await;
        Self { client }
    }

    pub fn name(&self) -> &str {
        self.client.name()
    }

    /// Repeats a request at any nodes until its answer is final.
    pub async fn ask(&self, method: &str, path: &str, body: &Value) -> Reply {
        let (url, key) = (format!("/api/v1{path}"), self.key(method));
        let asked = self.client.call_until_final(TRIES, method, &url, key.as_deref(), body);
        self.noted(method, path, asked.await)
    }

    /// The same for a request that has to succeed.
    pub async fn require(&self, method: &str, path: &str, body: &Value) -> Result<Value, String> {
        match self.ask(method, path, body).await {
            Reply::Answered(200..300, answer) => Ok(answer),
            reply => Err(format!("{} gets {reply:?} for {method} {path}", self.name())),
        }
    }

    /// Sends a request once, and to the witness if there is one: the other core nodes may lag. `None` without a
    /// success.
    pub async fn try_during(&self, loss: &Loss, method: &str, path: &str, body: &Value) -> Option<Value> {
        let at = loss.witness.unwrap_or(self.client.random().next());
        match self.ask_at(at, method, path, body).await {
            Reply::Answered(200..300, answer) => Some(answer),
            _ => None,
        }
    }

    /// Sends a request once, to the node that follows from `at`.
    pub async fn ask_at(&self, at: u64, method: &str, path: &str, body: &Value) -> Reply {
        let (url, key) = (format!("/api/v1{path}"), self.key(method));
        let asked = self.client.call_at(at, method, &url, key.as_deref(), body);
        self.noted(method, path, asked.await)
    }

    /// The same person with their queue token, which the routes of a waiting room take instead of a session.
    pub fn with_token(&self, token: &str) -> Self {
        let (world, history) = (self.client.endpoint(), self.client.history());
        let entropy = self.client.random().next();
        let mut client = Client::new(world.clone(), history.clone(), entropy, self.name());
        token.clone_into(&mut client.token);
        Self { client }
    }

    fn key(&self, method: &str) -> Option<String> {
        (method == "POST").then(|| self.client.random().next().to_string())
    }

    fn noted(&self, method: &str, path: &str, reply: Reply) -> Reply {
        if method != "GET" {
            let line = format!("{}, {method} {path}: {}", self.name(), reply.code());
            self.client.history().note(&line);
        }
        reply
    }
}
