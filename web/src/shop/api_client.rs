//! Client of the public HTTP API that calls its router in this process.
//!
//! The pages use no other way to read or change anything. Access rules, load shedding, idempotency and refusals are
//! therefore the same for a page and for a program that uses the API.

use api::clients::Peer;
use api_types::problem::Problem;
use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use bytes::Bytes;
use catalogue::text;
use http::{HeaderMap, HeaderName, HeaderValue, Method, header};
use http_body_util::BodyExt;
use ledger::Timestamp;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use tower::ServiceExt;

/// Headers of the visitor's request that the API needs to identify the client and the request.
const FORWARDED: [&str; 4] = [
    "x-forwarded-for",
    "forwarded",
    "x-request-id",
    "traceparent",
];

/// On whose behalf the API is called.
#[derive(Clone, Default)]
pub struct Caller {
    /// The bearer token; `None` for visitors who are not signed in.
    pub token: Option<String>,
    peer: Option<Peer>,
    headers: HeaderMap,
}

impl Caller {
    /// The sender of a request, not signed in.
    pub fn of(request: &Request) -> Self {
        let mut headers = HeaderMap::new();
        for name in FORWARDED.map(HeaderName::from_static) {
            for value in request.headers().get_all(&name) {
                headers.append(name.clone(), value.clone());
            }
        }
        Self {
            token: None,
            peer: request.extensions().get().copied(),
            headers,
        }
    }

    /// The same client with a header that a form has filled. An empty one is left out.
    pub fn with_header(mut self, name: &'static str, value: &str) -> Self {
        if let Ok(value) = HeaderValue::from_str(value)
            && !value.is_empty()
        {
            self.headers.insert(name, value);
        }
        self
    }

    pub fn has_header(&self, name: &str) -> bool {
        self.headers.contains_key(name)
    }

    /// The same client with another bearer token.
    pub fn with_token(&self, token: &str) -> Self {
        Self {
            token: Some(token.to_owned()),
            ..self.clone()
        }
    }
}

/// The API's refusal of a request (RFC 9457).
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Refusal {
    pub status: u16,
    /// The stable code of `api::problem::Code`.
    pub error: String,
    /// Seconds until asking again makes sense.
    pub retry_after: Option<u32>,
    /// The request's id, for questions to the operator.
    pub instance: String,
    /// Further members, such as `available_alternatives`.
    #[serde(flatten)]
    pub members: serde_json::Map<String, Value>,
}

impl Refusal {
    /// The refusal of work that a page has started without a route.
    pub fn of(problem: &Problem) -> Self {
        let code = problem.code();
        Self {
            status: code.status.as_u16(),
            error: code.error.to_owned(),
            ..Self::default()
        }
    }

    pub fn is(&self, error: &str) -> bool {
        self.error == error
    }

    /// Whether the same request may succeed soon: the node is overloaded, or the outcome is not known yet.
    pub fn is_temporary(&self) -> bool {
        matches!(self.status, 429 | 503 | 504)
            && !self.is("TOO_MANY_UNPAID")
            && !self.is("TOO_MANY_INVITATIONS")
            && !self.is("VOUCHER_TRIES_MAX")
    }

    /// A member that is a text.
    pub fn text(&self, member: &str) -> Option<&str> {
        self.members.get(member)?.as_str()
    }

    /// A member that is a time.
    pub fn time(&self, member: &str) -> Option<Timestamp> {
        text::parse_time(self.members.get(member)?.as_str()?)
    }

    /// A member that counts something.
    pub fn count(&self, member: &str) -> Option<u64> {
        self.members.get(member)?.as_u64()
    }

    fn unreadable() -> Self {
        Self {
            status: 500,
            error: "INTERNAL".to_owned(),
            ..Self::default()
        }
    }
}

#[derive(Clone)]
pub struct ApiClient(Router);

impl ApiClient {
    pub fn new(api: Router) -> Self {
        Self(api)
    }

    pub async fn get<T: DeserializeOwned>(
        &self,
        caller: &Caller,
        path: &str,
    ) -> Result<T, Refusal> {
        json(&self.bytes(caller, path).await?)
    }

