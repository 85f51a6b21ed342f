//! Tables with one chair a line, as text or as a workbook. `docs/reference/hall-plan-formats.md` names the columns.
//!
//! People keep such lists in spreadsheets: with a title, merged cells, totals and columns of their own.

mod chair;
mod columns;
mod export;
mod lines;
mod series;

use self::columns::Columns;
pub(super) use self::export::export;
use self::lines::Lines;
use super::drawing::Drawing;
use crate::{Cause, Fault, Faults};

pub(super) fn text(text: &str) -> Result<Drawing, Faults> {
    let mut lines = Lines::default();
    // Twice the same name is a fault of a line with names.
    let names_columns =
        |cells: &[&str]| Columns::named(cells, true).map_or(true, |columns| columns.is_some());
    spreadsheets::text_lines(text, names_columns, |line, cells| lines.read(line, cells))?;
    lines.finish()
}

/// Reads the first sheet that is a list of seats: others have titles, prices or notes.
pub(super) fn workbook(file: &[u8]) -> Result<Drawing, Faults> {
    let mut refusal = None;
    for sheet in spreadsheets::sheets(file)? {
        let mut lines = Lines::default();
        let read = sheet.lines().try_for_each(|(line, cells)| {
            let cells: Result<Vec<String>, _> = cells.into_iter().collect();
            let cells = cells.map_err(|error| Fault::new(Cause::File(error)).on_line(line))?;
            let cells: Vec<&str> = cells.iter().map(String::as_str).collect();
            lines.read(line, &cells)
        });
        let read = read.and_then(|()| lines.finish());
        match read {
            Ok(drawing) if !drawing.chairs.is_empty() => return Ok(drawing),
            Ok(_) => {}
            Err(faults) => refusal = refusal.or(Some(faults)),
        }
    }
    Err(refusal.unwrap_or_else(|| Fault::new(Cause::NoSeatList).into()))
}
