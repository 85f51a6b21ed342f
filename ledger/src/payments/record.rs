//! Recording of the payment provider's answers, and their effect on the order.

use probes::planted;

use super::attempt::{Attempt, AttemptKey, AttemptState, OrderEffect};
use super::kind::PaymentKind;
use super::unclaimed::unclaimed_acceptance;
use super::{PaymentDue, PaymentResult, PaymentStep};
use crate::Money;
use crate::change::Change;
use crate::command::CloseReason;
use crate::ids::*;
use crate::limits::*;
use crate::orders::{Order, OrderState};
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// Pending calls to the payment provider, oldest first, at most `limit`.
    pub fn payments_due(&self, limit: usize) -> Vec<PaymentDue> {
        self.payments_due_of(limit, |_, _, _| true)
    }

    /// The pending calls to the payment provider for which `wanted(order, step, attempt)` returns `true`, oldest first,
    /// at most `limit`.
    pub fn payments_due_of(
        &self,
        limit: usize,
        mut wanted: impl FnMut(OrderId, PaymentStep, u8) -> bool,
    ) -> Vec<PaymentDue> {
        // The answer to an authorization can be waiting for other shards.
        let wanted = |order, step, attempt| !self.transactions.is_pending(order) && wanted(order, step, attempt);
        let limit = self.closed_since.map_or(limit, |_| 0);
        self.payments.due(wanted).take(limit).collect()
    }

    /// The pending call of one payment attempt.
    pub fn payment_due(&self, key: AttemptKey) -> Option<PaymentDue> {
        self.payments.due_of(key)
    }

    /// At most `limit` payment attempts, sorted by order and number, beginning after the key `after`.
    pub fn attempts_after(&self, after: Option<AttemptKey>, limit: usize) -> Vec<(AttemptKey, &Attempt)> {
        let all = self.payments.sorted().into_iter();
        let rest = all.filter(|(key, _)| after.is_none_or(|after| *key > after));
        rest.take(limit).collect()
    }

    /// Number of pending calls to the payment provider.
    pub fn payments_due_count(&self) -> usize {
        self.payments.pending_count()
    }

    /// Number of calls to the payment provider that are in progress at `now`. A call that has been pending for longer
    /// than `PAYMENT_CALL_MS_MAX` is not counted.
    pub fn payment_calls_under_way(&self, now: Timestamp) -> usize {
        let from = Timestamp(now.0.saturating_sub(PAYMENT_CALL_MS_MAX));
        self.payments.pending_from(from)
    }

    /// For how long the oldest call to the payment provider has been pending; 0 without one.
    pub fn oldest_payment_due_ms(&self) -> u64 {
        let since = self.payments.pending_since();
        since.map_or(0, |since| self.clock.now.since_ms(since))
    }

    /// The pending call of a payment attempt; `None` if it has none or is unknown.
    pub fn pending_payment_step(&self, order: OrderId, attempt: u8) -> Option<PaymentStep> {
        self.payments.get(AttemptKey { order, attempt })?.pending_step()
    }

    /// Whether the ledger has already recorded this successful authorization or capture, so that proposing
    /// `RecordPayment` again would have no effect.
    ///
    /// A replica that lags behind may wrongly return `false`, but never wrongly returns `true`.
    pub fn is_payment_recorded(
        &self,
        order: OrderId,
        step: PaymentStep,
        attempt: u8,
        opened_s: Option<u32>,
        result: &PaymentResult,
    ) -> bool {
        let attempt = self.payments.get(AttemptKey { order, attempt });
        attempt.is_some_and(|attempt| attempt.opened_s.fits(opened_s) && attempt.is_recorded(step, result))
    }

    /// Records the payment provider's answer about a payment.
    ///
    /// If the order is unknown, its payment may be refunded. That would be wrong for an order that is only unknown
    /// because it was archived, so the caller may first search the archive for the order.
    ///
    /// `drops` detects an outdated search. It is the number of events that the shard had archived before the search
    /// (`Ledger::drops`), or 0 if there was no search. If the shard has archived more events since, the search may have
    /// missed the order; see [`Command::RecordLatePayment`](crate::Command::RecordLatePayment).
    pub(crate) fn record_payment(
        &mut self,
        key: AttemptKey,
        opened_s: Option<u32>,
        step: PaymentStep,
        result: &PaymentResult,
        drops: u64,
        now: Timestamp,
    ) -> Outcome {
        let id = key.order;
        let told_apart = self.version >= version::PAYMENTS_TOLD_APART;
        let known = self.payments.get(key);
        let is_meant = |known: &Attempt| {
            let stated = result.reference().filter(|it| !it.is_empty());
            (!told_apart || known.opened_s.fits(opened_s))
                && (self.version < version::PAYMENT_ACCOUNTS
                    || stated.is_none_or(|it| known.may_have(it))
                    || planted!(SecondPaymentKept))
        };
        if !known.is_some_and(is_meant) {
            probes::reached(probes::Mark::AnswerOfNoAttempt);
            if let PaymentResult::Done { reference } = result
                && matches!(step, PaymentStep::Authorize | PaymentStep::Capture)
                && told_apart
                && !known.is_some_and(|known| known.opened_s.fits(opened_s) && known.may_be_mirrored_by(reference))
            {
                check_reference(reference)?;
                self.check_not_archived(id, drops)?;
                return self.return_unclaimed(id, opened_s.unwrap_or_default(), reference, now);
            }
            self.payment_acceptance(id)?;
            return Err(Rejection::PaymentStale);
        }
        // The provider's reports do not identify one of several tries of a refund. After a failure, only `RecordRefund`
        // counts, which names its try.
        if step == PaymentStep::Refund && known.is_some_and(|known| known.refund_failures() > 0) {
            return Err(Rejection::PaymentStale);
        }
        // Some methods take the money at once.
        let is_authorization_too = step == PaymentStep::Capture
            && matches!(result, PaymentResult::Done { .. })
            && known.is_some_and(Attempt::awaits_authorization)
            && self.version >= version::PAYMENT_ACCOUNTS;
        if is_authorization_too {
            let authorized = self.record_answer(key, PaymentStep::Authorize, result, now)?;
            // The capture is stale if the payment is being cancelled.
            return self.record_answer(key, step, result, now).or(Ok(authorized));
        }
        self.record_answer(key, step, result, now)
    }

    /// Applies the provider's answer to a payment attempt that the ledger has, and to the attempt's order.
    pub(super) fn record_answer(
        &mut self,
        key: AttemptKey,
        step: PaymentStep,
        result: &PaymentResult,
        now: Timestamp,
    ) -> Outcome {
        let AttemptKey { order: id, attempt } = key;
        let told_apart = self.version >= version::PAYMENTS_TOLD_APART;
        let refund_of = match step {
            PaymentStep::Refund => self.payments.get(key).map(|attempt| attempt.state),
            _ => None,
        };
        check_texts(result)?;
        self.begin_posting(id);
        if refund_of == Some(AttemptState::Refunding)
            && matches!(result, PaymentResult::Accepted { .. })
            && self.version >= version::REFUNDS_PAUSE
        {
            return self.refund_accepted(key, now);
        }
        if key.kind() == PaymentKind::Unclaimed {
            return self.record_unclaimed(key, step, result, now);
        }
        if refund_of == Some(AttemptState::Captured)
            && matches!(result, PaymentResult::Done { .. })
            && self.version >= version::REFUNDS_FOLLOWED
        {
            return self.refunded_by_provider(key, now);
        }
        let order = self.orders.get(&id);
        let is_latest = order.is_some_and(|order| order.attempts == attempt);
        let is_live = |order: &Order| {
            if self.version >= version::FAILED_PAYMENTS_DETACHED {
                order.accepts_payment_results() && !order.is_settled()
            } else {
                order.accepts_payment_results()
            }
        };
        let live = is_latest && order.is_some_and(is_live);
        if live
            && self.commit_may_ask(id)
            && let Some(mut copy) = self.payments.get(key).cloned()
            && copy.apply_answer(step, result, live, now) == Some(OrderEffect::Authorized)
        {
            self.wait_for_commit_steps(id, now)?;
        }
        let effect = self
            .payments
            .change(key, |attempt| attempt.apply_answer(step, result, live, now))
            .flatten()
            .ok_or(Rejection::PaymentStale)?;
        if step == PaymentStep::Cancel && self.version >= version::REFUNDS_PAUSE {
            // Only a captured payment cannot be cancelled, so its money is returned whatever the provider answers now.
            self.payments.change(key, |attempt| {
                attempt.captured |= attempt.state == AttemptState::Refunding;
            });
        }
        if effect == OrderEffect::Refunded {
            self.reduce_bounce(id, Money::ZERO);
        }
        if is_latest || !told_apart {
            self.apply_effect(id, effect, result, now);
        }
        let acceptance = self.payment_acceptance(id);
        if acceptance.is_err() {
            // The order is no longer remembered; only its unsettled payment was.
            self.payments.remove_settled(key);
            return Ok(unclaimed_acceptance());
        }
        acceptance
    }

    fn apply_effect(&mut self, id: OrderId, effect: OrderEffect, result: &PaymentResult, now: Timestamp) {
        match effect {
            OrderEffect::None => {}
            OrderEffect::Authorized => self.commit(id, now),
            OrderEffect::Declined => self.declined(id, result, now),
            OrderEffect::InDoubt => self.in_doubt(id),
            OrderEffect::BuyerMustAct => self.await_buyer(id, result, now),
            OrderEffect::Accepted => self.await_provider(id, now),
            OrderEffect::Cancelled => self.payment_cancelled(id, now),
            OrderEffect::CancelRefused => {
                let deadline = now.plus_ms(PAYMENT_UNKNOWN_TIMEOUT_MS);
                if let Some(order) = self.orders.get_mut(&id) {
                    order.enter(OrderState::AuthUnknown { deadline }, &mut self.due);
                }
            }
            OrderEffect::Captured => self.captured(id),
            OrderEffect::CaptureRefused => self.end_order(id, CloseReason::CaptureRefused, now),
            OrderEffect::Refunded => self.refunded(id),
        }
    }

    /// Handles a declined payment: the order returns to `Held`, or ends if its deadline has passed or no attempts are
    /// left.
    fn declined(&mut self, id: OrderId, result: &PaymentResult, now: Timestamp) {
        let Some(order) = self.orders.get(&id) else {
            return;
        };
        let reason = match result {
            PaymentResult::Refused { reason } => reason,
            _ => "",
        };
        self.checkouts.count_decline(order.event, order.buyer, reason, now);
        let declined = Change::PaymentDeclined {
            order: order.reference(),
            attempt: order.attempts,
        };
        self.feed.record(&mut self.seats.changes, declined);
        if now >= order.until || order.attempts >= PAYMENT_ATTEMPTS_MAX {
            probes::reached(probes::Mark::DeclinedForGood);
            self.end_order(id, CloseReason::Declined, now);
        } else {
            probes::reached(probes::Mark::DeclinedAndHeld);
            self.unpin_to_held(id, now);
        }
    }

    /// Marks the outcome of an order's authorization as unknown. That is not a failure: the legs stay pinned, and the
    /// deadline stays the same.
    fn in_doubt(&mut self, id: OrderId) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if let OrderState::AuthPending { deadline } = order.state() {
            probes::reached(probes::Mark::InDoubt);
            order.enter(OrderState::AuthUnknown { deadline }, &mut self.due);
            let in_doubt = Change::PaymentInDoubt {
                order: order.reference(),
                attempt: order.attempts,
            };
            self.feed.record(&mut self.seats.changes, in_doubt);
        }
    }

    /// Starts to cancel an order's payment authorization, because the payment provider has never reported its outcome.
    /// The order's seats stay pinned until the cancellation has succeeded.
    pub(crate) fn cancel_payment(&mut self, id: OrderId, now: Timestamp) {
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if self.version >= version::UNCONFIRMED_PAYMENTS_COUNTED {
            order.wait_for_provider(now);
        }
        order.enter(OrderState::Cancelling, &mut self.due);
        let key = AttemptKey {
            order: id,
            attempt: order.attempts,
        };
        self.payments
            .change(key, |attempt| attempt.enter(AttemptState::Cancelling, now));
    }
}

fn check_texts(result: &PaymentResult) -> Result<(), Rejection> {
    match result {
        PaymentResult::Done { reference } | PaymentResult::Accepted { reference } => check_reference(reference),
        PaymentResult::BuyerMustAct { action, .. } if action.0.len() > PAYMENT_ACTION_BYTES_MAX => {
            Err(Rejection::TextTooLong)
        }
        PaymentResult::BuyerMustAct { reference, .. } => check_reference(reference),
        PaymentResult::Refused { .. } | PaymentResult::Unknown => Ok(()),
    }
}

fn check_reference(reference: &str) -> Result<(), Rejection> {
    if reference.len() > PROVIDER_REFERENCE_BYTES_MAX {
        Err(Rejection::TextTooLong)
    } else {
        Ok(())
    }
}
