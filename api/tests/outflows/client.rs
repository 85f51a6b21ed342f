//! Requests of the buyer and of a clerk to the HTTP API.

use axum::body::{Body, Bytes};
use serde_json::Value;
use test_server::TestServer;
use test_server::server::{Answer, request, with_json};

pub struct Client<'a> {
    pub server: &'a TestServer,
    pub token: &'a str,
}

/// The answer if Usher has accepted the request. Only a conflict and a temporary refusal can be the result of earlier
/// steps.
#[track_caller]
pub fn accepted(answer: Answer) -> Option<Value> {
    let is_refused = [409, 503].contains(&answer.status.as_u16());
    assert!(answer.status.is_success() || is_refused, "{}", answer.json());
    (!is_refused).then(|| answer.json())
}

#[track_caller]
pub fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// 0 for a price that is absent.
pub fn cents(price: &Value) -> u64 {
    price["amount"].as_u64().unwrap_or_default()
}

/// Empty for a list that is absent.
pub fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

impl Client<'_> {
    /// `path` is relative to `/api/v1/`.
    pub async fn send(&self, method: &str, path: &str, body: Value) -> Answer {
        let request = with_json(method, &format!("/api/v1/{path}"), self.token, &body);
        self.server.send(request).await
    }

    pub async fn get(&self, path: &str) -> Value {
        self.send("GET", path, Value::Null).await.expect(200)
    }

    pub async fn post(&self, path: &str, body: Value) -> Option<Value> {
        accepted(self.send("POST", path, body).await)
    }

    pub async fn import(&self, statement: Bytes) -> Value {
        let upload = request("POST", "/api/v1/organizer/bank/statements", self.token);
        let upload = upload.body(Body::from(statement)).expect("a request");
        self.server.send(upload).await.expect(200)
    }
}
