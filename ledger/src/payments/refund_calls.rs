//! The provider's ids of Usher's refunds.
//!
//! A provider that reports results by webhook may state nothing but its own id of a refund. Without that id, a refund of Usher would
//! count a second time as one that a person has made in the provider's dashboard.

use super::attempt::{Attempt, AttemptKey};
use super::reference::RefundCall;
use crate::ids::OrderId;
use crate::limits::{PROVIDER_REFERENCE_BYTES_MAX, REFUND_CALLS_PER_ORDER_MAX};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The recorded calls for refunds of an order, oldest first.
    pub fn refund_calls_of(&self, order: OrderId) -> &[RefundCall] {
        self.refund_calls.get(&order).map_or(&[], Vec::as_slice)
    }

    /// Handles [`Command::RecordRefundCall`](crate::Command::RecordRefundCall).
    ///
    /// # Errors
    /// `PaymentStale` if the id is known, or if no paid order has such a refund.
    pub(crate) fn record_refund_call(&mut self, order: OrderId, call: &RefundCall) -> Outcome {
        if self.version < version::REFUND_CALLS {
            return Err(Rejection::VersionOld);
        }
        let key = AttemptKey {
            order,
            attempt: call.attempt,
        };
        let was_called = |it: &Attempt| it.is_returned() && it.refund_failures() >= call.failures;
        let known = self.refund_calls_of(order);
        if self.paid_order(order).is_err()
            || !self.payments.get(key).is_some_and(was_called)
            || known.iter().any(|it| it.id == call.id)
        {
            return Err(Rejection::PaymentStale);
        }
        if call.id.len() > PROVIDER_REFERENCE_BYTES_MAX {
            return Err(Rejection::TextTooLong);
        }
        if known.len() >= REFUND_CALLS_PER_ORDER_MAX {
            return Err(Rejection::PaymentAttemptsMax);
        }
        let acceptance = self.payment_acceptance(order)?;
        self.refund_calls
            .entry(order)
            .or_default()
            .push(call.clone());
        Ok(acceptance)
    }
}
