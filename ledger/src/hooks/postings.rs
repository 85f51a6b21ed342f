//! Hooks around every change of a paid order, which the journal notices whatever the command.

use crate::ids::OrderId;
use crate::state::Ledger;

impl Ledger {
    /// Called before a command changes a paid order. Removes it from the sales figures until the end of the command.
    pub(crate) fn before_paid_order_changes(&mut self, id: OrderId) {
        self.uncount_sale(id);
    }

    /// Called after a command has added postings or invoice corrections to an order; `first` is the index of the first new
    /// correction. Adjusts the corrections so that the invoices minus their corrections equal `invoiced`, in minor units. Example:
    /// with an invoice of 100 and `invoiced` of 70, the corrections add up to 30.
    pub(crate) fn on_postings_appended(&mut self, id: OrderId, first: usize, invoiced: u64) {
        self.settle_corrections(id, first, invoiced);
    }

    /// Called when an order enters the journal's totals: after its sale, a change or a restore. Adds it to the sales figures.
    pub(crate) fn on_order_counted(&mut self, id: OrderId) {
        self.count_sale(id);
    }
}
