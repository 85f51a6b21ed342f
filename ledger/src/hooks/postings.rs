//! Hooks around every change of a paid order, which the journal notices whatever the command.

use crate::ids::OrderId;
use crate::state::Ledger;

impl Ledger {
    /// The order has left the journal's totals until the end of the command.
    pub(crate) fn before_paid_order_changes(&mut self, id: OrderId) {
        self.uncount_sale(id);
    }

    /// The command has added postings, or corrections from the index `first` on. The order's documents have to add up to `invoiced`.
    pub(crate) fn on_postings_appended(&mut self, id: OrderId, first: usize, invoiced: u64) {
        self.settle_corrections(id, first, invoiced);
    }

    /// The order has entered the journal's totals: after its sale, after a change, or after a restore.
    pub(crate) fn on_order_counted(&mut self, id: OrderId) {
        self.count_sale(id);
    }
}
