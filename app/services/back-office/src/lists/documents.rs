//! The documents of an order and their amounts by tax rate, for the journal list and the monthly statement.

use std::ops::AddAssign;

use api_types::problem::Problem;
use base::halls::Places;
use catalogue::TaxRate;
use ledger::Money;
use ledger::orders::Order;
use locale::Language;
use sale::receipts::content::{self, Content};
use sale::receipts::facts;

use super::money::whole;

/// The amounts of documents at one tax rate, in minor units. Corrections are negative.
#[derive(Clone, Copy, Debug, Default)]
pub struct Amounts {
    pub net: i64,
    pub tax: i64,
    pub gross: i64,
}

impl AddAssign for Amounts {
    fn add_assign(&mut self, other: Self) {
        self.net += other.net;
        self.tax += other.tax;
        self.gross += other.gross;
    }
}

/// Receipts, invoices and corrections, without their recipients.
///
/// # Errors
/// `NOT_READY` if this node lacks a change of the event that a document states.
pub fn of_order(places: &Places<'_>, order: &Order, language: Language) -> Result<Vec<Content>, Problem> {
    let Some(invoice) = order.invoice() else {
        return Ok(Vec::new());
    };
    let facts = facts::of_order(places.record(), order, &invoice)?;
    Ok(content::all(places, order, &invoice, &facts, None, language))
}

/// The rate is `None` if the organizer has stated no tax.
pub fn by_rate(document: &Content) -> Vec<(Option<&TaxRate>, Amounts)> {
    let sign = if document.corrects.is_some() { -1 } else { 1 };
    let signed = |amount: Money| sign * whole(amount.0);
    let amounts = |net, tax, gross| Amounts {
        net: signed(net),
        tax: signed(tax),
        gross: signed(gross),
    };
    let all = &document.amounts;
    if all.rates.is_empty() {
        return vec![(None, amounts(all.paid, Money::ZERO, all.paid))];
    }
    let rates = all.rates.iter();
    rates
        .map(|sum| (Some(&sum.rate), amounts(sum.net, sum.tax, sum.paid)))
        .collect()
}
