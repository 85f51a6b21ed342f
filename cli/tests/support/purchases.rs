//! A buyer at a real node, who repeats each request until it succeeds: shards learn of events a moment later, and
//! leaders change.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use http_client::{Request, bearer};
use ops::entropy::random_hex;
use serde_json::{Value, json};
use workload::client::{ClusterClient, open_event};

use super::call;

const TIMEOUT: Duration = Duration::from_secs(120);

pub struct TestBuyer {
    node: SocketAddr,
    /// The header line `Authorization`.
    pub bearer: String,
}

impl TestBuyer {
    pub fn new(node: SocketAddr, bearer: &str) -> Self {
        let bearer = bearer.to_owned();
        Self { node, bearer }
    }

    pub async fn sign_in(node: SocketAddr, name: &str) -> Self {
        let token = open_event::token(&ClusterClient::new(&[node], 1), name, "buyer").await;
        Self::new(node, &bearer(&token.expect("a token")))
    }

    /// Holds places, and returns the order's id. `wanted` is a list of seat ids, or the fields of the request without
    /// `event_id`.
    pub async fn reserve(&self, event: &str, mut wanted: Value) -> String {
        if wanted.is_array() {
            wanted = json!({ "seat_ids": wanted });
        }
        wanted["event_id"] = json!(event);
        let headers = format!("{}Idempotency-Key: {}\r\n", self.bearer, random_hex(8));
        let body = wanted.to_string();
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes());
        let request = request.with_headers(&headers);
        let held = until_status(201, async || call(self.node, &request).await).await;
        held["order_id"].as_str().expect("an id").to_owned()
    }

    /// Sends one request to pay with a card that the provider accepts.
    pub async fn try_pay(&self, order: &str) -> (u16, Value) {
        let path = format!("/api/v1/orders/{order}/pay");
        let request = Request::post(&path, br#"{"payment_method":"pm_ok"}"#);
        call(self.node, &request.with_headers(&self.bearer)).await
    }

    pub async fn pay(&self, order: &str) {
        let paid = until_status(200, async || self.try_pay(order).await).await;
        assert_eq!(paid["status"], "paid");
    }

    /// Reserves and pays. Returns the order's id.
    pub async fn buy(&self, event: &str, wanted: Value) -> String {
        let order = self.reserve(event, wanted).await;
        self.pay(&order).await;
        order
    }
}

/// Asks for the best available seats.
pub fn best(count: u8) -> Value {
    json!({"best_available": {"count": count}})
}

async fn until_status(wanted: u16, send: impl AsyncFn() -> (u16, Value)) -> Value {
    let start = Instant::now();
    loop {
        let (status, answer) = send().await;
        if status == wanted {
            return answer;
        }
        assert!(start.elapsed() < TIMEOUT, "{status} {answer}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}
