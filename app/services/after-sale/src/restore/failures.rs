//! Failed captures and refunds in settlement reports, whose webhooks the lost entries may have acknowledged.
//!
//! The provider repeats such a failure for days, so a recent one only suspends its order (ADR 0144). Until the
//! suspension expires, the ledger counts the movement as made, as it does after a webhook. A repetition ends the
//! suspension, whose expiry would otherwise void tickets that are paid.

use ledger::payments::{DisputeStatus, RecordSuspension, Suspension, SuspensionCause};
use ledger::{Ledger, OrderId, Timestamp};
use payments::{ListedFailure, MovementHistory, REPETITION_PERIOD, RecordedRefund, RefundChange};

use super::Returned;

/// The greatest difference between the time in a report, which has the account's time zone, and UTC.
pub(super) const TIME_ZONE_MS_MAX: u64 = 14 * 3_600_000;
pub(super) const REASON: &str = "found in a settlement report after a restore";

/// A listed failure beside the ledger.
pub(super) struct Failure<'a> {
    pub(super) listed: &'a ListedFailure,
    order: OrderId,
    /// The id of its suspension, and of a refund.
    id: &'a str,
    suspension: Option<&'a Suspension>,
    /// Whether the ledger has the movement as failed.
    is_posted: bool,
    /// Whether the ledger has the return of the refund by the buyer's bank, after which no repetition is possible.
    is_returned: bool,
    now: Timestamp,
}

impl Failure<'_> {
    fn earliest(&self) -> Timestamp {
        Timestamp(self.listed.at.0.saturating_sub(TIME_ZONE_MS_MAX))
    }

    fn may_be_repeated(&self) -> bool {
        let age_ms = self.now.since_ms(self.listed.at.plus_ms(TIME_ZONE_MS_MAX));
        !self.listed.is_final && self.listed.repeated_at.is_none() && u128::from(age_ms) < REPETITION_PERIOD.as_millis()
    }

    /// Whether the report has a repetition, and the ledger has no later failure.
    fn is_repeated(&self) -> bool {
        let latest = self.listed.repeated_at.map(|it| it.plus_ms(TIME_ZONE_MS_MAX));
        !self.is_returned && latest.is_some_and(|at| self.suspension.is_none_or(|it| it.reported_at <= at))
    }

    /// Whether a refund has failed for good. A suspension that has ended since then may stand for a repetition that no
    /// report has yet.
    fn is_over(&self) -> bool {
        let has_ended = |it: &Suspension| !it.is_open && it.reported_at >= self.earliest();
        let is_old = !self.may_be_repeated() && !self.suspension.is_some_and(has_ended);
        self.listed.cause == SuspensionCause::RefundFailed
            && self.listed.repeated_at.is_none()
            && (self.listed.is_final || is_old)
    }

    pub(super) fn change_of_refund(&self) -> RefundChange {
        match (self.is_over(), self.is_repeated()) {
            (true, _) => RefundChange::Failed,
            (false, true) => RefundChange::Repeated,
            (false, false) => RefundChange::Made,
        }
    }

    /// The entries of the movement's history, and the beginning or end of its suspension, which the ledger lacks.
    pub(super) fn reports(&self) -> Vec<RecordSuspension> {
        let known = self.suspension;
        let is_open = known.is_some_and(|it| it.is_open);
        // With the earliest possible time, every webhook about a repetition counts as later.
        let report = RecordSuspension {
            order: self.order,
            id: self.id.to_owned(),
            cause: self.listed.cause,
            is_open: false,
            amount: self.listed.amount,
            reason: known.map_or(REASON, |it| it.reason.as_str()).to_owned(),
            reported_at: known.map_or(self.earliest(), |it| it.reported_at),
        };
        if self.is_over() {
            let is_new = self.listed.is_final && !self.is_returned;
            let note = is_new.then(|| MovementHistory::note_of_return(&report));
            let end = (is_open || known.is_none()).then_some(report);
            return note.into_iter().chain(end).collect();
        }
        let report = if is_open && self.is_repeated() {
            report
        } else if !is_open && self.may_be_repeated() && !self.is_posted {
            RecordSuspension {
                is_open: true,
                reported_at: self.earliest(),
                ..report
            }
        } else {
            return Vec::new();
        };
        vec![MovementHistory::note_of(&report), report]
    }
}

impl Returned {
    pub(super) fn listed_failures(&self) -> &[ListedFailure] {
        let settlement = self.payment.settlement.as_ref();
        settlement.map_or(&[], |it| it.failures.as_slice())
    }

    /// The listed failures, without those of refunds that have no id.
    pub(super) fn failures<'a>(&'a self, ledger: &'a Ledger, now: Timestamp) -> Vec<Failure<'a>> {
        let (order, reference) = (self.order, self.payment.reference.as_str());
        let has_bounce = || {
            let mut disputes = ledger.disputes_of(order).iter();
            disputes.any(|it| it.status == DisputeStatus::Bounced || it.id.as_str() == reference)
        };
        let failures = self.listed_failures().iter().filter_map(|listed| {
            let (id, is_posted) = match (listed.cause, &*listed.id) {
                (SuspensionCause::CaptureFailed, _) => (reference, has_bounce()),
                (_, "") => return None,
                (_, id) => (id, RecordedRefund::of(ledger, order, id).has_failed),
            };
            Some(Failure {
                listed,
                order,
                id,
                suspension: ledger.suspension(order, id),
                is_posted,
                is_returned: MovementHistory::of(ledger, order, id).is_returned(),
                now,
            })
        });
        failures.collect()
    }

    /// Whether the listed bounce is a failed capture that the provider may still repeat, or that the ledger has under
    /// any id.
    pub(super) fn skips_bounce(&self, ledger: &Ledger, now: Timestamp) -> bool {
        self.failures(ledger, now).iter().any(|it| {
            it.listed.cause == SuspensionCause::CaptureFailed
                && (it.is_posted || it.may_be_repeated() || it.suspension.is_some_and(|it| it.is_open))
        })
    }
}
