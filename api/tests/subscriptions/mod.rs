//! Goal: a house's receivers get its facts signed, in order and at least once, and only its admins manage them.
//! Method: the sender runs against receivers in memory, with short pauses and a clock that tests move.

mod delivery;
mod manage;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use after_sale::subscriptions::{WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport, send_webhooks};
use base::Context;
use base::config::ApiConfig;
use futures::future::BoxFuture;
use serde_json::Value;
use test_server::TestServer;
use test_server::server::Answer;
use tokio::task::JoinHandle;

const WEBHOOKS: &str = "/api/v1/organizer/webhooks";

#[derive(Clone, Copy)]
enum Behavior {
    Status(u16),
    RetryAfter(&'static str),
    FailsEveryOtherTime,
    Hangs,
}

#[derive(Default)]
struct Receiver {
    behavior: Option<Behavior>,
    attempts: usize,
    accepted: Vec<WebhookRequest>,
}

/// By URL.
#[derive(Default)]
struct Receivers(Mutex<BTreeMap<String, Receiver>>);

fn url(name: &str) -> String {
    format!("https://{name}.example/hook?token=hunter2")
}

impl Receivers {
    fn with<T>(&self, name: &str, look: impl FnOnce(&mut Receiver) -> T) -> T {
        look(self.0.lock().expect("no panics").entry(url(name)).or_default())
    }

    fn set(&self, name: &str, behavior: Behavior) {
        self.with(name, |receiver| receiver.behavior = Some(behavior));
    }

    fn attempts(&self, name: &str) -> usize {
        self.with(name, |receiver| receiver.attempts)
    }

    /// The requests that were accepted since the last call.
    fn take(&self, name: &str) -> Vec<WebhookRequest> {
        self.with(name, |receiver| std::mem::take(&mut receiver.accepted))
    }

    fn take_types(&self, name: &str) -> Vec<String> {
        let kind = |request| text(&body(request), "type");
        self.take(name).iter().map(kind).collect()
    }
}

impl WebhookTransport for Receivers {
    fn post<'a>(&'a self, request: &'a WebhookRequest) -> BoxFuture<'a, Result<WebhookAnswer, WebhookError>> {
        let mut receivers = self.0.lock().expect("no panics");
        let receiver = receivers.entry(request.url.clone()).or_default();
        receiver.attempts += 1;
        let (status, retry_after) = match receiver.behavior.unwrap_or(Behavior::Status(204)) {
            Behavior::Status(status) => (status, None),
            Behavior::RetryAfter(header) => (503, Some(header.to_owned())),
            Behavior::FailsEveryOtherTime => ([204, 500][receiver.attempts % 2], None),
            Behavior::Hangs => return Box::pin(std::future::pending()),
        };
        if status == 204 {
            receiver.accepted.push(request.clone());
        }
        Box::pin(std::future::ready(Ok(WebhookAnswer { status, retry_after })))
    }
}

/// The leader's task. Dropping it ends the leadership.
struct Leader(JoinHandle<()>);

impl Leader {
    fn start(server: &TestServer, receivers: &Arc<Receivers>) -> Self {
        let context: &Context = &server.context;
        Self(tokio::spawn(send_webhooks(context.clone(), receivers.clone())))
    }
}

impl Drop for Leader {
    fn drop(&mut self) {
        self.0.abort();
    }
}

fn text(value: &Value, field: &str) -> String {
    value[field].as_str().expect("a text").to_owned()
}

fn body(request: &WebhookRequest) -> Value {
    serde_json::from_slice(&request.body).expect("JSON")
}

const SCAN_PAUSE: Duration = Duration::from_millis(4);

fn hurry(config: &mut ApiConfig) {
    config.limits.webhook_scan_pause = SCAN_PAUSE;
    config.limits.webhook_deadline = Duration::from_millis(500);
}

/// Lets the sender scan, deliver and commit. It runs on the test's thread, so counting pauses also works on a busy
/// machine.
async fn settle() {
    for _ in 0..40 {
        tokio::time::sleep(SCAN_PAUSE).await;
    }
}

/// Waits for a condition, and then for the commit of what has caused it.
async fn until(is_reached: impl AsyncFn() -> bool) {
    for _ in 0..300 {
        let was_reached = is_reached().await;
        settle().await;
        if was_reached {
            return;
        }
    }
    panic!("the condition was not reached");
}

/// Tests move the clock by days, so each request has a new token.
async fn olga(server: &TestServer) -> String {
    server.token("olga", "organizer").await
}

async fn get(server: &TestServer, path: &str) -> Value {
    server.get(path, &olga(server).await).await.expect(200)
}

async fn post(server: &TestServer, path: &str, body: Value) -> Answer {
    server.post(path, &olga(server).await, body).await
}

/// Creates a webhook of Olga's house, and returns its path.
async fn subscribe(server: &TestServer, name: &str, mut fields: Value) -> String {
    fields["url"] = url(name).into();
    let created = post(server, WEBHOOKS, fields).await.expect(201);
    format!("{WEBHOOKS}/{}", text(&created, "webhook_id"))
}
