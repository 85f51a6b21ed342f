//! Exception for the counter: a member who may sell, but not read tickets, hands out the tickets and receipts of their own sales.

use api_types::problem::Problem;
use base::Context;
use base::auth::{Task, audit};
use base::identity::Caller;
use catalogue::EventRecord;
use ledger::OrderId;

use super::held_tickets::held_tickets;

/// Whether the caller has `task` at the event, or has sold this order at its counter.
pub async fn may_hand_out(
    context: &Context,
    caller: &Caller,
    task: Task,
    event: &EventRecord,
    order: OrderId,
) -> Result<bool, Problem> {
    if context.rights(caller).may(task, event) {
        return Ok(true);
    }
    let may_sell = context.rights(caller).may(Task::Counter, event);
    Ok(may_sell && has_sold(context, caller, order).await?)
}

/// The exception ends when a ticket of the order is transferred. Without the sale's audit record it does not apply.
async fn has_sold(context: &Context, caller: &Caller, id: OrderId) -> Result<bool, Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
    let Some(order) = order.filter(|order| order.is_by_office()) else {
        return Ok(false);
    };
    let records = audit::audit_records(context, id.0, Some("office.reserve")).await;
    let held = held_tickets(context, &order, order.buyer)?;
    Ok(held.len() == order.tickets().count()
        && records
            .first()
            .is_some_and(|record| record.entry.actor == context.actor(caller)))
}
