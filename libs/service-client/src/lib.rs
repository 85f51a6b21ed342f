//! HTTP client of nodes and commands. Nodes call payment and identity providers, CAPTCHA, the randomness beacon, the
//! trace collector, Apple's push service and the receivers of webhooks. Commands call nodes and shops.
//!
//! It adds TLS, a deadline and limits to hyper's connection pool. It follows no redirects, uses a proxy only after
//! [`use_proxy_variables`], and repeats a request that may have been sent only if the caller says that this is safe. It
//! uses real sockets, so crates depend on it under `cfg(not(madsim))`.

mod address_filter;
mod client;
mod connector;
mod proxy;
mod trust;

pub use address_filter::AddressFilter;
pub use client::{Client, Limits};
pub use connector::Tls;
pub use proxy::use_proxy_variables;
pub use trust::{NO_AUTHORITIES, has_authorities, system_trust};

/// Name and value of a header.
pub type Header<'a> = (&'a str, &'a str);

/// The header of a body `name=value&name=value`, escaped.
pub const FORM: Header<'static> = ("Content-Type", "application/x-www-form-urlencoded");

/// A request. It borrows its parts, so that a caller can send it again.
#[derive(Clone, Copy)]
pub struct Request<'a> {
    pub method: &'a str,
    /// Path and query, already escaped.
    pub path: &'a str,
    pub headers: &'a [Header<'a>],
    /// JSON, unless `headers` has a `Content-Type`; or empty.
    pub body: &'a [u8],
}

impl<'a> Request<'a> {
    pub fn get(path: &'a str) -> Self {
        Self {
            method: "GET",
            ..Self::post(path, b"")
        }
    }

    pub fn post(path: &'a str, body: &'a [u8]) -> Self {
        Self {
            method: "POST",
            path,
            headers: &[],
            body,
        }
    }

    #[must_use]
    pub fn with_headers(self, headers: &'a [Header<'a>]) -> Self {
        Self { headers, ..self }
    }
}

/// A complete answer.
#[derive(Clone, Debug)]
pub struct Answer {
    pub status: u16,
    pub headers: http::HeaderMap,
    pub body: Vec<u8>,
}

/// An answer without its body.
#[derive(Clone, Debug)]
pub struct Head {
    pub status: u16,
    pub retry_after: Option<String>,
}

/// The reason why there is no answer.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// Not sent: the method, the path or a header has characters that HTTP does not allow there.
    #[error("the request is not valid HTTP: {0}")]
    InvalidRequest(#[from] http::Error),
    /// Not sent: name resolution, TCP, the proxy or the TLS handshake failed.
    #[error("cannot connect to {address}: {reason}")]
    Connect { address: String, reason: String },
    /// Not sent: see [`Client::with_filter`].
    #[error("no address of the host is allowed")]
    AddressRefused,
    #[error("no answer before the deadline")]
    Deadline,
    /// The connection was closed or failed before the end of the answer.
    #[error("the connection broke: {reason}")]
    Broken { reason: String },
    #[error("the answer is not valid HTTP: {reason}")]
    Malformed { reason: String },
    #[error("the answer is larger than {max} bytes")]
    TooLarge { max: usize },
}

impl Error {
    /// Whether the request certainly did not reach the server. Otherwise its outcome is unknown.
    pub fn is_unsent(&self) -> bool {
        matches!(
            self,
            Self::InvalidRequest(_) | Self::Connect { .. } | Self::AddressRefused
        )
    }
}

#[cfg(test)]
mod tests;
