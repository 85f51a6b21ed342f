//! Refunds in settlement reports that the ledger lacks.
//!
//! They are recorded like their webhooks: in the report's order, each under its id and after the failures that precede it. A refund that
//! replaces a failed one therefore voids no ticket, and a later webhook finds its refund by the id. Where that is not possible, the caller
//! records the sum of the refunds, after it has marked them as known to later webhooks.

use std::cmp::Reverse;

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::payments::{
    Attempt, AttemptState, PaymentKind, RecordSuspension, RefundCall, ReturnedSum,
};
use ledger::{Command, Ledger, Money, Timestamp};
use payments::{DashboardRefund, EventKind, ListedRefund, ProviderEvent, Resolution};
use sale::payment_notices::{listed_refund_note, record_lost_event};

use super::failures::TIME_ZONE_MS_MAX;
use super::{Returned, record};

/// What the ledger has of a listed refund.
enum Match {
    Known,
    /// Usher's refund with this number has the same amount, and no id.
    Own(u8),
    Lost,
}

fn failures_of(attempt: &Attempt) -> u8 {
    attempt.rare.refund().map_or(0, |it| it.failures)
}

impl Returned {
    fn listed_refunds(&self) -> &[ListedRefund] {
        let settlement = self.payment.settlement.as_ref();
        settlement.map_or(&[], |it| it.refunds.as_slice())
    }

    fn has_report(&self, ledger: &Ledger, id: &str, is_failure: bool) -> bool {
        ledger.has_refund_report(self.order, DashboardRefund::report(id, is_failure))
    }

    /// Whether the report lists this refund as failed and not repeated.
    fn has_failed(&self, refund: &ListedRefund) -> bool {
        let mut failures = self.listed_failures().iter();
        failures.any(|it| it.id == refund.id && it.repeated_at.is_none())
    }

    /// Whether the ids show which refunds the ledger lacks. They do not if it has more dashboard refunds than the ids explain, as after a
    /// sum was recorded: a refund could then count twice.
    fn can_replay(&self, ledger: &Ledger) -> bool {
        let (order, refunds) = (self.order, self.listed_refunds());
        let known = ledger.order(order);
        let Some((_, recorded)) = known.and_then(|it| ledger.dashboard_refunds(it)) else {
            return false;
        };
        let reported = refunds.iter().filter(|it| {
            let is_undone = self.has_failed(it) && self.has_report(ledger, &it.id, true);
            self.has_report(ledger, &it.id, false) && !is_undone
        });
        let explained = reported.fold(ledger.unreported_refunds(order), |sum, it| {
            sum.saturating_add(it.amount)
        });
        self.listed_as == self.payment.reference
            && ledger.was_paid_with(order, &self.payment.reference)
            && refunds.iter().all(|it| !it.id.is_empty())
            && recorded.iter().map(|it| it.amount).sum::<Money>() <= explained
    }

    /// Finds a listed refund in the ledger. `taken` has the numbers of Usher's refunds that earlier lines have matched by their amounts.
    fn find_refund(&self, ledger: &Ledger, refund: &ListedRefund, taken: &[u8]) -> Match {
        use AttemptState::{RefundAccepted, Refunded, Refunding};
        let calls = ledger.refund_calls_of(self.order);
        if calls.iter().any(|it| it.id == refund.id) || self.has_report(ledger, &refund.id, false) {
            return Match::Known;
        }
        let numbers = std::iter::once(self.attempt.number).chain(PaymentKind::Part.numbers());
        let without_id: Vec<&Attempt> = numbers
            .filter(|it| !taken.contains(it) && calls.iter().all(|call| call.attempt != *it))
            .filter_map(|it| ledger.attempt(self.order, it))
            .collect();
        let own = without_id.iter().find(|it| {
            let details = it.rare.refund();
            matches!(it.state, Refunding | RefundAccepted | Refunded)
                && (it.amount, failures_of(it)) == (refund.amount, 0)
                && details.is_none_or(|it| !it.in_dashboard && it.paid_by.is_none())
        });
        match own {
            Some(own) => Match::Own(own.number),
            // The ledger may have its failure, and a debt must not arise twice.
            None if self.has_failed(refund) && without_id.iter().any(|it| failures_of(it) > 0) => {
                Match::Known
            }
            None => Match::Lost,
        }
    }

