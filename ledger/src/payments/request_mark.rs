//! Recognition of a repeated pay request whose attempt was declined.
//!
//! The attempt's stored method ends with a digest of the request. It is never sent to the provider.

/// A buyer's token or proof has no space, so it cannot imitate this.
const SEPARATOR: &str = " request ";
/// Hexadecimal digits of the digest.
const DIGITS: usize = 16;

/// The method for [`Command::StartPayment`](crate::Command::StartPayment) of a request with an idempotency key. It
/// needs [`PAY_REQUESTS`](crate::version::PAY_REQUESTS).
pub fn method_of_request(method: &str, digest: u64) -> String {
    format!("{method}{SEPARATOR}{digest:0DIGITS$x}")
}

/// Splits a method before the mark of [`method_of_request`]. The second part is empty without one.
pub(super) fn split_mark(method: &str) -> (&str, &str) {
    let at = method.rfind(SEPARATOR);
    let at = at.filter(|at| at + SEPARATOR.len() + DIGITS == method.len());
    method.split_at(at.unwrap_or(method.len()))
}
