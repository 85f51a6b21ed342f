//! Limits of a table that is read. They bound memory and time by the size of the file, whatever the file claims about
//! itself.

use crate::ReadError;

/// As in Excel.
pub(crate) const LINES_MAX: usize = 1 << 20;
pub(crate) const COLUMNS_MAX: usize = 1 << 14;
/// Cells of a file, empty ones included: 200,000 tickets with 40 columns.
pub(crate) const CELLS_MAX: usize = 8_000_000;
/// Sheets among which the list has to be.
pub(crate) const SHEETS_MAX: usize = 100;
/// The rest of a longer cell is not kept, so the work that callers do for one cell is bounded.
pub(crate) const CELL_CHARS_MAX: usize = 1_000;
/// Bytes of what is parsed as a whole: a line of CSV, or a cell with its markup. Spreadsheets allow 32,767 characters
/// in a cell.
pub const ITEM_BYTES_MAX: usize = 1 << 20;
/// Bytes of a text that is not UTF-8. Decoding can triple it.
pub(crate) const ENCODED_BYTES_MAX: usize = 32 << 20;
/// Memory of a file's cells, shared strings and styles together.
pub(crate) const MEMORY_MAX: usize = 128 << 20;
/// A grid can have this many cells for each one with content, beside [`SMALL_GRID_CELLS`].
const CELLS_PER_FILLED: usize = 16;
const SMALL_GRID_CELLS: usize = 500_000;
/// Bytes of a workbook's parts after unpacking. A stadium takes a tenth.
const UNPACKED_MAX: usize = 128 << 20;
/// Spreadsheets compress by a factor of 5 to 30; deflate allows 1,000.
const EXPANSION_MAX: usize = 100;
const SMALL_WORKBOOK_BYTES: usize = 2 << 20;

/// The bytes to which a workbook may expand, both as unpacked parts and as texts of cells.
pub(crate) fn expanded_max(file: &[u8]) -> usize {
    let expanded = file.len().saturating_mul(EXPANSION_MAX);
    expanded.saturating_add(SMALL_WORKBOOK_BYTES).min(UNPACKED_MAX)
}

/// # Errors
/// `count` is above `max`. `what` is a plural noun.
pub fn at_most(what: &str, count: usize, max: usize) -> Result<(), ReadError> {
    if count <= max {
        Ok(())
    } else {
        Err(ReadError::FileTooLarge {
            what: what.to_owned(),
            max,
        })
    }
}

/// Checks the size of a grid before `filled` scattered values are spread out over its `cells`.
///
/// # Errors
/// The grid is too large, or large and almost empty.
pub fn check_grid(cells: usize, filled: usize) -> Result<(), ReadError> {
    let max = filled.saturating_mul(CELLS_PER_FILLED).saturating_add(SMALL_GRID_CELLS);
    at_most("cells, empty ones included", cells, max.min(CELLS_MAX))
}
