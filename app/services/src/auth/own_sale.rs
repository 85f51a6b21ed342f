//! Exception for the counter: a member who may sell, but not read tickets, hands out the tickets and receipts of their own sales.

use catalogue::{EventRecord, text};
use ledger::OrderId;

use super::{Caller, Task};
use crate::Context;

impl Context {
    /// Whether the caller has `task` at the event, or has sold this order at its counter.
    pub(crate) fn may_hand_out(
        &self,
        caller: &Caller,
        task: Task,
        event: &EventRecord,
        order: OrderId,
    ) -> bool {
        let rights = self.rights(caller);
        rights.may(task, event) || rights.may(Task::Orders, event) && self.has_sold(caller, order)
    }

    /// The exception ends when a ticket of the order is transferred, or when the audit log no longer has the sale.
    fn has_sold(&self, caller: &Caller, id: OrderId) -> bool {
        let order = self.read(id.home(), |ledger, _| ledger.order(id).cloned());
        let Some(order) = order.ok().flatten().filter(|order| order.is_by_office()) else {
            return false;
        };
        let held = self.held_tickets(&order, order.buyer);
        let records = self.backend.audit_records(&text::id(id.0));
        let mut entries = records.into_iter().map(|record| record.entry);
        let reserved = entries.find(|entry| entry.action == "office.reserve");
        held.is_ok_and(|held| held.len() == order.tickets().count())
            && reserved.is_some_and(|entry| entry.actor == self.actor(caller))
    }
}
