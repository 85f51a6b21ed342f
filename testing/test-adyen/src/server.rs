//! An account and its hosted pages over HTTP on the loopback interface, and its webhooks.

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
use tokio::net::TcpListener;
use tokio::task::JoinHandle;

use crate::Account;

/// Between two webhooks.
const INTERVAL: Duration = Duration::from_millis(50);
const BATCH_MAX: usize = 20;
const DEADLINE: Duration = Duration::from_secs(10);

type Response = hyper::Response<Full<Bytes>>;

/// How the items of a webhook are arranged. Adyen guarantees neither an order nor that each comes once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Webhooks {
    pub backwards: bool,
    pub twice: bool,
}

struct Shared {
    account: Mutex<Account>,
    ahead_ms: Arc<AtomicU64>,
    /// Address and path of the webhook.
    receiver: Mutex<Option<(SocketAddr, String)>>,
}

impl Shared {
    fn account(&self) -> MutexGuard<'_, Account> {
        let mut account = self.account.lock().unwrap_or_else(PoisonError::into_inner);
        let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        account.now_ms = since.as_millis() as u64 + self.ahead_ms.load(Ordering::Relaxed);
        account
    }
}

/// Stops when it is dropped.
pub struct Server {
    pub address: SocketAddr,
    shared: Arc<Shared>,
    tasks: [JoinHandle<()>; 2],
}

impl Drop for Server {
    fn drop(&mut self) {
        self.tasks.iter().for_each(JoinHandle::abort);
    }
}

impl Server {
    /// The account's clock is `ahead_ms` ahead of the system's.
    ///
    /// # Panics
    /// No port is free.
    pub async fn start(mut account: Account, webhooks: Webhooks, ahead_ms: Arc<AtomicU64>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await;
        let listener = listener.expect("a free port");
        let address = listener.local_addr().expect("it is bound");
        account.page_url = format!("http://{address}");
        let shared = Arc::new(Shared {
            account: Mutex::new(account),
            ahead_ms,
            receiver: Mutex::default(),
        });
        let tasks = [
            tokio::spawn(listen(listener, shared.clone())),
            tokio::spawn(report(shared.clone(), webhooks)),
        ];
        Self { address, shared, tasks }
    }

    /// For `payments.url` and `payments.report_url`.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Must not be held across an `await`.
    pub fn account(&self) -> MutexGuard<'_, Account> {
        self.shared.account()
    }

    /// Webhooks wait until this is called.
    ///
    /// # Panics
    /// `url` is not on the loopback interface.
    pub fn send_webhooks_to(&self, url: &str) {
        let rest = url.strip_prefix("http://").expect("plain HTTP");
        let (address, path) = rest.split_at(rest.find('/').expect("a path"));
        let address: SocketAddr = address.parse().expect("an IP address and a port");
        assert!(address.ip().is_loopback(), "{url} is another machine");
        *self.shared.receiver.lock().expect("no panic") = Some((address, path.to_owned()));
    }
}

async fn listen(listener: TcpListener, shared: Arc<Shared>) {
    while let Ok((stream, _)) = listener.accept().await {
        let shared = shared.clone();
        let service = service_fn(move |request| answer(shared.clone(), request));
        let serving = hyper::server::conn::http1::Builder::new();
        tokio::spawn(async move {
            // The client may close the connection at any time.
            let _ = serving.serve_connection(TokioIo::new(stream), service).await;
        });
    }
}

async fn answer(shared: Arc<Shared>, request: hyper::Request<Incoming>) -> Result<Response, Infallible> {
    let (head, body) = request.into_parts();
    let body = body.collect().await.map(|it| it.to_bytes());
    let (body, path) = (body.unwrap_or_default(), head.uri.to_string());
    let headers = head.headers.iter();
    let headers: Vec<(&str, &str)> = headers
        .filter_map(|(name, value)| Some((name.as_str(), value.to_str().ok()?)))
        .collect();
    let mut account = shared.account();
    if path.starts_with("/hosted/") {
        return Ok(hosted_page(&mut account, &path, &body));
    }
    if let Some(action) = path.strip_prefix("/control/") {
        let (status, answer) = match account.control(action, &body) {
            Ok(answer) => (200, answer),
            Err(why) => (409, serde_json::json!({ "error": why })),
        };
        return Ok(respond(status, JSON, answer.to_string().into_bytes()));
    }
    let (status, body) = if body.is_empty() || headers.contains(&JSON) {
        account.answer(head.method.as_str(), &path, &headers, &body)
    } else {
        (415, Vec::new())
    };
    Ok(respond(status, JSON, body))
}

const JSON: (&str, &str) = ("content-type", "application/json");

fn respond(status: u16, (name, value): (&str, &str), body: Vec<u8>) -> Response {
    let response = hyper::Response::builder().status(status);
    let response = response.header(name, value).body(Full::from(body));
    response.expect("a valid header")
}

/// A button for each method. `form` is `pay=METHOD`, `refuse=METHOD`, or empty.
fn hosted_page(account: &mut Account, path: &str, form: &[u8]) -> Response {
    let note = match String::from_utf8_lossy(form).split_once('=') {
        Some(("pay", method)) => match account.pay(path, method) {
            Ok(paid) => return respond(303, ("location", &paid.return_url), Vec::new()),
            Err(why) => why,
        },
        Some((_, method)) => account.refuse(path, method).err().unwrap_or("Refused".to_owned()),
        None => String::new(),
    };
    let methods = account.session(path).into_iter().flat_map(|it| &it.methods);
    let buttons: String = methods
        .map(|it| if it == "scheme" { "visa" } else { it })
        .map(|it| format!("<button name=pay value={it}>Pay with {it}</button><button name=refuse value={it}>Fail with {it}</button>"))
        .collect();
    let page = format!(
        "<!doctype html><html lang=en><meta name=viewport content=\"width=device-width\"><title>Hosted Checkout</title>\
         <main><h1>Hosted Checkout</h1><p role=status>{note}</p><form method=post>{buttons}</form></main>"
    );
    respond(200, ("content-type", "text/html"), page.into_bytes())
}

/// Sends the oldest events that were not accepted yet, again and again.
async fn report(shared: Arc<Shared>, webhooks: Webhooks) {
    let mut accepted = 0;
    loop {
        tokio::time::sleep(INTERVAL).await;
        let mut events = shared.account().events()[accepted..].to_vec();
        events.truncate(BATCH_MAX);
        let count = events.len();
        let receiver = shared.receiver.lock().expect("no panic").clone();
        let Some((address, path)) = receiver.filter(|_| count > 0) else {
            continue;
        };
        if webhooks.backwards {
            events.reverse();
        }
        if webhooks.twice {
            events.extend_from_within(..);
        }
        let body = shared.account().webhook(&events);
        let mut connection = Connection::new(address);
        let answer = connection.call(&Request::post(&path, &body), DEADLINE).await;
        if answer.is_ok_and(|answer| (200..300).contains(&answer.status)) {
            accepted += count;
        }
    }
}
