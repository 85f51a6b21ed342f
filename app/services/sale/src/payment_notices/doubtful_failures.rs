//! Failures of captures and refunds that may be duplicates, and their decision by the provider's settlement reports (ADR 0144).
//!
//! Once the provider has repeated a movement, no webhook tells a second failure from a duplicate of the first. The reports have a line
//! for each real failure. Until they reach the time of the failure, the order stays suspended.

use std::collections::BTreeMap;

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{RecordSuspension, Suspension, SuspensionCause, split_account};
use ledger::{Command, Ledger, OrderId, Timestamp};
use payments::{
    Account, EventKind, ListedFailure, ListedPayment, PaymentPage, ProviderEvent, SuspensionNotice,
    may_be_duplicate,
};

use super::events::apply_to;
use super::inbox::stored_events;
use super::suspensions::{follow, is_old};

/// A suspended payment whose reported capture or refund failure may be a duplicate of an earlier report.
struct Doubt {
    order: OrderId,
    suspension: Suspension,
    /// The provider event that is applied if the settlement reports confirm the failure.
    failure: ProviderEvent,
    /// The order's refunds according to the ledger, in minor units.
    refunded: u64,
}

enum Verdict {
    Repeated,
    Failed,
    /// The refund has failed, but the buyer has received all refunds that the ledger counts: for example, the ledger counts 30 EUR, and the
    /// reports show 30 as refunded. Either the provider has repeated the refund under another id, or the ledger has the failure already.
    Covered,
}

fn doubts(ledger: &Ledger) -> Vec<Doubt> {
    let open = ledger.open_suspensions();
    let doubtful = open.filter(|(order, it)| may_be_duplicate(ledger, *order, it));
    let doubts = doubtful.filter_map(|(order, suspension)| {
        let payment = ledger.attempt(order, ledger.order(order)?.attempts)?;
        Some(Doubt {
            order,
            suspension: suspension.clone(),
            failure: ProviderEvent::of_expired(suspension, payment)?,
            refunded: ledger.counted_refunds(order),
        })
    });
    doubts.collect()
}

/// Checks in the provider's settlement reports whether failures that may be duplicates were real, and ends the suspensions of those
/// payments. It raises the alarm for a suspension that is still undecided after ten days. It downloads all reports of each affected payment
/// account, so it must be called rarely.
pub async fn decide_doubtful_failures(context: &Context) {
    if context.backend.awaits_reconciliation() {
        return;
    }
    let Some(router) = context.backend.router() else {
        return;
    };
    let mut by_account: BTreeMap<String, Vec<Doubt>> = BTreeMap::new();
    for shard in router.shards() {
        match context.read(shard, |ledger, _| doubts(ledger)) {
            Ok(found) => {
                for doubt in found {
                    let name = split_account(&doubt.failure.payment).0.to_owned();
                    by_account.entry(name).or_default().push(doubt);
                }
            }
            Err(problem) => {
                tracing::debug!(%shard, ?problem, "doubtful failures are decided later")
            }
        }
    }
    for (name, doubts) in by_account {
        let Some(account) = context.accounts.get(&name) else {
            tracing::warn!(
                account = name,
                "payments.accounts lacks the account of a suspended payment"
            );
            continue;
        };
        let page = account.gateway.list(Timestamp(0), None).await;
        if let Err(why) = &page {
            tracing::warn!(account = name, why, "the settlement reports cannot be read");
        }
        for doubt in doubts {
            let verdict = page.as_ref().ok().and_then(|it| doubt.verdict(it));
            if let Err(problem) = Box::pin(doubt.record(context, account, verdict)).await {
                tracing::warn!(order = %doubt.order, ?problem, "a doubtful failure is decided later");
            }
        }
    }
}

