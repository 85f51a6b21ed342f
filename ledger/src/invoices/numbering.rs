//! Gapless numbering of invoices and corrections (credit notes).
//!
//! An invoice is numbered in the log entry in which its order is paid, because the order can then no longer end unpaid.
//! A correction is numbered in the log entry in which tickets are returned. In each home shard, an event has one number
//! series for invoices and one for corrections, and the same again for test orders.
//!
//! Snapshots do not store the last used numbers, which are recomputed from the paid orders. This works because paid
//! orders are archived and restored only together with their whole event.
//!
//! No document is issued for an amount of 0. The amount of a correction is known only at the end of its command, so
//! from cluster version 6 on [`Ledger::settle_corrections`] numbers the correction.

use probes::planted;

use super::invoice::{Correction, FurtherInvoice, Invoice, Issued};
use crate::PlaceMask;
use crate::ids::*;
use crate::orders::Order;
use crate::state::Ledger;
use crate::version;

impl Order {
    /// The order's invoice; `None` until it is paid, if it costs nothing, and if it was paid below cluster version 4.
    pub fn invoice(&self) -> Option<Invoice> {
        let mut invoice = self.save_invoice();
        let seats: u32 = self.legs.iter().map(|leg| u32::from(leg.count())).sum();
        let all = PlaceMask(u64::MAX.checked_shr(64u32.saturating_sub(seats)).unwrap_or(0));
        let before = invoice.corrections.iter();
        let before: PlaceMask = before.map(|correction| correction.seats).collect();
        for correction in &mut invoice.corrections {
            if correction.seats.is_empty() && correction.exact.is_none() {
                correction.seats = all.without(before);
            }
        }
        Some(invoice).filter(|invoice| invoice.issued.exists())
    }

    /// Whether one of the corrections (credit notes) has an amount but no document number yet. This can be `true` only
    /// while a command is being applied.
    pub(crate) fn has_unsettled_correction(&self) -> bool {
        self.invoice().is_some_and(|invoice| {
            let mut corrections = invoice.corrections.iter();
            corrections.any(|it| !it.issued.exists() && invoice.corrected(self, it).amount.is_positive())
        })
    }
}

impl Ledger {
    /// Issues the invoice of an order that was just paid, with the next invoice number of its event in this shard.
    pub(crate) fn issue_invoice(&mut self, id: OrderId) {
        let now = self.clock.now;
        let is_test = self.order(id).is_some_and(|it| self.is_test_order(it));
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        if self.version < version::INVOICES_NUMBERED || order.amount().is_zero() || order.invoice_issued().exists() {
            return;
        }
        let event = self.events.get(&order.event);
        let series = self.invoice_counts.entry(order.event).or_default();
        let series = series.of(is_test);
        let facts = event.map_or(0, |event| event.plan.rules.invoice_facts);
        order.set_invoice(Issued::next(&mut series.invoices, now), facts);
        planted!(InvoiceNumberSkipped => series.invoices += u32::from(id.0.is_multiple_of(8)));
    }

    /// Adds corrections (credit notes) to an order's invoices after tickets were returned. `places` selects the
    /// returned tickets, and `None` selects all remaining tickets of the order. Tickets that cost nothing need no
    /// correction.
    ///
    /// `kept_share` is the part of the price that the organizer keeps as a fee, in hundredths of a percent; see
    /// [`Correction::kept_share`].
    pub(crate) fn correct_invoice(&mut self, id: OrderId, places: Option<PlaceMask>, kept_share: u16) {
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
        let series = series.of(order.invoice_issued().is_test());
        let mut corrections = order.corrections().to_vec();
        for seats in &invoices {
            let seats = returned.among(*seats);
            let mut prices = seats.places().filter_map(|place| order.price_at(place));
            if prices.all(|seat| seat.price.is_zero()) {
                continue;
            }
            corrections.push(Correction {
                issued: if self.version >= version::EMPTY_CORRECTIONS_UNNUMBERED {
                    Issued::unnumbered(now)
                } else {
                    Issued::next(&mut series.corrections, now)
                },
                // Without further invoices, the rest follows from the earlier corrections.
                seats: match places {
                    None if invoices.len() == 1 => PlaceMask::NONE,
                    _ => seats,
                },
                kept_share,
                exact: None,
            });
        }
        order.set_corrections(corrections);
    }

    /// Issues an additional invoice after tickets were moved to other seats. It is for the order's last `seats` places,
    /// which are the new seats.
    pub(crate) fn issue_further_invoice(&mut self, id: OrderId, seats: u16) {
        let now = self.clock.now;
        let Some(order) = self.orders.get_mut(&id) else {
            return;
        };
        let first = (order.place_count() - seats) as u8;
        let added = (first..order.place_count() as u8).filter(|place| {
            let price = order.price_at(*place);
            price.is_some_and(|seat| seat.price.is_positive())
        });
        let added: PlaceMask = added.collect();
        if added.is_empty() || !order.invoice_issued().exists() {
            return;
        }
        let event = self.events.get(&order.event);
        let series = self.invoice_counts.entry(order.event).or_default();
        let series = series.of(order.invoice_issued().is_test());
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

    /// Updates an event's counters of invoice and correction numbers when the order `id` is restored from a snapshot.
    /// Each counter is raised to at least the number that the order has, so that no number is issued twice.
    pub(crate) fn count_invoice(&mut self, id: OrderId) {
        if let Some(order) = self.orders.get(&id)
            && let Some(invoice) = order.invoice()
            && !planted!(InvoicesCountedAnew)
        {
            self.invoice_counts
                .entry(order.event)
                .or_default()
                .of(invoice.issued.is_test())
                .note(&invoice);
        }
    }

    /// The highest invoice number and the highest correction number that this shard has issued for an event, without
    /// test orders.
    pub fn last_invoices(&self, event: EventId) -> [u32; 2] {
        self.series_lengths(event, false)
    }

    /// The numbers of invoices and of corrections in an event's real series, or in that of its test orders.
    pub(crate) fn series_lengths(&self, event: EventId, is_test: bool) -> [u32; 2] {
        let mut series = self.invoice_counts.get(&event).copied().unwrap_or_default();
        let series = series.of(is_test);
        [series.invoices, series.corrections].map(|last| last % Issued::TEST_BASE)
    }
}
