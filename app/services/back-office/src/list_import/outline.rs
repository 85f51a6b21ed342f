//! Sections that a report names only in the first row of each group.

use api_types::imports::ColumnMeaning;
use spreadsheets::Row;

use super::columns::Columns;
use super::shape::most;

/// The rows that start a section, in order. There are none if each row stands for itself.
#[derive(Default)]
pub struct Outline<'a> {
    starts: Vec<Row<'a>>,
}

impl<'a> Outline<'a> {
    /// A list is an outline if it starts with a section, names another later, never names one in two adjacent rows, and
    /// most of its rows have a seat without a section. Void rows count too, because they can start a section.
    pub fn of(columns: &Columns, all: &[Row<'a>]) -> Self {
        let [Some(section), Some(seat)] = [ColumnMeaning::Section, ColumnMeaning::Seat].map(|it| columns.position(it))
        else {
            return Self::default();
        };
        let rows = || all.iter().copied();
        let is_start = |row: &Row<'_>| !row.text(section).is_empty();
        let Some(first) = rows().next().filter(is_start) else {
            return Self::default();
        };
        let has_repeats = rows()
            .zip(rows().skip(1))
            .any(|(row, next)| is_start(&row) && row.text(section) == next.text(section));
        let is_outline = !has_repeats
            && rows().any(|row| is_start(&row) && row.text(section) != first.text(section))
            && most(all, |row| !is_start(row) && !row.text(seat).is_empty());
        if is_outline {
            Self {
                starts: rows().filter(is_start).collect(),
            }
        } else {
            Self::default()
        }
    }

    /// The row that names the section of `row`.
    pub fn section_row(&self, row: Row<'a>) -> Row<'a> {
        let count = self.starts.partition_point(|it| it.line <= row.line);
        self.starts[..count].last().copied().unwrap_or(row)
    }
}
