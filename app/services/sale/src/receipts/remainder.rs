//! The part of an invoice that no correction has taken back, by tax rate.
//!
//! The ledger decides the amount of a correction. This module assigns it to lines and rates, and never takes more from a rate than is
//! left of it. So all corrections of an invoice together take back exactly its tax.

use catalogue::TaxRate;
use ledger::after_sale::kept_part;
use ledger::invoices::Correction;

use super::amounts::{Amounts, Sold, amounts};
use crate::texts::InvoiceTexts;

/// A ticket on an invoice, with its fee apart.
pub struct Ticket {
    /// Its position in the order.
    pub place: u32,
    pub sold: Vec<Sold>,
}

impl Ticket {
    /// The refundable parts if the organizer keeps a share of the price. Parts without a price are left out.
    fn refundable(&self, kept_share: u16) -> Vec<Sold> {
        let mut to_keep = kept_part(total(&self.sold), kept_share);
        let mut parts = self.sold.clone();
        for part in &mut parts {
            let kept = to_keep.min(part.paid);
            to_keep -= kept;
            part.paid -= kept;
        }
        parts.retain(|part| part.paid > 0);
        parts
    }
}

pub struct Remainder {
    /// The tickets that no correction has named.
    tickets: Vec<Ticket>,
    /// The remainder at each tax rate, named as on a refund without tickets.
    by_rate: Vec<Sold>,
    t: &'static InvoiceTexts,
}

impl Remainder {
    pub fn new(tickets: Vec<Ticket>, t: &'static InvoiceTexts) -> Self {
        let mut by_rate: Vec<Sold> = Vec::new();
        for sold in tickets.iter().flat_map(|ticket| &ticket.sold) {
            match by_rate.iter_mut().find(|left| left.rate == sold.rate) {
                Some(left) => left.paid += sold.paid,
                None => by_rate.push(Sold {
                    name: t.partial_refund.to_owned(),
                    ..sold.clone()
                }),
            }
        }
        Self {
            tickets,
            by_rate,
            t,
        }
    }

    /// Takes back `amount` minor units: for the correction's tickets as far as possible, and the rest from all rates in proportion.
    pub fn take_back(&mut self, correction: &Correction, amount: u64) -> Amounts {
        let is_returned = |ticket: &Ticket| correction.seats >> ticket.place & 1 == 1;
        let returned = self.tickets.iter().filter(|ticket| is_returned(ticket));
        let parts = returned.flat_map(|ticket| ticket.refundable(correction.kept_share));
        let mut taken: Vec<Sold> = parts.collect();
        self.tickets.retain(|ticket| !is_returned(ticket));
        reduce(taken.iter_mut().collect(), amount);
        for part in &mut taken {
            part.paid = self.deduct(part.rate.as_ref(), part.paid);
        }
        let mut rest = self.by_rate.clone();
        reduce(rest.iter_mut().collect(), amount - total(&taken));
        rest.retain(|part| part.paid > 0);
        for part in &rest {
            self.deduct(part.rate.as_ref(), part.paid);
        }
        taken.extend(rest);
        amounts(&taken, &self.by_rate)
    }

    /// Returns the amount that the rate had left for it.
    fn deduct(&mut self, rate: Option<&TaxRate>, amount: u64) -> u64 {
        let mut rates = self.by_rate.iter_mut();
        let left = rates.find(|left| left.rate.as_ref() == rate);
        left.map_or(0, |left| {
            let taken = amount.min(left.paid);
            left.paid -= taken;
            taken
        })
    }

    /// The lines of an invoice for everything that is left: tickets less partial refunds, and what was kept of returned tickets.
    pub fn amounts(&self) -> Amounts {
        let tickets = self.tickets.iter();
        let mut lines: Vec<Sold> = tickets.flat_map(|ticket| ticket.sold.clone()).collect();
        for left in &self.by_rate {
            let own = lines.iter_mut().filter(|line| line.rate == left.rate);
            let own: Vec<&mut Sold> = own.collect();
            let listed: u64 = own.iter().map(|line| line.paid).sum();
            reduce(own, left.paid);
            if listed < left.paid {
                lines.push(Sold {
                    name: self.t.kept.to_owned(),
                    paid: left.paid - listed,
                    rate: left.rate.clone(),
                });
            }
        }
        amounts(&lines, &[])
    }
}

fn total(parts: &[Sold]) -> u64 {
    parts.iter().map(|part| part.paid).sum()
}

/// Reduces parts in proportion until their sum is `sum_max`. No part grows, because running sums are rounded, not the parts.
fn reduce(parts: Vec<&mut Sold>, sum_max: u64) {
    let whole: u128 = parts.iter().map(|part| u128::from(part.paid)).sum();
    if whole <= u128::from(sum_max) {
        return;
    }
    let (mut before, mut assigned) = (0, 0);
    for part in parts {
        before += u128::from(part.paid);
        let through = u64::try_from(before * u128::from(sum_max) / whole).unwrap_or(sum_max);
        part.paid = through - assigned;
        assigned = through;
    }
}
