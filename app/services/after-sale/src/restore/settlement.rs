//! Recording of one payment's lines in settlement reports.
//!
//! Each listed refund updates the row with its id, as its webhook does. Lines without ids only show how much the ledger
//! lacks. That sum becomes one row without an id, which later webhooks and reports take over, and about which a person
//! has to decide.

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{
    DisputeStatus, RecordRefunds, RecordSuspension, RefundError, RefundStatus, ReportedRefund, SuspensionCause,
};
use ledger::{Command, Ledger, Money, Timestamp};
use payments::{RecordedRefund, RefundChange, SUMMED_REFUNDS, Settlement, refunded_sum};
use sale::payment_notices::record_refunds;

use super::failures::{REASON, TIME_ZONE_MS_MAX};
use super::{Returned, cut_of, record};

impl Returned {
    /// Records the payment's refunds, failures and disputes. Returns whether the ledger has lacked a refund.
    pub(super) async fn record_settlement(&self, context: &Context) -> Result<bool, Problem> {
        let Some(settlement) = &self.payment.settlement else {
            return Ok(false);
        };
        let (order, now) = (self.order, context.backend.now());
        // A dispute that was won has made money refundable again, and a bank takes only what was not refunded.
        let disputes = self.disputes(context).await?;
        let (won, taken): (Vec<_>, Vec<_>) = disputes.iter().partition(|it| it.status == DisputeStatus::Won);
        self.record_disputes(context, &won).await?;
        let cut = cut_of(context, order.home());
        let (is_sale, before, refunds, suspensions) = self
            .read(context, |ledger| {
                let failures = self.failures(ledger, now);
                (
                    ledger.was_paid_with(order, &self.payment.reference),
                    ledger.reported_refunds(order),
                    self.refunds(settlement, ledger, cut, now),
                    Vec::from_iter(failures.iter().flat_map(|it| it.reports())),
                )
            })
            .await?;
        if !is_sale {
            return self.record_disputes(context, &taken).await.map(|()| false);
        }
        record_refunds(&context.live(), refunds).await?;
        if settlement.refunds.iter().any(|it| it.id.is_empty()) {
            Box::pin(self.record_sum(context, settlement)).await?;
        }
        self.record_disputes(context, &taken).await?;
        // The end of a suspension begins the refunds that wait for it, so those that the provider has made are recorded
        // first.
        for report in suspensions {
            record(context, order, Command::RecordSuspension(Box::new(report))).await?;
        }
        self.read(context, |it| it.reported_refunds(order) > before).await
    }

    /// Records the failure of the refunds that the provider has accepted until `covered`, and that the reports of that
    /// time lack. The provider has refused them, and a lost entry has acknowledged that webhook.
    pub(super) async fn fail_unlisted_refunds(&self, context: &Context, covered: Timestamp) -> Result<(), Problem> {
        let Some(settlement) = &self.payment.settlement else {
            return Ok(());
        };
        // A line without an id can be any refund.
        let is_listed = |id: &str| {
            let mut listed = settlement.refunds.iter();
            listed.any(|it| it.id.is_empty() || it.id == id)
        };
        let failed = context.read(self.order.home(), |ledger, _| {
            let rows = ledger.refunds_of(self.order);
            let unlisted = rows.iter().filter(|it| {
                it.status == RefundStatus::Pending
                    && it.at <= covered
                    && !it.id.is_empty()
                    && !is_listed(it.id.as_str())
                    && ledger.was_paid_with(self.order, &self.payment.reference)
            });
            Vec::from_iter(unlisted.map(|it| ReportedRefund {
                failure: Some(RefundError {
                    reason: REASON.to_owned(),
                    is_final: true,
                }),
                ..ReportedRefund::new(it.id.as_str(), it.amount, RefundStatus::Failed)
            }))
        })?;
        if failed.is_empty() {
            return Ok(());
        }
        record_refunds(&context.live(), self.report_of(failed)).await
    }

