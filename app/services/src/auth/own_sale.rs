//! Exception for the counter: a member who may sell, but not read tickets, hands out the tickets and receipts of their own sales.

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
    ) -> bool {
        if self.rights(caller).may(task, event) {
            return true;
        }
        let may_sell = self.rights(caller).may(Task::Orders, event);
        may_sell && self.has_sold(caller, order).await
    }

    /// The exception ends when a ticket of the order is transferred. Without the sale's audit record it does not apply.
    async fn has_sold(&self, caller: &Caller, id: OrderId) -> bool {
        let order = self.read(id.home(), |ledger, _| ledger.order(id).cloned());
        let Some(order) = order.ok().flatten().filter(|order| order.is_by_office()) else {
            return false;
        };
        let records = lookup::audit_records(self, id.0, Some("office.reserve")).await;
        let held = self.held_tickets(&order, order.buyer);
        held.is_ok_and(|held| held.len() == order.tickets().count())
            && records
                .first()
                .is_some_and(|record| record.entry.actor == self.actor(caller))
    }
}
