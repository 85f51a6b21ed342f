//! Reconciliation of a restored cluster, or of a repaired shard, with its payment provider.
//!
//! The provider may have made refunds and chargebacks after the backup's cut. A ledger that lacks them would return the
//! same money again, so no refund of a payment begins until [`reconcile`] has read its account, or an operator has
//! skipped that. Every step can be repeated. An archived event is restored only if its file lacks such money.
//!
//! A restored shop is also closed. [`losses()`] shows what it has lost, and [`resume()`] opens it. What the provider
//! cannot tell is left to [`decide`], and holds only its own order.

mod accounts;
mod credit;
mod decisions;
mod delayed_lists;
mod failures;
mod findings;
mod listed;
mod listed_disputes;
mod losses;
mod lost_mail;
mod lost_payments;
mod paused_sales;
mod reading;
mod resume;
mod settlement;
mod shard_repair;
mod ticket_names;

use std::time::Duration;

use api_types::problem::{Code, Problem};
use base::archive::calculate;
use base::{Context, blocking, rejections};
use catalogue::backend::{catch_up_all, read_catalogue};
use catalogue::restores::RECONCILE_ACTION;
use catalogue::{Actor, AuditEntry, Catalogue, CatalogueCommand};
use ledger::{Command, Ledger, OrderId, Rejection, ShardId, Timestamp};

use accounts::{AccountScan, is_current};
pub use decisions::{Decision, OpenDecision, Question, TicketChoice, decide, decisions_of, open_decisions};
pub use delayed_lists::ReportWait;
use listed::{Returned, list_payments};
pub use losses::{Loss, LossKind, Losses, UnreadAccount, UnreadCause, losses};
use reading::record_all;
pub use resume::{Refusal, Resume, Resumed, awaits_payments, follow_up, refusal, resume};
pub use shard_repair::{BankRecords, RepairWait, repair_shards};

/// The lost entries can continue a payment that has begun this long before the copy's clock.
const PAYMENT_AGE_MS_MAX: u64 = 3_600_000;

/// Records the providers' refunds and chargebacks, and allows refunds again, account by account. It also runs in a
/// closed shop. If a settlement report is still missing, it returns the pause after which it has to be called again,
/// with the same `wait`.
///
/// # Errors
/// A provider or a group has not answered. The call has to be repeated.
pub async fn reconcile(context: &Context, wait: &mut ReportWait) -> Result<Option<Duration>, Problem> {
    // Newer records can evict the one in the audit log.
    wait.since = read_catalogue(&*context.backend, Catalogue::awaits_report_since).or(wait.since);
    check_accounts_exist(context).await?;
    let mut pass = AccountScan::begin(context)?;
    let (current, delayed): (Vec<_>, Vec<_>) = accounts::unreconciled(context)
        .into_iter()
        .partition(|it| is_current(it));
    let results = Box::pin(reading::read_accounts(context, &current)).await?;
    for (account, result) in current.into_iter().zip(results) {
        pass.refunded += result.as_ref().map_or(0, |refunded| *refunded);
        pass.add(account, result.map(|_| None));
    }
    for account in delayed {
        let read = delayed_lists::reconcile(context, account, wait, &mut pass.refunded);
        let mut result = Box::pin(read).await;
        if matches!(result, Ok(None)) {
            let held = Box::pin(reading::hold_undecided(context, account));
            result = held.await.map(|()| None);
        }
        pass.add(account, result);
    }
    if !pass.is_complete() {
        return pass.record_accounts(context).await;
    }
    let about = format!("{} payments were refunded after the cut", pass.refunded);
    let entry = own_entry(context, RECONCILE_ACTION, about);
    change_catalogue(context, entry, CatalogueCommand::EndReconciliation).await?;
    Ok(None)
}

/// A restored node does not know which accounts the old cluster had. Money that has moved at a missing one would never
/// be recorded.
async fn check_accounts_exist(context: &Context) -> Result<(), Problem> {
    for shard in context.router()?.shards() {
        let ledger = context.read(shard, |ledger, _| ledger.clone())?;
        let accounts = context.accounts.clone();
        let checked = blocking::run(move || accounts.check_none_is_missing(&ledger)).await;
        let checked = checked.unwrap_or_else(|| Err("the node is stopping".to_owned()));
        checked.map_err(|why| Problem::new(Code::NOT_READY, why))?;
    }
    Ok(())
}

async fn catch_up(context: &Context) -> Result<(), Problem> {
    Ok(catch_up_all(&*context.backend, context.config.limits.deadline).await?)
}

/// Collects what `scan` finds in a copy of each shard, beside the runtime's threads. The copies have everything that
/// was acknowledged.
async fn scan_shards<T: Send + 'static>(
    context: &Context,
    scan: impl Fn(&Context, &Ledger) -> Vec<T> + Send + 'static,
) -> Result<Vec<T>, Problem> {
    catch_up(context).await?;
    let copy = |shard| context.read(shard, |ledger, _| ledger.clone());
    let ledgers = context.router()?.shards().map(copy);
    let (ledgers, context) = (ledgers.collect::<Result<Vec<_>, _>>()?, context.clone());
    calculate(move || Ok(ledgers.iter().flat_map(|it| scan(&context, it)).collect())).await
}

/// The last millisecond that can belong to the state from which a shard was last restored or repaired.
fn cut_of(context: &Context, shard: ShardId) -> Timestamp {
    let cut_s = read_catalogue(&*context.backend, |it| it.latest_cut_s(shard));
    Timestamp(u64::from(cut_s) * 1_000 + 999)
}

fn is_closed(context: &Context) -> bool {
    read_catalogue(&*context.backend, Catalogue::is_closed)
}

/// The audit record of a step that no person has asked for.
fn own_entry(context: &Context, action: &str, about: String) -> AuditEntry {
    AuditEntry {
        id: context.random_id(),
        actor: Actor::CommandLine,
        request: String::new(),
        action: action.to_owned(),
        about,
    }
}

async fn change_catalogue(context: &Context, entry: AuditEntry, command: CatalogueCommand) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    let outcome = committed.await?.outcome;
    outcome.map(drop).map_err(rejections::catalogue)
}

/// Returns whether the command has changed the ledger. Rejections that a repetition cannot change are left to an
/// operator.
async fn record(context: &Context, order: OrderId, command: Command) -> Result<bool, Problem> {
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose(order.home(), command, deadline);
    match committed.await?.outcome {
        Ok(_) => Ok(true),
        Err(Rejection::PaymentStale) => Ok(false),
        Err(Rejection::OrderInPayment | Rejection::EventSealed) => {
            let detail = format!("order {order} is being paid or archived");
            Err(Problem::new(Code::NOT_READY, detail))
        }
        Err(rejection) => {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, ?rejection, "money that the provider has returned cannot be recorded");
            Ok(false)
        }
    }
}
