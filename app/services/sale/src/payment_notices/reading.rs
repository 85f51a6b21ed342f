//! Reading of a payment at its provider, and recording of its refunds (ADR 0152).
//!
//! A webhook can be late, and a sum can hide a failure. So a webhook about a refund, and every outflow, only trigger a
//! read. The ledger stores the refunds by their ids, and derives everything else.

use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::backend::read_catalogue;
use catalogue::text;
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::payments::{
    AttemptState, DisputeStatus, PaymentKind, PaymentRef, PaymentResult, PaymentStep, RecordRefunds, Refund,
    RefundStatus,
};
use ledger::{Command, Money, OrderId, Rejection, version};
use payments::{Account, AccountMode, PaymentOrigin, PaymentReading, RetryTerms};

use super::location::Location;
use super::{NamedAttempt, carry_losses, disputes, propose, send_again};
use crate::checkout::credit::gather_granted;
use crate::orders::origin::{Loss, carried_money};

/// Brings an order up to date with its own online payment, and leaves the local replica current. If the provider cannot
/// be asked, the order is only balanced with the refunds that are known.
///
/// # Errors
/// `NOT_READY` if the provider does not answer, and below cluster version 8.
pub fn read_payment(context: &Context, order: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    async move {
        let location = locate(context, order).await?;
        let located = &location.context;
        let payment = located.read(order.home(), |it, _| {
            Some((it.online_payment(order)?.clone(), it.is_test_order(it.order(order)?)))
        })?;
        let Some((payment, is_test)) = payment else {
            return location.confirm();
        };
        let account = context.accounts.get(payment.account());
        // Only test keys can read a test payment.
        let account = account.filter(|it| !is_test || it.gateway.mode() == AccountMode::Test);
        match account.filter(|it| it.gateway.terms().can_look_up) {
            Some(account) => read_sale(located, account, order, &payment).await?,
            None => record_in(located, report_of(order, &payment)).await?,
        }
        location.confirm()
    }
    .boxed()
}

/// Reads the payment `reference` of `order` at an account, whatever name the ledger has for that account. The payment
/// may have bought nothing.
///
/// # Errors
/// The call has to be repeated.
pub fn read_listed_payment<'a>(
    context: &'a Context,
    account: &'a Account,
    order: OrderId,
    reference: &'a PaymentRef,
) -> BoxFuture<'a, Result<(), Problem>> {
    async move {
        let location = locate(context, order).await?;
        let (is_early, is_sale) = location.context.read(order.home(), |it, _| {
            let is_early = it.is_being_paid_with(order, reference);
            (is_early, it.was_paid_with(order, reference))
        })?;
        match (is_early, is_sale) {
            (true, _) => return Err(send_again()),
            (_, true) => read_sale(&location.context, account, order, reference).await?,
            _ => read_return(&location, account, order, reference).await?,
        }
        location.confirm()
    }
    .boxed()
}

/// Records refunds that a provider has reported without a read. [`RecordRefunds::carried`] is filled in.
///
/// # Errors
/// The call has to be repeated.
pub fn record_refunds(context: &Context, report: RecordRefunds) -> BoxFuture<'_, Result<(), Problem>> {
    async move {
        let location = locate(context, report.order).await?;
        record_in(&location.context, report).await?;
        location.confirm()
    }
    .boxed()
}

/// Records the chargebacks of a test payment as won, without a read.
///
/// # Errors
/// The call has to be repeated.
pub(crate) fn reverse_test_chargebacks(context: &Context, order: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    async move {
        let location = locate(context, order).await?;
        let found = location.context.read(order.home(), |ledger, _| {
            let found = ledger.order(order)?;
            let named = NamedAttempt {
                order,
                attempt: found.attempts,
                opened_s: None,
            };
            Some((named, ledger.test_chargebacks(found)))
        })?;
        let (named, known) = found.ok_or_else(send_again)?;
        let won = Vec::from_iter(known.iter().map(|it| payments::Dispute {
            id: it.id.as_str().to_owned(),
            status: DisputeStatus::Won,
            amount: it.amount,
            reason: it.reason.as_str().to_owned(),
        }));
        disputes::record_changed(&location.context, &named, &won, &known).await?;
        location.confirm()
    }
    .boxed()
}

/// Handles [`payments::Notice::Changed`].
pub(super) async fn follow_change(
    context: &Context,
    account: &Account,
    reference: &PaymentRef,
    origin: Option<PaymentOrigin>,
) -> Result<(), Problem> {
    let Some(named) = NamedAttempt::look_up(context, account, reference, origin).await? else {
        return Ok(());
    };
    let location = locate(context, named.order).await?;
    named.check_account(&location.context, account).await?;
    read_listed_payment(context, account, named.order, reference).await
}

