//! The journal for the accountant: every receipt and every correction in the order of their time, with a line for each rate of tax.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::problem::Problem;
use locale::format::decimals;
use spreadsheets::Cell;

use super::attendees::order_cell;
use super::columns::time;
use super::orders::{way_of_payment, whole};
use super::query::Filter;
use super::source;
use super::texts::Texts;
use crate::Context;
use crate::halls::Places;
use crate::orders::currency;
use crate::receipts::content::Content;
use crate::receipts::{content, facts};

/// Without tax, the tax, and both. Corrections are negative.
type Amounts = [i64; 3];

/// Sums by currency and rate.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<(String, String), Amounts>);

pub fn columns(t: &Texts) -> Vec<Column> {
    let amount = |id, name| Column::new(id, name, "amount", 12);
    vec![
        Column::new("issued_at", t.issued_at, "time", 19),
        Column::text("receipt", t.receipt, 22),
        Column::text("corrects", t.corrects, 22),
        Column::text("order", t.order, 8),
        Column::text("payment", t.payment, 12),
        Column::text("rate", t.rate, 8),
        amount("net", t.net),
        amount("tax", t.tax),
        amount("amount", t.amount),
        Column::text("currency", t.currency, 4),
    ]
}

/// All lines of an event.
pub fn lines(
    context: &Context,
    filter: &Filter,
    places: &Places<'_>,
    sums: &mut Sums,
) -> Result<Vec<Vec<Cell>>, Problem> {
    let record = places.record();
    let (t, zone, currency) = (
        Texts::of(filter.language),
        &record.details.time_zone,
        currency(record),
    );
    let mut lines = Vec::new();
    for id in source::orders(context, record)? {
        let Some(paid) = source::order(context, id)? else {
            continue;
        };
        let Some(invoice) = paid.order.invoice() else {
            continue;
        };
        let facts = facts::of_invoice(record, invoice.facts).ok_or_else(facts::not_received)?;
        let receipts = content::all(places, &paid.order, &invoice, &facts, None, filter.language);
        for receipt in receipts
            .iter()
            .filter(|receipt| filter.has_day(receipt.issued_at, zone))
        {
            for (rate, amounts) in by_rate(filter, receipt) {
                let sum = sums.0.entry((currency.clone(), rate.clone())).or_default();
                *sum = std::array::from_fn(|at| sum[at] + amounts[at]);
                let corrects = receipt.corrects.as_ref().map_or("", |(number, _)| number);
                let mut cells = vec![
                    time(Some(receipt.issued_at), zone),
                    Cell::from(&*receipt.number),
                    Cell::from(corrects),
                    Cell::from(order_cell(id)),
                    Cell::from(way_of_payment(t, &paid)),
                ];
                cells.extend(amount_cells(&rate, amounts, &currency));
                lines.push((receipt.issued_at, cells));
            }
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    Ok(lines.into_iter().map(|(_, cells)| cells).collect())
}

/// The rate is empty if the organizer has stated no tax.
fn by_rate(filter: &Filter, receipt: &Content) -> Vec<(String, Amounts)> {
    let sign = if receipt.corrects.is_some() { -1 } else { 1 };
    let signed = |amounts: [u64; 3]| amounts.map(|amount| sign * whole(amount));
    let all = &receipt.amounts;
    if all.rates.is_empty() {
        return vec![(String::new(), signed([all.paid, 0, all.paid]))];
    }
    let rates = all.rates.iter();
    rates
        .map(|sum| {
            (
                content::percent(filter.language, &sum.rate),
                signed([sum.net, sum.tax, sum.paid]),
            )
        })
        .collect()
}

fn amount_cells(rate: &str, amounts: Amounts, currency: &str) -> Vec<Cell> {
    let mut cells = vec![Cell::from(rate)];
    cells.extend(amounts.map(|amount| Cell::Amount(amount, decimals(currency) as u8)));
    cells.push(Cell::from(currency));
    cells
}

impl Sums {
    /// A line for each currency and rate. `before`: cells before those of the list.
    pub fn lines(&self, t: &Texts, before: usize) -> Vec<Vec<Cell>> {
        let line = |((currency, rate), amounts): (&(String, String), &Amounts)| {
            let mut cells = vec![Cell::from(""); before + 5];
            cells[0] = Cell::from(t.sum);
            cells.extend(amount_cells(rate, *amounts, currency));
            cells
        };
        self.0.iter().map(line).collect()
    }
}
