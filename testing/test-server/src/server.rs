//! The HTTP API over [`LocalBackend`], and a client that calls its router without a network.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use api::{AppState, DirectRoutes};
use api_types::accounts::{CodeRequest, SignInRequest, StartedSession};
use api_types::auth::TokenRequest;
use api_types::client::{Call, calls};
use api_types::events::SaleRequest;
use api_types::queue::{JoinQuery, QueueState};
use axum::Router;
use axum::body::Body;
use base::Context;
use base::config::ApiConfig;
use bytes::Bytes;
use catalogue::backend::Shards;
use http::{HeaderMap, HeaderName, HeaderValue, Request, StatusCode};
use http_body_util::BodyExt;
use ledger::ShardId;
use payments::{Accounts, PaymentTerms, serve_payments};
use serde_json::{Value, json};
use tokio::task::JoinHandle;
use tower::ServiceExt;

use super::{LocalBackend, ScriptedGateway};

pub const CLUSTER: &str = "test-cluster";
pub const SHARDS: u16 = 3;

pub struct TestServer {
    pub backend: Arc<LocalBackend>,
    pub gateway: Arc<ScriptedGateway>,
    pub context: Context,
    pub state: AppState,
    pub direct: DirectRoutes,
    pub router: Router,
    running: Vec<JoinHandle<()>>,
    archive_worker: Mutex<Option<JoinHandle<()>>>,
}

impl Drop for TestServer {
    fn drop(&mut self) {
        self.stop();
    }
}

#[derive(Debug)]
pub struct Answer {
    pub status: StatusCode,
    pub headers: HeaderMap,
    pub bytes: Bytes,
}

impl Answer {
    /// The body as JSON; null when it is not.
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.bytes).unwrap_or(Value::Null)
    }

    /// The member `error` of a problem; empty without one.
    pub fn error(&self) -> String {
        self.json()["error"].as_str().unwrap_or_default().to_owned()
    }

    /// Asserts the status and returns the body.
    #[track_caller]
    pub fn expect(self, status: u16) -> Value {
        assert_eq!(self.status.as_u16(), status, "{}", String::from_utf8_lossy(&self.bytes));
        self.json()
    }

    /// Asserts a refusal and returns the problem.
    #[track_caller]
    pub fn refused(self, status: u16, error: &str) -> Value {
        assert_eq!(
            (self.status.as_u16(), self.error().as_str()),
            (status, error),
            "{}",
            self.json()
        );
        self.json()
    }

    pub fn header(&self, name: &str) -> String {
        self.headers
            .get(name)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default()
            .to_owned()
    }
}

/// Asserts that scripts of other origins see each header that concerns them. Browsers show them those of the Fetch
/// standard's CORS-safelisted response-header names and the listed ones.
fn assert_pages_can_read(headers: &HeaderMap) {
    const ALWAYS_VISIBLE: [&str; 7] = [
        "cache-control",
        "content-language",
        "content-length",
        "content-type",
        "expires",
        "last-modified",
        "pragma",
    ];
    /// For the browser itself, or for proxies.
    const NOT_FOR_SCRIPTS: [&str; 5] = [
        "content-encoding",
        "content-security-policy",
        "vary",
        "x-accel-buffering",
        "x-content-type-options",
    ];
    let Some(exposed) = headers.get("access-control-expose-headers") else {
        return;
    };
    let exposed: Vec<&str> = exposed.to_str().expect("names").split(',').collect();
    for name in headers.keys().map(HeaderName::as_str) {
        let is_known = ALWAYS_VISIBLE.contains(&name)
            || NOT_FOR_SCRIPTS.contains(&name)
            || name.starts_with("access-control-")
            || exposed.contains(&name);
        assert!(is_known, "pages cannot read {name}: see api/src/cors.rs");
    }
}

