//! Request ids: every request has one in its log lines, in the response's header and in problem documents.

use std::sync::atomic::{AtomicU64, Ordering};

use catalogue::backend::Backend;
use http::HeaderMap;

/// Header of requests and responses.
pub const HEADER: &str = "x-request-id";

/// Counts from a random start, so that the ids of two nodes do not collide in one log.
pub struct RequestIds {
    next: AtomicU64,
}

impl RequestIds {
    pub fn new(backend: &dyn Backend) -> Self {
        let mut bytes = [0; 8];
        backend.entropy(&mut bytes);
        Self {
            next: AtomicU64::new(u64::from_be_bytes(bytes)),
        }
    }

    /// A number that no other call on this node returns.
    pub fn next(&self) -> u64 {
        self.next.fetch_add(1, Ordering::Relaxed)
    }

    /// The id that the client has chosen, if it is 1 to 64 letters, digits, `-`, `_` or `.`; otherwise a new
    /// one.
    pub fn of(&self, headers: &HeaderMap) -> String {
        let chosen = headers.get(HEADER).and_then(|value| value.to_str().ok());
        let is_valid = |text: &&str| {
            (1..=64).contains(&text.len())
                && text
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
        };
        match chosen.filter(is_valid) {
            Some(text) => text.to_owned(),
            None => format!("{:016x}", self.next()),
        }
    }
}
