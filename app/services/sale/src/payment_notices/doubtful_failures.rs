//! Resolution of *doubtful* failures: captures and refunds for which the payment provider's webhooks leave open whether
//! they have failed (ADR 0144).
//!
//! A provider can retry a failed capture or refund. After a retry, another failure webhook may report a new failure or
//! duplicate the old one. The provider's settlement reports resolve this, because they have a line for each real
//! failure and retry. The order stays suspended until the reports cover the time of the latest webhook, or until an
//! operator decides.

use std::collections::BTreeMap;
use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::payments::{RecordSuspension, Suspension, SuspensionCause};
use ledger::{Command, Ledger, Money, OrderId, Timestamp};
use payments::{
    Account, EventKind, ListedFailure, ListedPayment, MovementHistory, PaymentPage, ProviderEvent, SuspensionNotice,
    refunded_sum,
};
use tokio::time::Instant;

use super::events::apply_to;
use super::inbox::stored_events;
use super::suspensions::{follow, is_old};

/// The longest pause between two downloads of an account's settlement reports.
const PAUSE_MAX: Duration = Duration::from_hours(1);
/// Sets the pause between two downloads of a payment account's settlement reports, which show whether a capture or
/// refund has really failed. The pause grows while no report gives the answer: it is
/// `(usual delay of the reports + time waited) / PAUSE_DIVISOR`, and at most [`PAUSE_MAX`].
const PAUSE_DIVISOR: u32 = 16;

/// A suspended payment whose webhooks leave open whether a capture or refund has failed.
pub struct Doubt {
    order: OrderId,
    suspension: Suspension,
    /// The provider event that is applied if the failure is confirmed.
    failure: ProviderEvent,
    /// Whether the payment provider has stated that it will not retry the failed capture or refund.
    is_final: bool,
    /// The sum of the order's refunds according to the ledger.
    refunded: Money,
}

#[derive(Clone, Copy)]
enum Verdict {
    Repeated,
    Failed,
    /// The refund has failed, but the buyer is owed nothing: the settlement reports show as much refunded as the ledger
    /// does, for example €30 in both. Either the provider has retried the refund under another id, or the ledger has
    /// already recorded the failure.
    Covered,
}

fn doubts(ledger: &Ledger) -> Vec<Doubt> {
    let doubts = ledger.open_suspensions().filter_map(|(order, suspension)| {
        let history = MovementHistory::of(ledger, order, suspension.id.as_str());
        if !history.is_doubtful() {
            return None;
        }
        let payment = ledger.attempt(order, ledger.order(order)?.attempts)?;
        Some(Doubt {
            order,
            suspension: suspension.clone(),
            failure: ProviderEvent::of_expired(suspension, payment)?,
            is_final: history.has_final_failure(),
            refunded: refunded_sum(ledger, order),
        })
    });
    doubts.collect()
}

/// Collects from all shards the captures and refunds that were reported as failed, but whose failure is not confirmed
/// yet. They are grouped by the name of their payment account.
///
/// The result is empty after a restore from a backup, until the restored payments have been reconciled with the payment
/// provider's records.
fn doubts_by_account(context: &Context) -> BTreeMap<String, Vec<Doubt>> {
    let mut by_account: BTreeMap<String, Vec<Doubt>> = BTreeMap::new();
    if context.backend.awaits_reconciliation() {
        return by_account;
    }
    let Some(router) = context.backend.router() else {
        return by_account;
    };
    for shard in router.shards() {
        match context.read(shard, |ledger, _| doubts(ledger)) {
            Ok(found) => {
                for doubt in found {
                    let name = doubt.failure.payment.account().to_owned();
                    by_account.entry(name).or_default().push(doubt);
                }
            }
            Err(problem) => {
                tracing::debug!(%shard, ?problem, "doubtful failures are decided later")
            }
        }
    }
    by_account
}

/// Checks unconfirmed failures of captures and refunds against the provider's settlement reports, and ends the
/// suspensions that the reports decide. Raises the alarm for a suspension that is still undecided after ten days.
///
/// Each call downloads all reports of each affected payment account. A running node therefore uses [`DoubtWorker`],
/// which pauses between downloads.
pub async fn decide_doubtful_failures(context: &Context) {
    DoubtWorker::default().decide_due(context).await;
}

/// The worker that downloads a payment provider's settlement reports to check whether captures or refunds have really
/// failed. It keeps a download schedule for each payment account.
#[derive(Default)]
pub struct DoubtWorker {
    accounts: BTreeMap<String, Schedule>,
}

