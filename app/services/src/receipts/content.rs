//! Content of a receipt, an invoice or a correction.

use api_types::receipts::Address;
use catalogue::{InvoiceFacts, TaxRate};
use ledger::after_sale::kept_part;
use ledger::invoices::{Invoice, Issued};
use ledger::orders::Order;
use ledger::{SectionNo, Timestamp};
use locale::Language;

use super::amounts::{Amounts, Sold, amounts};
use super::number::seconds;
use super::texts::Texts;
use super::{facts, number};
use crate::halls::Places;
use crate::mails::order_name;
use crate::orders::{currency, type_name};

/// A document about an order.
pub struct Content {
    pub number: String,
    pub issued_at: Timestamp,
    /// Of a correction: number and time of the invoice.
    pub corrects: Option<(String, Timestamp)>,
    pub facts: InvoiceFacts,
    /// The company to which it is addressed.
    pub address: Option<Address>,
    pub amounts: Amounts,
    /// ISO 4217.
    pub currency: String,
    /// The order's short name.
    pub order: String,
    /// Whether it was paid at the counter or by transfer, and not online.
    pub is_by_office: bool,
}

/// A ticket that was sold, by its place in the order, with its fee apart.
struct Ticket {
    place: u32,
    sold: Vec<Sold>,
}

impl Ticket {
    /// What goes back when the organizer keeps a part of the price, and what is kept. What costs nothing is left out.
    fn given_back(&self, kept_share: u16) -> (Vec<Sold>, Vec<Sold>) {
        let paid = self.sold.iter().map(|sold| sold.paid).sum();
        let mut left = kept_part(paid, kept_share);
        let (mut back, mut retained) = (Vec::new(), Vec::new());
        for sold in &self.sold {
            let kept = left.min(sold.paid);
            left -= kept;
            let part = |paid| Sold {
                paid,
                ..sold.clone()
            };
            back.push(part(sold.paid - kept));
            retained.push(part(kept));
        }
        let costs = |sold: &Sold| sold.paid > 0;
        back.retain(costs);
        retained.retain(costs);
        (back, retained)
    }
}

/// What the buyer has paid for a seat.
fn paid(order: &Order, leg: usize, seat: u8) -> u64 {
    order.seat_price(leg, seat).map_or(0, |seat| seat.price)
}

fn block(places: &Places<'_>, section: SectionNo) -> String {
    let in_hall = places.in_hall(section).and_then(|known| known.block);
    in_hall.unwrap_or_else(|| places.record().section_name(section).to_owned())
}

/// The tickets of an order, returned ones included.
fn tickets(places: &Places<'_>, order: &Order, facts: &InvoiceFacts, t: &Texts) -> Vec<Ticket> {
    let mut tickets = Vec::new();
    for leg in order.held_legs() {
        let number = usize::from(leg.leg);
        let block = block(places, leg.section);
        for seat in 0..leg.seats.count() as u8 {
            let kind = order
                .seat_price(number, seat)
                .map_or(0, |seat| seat.ticket_type);
            let name = type_name(places.record(), kind).unwrap_or_else(|| t.ticket.to_owned());
            let sold = split(
                facts,
                kind,
                paid(order, number, seat),
                format!("{name}, {block}"),
                t,
            );
            let place = tickets.len() as u32;
            tickets.push(Ticket { place, sold });
        }
    }
    tickets
}

/// A ticket and the fee that its price contains.
fn split(facts: &InvoiceFacts, kind: u8, paid: u64, name: String, t: &Texts) -> Vec<Sold> {
    let tax = facts.tax.as_ref();
    let rates = tax.map_or(&[][..], |tax| &tax.rates);
    let rate = rates.get(usize::from(kind)).or(rates.first()).cloned();
    let fee = tax.and_then(|tax| tax.fee.as_ref());
    let fee_paid = fee.map_or(0, |fee| fee.amount.min(paid));
    let mut sold = vec![Sold {
        name,
        paid: paid - fee_paid,
        rate,
    }];
    if let Some(fee) = fee.filter(|_| fee_paid > 0) {
        sold.push(Sold {
            name: t.fee.to_owned(),
            paid: fee_paid,
            rate: Some(fee.rate.clone()),
        });
    }
    sold
}

