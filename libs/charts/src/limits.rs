//! Limits of a hall plan. They hold for every format, and bound the memory and the time that a plan takes: about 256
//! MiB and some seconds for the largest one. The largest stadiums have 150,000 seats.

use crate::{Cause, Counted, Fault, Point, TextField};

/// Bytes of a chart in our own JSON. Other formats may take more for the same hall.
pub const CHART_BYTES_MAX: usize = 4 << 20;
/// Cells in the grid of one section, with and without a chair.
pub const SECTION_CELLS_MAX: usize = 60_000;
/// Chairs and standing places of a chart.
pub const PLACES_MAX: u64 = 1_000_000;
/// Chairs of a chart, which take memory one by one.
pub const CHAIRS_MAX: usize = 750_000;
/// Rows of all blocks.
pub const ROWS_MAX: usize = 50_000;
pub const BLOCKS_MAX: usize = 1_000;
/// Chairs of a block with the same row label. With an aisle after each of them they still fit into a section.
pub(crate) const LABEL_CHAIRS_MAX: usize = SECTION_CELLS_MAX / 2;

/// Characters of a name.
pub(crate) const NAME_CHARS_MAX: usize = 100;
/// Characters of a label on a row or a chair.
pub(crate) const LABEL_CHARS_MAX: usize = 24;
/// Characters of a category's key.
pub(crate) const KEY_CHARS_MAX: usize = 8;
pub(crate) const CATEGORIES_MAX: usize = 40;
pub(crate) const MARKS_MAX: usize = 2_000;
/// Characters of a name or a text in any format. Most names of a chart have to be shorter.
pub(crate) const TEXT_CHARS_MAX: usize = 200;
/// Companions of a chair, and its features.
pub(crate) const SEAT_ENTRIES_MAX: usize = 50;
/// Corners of the outlines of all blocks and marks.
pub(crate) const CORNERS_MAX: usize = 100_000;
/// Corners of all stages. Each way to a chair leads round them.
pub(crate) const STAGE_CORNERS_MAX: usize = 2_000;
/// Coordinates of points that may lie outside of the drawing: 10 km.
pub(crate) const COORDINATE_MAX: i32 = 1_000_000;

/// Objects and lists in JSON. Two objects describe a chair in a seating plan of pretix.
const JSON_PARTS_MAX: usize = 700_000;

/// Refuses JSON that takes much more memory than text. Brackets in texts are counted as well, of which names have few.
pub(crate) fn check_json(json: &[u8]) -> Result<(), Fault> {
    let parts = json.iter().filter(|byte| matches!(byte, b'{' | b'['));
    at_most(Counted::JsonParts, parts.count(), JSON_PARTS_MAX)
}

/// Checks the size of a chart in our own JSON.
pub(crate) fn check_bytes(count: usize) -> Result<(), Fault> {
    at_most(Counted::Bytes, count, CHART_BYTES_MAX)
}

pub(crate) fn at_most(what: Counted, count: usize, max: usize) -> Result<(), Fault> {
    if count <= max {
        Ok(())
    } else {
        Err(Fault::new(Cause::TooMany { what, max }))
    }
}

/// Checks a text before it is copied to each chair that inherits it.
pub(crate) fn check_length(what: TextField, text: &str) -> Result<(), Fault> {
    match text.chars().nth(TEXT_CHARS_MAX) {
        None => Ok(()),
        Some(_) => Err(Fault::new(Cause::TextTooLong {
            what,
            max: TEXT_CHARS_MAX,
        })),
    }
}

pub(crate) fn is_near(point: &Point) -> bool {
    let range = -COORDINATE_MAX..=COORDINATE_MAX;
    range.contains(&point.x) && range.contains(&point.y)
}