/// By default nginx reads 4 kB of a response's head, and counts more as a failure of the node. The HTTP server adds the
/// status line, the date and the length.
#[track_caller]
pub fn assert_headers_fit(headers: &HeaderMap) {
    let lines = headers.iter();
    let bytes = lines.map(|(name, value)| name.as_str().len() + value.len() + 4);
    assert!(bytes.sum::<usize>() <= 4_096 - 150, "{headers:?}");
}

impl TestServer {
    pub async fn start() -> Self {
        Self::with_config(|_| ()).await
    }

    pub async fn with_config(change: impl FnOnce(&mut ApiConfig)) -> Self {
        Self::with_backend(LocalBackend::new(SHARDS), change).await
    }

    pub async fn with_backend(backend: Arc<LocalBackend>, change: impl FnOnce(&mut ApiConfig)) -> Self {
        Self::with_accounts(backend, None, Vec::new(), change).await
    }

    /// `fallback` is that of the default account, whose gateway is [`Self::gateway`].
    pub async fn with_accounts(
        backend: Arc<LocalBackend>,
        fallback: Option<&str>,
        named: Vec<payments::NamedAccount>,
        change: impl FnOnce(&mut ApiConfig),
    ) -> Self {
        let gateway = ScriptedGateway::new();
        let accounts = Accounts::new(gateway.clone(), fallback.map(str::to_owned), named);
        let mut config = ApiConfig::from_secret(CLUSTER, b"a secret of the cluster", true);
        config.limits.pay_wait = Duration::from_secs(3);
        // Tests are faster than people.
        config.client_limits.person_per_s = 1_000_000;
        config.allowed_origins = vec![HeaderValue::from_static("https://tickets.example")];
        // As in production.
        config.public_metrics = false;
        change(&mut config);
        let context = Context::new(backend.clone(), config, accounts.clone()).expect("good keys");
        let state = AppState::new(context.clone());
        let mut running = vec![tokio::spawn(backend.clone().run())];
        let restored = backend.is_restored();
        for shard in 1..=SHARDS {
            let (backend, accounts) = (backend.clone(), accounts.clone());
            let metrics = state.metrics.payments.clone();
            running.push(tokio::spawn(serve_payments(
                backend,
                accounts,
                ShardId(shard),
                PaymentTerms {
                    cluster: CLUSTER.to_owned(),
                    calls_max: 64,
                    restored,
                    find_payer: sale::orders::payer::find_payer(&context),
                    may_refund: sale::outflows::may_refund(&context),
                },
                metrics,
            )));
        }
        Self {
            direct: DirectRoutes::new(&state),
            router: api::router(state.clone()),
            backend,
            gateway,
            context,
            state,
            running,
            archive_worker: Mutex::default(),
        }
    }

    /// Ends the background tasks, as a crash does. The backend keeps its state.
    pub fn stop(&mut self) {
        self.running.iter().for_each(JoinHandle::abort);
        if let Ok(Some(worker)) = self.archive_worker.get_mut() {
            worker.abort();
        }
    }

    pub async fn send(&self, request: Request<Body>) -> Answer {
        let response = self.stream(request).await;
        let (parts, body) = response.into_parts();
        assert_pages_can_read(&parts.headers);
        assert_headers_fit(&parts.headers);
        let bytes = body
            .collect()
            .await
            .expect("bodies in memory have no errors")
            .to_bytes();
        Answer {
            status: parts.status,
            headers: parts.headers,
            bytes,
        }
    }

    /// Sends a call of the typed client, asserts the status and returns the answer.
    pub async fn call<T, Q>(&self, call: Call<T, Q>, status: u16) -> T {
        let answer = self.send(call.request().map(Body::from)).await;
        let read = call.answer(answer.status, &answer.bytes);
        answer.expect(status);
        read.expect("the answer that the route declares")
    }

    /// The metrics, as the operators' listener serves them.
    pub async fn metrics(&self) -> String {
        let request = request("GET", "/metrics", "").body(Body::empty());
        let operators = api::admin_router(self.state.clone());
        let response = operators.oneshot(request.expect("a request")).await;
        let body = response.expect("the router does not fail").into_body();
        let bytes = body.collect().await.expect("bodies in memory have no errors");
        String::from_utf8_lossy(&bytes.to_bytes()).into_owned()
    }