    /// Whether this is one of Usher's refunds whose result the ledger lacks.
    fn is_pending(&self, ledger: &Ledger, refund: &ListedRefund) -> bool {
        let calls = ledger.refund_calls_of(self.order).iter();
        calls.filter(|it| it.id == refund.id).any(|call| {
            ledger.attempt(self.order, call.attempt).is_some_and(|it| {
                it.state == AttemptState::RefundAccepted && failures_of(it) == call.failures
            })
        })
    }

    fn success(&self, refund: &ListedRefund) -> ProviderEvent {
        ProviderEvent {
            kind: EventKind::Refunded {
                is_reversal: false,
                is_repetition: false,
            },
            code: "a refund in a settlement report".to_owned(),
            id: refund.id.clone(),
            payment: self.payment.reference.clone(),
            hint: None,
            amount: refund.amount,
            currency: self.payment.currency.clone(),
            reason: String::new(),
            // A first success precedes every other report about its refund.
            at_ms: 0,
            is_decision: false,
        }
    }

    /// Records the listed refunds that the ledger lacks, as far as their ids allow it. Returns whether there were any.
    pub(super) async fn replay_refunds(&self, context: &Context) -> Result<bool, Problem> {
        let (order, home) = (self.order, self.order.home());
        if self.listed_refunds().is_empty() || !context.read(home, |it, _| self.can_replay(it))? {
            // The sum may contain a replacement, which must find the debt that it settles.
            for failure in self.listed_failures().iter().filter(|it| it.is_final) {
                self.record_failure(context, failure).await?;
                self.record_debt(context, failure).await?;
            }
            return Ok(false);
        }
        let (mut taken, mut has_any) = (Vec::new(), false);
        for refund in self.listed_refunds() {
            match context.read(home, |it, _| self.find_refund(it, refund, &taken))? {
                Match::Known => {}
                Match::Own(attempt) => {
                    taken.push(attempt);
                    self.record_id(context, refund, attempt).await?;
                }
                Match::Lost => {
                    for failure in &refund.earlier_failures {
                        self.record_failure(context, failure).await?;
                        if failure.is_final {
                            self.record_debt(context, failure).await?;
                        }
                    }
                    if !self.replay(context, &self.success(refund)).await? {
                        tracing::warn!(%order, refund = refund.id, "a listed refund is recorded as a part of a sum");
                        return Ok(has_any);
                    }
                    has_any = true;
                }
            }
            if context.read(home, |it, _| self.is_pending(it, refund))? {
                self.replay(context, &self.success(refund)).await?;
            }
        }
        for failure in self.listed_failures() {
            if let Some(event) = context.read(home, |it, _| self.repetition(it, failure))? {
                has_any |= self.replay(context, &event).await?;
            }
        }
        Ok(has_any)
    }

    fn note(&self, position: usize, refund: &ListedRefund, now: Timestamp) -> RecordSuspension {
        let latest = refund.at.plus_ms(TIME_ZONE_MS_MAX).min(now);
        listed_refund_note(self.order, position, refund.amount, latest)
    }

