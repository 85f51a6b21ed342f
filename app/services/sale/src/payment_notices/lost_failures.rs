//! Failures of refunds that a reconciliation finds at the provider. Their webhooks do not come again if log entries that were lost in a
//! restore have acknowledged them.
//!
//! The provider lists all failures, including those that the ledger has, and those of other programs. They change nothing.

use api_types::problem::{Code, Problem};
use base::Context;
use ledger::OrderId;
use ledger::payments::AttemptState::{RefundAccepted, Refunded, Refunding};
use payments::{Account, FailedDashboardRefund, FailedRefund, ProviderEvent, failures_of_key};

use super::location::Location;
use super::summed_refunds::is_summed;
use super::{NamedAttempt, dashboard_refunds, events, refunds};

/// Records the failure of a refund that Usher has requested, if the ledger counts that refund as made. It becomes a debt and is
/// not retried, because staff may have paid it in another way after the backup.
///
/// # Errors
/// The call has to be repeated.
pub async fn record_lost_failure(
    context: &Context,
    account: &Account,
    failed: &FailedRefund,
) -> Result<(), Problem> {
    let record = async {
        let named = NamedAttempt::find(context, &failed.order, &failed.key, None).await?;
        let location = locate(context, named.order).await?;
        let is_counted = location.context.read(named.order.home(), |ledger, _| {
            ledger
                .attempt(named.order, named.attempt)
                .is_some_and(|it| {
                    let failures = it.rare.refund().map_or(0, |it| it.failures);
                    matches!(it.state, Refunding | RefundAccepted | Refunded)
                        && failures == failures_of_key(&failed.key)
                })
        })?;
        match is_counted && !is_summed(&location.context, &named, failed)? {
            true => refunds::fail(context, account, failed.clone()).await,
            false => location.confirm(),
        }
    };
    unless_foreign(Box::pin(record).await)
}

/// Records the failure of a refund in the provider's dashboard, if the ledger's refunds exceed the provider's. The failures of Usher's own
/// refunds have to be recorded before.
///
/// # Errors
/// The call has to be repeated.
pub async fn record_lost_dashboard_failure(
    context: &Context,
    account: &Account,
    failed: &FailedDashboardRefund,
) -> Result<(), Problem> {
    let record = async {
        let Some(named) = NamedAttempt::look_up(context, account, &failed.reference, None).await?
        else {
            return Ok(());
        };
        let (order, location) = (named.order, locate(context, named.order).await?);
        named.check_account(&location.context, account).await?;
        let is_pending = location.context.read(order.home(), |ledger, _| {
            let known = ledger.order(order);
            known.is_some_and(|it| ledger.dashboard_refunds(it).is_none())
        })?;
        // The pending refund may wait for the end of the reconciliation, which therefore cannot wait for it.
        if is_pending {
            context.metrics.payments.count_alarm();
            tracing::error!(%order, ?failed, "a failed refund may be missing; compare the order with the provider");
            return Ok(());
        }
        dashboard_refunds::record(&location.context, account, &named, failed).await?;
        location.confirm()
    };
    unless_foreign(Box::pin(record).await)
}

/// Records an event that stands for a line of a settlement report.
///
/// # Errors
/// The event may be recorded in part.
pub async fn record_lost_event(
    context: &Context,
    event: &ProviderEvent,
    order: OrderId,
) -> Result<(), Problem> {
    let account = context.accounts.get(event.payment.account());
    let detail = "payments.accounts lacks the account of this payment";
    let account = account.ok_or_else(|| Problem::new(Code::NOT_READY, detail))?;
    Box::pin(events::apply_to(&context.live(), account, event, order)).await?;
    Ok(())
}

async fn locate(context: &Context, order: OrderId) -> Result<Location, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(order.home(), deadline).await?;
    Location::find(context, order).await
}

/// Skips a refund that belongs to no order of this cluster, or to another name of the same account.
fn unless_foreign(recorded: Result<(), Problem>) -> Result<(), Problem> {
    match recorded {
        Err(problem) if problem.code() == Code::WEBHOOK_INVALID => Ok(()),
        recorded => recorded,
    }
}