    async fn read<T>(&self, context: &Context, read: impl FnOnce(&Ledger) -> T) -> Result<T, Problem> {
        let (home, deadline) = (self.order.home(), context.config.limits.deadline);
        context.backend.catch_up(home, deadline).await?;
        context.read(home, |ledger, _| read(ledger))
    }

    fn report_of(&self, refunds: Vec<ReportedRefund>) -> RecordRefunds {
        RecordRefunds {
            order: self.order,
            payment: self.payment.reference.clone(),
            refunds,
            is_complete: false,
            may_void: false,
            carried: Vec::new(),
        }
    }

    /// The rows of the listed refunds that have ids.
    fn refunds(&self, settlement: &Settlement, ledger: &Ledger, cut: Timestamp, now: Timestamp) -> RecordRefunds {
        let (order, failures) = (self.order, self.failures(ledger, now));
        let (mut refunds, mut is_in_doubt) = (Vec::new(), false);
        for listed in settlement.refunds.iter().filter(|it| !it.id.is_empty()) {
            let failure = failures.iter().find(|it| it.listed.id == listed.id);
            let change = failure.map_or(RefundChange::Made, |it| it.change_of_refund());
            is_in_doubt |= failure.is_none() && ledger.suspension(order, &listed.id).is_some();
            let report = RecordedRefund::of(ledger, order, &listed.id).report(change, listed.amount);
            refunds.extend(report.map(|it| ReportedRefund {
                failure: (change == RefundChange::Failed).then(|| RefundError {
                    reason: REASON.to_owned(),
                    is_final: true,
                }),
                // The reports have every older refund, so a sum without ids consists of listed ones.
                is_counted: true,
                ..it
            }));
        }
        let rows = ledger.refunds_of(order);
        let without_id = rows.iter().filter(|it| it.id.is_empty()).map(|it| it.at);
        let has_ids = settlement.refunds.iter().all(|it| !it.id.is_empty());
        RecordRefunds {
            is_complete: has_ids && without_id.fold(cut, Timestamp::max) <= settlement.complete_until,
            may_void: has_ids && !is_in_doubt && self.payment.refunded >= self.payment.amount,
            ..self.report_of(refunds)
        }
    }

    /// Records the amount by which the listed refunds exceed those that the ledger has from the same time.
    async fn record_sum(&self, context: &Context, settlement: &Settlement) -> Result<(), Problem> {
        let (order, listed, now) = (self.order, self.payment.refunded, context.backend.now());
        let newest = settlement.refunds.iter().map(|it| it.at).max();
        let until = newest.map_or(now, |it| it.plus_ms(TIME_ZONE_MS_MAX).min(now));
        let recorded = self.read(context, |ledger| {
            let has_failed = |id: &str| ledger.suspension(order, id).is_some_and(|it| it.is_open);
            let rows = ledger.refunds_of(order);
            let unlisted = rows
                .iter()
                .filter(|it| it.status.is_live() && !it.id.is_empty() && (it.at > until || has_failed(it.id.as_str())));
            refunded_sum(ledger, order).saturating_sub(unlisted.map(|it| it.amount).sum())
        });
        let recorded = recorded.await?;
        if recorded > listed && !self.listed_failures().is_empty() {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, "a settlement report has a failed refund without its id; compare the order with the provider");
        }
        if recorded >= listed {
            return Ok(());
        }
        let note = RecordSuspension {
            order,
            id: SUMMED_REFUNDS.to_owned(),
            cause: SuspensionCause::RefundFailed,
            is_open: false,
            amount: Money::ZERO,
            reason: String::new(),
            reported_at: until,
        };
        record(context, order, Command::RecordSuspension(Box::new(note))).await?;
        let sum = ReportedRefund::new("", listed - recorded, RefundStatus::Succeeded);
        record_refunds(&context.live(), self.report_of(vec![sum])).await?;
        Ok(())
    }
}