/// The invoice, then in the order of their time its corrections, and the invoices for seats that the order got later with their own.
pub fn all(
    places: &Places<'_>,
    order: &Order,
    invoice: &Invoice,
    facts: &InvoiceFacts,
    address: Option<&Address>,
    language: Language,
) -> Vec<Content> {
    let tickets = tickets(places, order, facts, Texts::of(language));
    let sold = |wanted: &dyn Fn(u32) -> bool| -> Vec<Sold> {
        let some = tickets.iter().filter(|ticket| wanted(ticket.place));
        some.flat_map(|ticket| ticket.sold.iter().cloned())
            .collect()
    };
    let content = |number, issued: Issued, corrects, facts: &InvoiceFacts, amounts| Content {
        number,
        issued_at: seconds(issued.at_s),
        corrects,
        facts: facts.clone(),
        address: address.cloned(),
        amounts,
        currency: currency(places.record()),
        order: order_name(order.id),
        is_by_office: order.is_by_office(),
    };
    let number = |issued: Issued| number::of_invoice(order.event, order.id, issued.number);
    let further = invoice.further.iter();
    let invoices: Vec<Issued> = std::iter::once(invoice.issued)
        .chain(further.map(|further| further.issued))
        .collect();
    let of_invoice = invoice.seats();
    let has = |seats: u64| move |place: u32| seats >> place & 1 == 1;
    let whole = amounts(&sold(&has(of_invoice[0])), &[]);
    let first = content(number(invoice.issued), invoice.issued, None, facts, whole);
    let mut others = Vec::new();
    let (mut returned, mut retained) = (0u64, Vec::new());
    for correction in &invoice.corrections {
        returned |= correction.seats;
        let at = of_invoice
            .iter()
            .position(|seats| seats & correction.seats > 0);
        let at = at.unwrap_or_default();
        let mut taken = Vec::new();
        for ticket in &tickets {
            if has(correction.seats)(ticket.place) {
                let (back, kept) = ticket.given_back(correction.kept_share);
                taken.extend(back);
                retained.extend(kept.into_iter().map(|kept| (at, kept)));
            }
        }
        let mut kept = sold(&has(of_invoice[at] & !returned));
        let of_fees = retained.iter().filter(|(of, _)| *of == at);
        kept.extend(of_fees.map(|(_, kept)| kept.clone()));
        let own = correction.issued;
        others.push(content(
            number::of_correction(order.event, order.id, own.number),
            own,
            Some((number(invoices[at]), seconds(invoices[at].at_s))),
            facts,
            amounts(&taken, &kept),
        ));
    }
    for further in &invoice.further {
        let known = facts::of_invoice(places.record(), further.facts);
        let amounts = amounts(&sold(&has(further.seats)), &[]);
        let facts = known.as_ref().unwrap_or(facts);
        let (own, name) = (further.issued, number(further.issued));
        others.push(content(name, own, None, facts, amounts));
    }
    others.sort_by_key(|content| content.issued_at);
    std::iter::once(first).chain(others).collect()
}

/// `19 %` in the reader's language.
pub fn percent(language: Language, rate: &TaxRate) -> String {
    let (whole, part) = (rate.basis_points / 100, rate.basis_points % 100);
    let part = format!("{part:02}");
    let part = part.trim_end_matches('0');
    match (language, part) {
        (Language::En, "") => format!("{whole}%"),
        (Language::En, part) => format!("{whole}.{part}%"),
        (Language::De, "") => format!("{whole}\u{a0}%"),
        (Language::De, part) => format!("{whole},{part}\u{a0}%"),
    }
}
