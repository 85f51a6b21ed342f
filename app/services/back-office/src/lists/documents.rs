//! The documents of an order and their amounts by tax rate, for the journal list and the monthly statement.

use api_types::problem::Problem;
use base::halls::Places;
use catalogue::TaxRate;
use ledger::orders::Order;
use locale::Language;
use sale::receipts::content::{self, Content};
use sale::receipts::facts;

use super::money::whole;

/// Net amount, tax and gross amount, in minor units. Corrections are negative.
pub type Amounts = [i64; 3];

/// Receipts, invoices and corrections, without their recipients.
///
/// # Errors
/// `NOT_READY` if this node lacks a change of the event that a document states.
pub fn of_order(
    places: &Places<'_>,
    order: &Order,
    language: Language,
) -> Result<Vec<Content>, Problem> {
    let Some(invoice) = order.invoice() else {
        return Ok(Vec::new());
    };
    let facts = facts::of_order(places.record(), order, &invoice)?;
    Ok(content::all(
        places, order, &invoice, &facts, None, language,
    ))
}

/// The rate is `None` if the organizer has stated no tax.
pub fn by_rate(document: &Content) -> Vec<(Option<&TaxRate>, Amounts)> {
    let sign = if document.corrects.is_some() { -1 } else { 1 };
    let signed = |amounts: [u64; 3]| amounts.map(|amount| sign * whole(amount));
    let all = &document.amounts;
    if all.rates.is_empty() {
        return vec![(None, signed([all.paid, 0, all.paid]))];
    }
    let rates = all.rates.iter();
    rates
        .map(|sum| (Some(&sum.rate), signed([sum.net, sum.tax, sum.paid])))
        .collect()
}
