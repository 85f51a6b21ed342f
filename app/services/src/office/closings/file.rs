//! All closings of a house as a file for spreadsheets, with a line for each way of payment.

use api_types::office::{ClosingSum, ClosingView};
use catalogue::text;
use locale::format::decimals;
use spreadsheets::Cell;

use super::view::whole;

pub fn line(view: &ClosingView, sum: &ClosingSum) -> Vec<Cell> {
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
    ]
}
