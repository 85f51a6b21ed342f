//! The one check before money or credit goes to a buyer (ADR 0152).
//!
//! Services get a paying command only from a [`Cleared`], and the payment worker asks [`may_refund`] before each refund
//! call. Where value leaves at once, the check first reads the payments at their provider, so a refund or dispute
//! counts even if its webhook is late. A mere claim needs no provider, because the claim is checked again when it is
//! paid.
//!
//! The ledger decides about amounts. This module adds what one shard cannot know: the provider, other orders, the
//! cluster and the bank.
//!
//! | module | contents |
//! |---|---|
//! | `outflow` | the requests, the exits by which their value leaves, and their commands |
//! | `hold` | the reasons to hold an outflow, the exits that each one closes, and its refusal |
//! | `find` | the holds of an order |
//! | `sources` | the payments from which an order's money has come |
//! | `payout_files` | payout files that a restore may have lost |

mod find;
mod hold;
mod outflow;
pub mod payout_files;
mod sources;

use std::sync::Arc;

use api_types::debts::{HoldReason, RefundHoldView};
use api_types::problem::{Code, Problem};
use base::{Context, rejections};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::command::{OfficeRefund, RefundScope, Resale};
use ledger::{BuyerId, Money, OrderId, Rejection, TicketId};
use payments::MayRefund;

use self::hold::Hold;
pub use self::outflow::{Cleared, Outflow, exempt};
use self::outflow::{Exit, changed_amount, open_exits};
use self::sources::Payments;
use crate::orders::credit_balances::balance;
use crate::orders::frozen_credit::frozen;
use crate::payment_notices::read_payment;

/// Decides about an outflow of `order`. If only the payout of a clerk's refund is held, the refund is cleared as a
/// debt.
///
/// # Errors
/// The refusal of a hold, the ledger's rejection if it is foreseeable, or `PAYMENT_PROVIDER_UNAVAILABLE`. The outflow
/// has not happened.
pub fn check(context: &Context, order: OrderId, outflow: Outflow) -> BoxFuture<'_, Result<Cleared, Problem>> {
    Box::pin(async move {
        let exits = outflow.exits(context, order)?;
        let mut holds = Vec::new();
        // Goodwill is due on top of the refunds that are known, so one whose webhook is late would cover it.
        let is_goodwill = matches!(&outflow, Outflow::Refund(it) if matches!(it.scope, RefundScope::Amount { .. }));
        if exits.iter().any(|it| is_goodwill || it.is_at_once()) {
            let before = unpaid(context, order)?;
            holds = read_payments(context, order).await?;
            // The read can have changed this order through another one, or have restored it from the archive.
            let deadline = context.config.limits.deadline;
            context.backend.catch_up(order.home(), deadline).await?;
            let after = unpaid(context, order)?;
            // This request states no amount, which the ledger could compare.
            if matches!(outflow, Outflow::PaidOtherwise { .. }) && after < before {
                return Err(changed_amount(context, order, after));
            }
        }
        decide(context, order, outflow, holds).await.map(Cleared)
    })
}

/// The decision of [`check`] by what is recorded now. It calls no provider, and so clears nothing.
pub fn preview(context: &Context, order: OrderId, outflow: Outflow) -> BoxFuture<'_, Result<Outflow, Problem>> {
    Box::pin(decide(context, order, outflow, Vec::new()))
}

/// `holds` have prevented a read of the provider, and so apply even if they have ended since.
async fn decide(context: &Context, order: OrderId, outflow: Outflow, mut holds: Vec<Hold>) -> Result<Outflow, Problem> {
    let exits = outflow.exits(context, order)?;
    holds.retain(|hold| hold.closes_any(&exits));
    holds.extend(find::holds(context, order, &exits).await?);
    let mut outflow = outflow.under(holds, &exits)?;
    if let Outflow::Refund(refund) = &mut outflow {
        check_credit(context, refund).await?;
    }
    Ok(outflow)
}

/// Refuses to turn frozen credit into money, and states it in the command, because the balance can still fall.
async fn check_credit(context: &Context, refund: &mut OfficeRefund) -> Result<(), Problem> {
    let (amount, is_payout) = match refund.scope {
        RefundScope::Credit { amount } => (amount, true),
        RefundScope::WithdrawCredit { amount } => (amount, false),
        RefundScope::Tickets { .. } | RefundScope::Amount { .. } => return Ok(()),
    };
    let found = context.read(refund.order.home(), |ledger, _| {
        let order = ledger.order(refund.order)?;
        let is_new = !ledger.preview_refund(refund).is_ok_and(|it| it.is_empty());
        // A withdrawal gives valid tickets the money back that a refund in the dashboard has taken.
        let frees_money = ledger.refunded_in_advance(order).is_positive() && !ledger.is_disputed(order.id);
        let account = ledger.granted_to(order)?;
        (is_new && (is_payout || frees_money)).then_some((account, order.event))
    })?;
    if let Some((account, event)) = found {
        let own = (!is_payout).then_some((event, refund.order));
        refund.frozen = Box::pin(frozen(context, account, own)).await?;
        let max = balance(context, account)?.saturating_sub(refund.frozen);
        if amount > max {
            return Err(rejections::problem(Rejection::AmountTooHigh { max }));
        }
    }
    Ok(())
}

