//! Pauses and retries of refunds that do not succeed at once.
//!
//! A provider may accept a refund and carry it out days later, for example when the organizer's account has money
//! again. A refund may also fail because the buyer's card was closed, sometimes after it was reported as done. In both
//! cases the refund is paused. A paused refund does not count as a pending call to the provider, so it does not delay
//! other payments.
//!
//! After the pause, Usher asks the provider for the outcome of an accepted refund, or repeats a failed refund with a
//! new idempotency key. Each pause is three times as long as the time since the provider's first answer, or since the
//! refund was last reported as done.
//!
//! The retries end if the organizer returns the money in another way. A refund that can never succeed becomes a debt.
//!
//! Pauses are replicated, because every new leader would otherwise begin with short ones. There is no limit on tries:
//! it would end the alarm and leave the buyer without money. A key is never a counter alone, which would be used again
//! after a restore.

use super::attempt::{Attempt, AttemptKey, AttemptState};
use super::kind::PaymentKind;
use super::table::keys_of_order;
use super::unclaimed::unclaimed_acceptance;
use super::{PaymentResult, PaymentStep};
use crate::ids::*;
use crate::journal::Account;
use crate::limits::*;
use crate::orders::Order;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;
use crate::version;
use crate::{Money, PlaceMask};

impl Attempt {
    pub(super) fn set_reason(&mut self, reason: &str) {
        let reason = &reason[..reason.floor_char_boundary(REFUND_REASON_BYTES_MAX)];
        self.rare.change_refund(|it| it.reason = reason.into());
    }

    /// Schedules the next try of a refund after a pause. The pause is three times the time that has passed since the
    /// refund began. It is at least `first_ms`, and at most `REFUND_PAUSE_MS_MAX`.
    fn pause_refund(&mut self, state: AttemptState, first_ms: u64, now: Timestamp) {
        let was_done = self.state == AttemptState::Refunded;
        self.enter(state, now);
        self.rare.change_refund(|refund| {
            if was_done || refund.begun == Timestamp::default() {
                refund.begun = now;
            }
            let taken_ms = now.since_ms(refund.begun);
            let pause_ms = (3 * taken_ms).max(first_ms).min(REFUND_PAUSE_MS_MAX);
            refund.next = now.plus_ms(pause_ms);
        });
    }
}

impl Ledger {
    /// Handles [`Command::RecordRefund`](crate::Command::RecordRefund): records the provider's answer about the latest
    /// try of a refund.
    pub(crate) fn record_refund(
        &mut self,
        key: AttemptKey,
        opened_s: u32,
        failures: u8,
        result: &PaymentResult,
        now: Timestamp,
    ) -> Outcome {
        let is_known = |attempt: &&Attempt| attempt.opened_s.fits(Some(opened_s));
        let attempt = self.payments.get(key).filter(is_known);
        let attempt = attempt.ok_or(Rejection::PaymentStale)?;
        if attempt.refund_failures() != failures || self.has_reported_refund(key) {
            return Err(Rejection::PaymentStale);
        }
        // No provider takes part in a payout.
        if !attempt.is_online() && attempt.state == AttemptState::Refunded && self.version >= version::JOURNAL {
            return Err(Rejection::PaymentStale);
        }
        match (result, attempt.state) {
            (
                PaymentResult::Refused { reason },
                AttemptState::Refunding | AttemptState::RefundAccepted | AttemptState::Refunded,
            ) => self.refund_failed(key, reason, now),
            (PaymentResult::Refused { .. }, _) => Err(Rejection::PaymentStale),
            (result, _) => self.record_answer(key, PaymentStep::Refund, result, now),
        }
    }

    /// Handles [`Command::AbandonRefund`](crate::Command::AbandonRefund): turns a refund that has failed permanently
    /// into a debt to the buyer. Only a paid order can have a debt. If the payment never led to a sale, the refund is
    /// retried instead.
    pub(crate) fn abandon_refund(
        &mut self,
        key: AttemptKey,
        opened_s: u32,
        failures: u8,
        reason: &str,
        now: Timestamp,
    ) -> Outcome {
        if self.version < version::JOURNAL {
            return Err(Rejection::VersionOld);
        }
        if self.has_reported_refund(key) {
            return Err(Rejection::PaymentStale);
        }
        let is_meant = |it: &&Attempt| it.opened_s.fits(Some(opened_s)) && it.refund_failures() == failures;
        let meant = self.payments.get(key).filter(is_meant);
        let meant = meant.filter(|it| it.is_online() && self.version >= version::PROVIDER_AMOUNTS);
        let (amount, is_second) = meant.map_or((Money::ZERO, false), |it| (it.amount, it.is_refunded_twice()));
        // The buyer has this money already, so nothing is owed.
        if is_second {
            self.begin_posting(key.order);
            self.payments.change(key, |attempt| {
                attempt.rare.change_refund(|refund| {
                    refund.failures = refund.failures.saturating_add(1);
                    refund.in_dashboard = false;
                });
            });
            return self.payment_acceptance(key.order);
        }
        // The new order of an exchange decides what is owed of its money.
        let carried = self.uncarry_refund(key, amount)?;
        if carried.is_positive() {
            self.settle_disputes(key.order, &[]);
            if carried == amount {
                return self.payment_acceptance(key.order);
            }
        }
        let reason = reason.to_owned();
        let acceptance = self.record_refund(key, opened_s, failures, &PaymentResult::Refused { reason }, now)?;
        if self.owe_failed_refund(key, now) {
            self.on_refund_failed(key.order);
        }
        Ok(acceptance)
    }

