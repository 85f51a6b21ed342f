//! The model's answers to calls of the port, for providers that run in the caller's process. A repeated call changes nothing.

use ledger::payments::{ActionUrl, PaymentStep};

use super::{Payment, RefundRefusal};
use crate::{GatewayAnswer, PaymentCall, ProviderPayment, ProviderState};

/// The state in which a payment with a test method begins; `None` for other methods.
pub fn first_state_of(method: &str) -> Option<ProviderState> {
    match method {
        "pm_decline" => Some(ProviderState::Declined),
        "pm_3ds" => Some(ProviderState::AwaitingBuyer),
        "pm_slow" => Some(ProviderState::Processing),
        _ => None,
    }
}

/// The id of a call's payment. It follows from the key of the authorization, so one key makes one payment, and a caller that does
/// not know the id can cancel by the key.
pub fn payment_id(call: &PaymentCall) -> String {
    match call.reference.is_empty() {
        true => format!("pay_{}", call.key),
        false => call.reference.clone(),
    }
}

impl Payment {
    /// The result of a look-up.
    pub fn describe(&self) -> ProviderPayment {
        let waits = self.status == ProviderState::AwaitingBuyer;
        ProviderPayment {
            action: waits.then(|| ActionUrl(format!("https://bank.test/{}", self.id))),
            bounce: self.bounce.clone(),
            ..ProviderPayment::new(&self.id, self.status)
        }
    }

    /// Whether a call would refund money, because its key has not done so before.
    pub fn is_new_refund(&self, step: PaymentStep, call: &PaymentCall) -> bool {
        step == PaymentStep::Refund
            && self.status == ProviderState::Captured
            && !self.refund_keys.contains(&call.key)
    }

    /// The amount that a call refunds, in minor units; `None`: everything that is left.
    pub fn part_of(&self, call: &PaymentCall) -> Option<u64> {
        Some(call.amount).filter(|amount| (1..self.unrefunded()).contains(amount))
    }

    /// Carries out a call. For an authorization it only answers: [`Payment::new`] has carried that out.
    pub fn carry_out(&mut self, step: PaymentStep, call: &PaymentCall) -> GatewayAnswer {
        use ProviderState::{Cancelled, Captured, Declined, Refunded};
        let refused = |reason: String| GatewayAnswer::Refused { reason };
        let is_done = match step {
            PaymentStep::Authorize => return self.describe().answer_to(step),
            PaymentStep::Capture => self.capture() || self.status == Captured,
            PaymentStep::Cancel => self.cancel() || matches!(self.status, Cancelled | Declined),
            PaymentStep::Refund if self.is_new_refund(step, call) => {
                match self.refund(&call.key, self.part_of(call)) {
                    Err(RefundRefusal::Final(reason)) => return refused(reason.to_owned()),
                    result => result.is_ok(),
                }
            }
            PaymentStep::Refund => matches!(self.status, Captured | Refunded),
        };
        let reference = self.id.clone();
        match is_done {
            true => GatewayAnswer::Done { reference },
            false => refused(format!("{:?}", self.status)),
        }
    }
}