/// Handles a webhook which states that `refunded` of a payment has gone back. Returns `false` if the payment has bought
/// nothing.
pub(super) async fn follow_sum(
    context: &Context,
    account: &Account,
    order: OrderId,
    reference: &PaymentRef,
    refunded: Option<Money>,
) -> Result<bool, Problem> {
    catch_up(context, order).await?;
    let (is_early, known) = context.read(order.home(), |it, _| {
        let is_sale = it.was_paid_with(order, reference);
        let known = is_sale.then(|| it.reported_refunds(order));
        (it.is_being_paid_with(order, reference), known)
    })?;
    match known {
        _ if is_early => return Err(send_again()),
        None => return Ok(false),
        // If a failure and its replacement give the same sum, the failure has a webhook of its own.
        Some(known) if refunded == Some(known) => carry_losses(context, order).await?,
        Some(_) => Box::pin(read_sale(context, account, order, reference)).await?,
    }
    Ok(true)
}

async fn catch_up(context: &Context, order: OrderId) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context.backend.catch_up(order.home(), deadline).await?)
}

async fn locate(context: &Context, order: OrderId) -> Result<Location, Problem> {
    let live = context.live();
    catch_up(&live, order).await?;
    Location::find(&live, order).await
}

fn report_of(order: OrderId, payment: &PaymentRef) -> RecordRefunds {
    RecordRefunds {
        order,
        payment: payment.clone(),
        refunds: Vec::new(),
        is_complete: false,
        may_void: false,
        carried: Vec::new(),
    }
}

/// A payment is absent only if the operator has replaced an account. Wrong keys must not hide its refunds.
async fn ask(
    context: &Context,
    account: &Account,
    order: OrderId,
    reference: &PaymentRef,
) -> Result<PaymentReading, Problem> {
    let id = text::id(order.0);
    let reading = account.gateway.read_payment(&id, reference).await;
    if reading.as_ref().is_ok_and(|it| it.is_absent) && !context.accounts.has_replaced(&account.name) {
        let detail = "the account has no such payment; check that its keys are right and may read its id, or list \
                      the former id in `removed_accounts`";
        return Err(Problem::new(Code::NOT_READY, detail));
    }
    reading.map_err(|why| {
        tracing::warn!(%order, payment = %reference, why, "a payment cannot be read");
        let detail = "the payment provider does not answer; try again later";
        Problem::new(Code::NOT_READY, detail).retry_after_s(1)
    })
}

/// Records the refunds and disputes of the payment that has bought an order. The replica has to be current.
pub(super) async fn read_sale(
    context: &Context,
    account: &Account,
    order: OrderId,
    reference: &PaymentRef,
) -> Result<(), Problem> {
    context.require_version(order.home(), version::REFUND_FACTS)?;
    // The ledger refuses a dispute's state if it has got another one since this look.
    let sale = context.read(order.home(), |ledger, _| {
        let payment = ledger.attempt(order, ledger.order(order)?.attempts)?;
        let named = NamedAttempt {
            order,
            attempt: payment.number,
            opened_s: Some(payment.opened_s.seconds()),
        };
        let known = ledger.disputes_of(order).to_vec();
        Some((named, payment.reference.clone(), known))
    })?;
    let (named, payment, known) = sale.ok_or_else(send_again)?;
    let mut reading = ask(context, account, order, reference).await?;
    if reading.is_absent {
        return record_in(context, report_of(order, &payment)).await;
    }
    for bounce in reading.disputes.iter_mut().filter(|it| *reference == *it.id) {
        bounce.id = payment.to_string();
    }
    let terms = RetryTerms {
        is_disputed: reading.disputes.iter().any(|it| it.status != DisputeStatus::Won),
        is_unreconciled: !read_catalogue(&*context.backend, |it| it.is_account_reconciled(&account.name)),
        now: context.backend.now(),
    };
    let refunds = reading.refunds.iter();
    let refunds = refunds.map(|it| it.report(&context.config.cluster, order, terms));
    let report = RecordRefunds {
        refunds: refunds.collect(),
        is_complete: true,
        may_void: true,
        ..report_of(order, &payment)
    };
    // A dispute that was won has made money refundable again, and a bank takes only what was not refunded.
    let all = reading.disputes.into_iter();
    let (won, taken): (Vec<_>, Vec<_>) = all.partition(|it| it.status == DisputeStatus::Won);
    disputes::record_changed(context, &named, &won, &known).await?;
    record_in(context, report).await?;
    disputes::record_changed(context, &named, &taken, &known).await
}

