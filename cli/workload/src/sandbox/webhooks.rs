//! Delivers signed webhooks, and repeats them until they are accepted.
//!
//! All URLs belong to the same merchant. An event is delivered when one of them has accepted it, and each
//! retry goes to the next one.

use std::collections::VecDeque;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use http::Uri;
use ops::entropy::random_hex;
use payments::webhook_signature;
use serde_json::Value;
use tokio::sync::Notify;

use super::{Error, Now, lock};
use http_client::{Connection, Request};

const DELIVERY_TASKS: usize = 8;
const ATTEMPTS_MAX: u32 = 40;
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(10);
const BACKOFF_MAX: Duration = Duration::from_secs(5);

struct Delivery {
    body: Value,
    attempts: u32,
}

#[derive(Clone, Debug)]
struct Endpoint {
    address: SocketAddr,
    path: String,
}

pub(super) struct Webhooks {
    /// `None` if there are no endpoints.
    queue: Option<Arc<Queue>>,
}

#[derive(Default)]
struct Queue {
    deliveries: Mutex<VecDeque<Delivery>>,
    pushed: Notify,
}

impl Queue {
    fn push(&self, delivery: Delivery) {
        lock(&self.deliveries).push_back(delivery);
        self.pushed.notify_one();
    }

    async fn pop(&self) -> Delivery {
        loop {
            let next = lock(&self.deliveries).pop_front();
            if let Some(delivery) = next {
                return delivery;
            }
            self.pushed.notified().await;
        }
    }
}

impl Webhooks {
    /// Starts the delivery tasks. Each of them begins with another endpoint.
    pub(super) fn start(urls: &[String], secret: String, now: &Now) -> Result<Self, Error> {
        let endpoints = urls.iter().map(|url| parse_url(url));
        let endpoints = endpoints.collect::<Result<Vec<_>, _>>()?;
        if endpoints.is_empty() {
            return Ok(Self { queue: None });
        }
        let queue = Arc::new(Queue::default());
        for task in 0..DELIVERY_TASKS {
            let first = task % endpoints.len();
            let deliver = deliver(queue.clone(), endpoints.clone(), first, secret.clone(), now.clone());
            tokio::spawn(deliver);
        }
        Ok(Self { queue: Some(queue) })
    }

    /// Queues an event after a delay, `copies` times with the same id.
    pub(super) fn send(&self, mut event: Value, delay: Duration, copies: u32) {
        let Some(queue) = self.queue.clone() else {
            return;
        };
        event["id"] = format!("evt_{}", random_hex(12)).into();
        let push = move || {
            for _ in 0..copies {
                queue.push(Delivery {
                    body: event.clone(),
                    attempts: 0,
                });
            }
        };
        if delay.is_zero() {
            push();
        } else {
            tokio::spawn(async move {
                tokio::time::sleep(delay).await;
                push();
            });
        }
    }
}

/// Sends queued events one after the other. A failed delivery is queued again after a backoff.
async fn deliver(queue: Arc<Queue>, endpoints: Vec<Endpoint>, first: usize, secret: String, now: Now) {
    let connections = endpoints.iter();
    let mut connections: Vec<Connection> = connections.map(|endpoint| Connection::new(endpoint.address)).collect();
    let mut current = first;
    loop {
        let mut delivery = queue.pop().await;
        let body = delivery.body.to_string();
        let signature = webhook_signature(secret.as_bytes(), now() / 1000, body.as_bytes());
        let headers = format!("Usher-Signature: {signature}\r\n");
        let request = Request::post(&endpoints[current].path, body.as_bytes()).with_headers(&headers);
        let answered = connections[current].call(&request, DELIVERY_TIMEOUT).await;
        if answered.is_ok_and(|reply| reply.status == 200) {
            continue;
        }
        current = (current + 1) % endpoints.len();
        delivery.attempts += 1;
        if delivery.attempts >= ATTEMPTS_MAX {
            tracing::warn!(event = %delivery.body, attempts = delivery.attempts, "webhook not delivered");
            continue;
        }
        let backoff = Duration::from_millis(100 << delivery.attempts.min(6)).min(BACKOFF_MAX);
        let queue = queue.clone();
        tokio::spawn(async move {
            tokio::time::sleep(backoff).await;
            queue.push(delivery);
        });
    }
}

fn parse_url(url: &str) -> Result<Endpoint, Error> {
    let invalid = || Error::Webhook { url: url.to_owned() };
    let uri = url.parse::<Uri>().map_err(|_| invalid())?;
    let authority = uri.authority().filter(|_| uri.scheme_str() == Some("http"));
    let address = authority.and_then(|it| it.as_str().parse().ok());
    Ok(Endpoint {
        address: address.ok_or_else(invalid)?,
        path: uri.path_and_query().ok_or_else(invalid)?.to_string(),
    })
}
