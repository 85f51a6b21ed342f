//! Refund of a cancelled event's orders that an exchange has paid with online money (ADR 0111).
//!
//! That money belongs to the payment of the first order in the chain of exchanges, which can be in another shard or in
//! the archive.
//!
//! 1. [`suspend`] suspends the order, so that no clerk can pay out its debt.
//! 2. The cancellation voids the tickets as usual, which makes their money a debt.
//! 3. [`refund`] refunds that amount to the first order's payment. This loss is carried along the chain, and settles
//!    the debt. Then the suspension ends.
//!
//! Every step can be repeated, and the open suspension shows a new leader what is left to do. Money that cannot go back
//! stays a debt.

use api_types::problem::Problem;
use base::{Context, rejections};
use futures::future::BoxFuture;
use ledger::command::RecordSuspension;
use ledger::orders::Order;
use ledger::payments::SuspensionCause;
use ledger::{Command, Ledger, Money, OrderId, Rejection, Timestamp, version};

use crate::orders::origin::read_order;
use crate::payment_notices::carry_losses;

const SUSPENSION_ID: &str = "exchange:cancelled";

/// The first step, for any paid order of a cancelled event. It does nothing unless an exchange has brought online money
/// to the order.
///
/// # Errors
/// The order must not be refunded yet, and the call has to be repeated.
pub fn suspend(context: &Context, id: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let amount = context.read(id.home(), |ledger, _| {
            let order = ledger.order(id)?;
            // If a chargeback has taken all of it, the suspension would only delay the payout of a surcharge.
            let left = ledger.attempt(id, order.attempts)?.amount + ledger.exchanged_debt(order);
            let is_due = ledger.version() >= version::REFUND_FACTS
                && ledger.has_exchanged_online_money(order)
                && left.is_positive();
            is_due.then(|| order.amount())
        })?;
        match amount {
            Some(amount) => set_suspended(context, id, true, amount).await,
            None => Ok(()),
        }
    })
}

/// The orders of a shard that wait for [`refund`].
pub fn waiting(ledger: &Ledger) -> Vec<OrderId> {
    let suspended = ledger
        .open_suspensions()
        .filter(|(_, it)| it.cause == SuspensionCause::Exchange);
    let orders = suspended.filter_map(|(id, _)| ledger.order(id));
    orders.filter(|it| !it.is_paid()).map(|it| it.id).collect()
}

/// The third step.
///
/// # Errors
/// The order stays suspended, and the call has to be repeated.
pub fn refund(context: &Context, id: OrderId) -> BoxFuture<'_, Result<(), Problem>> {
    Box::pin(async move {
        let live = &context.live();
        let mut amount = Money::ZERO;
        if let Some(source) = find_source(live, id).await? {
            let located = live.for_order(source.order).await?;
            let located = located.as_ref().unwrap_or(live);
            // A loss that has not reached the order yet settles a part of its debt.
            carry_losses(located, source.order).await?;
            amount = debt(live, id).await?.min(source.amount);
            if amount.is_positive() {
                refund_source(located, id, Source { amount, ..source }).await?;
                carry_losses(located, source.order).await?;
            }
        }
        set_suspended(live, id, false, amount).await
    })
}

/// The first exchange of a chain.
#[derive(Clone, Copy)]
struct Source {
    order: OrderId,
    new: OrderId,
    /// The most money that all exchanges of the chain have carried.
    amount: Money,
}

/// `None` if an order of the chain no longer exists.
async fn find_source(live: &Context, id: OrderId) -> Result<Option<Source>, Problem> {
    let mut next = live.read(id.home(), |ledger, _| ledger.order(id)?.exchanged_from())?;
    let mut source: Option<Source> = None;
    while let Some(link) = next {
        let (new, most) = source.map_or((id, Money::MAX), |it| (it.order, it.amount));
        let read = move |ledger: &Ledger, order: &Order| {
            // If only credit has paid the order of an exchange, its money is its own.
            let earlier = order
                .exchanged_from()
                .filter(|_| ledger.has_exchanged_online_money(order));
            (ledger.refundable_by_exchange(order, new), earlier)
        };
        let Some((amount, earlier)) = read_order(live, link.event, link.order, read).await? else {
            return Ok(None);
        };
        source = Some(Source {
            order: link.order,
            new,
            amount: amount.min(most),
        });
        next = earlier;
    }
    Ok(source)
}

/// The debt that can go back. Under another suspension, such as that of a bank debit, it may have been paid already,
/// and is left to a clerk.
async fn debt(live: &Context, id: OrderId) -> Result<Money, Problem> {
    live.backend.catch_up(id.home(), live.config.limits.deadline).await?;
    live.read(id.home(), |ledger, _| {
        let open = ledger.suspensions_of(id).iter().filter(|it| it.is_open);
        let is_only_one = open.map(|it| it.cause).eq([SuspensionCause::Exchange]);
        let order = ledger.order(id).filter(|_| is_only_one);
        order.map_or(Money::ZERO, |it| ledger.exchanged_debt(it))
    })
}

async fn refund_source(context: &Context, cancelled: OrderId, source: Source) -> Result<(), Problem> {
    let Source { order, new, amount } = source;
    let command = Command::RefundExchange {
        order,
        new,
        amount,
        // An order is cancelled once, so it has one request.
        request: ((cancelled.0 >> 64) as u64 ^ cancelled.0 as u64).max(1),
    };
    let deadline = context.config.limits.deadline;
    match context.backend.propose(order.home(), command, deadline).await?.outcome {
        Ok(_) => Ok(()),
        Err(why @ (Rejection::NothingOwed | Rejection::RefundsMax)) => {
            tracing::warn!(order = %cancelled, from = %order, %why, "exchanged money stays a debt");
            Ok(())
        }
        Err(why) => Err(rejections::problem(why)),
    }
}

async fn set_suspended(context: &Context, order: OrderId, is_open: bool, amount: Money) -> Result<(), Problem> {
    let command = Command::RecordSuspension(Box::new(RecordSuspension {
        order,
        id: SUSPENSION_ID.to_owned(),
        cause: SuspensionCause::Exchange,
        is_open,
        amount,
        reason: String::new(),
        // At equal times the end applies, so a late repetition cannot suspend the order again.
        reported_at: Timestamp(0),
    }));
    let deadline = context.config.limits.deadline;
    match context.backend.propose(order.home(), command, deadline).await?.outcome {
        // An order without room for another suspension keeps its debt.
        Ok(_) | Err(Rejection::PaymentStale | Rejection::PaymentAttemptsMax) => Ok(()),
        Err(why) => Err(rejections::problem(why)),
    }
}