    /// Whether a stored refund pays this part, so that only a report about that refund can change it.
    fn has_reported_refund(&self, key: AttemptKey) -> bool {
        self.version >= version::REFUND_FACTS
            && (self.payments.get(key).is_some_and(Attempt::is_foreign_refund)
                || self.refund_of_claim(key).is_some_and(|it| it.status.is_live()))
    }

    /// Turns the failed refunds of all paid orders into debts after a restore or a repair. In the lost entries, staff
    /// may have paid them in another way, and a retry would pay them again. A lost retry may also have succeeded, so
    /// the buyers get no email about these debts.
    pub(crate) fn abandon_failed_refunds(&mut self, now: Timestamp) {
        if self.version >= version::ROLLBACKS {
            for key in Vec::from_iter(self.payments.paused().map(|(key, _)| key)) {
                self.owe_failed_refund(key, now);
            }
        }
        if self.version >= version::REFUND_FACTS {
            self.abandon_unanswered_claims(now);
        }
    }

    /// Turns a refund into a debt, if it has failed and belongs to a paid order. Returns whether it does.
    pub(super) fn owe_failed_refund(&mut self, key: AttemptKey, now: Timestamp) -> bool {
        let is_failed = |order: &Order| {
            let mut attempts = self.payments.of_order(order);
            attempts.any(|(own, attempt)| own == key && attempt.has_refund_failed())
        };
        let is_owed = self.paid_order(key.order).is_ok_and(is_failed);
        if is_owed {
            self.begin_posting(key.order);
            self.payments
                .change(key, |attempt| attempt.enter(AttemptState::Owed, now));
        }
        is_owed
    }

    /// Pauses a refund that the provider has accepted and carries out later.
    pub(super) fn refund_accepted(&mut self, key: AttemptKey, now: Timestamp) -> Outcome {
        probes::reached(probes::Mark::RefundAccepted);
        self.payments.change(key, |attempt| {
            attempt.pause_refund(AttemptState::RefundAccepted, REFUND_ACCEPTED_PAUSE_MS, now);
        });
        self.refund_acceptance(key)
    }

    pub(super) fn refund_failed(&mut self, key: AttemptKey, reason: &str, now: Timestamp) -> Outcome {
        probes::reached(probes::Mark::RefundFailed);
        self.begin_posting(key.order);
        self.payments.change(key, |attempt| {
            // A refund can fail again and again after it was reported as done.
            let first_ms = REFUND_FAILED_PAUSE_MS << attempt.refund_failures().min(16);
            attempt.pause_refund(AttemptState::RefundFailed, first_ms, now);
            attempt.set_reason(reason);
            attempt.rare.change_refund(|refund| {
                refund.failures = refund.failures.saturating_add(1);
                refund.in_dashboard = false;
                refund.paid_by = None;
            });
        });
        self.cover_disputes(key.order);
        let is_first = |it: &Attempt| it.has_refund_failed() && it.refund_failures() == 1;
        if self.payments.get(key).is_some_and(is_first) {
            self.on_refund_failed(key.order);
        }
        self.refund_acceptance(key)
    }

    /// The paused refunds of an event's orders (accepted by the provider, or failed), sorted by the end of their pause.
    pub fn paused_refunds(&self, event: EventId) -> impl Iterator<Item = (AttemptKey, &Attempt)> {
        let own = self.all_paused_refunds().filter(move |(of, ..)| *of == event);
        own.map(|(_, key, attempt)| (key, attempt))
    }

    /// [`Self::paused_refunds`] of all events.
    pub fn all_paused_refunds(&self) -> impl Iterator<Item = (EventId, AttemptKey, &Attempt)> {
        let paused = self.payments.paused();
        paused.filter_map(|(key, attempt)| Some((self.orders.get(&key.order)?.event, key, attempt)))
    }

    /// Number of refunds in the shard that are paused until the payment provider is called again. Refunds count even if
    /// the shard no longer stores their order.
    pub fn paused_refunds_count(&self) -> usize {
        self.payments.paused().count()
    }

    /// When the next paused refund continues; `None` if no refund is paused. That time is postponed while too many
    /// other calls to the provider are in progress.
    pub(crate) fn refund_due(&self) -> Option<Timestamp> {
        let due = self.payments.next_paused()?;
        let now = self.clock.now;
        Some(if due <= now && !self.may_continue_refunds(now) {
            now.plus_ms(REFUND_FAILED_PAUSE_MS)
        } else {
            due
        })
    }

