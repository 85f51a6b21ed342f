//! Failed captures and refunds in settlement reports, whose webhooks the lost entries may have acknowledged.
//!
//! The provider repeats such a failure for days, so a recent one only suspends its order (ADR 0144). Until the suspension expires, the
//! ledger counts the movement as made, as it does after a webhook. A repetition ends the suspension, whose expiry would otherwise void
//! tickets that are paid. A refund that the bank has sent back, or that a later one has replaced, becomes a debt at once.

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{AttemptKey, DisputeStatus, RecordSuspension, Suspension, SuspensionCause};
use ledger::{Command, Ledger, Money, OrderId, Timestamp};
use payments::{
    DashboardRefund, EventKind, ListedFailure, MovementHistory, ProviderEvent, REPETITION_PERIOD,
};
use sale::payment_notices::record_lost_event;

use super::{Returned, record};

/// The greatest difference between the time in a report, which has the account's time zone, and UTC.
pub(super) const TIME_ZONE_MS_MAX: u64 = 14 * 3_600_000;
const REASON: &str = "found in a settlement report after a restore";

/// A listed failure beside the ledger.
struct Failure<'a> {
    listed: &'a ListedFailure,
    /// The id of its suspension, and of a refund.
    id: String,
    suspension: Option<&'a Suspension>,
    stage: Stage,
}

/// What the ledger has of a failed movement.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// No refund has its id.
    Unknown,
    Made,
    Failed,
}

impl Failure<'_> {
    fn is_suspended(&self) -> bool {
        self.suspension.is_some_and(|it| it.is_open)
    }

    fn is_open_refund(&self) -> bool {
        self.listed.cause == SuspensionCause::RefundFailed && self.listed.repeated_at.is_none()
    }

    fn may_be_repeated(&self, now: Timestamp) -> bool {
        let age_ms = now.since_ms(self.listed.at.plus_ms(TIME_ZONE_MS_MAX));
        !self.listed.is_final
            && self.listed.repeated_at.is_none()
            && u128::from(age_ms) < REPETITION_PERIOD.as_millis()
    }

    /// The beginning or the end of a suspension that the ledger lacks.
    fn report(&self, order: OrderId, now: Timestamp) -> Option<RecordSuspension> {
        // An old refund needs a suspension too: its expiry turns the refund into a debt.
        let suspends = self.stage != Stage::Failed && self.may_be_repeated(now)
            || self.stage == Stage::Made && self.is_open_refund();
        let open = self.suspension.filter(|it| it.is_open);
        let (is_open, reported_at) = match (self.listed.repeated_at, open) {
            // A later suspension is about a failure that no report has yet.
            (Some(at), Some(known)) if known.reported_at <= at.plus_ms(TIME_ZONE_MS_MAX) => {
                (false, known.reported_at)
            }
            // With the earliest possible time, every webhook about a repetition counts as later.
            (None, None) if suspends => (
                true,
                Timestamp(self.listed.at.0.saturating_sub(TIME_ZONE_MS_MAX)),
            ),
            _ => return None,
        };
        Some(RecordSuspension {
            order,
            id: self.id.clone(),
            cause: self.listed.cause,
            is_open,
            amount: self.listed.amount,
            reason: open.map_or(REASON, |it| it.reason.as_str()).to_owned(),
            reported_at,
        })
    }
}

impl Returned {
    pub(super) fn listed_failures(&self) -> &[ListedFailure] {
        let settlement = self.payment.settlement.as_ref();
        settlement.map_or(&[], |it| it.failures.as_slice())
    }

    fn failures<'a>(&'a self, ledger: &'a Ledger) -> impl Iterator<Item = Failure<'a>> {
        self.listed_failures()
            .iter()
            .map(move |it| self.failure(ledger, it))
    }

    fn failure<'a>(&self, ledger: &'a Ledger, listed: &'a ListedFailure) -> Failure<'a> {
        let (order, reference) = (self.order, &self.payment.reference);
        let id = match (listed.cause, &*listed.id) {
            (SuspensionCause::CaptureFailed, _) => reference.to_string(),
            // Only the amount identifies a refund in a report without ids.
            (_, "") => {
                let all = ledger.suspensions_of(order).iter();
                let equal = all.filter(|it| (it.cause, it.amount) == (listed.cause, listed.amount));
                let known = equal.max_by_key(|it| it.is_open);
                known.map_or_else(
                    || format!("{reference}.{}", listed.amount),
                    |it| it.id.as_str().to_owned(),
                )
            }
            (_, id) => id.to_owned(),
        };
        let has_report =
            |is_failure| ledger.has_refund_report(order, DashboardRefund::report(&id, is_failure));
        let call = ledger.refund_calls_of(order).iter().find(|it| it.id == id);
        let (is_known, has_failed) = match (listed.cause, call) {
            (SuspensionCause::CaptureFailed, _) => {
                let mut disputes = ledger.disputes_of(order).iter();
                (
                    true,
                    disputes.any(|it| {
                        it.status == DisputeStatus::Bounced || it.id.as_str() == reference.as_str()
                    }),
                )
            }
            (_, Some(call)) => {
                let refund = ledger
                    .attempt(order, call.attempt)
                    .and_then(|it| it.rare.refund());
                (true, refund.is_some_and(|it| it.failures > call.failures))
            }
            (_, None) => (has_report(false), has_report(true)),
        };
        Failure {
            listed,
            suspension: ledger.suspension(order, &id),
            id,
            stage: match (is_known, has_failed) {
                (_, true) => Stage::Failed,
                (true, false) => Stage::Made,
                (false, false) => Stage::Unknown,
            },
        }
    }

