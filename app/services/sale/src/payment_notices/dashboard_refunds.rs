//! Handling of refunds that were made in the payment provider's dashboard and later fail or are cancelled. The buyer is still owed the
//! money of a failed refund.
//!
//! The ledger knows dashboard refunds only by their amounts, so a failure is found by comparing sums. For example, the ledger has refunds
//! of €30 and €20, and the provider now states a sum of €30. Then the failure of €20 is still to be recorded. If both sums are €30, the
//! failure was recorded before.

use api_types::problem::Problem;
use base::Context;
use ledger::payments::Attempt;
use ledger::{Command, Money, OrderId};
use payments::{Account, FailedDashboardRefund};

use super::carried_losses::carry_losses;
use super::location::Location;
use super::refunds::follow_sum;
use super::{NamedAttempt, not_looked_up, propose, send_again};

pub(super) async fn fail(
    context: &Context,
    account: &Account,
    failed: FailedDashboardRefund,
) -> Result<(), Problem> {
    if let Some(named) = NamedAttempt::look_up(context, account, &failed.reference, None).await? {
        let location = Location::find(context, named.order).await?;
        named.check_account(&location.context, account).await?;
        record(&location.context, account, &named, &failed).await?;
        location.confirm()?;
    }
    context.metrics.payments.count_alarm();
    let FailedDashboardRefund {
        reference,
        amount,
        reason,
    } = failed;
    tracing::error!(
        payment = %reference, amount = amount.0,
        reason,
        "a refund that was made in the provider's dashboard has failed"
    );
    Ok(())
}

pub(super) async fn record(
    context: &Context,
    account: &Account,
    named: &NamedAttempt,
    failed: &FailedDashboardRefund,
) -> Result<(), Problem> {
    let (order, home) = (named.order, named.order.home());
    context
        .backend
        .catch_up(home, context.config.limits.deadline)
        .await?;
    // The ledger is read before the provider is asked. Otherwise a refund that is made in between would look like a failed one.
    let known = context.read(home, |ledger, _| {
        let order = ledger
            .order(order)
            .filter(|it| it.attempts == named.attempt)?;
        Some(ledger.dashboard_refunds(order))
    })?;
    let Some(known) = known else {
        return Ok(());
    };
    let (recorded, refunds) = known.ok_or_else(send_again)?;
    let total = account.gateway.refunded_total(&failed.reference).await;
    let total = total.map_err(|why| not_looked_up(context, &failed.reference, &why))?;
    let left = total
        .map_or(Money::ZERO, |total| recorded.saturating_sub(total))
        .min(failed.amount);
    abandon(context, order, refunds, left, &failed.reason).await?;
    carry_losses(context, order).await?;
    // The ledger has one amount for refunds that were reported together. Those that have not failed are recorded again.
    if follow_sum(context, named, &failed.reference, total, false).await? {
        carry_losses(context, order).await?;
    }
    Ok(())
}

/// Records that a refund made in the payment provider's dashboard has failed. `left` is the failed amount, and `refunds` are the order's
/// dashboard refunds in the ledger.
///
/// A recorded refund can only be marked as failed in full, so more than `left` may be marked. The function returns the excess, which the
/// caller has to record as a new refund. For example, if €20 have failed and the only recorded refund is €50, the result is €30.
pub(super) async fn abandon(
    context: &Context,
    order: OrderId,
    mut refunds: Vec<Attempt>,
    mut left: Money,
    reason: &str,
) -> Result<Money, Problem> {
    // One refund can have settled several debts, so a failure of 50 EUR can match records of 30 and 20. A record with exactly the failed
    // amount is taken first, then smaller ones, and larger ones last.
    refunds.sort_by_key(|refund| (refund.amount != left, refund.amount > left));
    let mut excess = Money::ZERO;
    for refund in refunds {
        if left.is_zero() || refund.amount.is_zero() {
            continue;
        }
        let command = Command::AbandonRefund {
            order,
            attempt: refund.number,
            opened_s: refund.opened_s.seconds(),
            failures: refund.rare.refund().map_or(0, |it| it.failures),
            reason: reason.to_owned(),
        };
        // After a rejection, a concurrent report of the same failure records the rest.
        if propose(context, order, command).await?.is_err() {
            break;
        }
        excess = refund.amount.saturating_sub(left);
        left = left.saturating_sub(refund.amount);
    }
    Ok(excess)
}