impl Doubt {
    /// Looks up in the settlement reports whether the failure was real. Returns `None` if they do not decide that yet.
    fn verdict(&self, page: &PaymentPage) -> Option<Verdict> {
        let suspension = &self.suspension;
        if page.complete_until? < suspension.since.max(suspension.reported_at) {
            return None;
        }
        let is_meant = |it: &&ListedPayment| it.reference == self.failure.payment;
        let payment = page.payments.iter().find(is_meant)?;
        let is_capture = suspension.cause == SuspensionCause::CaptureFailed;
        let is_own = |it: &&ListedFailure| {
            let has_amount = it.id.is_empty() && it.amount == suspension.amount;
            it.cause == suspension.cause
                && (is_capture || it.id == suspension.id.as_str() || has_amount)
        };
        let mut failures = payment.settlement.as_ref()?.failures.iter().filter(is_own);
        let has_failed = failures.clone().any(|it| it.repeated_at.is_none());
        let is_covered = !is_capture && payment.refunded >= self.refunded;
        match (has_failed, is_covered) {
            (true, false) => Some(Verdict::Failed),
            // A payment is only listed if it was settled.
            (false, _) if is_capture || failures.next().is_some() => Some(Verdict::Repeated),
            (_, true) => Some(Verdict::Covered),
            (false, false) => None,
        }
    }

    /// Records what the settlement reports show about a doubtful failure, or raises the alarm if they show nothing. A successful repetition
    /// of the capture or refund is recorded at once; everything else waits until the suspension has expired. The record has the time of the
    /// failure, so it has no effect if the ledger has a later event by now.
    async fn record(
        &self,
        context: &Context,
        account: &Account,
        verdict: Option<Verdict>,
    ) -> Result<(), Problem> {
        let Self {
            order,
            suspension,
            failure,
            ..
        } = self;
        if !matches!(verdict, Some(Verdict::Repeated)) && !self.has_expired(context).await? {
            return Ok(());
        }
        let kind = match (verdict, suspension.cause) {
            (Some(Verdict::Repeated), SuspensionCause::CaptureFailed) => EventKind::Captured {
                is_repetition: true,
            },
            (Some(Verdict::Repeated), _) => EventKind::Refunded {
                is_reversal: false,
                is_repetition: true,
            },
            (Some(Verdict::Failed), _) => failure.kind,
            (Some(Verdict::Covered), cause) => {
                let report = RecordSuspension {
                    order: *order,
                    id: failure.id.clone(),
                    cause,
                    is_open: false,
                    amount: failure.amount,
                    reason: failure.reason.clone(),
                    reported_at: suspension.reported_at,
                };
                let reference = failure.payment.clone();
                return follow(context, SuspensionNotice { reference, report }).await;
            }
            (None, cause) => {
                context.metrics.payments.count_alarm();
                tracing::error!(%order, payment = failure.payment, ?cause, "a failure may be a duplicate, and no settlement report decides it; the order stays suspended");
                return Ok(());
            }
        };
        let event = ProviderEvent {
            kind,
            code: "a line of a settlement report".to_owned(),
            ..failure.clone()
        };
        Box::pin(apply_to(context, account, &event, *order)).await?;
        Ok(())
    }

    /// Whether the period in which the provider repeats the capture or refund has ended, by the shard's clock. It does not count as ended
    /// while the inbox has an event of this payment.
    async fn has_expired(&self, context: &Context) -> Result<bool, Problem> {
        // An event that still waits in the inbox can be the repetition.
        let mut stored = stored_events(context).into_iter().filter_map(|(_, it)| it);
        let is_stored = stored.any(|it| it.payment == self.failure.payment);
        if is_stored || !is_old(&self.suspension, context.backend.now()) {
            return Ok(false);
        }
        let (home, deadline) = (self.order.home(), context.config.limits.deadline);
        context
            .backend
            .propose(home, Command::Tick, deadline)
            .await?;
        context.backend.catch_up(home, deadline).await?;
        context.read(home, |ledger, _| is_old(&self.suspension, ledger.now()))
    }
}