    fn may_continue_refunds(&self, now: Timestamp) -> bool {
        self.payment_calls_under_way(now) < probes::limit(REFUNDS_CONTINUED_MAX, 2)
    }

    /// Continues refunds whose pause has ended. Returns their number.
    pub(crate) fn continue_refunds(&mut self, now: Timestamp) -> usize {
        let mut continued = 0;
        while self.may_continue_refunds(now)
            && let Some(key) = self.payments.first_paused(now)
        {
            self.end_pause(key, now);
            continued += 1;
        }
        continued
    }

    /// Ends the pause of a refund, so that the payment provider is called again. If the provider had accepted the
    /// refund, the call reuses the old idempotency key and thus only fetches the outcome. If the refund had failed, the
    /// call is a new try.
    fn end_pause(&mut self, key: AttemptKey, now: Timestamp) {
        let new_call = self.new_refund_call(key.order);
        self.payments.change(key, |attempt| {
            let next = if attempt.has_refund_failed() {
                new_call
            } else {
                AttemptState::Refunding
            };
            attempt.enter(next, now);
        });
    }

    /// Ends the pause of an order's accepted or failed refunds, so that the provider is called again at once. A refund
    /// for individual tickets is affected only if `seats` contains at least one of those tickets.
    pub(super) fn try_refunds_again(&mut self, id: OrderId, seats: PlaceMask, now: Timestamp) {
        for key in keys_of_order(id) {
            let is_meant = |attempt: &Attempt| {
                let own = attempt.rare.refund().map_or(PlaceMask::NONE, |refund| refund.seats);
                attempt.is_paused() && (own.is_empty() || own.overlaps(seats))
            };
            if self.payments.get(key).is_some_and(is_meant) {
                self.end_pause(key, now);
            }
        }
    }

    /// Handles [`Command::SettleRefunds`](crate::Command::SettleRefunds): closes an order's failed refunds and debts,
    /// because the organizer has paid them in another way.
    pub(crate) fn settle_refunds(&mut self, id: OrderId, now: Timestamp) -> Outcome {
        let acceptance = self.payment_acceptance(id)?;
        self.check_not_suspended(id)?;
        let attempts = self.refundable_attempts(id);
        let is_failed = |it: &Attempt| it.has_refund_failed() || it.state == AttemptState::Owed;
        let failed = attempts.iter().filter(|(_, attempt)| is_failed(attempt));
        let mut failed: Vec<AttemptKey> = failed.map(|(key, _)| *key).collect();
        // The amount of an unclaimed payment is in no sum that staff see, so its return takes a command of its own.
        let is_own = |key: &AttemptKey| key.kind() != PaymentKind::Unclaimed;
        if failed.iter().any(is_own) {
            failed.retain(is_own);
        }
        let was_settled = attempts.iter().any(|(_, attempt)| {
            let payer = attempt.rare.refund().and_then(|refund| refund.paid_by);
            attempt.state == AttemptState::ReturnedOtherwise && payer != Some(Account::Exchanges)
                || payer == Some(Account::Provider)
        });
        if failed.is_empty() && !was_settled {
            return Err(Rejection::RefundNotFailed);
        }
        if failed.is_empty() {
            return Ok(acceptance);
        }
        probes::reached(probes::Mark::RefundSettled);
        self.begin_posting(id);
        for key in failed {
            self.payments.change(key, |attempt| {
                attempt.enter(AttemptState::ReturnedOtherwise, now);
            });
            self.refund_ended(key);
        }
        self.payment_acceptance(id)
    }

    /// All payments of an order with their parts, including the payments of an order that was never completed. From
    /// cluster version 8 on, this includes the unclaimed payments under its id.
    fn refundable_attempts(&self, id: OrderId) -> Vec<(AttemptKey, &Attempt)> {
        let order = self.orders.get(&id);
        let surcharges = order.map(|order| self.payments.surcharges(order));
        let unclaimed = (self.version >= version::REFUND_FACTS).then(|| PaymentKind::Unclaimed.numbers());
        let unclaimed = unclaimed.into_iter().flatten();
        let keys = keys_of_order(id).chain(surcharges.into_iter().flatten());
        let keys = keys.chain(unclaimed.map(|attempt| AttemptKey { order: id, attempt }));
        keys.filter_map(|key| Some((key, self.payments.get(key)?))).collect()
    }

    /// Builds the result of a command that concerns a refund. The result states the current phase of the refunded
    /// order. If the ledger does not have that order, the result says that the order is closed.
    fn refund_acceptance(&self, key: AttemptKey) -> Outcome {
        if key.kind() == PaymentKind::Unclaimed {
            Ok(unclaimed_acceptance())
        } else {
            self.payment_acceptance(key.order).or(Ok(unclaimed_acceptance()))
        }
    }
}
