//! The model's responses to `PaymentGateway` calls, for providers that run in the caller's process. A repeated call
//! changes nothing.

use ledger::payments::{ActionUrl, PaymentStep};

use super::{Payment, Refund, RefundRequest};
use crate::{GatewayAnswer, PaymentCall, ProviderPayment, ProviderRefund, ProviderState};

/// Returns the initial state of a payment that is made with one of the test payment methods. Returns `None` if the
/// method is not a test method.
pub fn first_state_of(method: &str) -> Option<ProviderState> {
    match method {
        "pm_decline" => Some(ProviderState::Declined),
        "pm_3ds" => Some(ProviderState::AwaitingBuyer),
        "pm_slow" => Some(ProviderState::Processing),
        _ => None,
    }
}

/// Returns the id of the payment that a call is about. The id is derived from the authorization's idempotency key. One
/// key therefore creates only one payment, and a caller that does not know the id can cancel the payment by its key.
pub fn payment_id(call: &PaymentCall) -> String {
    if call.reference.is_empty() {
        format!("pay_{}", call.key)
    } else {
        call.reference.to_string()
    }
}

impl<'a> RefundRequest<'a> {
    pub fn of(call: &'a PaymentCall) -> Self {
        Self {
            key: &call.key,
            amount: call.amount.is_positive().then_some(call.amount.0),
            claim: &call.claim,
            now_ms: call.now.0,
        }
    }
}

impl Payment {
    /// The payment as a look-up at the provider returns it.
    pub fn describe(&self) -> ProviderPayment {
        let waits = self.status == ProviderState::AwaitingBuyer;
        ProviderPayment {
            action: waits.then(|| ActionUrl(format!("https://bank.test/{}", self.id))),
            bounce: self.bounce.clone(),
            ..ProviderPayment::new(self.id.as_str(), self.status)
        }
    }

    /// Whether a call is a refund of this captured payment whose idempotency key has not made a refund yet.
    pub fn is_new_refund(&self, step: PaymentStep, call: &PaymentCall) -> bool {
        step == PaymentStep::Refund
            && self.status == ProviderState::Captured
            && self.refund_with_key(&call.key).is_none()
    }

    /// Adds to the answer to a refund call the refund that its key has made, if there is one. The refund's state then
    /// decides the answer.
    pub fn with_record(&self, call: &PaymentCall, answer: GatewayAnswer) -> (GatewayAnswer, Option<ProviderRefund>) {
        match self.refund_with_key(&call.key).map(Refund::describe) {
            Some(refund) => (refund.answer(&self.id.as_str().into()), Some(refund)),
            None => (answer, None),
        }
    }

    /// Applies a capture, cancellation or refund to this simulated payment, and returns the provider's response. If
    /// `step` is an authorization, nothing changes and the response reports the payment's present state, because
    /// [`Payment::new`] has already handled the authorization.
    pub fn carry_out(&mut self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        use ProviderState::{Cancelled, Captured, Declined, Refunded};
        let refused = |reason: String| GatewayAnswer::Refused { reason };
        let is_done = match step {
            PaymentStep::Authorize => return self.describe().answer_to(step),
            PaymentStep::Capture => self.capture() || self.status == Captured,
            PaymentStep::Cancel => self.cancel() || matches!(self.status, Cancelled | Declined),
            PaymentStep::Refund => match self.refund_with_key(&call.key) {
                Some(refund) => return refund.describe().answer(&self.id.as_str().into()),
                // A call for all that is left has nothing more to do.
                None if call.amount.is_zero() && self.status == Refunded => true,
                None => match self.refund(RefundRequest::of(call)) {
                    Ok(_) => true,
                    Err(refusal) => return refused(refusal.code().to_owned()),
                },
            },
        };
        let reference = self.id.as_str().into();
        if is_done {
            GatewayAnswer::Done { reference }
        } else {
            refused(format!("{:?}", self.status))
        }
    }
}
