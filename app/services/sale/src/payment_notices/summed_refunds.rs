//! Failures of refunds whose requests were lost in a restore or a repair.
//!
//! The ledger knows such refunds only from the provider's sum, like refunds in the provider's dashboard: two lost refunds of €50 are one
//! record of €100. The attempt number in a lost refund's key can name that record, a later refund, or nothing. Its failure is therefore
//! recorded by its amount.

use api_types::problem::Problem;
use base::Context;
use ledger::PlaceMask;
use ledger::payments::Attempt;
use ledger::payments::AttemptState::{RefundAccepted, Refunded, Refunding};
use payments::{Account, FailedRefund, failures_of_key, is_key_of_refund};

use super::location::Location;
use super::{NamedAttempt, dashboard_refunds, refunds};

/// Records that a refund with one of Usher's keys has failed.
pub(super) async fn fail(
    context: &Context,
    account: &Account,
    failed: FailedRefund,
) -> Result<(), Problem> {
    let Some(by_amount) = failed.by_amount() else {
        return refunds::fail(context, account, failed).await;
    };
    let named = NamedAttempt::find(context, &failed.order, &failed.key, None).await?;
    let deadline = context.config.limits.deadline;
    let home = named.order.home();
    context.backend.catch_up(home, deadline).await?;
    let location = Location::find(context, named.order).await?;
    match is_summed(&location.context, &named, &failed)? {
        true => dashboard_refunds::fail(context, account, by_amount).await,
        false => refunds::fail(context, account, failed).await,
    }
}

/// Whether the ledger can know the failed refund only as a part of a sum.
pub(super) fn is_summed(
    context: &Context,
    named: &NamedAttempt,
    failed: &FailedRefund,
) -> Result<bool, Problem> {
    let Some((_, amount)) = failed.payment else {
        return Ok(false);
    };
    let is_repaired = context.read(named.order.home(), |it, _| it.generation() > 0)?;
    let has_lost_entries = is_repaired || !context.backend.restores().is_empty();
    let failures = failures_of_key(&failed.key);
    let is_requested = |attempt: &Attempt| {
        let refund = attempt.rare.refund();
        let (seats, request) = refund.map_or((PlaceMask::NONE, 0), |it| (it.seats, it.request));
        let recorded = refund.map_or(0, |it| it.failures);
        // The refund of an order's last tickets has the number of the payment, whose record exists without any refund.
        let is_counted = matches!(attempt.state, Refunding | RefundAccepted | Refunded);
        let is_current = is_counted && recorded == failures && amount <= attempt.amount;
        // A repeated webhook has fewer failures than its record. So has a lost refund whose sum has failed in part.
        let is_repeated = recorded > failures && !has_lost_entries;
        is_key_of_refund(&failed.key, seats, request)
            && !refund.is_some_and(|it| it.in_dashboard)
            && (is_current || is_repeated)
    };
    context.read(named.order.home(), |ledger, _| {
        let attempt = ledger.attempt(named.order, named.attempt);
        let has_sum = ledger.order(named.order).is_some_and(|order| {
            let known = ledger.dashboard_refunds(order);
            known.is_none_or(|(_, refunds)| !refunds.is_empty())
        });
        has_sum && !attempt.is_some_and(is_requested)
    })
}
