//! A client that sends JSON through an [`Endpoint`]. Every request is recorded in the history with the times of
//! its start and end, because checkers compare an answer with everything that had been completed before its
//! request.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use http::Request;
use serde_json::Value;

use crate::endpoint::Endpoint;
use crate::history::{History, Op};
use crate::seed::Stream;

/// The result of a request.
#[derive(Clone, Debug)]
pub enum Reply {
    /// Status and body.
    Answered(u16, Value),
    /// No answer. The request may or may not have taken effect.
    Unknown,
}

impl Reply {
    /// The problem document's `error` code, or the status.
    pub fn code(&self) -> String {
        match self {
            Self::Unknown => "unknown".to_owned(),
            Self::Answered(status, body) => body["error"].as_str().map_or_else(|| status.to_string(), str::to_owned),
        }
    }

    /// Whether the body contains this text.
    pub fn contains(&self, text: &str) -> bool {
        matches!(self, Self::Answered(_, body) if body.to_string().contains(text))
    }
}

#[derive(Clone, Copy, Debug)]
pub struct ClientRequest<'a> {
    /// Sent as `Authorization: Bearer`, unless empty.
    pub token: &'a str,
    pub method: &'a str,
    /// Path and query.
    pub path: &'a str,
    pub key: Option<&'a str>,
    /// Further headers.
    pub headers: &'a [(&'a str, &'a str)],
    /// `Null`: no body. A string is sent as a CSV file.
    pub body: &'a Value,
}

pub struct Client<D> {
    endpoint: Arc<D>,
    history: Arc<History>,
    random: Stream,
    name: String,
    /// Sent as `Authorization: Bearer`.
    pub token: String,
}

impl<D: Endpoint> Client<D> {
    /// A client without a token.
    pub fn new(endpoint: Arc<D>, history: Arc<History>, entropy: u64, name: &str) -> Self {
        Self {
            endpoint,
            history,
            random: Stream::new(entropy, name),
            name: name.to_owned(),
            token: String::new(),
        }
    }

    /// Obtains a development token for this role; repeats the request until it succeeds.
    pub async fn sign_in(endpoint: Arc<D>, history: Arc<History>, entropy: u64, name: &str, role: &str) -> Self {
        let mut client = Self::new(endpoint, history, entropy, name);
        let body = serde_json::json!({ "subject": name, "role": role });
        loop {
            let reply = client.call("POST", "/dev/token", None, &body).await;
            if let Reply::Answered(200, token) = reply {
                let token = token["token"].as_str().expect("a token is a string");
                client.token = token.to_owned();
                return client;
            }
            client.pause(50, 200).await;
        }
    }

    /// Waits for a random time.
    pub async fn pause(&self, low_ms: u64, high_ms: u64) {
        let ms = self.random.between(low_ms, high_ms);
        tokio::time::sleep(Duration::from_millis(ms)).await;
    }

    pub fn endpoint(&self) -> &Arc<D> {
        &self.endpoint
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn history(&self) -> &Arc<History> {
        &self.history
    }

    /// The client's random number stream.
    pub fn random(&self) -> &Stream {
        &self.random
    }

    /// Sends one request to a random node.
    pub async fn call(&self, method: &str, path: &str, key: Option<&str>, body: &Value) -> Reply {
        self.call_as(&self.token, method, path, key, body).await
    }

    /// The same with another token.
    pub async fn call_as(&self, token: &str, method: &str, path: &str, key: Option<&str>, body: &Value) -> Reply {
        let call = ClientRequest {
            token,
            method,
            path,
            key,
            headers: &[],
            body,
        };
        self.send(&call).await.0
    }

    /// Sends one request to the node that follows from `at`.
    pub async fn call_at(&self, at: u64, method: &str, path: &str, key: Option<&str>, body: &Value) -> Reply {
        let call = ClientRequest {
            token: &self.token,
            method,
            path,
            key,
            headers: &[],
            body,
        };
        self.send_to(at, &call).await.0
    }

    /// Sends a complete request to a random node. Returns the answer and its ETag.
    pub async fn send(&self, call: &ClientRequest<'_>) -> (Reply, Option<String>) {
        self.send_to(self.random.next(), call).await
    }

    async fn send_to(&self, at: u64, call: &ClientRequest<'_>) -> (Reply, Option<String>) {
        let mut request = Request::builder().method(call.method).uri(call.path);
        if !call.token.is_empty() {
            request = request.header("authorization", format!("Bearer {}", call.token));
        }
        if let Some(key) = call.key {
            request = request.header("idempotency-key", key);
        }
        for (name, value) in call.headers {
            request = request.header(*name, *value);
        }
        let (kind, bytes) = match call.body {
            Value::Null => ("application/json", Bytes::new()),
            Value::String(file) => ("text/csv", Bytes::from(file.clone())),
            body => ("application/json", Bytes::from(body.to_string())),
        };
        let request = request
            .header("content-type", kind)
            .body(bytes)
            .expect("a well formed request");
        let invoked = self.endpoint.elapsed();
        let answer = self.endpoint.exchange(at, request).await;
        let tag = answer.as_ref().and_then(|answer| {
            let tag = answer.headers.get("etag")?;
            tag.to_str().ok().map(str::to_owned)
        });
        let reply = answer.map_or(Reply::Unknown, |answer| {
            let body = serde_json::from_slice(&answer.body).unwrap_or(Value::Null);
            Reply::Answered(answer.status, body)
        });
        self.history.op(Op {
            who: self.name.clone(),
            token: call.token.to_owned(),
            invoked,
            returned: self.endpoint.elapsed(),
            method: call.method.to_owned(),
            path: call.path.to_owned(),
            key: call.key.map(str::to_owned),
            body: call.body.clone(),
            reply: reply.clone(),
        });
        (reply, tag)
    }

    /// Repeats a request until the answer is final, at most `tries` times. Safe for every request that has an
    /// idempotency key or is idempotent.
    pub async fn call_until_final(
        &self,
        tries: u32,
        method: &str,
        path: &str,
        key: Option<&str>,
        body: &Value,
    ) -> Reply {
        let mut last = Reply::Unknown;
        for _ in 0..tries {
            last = self.call(method, path, key, body).await;
            match &last {
                Reply::Answered(500.., _) | Reply::Answered(429, _) | Reply::Unknown => {}
                Reply::Answered(..) => return last,
            }
            self.pause(100, 800).await;
        }
        last
    }
}
