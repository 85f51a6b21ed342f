//! Gapless numbering of invoices and corrections.
//!
//! An order gets its number in the log entry in which it is paid, when it can no longer end unpaid, and a correction in the entry in
//! which tickets are returned. Each event has a series for each of the two in each home shard. The last numbers follow from the
//! orders, of which paid ones leave and return only with their whole event, so no snapshot contains them.
//!
//! No document is issued for an amount of 0. The amount of a correction is known only at the end of its command, so from cluster
//! version 6 on [`Ledger::settle_corrections`] gives it its number.

use probes::planted;

use super::invoice::{Correction, FurtherInvoice, Invoice, Issued};
use crate::ids::*;
use crate::orders::{Order, mask};
use crate::state::Ledger;
use crate::version;

impl Order {
    /// The order's invoice; `None` until it is paid, if it costs nothing, and if it was paid below cluster version 4.
    pub fn invoice(&self) -> Option<Invoice> {
        let mut invoice = self.save_invoice();
        let seats: u32 = self.legs.iter().map(|leg| u32::from(leg.count())).sum();
        let all = u64::MAX
            .checked_shr(64u32.saturating_sub(seats))
            .unwrap_or(0);
        let before = invoice.corrections.iter();
        let before = before.fold(0, |before, correction| before | correction.seats);
        for correction in &mut invoice.corrections {
            if correction.seats == 0 && correction.exact.is_none() {
                correction.seats = all & !before;
            }
        }
        Some(invoice).filter(|invoice| invoice.issued.exists())
    }

    /// Whether a correction has an amount and no number yet. That is so only within a command.
    pub(crate) fn has_unsettled_correction(&self) -> bool {
        self.invoice().is_some_and(|invoice| {
            let mut corrections = invoice.corrections.iter();
            corrections.any(|it| !it.issued.exists() && invoice.corrected(self, it).amount > 0)
        })
    }
}

impl Ledger {
    /// Gives an order that was just paid the next number of its series.
    pub(crate) fn issue_invoice(&mut self, id: OrderId) {
        let now = self.clock.now;
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if self.version < version::INVOICES_NUMBERED
            || order.amount() == 0
            || order.invoice_issued().exists()
        {
            return;
        }
        let event = self.events.get(&order.event);
        let series = self.invoice_counts.entry(order.event).or_default();
        let facts = event.map_or(0, |event| event.plan.rules.invoice_facts);
        order.set_invoice(Issued::next(&mut series.invoices, now), facts);
        planted!(InvoiceNumberSkipped => series.invoices += u32::from(id.0.is_multiple_of(8)));
    }

    /// Corrects the invoices for the returned seats in the mask `places`; `None` stands for all remaining seats. Seats that cost
    /// nothing need no correction.
    ///
    /// `kept_share` is the fee in hundredths of a percent; see [`Correction::kept_share`].
    pub(crate) fn correct_invoice(&mut self, id: OrderId, places: Option<u64>, kept_share: u16) {
        let now = self.clock.now;
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if !order.invoice_issued().exists() {
            return;
        }
        let returned = places.unwrap_or_else(|| order.places_left());
        let invoices = order.save_invoice().seats();
        let series = self.invoice_counts.entry(order.event).or_default();
        let mut corrections = order.corrections().to_vec();
        for seats in &invoices {
            let seats = returned & seats;
            let own = (0..64).filter(|place| seats >> place & 1 == 1);
            let mut prices = own.filter_map(|place| order.price_at(place));
            if prices.all(|seat| seat.price == 0) {
                continue;
            }
            corrections.push(Correction {
                issued: match self.version >= version::EMPTY_CORRECTIONS_UNNUMBERED {
                    true => Issued::unnumbered(now),
                    false => Issued::next(&mut series.corrections, now),
                },
                // Without further invoices, the rest follows from the earlier corrections.
                seats: match places {
                    None if invoices.len() == 1 => 0,
                    _ => seats,
                },
                kept_share,
                exact: None,
            });
        }
        order.set_corrections(corrections);
    }

    /// Gives the last `seats` places of an order, which came with moved tickets, an invoice of their own.
    pub(crate) fn issue_further_invoice(&mut self, id: OrderId, seats: u16) {
        let now = self.clock.now;
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let first = (order.places() - seats) as u8;
        let added = (first..order.places() as u8).filter(|place| {
            let price = order.price_at(*place);
            price.is_some_and(|seat| seat.price > 0)
        });
        let added = mask(added);
        if added == 0 || !order.invoice_issued().exists() {
            return;
        }
        let event = self.events.get(&order.event);
        let series = self.invoice_counts.entry(order.event).or_default();
        let follows_unsettled = order.has_unsettled_correction();
        let mut further = order.further_invoices().to_vec();
        further.push(FurtherInvoice {
            issued: Issued::next(&mut series.invoices, now),
            facts: event.map_or(0, |event| event.plan.rules.invoice_facts),
            seats: added,
            next_correction: match self.version {
                ..version::JOURNAL => 0,
                _ if follows_unsettled => FurtherInvoice::UNSETTLED,
                _ => series.corrections.saturating_add(1),
            },
        });
        order.set_further_invoices(further);
    }

    /// Counts the invoice of an order that a snapshot contains.
    pub(crate) fn count_invoice(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id)
            && let Some(invoice) = order.invoice()
            && !planted!(InvoicesCountedAnew)
        {
            self.invoice_counts
                .entry(order.event)
                .or_default()
                .note(&invoice);
        }
    }

    /// The last numbers of an event's invoices and corrections in this shard.
    pub fn last_invoices(&self, event: EventId) -> [u32; 2] {
        let series = self.invoice_counts.get(&event).copied().unwrap_or_default();
        [series.invoices, series.corrections]
    }
}
