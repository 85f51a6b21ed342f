//! Content of a receipt, an invoice or a correction.

use std::iter::repeat_n;

use api_types::bank_account::BankAccount;
use api_types::orders::currency;
use api_types::receipts::Address;
use base::halls::Places;
use catalogue::{Fee, InvoiceFacts, InvoicedArea, TaxRate};
use ledger::invoices::{Invoice, Issued};
use ledger::orders::Order;
use ledger::{Money, PlaceMask, SectionNo, Timestamp};
use locale::Language;

use super::amounts::{Amounts, Sold};
use super::recipients::Recipients;
use super::remainder::{Remainder, Ticket};
use super::sequence::{Step, steps};
use super::{facts, number};
use crate::orders::is_waived;
use crate::orders::reservation::has_complimentary;
use crate::texts::InvoiceTexts;
use crate::tickets::words::order_name;

/// The content of one billing document of an order: a receipt, an invoice, a correction, a cancellation or a pro forma
/// invoice.
#[derive(Clone)]
pub struct Content {
    pub number: String,
    pub issued_at: Timestamp,
    /// Number and issue time of the invoice that this document corrects or cancels; `None` for an invoice or a receipt.
    pub corrects: Option<(String, Timestamp)>,
    /// Whether this document cancels an invoice so that the invoice can be reissued with another billing address. A
    /// cancellation refunds no money.
    pub is_cancellation: bool,
    /// Number and issue time of the cancelled invoice that this document replaces; `None` if it replaces none.
    pub replaces: Option<(String, Timestamp)>,
    pub facts: InvoiceFacts,
    /// The billing address of the company to which the document is addressed; `None` for a plain receipt.
    pub address: Option<Address>,
    /// The index of the document's billing address in the order's list of billing addresses; see
    /// [`Reissue::recipient`](ledger::invoices::Reissue::recipient).
    pub recipient: u8,
    /// Whether the PDF states unit prices without tax.
    pub has_net_prices: bool,
    pub amounts: Amounts,
    /// The currency's ISO 4217 code.
    pub currency: String,
    /// The order number that buyers see: the last six characters of the order's id.
    pub order: String,
    /// Whether the order was paid at the counter or by bank transfer, and not online.
    pub is_by_office: bool,
    /// The payment request of a pro forma invoice; `None` for all other documents.
    pub demand: Option<Demand>,
}

/// The payment request on a pro forma invoice: the deadline, the bank account and the payment reference.
#[derive(Clone)]
pub struct Demand {
    pub due_at: Timestamp,
    pub account: BankAccount,
    pub reference: String,
    /// The note that is printed on a pro forma invoice. It says that the document is not a tax invoice, and when the
    /// document expires.
    pub note: String,
}

impl Content {
    /// Whether the document has everything that an e-invoice (EN 16931) requires: tax details, a billing address and at
    /// least one line.
    pub fn is_structured(&self) -> bool {
        self.facts.tax.is_some() && self.address.is_some() && !self.amounts.lines.is_empty()
    }

    fn reference(&self) -> Option<(String, Timestamp)> {
        Some((self.number.clone(), self.issued_at))
    }
}

/// What an invoice states about the tickets of a section.
pub struct Product<'a> {
    facts: &'a InvoiceFacts,
    area: Option<&'a InvoicedArea>,
    /// The product's name on the invoice. For seats, it is the name of their block in the hall. For an area, it is the
    /// area's name with the days on which its tickets are valid.
    name: String,
    is_extra: bool,
}

impl<'a> Product<'a> {
    pub fn new(places: &Places<'_>, facts: &'a InvoiceFacts, section: SectionNo) -> Self {
        let record = places.record();
        let mut areas = record.details.areas.iter().zip(&facts.areas);
        let area = areas.find(|(area, _)| area.sections().any(|it| it == section));
        let area = area.map(|(_, stated)| stated);
        let in_hall = places.in_hall(section).and_then(|known| known.block);
        let mut name = in_hall.unwrap_or_else(|| record.section_name(section).to_owned());
        let days = area.map_or(String::new(), |area| area.days.join(", "));
        if !days.is_empty() && days != record.product_name(section) {
            name = format!("{name} ({days})");
        }
        Self {
            facts,
            area,
            name,
            is_extra: record.plan.is_extra(section),
        }
    }

    /// If the product's name begins with `name`, replaces that beginning with `label`. This is used to translate the
    /// name for an email.
    pub(super) fn renamed(mut self, name: &str, label: &str) -> Self {
        if self.name.starts_with(name) {
            self.name.replace_range(..name.len(), label);
        }
        self
    }

    /// The description of an invoice line: ticket type and product name, or only the name for an extra.
    pub(super) fn line(&self, ticket_type: &str) -> String {
        if self.is_extra {
            self.name.clone()
        } else {
            format!("{ticket_type}, {}", self.name)
        }
    }

