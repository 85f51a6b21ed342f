//! Refunds that people have made in the provider's dashboard, and that fail or are cancelled later. Their money is owed to the buyer.
//!
//! The ledger has only the amounts of such refunds. It lacks the failure as far as they exceed the provider's present sum.

use api_types::problem::Problem;
use futures::future::BoxFuture;
use ledger::exchanges::ExchangeLink;
use ledger::orders::Order;
use ledger::payments::AttemptState;
use ledger::{Command, Ledger, OrderId, version};
use payments::FailedDashboardRefund;

use super::refunds::follow_sum;
use super::{Location, PaymentRef, carry_losses, not_looked_up, propose, send_again};
use crate::Context;
use crate::orders::origin::{later_exchanges, read_order};

pub(super) async fn fail(context: &Context, failed: FailedDashboardRefund) -> Result<(), Problem> {
    if let Some(named) = PaymentRef::look_up(context, &failed.reference, None).await? {
        let location = Location::find(context, named.order).await?;
        record(&location.context, &named, &failed).await?;
        location.confirm()?;
    }
    context.metrics.payments.count_alarm();
    let FailedDashboardRefund {
        reference,
        amount,
        reason,
    } = failed;
    tracing::error!(
        payment = reference,
        amount,
        reason,
        "a refund that was made in the provider's dashboard has failed"
    );
    Ok(())
}

async fn record(
    context: &Context,
    named: &PaymentRef,
    failed: &FailedDashboardRefund,
) -> Result<(), Problem> {
    let (order, home) = (named.order, named.order.home());
    context
        .backend
        .catch_up(home, context.config.limits.deadline)
        .await?;
    // Before the provider is asked: a later refund must not count as one that it lacks.
    let known = context.read(home, |ledger, _| {
        let order = ledger
            .order(order)
            .filter(|it| it.attempts == named.attempt)?;
        (ledger.version() >= version::JOURNAL).then(|| ledger.dashboard_refunds(order))
    })?;
    let Some(known) = known else {
        return Ok(());
    };
    let (recorded, mut refunds) = known.ok_or_else(send_again)?;
    let total = context.gateway.refunded_total(&failed.reference).await;
    let total = total.map_err(|why| not_looked_up(context, &failed.reference, &why))?;
    let mut left = total
        .map_or(0, |total| recorded.saturating_sub(total))
        .min(failed.amount);
    // One refund can have settled several debts.
    refunds.sort_by_key(|refund| (refund.amount != left, refund.amount > left));
    for refund in refunds {
        if left == 0 || refund.amount == 0 {
            continue;
        }
        left = left.saturating_sub(refund.amount);
        let command = Command::AbandonRefund {
            order,
            attempt: refund.number,
            opened_s: refund.opened_s.seconds(),
            failures: refund.rare.refund().map_or(0, |it| it.failures),
            reason: failed.reason.clone(),
        };
        // After a rejection, a concurrent report of the same failure records the rest.
        if propose(context, order, command).await?.is_err() {
            break;
        }
    }
    // The ledger has one amount for refunds that were reported together. Those that have not failed are recorded again.
    if follow_sum(context, named, &failed.reference, total, false).await? {
        carry_losses(context, order).await?;
    }
    close_paid_out(context, order).await
}

/// Closes the debts of an order if the failed refund was a second one: a clerk has paid that money out for a later exchange.
async fn close_paid_out(context: &Context, id: OrderId) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(id.home(), deadline).await?;
    let known = context.read(id.home(), |ledger, _| {
        let order = ledger.order(id)?;
        let owed: u64 = ledger.debts_of(order).iter().map(|it| it.amount).sum();
        let links = later_exchanges(ledger, order);
        (owed > 0).then(|| (owed + ledger.closed_debts(order), links))
    })?;
    if let Some((unpaid, links)) = known
        && unpaid <= refunded_twice(&context.live(), links).await?
    {
        let closed = propose(context, id, Command::SettleRefunds { order: id }).await?;
        closed.map_err(|_| send_again())?;
    }
    Ok(())
}

/// What was refunded in the dashboard although it was paid out for these exchanges or for later ones.
fn refunded_twice(live: &Context, links: Vec<ExchangeLink>) -> BoxFuture<'_, Result<u64, Problem>> {
    Box::pin(async move {
        let read = |ledger: &Ledger, order: &Order| {
            let (_, refunds) = ledger.dashboard_refunds(order).unwrap_or_default();
            let paid_out = refunds.iter();
            let paid_out = paid_out.filter(|it| it.state == AttemptState::ReturnedOtherwise);
            let own: u64 = paid_out.map(|it| it.amount).sum();
            (own, later_exchanges(ledger, order))
        };
        let mut sum = 0;
        for link in links {
            let found = read_order(live, link.event, link.order, read).await?;
            let (own, further) = found.unwrap_or_default();
            sum += own + refunded_twice(live, further).await?;
        }
        Ok(sum)
    })
}
