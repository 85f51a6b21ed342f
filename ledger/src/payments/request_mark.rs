//! Recognition of a repeated pay request whose attempt was declined.
//!
//! The attempt's stored method ends with a digest of the request. It is never sent to the provider.

use super::attempt::AttemptState;
use crate::ids::OrderId;
use crate::state::Ledger;
use crate::version;

/// A buyer's token or proof has no space, so it cannot imitate this.
const SEPARATOR: &str = " request ";
/// Hexadecimal digits of the digest.
const DIGITS: usize = 16;

/// The method for [`Command::StartPayment`](crate::Command::StartPayment) of a request with an idempotency key. It
/// needs [`version::PAY_REQUESTS`].
pub fn method_of_request(method: &str, digest: u64) -> String {
    format!("{method}{SEPARATOR}{digest:0DIGITS$x}")
}

/// Splits a method before the mark of [`method_of_request`]. The second part is empty without one.
pub(super) fn split_mark(method: &str) -> (&str, &str) {
    let at = method.rfind(SEPARATOR);
    let at = at.filter(|at| at + SEPARATOR.len() + DIGITS == method.len());
    method.split_at(at.unwrap_or(method.len()))
}

impl Ledger {
    /// Whether an attempt of the order was declined that the same request has begun.
    pub(super) fn was_declined(&self, order: OrderId, method: &str) -> bool {
        let (_, mark) = split_mark(method);
        let count = self.orders.get(&order).map_or(0, |it| it.attempts);
        let mut attempts = (1..=count).filter_map(|it| self.attempt(order, it));
        self.version >= version::PAY_REQUESTS
            && !mark.is_empty()
            && attempts.any(|it| it.state == AttemptState::Declined && it.rare.method().ends_with(mark))
    }
}