    /// The tax rate of a ticket type, and the fee in its price. Extras have no fee. If the event has no tax details,
    /// there is no tax rate, even if the area defines one.
    pub fn tax_terms(&self, kind: u8) -> (Option<&'a TaxRate>, Option<&'a Fee>) {
        let Some(tax) = &self.facts.tax else {
            return (None, None);
        };
        let own = self.area.and_then(|area| area.tax_rate.as_ref());
        let rate = own.or(tax.rates.get(usize::from(kind))).or(tax.rates.first());
        (rate, tax.fee.as_ref().filter(|_| !self.is_extra))
    }

    /// Splits a ticket's price into two invoice items, the ticket and the included fee, each with its own tax rate. For
    /// example, €50 with a fee of €2 become €48 and €2.
    fn split(&self, kind: u8, paid: Money, name: String, t: &InvoiceTexts) -> Vec<Sold> {
        let (rate, fee) = self.tax_terms(kind);
        let fee_paid = fee.map_or(Money::ZERO, |fee| fee.amount.min(paid));
        let mut sold = vec![Sold {
            name,
            paid: paid - fee_paid,
            rate: rate.cloned(),
        }];
        if let Some(fee) = fee.filter(|_| fee_paid.is_positive()) {
            sold.push(Sold {
                name: t.fee.to_owned(),
                paid: fee_paid,
                rate: Some(fee.rate.clone()),
            });
        }
        sold
    }

    /// The start time of a product: the start of its first day if it has its own days, and otherwise the start of the
    /// event. Extras do not use the event's start. `None` if no time applies.
    fn starts_at(&self) -> Option<Timestamp> {
        let own = self.area.and_then(|area| area.starts_at);
        own.or(self.facts.starts_at.filter(|_| !self.is_extra))
    }
}

/// A copy of `facts`, the event details that an invoice prints, in which the event's date is replaced by the first day
/// on which the tickets in `seats` are valid.
fn dated(places: &Places<'_>, order: &Order, seats: PlaceMask, facts: &InvoiceFacts) -> InvoiceFacts {
    let mut dated = facts.clone();
    if !facts.areas.is_empty() {
        let legs = order.held_legs().into_iter();
        let sections = legs.flat_map(|leg| repeat_n(leg.section, leg.seats.count().into()));
        let own = sections.zip(0u8..).filter(|(_, place)| seats.contains(*place));
        let starts = own.filter_map(|(it, _)| Product::new(places, facts, it).starts_at());
        dated.starts_at = starts.min().or(facts.starts_at);
    }
    dated
}

/// The invoice items of the order's tickets in `seats`, including returned ones.
fn tickets(
    places: &Places<'_>,
    order: &Order,
    seats: PlaceMask,
    facts: &InvoiceFacts,
    t: &InvoiceTexts,
) -> Vec<Ticket> {
    // Tickets that a promo code made free keep their type's name, because their receipts were issued with it.
    let names_free_tickets = has_complimentary(order) || order.exchanged_from().is_some();
    let first_moved = order.moves().first().map_or(u8::MAX, |it| it.to);
    let mut tickets = Vec::new();
    let mut numbers = 0u8..;
    for leg in order.held_legs() {
        let product = Product::new(places, facts, leg.section);
        for (seat, place) in (0..leg.seats.count() as u8).zip(&mut numbers) {
            let price = order.seat_price(usize::from(leg.leg), seat);
            let (kind, paid) = price.map_or((0, Money::ZERO), |seat| (seat.ticket_type, seat.price));
            // A free seat that came with a move is on no invoice.
            if !seats.contains(place) || (paid.is_zero() && place >= first_moved) {
                continue;
            }
            let known = places.record().details.ticket_types.get(usize::from(kind));
            let name = match known.filter(|it| !it.is_named_later) {
                _ if names_free_tickets && price.is_some_and(is_waived) => t.complimentary,
                Some(known) => known.name.as_str(),
                None => t.ticket,
            };
            let sold = product.split(kind, paid, product.line(name), t);
            tickets.push(Ticket { place, sold });
        }
    }
    tickets
}

/// The current state of one invoice while its corrections and replacements are built one after the other: its latest
/// version, its tax details, and what has not been refunded yet.
struct Open {
    /// The content of the invoice. If the invoice was replaced, this is the content of its latest replacement.
    latest: Content,
    /// The event details that determine the invoice's tax, and that are printed on its corrections.
    facts: InvoiceFacts,
    remainder: Remainder,
}

