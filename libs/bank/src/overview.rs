//! A table as it is shown to the clerk who confirms its columns.

use std::collections::BTreeMap;

use spreadsheets::Row;

use crate::columns::Column;
use crate::doubts::unconfirmed_lines;
use crate::layout::Layout;
use crate::mapping::{Mapping, value_of};
use crate::rows::{Kind, Reader};
use crate::statement::{ENTRIES_MAX, shortened};
use crate::values::is_date;

const SAMPLES: usize = 5;
/// Of each direction, if the table has that many.
const SAMPLES_PER_DIRECTION: usize = 2;
const CELL_CHARS_MAX: usize = 80;
/// Directions or statuses that are shown. A column with more has free text.
const VALUES_MAX: usize = 40;

pub struct Overview {
    /// One for each column. They are empty in a table without headings.
    pub headings: Vec<String>,
    /// Rows after the headings.
    pub line_count: usize,
    /// With the decimal separator that the amounts show.
    pub mapping: Mapping,
    pub samples: Vec<Sample>,
    /// The values of the direction column, and whether each means money out.
    pub directions: Vec<(String, Option<bool>)>,
    /// The values of the status columns, and whether each means booked.
    pub statuses: Vec<(String, Option<bool>)>,
}

pub struct Sample {
    pub line: u64,
    pub cells: Vec<String>,
    /// `None` for a row that is skipped or cannot be read.
    pub is_out: Option<bool>,
}

/// The samples prefer lines with values that `stored` lacks, because a stated mapping already has those of its file.
pub(crate) fn overview(layout: &Layout, mut mapping: Mapping, stored: &Mapping) -> Overview {
    let reader = Reader::new(layout, &mapping, None);
    let rows = layout.body().take(ENTRIES_MAX).map(|row| (row, reader.kind(row)));
    let rows: Vec<(Row<'_>, Option<bool>)> = rows
        .filter_map(|(row, kind)| match kind {
            Ok(Kind::Booked(amount)) => Some((row, Some(amount.0 < 0))),
            Ok(Kind::Text | Kind::Other) if !row.filled().take(10).any(is_date) => None,
            _ => Some((row, None)),
        })
        .collect();
    let of = |is_out| {
        let rows = rows.iter().filter(move |it| it.1 == Some(is_out));
        rows.take(SAMPLES_PER_DIRECTION)
    };
    let mut chosen = BTreeMap::new();
    let unconfirmed = [&mapping, stored].map(|it| unconfirmed_lines(layout, &reader, it));
    let unconfirmed = unconfirmed
        .into_iter()
        .flatten()
        .filter_map(|line| rows.iter().find(|it| it.0.line == line));
    let preferred = of(true).take(1).chain(unconfirmed).chain(of(true)).chain(of(false));
    for (row, is_out) in preferred.chain(rows.iter().take(SAMPLES)) {
        if chosen.len() < SAMPLES {
            let cell = |at| shortened(row.text(at), CELL_CHARS_MAX);
            let sample = Sample {
                line: row.line,
                cells: (0..layout.headings.len()).map(cell).collect(),
                is_out: *is_out,
            };
            chosen.insert(row.line, sample);
        }
    }
    let values = |column, meaning: fn(&Mapping, &str) -> Option<bool>| {
        let (positions, mut found) = (mapping.positions(column), BTreeMap::new());
        let dated = rows.iter().filter(|it| is_date(reader.cell(it.0, Column::Date)));
        for cell in dated.flat_map(|(row, _)| positions.iter().map(|at| row.text(*at))) {
            // The sign decides about a row without a mark.
            let is_needed = !cell.is_empty() || column == Column::Direction && !reader.has_signs;
            if is_needed && found.len() < VALUES_MAX {
                let value = || (value_of(cell), meaning(&mapping, cell));
                found.entry(Mapping::key(cell)).or_insert_with(value);
            }
        }
        Vec::from_iter(found.into_values())
    };
    let directions = values(Column::Direction, Mapping::is_out);
    let statuses = values(Column::Status, Mapping::is_booked);
    mapping.point = reader.point;
    Overview {
        headings: layout.headings.clone(),
        line_count: layout.body().count(),
        mapping,
        samples: chosen.into_values().collect(),
        directions,
        statuses,
    }
}