struct Schedule {
    /// The payment account's unconfirmed failures of captures and refunds. Each entry has the order and the time of the
    /// provider's latest webhook about the failure.
    doubts: Vec<(OrderId, Timestamp)>,
    changed_at: Instant,
    read_at: Option<Instant>,
}

impl DoubtWorker {
    /// Checks unconfirmed failures of captures and refunds against the payment provider's settlement reports. Only
    /// payment accounts whose next download is due are checked, so the call is cheap if none is due.
    pub async fn decide_due(&mut self, context: &Context) {
        for (name, doubts) in doubts_by_account(context) {
            let account = context.accounts.get(&name);
            let delay = account.and_then(|it| it.gateway.terms().list_delay);
            let schedule = self.accounts.entry(name.clone()).or_insert_with(|| Schedule {
                doubts: Vec::new(),
                changed_at: Instant::now(),
                read_at: None,
            });
            let current = doubts.iter().map(|it| (it.order, it.suspension.reported_at));
            let current: Vec<_> = current.collect();
            if current != schedule.doubts {
                (schedule.doubts, schedule.changed_at) = (current, Instant::now());
            }
            let waited = delay.map_or(Duration::MAX, |it| it + schedule.changed_at.elapsed());
            let pause = PAUSE_MAX.min(waited / PAUSE_DIVISOR);
            if schedule.read_at.is_some_and(|it| it.elapsed() < pause) {
                continue;
            }
            schedule.read_at = Some(Instant::now());
            match account {
                Some(account) => decide_by_reports(context, account, doubts).await,
                None => tracing::warn!(
                    account = name,
                    "payments.accounts lacks the account of a suspended payment"
                ),
            }
        }
    }
}

async fn decide_by_reports(context: &Context, account: &Account, doubts: Vec<Doubt>) {
    let page = account.gateway.list(Timestamp(0), None).await;
    if let Err(why) = &page {
        tracing::warn!(account = account.name, why, "the settlement reports cannot be read");
    }
    for doubt in doubts {
        let verdict = page.as_ref().ok().and_then(|it| doubt.verdict(it));
        if let Err(problem) = Box::pin(doubt.record_if_due(context, account, verdict)).await {
            tracing::warn!(order = %doubt.order, ?problem, "a doubtful failure is decided later");
        }
    }
}

impl Doubt {
    /// Finds an unconfirmed failure of a capture or refund, so that an operator can decide it. `id` is the provider's
    /// id of the refund, or the provider's id of the payment if a capture has failed.
    ///
    /// # Errors
    /// `NOT_FOUND` if the order has no unconfirmed failure with this id. The error's text lists the valid ids.
    pub async fn find(context: &Context, order: OrderId, id: &str) -> Result<Self, Problem> {
        let home = order.home();
        if !context.has_shard(home).await? {
            return Err(Problem::new(Code::ORDER_UNKNOWN, "no order of this cluster"));
        }
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(home, deadline).await?;
        let mut found = context.read(home, |ledger, _| doubts(ledger))?;
        found.retain(|it| it.order == order);
        if let Some(at) = found.iter().position(|it| it.id() == id) {
            return Ok(found.swap_remove(at));
        }
        let detail = match Vec::from_iter(found.iter().map(Self::id)).join(", ") {
            ids if ids.is_empty() => "no capture or refund of this order waits for a decision".to_owned(),
            ids => {
                format!("only these captures or refunds of the order wait for a decision: {ids}")
            }
        };
        Err(Problem::new(Code::NOT_FOUND, detail))
    }

    /// Records an operator's decision on whether a capture or refund has succeeded, and ends the payment's suspension.
    /// A failure is posted to the journal at once.
    ///
    /// # Errors
    /// `NOT_FOUND` if the suspension has ended or changed since it was looked up. After any other error the decision
    /// may be partly recorded, and the call can be repeated.
    pub async fn decide(&self, context: &Context, has_succeeded: bool) -> Result<(), Problem> {
        if Self::find(context, self.order, self.id()).await?.suspension != self.suspension {
            let detail = "the provider has just reported this capture or refund again";
            return Err(Problem::new(Code::NOT_FOUND, detail));
        }
        let account = context.accounts.get(self.failure.payment.account());
        let detail = "payments.accounts lacks the account of this payment";
        let account = account.ok_or_else(|| Problem::new(Code::NOT_READY, detail))?;
        let verdict = if has_succeeded {
            Verdict::Repeated
        } else {
            Verdict::Failed
        };
        Box::pin(self.record(context, account, verdict)).await
    }

