//! Exception for the counter: a member who may sell, but not read tickets, hands out the tickets and receipts of their own sales.

use api_types::problem::Problem;
use catalogue::EventRecord;
use ledger::OrderId;

use super::{Caller, Task};
use crate::Context;
use crate::history::lookup;

impl Context {
    /// Whether the caller has `task` at the event, or has sold this order at its counter.
    pub(crate) async fn may_hand_out(
        &self,
        caller: &Caller,
        task: Task,
        event: &EventRecord,
        order: OrderId,
    ) -> Result<bool, Problem> {
        if self.rights(caller).may(task, event) {
            return Ok(true);
        }
        let may_sell = self.rights(caller).may(Task::Orders, event);
        Ok(may_sell && self.has_sold(caller, order).await?)
    }

    /// The exception ends when a ticket of the order is transferred. Without the sale's audit record it does not apply.
    async fn has_sold(&self, caller: &Caller, id: OrderId) -> Result<bool, Problem> {
        let order = self.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let Some(order) = order.filter(|order| order.is_by_office()) else {
            return Ok(false);
        };
        let records = lookup::audit_records(self, id.0, Some("office.reserve")).await;
        let held = self.held_tickets(&order, order.buyer)?;
        Ok(held.len() == order.tickets().count()
            && records
                .first()
                .is_some_and(|record| record.entry.actor == self.actor(caller)))
    }
}
