//! Access of counter staff to their own sales: a member with the right to sell, but not to read tickets, may still hand
//! out the tickets and receipts of orders that they have sold.

use api_types::problem::Problem;
use base::Context;
use base::auth::{Task, audit};
use base::identity::Caller;
use catalogue::EventRecord;
use ledger::OrderId;

use super::held_tickets::held_tickets;

/// Whether the caller may hand out an order's documents: they have the right `task` for the event, or have sold the
/// order at the counter.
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

/// Whether the audit log shows that the caller has sold this order at the box office counter. The result is always
/// false if the buyer no longer holds all of the order's tickets, for example after a transfer.
async fn has_sold(context: &Context, caller: &Caller, id: OrderId) -> Result<bool, Problem> {
    let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
    let Some(order) = order.filter(|order| order.is_by_office()) else {
        return Ok(false);
    };
    if held_tickets(context, &order, order.buyer)?.len() != order.tickets().count() {
        return Ok(false);
    }
    let sales = audit::audit_records(context, id.0, Some("office.reserve")).await;
    let sales = sales.or_failure()?;
    Ok(sales.first().is_some_and(|it| it.entry.actor == context.actor(caller)))
}
