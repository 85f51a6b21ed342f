//! Tickets, fees and tax of an event's orders by price.
//!
//! An order's gross amount is what its postings have left in the accounts `Sales` and `Fees`. Its valid tickets count
//! at their prices, and the difference is `retained`, `charged_back` or `other_refunds`, so the rows always add up to
//! the journal. Fee and tax rate of a ticket are those of its receipt.

use std::collections::{BTreeMap, BTreeSet};

use api_types::event_settlement::SettlementAmounts;
use api_types::problem::Problem;
use base::halls::Places;
use ledger::invoices::Invoice;
use ledger::journal::{Account, PostingKind, Totals};
use ledger::orders::Line;
use ledger::{Money, PlaceMask, SectionNo, credit};
use sale::receipts::content::Product;
use sale::receipts::{facts, tax_in};

use crate::lists::money::whole;
use crate::lists::source::PaidOrder;

/// A part of a price.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Fee,
    /// With its tax rate in basis points.
    Taxed(u16),
}

/// Minor units by part.
#[derive(Clone, Default)]
pub struct Parts(BTreeMap<Part, i128>);

impl Parts {
    pub fn add(&mut self, other: &Self) {
        for (part, amount) in &other.0 {
            *self.0.entry(*part).or_default() += amount;
        }
    }

    fn sum(&self) -> i128 {
        self.0.values().sum()
    }

    /// Divides `amount` in the proportion of these parts. Running sums are rounded, so the sum is exact.
    fn divide(&self, amount: i128) -> Self {
        let all = self.sum();
        if all == 0 {
            return Self([(Part::Taxed(0), amount)].into());
        }
        let mut before = 0;
        let share = |(part, own): (&Part, &i128)| {
            let from = before * amount / all;
            before += own;
            (*part, before * amount / all - from)
        };
        Self(self.0.iter().map(share).collect())
    }

    pub fn amounts(&self) -> SettlementAmounts {
        let (gross, mut fees, mut tax) = (whole(self.sum()), 0, 0);
        for (part, amount) in &self.0 {
            let amount = whole(*amount);
            match part {
                Part::Fee => fees += amount,
                Part::Taxed(rate) => {
                    tax += amount.signum() * whole(tax_in(Money(amount.unsigned_abs()), *rate).0);
                }
            }
        }
        SettlementAmounts {
            gross,
            fees,
            tax,
            net: gross - fees - tax,
        }
    }
}

/// The valid tickets of one section, ticket type, price and discount.
#[derive(Default)]
pub struct Sold {
    pub tickets: u32,
    pub scanned: u32,
    pub parts: Parts,
}

#[derive(Default)]
pub struct SectionSales {
    /// By ticket type, price, and the number of the voucher that has lowered the price. The number is 0 if it is not
    /// known.
    pub sold: BTreeMap<(u8, Money, Option<u16>), Sold>,
    pub complimentary: Sold,
}

impl SectionSales {
    pub fn tickets_sold(&self) -> u32 {
        self.sold.values().map(|it| it.tickets).sum()
    }
}

/// The tax rate and the fee that a receipt states for a ticket.
type Terms = (Option<u16>, Option<Money>);

/// The credit that chargebacks have frozen, including what was spent before.
pub type FrozenCredit = BTreeMap<credit::Account, Money>;

#[derive(Default)]
pub struct Sales {
    pub sections: BTreeMap<SectionNo, SectionSales>,
    pub retained: Parts,
    pub charged_back: Parts,
    pub other_refunds: Parts,
    pub posted: Totals,
    pub fees_per_ticket: BTreeSet<u64>,
    pub tax_rates: BTreeSet<u16>,
    pub refunded_tickets: u32,
    pub chargeback_orders: u32,
    pub chargeback_tickets: u32,
    pub void_chargeback_tickets: u32,
    pub frozen_credit: FrozenCredit,
    /// By version of the event's invoice details, section and ticket type.
    terms: BTreeMap<(u8, SectionNo, u8), Terms>,
}

