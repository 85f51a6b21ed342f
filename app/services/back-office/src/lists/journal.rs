//! The journal for the accountant: every receipt and every correction in the order of their time, with a line for each
//! rate of tax.

use std::collections::BTreeMap;

use api_types::lists::Column;
use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use base::halls::Places;
use locale::format::decimals;
use sale::receipts;
use spreadsheets::Cell;

use super::attendees::order_cell;
use super::columns::time;
use super::documents::{self, Amounts};
use super::orders::payment_methods;
use super::query::Filter;
use super::source;
use crate::texts::ColumnTexts;

/// Sums by currency and rate.
#[derive(Clone, Debug, Default)]
pub struct Sums(BTreeMap<(String, String), Amounts>);

pub fn columns(t: &ColumnTexts) -> Vec<Column> {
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
        ColumnTexts::of(filter.language),
        &record.details.time_zone,
        currency(record),
    );
    let mut lines = Vec::new();
    for id in source::orders(context, record)? {
        let Some(paid) = source::order(context, id)? else {
            continue;
        };
        let receipts = documents::of_order(places, &paid.order, filter.language)?;
        for receipt in receipts
            .iter()
            .filter(|receipt| filter.has_day(receipt.issued_at, zone))
        {
            // Later surcharges do not change a line. Documents have their times in whole seconds.
            let until = receipt.issued_at.plus_ms(1_000);
            let earlier = paid.postings.iter().take_while(|it| it.at < until).count();
            let postings = paid.postings.get(..earlier.max(1)).unwrap_or_default();
            let methods = payment_methods(t, &paid, postings);
            for (rate, amounts) in documents::by_rate(receipt) {
                let rate = rate.map(|rate| receipts::percent(filter.language, rate));
                let rate = rate.unwrap_or_default();
                *sums.0.entry((currency.clone(), rate.clone())).or_default() += amounts;
                let corrects = receipt.corrects.as_ref().map_or("", |(number, _)| number);
                let mut cells = vec![
                    time(Some(receipt.issued_at), zone),
                    Cell::from(&*receipt.number),
                    Cell::from(corrects),
                    Cell::from(order_cell(id)),
                    Cell::from(&*methods),
                ];
                cells.extend(amount_cells(&rate, amounts, &currency));
                lines.push((receipt.issued_at, cells));
            }
        }
    }
    lines.sort_by_key(|(at, _)| *at);
    Ok(lines.into_iter().map(|(_, cells)| cells).collect())
}

fn amount_cells(rate: &str, amounts: Amounts, currency: &str) -> Vec<Cell> {
    let mut cells = vec![Cell::from(rate)];
    let amounts = [amounts.net, amounts.tax, amounts.gross];
    cells.extend(amounts.map(|amount| Cell::Amount(amount, decimals(currency) as u8)));
    cells.push(Cell::from(currency));
    cells
}

impl Sums {
    /// A line for each currency and rate. `before`: cells before those of the list.
    pub fn lines(&self, t: &ColumnTexts, before: usize) -> Vec<Vec<Cell>> {
        let line = |((currency, rate), amounts): (&(String, String), &Amounts)| {
            let mut cells = vec![Cell::from(""); before + 5];
            cells[0] = Cell::from(t.sum);
            cells.extend(amount_cells(rate, *amounts, currency));
            cells
        };
        self.0.iter().map(line).collect()
    }
}