    /// The listed refunds, with their positions, that explain the amount `added` by which the sum exceeds the ledger. The newest unknown
    /// ones are taken first, because an earlier sum may contain the others. Without ids, those come last whose amounts the ledger or a
    /// listed failure has.
    fn summed_refunds(&self, ledger: &Ledger, added: Money) -> Vec<(usize, &ListedRefund)> {
        use AttemptState::{RefundAccepted, Refunded, Refunding};
        let numbers = std::iter::once(self.attempt.number).chain(PaymentKind::Part.numbers());
        let attempts = numbers.filter_map(|it| ledger.attempt(self.order, it));
        let counted =
            attempts.filter(|it| matches!(it.state, Refunding | RefundAccepted | Refunded));
        let failures = self.listed_failures().iter();
        let failed = failures.filter(|it| it.repeated_at.is_none());
        let mut amounts: Vec<Money> = counted.map(|it| it.amount).collect();
        amounts.extend(failed.map(|it| it.amount));
        let (mut taken, mut unknown) = (Vec::new(), Vec::new());
        for (position, refund) in self.listed_refunds().iter().enumerate() {
            if refund.id.is_empty() {
                let equal = amounts.iter().position(|it| *it == refund.amount);
                let has_equal = equal.map(|at| amounts.swap_remove(at)).is_some();
                let note = self.note(position, refund, ledger.now());
                if ledger.suspension(self.order, &note.id).is_none() {
                    unknown.push((has_equal, position, refund));
                }
                continue;
            }
            match self.find_refund(ledger, refund, &taken) {
                Match::Own(attempt) => taken.push(attempt),
                Match::Lost if !self.has_failed(refund) => unknown.push((false, position, refund)),
                Match::Lost | Match::Known => {}
            }
        }
        unknown.sort_by_key(|&(has_equal, position, _)| (has_equal, Reverse(position)));
        let (mut left, mut summed) = (added, Vec::new());
        for (_, position, refund) in unknown {
            if left.is_positive() {
                summed.push((position, refund));
                left = left.saturating_sub(refund.amount);
            }
        }
        summed
    }

    /// Keeps a later webhook from counting a refund again that the sum is about to add. A refund with an id gets a report without an
    /// amount, and one without gets a note. They precede the sum, because after it nothing shows which refunds the ledger has lacked.
    pub(super) async fn mark_summed_refunds(&self, context: &Context) -> Result<(), Problem> {
        if self.listed_refunds().is_empty() {
            return Ok(());
        }
        let (order, deadline) = (self.order, context.config.limits.deadline);
        context.backend.catch_up(order.home(), deadline).await?;
        let Some(ReturnedSum::Rest | ReturnedSum::Part(_)) = self.judge(context)? else {
            return Ok(());
        };
        let (added, summed) = context.read(order.home(), |ledger, _| {
            let counted = ledger.counted_refunds(order);
            let added = self.refunded(ledger).saturating_sub(counted);
            (added, self.summed_refunds(ledger, added))
        })?;
        if summed.iter().map(|(_, it)| it.amount).sum::<Money>() > added {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, "a refund that no report has yet hides a part of a listed one; compare the order with the provider");
        }
        for (position, refund) in summed {
            if refund.id.is_empty() {
                let note = self.note(position, refund, context.backend.now());
                record(context, order, Command::RecordSuspension(Box::new(note))).await?;
            } else {
                let report = DashboardRefund::report(&refund.id, false);
                self.record_returned(context, Money::ZERO, report.0).await?;
            }
        }
        Ok(())
    }

    /// Gives one of Usher's refunds its id.
    async fn record_id(
        &self,
        context: &Context,
        refund: &ListedRefund,
        attempt: u8,
    ) -> Result<(), Problem> {
        let (order, deadline) = (self.order, context.config.limits.deadline);
        let call = RefundCall {
            id: refund.id.clone(),
            attempt,
            failures: 0,
            paid: None,
        };
        record(context, order, Command::RecordRefundCall { order, call }).await?;
        Ok(context.backend.catch_up(order.home(), deadline).await?)
    }

    /// Records an event. Returns `false` if it would have to wait for a webhook, which may never come, or if the order has too many refunds.
    async fn replay(&self, context: &Context, event: &ProviderEvent) -> Result<bool, Problem> {
        let (order, deadline) = (self.order, context.config.limits.deadline);
        context.backend.catch_up(order.home(), deadline).await?;
        let resolution = context.read(order.home(), |ledger, _| {
            event.resolve(ledger, order, &context.config.cluster, true)
        })?;
        if !matches!(resolution, Resolution::Notices(_)) {
            return Ok(false);
        }
        let recorded = record_lost_event(context, event, order).await;
        context.backend.catch_up(order.home(), deadline).await?;
        match recorded {
            Err(problem) if problem.code() == Code::OVERLOADED => Ok(false),
            recorded => recorded.map(|()| true),
        }
    }
}
