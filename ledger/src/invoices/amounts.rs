//! Amounts of invoices and their corrections (credit notes). From cluster version 5 on, an order's invoices minus its
//! corrections equal the amount that the journal has posted for the order.

use probes::planted;

use super::invoice::{Correction, ExactAmount, FurtherInvoice, Invoice, Issued};
use crate::Money;
use crate::ids::*;
use crate::orders::Order;
use crate::payments::kept_part;
use crate::state::Ledger;
use crate::version;

impl Invoice {
    /// The invoice to which a correction (credit note) belongs, and the amount by which the correction reduces that
    /// invoice. If the correction stores no exact amount, the amount is the price of the returned tickets less the fee.
    /// Example: a ticket of 50 that is returned with a fee of 10% gives 45.
    pub fn corrected(&self, order: &Order, correction: &Correction) -> ExactAmount {
        correction.exact.unwrap_or_else(|| {
            let mut invoices = self.seats().into_iter();
            let invoice = invoices.position(|seats| seats.overlaps(correction.seats));
            let prices = order.prices_of(correction.seats).map(|seat| seat.price);
            let back = prices.map(|price| price - kept_part(price, correction.kept_share));
            ExactAmount {
                invoice: invoice.unwrap_or_default() as u8,
                amount: back.sum(),
                is_reversal: false,
            }
        })
    }

    /// The amount that is left of each of an order's invoices after its first `corrections` corrections. Example: an
    /// invoice of 100 with corrections of 20 and 30 has 80 left after the first one.
    pub fn remainders(&self, order: &Order, corrections: usize) -> Vec<Money> {
        let total = |seats| order.prices_of(seats).map(|seat| seat.price).sum();
        let mut left: Vec<Money> = self.seats().into_iter().map(total).collect();
        for correction in self.corrections.iter().take(corrections) {
            let taken = self.corrected(order, correction);
            if let Some(left) = left.get_mut(usize::from(taken.invoice)) {
                *left = if taken.is_reversal {
                    left.saturating_add(taken.amount)
                } else {
                    left.saturating_sub(taken.amount)
                };
            }
        }
        left
    }
}

impl Ledger {
    /// Adjusts an order's corrections (credit notes) so that its invoices minus their corrections equal `invoiced`.
    ///
    /// The corrections from index `first` on were added by the current command. Each of them is reduced to the amount
    /// that was actually refunded, and gets a document number unless that amount is 0. Additional corrections are
    /// issued for money that was refunded without a return of tickets.
    ///
    /// Example: a ticket costs 50, and 20 of it were refunded earlier with a correction of 20. The return of the ticket
    /// refunds only the remaining 30, so its correction states 30.
    pub(crate) fn settle_corrections(&mut self, id: OrderId, first: usize, invoiced: Money) {
        let now = self.clock.now;
        let order = self.orders.get_mut(&id);
        let Some((invoice, order)) = order.and_then(|order| Some((order.invoice()?, order))) else {
            return;
        };
        let mut left = invoice.remainders(order, first);
        let mut excess = left.iter().sum::<Money>().saturating_sub(invoiced);
        let mut corrections = order.corrections().to_vec();
        let series = self.invoice_counts.entry(order.event).or_default();
        let series = series.of(order.invoice_issued().is_test());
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
            if amount.is_positive() && !stored.issued.exists() {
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
            if amount.is_positive() {
                corrections.push(Correction {
                    issued: Issued::next(&mut series.corrections, now),
                    exact: Some(ExactAmount {
                        invoice,
                        amount,
                        is_reversal: false,
                    }),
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

    /// Invoices up to `rise` again, so that an order's documents state `invoiced`. The newest correction is reversed
    /// first.
    ///
    /// Example: a refund of 30 in the provider's dashboard has a correction of 30, and then fails. The tickets have
    /// their money again.
    pub(crate) fn reverse_corrections(&mut self, id: OrderId, invoiced: Money, rise: Money) {
        let now = self.clock.now;
        let order = self.orders.get_mut(&id);
        let order = order.filter(|_| rise.is_positive() && self.version >= version::REFUND_FACTS);
        let Some((invoice, order)) = order.and_then(|order| Some((order.invoice()?, order))) else {
            return;
        };
        let (totals, mut left) = (invoice.remainders(order, 0), invoice.remainders(order, usize::MAX));
        let mut missing = invoiced.saturating_sub(left.iter().sum()).min(rise);
        let mut corrections = order.corrections().to_vec();
        let earlier = invoice.corrections.iter().rev();
        for taken in earlier
            .map(|it| invoice.corrected(order, it))
            .filter(|it| !it.is_reversal)
        {
            let at = usize::from(taken.invoice);
            let Some((total, left)) = totals.get(at).zip(left.get_mut(at)) else {
                continue;
            };
            let amount = taken.amount.min(missing).min(total.saturating_sub(*left));
            if amount.is_positive() {
                (*left, missing) = (*left + amount, missing - amount);
                let series = self.invoice_counts.entry(order.event).or_default();
                let series = series.of(order.invoice_issued().is_test());
                corrections.push(Correction {
                    issued: Issued::next(&mut series.corrections, now),
                    exact: Some(ExactAmount {
                        amount,
                        is_reversal: true,
                        ..taken
                    }),
                    ..Correction::default()
                });
            }
        }
        order.set_corrections(corrections);
    }
}
