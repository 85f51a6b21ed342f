//! The typed client of the public HTTP API.
//!
//! A function of [`calls`] returns a [`Call`]: a request, together with the type of its answer. The client does no I/O.
//! The pages send the request to the router in their own process, the load generator over a socket, and both give the
//! response to [`Call::answer`].

pub mod calls;
mod refusal;

use std::marker::PhantomData;

use bytes::Bytes;
use http::{HeaderMap, HeaderName, HeaderValue, Method, Request, StatusCode, header};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub use self::refusal::Refusal;

/// Everything but the unreserved characters of RFC 3986.
const SEGMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

/// The query type of routes without query parameters.
pub enum NoQuery {}

/// A request whose answer is a `T` and whose query parameters are a `Q`.
#[must_use]
pub struct Call<T, Q = NoQuery> {
    method: Method,
    /// With the query.
    target: String,
    headers: HeaderMap,
    body: Bytes,
    read: Read<T>,
    query: PhantomData<fn(Q)>,
}

type Read<T> = fn(&Bytes) -> Result<T, serde_json::Error>;

impl<T, Q> Call<T, Q> {
    fn new(method: Method, target: String, read: Read<T>) -> Self {
        Self {
            method,
            target,
            headers: HeaderMap::new(),
            body: Bytes::new(),
            read,
            query: PhantomData,
        }
    }

    fn json<B: Serialize>(mut self, body: &B) -> Self {
        let json = HeaderValue::from_static("application/json");
        self.headers.insert(header::CONTENT_TYPE, json);
        let body = serde_json::to_vec(body).expect("requests have only text keys");
        self.bytes(body.into())
    }

    fn bytes(self, body: Bytes) -> Self {
        Self { body, ..self }
    }

    /// Sets the query parameters.
    pub fn query(self, query: &Q) -> Call<T>
    where
        Q: Serialize,
    {
        let query = serde_urlencoded::to_string(query).expect("queries are flat");
        let target = if query.is_empty() {
            self.target
        } else {
            format!("{}?{query}", self.target)
        };
        Call {
            headers: self.headers,
            body: self.body,
            ..Call::new(self.method, target, self.read)
        }
    }

    /// Sets the `Idempotency-Key`: a repetition with the same key returns the first outcome.
    pub fn key(self, key: &str) -> Self {
        self.header("idempotency-key", key)
    }

    /// Sets the bearer token.
    pub fn token(self, token: &str) -> Self {
        self.header("authorization", &format!("Bearer {token}"))
    }

    /// Sets a header. A value that is empty, or that a header cannot hold, is left out.
    pub fn header(mut self, name: &'static str, value: &str) -> Self {
        if let Ok(value) = HeaderValue::from_str(value)
            && !value.is_empty()
        {
            self.headers.insert(HeaderName::from_static(name), value);
        }
        self
    }

    /// The same request with another type of answer, for routes whose answer depends on the query.
    pub fn answered_with<U: DeserializeOwned>(self) -> Call<U, Q> {
        self.read_by(read_json)
    }

    /// The same request with the body of its answer unparsed.
    pub fn unparsed(self) -> Call<Bytes, Q> {
        self.read_by(|bytes| Ok(bytes.clone()))
    }

    fn read_by<U>(self, read: Read<U>) -> Call<U, Q> {
        Call {
            headers: self.headers,
            body: self.body,
            ..Call::new(self.method, self.target, read)
        }
    }

    pub fn method(&self) -> &Method {
        &self.method
    }

    pub fn body(&self) -> &Bytes {
        &self.body
    }

    /// Path and query, for links and for scripts that call the route themselves.
    pub fn target(&self) -> &str {
        &self.target
    }

    pub fn request(&self) -> Request<Bytes> {
        let mut request = Request::new(self.body.clone());
        *request.method_mut() = self.method.clone();
        // Only a target above 64 kB is no URI. The server refuses the root path in its place.
        *request.uri_mut() = self.target.parse().unwrap_or_default();
        *request.headers_mut() = self.headers.clone();
        request
    }

    /// Reads the response to [`Self::request`].
    ///
    /// # Errors
    /// The server's refusal, or [`Refusal::unreadable`] if the body is not what the route declares.
    pub fn answer(&self, status: StatusCode, body: &Bytes) -> Result<T, Refusal> {
        if status.is_success() {
            (self.read)(body).map_err(Refusal::unreadable)
        } else {
            Err(Refusal::read(body))
        }
    }
}

/// Replaces the parameters in braces. A value stays within its segment, whatever it contains.
fn fill_path(template: &str, values: &[&str]) -> String {
    let mut values = values.iter();
    let mut path = String::with_capacity(template.len() + 36 * values.len());
    for segment in template.split('/').skip(1) {
        path.push('/');
        if segment.starts_with('{') {
            let value = values.next().expect("the table names every parameter");
            path.extend(utf8_percent_encode(value, SEGMENT));
        } else {
            path.push_str(segment);
        }
    }
    path
}

fn read_json<T: DeserializeOwned>(bytes: &Bytes) -> Result<T, serde_json::Error> {
    // Status 204 has no body.
    serde_json::from_slice(if bytes.is_empty() { b"null" } else { bytes })
}
