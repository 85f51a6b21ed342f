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

#[cfg(test)]
mod tests {
    use locale::Language;
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    fn ticket(place: u32, (paid, rate): (u64, usize)) -> Ticket {
        let sold = |paid, basis_points| Sold {
            name: "Adults".to_owned(),
            paid,
            rate: Some(TaxRate {
                basis_points,
                exemption: String::new(),
            }),
        };
        Ticket {
            place,
            sold: vec![sold(paid, [0, 700, 1_900][rate]), sold(250, 1_900)],
        }
    }

    fn of_rate(amounts: &Amounts, rate: &TaxRate) -> [u64; 2] {
        let sum = amounts.rates.iter().find(|sum| sum.rate == *rate);
        sum.map_or([0; 2], |sum| [sum.net, sum.tax])
    }

    proptest! {
        #[test]
        fn corrections_and_the_remainder_add_up_to_the_invoice_at_every_rate(
            prices in vec((0..20_000u64, 0..3usize), 1..8),
            refunds in vec((0..256u64, 0..=10_000u16, 0..30_000u64), 0..8),
        ) {
            let tickets = (0..).zip(prices).map(|(place, price)| ticket(place, price));
            let mut remainder = Remainder::new(tickets.collect(), InvoiceTexts::of(Language::EN));
            let invoice = remainder.amounts();
            let mut documents = Vec::new();
            for (seats, kept_share, amount) in refunds {
                let amount = amount.min(remainder.amounts().paid);
                let correction = Correction { seats, kept_share, ..Correction::default() };
                let taken = remainder.take_back(&correction, amount);
                prop_assert_eq!(taken.paid, amount);
                documents.push(taken);
            }
            documents.push(remainder.amounts());
            for sum in &invoice.rates {
                let parts = documents.iter().map(|document| of_rate(document, &sum.rate));
                let all = parts.fold([0; 2], |all, part| [all[0] + part[0], all[1] + part[1]]);
                prop_assert_eq!(all, [sum.net, sum.tax]);
            }
        }
    }
}
