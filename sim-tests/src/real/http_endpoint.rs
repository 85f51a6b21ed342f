//! The nodes' HTTP APIs as an [`Endpoint`] for simulated buyers.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, Method, Request};
use http_client::{self, Connection};
use raft_node::platform::Clock;

use crate::endpoint::{Answer, Endpoint};

/// How long a client waits for an answer.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The HTTP APIs of all nodes.
pub struct HttpEndpoints {
    nodes: Vec<Node>,
    clock: Arc<dyn Clock>,
    began: Duration,
    successes: AtomicU64,
    unknown: AtomicU64,
}

struct Node {
    address: SocketAddr,
    idle: Mutex<Vec<Connection>>,
}

impl HttpEndpoints {
    pub fn new(addresses: Vec<SocketAddr>, clock: Arc<dyn Clock>) -> Arc<Self> {
        let node = |address| Node {
            address,
            idle: Mutex::default(),
        };
        Arc::new(Self {
            nodes: addresses.into_iter().map(node).collect(),
            began: clock.monotonic(),
            clock,
            successes: AtomicU64::new(0),
            unknown: AtomicU64::new(0),
        })
    }

    /// Time since the beginning of the run.
    pub fn elapsed(&self) -> Duration {
        self.clock.monotonic().saturating_sub(self.began)
    }

    pub fn now_ms(&self) -> u64 {
        self.clock.now_ms()
    }

    /// Number of reservations and payments that succeeded.
    pub fn successes(&self) -> u64 {
        self.successes.load(Ordering::Relaxed)
    }

    /// Number of requests without an answer.
    pub fn unknown(&self) -> u64 {
        self.unknown.load(Ordering::Relaxed)
    }

    async fn call(&self, at: u64, request: &Request<Bytes>) -> Option<Answer> {
        let node = &self.nodes[(at % self.nodes.len() as u64) as usize];
        let headers: String = request
            .headers()
            .iter()
            .filter(|(name, _)| *name != http::header::CONTENT_TYPE)
            .filter_map(|(name, value)| Some(format!("{name}: {}\r\n", value.to_str().ok()?)))
            .collect();
        let path = request.uri().path_and_query()?.as_str();
        let words = http_client::Request {
            method: request.method().as_str(),
            path,
            headers: &headers,
            body: request.body(),
        };
        let idle = node.idle().pop();
        let mut connection = idle.unwrap_or_else(|| Connection::new(node.address));
        let answer = connection.call(&words, TIMEOUT).await.map(|reply| Answer {
            status: reply.status,
            headers: read_headers(reply.head),
            body: Bytes::copy_from_slice(reply.body),
        });
        match answer {
            Ok(answer) => {
                node.idle().push(connection);
                Some(answer)
            }
            Err(error) => {
                // The node has died or restarted, so its other connections are broken as well.
                node.idle().clear();
                if error.is_unsent() {
                    tokio::time::sleep(Duration::from_millis(1 + at % 20)).await;
                }
                None
            }
        }
    }
}

impl Node {
    fn idle(&self) -> MutexGuard<'_, Vec<Connection>> {
        self.idle.lock().expect("no holder of the lock panics")
    }
}

fn read_headers(head: &[u8]) -> HeaderMap {
    let head = String::from_utf8_lossy(head);
    let lines = head.lines().skip(1).filter_map(|line| line.split_once(':'));
    lines
        .filter_map(|(name, value)| {
            let name = HeaderName::try_from(name.trim()).ok()?;
            Some((name, HeaderValue::from_str(value.trim()).ok()?))
        })
        .collect()
}

/// The endpoint for the buyers of one sale. It makes their idempotency keys unique among all sales.
pub struct SaleEndpoint {
    pub endpoints: Arc<HttpEndpoints>,
    /// Number of the sale.
    pub sale: u64,
}

impl Endpoint for SaleEndpoint {
    async fn exchange(&self, at: u64, mut request: Request<Bytes>) -> Option<Answer> {
        const KEY: &str = "idempotency-key";
        if let Some(key) = request.headers().get(KEY).and_then(|key| key.to_str().ok()) {
            let key = HeaderValue::from_str(&format!("{}-{key}", self.sale));
            let key = key.expect("a number and a key are a key");
            request.headers_mut().insert(KEY, key);
        }
        let answer = self.endpoints.call(at, &request).await;
        let path = request.uri().path();
        let is_sale_request = path.ends_with("/reserve") || path.ends_with("/pay");
        match &answer {
            None => _ = self.endpoints.unknown.fetch_add(1, Ordering::Relaxed),
            Some(Answer { status: 200 | 201, .. }) if is_sale_request && request.method() == Method::POST => {
                self.endpoints.successes.fetch_add(1, Ordering::Relaxed);
            }
            Some(_) => {}
        }
        answer
    }

    fn nodes(&self) -> u64 {
        self.endpoints.nodes.len() as u64
    }

    fn now_ms(&self) -> u64 {
        self.endpoints.now_ms()
    }

    fn elapsed(&self) -> Duration {
        self.endpoints.elapsed()
    }
}
