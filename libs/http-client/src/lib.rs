//! A small keep-alive HTTP/1.1 client with deadlines and mutual TLS.
//!
//! It is used by tests, and by the load generator, which runs on the servers' machine and takes its CPU time from them.
//! That is why it is not a library such as `reqwest`: a request costs one buffered write, one parse (`httparse`) and no
//! allocation. It supports `Content-Length` and chunked bodies, and no host names, proxies or redirects. Nodes and
//! commands use `service-client`.

mod connection;
mod pool;
mod response;
mod target;

pub use connection::Connection;
pub use pool::{Answer, Pool};
pub use response::Reply;
pub use target::Target;

use std::io;

/// A request.
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    pub method: &'a str,
    /// Path and query, already escaped.
    pub path: &'a str,
    /// Further header lines, each ending in CRLF. A caller can render them once for many requests.
    pub headers: &'a str,
    /// JSON, unless `headers` begins with [`FORM`]; or empty.
    pub body: &'a [u8],
}

/// The header line of a body `name=value&name=value`, escaped.
pub const FORM: &str = "Content-Type: application/x-www-form-urlencoded\r\n";

impl<'a> Request<'a> {
    pub fn get(path: &'a str) -> Self {
        Self {
            method: "GET",
            path,
            headers: "",
            body: b"",
        }
    }

    pub fn post(path: &'a str, body: &'a [u8]) -> Self {
        Self {
            method: "POST",
            path,
            headers: "",
            body,
        }
    }

    pub fn with_headers(self, headers: &'a str) -> Self {
        Self { headers, ..self }
    }
}

/// The `Authorization` header line of a bearer token.
pub fn bearer(token: &str) -> String {
    format!("Authorization: Bearer {token}\r\n")
}

/// The reason why there is no answer.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The request was not sent.
    #[error("cannot connect to {address}: {source}")]
    Connect { address: String, source: io::Error },
    #[error("no answer before the deadline")]
    Deadline,
    #[error("the connection broke: {source}")]
    Broken { source: io::Error },
    #[error("the connection was closed before the whole answer came")]
    Closed,
    #[error("the answer is not valid HTTP: {what}")]
    Malformed { what: &'static str },
    #[error("the answer is larger than {max} bytes")]
    TooLarge { max: usize },
}

impl Error {
    /// Whether the request certainly did not reach the server. Otherwise its outcome is unknown.
    pub fn is_unsent(&self) -> bool {
        matches!(self, Self::Connect { .. })
    }
}

#[cfg(test)]
mod tests;
