//! Form fields of the seller and the tax rates.

use api_types::receipts::{Fee, Seller, Tax, TaxRate};

use super::amounts;
use super::form_state::FormState;
use crate::texts::TaxTexts;

/// In basis points, as in the API.
const RATE_MAX: u64 = 5_000;
/// Percent are typed as amounts are, with two decimals.
const PERCENT: &str = "EUR";
const SELLER: [&str; 9] = [
    "name",
    "address",
    "postcode",
    "town",
    "country",
    "vat_id",
    "tax_number",
    "phone",
    "email",
];

/// The form's values for a stored tax.
pub fn fields(tax: &Tax, currency: &str) -> FormState {
    let mut input = FormState::default();
    if let Some(seller) = &tax.seller {
        let id = |id: &Option<String>| id.clone().unwrap_or_default();
        let values = [
            seller.name.clone(),
            seller.address.clone(),
            seller.postcode.clone(),
            seller.town.clone(),
            seller.country.clone(),
            id(&seller.vat_id),
            id(&seller.tax_number),
            id(&seller.phone),
            id(&seller.email),
        ];
        for (field, value) in SELLER.into_iter().zip(values) {
            input.set(field, value);
        }
    }
    for (at, rate) in tax.rates.iter().enumerate() {
        show_rate(&mut input, &at.to_string(), rate);
    }
    if let Some(fee) = &tax.fee {
        show_rate(&mut input, "fee", &fee.tax);
        input.set("fee", amounts::write(fee.amount, currency));
    }
    input
}

pub fn show_rate(input: &mut FormState, number: &str, rate: &TaxRate) {
    let percent = amounts::write(rate.rate.into(), PERCENT);
    input.set(&format!("rate-{number}"), percent);
    let exemption = rate.exemption.clone().unwrap_or_default();
    input.set(&format!("exemption-{number}"), exemption);
}

/// The rate in these fields; `None` if there is none. Errors are noted at their fields.
pub fn read_rate(t: &TaxTexts, input: &mut FormState, number: &str) -> Option<TaxRate> {
    let (field, reason) = (format!("rate-{number}"), format!("exemption-{number}"));
    let percent = input.text(&field).to_owned();
    let exemption = input.text(&reason).to_owned();
    if percent.is_empty() && exemption.is_empty() {
        return None;
    }
    let rate = amounts::percent(&percent).filter(|rate| *rate <= RATE_MAX);
    let Some(rate) = rate.and_then(|rate| u16::try_from(rate).ok()) else {
        input.refuse(&field, t.bad_rate);
        return None;
    };
    match (rate, exemption.is_empty()) {
        (0, true) => input.refuse(&reason, t.no_reason),
        (1.., false) => input.refuse(&reason, t.reason_with_tax),
        _ => {}
    }
    Some(TaxRate {
        rate,
        exemption: Some(exemption).filter(|reason| !reason.is_empty()),
    })
}

fn read_seller(t: &TaxTexts, input: &mut FormState) -> Seller {
    for field in ["name", "address", "town"] {
        if input.text(field).is_empty() {
            input.refuse(field, t.needed);
        }
    }
    let country = input.text("country").to_ascii_uppercase();
    if country.len() != 2 || !country.bytes().all(|letter| letter.is_ascii_uppercase()) {
        input.refuse("country", t.bad_country);
    }
    if input.text("vat_id").is_empty() && input.text("tax_number").is_empty() {
        input.refuse("vat_id", t.one_number);
    }
    let text = |field: &str| input.text(field).to_owned();
    let id = |field: &str| Some(text(field)).filter(|id| !id.is_empty());
    Seller {
        name: text("name"),
        address: text("address"),
        postcode: text("postcode"),
        town: text("town"),
        country,
        vat_id: id("vat_id"),
        tax_number: id("tax_number"),
        phone: id("phone"),
        email: id("email"),
    }
}

/// The tax in the form. An empty form removes the tax.
pub fn read(t: &TaxTexts, input: &mut FormState, types: usize, currency: &str) -> Tax {
    let names: Vec<String> = (0..types)
        .flat_map(|at| [format!("rate-{at}"), format!("exemption-{at}")])
        .chain(["fee", "rate-fee", "exemption-fee"].map(str::to_owned))
        .chain(SELLER.map(str::to_owned))
        .collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    if !input.has_any(&names) {
        return Tax::default();
    }
    let seller = read_seller(t, input);
    let first = read_rate(t, input, "0");
    if first.is_none() {
        input.refuse("rate-0", t.bad_rate);
    }
    let first = first.unwrap_or_default();
    let others: Vec<Option<TaxRate>> = (1..types).map(|at| read_rate(t, input, &at.to_string())).collect();
    let mut rates = vec![first.clone()];
    if others.iter().any(Option::is_some) {
        let others = others.into_iter();
        rates.extend(others.map(|rate| rate.unwrap_or_else(|| first.clone())));
    }
    Tax {
        seller: Some(seller),
        rates,
        fee: read_fee(t, input, currency),
    }
}

fn read_fee(t: &TaxTexts, input: &mut FormState, currency: &str) -> Option<Fee> {
    if !input.has_any(&["fee", "rate-fee", "exemption-fee"]) {
        return None;
    }
    let amount = amounts::read(input.text("fee"), currency).filter(|amount| *amount > 0);
    if amount.is_none() {
        input.refuse("fee", t.bad_amount);
    }
    let tax = read_rate(t, input, "fee");
    if tax.is_none() {
        input.refuse("rate-fee", t.bad_rate);
    }
    Some(Fee {
        amount: amount?,
        tax: tax?,
    })
}

/// The field of the form that the API means.
pub fn refused_field(field: &str) -> Option<String> {
    let field = field.trim_start_matches("about.").strip_prefix("tax.")?;
    if let Some(field) = field.strip_prefix("seller.") {
        return Some(field.to_owned());
    }
    let name = |part: &str, number: &str| match part {
        "exemption" => format!("exemption-{number}"),
        _ => format!("rate-{number}"),
    };
    if let Some(rest) = field.strip_prefix("rates[") {
        let (at, part) = rest.split_once(']')?;
        return Some(name(part.trim_start_matches('.'), at));
    }
    match field {
        "fee.amount" => Some("fee".to_owned()),
        "rates" => Some("rate-0".to_owned()),
        _ => Some(name(field.strip_prefix("fee.tax.")?, "fee")),
    }
}
