//! All closings of a house as a file for spreadsheets, with a line for each way of payment.

use axum::response::{IntoResponse, Response};
use catalogue::text;
use http::header;
use spreadsheets::{Cell, Kind, Table};

use super::Known;
use super::view::{ClosingSum, ClosingView, whole};
use crate::problem::{Code, Problem};
use crate::state::AppState;
use locale::format::decimals;

pub fn write(state: &AppState, known: &Known, kind: Kind) -> Result<Response, Problem> {
    let lines = known.iter().flat_map(|(number, closing)| {
        let view = ClosingView::new(state, *number, closing);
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
        ],
        lines: lines.collect(),
    };
    let file = table.write(kind);
    let file = file.map_err(|error| Problem::new(Code::INTERNAL, error.to_string()))?;
    let name = format!("attachment; filename=\"closings.{}\"", kind.extension());
    let headers = [
        (header::CONTENT_TYPE, kind.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, name),
    ];
    Ok((headers, file).into_response())
}

fn line(view: &ClosingView, sum: &ClosingSum) -> Vec<Cell> {
    let decimals = decimals(&view.currency) as u8;
    let amount = |amount: i64| Cell::Amount(amount, decimals);
    let known = |value: Option<i64>| value.map_or(Cell::from(""), amount);
    let opening = match sum.method {
        "cash" => amount(whole(view.opening)),
        _ => Cell::from(""),
    };
    let at = text::parse_time(&view.at).map_or(Cell::from(""), |at| Cell::Time(at.0));
    vec![
        Cell::Whole(view.number.into()),
        at,
        Cell::from(&*view.till),
        Cell::from(view.clerk.clone().unwrap_or_default()),
        Cell::from(sum.method),
        Cell::from(&*view.currency),
        Cell::Whole(sum.payments.into()),
        opening,
        amount(whole(sum.taken)),
        amount(whole(sum.returned)),
        amount(sum.expected),
        known(sum.counted.map(whole)),
        known(sum.difference),
        Cell::from(&*view.remark),
    ]
}
