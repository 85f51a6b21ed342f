//! Amounts of invoices and corrections. From cluster version 5 on, invoices less corrections state what the journal has posted.

use probes::planted;

use super::invoice::{Correction, ExactAmount, FurtherInvoice, Invoice, Issued};
use crate::ids::*;
use crate::orders::Order;
use crate::payments::kept_part;
use crate::state::Ledger;

impl Invoice {
    /// The invoice that a correction belongs to, and the amount that it takes back.
    pub fn corrected(&self, order: &Order, correction: &Correction) -> ExactAmount {
        correction.exact.unwrap_or_else(|| {
            let mut invoices = self.seats().into_iter();
            let invoice = invoices.position(|seats| seats & correction.seats > 0);
            let prices = order.prices_of(correction.seats).map(|seat| seat.price);
            let back = prices.map(|price| price - kept_part(price, correction.kept_share));
            ExactAmount {
                invoice: invoice.unwrap_or_default() as u8,
                amount: back.sum(),
            }
        })
    }

    /// What is left of each invoice after the first `corrections` corrections, in minor units.
    pub fn remainders(&self, order: &Order, corrections: usize) -> Vec<u64> {
        let total = |seats| order.prices_of(seats).map(|seat| seat.price).sum();
        let mut left: Vec<u64> = self.seats().into_iter().map(total).collect();
        for correction in self.corrections.iter().take(corrections) {
            let taken = self.corrected(order, correction);
            if let Some(left) = left.get_mut(usize::from(taken.invoice)) {
                *left = left.saturating_sub(taken.amount);
            }
        }
        left
    }
}

impl Ledger {
    /// Makes an order's invoices less their corrections add up to `invoiced`, in minor units. The present command has issued the
    /// corrections from index `first` on; each is limited to what was refunded, and gets a number unless that is 0. Money that
    /// was refunded without tickets gets further corrections.
    ///
    /// Example: an invoice of 100 has a correction of 20 for an earlier refund. The return of a ticket of 50 then refunds 30, so
    /// its correction states 30.
    pub(crate) fn settle_corrections(&mut self, id: OrderId, first: usize, invoiced: u64) {
        let now = self.clock.now;
        let order = self.orders.get_mut(&id);
        let Some((invoice, order)) = order.and_then(|order| Some((order.invoice()?, order))) else {
            return;
        };
        let mut left = invoice.remainders(order, first);
        let mut excess = left.iter().sum::<u64>().saturating_sub(invoiced);
        let mut corrections = order.corrections().to_vec();
        let series = self.invoice_counts.entry(order.event).or_default();
        let issued = corrections.iter_mut().zip(&invoice.corrections).skip(first);
        for (stored, correction) in issued {
            let listed = invoice.corrected(order, correction);
            let Some(left) = left.get_mut(usize::from(listed.invoice)) else {
                continue;
            };
            let amount = listed.amount.min(*left).min(excess);
            (*left, excess) = (*left - amount, excess - amount);
            if amount != listed.amount {
                stored.seats = correction.seats;
                stored.exact = Some(ExactAmount { amount, ..listed });
            }
            if amount > 0 && !stored.issued.exists() {
                stored.issued = Issued::next(&mut series.corrections, now);
            }
        }
        let mut further = invoice.further;
        for further in &mut further {
            if further.next_correction == FurtherInvoice::UNSETTLED {
                further.next_correction = series.corrections.saturating_add(1);
            }
        }
        order.set_further_invoices(further);
        for (invoice, left) in (0..=u8::MAX).zip(left) {
            let amount = left.min(excess);
            excess -= amount;
            if amount > 0 {
                corrections.push(Correction {
                    issued: Issued::next(&mut series.corrections, now),
                    exact: Some(ExactAmount { invoice, amount }),
                    ..Correction::default()
                });
            }
        }
        if planted!(DocumentsRewritten) {
            let issued = corrections.iter_mut().map(|it| &mut it.issued);
            issued.for_each(|issued| issued.at_s = (now.0 / 1_000) as u32 + 1);
        }
        order.set_corrections(corrections);
    }
}