    /// Sends a request whose response may have no end. It takes the same way as at a node's listener.
    pub async fn stream(&self, mut request: Request<Body>) -> http::Response<Body> {
        if let Some(response) = self.direct.take(&mut request) {
            return response.await;
        }
        self.router
            .clone()
            .oneshot(request)
            .await
            .expect("the router does not fail")
    }

    pub async fn get(&self, path: &str, token: &str) -> Answer {
        self.send(request("GET", path, token).body(Body::empty()).expect("a request"))
            .await
    }

    pub async fn delete(&self, path: &str, token: &str) -> Answer {
        let request = request("DELETE", path, token).body(Body::empty());
        self.send(request.expect("a request")).await
    }

    pub async fn post(&self, path: &str, token: &str, body: Value) -> Answer {
        self.send(with_json("POST", path, token, &body)).await
    }

    pub async fn patch(&self, path: &str, token: &str, body: Value) -> Answer {
        self.send(with_json("PATCH", path, token, &body)).await
    }

    pub async fn keyed(&self, path: &str, token: &str, key: &str, body: Value) -> Answer {
        let mut request = with_json("POST", path, token, &body);
        request
            .headers_mut()
            .insert("idempotency-key", key.parse().expect("a key"));
        self.send(request).await
    }

    /// An identity token.
    pub async fn token(&self, subject: &str, role: &str) -> String {
        let request = TokenRequest {
            subject: subject.to_owned(),
            role: role.to_owned(),
        };
        self.call(calls::dev_token(&request), 200).await.token
    }

    /// Signs a buyer in with a code, as people do, and returns their token.
    pub async fn sign_in(&self, email: &str) -> String {
        self.start_session(email).await.token
    }

    /// As [`Self::sign_in`], and returns the whole session.
    pub async fn start_session(&self, email: &str) -> StartedSession {
        let request = CodeRequest {
            early: false,
            email: email.to_owned(),
            language: Default::default(),
            return_to: None,
        };
        let requested = self.call(calls::code_request(&request), 202).await;
        let mails = self.call(calls::dev_mails(), 200).await.mails;
        let subject = &mails.first().expect("a mail").subject;
        let (code, _) = subject.split_once(' ').expect("words after the code");
        let request = SignInRequest {
            sign_in_id: requested.sign_in_id,
            code: code.to_owned(),
            role: None,
        };
        self.call(calls::session_start(&request), 201).await
    }

    /// Creates an event, opens its sale and returns its id.
    pub async fn event(&self, change: impl FnOnce(&mut Value)) -> String {
        let organizer = self.token("olga", "organizer").await;
        let mut event = example();
        change(&mut event);
        let event = serde_json::from_value(event).expect("a request for an event");
        let create = calls::event_create(&event).token(&organizer);
        let id = self.call(create, 201).await.event_id;
        self.open_sale(&id, &organizer).await;
        id
    }

    /// As [`Self::event`], in the backend's placement.
    pub async fn placed_event(&self, change: impl FnOnce(&mut Value)) -> String {
        self.event(|event| {
            change(event);
            self.backend.placement().apply(event);
        })
        .await
    }

    pub async fn open_sale(&self, event: &str, organizer: &str) {
        let open = SaleRequest {
            action: Some("open".to_owned()),
            ..SaleRequest::default()
        };
        self.call(calls::sale_change(event, &open).token(organizer), 200).await;
    }

    /// From now on, people who join the waiting room wait.
    pub async fn admit_nobody(&self, event: &str) {
        let organizer = self.token("olga", "organizer").await;
        let stop = SaleRequest {
            admit_per_minute: Some(0),
            ..SaleRequest::default()
        };
        self.call(calls::sale_change(event, &stop).token(&organizer), 200).await;
    }