/// Builds all receipts, invoices and corrections of an order, oldest first. `facts` are the event details printed on
/// the first invoice, from [`facts::of_order`]. If `recipients` is `None`, the documents have no billing addresses.
pub fn all(
    places: &Places<'_>,
    order: &Order,
    invoice: &Invoice,
    facts: &InvoiceFacts,
    recipients: Option<&Recipients>,
    language: Language,
) -> Vec<Content> {
    let (t, seats) = (InvoiceTexts::of(language), invoice.seats());
    let new_invoice = |issued: Issued, recipient: u8, facts: &InvoiceFacts, amounts| {
        let company = recipients.and_then(|all| all.get(recipient));
        Content {
            number: number::of_invoice(places, order, issued),
            issued_at: issued.at(),
            corrects: None,
            is_cancellation: false,
            replaces: None,
            facts: facts.clone(),
            address: company.map(|company| company.address.clone()),
            recipient,
            has_net_prices: company.is_some_and(|company| company.has_net_prices),
            amounts,
            currency: currency(places.record()),
            order: order_name(order.id),
            is_by_office: order.is_reservation(),
            demand: None,
        }
    };
    let new_correction = |issued: Issued, of: &Open, amounts| Content {
        number: number::of_correction(places, order, issued),
        issued_at: issued.at(),
        corrects: of.latest.reference(),
        replaces: None,
        facts: of.facts.clone(),
        amounts,
        ..of.latest.clone()
    };
    let open = |index: usize, issued, recipient, stated: &InvoiceFacts, taxed: &InvoiceFacts| {
        let tickets = tickets(places, order, seats[index], taxed, t);
        let listed: PlaceMask = tickets.iter().map(|it| it.place).collect();
        let [stated, taxed] = [stated, taxed].map(|it| dated(places, order, listed, it));
        let remainder = Remainder::new(tickets, t);
        Open {
            latest: new_invoice(issued, recipient, &stated, remainder.amounts()),
            facts: taxed,
            remainder,
        }
    };
    let mut invoices = vec![open(0, invoice.issued, 0, facts, facts)];
    for (index, further) in (1..).zip(&invoice.further) {
        let own = facts::of_invoice(places.record(), further.facts);
        let own = own.as_ref().unwrap_or(facts);
        // Below cluster version 5, further invoices were issued with the tax of the first one.
        let taxed = match further.next_correction {
            0 => facts,
            _ => own,
        };
        let mut reissues = invoice.reissues.iter();
        let before = reissues.rfind(|it| it.replacement.number < further.issued.number);
        let recipient = before.map_or(0, |it| it.recipient);
        invoices.push(open(index, further.issued, recipient, own, taxed));
    }
    let mut documents = vec![invoices[0].latest.clone()];
    for step in steps(invoice) {
        match step {
            Step::Further(index) => documents.push(invoices[index].latest.clone()),
            Step::Correction(correction) => {
                let taken = invoice.corrected(order, &correction);
                let of = &mut invoices[usize::from(taken.invoice)];
                let amounts = if taken.is_reversal {
                    of.remainder.give_back(taken.amount)
                } else {
                    of.remainder.take_back(&correction, taken.amount)
                };
                let mut document = new_correction(correction.issued, of, amounts);
                // A reversal charges its amount, as an invoice does.
                document.corrects.take_if(|_| taken.is_reversal);
                documents.push(document);
            }
            Step::Reissue(reissue) => {
                let of = &mut invoices[usize::from(reissue.invoice)];
                let amounts = of.remainder.amounts();
                documents.push(Content {
                    is_cancellation: true,
                    ..new_correction(reissue.cancellation, of, amounts.clone())
                });
                of.latest = Content {
                    replaces: of.latest.reference(),
                    ..new_invoice(reissue.replacement, reissue.recipient, &of.latest.facts, amounts)
                };
                documents.push(of.latest.clone());
            }
        }
    }
    documents
}

/// The pro forma invoice of an unpaid order, with the lines and the tax that its invoice would have now.
pub(super) fn before_payment(
    places: &Places<'_>,
    order: &Order,
    number: String,
    issued_at: Timestamp,
    language: Language,
) -> Content {
    let (record, t) = (places.record(), InvoiceTexts::of(language));
    let facts = facts::facts(&record.name, &record.venue, &record.details);
    let tickets = tickets(places, order, PlaceMask::ALL, &facts, t);
    Content {
        number,
        issued_at,
        corrects: None,
        is_cancellation: false,
        replaces: None,
        facts: dated(places, order, PlaceMask::ALL, &facts),
        address: None,
        recipient: 0,
        has_net_prices: true,
        amounts: Remainder::new(tickets, t).amounts(),
        currency: currency(record),
        order: order_name(order.id),
        is_by_office: true,
        demand: None,
    }
}

/// Formats a tax rate in the reader's language, as in `19%`.
pub fn percent(language: Language, rate: &TaxRate) -> String {
    locale::format::percent(language, rate.basis_points.into())
}
