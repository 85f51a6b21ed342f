//! The part of an invoice that has not been refunded yet, by tax rate.
//!
//! The ledger decides the amount of each correction (a document that records a refund). This module divides that amount
//! among invoice lines and tax rates, and never deducts more at a tax rate than remains at that rate. So after a full
//! refund, the corrections together reverse exactly the invoice's tax.

use catalogue::TaxRate;
use ledger::Money;
use ledger::after_sale::kept_part;
use ledger::invoices::Correction;

use super::amounts::{Amounts, Sold, amounts};
use crate::texts::InvoiceTexts;

/// A ticket on an invoice, split into the ticket itself and its fee.
pub struct Ticket {
    /// The ticket's position in its order.
    pub place: u8,
    pub sold: Vec<Sold>,
}

impl Ticket {
    /// The amounts to refund for a ticket and for its fee, if the organizer keeps a share of the total price. The kept
    /// share is deducted from the ticket before the fee. For example, a ticket costs €48 plus a fee of €2, and the
    /// organizer keeps 10 %, which is €5. Then €43 and €2 are refunded. Amounts of 0 are left out.
    fn refundable(&self, kept_share: u16) -> Vec<Sold> {
        let mut to_keep = kept_part(total(&self.sold), kept_share);
        let mut parts = self.sold.clone();
        for part in &mut parts {
            let kept = to_keep.min(part.paid);
            to_keep -= kept;
            part.paid -= kept;
        }
        parts.retain(|part| part.paid.is_positive());
        parts
    }
}

pub struct Remainder {
    /// The invoice's tickets that no correction has returned.
    tickets: Vec<Ticket>,
    /// The invoice's unrefunded amount at each tax rate. Each entry has the description that a correction prints for a
    /// partial refund, so it can be used directly as a line of a correction.
    by_rate: Vec<Sold>,
    /// The lines of all corrections that are not reversed, oldest first.
    taken: Vec<Vec<Sold>>,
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
            taken: Vec::new(),
            t,
        }
    }

    /// Computes the lines of a correction that refunds `amount`, and deducts them from the invoice's unrefunded
    /// amounts.
    ///
    /// The amount is assigned to the returned tickets first. The rest is divided among the tax rates in proportion to
    /// their unrefunded amounts. For example, an invoice has €60 at 7 % and €40 at 19 %. A refund of €10 without
    /// returned tickets is split into €6 at 7 % and €4 at 19 %.
    pub fn take_back(&mut self, correction: &Correction, amount: Money) -> Amounts {
        let is_returned = |ticket: &Ticket| correction.seats.contains(ticket.place);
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
        rest.retain(|part| part.paid.is_positive());
        for part in &rest {
            self.deduct(part.rate.as_ref(), part.paid);
        }
        taken.extend(rest);
        let amounts = amounts(&taken, &self.by_rate);
        self.taken.push(taken);
        amounts
    }

    /// Computes the lines of a document that invoices `amount` again, at the tax rates of the newest corrections.
    pub fn give_back(&mut self, amount: Money) -> Amounts {
        let mut given: Vec<Sold> = Vec::new();
        for taken in self.taken.iter_mut().rev() {
            let mut parts = taken.clone();
            reduce(parts.iter_mut().collect(), amount - total(&given));
            for (taken, mut part) in taken.iter_mut().zip(parts) {
                taken.paid -= part.paid;
                self.t.refund_failed.clone_into(&mut part.name);
                given.push(part);
            }
        }
        given.retain(|part| part.paid.is_positive());
        let amounts = amounts(&given, &self.by_rate);
        for left in &mut self.by_rate {
            let own = given.iter().filter(|part| part.rate == left.rate);
            left.paid += own.map(|part| part.paid).sum();
        }
        amounts
    }

    /// Deducts up to `amount` from the part of the invoice that is not yet refunded at one tax rate. Returns the
    /// deducted amount: €20 if `amount` is €30 and only €20 are left.
    fn deduct(&mut self, rate: Option<&TaxRate>, amount: Money) -> Money {
        let mut rates = self.by_rate.iter_mut();
        let left = rates.find(|left| left.rate.as_ref() == rate);
        left.map_or(Money::ZERO, |left| {
            let taken = amount.min(left.paid);
            left.paid -= taken;
            taken
        })
    }

    /// Builds the invoice lines for everything that has not been refunded. Tickets that the buyer still has are listed
    /// at their price, less any partial refunds. Money that the organizer has kept from returned tickets gets a
    /// separate line. For example, if one of two €50 tickets was returned for €45, the lines are €50 and €5.
    pub fn amounts(&self) -> Amounts {
        let tickets = self.tickets.iter();
        let mut lines: Vec<Sold> = tickets.flat_map(|ticket| ticket.sold.clone()).collect();
        for left in &self.by_rate {
            let own = lines.iter_mut().filter(|line| line.rate == left.rate);
            let own: Vec<&mut Sold> = own.collect();
            let listed: Money = own.iter().map(|line| line.paid).sum();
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

fn total(parts: &[Sold]) -> Money {
    parts.iter().map(|part| part.paid).sum()
}

/// Scales parts down in proportion if their sum exceeds `sum_max`: 60 and 40 with a maximum of 50 become 30 and 20.
/// Running sums are rounded, so the sum is exact and no part grows.
fn reduce(parts: Vec<&mut Sold>, sum_max: Money) {
    let whole: u128 = parts.iter().map(|part| u128::from(part.paid.0)).sum();
    if whole <= u128::from(sum_max.0) {
        return;
    }
    let (mut before, mut assigned) = (0, Money::ZERO);
    for part in parts {
        before += u128::from(part.paid.0);
        let through = u64::try_from(before * u128::from(sum_max.0) / whole).map_or(sum_max, Money);
        part.paid = through - assigned;
        assigned = through;
    }
}
