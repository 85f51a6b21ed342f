//! Lines that stand for several seats.

use std::collections::HashSet;

use crate::formats::drawing::{Drawing, Placed};
use crate::formats::rows::row_of;
use crate::{Cause, Fault};

/// Seats that a line can stand for.
const SEATS_MAX: u32 = 2_000;

/// The numbers of a cell such as `1-20`.
pub(super) fn series(number: &str) -> Option<std::ops::RangeInclusive<u32>> {
    let (first, last) = number.split_once(['-', '\u{2013}'])?;
    let (first, last): (u32, u32) = (first.trim().parse().ok()?, last.trim().parse().ok()?);
    (first < last && last - first < SEATS_MAX).then_some(first..=last)
}

/// Reads each line as a row and its number as how many seats it has, if `is_sure`, or if no row has two lines.
pub(super) fn count_seats(drawing: &mut Drawing, is_sure: bool) -> Result<(), Fault> {
    let mut rows = HashSet::new();
    let is_a_row_each = drawing.chairs.len() > 1 && drawing.chairs.iter().all(|chair| rows.insert(row_of(chair)));
    let counts: Option<Vec<u32>> = drawing
        .chairs
        .iter()
        .map(|chair| chair.number.parse().ok().filter(|count| *count <= SEATS_MAX))
        .collect();
    let counts = match counts {
        Some(counts) if is_sure || is_a_row_each && counts.iter().any(|count| *count > 1) => counts,
        None if is_sure => {
            return Err(Fault::new(Cause::SeatCountInvalid { max: SEATS_MAX }));
        }
        _ => return Ok(()),
    };
    for (row, count) in std::mem::take(&mut drawing.chairs).into_iter().zip(counts) {
        for number in 1..=count {
            drawing.add(Placed {
                number: number.to_string(),
                ..row.clone()
            })?;
        }
    }
    drawing.notes.push(Cause::LinesReadAsRows);
    Ok(())
}
