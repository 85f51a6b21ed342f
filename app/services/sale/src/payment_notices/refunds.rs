//! Handling of the payment provider's reports about refunded money.
//!
//! A provider states how much of a payment has been refunded so far. That sum includes both Usher's refunds and refunds made in the
//! provider's dashboard. Usher records each of its own refunds in the ledger before it asks the provider. So an up-to-date replica can tell
//! the two kinds apart.

use api_types::problem::Problem;
use base::Context;
use catalogue::backend::read_catalogue;
use ledger::exchanges::CarriedMoney;
use ledger::payments::{PaymentRef, ReturnedSum};
use ledger::{Command, Money, OrderId, Rejection};
use payments::{
    Account, AttemptName, FailedRefund, PaymentNotice, ProviderState, RefundFailure,
    failures_of_key,
};

use super::carried_losses::carry_losses;
use super::location::Location;
use super::{NamedAttempt, propose, send_again};
use crate::checkout::credit::gather_granted;
use crate::orders::origin::{Loss, carried_money};

/// Records the refunds that staff have made in the payment provider's dashboard, according to a notice about a payment. Returns `true` if
/// the notice is fully handled, and `false` if the caller still has to record the payment state that the notice reports.
pub(super) async fn follow(
    context: &Context,
    named: &NamedAttempt,
    notice: &PaymentNotice,
) -> Result<bool, Problem> {
    let is_whole = notice.payment.state == ProviderState::Refunded;
    let reference = &notice.payment.reference;
    follow_sum(context, named, reference, notice.refunded, is_whole).await
}

/// Detects and records refunds that were made in the payment provider's dashboard. `refunded` is the provider's total of refunds for the
/// payment `reference`. If that total is €50 and Usher has refunded €30, the other €20 were refunded in the dashboard. `is_whole` says that
/// the provider reports the whole payment as refunded.
///
/// Returns `true` if the provider's report is fully handled, and `false` if the caller still has to record the reported payment state.
pub(super) async fn follow_sum(
    context: &Context,
    named: &NamedAttempt,
    reference: &PaymentRef,
    refunded: Option<Money>,
    is_whole: bool,
) -> Result<bool, Problem> {
    if !is_whole && refunded.unwrap_or_default().is_zero() {
        return Ok(false);
    }
    let (order, key) = (named.order, named.key());
    let home = order.home();
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(home, deadline).await?;
    let judge = |refunded: Option<Money>, carried: &[CarriedMoney]| {
        context.read(home, |ledger, _| {
            // The ledger takes any number of a partial refund for the order's payment. Only Usher's key proves that it was one.
            if named.opened_s.is_none() && ledger.attempt(order, key.attempt).is_none() {
                return None;
            }
            let price = ledger.original_price(key).map(|(price, _)| price);
            let total = refunded.or(price.filter(|_| is_whole))?;
            let paid = ledger.order(order)?.attempts;
            let sum = ledger.judge_returned(key, total, carried)?;
            Some((sum, total, paid))
        })
    };
    let mut found = judge(refunded, &[])?;
    let (mut failures, mut carried) = (0, Vec::new());
    if let Some((ReturnedSum::Rest | ReturnedSum::Part(_), reported, ..)) = found {
        gather_granted(context, order).await?;
        let current = current_sum(context, order, reference, reported).await?;
        failures = current.failures;
        carried = carried_money(context, order, Loss::Refund).await?;
        found = judge(Some(current.total), &carried)?;
    }
    let Some((sum, total, attempt)) = found else {
        return Ok(false);
    };
    let command = match sum {
        ReturnedSum::Early => return Err(send_again()),
        // The other tickets of the order stay valid. Providers also count refunds that they have only accepted, so the payment worker
        // asks what has become of them.
        ReturnedSum::Own => return Ok(true),
        ReturnedSum::Rest | ReturnedSum::Part(_) => Command::RecordReturned {
            order,
            attempt,
            opened_s: named.opened_s,
            total,
            failures,
            carried,
            report: 0,
        },
    };
    let is_new = match propose(context, order, command).await? {
        // A refund has failed since the provider was asked.
        Err(Rejection::OrderInPayment) => return Err(send_again()),
        // A second report of the same refund is rejected.
        outcome => outcome.is_ok(),
    };
    if let ReturnedSum::Part(amount) = sum
        && is_new
    {
        raise_alarm(context, named, amount);
    }
    if is_new {
        report_unpaid_credit(context, order).await?;
    }
    Ok(true)
}

