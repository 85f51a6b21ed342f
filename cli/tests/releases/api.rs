//! Requests to one node of any release.

use std::collections::BTreeMap;
use std::io::Read;
use std::net::SocketAddr;
use std::sync::Mutex;
use std::time::{Duration, Instant};

use flate2::read::GzDecoder;
use http_client::{Connection, Reply, Request, bearer};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::fields::{Observed, observe};

const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(20);
/// For states that a node reaches by itself.
pub const STATE_TIMEOUT: Duration = Duration::from_secs(60);
pub const POLL_INTERVAL: Duration = Duration::from_millis(50);
const ANSWER_BYTES_MAX: usize = 8 << 20;

/// The listener to which a request goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Listener {
    Http,
    Admin,
}

/// A node, and the tokens with which people use it.
pub struct Api {
    pub http: SocketAddr,
    pub admin: SocketAddr,
    /// By the name of a person, a place in a waiting room, or an API key.
    pub tokens: BTreeMap<String, String>,
    observed: Mutex<Vec<Observed>>,
}

pub struct Answer {
    pub status: u16,
    pub body: Value,
    /// The body as text, whatever its type.
    pub content: String,
}

impl Answer {
    /// A field that the answer must have.
    pub fn text(&self, field: &str) -> String {
        let text = self.body[field].as_str();
        text.unwrap_or_else(|| panic!("no {field} in {}", self.body)).to_owned()
    }
}

fn content(answer: &Reply<'_>) -> String {
    let mut text = Vec::new();
    let is_compressed = answer.header("content-encoding") == Some("gzip");
    let mut body = answer.body;
    let read = if is_compressed {
        GzDecoder::new(body).read_to_end(&mut text)
    } else {
        body.read_to_end(&mut text)
    };
    read.expect("a valid encoding");
    String::from_utf8_lossy(&text).into_owned()
}

/// The document, or those of a stream; the text of an answer in plain text or XML; `null` for everything else, such as
/// pictures.
fn document(answer: &Reply<'_>, text: &str) -> Value {
    let parse = |document| serde_json::from_str::<Value>(document).expect("JSON");
    let kind = answer.header("content-type").unwrap_or_default();
    match kind.split(';').next().unwrap_or_default() {
        kind if kind.ends_with("json") => parse(text),
        "text/event-stream" => {
            let documents = text.lines().filter_map(|line| line.strip_prefix("data:"));
            documents.map(parse).collect()
        }
        "text/plain" | "application/xml" => text.into(),
        _ => Value::Null,
    }
}

impl Api {
    pub fn new(http: SocketAddr, admin: SocketAddr, tokens: BTreeMap<String, String>) -> Self {
        Self {
            http,
            admin,
            tokens,
            observed: Mutex::default(),
        }
    }

    /// Sends a request, again and again while the node has no leader or is busy.
    pub async fn send(
        &self,
        listener: Listener,
        target: (&str, &str),
        body: (&str, &[u8]),
        token: Option<&str>,
    ) -> Answer {
        self.send_keyed(listener, target, body, token, None).await
    }

    /// The same with an idempotency key.
    pub async fn send_keyed(
        &self,
        listener: Listener,
        (method, path): (&str, &str),
        (content_type, body): (&str, &[u8]),
        token: Option<&str>,
        key: Option<&str>,
    ) -> Answer {
        let mut headers = format!("Content-Type: {content_type}\r\n");
        if let Some(key) = key {
            headers += &format!("Idempotency-Key: {key}\r\n");
        }
        if let Some(name) = token {
            headers += &if path.starts_with("/o/") {
                format!("Cookie: usher_session={}\r\n", self.tokens[name])
            } else {
                bearer(&self.tokens[name])
            };
        }
        let request = Request {
            method,
            ..Request::post(path, body).with_headers(&headers)
        };
        let address = match listener {
            Listener::Http => self.http,
            Listener::Admin => self.admin,
        };
        let start = Instant::now();
        loop {
            let mut connection = Connection::new(address).with_answer_bytes_max(ANSWER_BYTES_MAX);
            let answer = connection.call(&request, ATTEMPT_TIMEOUT).await;
            let answer = answer.unwrap_or_else(|error| panic!("{method} {path}: {error}"));
            if !matches!(answer.status, 429 | 503 | 504) || start.elapsed() > STATE_TIMEOUT {
                let content = content(&answer);
                let body = document(&answer, &content);
                let status = answer.status;
                let mut observed = self.observed.lock().expect("no panic");
                observe(&mut observed, (method, path), status, &body);
                return Answer { status, body, content };
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// The fields of all answers since the last call.
    pub fn take_observed(&self) -> Vec<Observed> {
        std::mem::take(&mut self.observed.lock().expect("no panic"))
    }

    /// The text that Prometheus scrapes.
    pub async fn metrics(&self) -> String {
        let mut connection = Connection::new(self.admin).with_answer_bytes_max(ANSWER_BYTES_MAX);
        let answer = connection.call(&Request::get("/metrics"), ATTEMPT_TIMEOUT).await;
        String::from_utf8_lossy(answer.expect("an answer").body).into_owned()
    }

    /// Waits until the node serves requests.
    pub async fn await_ready(&self) {
        let start = Instant::now();
        loop {
            let mut connection = Connection::new(self.http);
            let answer = connection.call(&Request::get("/readyz"), ATTEMPT_TIMEOUT).await;
            let status = answer.map(|answer| answer.status);
            if matches!(status, Ok(200)) {
                return;
            }
            assert!(start.elapsed() < STATE_TIMEOUT, "not ready: {status:?}");
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    pub async fn admin(&self, method: &str, path: &str) -> Answer {
        let body = ("application/json", &b""[..]);
        self.send(Listener::Admin, (method, path), body, None).await
    }

    pub async fn get(&self, path: &str, token: Option<&str>) -> Answer {
        self.send(Listener::Http, ("GET", path), ("application/json", b""), token)
            .await
    }

    /// Sends a document as `token`. The answer must be a success.
    pub async fn change(&self, method: &str, path: &str, body: &Value, token: &str) -> Answer {
        let text = match body {
            Value::Null => String::new(),
            body => body.to_string(),
        };
        let body = ("application/json", text.as_bytes());
        let answer = self.send(Listener::Http, (method, path), body, Some(token)).await;
        let (status, told) = (answer.status, &answer.body);
        assert!((200..300).contains(&status), "{method} {path} {text}: {status} {told}");
        answer
    }

    pub async fn post(&self, path: &str, body: &Value, token: &str) -> Answer {
        self.change("POST", path, body, token).await
    }

    /// Gets a development token for a person, whose name is the token's name.
    pub async fn sign_in(&mut self, person: &str, role: &str) {
        let body = json!({ "subject": person, "role": role }).to_string();
        let body = ("application/json", body.as_bytes());
        let answer = self.send(Listener::Http, ("POST", "/dev/token"), body, None).await;
        self.tokens.insert(person.to_owned(), answer.text("token"));
    }

    /// Waits until a field of a document has a value.
    pub async fn await_state(&self, path: &str, token: Option<&str>, field: &str, wanted: &str) {
        let start = Instant::now();
        loop {
            let answer = self.get(path, token).await;
            if answer.body[field] == wanted {
                return;
            }
            let body = &answer.body;
            assert!(start.elapsed() < STATE_TIMEOUT, "{path} is not {wanted}: {body}");
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}
