//! The part of an invoice that no correction has taken back, by tax rate.
//!
//! The ledger decides the amount of a correction. This module assigns it to lines and rates, and never takes more from a rate than is
//! left of it. So all corrections of an invoice together take back exactly its tax.

use catalogue::TaxRate;
use ledger::after_sale::kept_part;
use ledger::invoices::Correction;

use super::amounts::{Amounts, Sold, amounts};
use crate::texts::InvoiceTexts;

/// A ticket on an invoice, split into the ticket itself and its fee.
pub struct Ticket {
    /// The ticket's position in its order.
    pub place: u32,
    pub sold: Vec<Sold>,
}

impl Ticket {
    /// The refundable parts of a ticket if the organizer keeps a share of its price. The share comes out of the ticket first: keeping
    /// 10 % of €48 plus a fee of €2 leaves €43 and €2. Parts of 0 are left out.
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
    /// The invoice's tickets that no correction has returned.
    tickets: Vec<Ticket>,
    /// The amount not yet refunded at each tax rate. Each entry has the line text of a partial refund.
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

    /// Computes the lines of a correction of `amount` minor units, and deducts them from the remainder. The amount goes to the returned
    /// tickets first, and the rest to all tax rates in proportion: without tickets, €10 off €60 at 7 % and €40 at 19 % are €6 and €4.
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

    /// Deducts up to `amount` from the remainder at a tax rate, and returns how much was deducted.
    fn deduct(&mut self, rate: Option<&TaxRate>, amount: u64) -> u64 {
        let mut rates = self.by_rate.iter_mut();
        let left = rates.find(|left| left.rate.as_ref() == rate);
        left.map_or(0, |left| {
            let taken = amount.min(left.paid);
            left.paid -= taken;
            taken
        })
    }

    /// The lines of an invoice for everything not yet refunded: tickets less partial refunds, and the retained share of returned
    /// tickets. If one of two tickets of €50 was returned for €45, the lines are €50 and €5.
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

/// Scales parts down in proportion if their sum exceeds `sum_max`: 60 and 40 with a maximum of 50 become 30 and 20. Running sums are
/// rounded, so the sum is exact and no part grows.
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
