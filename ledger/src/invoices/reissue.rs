//! Invoices for another recipient. An issued invoice never changes, so it is cancelled and replaced.

use super::invoice::{Issued, Reissue};
use crate::ids::*;
use crate::limits::INVOICE_RECIPIENTS_MAX;
use crate::outcome::{Outcome, Rejection};
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::ReissueInvoices`](crate::Command::ReissueInvoices): cancels an order's invoices that have an
    /// amount left, and issues them for a new recipient.
    pub(crate) fn reissue_invoices(&mut self, id: OrderId, recipient: u8) -> Outcome {
        let order = self.paid_order(id)?;
        let mut invoice = order.invoice().ok_or(Rejection::OrderInvalid)?;
        if recipient <= invoice.recipient() {
            probes::reached(probes::Mark::RepeatedCommand);
            return self.payment_acceptance(id);
        }
        let left = invoice.remainders(order, usize::MAX);
        let is_next = recipient == invoice.recipient() + 1 && recipient <= INVOICE_RECIPIENTS_MAX;
        if !is_next || left.iter().all(|left| left.is_zero()) {
            return Err(Rejection::OrderInvalid);
        }
        let now = self.clock.now;
        let series = self.invoice_counts.entry(order.event).or_default();
        let series = series.of(invoice.issued.is_test());
        for (number, _) in (0..=u8::MAX).zip(left).filter(|(_, left)| left.is_positive()) {
            invoice.reissues.push(Reissue {
                invoice: number,
                recipient,
                cancellation: Issued::next(&mut series.corrections, now),
                replacement: Issued::next(&mut series.invoices, now),
            });
        }
        if let Some(order) = self.orders.get_mut(&id) {
            order.set_reissues(invoice.reissues);
        }
        self.report_documents(id);
        self.payment_acceptance(id)
    }
}
