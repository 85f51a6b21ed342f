//! A person who buys through the HTTP API over one connection.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::{Call, Refusal, calls};
use api_types::orders::PayAnswer;
use api_types::problem::Code;
use api_types::reserve::{ReserveAnswer, ReserveRequest};
use http_client::{Connection, Error, Reply, Request, bearer};
use ops::entropy::random_hex;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::api_adapter;
use super::{ClusterClient, Repeat, open_event, requests};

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
    is_repeating: bool,
}

#[derive(Clone, Debug)]
pub struct Answer {
    /// 0 if there was no answer.
    pub status: u16,
    pub body: Vec<u8>,
}

impl Answer {
    fn new(result: Result<Reply<'_>, Error>) -> Self {
        match result {
            Ok(reply) => Self {
                status: reply.status,
                body: reply.body.to_vec(),
            },
            Err(error) => Self {
                status: 0,
                body: json!(error.to_string()).to_string().into_bytes(),
            },
        }
    }

    pub fn read<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_slice(&self.body).ok()
    }

    pub fn json(&self) -> Value {
        self.read().unwrap_or_default()
    }

    /// The id of the order that was granted.
    pub fn order(&self) -> Option<String> {
        let granted = self.read::<ReserveAnswer>().filter(|_| self.status == 201);
        granted.map(|granted| granted.order_id)
    }

    /// The answer to a payment that was accepted.
    pub fn payment(&self) -> Option<PayAnswer> {
        self.read().filter(|_| matches!(self.status, 200 | 202))
    }

    /// The answer to `call`; `None` if it was refused.
    pub fn of<T, Q>(&self, call: &Call<T, Q>) -> Option<T> {
        api_adapter::answer(call, self.status, &self.body).ok()
    }

    pub fn is_refused_with(&self, code: Code) -> bool {
        self.status >= 400 && Refusal::read(&self.body).is(code)
    }
}

impl Buyer {
    pub fn new(node: SocketAddr, headers: String, event: &str) -> Self {
        Self {
            connection: Connection::new(node),
            headers,
            event: event.to_owned(),
            pause: PAUSE,
            is_repeating: false,
        }
    }

    /// Repeats requests whose outcome is unknown, as benchmarks do. Tests want to see each answer.
    #[must_use]
    pub fn repeating(self) -> Self {
        Self {
            is_repeating: true,
            ..self
        }
    }

    /// A person with a development token, connected to the first of these nodes.
    ///
    /// # Errors
    /// No node has issued a token.
    pub async fn sign_in(nodes: &[SocketAddr], name: &str, event: &str) -> Result<Self, open_event::Error> {
        let client = ClusterClient::new(nodes, 1);
        let token = open_event::token(&client, name, "buyer").await?;
        Ok(Self::new(nodes[0], bearer(&token), event))
    }

    /// Sends a request with its own header lines only. A [repeating](Self::repeating) buyer adds an `Idempotency-Key`
    /// if it needs one.
    pub async fn send(&mut self, request: &Request<'_>) -> Answer {
        if !self.is_repeating {
            return Answer::new(self.connection.call(request, REQUEST_TIMEOUT).await);
        }
        let mut headers = request.headers.to_owned();
        if request.method == "POST" && headers.contains("Authorization:") && !headers.contains("Idempotency-Key:") {
            headers.push_str(&format!("Idempotency-Key: {}\r\n", random_hex(8)));
        }
        let request = Request {
            headers: &headers,
            ..*request
        };
        Repeat::Unknown.call(&mut self.connection, &request, Answer::new).await
    }

    pub async fn call<T, Q>(&mut self, call: &Call<T, Q>) -> Answer {
        let headers = self.headers.clone();
        self.send(&api_adapter::request(call, &headers)).await
    }

    /// For pages, and for tests of the wire format.
    pub async fn get(&mut self, path: &str) -> Answer {
        let headers = self.headers.clone();
        self.send(&Request::get(path).with_headers(&headers)).await
    }

    /// For tests of the wire format.
    pub async fn post(&mut self, path: &str, body: &Value) -> Answer {
        let (headers, body) = (self.headers.clone(), body.to_string());
        let request = Request::post(path, body.as_bytes()).with_headers(&headers);
        self.send(&request).await
    }

    /// Asks for seats with a new idempotency key.
    pub async fn reserve(&mut self, wanted: &ReserveRequest) -> Answer {
        let headers = format!("{}Idempotency-Key: {}\r\n", self.headers, random_hex(8));
        let call = calls::reserve(wanted);
        self.send(&api_adapter::request(&call, &headers)).await
    }

    /// Asks for the best available seats of the buyer's event.
    pub async fn reserve_best(&mut self, count: u8) -> Answer {
        let wanted = requests::best_seats(&self.event, count);
        self.reserve(&wanted).await
    }

    /// Pays an order, and asks again until the payment is decided or waits for the buyer.
    pub async fn pay(&mut self, order: &str, method: &str) -> Answer {
        let call = calls::order_pay(order, &requests::payment(method));
        let start = Instant::now();
        loop {
            let answer = self.call(&call).await;
            let is_early = matches!(answer.status, 0 | 429 | 503 | 504)
                || answer.payment().is_some_and(|payment| payment.status == "processing")
                || answer.is_refused_with(Code::ORDER_NOT_HELD_YET);
            if !is_early || start.elapsed() > PAYMENT_TIMEOUT {
                return answer;
            }
            tokio::time::sleep(self.pause).await;
        }
    }
}
