//! Deletion of what was stored for orders that can never be paid: replaced or cancelled reservations, and refused
//! attempts.

use ledger::{BuyerId, OrderId};

use crate::{People, PeopleAcceptance, PeopleOutcome};

impl People {
    /// Handles [`PeopleCommand::ForgetOrders`](crate::PeopleCommand::ForgetOrders).
    pub(crate) fn forget_orders(&mut self, person: BuyerId, orders: &[OrderId]) -> PeopleOutcome {
        for reminder in self.reminders_of(person) {
            if orders.contains(&reminder.order) {
                self.remove_reminder(reminder);
            }
        }
        for &order in orders {
            self.remove_customer((person, order));
            self.remove_answers(person, order);
            let address = self.invoice_address(person, order);
            if address.is_some_and(|address| !address.is_invoiced) {
                self.remove_invoice_address(person, order);
            }
        }
        Ok(PeopleAcceptance::PersonSaved)
    }
}