    /// Joins the waiting room, waits until the position is admitted and returns the queue token.
    pub async fn admitted(&self, event: &str, token: &str) -> String {
        let event_id = event.to_owned();
        let join = calls::queue_join().query(&JoinQuery { event_id, code: None });
        let queue_token = self.call(join.token(token), 200).await.queue_token;
        for _ in 0..400 {
            let status = calls::queue_status().token(&queue_token);
            if self.call(status, 200).await.state() == QueueState::Admitted {
                return queue_token;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("not admitted");
    }

    /// Takes all shards back to `copies`, and repairs them.
    pub async fn repair_from(&self, copies: &[ledger::Ledger]) {
        self.backend.close_copies_for_repair(copies);
        let bank = back_office::bank_statements::Comparison(self.context.clone());
        let repaired = Box::pin(::after_sale::restore::repair_shards(&self.context, &bank)).await;
        repaired.expect("the repair ends");
    }

    /// Runs the archive's worker, as the leader of the system group does.
    pub fn run_archive(&self) {
        let mut worker = self.archive_worker.lock().expect("no panics");
        let context = self.context.clone();
        worker.get_or_insert_with(|| tokio::spawn(back_office::archive::worker::run_archive(context)));
    }

    /// Closes the sale, archives the event, and waits until no shard has it. An event with a date has to be over.
    pub async fn archive(&self, event: &str) {
        self.run_archive();
        let operator = self.token("otto", "operator").await;
        let id = catalogue::text::parse_event(event).expect("the id of an event");
        let live = self.state.event(id);
        if live.is_ok_and(|record| !record.plan.rules.sale.is_over()) {
            let path = format!("/api/v1/events/{event}/sale");
            let close = json!({"action": "close"});
            self.patch(&path, &operator, close).await.expect(200);
        }
        let path = format!("/api/v1/events/{event}/archive");
        let shards = self.state.router().expect("a cluster").shards();
        let shards: Vec<ShardId> = shards.collect();
        let has_event = |shard: &ShardId| self.backend.read_ledger(*shard, |it| it.event(id).is_some());
        let mut answer = Value::Null;
        // Payments and messages between shards may still be under way.
        for _ in 0..500 {
            if answer["status"] != "archived" {
                answer = self.post(&path, &operator, Value::Null).await.json();
            } else if !shards.iter().any(has_event) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("not archived: {answer}");
    }

    /// Restores an archived event.
    pub async fn restore(&self, event: &str) {
        let operator = self.token("otto", "operator").await;
        self.call(calls::event_restore(event).token(&operator), 200).await;
    }

    pub fn now_s(&self) -> u64 {
        self.backend.now().0 / 1_000
    }
}

/// A small event with three seated sections at two prices, a standing section and no waiting room.
pub fn example() -> Value {
    json!({
        "name": "Gala", "venue": "Opera", "opens_at": "2027-06-01T10:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 12, "queue": null,
        "spread": 4095,
        "sections": [
            {"name": "A", "rows": 10, "seats_per_row": 20, "price": 9000, "tier": 0,
                "blocked": ["A-1-1"], "accessible": ["A-10-1", "A-10-2"]},
            {"name": "B-left", "rows": 20, "seats_per_row": 30, "price": 5000, "tier": 1},
            {"name": "C", "rows": 5, "seats_per_row": 10, "price": 5000, "tier": 1},
            {"name": "Floor", "capacity": 100, "price": 3000, "tier": 2},
        ],
    })
}

pub fn request(method: &str, path: &str, token: &str) -> http::request::Builder {
    let request = Request::builder().method(method).uri(path);
    if token.is_empty() {
        request
    } else {
        request.header("authorization", format!("Bearer {token}"))
    }
}

pub fn with_json(method: &str, path: &str, token: &str, body: &Value) -> Request<Body> {
    let request = request(method, path, token).header("content-type", "application/json");
    let text = if body.is_null() {
        String::new()
    } else {
        body.to_string()
    };
    request.body(Body::from(text)).expect("a request")
}
