//! Accessors for the data that side features keep in an order. The rules for it are in the features' folders.

use super::Order;
use crate::after_sale::Move;
use crate::credit::OrderCredit;
use crate::exchanges::{CarriedLoss, ExchangeLink};
use crate::invoices::{Correction, FactsNumber, FurtherInvoice, Invoice, Issued, Reissue};
use crate::limits::PAYMENT_ATTEMPTS_MAX;
use crate::vouchers::VoucherUse;

impl Order {
    pub fn voucher(&self) -> Option<VoucherUse> {
        self.rare.as_ref()?.voucher
    }

    pub(crate) fn set_voucher(&mut self, voucher: Option<VoucherUse>) {
        if voucher != self.voucher() {
            self.change_rare(|rare| rare.voucher = voucher);
        }
    }

    /// The credit that the order has spent or granted; `None` if it has done neither.
    pub fn credit(&self) -> Option<OrderCredit> {
        self.rare.as_ref()?.credit
    }

    pub(crate) fn set_credit(&mut self, credit: Option<OrderCredit>) {
        if credit != self.credit() {
            self.change_rare(|rare| rare.credit = credit);
        }
    }

    /// Whether the box office has opened the order.
    pub fn is_by_office(&self) -> bool {
        self.rare.as_ref().is_some_and(|rare| rare.by_office)
    }

    pub(crate) fn set_by_office(&mut self, by_office: bool) {
        if by_office != self.is_by_office() {
            self.change_rare(|rare| rare.by_office = by_office);
        }
    }

    /// Whether the buyer has chosen to pay this order by bank transfer. It stays `true` even if the order was later
    /// paid with another method.
    pub fn is_by_bank_transfer(&self) -> bool {
        self.transfer_seats().is_some()
    }

    pub fn awaits_bank_transfer(&self) -> bool {
        self.is_by_bank_transfer() && !self.is_sold()
    }

    /// Number of the order's seats that count towards the event's limit of unpaid bank transfers; 0 after the sale.
    pub fn unpaid_transfer_seats(&self) -> u16 {
        let seats = self.transfer_seats().filter(|_| !self.is_sold());
        seats.unwrap_or(0)
    }

    pub(super) fn transfer_seats(&self) -> Option<u16> {
        self.rare.as_ref()?.transfer_seats
    }

    pub(crate) fn set_transfer_seats(&mut self, seats: Option<u16>) {
        if seats != self.transfer_seats() {
            self.change_rare(|rare| rare.transfer_seats = seats);
        }
    }

    /// Whether the order is a reservation of the box office or is paid by bank transfer. Its deadline can be days away,
    /// and clerks can change it.
    pub fn is_reservation(&self) -> bool {
        self.is_by_office() || self.is_by_bank_transfer()
    }

    /// Number of payment attempts that the buyer can still begin. If the order waits for a bank transfer, its last
    /// attempt is kept for that transfer and is not counted. Otherwise a failed online payment could use up the last
    /// attempt and end the order.
    pub fn attempts_left(&self) -> u8 {
        let kept = u8::from(self.awaits_bank_transfer());
        (PAYMENT_ATTEMPTS_MAX - kept).saturating_sub(self.attempts)
    }

    pub(crate) fn has_listed_seats(&self) -> bool {
        self.rare.as_ref().is_some_and(|rare| rare.has_listed_seats)
    }

    pub(crate) fn set_listed_seats(&mut self, has_them: bool) {
        if has_them != self.has_listed_seats() {
            self.change_rare(|rare| rare.has_listed_seats = has_them);
        }
    }

    /// The moves of this order's tickets to other seats, oldest first.
    pub fn moves(&self) -> &[Move] {
        self.rare.as_ref().map_or(&[], |rare| &rare.moves)
    }

    pub(crate) fn set_moves(&mut self, moves: Vec<Move>) {
        if moves != self.moves() {
            self.change_rare(|rare| rare.moves = moves);
        }
    }

    /// The order's links to the other orders of its exchanges. If an exchange opened this order, the link to the old
    /// order comes first. The links to the new orders for which this order's tickets were exchanged follow.
    pub fn exchanges(&self) -> &[ExchangeLink] {
        self.rare.as_ref().map_or(&[], |rare| &rare.exchanges)
    }

    /// The link to the order whose tickets were exchanged for this one; `None` if no exchange has opened this order.
    pub fn exchanged_from(&self) -> Option<ExchangeLink> {
        let first = self.exchanges().first()?;
        first.places.is_empty().then_some(*first)
    }

    /// The links to the new orders for which this order's tickets were exchanged, oldest first.
    pub fn later_exchanges(&self) -> impl Iterator<Item = &ExchangeLink> {
        self.exchanges().iter().filter(|link| !link.places.is_empty())
    }

    pub(crate) fn change_losses(
        &mut self,
        is_wanted: impl Fn(&ExchangeLink) -> bool,
        mut change: impl FnMut(&mut CarriedLoss),
    ) {
        if let Some(rare) = &mut self.rare {
            let links = rare.exchanges.iter_mut().filter(|link| is_wanted(link));
            links.for_each(|link| change(&mut link.loss));
        }
    }

    /// Whether the order has ended because all of its remaining tickets were exchanged for a new order.
    pub fn is_exchanged(&self) -> bool {
        // The refund of the last tickets ends the order without marking their places as returned.
        let last = self.exchanges().last();
        last.is_some_and(|link| link.places.overlaps(self.places_left()))
    }

    pub(crate) fn add_exchange(&mut self, link: ExchangeLink) {
        self.change_rare(|rare| rare.exchanges.push(link));
    }

    pub(crate) fn corrections(&self) -> &[Correction] {
        self.rare.as_ref().map_or(&[], |rare| &rare.corrections)
    }

    pub(crate) fn set_corrections(&mut self, corrections: Vec<Correction>) {
        self.change_rare(|rare| rare.corrections = corrections);
    }

    pub(crate) fn further_invoices(&self) -> &[FurtherInvoice] {
        self.rare.as_ref().map_or(&[], |rare| &rare.further_invoices)
    }

    pub(crate) fn set_further_invoices(&mut self, invoices: Vec<FurtherInvoice>) {
        if invoices != self.further_invoices() {
            self.change_rare(|rare| rare.further_invoices = invoices);
        }
    }

    fn reissues(&self) -> &[Reissue] {
        self.rare.as_ref().map_or(&[], |rare| &rare.reissues)
    }

    pub(crate) fn set_reissues(&mut self, reissues: Vec<Reissue>) {
        if reissues != self.reissues() {
            self.change_rare(|rare| rare.reissues = reissues);
        }
    }

    /// Number and time of the order's first invoice.
    pub(crate) fn invoice_issued(&self) -> Issued {
        self.state.issued()
    }

    /// Stores the first invoice of a paid order.
    pub(crate) fn set_invoice(&mut self, issued: Issued, facts: u8) {
        self.state.issue(issued);
        self.invoice_facts = FactsNumber(facts);
    }

    pub(crate) fn save_invoice(&self) -> Invoice {
        Invoice {
            issued: self.state.issued(),
            facts: self.invoice_facts.0,
            corrections: self.corrections().to_vec(),
            further: self.further_invoices().to_vec(),
            reissues: self.reissues().to_vec(),
        }
    }

    pub(super) fn restore_invoice(&mut self, saved: &Invoice) {
        self.set_invoice(saved.issued, saved.facts);
        self.set_corrections(saved.corrections.clone());
        self.set_further_invoices(saved.further.clone());
        self.set_reissues(saved.reissues.clone());
    }
}
