//! Handling of a provider's events about the return of a payment that has bought no tickets, such as a second payment
//! on the same page.
//!
//! Usher cancels or refunds such a payment in full, and no order could owe it. So the event is the result of a call,
//! and a return that has failed is requested again. The provider refuses that request if the buyer has the money by
//! then.

use std::time::Duration;

use ledger::payments::{AttemptState as State, PaymentStep};

use super::scope::{Call, Scope};
use super::{REPETITION_PERIOD, Resolution};
use crate::refund_failure::reason_of_text;
use crate::{EventKind as Kind, Notice, Refusal};

impl Scope<'_> {
    /// Finds the call whose result the event reports, if its payment has bought no tickets.
    pub(super) fn call_without_sale(&self) -> Option<Call> {
        match self.hinted {
            Some(call) if call.step == PaymentStep::Cancel => return Some(call),
            _ if self.is_sold() => return None,
            Some(call) if call.step == PaymentStep::Refund => return Some(call),
            _ => {}
        }
        if let Kind::Refunded { is_reversal, .. } | Kind::RefundRefused { is_reversal, .. } = self.event.kind
            && !is_reversal
        {
            return None;
        }
        let payment = self.payment?;
        match payment.state {
            State::Cancelling | State::Cancelled => Some(self.call(PaymentStep::Cancel)),
            State::Refunding | State::RefundAccepted | State::RefundFailed | State::Refunded => Some(Call {
                failures: payment.rare.refund().map_or(0, |it| it.failures),
                ..self.call(PaymentStep::Refund)
            }),
            _ => None,
        }
    }

    pub(super) fn result_without_sale(&self, call: Call) -> Resolution {
        let (event, done) = (self.event, self.result(call, None));
        let age = Duration::from_millis(self.now.since_ms(event.at()));
        Resolution::Notices(match (event.kind, call.step) {
            (Kind::Cancelled | Kind::Refunded { .. }, _) => vec![done],
            (Kind::RefundRefused { refusal, .. }, PaymentStep::Cancel) => {
                let failure = (refusal == Refusal::Other).then(|| event.reason.clone());
                vec![self.result(call, failure)]
            }
            (
                Kind::RefundRefused {
                    refusal: Refusal::Refunded,
                    ..
                },
                _,
            ) => vec![done],
            (Kind::RefundFailed { is_final: false }, _) if age < REPETITION_PERIOD => {
                return Resolution::AwaitsRepetition;
            }
            (_, PaymentStep::Cancel) => match self.payment.map(|it| it.state) {
                // The failure can arrive before the result of the cancellation, which has refunded the payment.
                Some(State::Cancelling | State::Cancelled) => {
                    vec![done, self.failed_return(self.call(PaymentStep::Refund))]
                }
                Some(_) => Vec::new(),
                None => vec![event.alarm("is about a payment that the ledger no longer has")],
            },
            _ => vec![self.failed_return(call)],
        })
    }

    fn failed_return(&self, call: Call) -> Notice {
        self.result(call, Some(reason_of_text(&self.event.reason)))
    }
}