/// As [`check`] for the listing of several tickets of one order, whose payment is read once.
pub async fn check_listings(
    context: &Context,
    order: OrderId,
    tickets: &[TicketId],
    holder: BuyerId,
    resale: Resale,
) -> Result<Vec<(TicketId, Cleared)>, Problem> {
    let listing = |ticket| Outflow::Listing {
        ticket,
        holder,
        resale: Some(resale),
    };
    if let Some(first) = tickets.first() {
        check(context, order, listing(*first)).await?;
    }
    let cleared = tickets.iter().map(|it| (*it, Cleared(listing(*it))));
    Ok(cleared.collect())
}

/// The payment worker's check before a refund call. It costs one read of the payment, and searches among other orders
/// only for frozen credit.
pub fn may_refund(context: &Context) -> Arc<MayRefund> {
    let context = context.clone();
    Arc::new(move |order| {
        let context = context.clone();
        async move {
            let checked = check_call(&context, order).await;
            if let Err(problem) = &checked {
                tracing::debug!(%order, why = problem.detail(), "a refund waits");
            }
            checked.is_ok()
        }
        .boxed()
    })
}

async fn check_call(context: &Context, order: OrderId) -> Result<(), Problem> {
    let mut holds = read_payments(context, order).await?;
    holds.extend(find::holds(context, order, &[Exit::Call]).await?);
    // The worker applies this hold itself, because it turns the claim into a debt if the hold lasts.
    holds.retain(|hold| hold.reason != HoldReason::CrossedRefund);
    holds.first().map_or(Ok(()), |hold| Err(hold.problem()))
}

/// The holds of an order, as staff see them.
#[derive(Default)]
pub struct OrderHolds {
    /// Those that stop all outflows, or one of the order's debts or refunds.
    pub holds: Vec<RefundHoldView>,
    /// An order of the same purchase whose payment is in doubt, even if nothing is owed now.
    pub disputed_origin: Option<OrderId>,
}

/// The holds of an order by what is recorded now. It calls no provider.
pub fn holds_of(context: &Context, order: OrderId) -> BoxFuture<'_, Result<OrderHolds, Problem>> {
    Box::pin(async move {
        let open = context.read(order.home(), |ledger, _| open_exits(ledger, order))?;
        if open.is_empty() {
            return Ok(OrderHolds::default());
        }
        let all = find::holds(context, order, &[Exit::Call, Exit::Online]).await?;
        let is_origin = |hold: &&Hold| match hold.reason {
            HoldReason::Dispute | HoldReason::Overdrawn => true,
            HoldReason::Suspension | HoldReason::RestoreDecision => hold.order != order,
            _ => false,
        };
        let holds = all.iter().filter(|hold| hold.closes_any(&open));
        Ok(OrderHolds {
            holds: holds.map(|hold| hold.view(&open)).collect(),
            disputed_origin: all.iter().find(is_origin).map(|hold| hold.order),
        })
    })
}

/// Refunds that have not reached the buyer.
fn unpaid(context: &Context, order: OrderId) -> Result<Money, Problem> {
    context.read(order.home(), |ledger, _| {
        let money = ledger.order(order).map(|it| ledger.money_of(it));
        money.map_or(Money::ZERO, |it| it.owed + it.pending)
    })
}

/// Records what the provider has about the payments behind an order. Returns the holds of the cluster that have
/// prevented it.
async fn read_payments(context: &Context, order: OrderId) -> Result<Vec<Hold>, Problem> {
    let payments = Payments::of(context, order).await?;
    let online = payments.all().filter(|it| it.account.is_some());
    let online = Vec::from_iter(online.map(|it| it.order));
    let holds = find::in_cluster(context, &payments)?;
    if online.is_empty() || !holds.is_empty() {
        return Ok(holds);
    }
    for paid in online {
        read_payment(context, paid).await.map_err(unread)?;
    }
    Ok(Vec::new())
}

/// The refusal of an outflow whose payment could not be read or recorded.
fn unread(problem: Problem) -> Problem {
    match problem.code() {
        Code::NO_LEADER | Code::NO_REPLICA | Code::OVERLOADED => problem,
        _ => {
            let detail = format!(
                "nothing was paid, because the payment could not be checked at its provider: {}",
                problem.detail()
            );
            Problem::new(Code::PAYMENT_PROVIDER_UNAVAILABLE, detail).retry_after_s(5)
        }
    }
}