    /// The provider's id of what may have failed: the refund's id for a refund, and the payment's id for a capture.
    fn id(&self) -> &str {
        match self.suspension.cause {
            SuspensionCause::CaptureFailed => self.failure.payment.id(),
            _ => &self.failure.id,
        }
    }

    /// Checks in the payment provider's settlement reports whether a capture or refund that was reported as failed has
    /// really failed. Returns `None` if the reports do not show that yet.
    fn verdict(&self, page: &PaymentPage) -> Option<Verdict> {
        let suspension = &self.suspension;
        // Reports state whole seconds, so one from the second of the webhook can lack its line.
        if page.complete_until? <= suspension.reported_at {
            return None;
        }
        let is_meant = |it: &&ListedPayment| it.reference == self.failure.payment;
        let payment = page.payments.iter().find(is_meant)?;
        let is_capture = suspension.cause == SuspensionCause::CaptureFailed;
        let is_own = |it: &&ListedFailure| {
            let has_amount = it.id.is_empty() && it.amount == suspension.amount;
            it.cause == suspension.cause && (is_capture || it.id == suspension.id.as_str() || has_amount)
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

    /// Ends a payment's suspension once the payment provider's settlement reports show for certain whether its capture
    /// or refund has failed.
    ///
    /// The result is recorded at once if the provider's retry has succeeded, or if the provider will not retry.
    /// Otherwise a retry may still follow, so the result is recorded only when the suspension has expired. If the
    /// reports give no result by then, an alarm asks an operator to decide.
    async fn record_if_due(
        &self,
        context: &Context,
        account: &Account,
        verdict: Option<Verdict>,
    ) -> Result<(), Problem> {
        let is_settled = verdict.is_some_and(|it| self.is_final || matches!(it, Verdict::Repeated));
        if !is_settled && !self.has_expired(context).await? {
            return Ok(());
        }
        let Some(verdict) = verdict else {
            context.metrics.payments.count_alarm();
            tracing::error!(
                order = %self.order,
                payment = %self.failure.payment,
                id = self.id(),
                cause = ?self.suspension.cause,
                "no settlement report decides a doubtful failure, so the order stays suspended; see `usher payments decide --help`"
            );
            return Ok(());
        };
        self.record(context, account, verdict).await
    }

    /// Records whether the capture or refund has really failed, and ends the payment's suspension. The command carries
    /// the time of the latest known webhook, so the ledger ignores it if a later webhook has arrived.
    async fn record(&self, context: &Context, account: &Account, verdict: Verdict) -> Result<(), Problem> {
        let (order, failure) = (self.order, &self.failure);
        let kind = match (verdict, self.suspension.cause) {
            (Verdict::Repeated, SuspensionCause::CaptureFailed) => EventKind::Captured { is_repetition: true },
            (Verdict::Repeated, _) => EventKind::Refunded {
                is_reversal: false,
                is_repetition: true,
            },
            (Verdict::Failed, _) => failure.kind,
            (Verdict::Covered, cause) => {
                let report = RecordSuspension {
                    order,
                    id: failure.id.clone(),
                    cause,
                    is_open: false,
                    amount: failure.amount,
                    reason: failure.reason.clone(),
                    reported_at: self.suspension.reported_at,
                };
                let reference = failure.payment.clone();
                return follow(context, SuspensionNotice { reference, report }).await;
            }
        };
        let event = ProviderEvent {
            kind,
            code: "the decision of a doubtful failure".to_owned(),
            ..failure.clone()
        };
        Box::pin(apply_to(context, account, &event, order)).await
    }

    /// Whether the period in which the payment provider may retry a failed capture or refund has ended, by the shard's
    /// clock. Returns `false` while a webhook about this payment is still waiting in the inbox, because that webhook
    /// may report the retry.
    async fn has_expired(&self, context: &Context) -> Result<bool, Problem> {
        // An event that still waits in the inbox can be the repetition.
        let mut stored = stored_events(context).into_iter().filter_map(|(_, it)| it);
        let is_stored = stored.any(|it| it.payment == self.failure.payment);
        if is_stored || !is_old(&self.suspension, context.backend.now()) {
            return Ok(false);
        }
        let (home, deadline) = (self.order.home(), context.config.limits.deadline);
        context.backend.propose(home, Command::Tick, deadline).await?;
        context.backend.catch_up(home, deadline).await?;
        context.read(home, |ledger, _| is_old(&self.suspension, ledger.now()))
    }
}