impl Sales {
    /// Adds an order that is or was paid.
    pub fn add(&mut self, places: &Places<'_>, paid: &PaidOrder, scanned: PlaceMask) -> Result<(), Problem> {
        let (order, posted) = (&paid.order, Totals::of(&paid.postings));
        let (valid, moved, invoice) = (order.valid_places(), order.moved_places(), order.invoice());
        let (mut of_valid, mut of_void) = (Parts::default(), Parts::default());
        // A correction refunds the fee first, so what remains after a refund is all taxed as the ticket.
        let mut of_corrected = Parts::default();
        let (mut valid_prices, mut void_prices) = (Vec::<Money>::new(), Vec::<Money>::new());
        let mut void_terms = Vec::<Terms>::new();
        for (place, line) in (0..).zip(order.lines()).filter(|(it, _)| !moved.contains(*it)) {
            let price = line.price.price.saturating_add(line.price.credit);
            let is_complimentary = line.is_complimentary && price.is_zero();
            let is_admission = !is_complimentary && !places.record().plan.is_extra(line.section);
            let (rate, fee) = self.terms(places, invoice.as_ref(), place, &line)?;
            let taxed = Part::Taxed(rate.unwrap_or(0));
            let in_price = fee.map_or(Money::ZERO, |fee| fee.min(price));
            let parts = [(Part::Fee, in_price.signed()), (taxed, (price - in_price).signed())];
            let parts = Parts(parts.into());
            if !valid.contains(place) {
                of_void.add(&parts);
                of_corrected.add(&Parts([(taxed, price.signed())].into()));
                void_prices.extend(is_admission.then_some(price));
                void_terms.extend(price.is_positive().then_some((rate, fee)));
                continue;
            }
            valid_prices.extend(is_admission.then_some(price));
            of_valid.add(&parts);
            if price.is_positive() {
                self.fees_per_ticket.extend(fee.map(|it| it.0));
                self.tax_rates.extend(rate);
            }
            let section = self.sections.entry(line.section).or_default();
            let sold = if is_complimentary {
                &mut section.complimentary
            } else {
                let voucher = order.voucher().map_or(0, |it| it.code.voucher);
                let discount = line.price.discount.is_positive().then_some(voucher);
                section
                    .sold
                    .entry((line.price.ticket_type, price, discount))
                    .or_default()
            };
            sold.tickets += 1;
            sold.scanned += u32::from(scanned.contains(place));
            sold.parts.add(&parts);
        }
        let rest = -posted.balance(Account::Sales) - posted.balance(Account::Fees) - of_valid.sum();
        let chargebacks = posted.balance(Account::Chargebacks).max(0);
        // What the house keeps is posted to `Fees`. The price of a void ticket stays in `Sales` if a chargeback has
        // prevented its refund.
        let kept = (-posted.balance(Account::Fees)).max(0);
        let lost = (rest - kept).clamp(0, chargebacks);
        let is_corrected = posted.net(PostingKind::Refund) + posted.net(PostingKind::ProviderRefund) > 0;
        let of_retained = if is_corrected { &of_corrected } else { &of_void };
        let divide = |amount: i128, first: &Parts, second: &Parts| {
            if first.sum() > 0 {
                first.divide(amount)
            } else {
                second.divide(amount)
            }
        };
        if lost > 0 {
            self.charged_back.add(&divide(lost, &of_void, &of_valid));
        }
        if rest > lost {
            self.retained.add(&divide(rest - lost, of_retained, &of_valid));
        } else if rest < 0 {
            self.other_refunds.add(&divide(rest, &of_valid, &of_corrected));
        }
        if lost > 0 || rest > 0 && !is_corrected {
            for (rate, fee) in void_terms {
                self.fees_per_ticket.extend(fee.map(|it| it.0));
                self.tax_rates.extend(rate);
            }
        }
        let lost_tickets = tickets_within(lost, &void_prices);
        self.void_chargeback_tickets += lost_tickets;
        self.refunded_tickets += void_prices.len() as u32 - lost_tickets;
        valid_prices.append(&mut void_prices);
        self.chargeback_tickets += tickets_within(chargebacks, &valid_prices);
        self.chargeback_orders += u32::from(chargebacks > 0);
        if let Some((account, frozen)) = paid.frozen_credit.filter(|_| chargebacks > 0) {
            *self.frozen_credit.entry(account).or_default() +=
                frozen.min(Money(u64::try_from(chargebacks).unwrap_or(u64::MAX)));
        }
        self.posted.merge(&posted);
        Ok(())
    }

    /// An order without a receipt has the present terms.
    fn terms(
        &mut self,
        places: &Places<'_>,
        invoice: Option<&Invoice>,
        place: u8,
        line: &Line,
    ) -> Result<Terms, Problem> {
        let record = places.record();
        let present = u8::try_from(record.details.invoiced_before.len()).unwrap_or(u8::MAX);
        let version = invoice.map_or(present, |invoice| {
            // Below cluster version 5, further invoices were issued with the tax of the first one.
            let mut further = invoice.further.iter().filter(|it| it.next_correction > 0);
            let own = further.find(|it| it.seats.contains(place));
            own.map_or(invoice.facts, |it| it.facts)
        });
        let key = (version, line.section, line.price.ticket_type);
        if let Some(known) = self.terms.get(&key) {
            return Ok(*known);
        }
        let facts = facts::of_invoice(record, version);
        let facts = facts.filter(|_| record.plan.section(line.section).is_some());
        let facts = facts.ok_or_else(facts::not_received)?;
        let (rate, fee) = Product::new(places, &facts, line.section).tax_terms(key.2);
        let terms = (rate.map(|it| it.basis_points), fee.map(|it| it.amount));
        self.terms.insert(key, terms);
        Ok(terms)
    }
}

/// How many of these tickets, from the first on, an amount pays for in whole or in part.
fn tickets_within(mut amount: i128, prices: &[Money]) -> u32 {
    let mut tickets = 0;
    for price in prices {
        tickets += u32::from(amount > 0);
        amount -= price.signed();
    }
    tickets
}
