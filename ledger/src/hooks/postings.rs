//! Hooks around every change of a paid order, which the journal notices whatever the command.

use crate::ids::OrderId;
use crate::state::Ledger;

impl Ledger {
    /// Called before a command changes a paid order. Removes it from the sales figures until the end of the command.
    pub(crate) fn before_paid_order_changes(&mut self, id: OrderId) {
        self.uncount_sale(id);
    }

    /// Called after a command has added postings, or corrections from the index `first` on. Makes the order's invoices less their
    /// corrections add up to `invoiced`, in minor units.
    pub(crate) fn on_postings_appended(&mut self, id: OrderId, first: usize, invoiced: u64) {
        self.settle_corrections(id, first, invoiced);
    }

    /// Called when an order enters the journal's totals: after its sale, a change or a restore. Adds it to the sales figures.
    pub(crate) fn on_order_counted(&mut self, id: OrderId) {
        self.count_sale(id);
    }
}
