//! Money at the provider that no payment attempt accounts for.
//!
//! A provider may report an authorization or a capture long after the order was closed and forgotten, or after the
//! order id was used for another order. Such a payment becomes an attempt of its own, which is only cancelled or
//! refunded (P4). Its kind is [`PaymentKind::Unclaimed`], so that it cannot be mistaken for an attempt that a
//! buyer started.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::rare_fields::RareFields;
use super::{PaymentRef, PaymentResult, PaymentStep};
use crate::Money;
use crate::command::CloseReason;
use crate::ids::*;
use crate::outcome::{Acceptance, OrderPhase, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Schedules the return of a payment that belongs to no known order. The payment worker looks the payment up first,
    /// because the report may be wrong, and then cancels it. If it cannot be cancelled, it was captured, and is
    /// refunded.
    pub(crate) fn return_unclaimed(
        &mut self,
        order: OrderId,
        opened_s: u32,
        reference: &PaymentRef,
        now: Timestamp,
    ) -> Outcome {
        let known = |attempt| self.payments.get(AttemptKey { order, attempt });
        let mut numbers = PaymentKind::Unclaimed.assignable_numbers();
        let usable = numbers.find(|number| match known(*number) {
            Some(known) => known.reference == *reference,
            None => true,
        });
        let number = usable.ok_or(Rejection::Overloaded)?;
        if known(number).is_none() {
            probes::reached(probes::Mark::UnclaimedPayment);
            let attempt = Attempt {
                number,
                amount: Money::ZERO,
                currency: *b"XXX",
                rare: RareFields::default(),
                reference: reference.clone(),
                state: AttemptState::Cancelling,
                unknown: true,
                captured: false,
                since: now,
                opened_s: opened_s.into(),
            };
            self.payments.insert(order, attempt);
        }
        Ok(unclaimed_acceptance())
    }

    /// Records the payment provider's answer to the cancellation or refund of an unclaimed payment. An unclaimed
    /// payment is money at the provider that no order expects, so the answer changes no order.
    pub(super) fn record_unclaimed(
        &mut self,
        key: AttemptKey,
        step: PaymentStep,
        result: &PaymentResult,
        now: Timestamp,
    ) -> Outcome {
        let effect = self.payments.change(key, |attempt| {
            let effect = attempt.apply_answer(step, result, false, now);
            // The payment exists and cannot be cancelled, so its money is refunded, whatever the provider answers.
            attempt.captured |= attempt.state == AttemptState::Refunding;
            effect
        });
        effect.flatten().ok_or(Rejection::PaymentStale)?;
        // A return can fail weeks later, and a provider's lists can still show the payment.
        if self.version < version::REFUND_FACTS {
            self.payments.remove_settled(key);
        }
        Ok(unclaimed_acceptance())
    }
}

/// The result that a payment command returns if the ledger has no order for the payment. The result reports the order
/// as closed, with a cancelled payment.
pub(super) fn unclaimed_acceptance() -> Acceptance {
    Acceptance::Payment {
        phase: OrderPhase::Closed(CloseReason::PaymentCancelled),
    }
}
