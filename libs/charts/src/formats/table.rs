//! Tables with one chair a line, as text or as a workbook. `docs/reference/hall-plan-formats.md` names the columns.
//!
//! People keep such lists in spreadsheets: with a title, merged cells, totals and columns of their own.

mod chair;
mod columns;
mod export;
mod lines;
mod series;

use spreadsheets::{Sheet, Source};

use self::columns::Columns;
pub(super) use self::export::export;
use super::drawing::Drawing;
use crate::{Cause, Fault, Faults};

/// Reads the first sheet that is a list of seats: others have titles, prices or notes.
pub(super) fn read(source: &Source<'_>) -> Result<Drawing, Faults> {
    // Twice the same name is a fault of a line with names.
    let is_header = |cells: &[&str]| !matches!(Columns::named(cells, true), Ok(None));
    let mut sheets = source.sheets(|cells| is_header(cells).into())?;
    // Without this, a cover sheet with labels and numbers would pass for a list without a header.
    let has_header = |sheet: &Sheet| sheet.head().any(|row| is_header(&row.cells().collect::<Vec<_>>()));
    if sheets.iter().any(has_header) {
        sheets.retain(has_header);
    }
    sheets.sort_by_key(|sheet| sheet.is_hidden);
    let mut refusal = None;
    for sheet in &sheets {
        match lines::read(sheet) {
            Ok(drawing) if drawing.chairs.is_empty() && source.text().is_none() => {}
            Ok(drawing) => return Ok(drawing),
            Err(faults) => refusal = refusal.or(Some(faults)),
        }
    }
    Err(refusal.unwrap_or_else(|| Fault::new(Cause::NoSeatList).into()))
}
