//! A person who buys through the HTTP API over one connection.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use http_client::{Connection, Request, bearer};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{ClusterClient, open_event};
use crate::random::random_hex;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
const PAYMENT_TIMEOUT: Duration = Duration::from_secs(60);
const PAUSE: Duration = Duration::from_millis(10);

pub struct Buyer {
    connection: Connection,
    /// The header lines of each request, `Authorization` first.
    pub headers: String,
    pub event: String,
    /// Between two requests for the outcome of a payment.
    pub pause: Duration,
}

#[derive(Clone, Debug)]
pub struct Answer {
    /// 0 if there was no answer.
    pub status: u16,
    pub body: Vec<u8>,
}

impl Answer {
    pub fn read<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_slice(&self.body).ok()
    }

    pub fn json(&self) -> Value {
        self.read().unwrap_or_default()
    }

    /// The id of the order that was granted.
    pub fn order(&self) -> Option<String> {
        let order = self.json()["order_id"].as_str()?.to_owned();
        Some(order).filter(|_| self.status == 201)
    }
}

impl Buyer {
    pub fn new(node: SocketAddr, headers: String, event: &str) -> Self {
        Self {
            connection: Connection::new(node),
            headers,
            event: event.to_owned(),
            pause: PAUSE,
        }
    }

    /// A person with a development token, connected to the first of these nodes.
    ///
    /// # Errors
    /// No node has issued a token.
    pub async fn sign_in(
        nodes: &[SocketAddr],
        name: &str,
        event: &str,
    ) -> Result<Self, open_event::Error> {
        let client = ClusterClient::new(nodes, 1);
        let token = open_event::token(&client, name, "buyer").await?;
        Ok(Self::new(nodes[0], bearer(&token), event))
    }

    /// Sends a request with its own header lines only.
    pub async fn send(&mut self, request: &Request<'_>) -> Answer {
        match self.connection.call(request, REQUEST_TIMEOUT).await {
            Ok(reply) => Answer {
                status: reply.status,
                body: reply.body.to_vec(),
            },
            Err(error) => Answer {
                status: 0,
                body: json!(error.to_string()).to_string().into_bytes(),
            },
        }
    }

    pub async fn get(&mut self, path: &str) -> Answer {
        let headers = self.headers.clone();
        self.send(&Request::get(path).with_headers(&headers)).await
    }

    pub async fn post(&mut self, path: &str, body: &Value) -> Answer {
        let (headers, body) = (self.headers.clone(), body.to_string());
        let request = Request::post(path, body.as_bytes()).with_headers(&headers);
        self.send(&request).await
    }

    /// Asks for seats with a new idempotency key. `wanted` is the body without the event.
    pub async fn reserve(&mut self, mut wanted: Value) -> Answer {
        wanted["event_id"] = json!(self.event);
        let headers = format!("{}Idempotency-Key: {}\r\n", self.headers, random_hex(8));
        let body = wanted.to_string();
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes());
        self.send(&request.with_headers(&headers)).await
    }

    /// Pays an order, and asks again until the payment is decided or waits for the buyer.
    pub async fn pay(&mut self, order: &str, method: &str) -> Answer {
        let path = format!("/api/v1/orders/{order}/pay");
        let body = json!({ "payment_method": method });
        let start = Instant::now();
        loop {
            let answer = self.post(&path, &body).await;
            let told = answer.json();
            let is_early = matches!(answer.status, 0 | 429 | 503 | 504)
                || told["status"] == "processing"
                || told["error"] == "ORDER_NOT_HELD_YET";
            if !is_early || start.elapsed() > PAYMENT_TIMEOUT {
                return answer;
            }
            tokio::time::sleep(self.pause).await;
        }
    }
}
