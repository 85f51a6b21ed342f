//! Repetition of an event's refunds that have become debts because the provider's account lacked funds.
//!
//! A background task of this node asks for them in batches, and only while the shard has few provider calls under way,
//! so that buyers of other events can still pay. It keeps no state: if the node stops, the rest stays debts, and the
//! organizer asks again.

use std::time::Duration;

use api_types::problem::Problem;
use base::Context;
use catalogue::{Actor, AuditEntry, text};
use futures::future::join_all;
use ledger::command::{OfficeRefund, RefundScope};
use ledger::orders::Order;
use ledger::{BuyerId, EventId, Ledger, Money, OrderId, PlaceMask, ShardId, TicketId};
use payments::lacks_funds;
use sale::outflows::{self, Outflow};

/// Orders whose refunds begin at once.
const BATCH_MAX: usize = 64;
/// Orders that are read under one lock while the first unfunded refund is looked for.
const ORDERS_PER_READ_MAX: usize = 500;
/// No refund begins while this many provider calls are under way in the shard.
const CALLS_MAX: usize = 128;
const PAUSE: Duration = Duration::from_millis(100);

/// The refunds that repeat the order's unfunded debts and no other.
///
/// Their tickets are void, and stay so. Other debts must not be repeated: the provider may have paid one whose result
/// never came.
pub(super) fn refunds_to_repeat(ledger: &Ledger, order: &Order) -> Vec<RefundScope> {
    if ledger.is_disputed(order.id) || ledger.is_suspended(order.id) {
        return Vec::new();
    }
    // The places of each kind of debt; `None` without such a debt.
    let (mut unfunded, mut other) = (None::<PlaceMask>, None::<PlaceMask>);
    // Whether all debts without a ticket are unfunded; `None` without such a debt.
    let mut is_rest_unfunded = None;
    for debt in ledger.debts_of(order).iter().filter(|it| it.way.is_none()) {
        let attempt = ledger.attempt(order.id, debt.key.attempt);
        if let Some(refund) = attempt.and_then(|it| it.rare.refund()).filter(|it| it.failures > 0) {
            let is_unfunded = lacks_funds(refund.reason.as_str());
            if refund.seats.is_empty() {
                *is_rest_unfunded.get_or_insert(true) &= is_unfunded;
            }
            let places = if is_unfunded { &mut unfunded } else { &mut other };
            *places = Some(places.unwrap_or_default().with(refund.seats));
        }
    }
    let of_tickets = |tickets: Vec<TicketId>| RefundScope::Tickets {
        tickets,
        fee: Money::ZERO,
    };
    if unfunded.is_some() && other.is_none() && !order.is_paid() {
        return vec![of_tickets(Vec::new())];
    }
    let places = unfunded.unwrap_or_default().without(other.unwrap_or_default());
    let places = places.among(order.void_places());
    let tickets = (0..order.legs.len()).flat_map(|leg| order.leg_tickets(leg));
    let named = (0..=u8::MAX).zip(tickets).filter(|(place, _)| places.contains(*place));
    let named: Vec<TicketId> = named.map(|(_, ticket)| ticket).collect();
    let named = (!named.is_empty()).then(|| of_tickets(named));
    let rest = (is_rest_unfunded == Some(true)).then_some(RefundScope::Amount { amount: Money::ZERO });
    named.into_iter().chain(rest).collect()
}

fn repeatable(ledger: &Ledger, orders: &[OrderId]) -> Vec<(OrderId, RefundScope)> {
    let orders = orders.iter().filter_map(|id| ledger.order(*id));
    let found = orders.flat_map(|order| {
        let scopes = refunds_to_repeat(ledger, order).into_iter();
        scopes.map(|scope| (order.id, scope))
    });
    found.collect()
}

fn debtors(context: &Context, shard: ShardId, event: EventId) -> Result<Vec<OrderId>, Problem> {
    context.read(shard, |ledger, _| ledger.orders_with_debts(event).collect())
}

fn has_any(context: &Context, event: EventId) -> Result<bool, Problem> {
    for shard in context.router()?.shards() {
        for part in debtors(context, shard, event)?.chunks(ORDERS_PER_READ_MAX) {
            if !context.read(shard, |ledger, _| repeatable(ledger, part))?.is_empty() {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Writes the audit log entry and starts the task, if there is a refund to repeat. An earlier task for the event ends.
pub(super) async fn repeat(context: &Context, event: EventId, entry: AuditEntry) -> Result<(), Problem> {
    if !has_any(context, event)? {
        return Ok(());
    }
    // Only the audit log names keys and operators.
    let clerk = match entry.actor {
        Actor::Person { id, .. } => BuyerId(id),
        _ => BuyerId(0),
    };
    context.add_audit_entry(entry).await?;
    let (owned, shards) = (context.clone(), Vec::from_iter(context.router()?.shards()));
    context.tasks.spawn_replacing(event.0, async move {
        let context = &owned;
        let in_shard = |shard| async move {
            if let Err(problem) = repeat_in_shard(context, shard, event, clerk).await {
                let (event, why) = (text::id(event.0), problem.code());
                tracing::warn!(
                    event,
                    shard = shard.0,
                    ?why,
                    "some refunds without funds were not repeated; ask for them again"
                );
            }
        };
        join_all(shards.into_iter().map(in_shard)).await;
    });
    Ok(())
}

/// # Errors
/// The last one of a proposal. The later batches were tried all the same.
async fn repeat_in_shard(context: &Context, shard: ShardId, event: EventId, clerk: BuyerId) -> Result<(), Problem> {
    let mut result = Ok(());
    for batch in debtors(context, shard, event)?.chunks(BATCH_MAX) {
        while context.read(shard, |it, _| it.payment_calls_under_way(it.now()))? >= CALLS_MAX {
            tokio::time::sleep(PAUSE).await;
        }
        let due = context.read(shard, |ledger, _| repeatable(ledger, batch))?;
        let proposals = due.into_iter().map(|(order, scope)| async move {
            let refund = Outflow::Refund(OfficeRefund {
                order,
                clerk,
                request: (context.random_id() as u64).max(1),
                scope,
                pay_out: false,
                frozen: Money::ZERO,
            });
            let command = outflows::check(context, order, refund).await?.into_command();
            let proposed = context.backend.propose(shard, command, context.config.limits.deadline);
            proposed.await?.outcome.map_err(base::rejections::problem)?;
            Ok::<(), Problem>(())
        });
        let failure = join_all(proposals).await.into_iter().find(Result::is_err);
        result = failure.unwrap_or(result);
        tokio::task::yield_now().await;
    }
    result
}