    /// The body of an answer that is not JSON, or is passed on as it is.
    pub async fn bytes(&self, caller: &Caller, path: &str) -> Result<Bytes, Refusal> {
        self.send(request(Method::GET, caller, path, Body::empty()))
            .await
    }

    /// An answer that is passed on while it arrives.
    pub async fn open(&self, caller: &Caller, path: &str) -> Result<Response, Refusal> {
        let answer = self.forward(request(Method::GET, caller, path, Body::empty()));
        let answer = answer.await;
        match answer.status().is_success() {
            true => Ok(answer),
            false => Err(refusal(answer.into_body()).await),
        }
    }

    /// `key` is the `Idempotency-Key`: a repetition with the same key returns the first outcome. Without one it is empty.
    pub async fn post<T: DeserializeOwned>(
        &self,
        caller: &Caller,
        path: &str,
        key: &str,
        body: &Value,
    ) -> Result<T, Refusal> {
        let body = match body {
            Value::Null => Body::empty(),
            _ => Body::from(body.to_string()),
        };
        let mut request = request(Method::POST, caller, path, body);
        let headers = request.headers_mut();
        let json_type = HeaderValue::from_static("application/json");
        headers.insert(header::CONTENT_TYPE, json_type);
        if !key.is_empty()
            && let Ok(key) = HeaderValue::from_str(key)
        {
            headers.insert("idempotency-key", key);
        }
        json(&self.send(request).await?)
    }

    /// Changes something. Repeating it changes nothing more.
    pub async fn patch<T: DeserializeOwned>(
        &self,
        caller: &Caller,
        path: &str,
        body: &Value,
    ) -> Result<T, Refusal> {
        let mut request = request(Method::PATCH, caller, path, Body::from(body.to_string()));
        let json_type = HeaderValue::from_static("application/json");
        request
            .headers_mut()
            .insert(header::CONTENT_TYPE, json_type);
        json(&self.send(request).await?)
    }

    /// Sends a file.
    pub async fn upload<T: DeserializeOwned>(
        &self,
        caller: &Caller,
        path: &str,
        file: Bytes,
    ) -> Result<T, Refusal> {
        let request = request(Method::POST, caller, path, Body::from(file));
        json(&self.send(request).await?)
    }

    pub async fn delete(&self, caller: &Caller, path: &str) -> Result<(), Refusal> {
        let request = request(Method::DELETE, caller, path, Body::empty());
        self.send(request).await.map(|_| ())
    }

    /// Answers a request of the visitor that belongs to the API.
    pub async fn forward(&self, request: Request) -> Response {
        match self.0.clone().oneshot(request).await {
            Ok(response) => response,
            Err(impossible) => match impossible {},
        }
    }

    async fn send(&self, request: Request) -> Result<Bytes, Refusal> {
        let (parts, body) = self.forward(request).await.into_parts();
        if !parts.status.is_success() {
            return Err(refusal(body).await);
        }
        let body = body.collect().await.map_err(|_| Refusal::unreadable())?;
        Ok(body.to_bytes())
    }
}

async fn refusal(body: Body) -> Refusal {
    let bytes = body.collect().await.map(|body| body.to_bytes());
    let refusal = bytes.map(|bytes| serde_json::from_slice(&bytes));
    match refusal {
        Ok(Ok(refusal)) => refusal,
        _ => Refusal::unreadable(),
    }
}

fn request(method: Method, caller: &Caller, path: &str, body: Body) -> Request {
    let mut request = Request::new(body);
    *request.method_mut() = method;
    // Ids in paths come from requests that the router has matched, or from `path_segment`.
    *request.uri_mut() = path.parse().unwrap_or_default();
    *request.headers_mut() = caller.headers.clone();
    if let Some(token) = &caller.token
        && let Ok(value) = HeaderValue::from_str(&format!("Bearer {token}"))
    {
        request.headers_mut().insert(header::AUTHORIZATION, value);
    }
    if let Some(peer) = caller.peer {
        request.extensions_mut().insert(peer);
    }
    request
}

fn json<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, Refusal> {
    // Status 204 has no body.
    let text = if bytes.is_empty() { b"null" } else { bytes };
    serde_json::from_slice(text).map_err(|error| {
        tracing::error!(%error, "a page cannot read an answer of the API");
        Refusal::unreadable()
    })
}
