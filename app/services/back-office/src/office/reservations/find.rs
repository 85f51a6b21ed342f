//! Reading a reservation, and the rights for it.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use base::auth::Task;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::EventRecord;
use catalogue::backend::SYSTEM;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use ledger::{Command, OrderId, Rejection};
use sale::orders::find::read_local;
use sale::orders::own_sale::may_hand_out;
use sale::orders::reservation::{expired, is_reservation};
use sale::orders::{FoundOrder, find_visible};

/// A reservation, or any order that has ended. The local replicas have everything that was acknowledged about it.
pub async fn reservation(
    context: &Context,
    caller: &Caller,
    id: &str,
) -> Result<(FoundOrder, Arc<EventRecord>), Problem> {
    context.backend.catch_up(SYSTEM, context.config.limits.deadline).await?;
    let (found, record) = find_visible(context, id, caller, Task::Counter, true).await?;
    match &found {
        FoundOrder::Open(order) if !is_reservation(context, order) => Err(Problem::new(
            Code::NOT_FOUND,
            "the order is not a box office reservation",
        )),
        _ => Ok((found, record)),
    }
}

/// The order, unless it has ended.
pub fn open(found: &FoundOrder) -> Result<Order, Problem> {
    match found {
        FoundOrder::Open(order) => Ok(Order::clone(order)),
        FoundOrder::Closed(closed) => Err(rejections::problem(Rejection::OrderClosed { why: closed.why })),
    }
}

/// As [`open`], and an expired reservation as it was last held.
pub fn open_or_expired(context: &Context, found: &FoundOrder) -> Result<Order, Problem> {
    match found {
        FoundOrder::Closed(closed) => expired(context, closed.id)?.map_or_else(|| open(found), Ok),
        FoundOrder::Open(_) => open(found),
    }
}

pub fn require_unpaid(order: &Order) -> Result<(), Problem> {
    match order.phase() {
        OrderPhase::Held => Ok(()),
        _ => Err(rejections::problem(Rejection::OrderInPayment)),
    }
}

/// Documents name the customer, and a change makes the order the caller's own sale.
pub async fn require_customer(
    context: &Context,
    caller: &Caller,
    record: &EventRecord,
    order: OrderId,
) -> Result<(), Problem> {
    if !may_hand_out(context, caller, Task::Customers, record, order).await? {
        context.require(caller, Task::Customers, record)?;
    }
    Ok(())
}

/// An order as it is after everything that was acknowledged; `None` if it was never opened.
pub async fn current(context: &Context, id: OrderId) -> Result<Option<Order>, Problem> {
    context
        .backend
        .catch_up(id.home(), context.config.limits.deadline)
        .await?;
    read_local(context, id)?.0.as_ref().map(open).transpose()
}

/// Commits a command in the home shard of an order.
pub async fn decide(context: &Context, order: OrderId, command: Command) -> Result<ledger::Outcome, Problem> {
    let deadline = context.config.limits.deadline;
    Ok(context.backend.propose(order.home(), command, deadline).await?.outcome)
}

/// The answer to a failure after the ledger has accepted a change, which must not claim that nothing has happened.
pub fn unfinished(problem: Problem) -> Problem {
    tracing::warn!(
        error = problem.code().error,
        "a request about a reservation is unfinished"
    );
    Problem::new(Code::OUTCOME_UNKNOWN, "repeat with the same Idempotency-Key").retry_after_s(1)
}