/// The order is in `context`, whose replica is current before and afterwards.
async fn record_in(context: &Context, mut report: RecordRefunds) -> Result<(), Problem> {
    let order = report.order;
    context.require_version(order.home(), version::REFUND_FACTS)?;
    report.carried = carried_money(context, order, Loss::Refund).await?;
    let (is_new, before) = context.read(order.home(), |it, _| {
        (it.lacks_refunds(&report), it.refunds_of(order).into_owned())
    })?;
    if is_new {
        gather_granted(context, order).await?;
        match propose(context, order, Command::RecordRefunds(Box::new(report))).await? {
            Ok(_) => raise_alarms(context, order, &before).await?,
            Err(Rejection::PaymentStale) => {}
            Err(Rejection::TextTooLong | Rejection::Malformed) => {
                let detail = "the provider has stated a refund that cannot be stored";
                return Err(Problem::new(Code::WEBHOOK_INVALID, detail));
            }
            Err(_) => return Err(send_again()),
        }
    }
    carry_losses(context, order).await
}

/// Tells the operator of failures, and of money that has gone back without a claim.
async fn raise_alarms(context: &Context, order: OrderId, before: &[Refund]) -> Result<(), Problem> {
    report_unpaid_credit(context, order).await?;
    let (refunds, is_paid, excess) = context.read(order.home(), |it, _| {
        let is_paid = it.order(order).is_some_and(|it| it.is_paid());
        (it.refunds_of(order).into_owned(), is_paid, it.excess_refunds(order))
    })?;
    for refund in refunds.iter().filter(|it| !it.id.is_empty()) {
        let known = before.iter().find(|it| it.id == refund.id).map(|it| it.status);
        let what = match (known, refund.status) {
            (Some(RefundStatus::Failed), RefundStatus::Failed) => continue,
            (_, RefundStatus::Failed) => "a refund has failed",
            (Some(known), _) if known.is_live() => continue,
            _ if refund.claim.is_some() => continue,
            _ if excess.is_positive() => "more has gone back at the provider than was left",
            _ if is_paid => {
                "a part of the payment was returned at the provider; the tickets stay valid until they are refunded here"
            }
            _ => continue,
        };
        context.metrics.payments.count_alarm();
        tracing::error!(%order, refund = refund.id.as_str(), amount = refund.amount.0, "{what}");
    }
    Ok(())
}

/// Raises the alarm if a buyer has spent store credit whose money the provider has returned too.
pub async fn report_unpaid_credit(context: &Context, order: OrderId) -> Result<(), Problem> {
    catch_up(context, order).await?;
    let amount = context.read(order.home(), |ledger, _| {
        ledger.order(order).map_or(Money::ZERO, |it| ledger.unpaid_credit(it))
    })?;
    if amount.is_positive() {
        context.metrics.payments.count_alarm();
        tracing::error!(%order, amount = amount.0, "the buyer has used credit whose money was returned at the provider");
    }
    Ok(())
}

/// Begins the return of a payment that has bought nothing again, if a refund has failed and left money at the provider.
async fn read_return(
    location: &Location,
    account: &Account,
    order: OrderId,
    reference: &PaymentRef,
) -> Result<(), Problem> {
    let context = &location.context;
    // The ledger is read first, so that the provider's answer is not older than the attempt's state.
    let known = context.read(order.home(), |ledger, _| {
        let numbers = PaymentKind::Unclaimed.numbers().chain(PaymentKind::Checkout.numbers());
        let mut attempts = numbers.filter_map(|number| ledger.attempt(order, number));
        attempts.find(|it| it.reference.is_same_payment(reference)).cloned()
    })?;
    let reading = ask(context, account, order, reference).await?;
    let mut refunds = reading.refunds.iter();
    let failed = refunds.rfind(|it| it.status == RefundStatus::Failed);
    let Some(failed) = failed.filter(|_| reading.left.is_positive()) else {
        return Ok(());
    };
    let command = match (known, failed.attempt(&context.config.cluster, order)) {
        (Some(known), _) if matches!(known.state, AttemptState::Refunded | AttemptState::RefundAccepted) => {
            Command::RecordRefund {
                order,
                attempt: known.number,
                opened_s: known.opened_s.seconds(),
                failures: known.rare.refund().map_or(0, |it| it.failures),
                result: PaymentResult::Refused {
                    reason: failed.reason.clone(),
                },
            }
        }
        // The ledger has forgotten the payment, so it is returned as an unclaimed one.
        (None, Some(name)) if failed.amount == reading.left => Command::RecordLatePayment {
            order,
            step: PaymentStep::Capture,
            attempt: name.number,
            opened_s: Some(name.opened_s),
            result: PaymentResult::Done {
                reference: reference.clone(),
            },
            drops: location.searched_drops().unwrap_or_default(),
        },
        _ => return Ok(()),
    };
    if propose(context, order, command).await?.is_ok() {
        context.metrics.payments.count_alarm();
        tracing::error!(%order, reason = failed.reason, "a refund has failed");
    }
    Ok(())
}
