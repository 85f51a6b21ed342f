//! The middleware that binds an `Idempotency-Key` to its first request, and refuses another request with the same key (ADR 0085).
//!
//! A key belongs to one caller and one path. It is bound in the catalogue before the handler runs, so all nodes agree, and released
//! if the handler refuses the request, so that the corrected request can use it. Responses are not stored: handlers repeat safely.

use api_types::problem::Problem;
use catalogue::CatalogueRejection;

use crate::rejections;

/// The source of the id of what a request creates; `None` without an `Idempotency-Key`.
///
/// It covers caller, key and content, so another caller, or another body after the binding has expired, creates something else.
/// Below [`version::IDEMPOTENCY_KEYS`] it is the key itself, as on nodes of earlier releases.
#[derive(Clone)]
pub struct RequestKey(pub Option<String>);

pub fn reused() -> Problem {
    rejections::catalogue(CatalogueRejection::IdempotencyKeyReused)
}
