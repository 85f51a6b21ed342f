//! Hooks that run before and after every change of a paid order. The journal calls them, regardless of which command
//! makes the change.

use crate::Money;
use crate::ids::OrderId;
use crate::state::Ledger;

impl Ledger {
    /// Called before a command changes a paid order. Removes it from the sales figures until the end of the command.
    pub(crate) fn before_paid_order_changes(&mut self, id: OrderId, income: i128) {
        self.uncount_sale(id, income);
    }

    /// Called after a command has added postings or invoice corrections (credit notes) to an order. Adjusts the
    /// corrections so that the invoices match the journal.
    ///
    /// `invoiced` is the amount that the order's invoices must total after all corrections. `first` is the index of the
    /// first correction that the command has added. Example: if the invoice is for €100 and `invoiced` is €70, the
    /// corrections must add up to €30. `rise` is what the command has added to `invoiced`.
    pub(crate) fn on_postings_appended(&mut self, id: OrderId, first: usize, invoiced: Money, rise: Money) {
        self.settle_corrections(id, first, invoiced);
        self.reverse_corrections(id, invoiced, rise);
    }

    /// Adds a paid order to the sales figures. Called whenever the order is added to the journal's totals, which
    /// happens after the order was sold, changed or restored.
    pub(crate) fn on_order_counted(&mut self, id: OrderId, income: i128) {
        self.count_sale(id, income);
    }
}
