//! Suspension of a payment while the provider retries its failed capture or refund. A suspension expires after ten days
//! (ADR 0144).

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use ledger::payments::{PaymentRef, Suspension};
use ledger::{Command, Ledger, OrderId, Rejection, ShardId, Timestamp};
use payments::{MovementHistory, ProviderEvent, REPETITION_PERIOD, SuspensionNotice};

use super::events::{apply_to, check_leader};
use super::inbox::stored_events;
use super::location::Location;
use super::{propose, send_again};

/// Records the start or the end of a payment's suspension. A payment is suspended when its capture or refund has failed
/// and the provider may retry it. A new suspension raises the alarm, even if the payment belongs to no paid order.
pub(super) async fn follow(live: &Context, notice: SuspensionNotice) -> Result<(), Problem> {
    let SuspensionNotice { reference, report } = notice;
    let (order, home) = (report.order, report.order.home());
    // The notice before this one may have completed the sale.
    let deadline = live.config.limits.deadline;
    live.backend.catch_up(home, deadline).await?;
    let location = Location::find(live, order).await?;
    let context = &location.context;
    let (is_own, is_known) = context.read(home, |ledger, _| {
        let latest = ledger.order(order);
        let latest = latest.and_then(|it| ledger.attempt(order, it.attempts));
        let is_own = latest.is_some_and(|it| it.reference == reference);
        let known = ledger.suspension(order, &report.id);
        (is_own, is_own && known.is_some())
    })?;
    let mut is_new = !is_known;
    if is_own {
        let command = Command::RecordSuspension(Box::new(report.clone()));
        match propose(context, order, command).await? {
            Ok(_) => is_new = true,
            Err(Rejection::OrderInPayment) => return Err(send_again()),
            // The ledger has this report or a later one, or the order is not paid.
            Err(_) => {}
        }
    }
    location.confirm()?;
    if is_new && report.is_open {
        context.metrics.payments.count_alarm();
        tracing::error!(
            %order,
            payment = %reference,
            cause = ?report.cause,
            amount = report.amount.0,
            reason = report.reason,
            "a capture or refund has failed, and the provider may repeat it"
        );
    }
    Ok(())
}

/// Ends the suspensions of failed captures and refunds that the provider has not retried within [`REPETITION_PERIOD`],
/// and posts those failures to the journal. An error in one shard or order is logged, and the next call tries again.
/// Suspensions whose failure is unconfirmed are skipped; `doubtful_failures.rs` handles them.
pub async fn end_expired_suspensions(context: &Context) {
    // The report of a repetition may have been lost with the log's last entries.
    if context.backend.awaits_reconciliation() {
        return;
    }
    let Some(router) = context.backend.router() else {
        return;
    };
    for shard in router.shards() {
        if let Err(problem) = end_expired_in(context, shard).await {
            tracing::debug!(%shard, ?problem, "expired suspensions are ended later");
        }
    }
}

pub(super) fn is_old(suspension: &Suspension, now: Timestamp) -> bool {
    now.since_ms(suspension.since) / 1_000 >= REPETITION_PERIOD.as_secs()
}

fn expired(ledger: &Ledger, now: Timestamp) -> Vec<(OrderId, ProviderEvent)> {
    let open = ledger.open_suspensions();
    let old = open
        .filter(|(order, it)| is_old(it, now) && !MovementHistory::of(ledger, *order, it.id.as_str()).is_doubtful());
    let events = old.filter_map(|(order, suspension)| {
        let payment = ledger.attempt(order, ledger.order(order)?.attempts)?;
        Some((order, ProviderEvent::of_expired(suspension, payment)?))
    });
    events.collect()
}

async fn end_expired_in(context: &Context, shard: ShardId) -> Result<(), Problem> {
    let now = context.backend.now();
    if context.read(shard, |it, _| expired(it, now.max(it.now())).is_empty())? {
        return Ok(());
    }
    check_leader(context, shard)?;
    // This node's clock can be wrong, so it only causes an entry, which advances the clock of an idle shard.
    let deadline = context.config.limits.deadline;
    let tick = context.backend.propose(shard, Command::Tick, deadline);
    tick.await?;
    context.backend.catch_up(shard, deadline).await?;
    let due = context.read(shard, |ledger, _| expired(ledger, ledger.now()))?;
    // An event that still waits in the inbox can be the repetition, so the suspension of its payment does not expire
    // yet.
    let stored = stored_events(context).into_iter();
    let stored: BTreeSet<PaymentRef> = stored.filter_map(|(_, it)| Some(it?.payment)).collect();
    for (order, event) in due {
        if stored.contains(&event.payment) {
            continue;
        }
        let name = event.payment.account();
        let Some(account) = context.accounts.get(name) else {
            tracing::warn!(%order, account = name, "payments.accounts lacks the account of a suspended payment");
            continue;
        };
        if let Err(problem) = Box::pin(apply_to(context, account, &event, order)).await {
            tracing::warn!(%order, ?problem, "an expired suspension is ended later");
        }
    }
    Ok(())
}