/// Raises the alarm if a buyer was compensated twice: with store credit that cannot be withdrawn, and with money from the payment provider.
/// For example, a buyer has received €40 as credit and spent it, and staff then refund the same €40 in the provider's dashboard.
pub async fn report_unpaid_credit(context: &Context, order: OrderId) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(order.home(), deadline).await?;
    let amount = context.read(order.home(), |ledger, _| {
        ledger
            .order(order)
            .map_or(Money::ZERO, |it| ledger.unpaid_credit(it))
    })?;
    if amount.is_positive() {
        context.metrics.payments.count_alarm();
        tracing::error!(%order, amount = amount.0, "the buyer has used credit whose money was returned at the provider");
    }
    Ok(())
}

/// The total of a payment's refunds according to the payment provider. The struct also has the ledger's count of failed refunds from before
/// the provider was asked. If that count has changed since, the total is outdated, and the ledger rejects [`Command::RecordReturned`].
pub struct RefundSum {
    pub total: Money,
    pub failures: u32,
}

/// Asks the payment provider for the current sum of a payment's refunds.
///
/// The sum `reported`, from a notice or a list, can be out of date: it may say €50 although a refund of €20 has failed since. So `reported`
/// is used only if the provider does not state a current sum.
pub async fn current_sum(
    context: &Context,
    order: OrderId,
    payment: &PaymentRef,
    reported: Money,
) -> Result<RefundSum, Problem> {
    let failures = context.read(order.home(), |ledger, _| ledger.refund_failures(order))?;
    let current = match context.accounts.gateway_of(payment) {
        Ok(gateway) => gateway.refunded_total(payment).await,
        Err(why) => Err(why),
    };
    let current = current.map_err(|why| {
        tracing::error!(%payment, why, "the refunds of a payment cannot be looked up");
        send_again()
    })?;
    Ok(RefundSum {
        total: current.unwrap_or(reported),
        failures,
    })
}

pub(super) fn raise_alarm(context: &Context, named: &NamedAttempt, amount: Money) {
    context.metrics.payments.count_alarm();
    tracing::error!(
        order = %named.order, amount = amount.0,
        "a part of the payment was returned at the provider; all tickets stay valid until they are refunded here"
    );
}

/// Records that a refund which Usher had requested from the payment provider has failed.
pub(super) async fn fail(
    context: &Context,
    account: &Account,
    failed: FailedRefund,
) -> Result<(), Problem> {
    let FailedRefund {
        order, key, reason, ..
    } = failed;
    let named = NamedAttempt::find(context, &order, &key, None).await?;
    let location = Location::find(context, named.order).await?;
    let (context, home) = (&location.context, named.order.home());
    // A node that was just added knows no refund yet.
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(home, deadline).await?;
    named.check_account(context, account).await?;
    // The ledger has forgotten refunds that no order accounts for.
    let is_known = context.read(home, |ledger, _| {
        ledger.attempt(named.order, named.attempt).is_some()
    })?;
    let is_new = match named.opened_s {
        Some(opened_s) if is_known => {
            let number = named.attempt;
            let failure = RefundFailure {
                order: named.order,
                attempt: AttemptName { number, opened_s },
                failures: failures_of_key(&key),
                reason: reason.clone(),
                is_disputed: context.read(home, |ledger, _| ledger.is_disputed(named.order))?,
                is_unreconciled: read_catalogue(&*context.backend, |it| {
                    !it.is_account_reconciled(&account.name)
                }),
            };
            let command = failure.command(context.backend.now().0 / 1_000);
            propose(context, named.order, command).await?.is_ok()
        }
        _ => true,
    };
    location.confirm()?;
    if is_new {
        context.metrics.payments.count_alarm();
        tracing::error!(order = %named.order, reason, "a refund has failed");
    }
    carry_losses(context, named.order).await
}
