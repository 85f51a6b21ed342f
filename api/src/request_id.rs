//! Request ids: every request has one in its log lines, in the response's header and in problem documents.

use std::sync::atomic::{AtomicU64, Ordering};

use catalogue::backend::SaleBackend;
use http::{HeaderMap, HeaderName, HeaderValue};

/// Header of requests and responses.
pub const HEADER: HeaderName = HeaderName::from_static("x-request-id");

/// Counts from a random start, so that the ids of two nodes do not collide in one log.
pub struct RequestIds {
    next: AtomicU64,
}

impl RequestIds {
    pub fn new(backend: &dyn SaleBackend) -> Self {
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
    /// one. The setup's id is reserved, because it names the shop's owner in the audit log.
    pub fn of(&self, headers: &HeaderMap) -> HeaderValue {
        let is_valid = |id: &&HeaderValue| {
            let is_allowed = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
            **id != catalogue::SETUP_ACTOR && (1..=64).contains(&id.len()) && id.as_bytes().iter().all(is_allowed)
        };
        if let Some(chosen) = headers.get(HEADER).filter(is_valid) {
            return chosen.clone();
        }
        let number = self.next();
        let digit = |at: usize| b"0123456789abcdef"[(number >> (60 - 4 * at)) as usize % 16];
        HeaderValue::from_bytes(&std::array::from_fn::<u8, 16, _>(digit)).expect("digits")
    }
}

/// The text of an id from [`RequestIds::of`].
pub fn text(id: &HeaderValue) -> &str {
    id.to_str().expect("ids are ASCII")
}