    /// Whether the listed bounce is a failed capture that the provider may still repeat, or that the ledger has under any id.
    pub(super) fn skips_bounce(&self, ledger: &Ledger, now: Timestamp) -> bool {
        let mut captures = self
            .failures(ledger)
            .filter(|it| it.listed.cause == SuspensionCause::CaptureFailed);
        captures.any(|it| it.stage == Stage::Failed || it.may_be_repeated(now) || it.is_suspended())
    }

    /// The listed refunds, and the failed ones that the ledger counts as made. Without those, one of them would hide a lost refund.
    pub(super) fn refunded(&self, ledger: &Ledger) -> Money {
        let counted = self
            .failures(ledger)
            .filter(|it| it.is_open_refund() && it.stage == Stage::Made);
        counted.fold(self.payment.refunded, |sum, it| {
            sum.saturating_add(it.listed.amount)
        })
    }

    /// Whether the ledger lacks a refund that the provider may repeat. It can have such refunds without their ids.
    fn lacks_open_refund(&self, ledger: &Ledger, now: Timestamp) -> bool {
        let unknown = self
            .failures(ledger)
            .filter(|it| it.stage == Stage::Unknown && it.may_be_repeated(now));
        let sum = unknown.fold(self.refunded(ledger), |sum, it| {
            sum.saturating_add(it.listed.amount)
        });
        ledger.counted_refunds(self.order) < sum
    }

    /// The event that turns a failed refund into a debt, if that must not wait for the expiry of its suspension.
    fn debt(&self, ledger: &Ledger, listed: &ListedFailure) -> Option<ProviderEvent> {
        let (order, attempt) = (self.order, self.attempt.number);
        let failure = self.failure(ledger, listed);
        if failure.stage != Stage::Made || !failure.is_open_refund() {
            return None;
        }
        let event =
            ProviderEvent::of_expired(failure.suspension?, ledger.attempt(order, attempt)?)?;
        if listed.is_final {
            return Some(ProviderEvent {
                kind: EventKind::RefundReturned,
                is_decision: false,
                ..event
            });
        }
        let (price, _) = ledger.original_price(AttemptKey { order, attempt })?;
        (self.refunded(ledger) > price).then_some(event)
    }

    /// Turns the failed refunds that were sent back or replaced into debts, after [`Self::record_failures`] has suspended them. Returns
    /// whether there were any.
    pub(super) async fn record_debts(&self, context: &Context) -> Result<bool, Problem> {
        let mut has_any = false;
        for listed in self.listed_failures() {
            has_any |= self.record_debt(context, listed).await?;
        }
        Ok(has_any)
    }

    pub(super) async fn record_debt(
        &self,
        context: &Context,
        listed: &ListedFailure,
    ) -> Result<bool, Problem> {
        let (order, deadline) = (self.order, context.config.limits.deadline);
        context.backend.catch_up(order.home(), deadline).await?;
        let Some(event) = context.read(order.home(), |it, _| self.debt(it, listed))? else {
            return Ok(false);
        };
        // The event can wait for a pending refund, which in turn can wait for the end of the reconciliation.
        if let Err(problem) = record_lost_event(context, &event, order).await {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, ?problem, "a failed refund becomes a debt only when its suspension expires");
        }
        context.backend.catch_up(order.home(), deadline).await?;
        Ok(true)
    }

    /// The event for the repetition of a failed refund that is suspended although it has become a debt, because another has replaced it.
    pub(super) fn repetition(
        &self,
        ledger: &Ledger,
        listed: &ListedFailure,
    ) -> Option<ProviderEvent> {
        let failure = self.failure(ledger, listed);
        let is_replaced =
            listed.cause == SuspensionCause::RefundFailed && failure.stage == Stage::Failed;
        // Without such a report, the suspension has ended or is about a later failure.
        failure.report(self.order, listed.repeated_at.filter(|_| is_replaced)?)?;
        let payment = ledger.attempt(self.order, self.attempt.number)?;
        Some(ProviderEvent {
            kind: EventKind::Refunded {
                is_reversal: false,
                is_repetition: true,
            },
            ..ProviderEvent::of_expired(failure.suspension?, payment)?
        })
    }

    pub(super) async fn record_failures(&self, context: &Context) -> Result<(), Problem> {
        for listed in self.listed_failures() {
            self.record_failure(context, listed).await?;
        }
        Ok(())
    }

    pub(super) async fn record_failure(
        &self,
        context: &Context,
        listed: &ListedFailure,
    ) -> Result<(), Problem> {
        let (order, now) = (self.order, context.backend.now());
        context
            .backend
            .catch_up(order.home(), context.config.limits.deadline)
            .await?;
        let (report, is_lost) = context.read(order.home(), |ledger, _| {
            let failure = self.failure(ledger, listed);
            (
                failure.report(order, now),
                failure.stage == Stage::Unknown && self.lacks_open_refund(ledger, now),
            )
        })?;
        let Some(report) = report else {
            return Ok(());
        };
        // The repetition or the expiry finds the refund by this id.
        if is_lost && report.is_open {
            let id = DashboardRefund::report(&report.id, false);
            self.record_returned(context, listed.amount, id.0).await?;
        }
        for report in [MovementHistory::note_of(&report), report] {
            record(context, order, Command::RecordSuspension(Box::new(report))).await?;
        }
        Ok(())
    }
}
