//! Layout of a receipt, invoice or correction as a PDF, in the buyer's language.

use api_types::receipts::Address;
use catalogue::InvoiceFacts;
use ledger::Money;
use locale::Language;
use locale::format::{LocalTime, amount, fill};
use ticket_files::{Receipt, Table};

use super::content::{Content, percent};
use crate::texts::InvoiceTexts;

/// Lays out a receipt, invoice or correction for its PDF. `seller` is the name to print if the organizer has entered no
/// seller. `buyer` is printed as the recipient if the document has no billing address.
pub fn receipt<'a>(content: &Content, language: Language, seller: &str, buyer: &str) -> Receipt<'a> {
    let t = InvoiceTexts::of(language);
    let money = |value: Money| amount(language, value.0, &content.currency);
    let day = |at| LocalTime::new(at, &content.facts.time_zone).date(language);
    let fact = |name: &str, value: String| (name.to_owned(), value);
    let mut facts = vec![
        fact(t.number, content.number.clone()),
        fact(t.issued, day(content.issued_at)),
    ];
    if let Some((_, at)) = &content.corrects {
        facts.push(fact(t.issued_before, day(*at)));
    }
    if let Some((number, _)) = &content.replaces {
        facts.push(fact(t.replaces, number.clone()));
    }
    facts.extend(content.facts.starts_at.map(|at| fact(t.event, day(at))));
    facts.push(fact(t.order, content.order.clone()));
    let amounts = &content.amounts;
    let has_tax = !amounts.rates.is_empty();
    let has_net_prices = has_tax && content.has_net_prices;
    let lines = amounts.lines.iter().map(|line| {
        let rate = line.rate.as_ref().filter(|_| has_tax);
        let rate = rate.map(|rate| percent(language, rate));
        let mut cells = vec![line.name.clone(), line.count.to_string()];
        cells.extend(rate);
        let each = if has_net_prices {
            Money((line.net.0 + line.count / 2) / line.count)
        } else {
            line.each
        };
        cells.extend([money(each), money(line.paid)]);
        cells
    });
    let mut head = vec![t.description.to_owned(), t.count.to_owned()];
    head.extend(has_tax.then(|| t.rate.to_owned()));
    let prices = if has_net_prices {
        [t.each_net, t.sum_gross]
    } else {
        [t.each, t.sum]
    };
    head.extend(prices.map(|text| fill(text, &[&content.currency])));
    let total = match content.corrects {
        Some(_) if content.is_cancellation => t.cancelled,
        Some(_) => t.returned,
        None => t.total,
    };
    Receipt {
        language: language.code(),
        title: match (&content.corrects, &content.address) {
            (Some((number, _)), _) if content.is_cancellation => fill(t.cancellation, &[number]),
            (Some((number, _)), _) => fill(t.correction, &[number]),
            (None, Some(_)) => t.invoice.to_owned(),
            (None, None) => t.receipt.to_owned(),
        },
        logo: None,
        seller: sender(&content.facts, seller, t),
        recipient: recipient(content.address.as_ref(), buyer, t),
        facts,
        subject: content.facts.name.clone(),
        place: content.facts.place.clone(),
        lines: Table {
            head,
            rows: lines.collect(),
        },
        total: (
            total.to_owned(),
            format!("{} {}", money(amounts.paid), content.currency),
        ),
        sums: Table {
            head: [t.rate, t.net, t.tax, t.gross].map(str::to_owned).into(),
            rows: amounts
                .rates
                .iter()
                .map(|sum| {
                    let rate = percent(language, &sum.rate);
                    vec![rate, money(sum.net), money(sum.tax), money(sum.paid)]
                })
                .collect(),
        },
        notes: notes(content, language, t),
        page: fill(t.page, &["{0}", "{1}"]),
    }
}

fn notes(content: &Content, language: Language, t: &InvoiceTexts) -> Vec<String> {
    let rates = &content.amounts.rates;
    let mut notes = Vec::new();
    if !content.has_net_prices && rates.iter().any(|sum| sum.tax.is_positive()) {
        notes.push(t.prices_contain_tax.to_owned());
    }
    let exempt = rates.iter().filter(|sum| !sum.rate.exemption.is_empty());
    notes.extend(exempt.map(|sum| {
        let rate = percent(language, &sum.rate);
        format!("{rate}: {}", sum.rate.exemption)
    }));
    if content.is_cancellation {
        notes.push(t.reissued.to_owned());
    } else if content.corrects.is_some() {
        notes.push(t.money_back.to_owned());
    }
    notes
}

fn town_line([postcode, town, country]: [&str; 3]) -> String {
    let line = format!("{postcode} {town}, {country}");
    line.trim_start().to_owned()
}

pub(super) fn sender(facts: &InvoiceFacts, seller: &str, t: &InvoiceTexts) -> Vec<String> {
    let Some(tax) = &facts.tax else {
        let stated = Some(&*facts.seller).filter(|seller| !seller.is_empty());
        return vec![stated.unwrap_or(seller).to_owned()];
    };
    let seller = &tax.seller;
    let mut lines = vec![
        seller.name.clone(),
        seller.address.clone(),
        town_line([&seller.postcode, &seller.town, &seller.country]),
    ];
    for (name, id) in [(t.vat_id, &seller.vat_id), (t.tax_number, &seller.tax_number)] {
        if !id.is_empty() {
            lines.push(format!("{name} {id}"));
        }
    }
    let contact = [&seller.phone, &seller.email].into_iter();
    lines.extend(contact.filter(|text| !text.is_empty()).cloned());
    lines
}

pub(super) fn recipient(address: Option<&Address>, buyer: &str, t: &InvoiceTexts) -> Vec<String> {
    let Some(address) = address else {
        let buyer = Some(buyer.to_owned()).filter(|buyer| !buyer.is_empty());
        return buyer.into_iter().collect();
    };
    let mut lines = vec![
        address.company.clone(),
        address.address.clone(),
        town_line([&address.postcode, &address.town, &address.country]),
    ];
    let id = address.vat_id.as_ref();
    lines.extend(id.map(|id| format!("{} {id}", t.vat_id)));
    let reference = address.reference.as_ref();
    lines.extend(reference.map(|reference| format!("{}: {reference}", t.reference)));
    lines
}
