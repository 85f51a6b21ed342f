//! An account over HTTP on the loopback interface, and its webhooks.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, SystemTime};

use http_body_util::{BodyExt, Full};
use http_client::{Connection, Request};
use hyper::body::{Bytes, Incoming};
use hyper::service::service_fn;
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

use crate::{Account, Answer, Call, Event, Form, WebhookEndpoint, signature};

/// The bank's page, which Stripe.js opens: `client_secret=...&agrees=true`. It is not a part of Stripe's API.
const BANK: &str = "/stand-in/bank";

/// Between two looks for new events.
const INTERVAL: Duration = Duration::from_millis(50);
const DEADLINE: Duration = Duration::from_secs(10);
/// Stripe repeats webhooks that are not accepted, for days and less and less often.
const ATTEMPTS: u32 = 20;

/// How webhooks are sent. Stripe guarantees neither an order nor that each comes once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Webhooks {
    /// What has happened within [`INTERVAL`] is reported from its end to its beginning.
    pub backwards: bool,
    pub twice: bool,
}

/// Stops when it is dropped.
pub struct Server {
    pub address: SocketAddr,
    account: Arc<Mutex<Account>>,
    tasks: [JoinHandle<()>; 2],
}

impl Drop for Server {
    fn drop(&mut self) {
        for task in &self.tasks {
            task.abort();
        }
    }
}

fn lock(account: &Mutex<Account>) -> MutexGuard<'_, Account> {
    account.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The time of the account's clock, since the Unix epoch.
fn seconds(ahead_ms: &AtomicU64) -> u64 {
    let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    since.as_secs() + ahead_ms.load(Ordering::Relaxed) / 1_000
}

impl Server {
    /// The account's clock is `ahead_ms` ahead of the system's.
    ///
    /// # Panics
    /// No port is free.
    pub async fn start(account: Account, webhooks: Webhooks, ahead_ms: Arc<AtomicU64>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await;
        let listener = listener.expect("a free port");
        let address = listener.local_addr().expect("it is bound");
        let account = Arc::new(Mutex::new(account));
        lock(&account).now_s = seconds(&ahead_ms);
        let now_s = move || seconds(&ahead_ms);
        let tasks = [
            tokio::spawn(listen(listener, account.clone(), now_s.clone())),
            tokio::spawn(report(account.clone(), webhooks, now_s)),
        ];
        Self {
            address,
            account,
            tasks,
        }
    }

    /// For `payments.url`.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Must not be held across an `await`.
    pub fn account(&self) -> MutexGuard<'_, Account> {
        lock(&self.account)
    }
}

async fn listen(listener: TcpListener, account: Arc<Mutex<Account>>, now_s: impl Fn() -> u64 + Clone + Send + 'static) {
    while let Ok((stream, _)) = listener.accept().await {
        let (account, now_s) = (account.clone(), now_s.clone());
        let service = service_fn(move |request| answer(account.clone(), now_s(), request));
        let serving = hyper::server::conn::http1::Builder::new();
        tokio::spawn(async move {
            // The client may close the connection at any time.
            let _ = serving.serve_connection(TokioIo::new(stream), service).await;
        });
    }
}

async fn answer(
    account: Arc<Mutex<Account>>,
    now_s: u64,
    request: hyper::Request<Incoming>,
) -> Result<hyper::Response<Full<Bytes>>, Infallible> {
    let headers = request.headers().iter().map(|(name, value)| {
        let value = String::from_utf8_lossy(value.as_bytes()).into_owned();
        (name.as_str().to_owned(), value)
    });
    let mut call = Call {
        method: request.method().to_string(),
        path: request.uri().to_string(),
        headers: headers.collect(),
        body: String::new(),
    };
    let body = request.into_body().collect().await;
    let body = body.map(http_body_util::Collected::to_bytes);
    call.body = String::from_utf8_lossy(&body.unwrap_or_default()).into_owned();
    let answer = {
        let mut account = lock(&account);
        account.now_s = now_s;
        match call.path.as_str() {
            BANK => ask_buyer(&mut account, &call.body),
            _ => account.answer(&call),
        }
    };
    let mut response = hyper::Response::builder()
        .status(answer.status)
        .header("content-type", "application/json");
    for (name, value) in &answer.headers {
        response = response.header(*name, value);
    }
    let body = Full::from(answer.body.to_string());
    Ok(response.body(body).expect("valid headers"))
}

/// The buyer confirms the payment with this client secret, or refuses to.
fn ask_buyer(account: &mut Account, body: &str) -> Answer {
    let form = Form::parse(body).unwrap_or_default();
    let secret = form.get("client_secret").unwrap_or_default();
    match account.answer_bank(secret, form.get("agrees") != Some("false")) {
        Ok(()) => Answer::new(200, Value::Null),
        Err(why) => Answer::new(400, Value::String(why)),
    }
}

/// Sends each event to the endpoints that want it.
async fn report(account: Arc<Mutex<Account>>, webhooks: Webhooks, now_s: impl Fn() -> u64) {
    let mut sent = 0;
    loop {
        tokio::time::sleep(INTERVAL).await;
        let (mut events, endpoints) = {
            let account = lock(&account);
            let events = account.events()[sent..].to_vec();
            (events, account.webhook_endpoints.clone())
        };
        sent += events.len();
        if webhooks.backwards {
            events.reverse();
        }
        if webhooks.twice {
            events.extend(events.clone());
        }
        for event in &events {
            for endpoint in endpoints.iter().filter(|endpoint| endpoint.wants(event)) {
                let body = lock(&account).webhook_body(event, endpoint);
                send(event, endpoint, &body, &now_s).await;
            }
        }
    }
}

/// Sends a webhook until it is accepted. Only to this machine: other addresses are for checks of settings.
async fn send(event: &Event, endpoint: &WebhookEndpoint, body: &str, now_s: impl Fn() -> u64) {
    let target = endpoint.url.strip_prefix("http://");
    let target = target.and_then(|rest| rest.split_at_checked(rest.find('/')?));
    let target = target.and_then(|(address, path)| Some((address.parse().ok()?, path)));
    let Some((address, path)) = target.filter(|(address, _): &(SocketAddr, &str)| address.ip().is_loopback()) else {
        return;
    };
    for _ in 0..ATTEMPTS {
        let signature = signature(&endpoint.secret, now_s(), body);
        let headers = format!("Stripe-Signature: {signature}\r\n");
        let request = Request::post(path, body.as_bytes()).with_headers(&headers);
        let mut connection = Connection::new(address);
        let answer = connection.call(&request, DEADLINE).await;
        if answer.is_ok_and(|answer| (200..300).contains(&answer.status)) {
            return;
        }
        tokio::time::sleep(INTERVAL).await;
    }
    eprintln!("{} {} was not accepted by {}", event.kind, event.id, endpoint.url);
}
