//! All closings of a house as a spreadsheet, with a line for each payment method.

use api_types::office::{ClosingSum, ClosingView};
use api_types::problem::{Code, Problem};
use base::Context;
use catalogue::text;
use locale::format::decimals;
use spreadsheets::{Cell, Kind, Table};

use super::NumberedClosings;
use super::view::closing_view;
use crate::lists::money::whole;

pub(super) fn write(context: &Context, closings: &NumberedClosings, kind: Kind) -> Result<Vec<u8>, Problem> {
    let lines = closings.iter().flat_map(|(number, closing)| {
        let view = closing_view(context, *number, closing);
        let lines = view.sums.iter().map(|sum| line(&view, sum));
        lines.collect::<Vec<_>>()
    });
    let table = Table {
        columns: vec![
            "number",
            "closed at (UTC)",
            "till",
            "person",
            "payment",
            "currency",
            "payments",
            "opening money",
            "taken",
            "returned",
            "expected",
            "counted",
            "difference",
            "remark",
            "series",
        ],
        lines: lines.collect(),
    };
    table
        .write(kind)
        .map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))
}

fn line(view: &ClosingView, sum: &ClosingSum) -> Vec<Cell> {
    let decimals = decimals(&view.currency) as u8;
    let amount = |amount: i64| Cell::Amount(amount, decimals);
    let known = |value: Option<i64>| value.map_or(Cell::from(""), amount);
    let opening = match &*sum.method {
        "cash" => amount(whole(view.opening)),
        _ => Cell::from(""),
    };
    let at = text::parse_time(&view.at).map_or(Cell::from(""), |at| Cell::Time(at.0));
    vec![
        Cell::Whole(view.number.into()),
        at,
        Cell::from(&*view.till),
        Cell::from(view.clerk.clone().unwrap_or_default()),
        Cell::from(&*sum.method),
        Cell::from(&*view.currency),
        Cell::Whole(sum.payments.into()),
        opening,
        amount(whole(sum.taken)),
        amount(whole(sum.returned)),
        amount(sum.expected),
        known(sum.counted.map(whole)),
        known(sum.difference),
        Cell::from(&*view.remark),
        Cell::from(view.series.as_deref().unwrap_or_default()),
    ]
}
