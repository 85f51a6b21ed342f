//! Tables of any length, written line by line.

use crate::csv::Lines;
use crate::workbook::Sheet;
use crate::{Cell, Kind, Table, WorkbookError};

/// A column of a [`Writer`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    pub name: String,
    /// Letters that stand side by side in its cells.
    pub letters: usize,
}

/// Writes a file while its lines are made. Whoever sends it takes what is ready from time to time.
pub struct Writer(Format);

enum Format {
    Workbook(Box<Sheet>),
    Csv(Lines),
}

impl Writer {
    /// `title` stands at the top of each printed page of a workbook.
    ///
    /// # Errors
    /// The name of a column is too long.
    pub fn new(kind: Kind, title: &str, columns: &[Column]) -> Result<Self, WorkbookError> {
        Ok(Self(match kind {
            Kind::Xlsx => Format::Workbook(Box::new(Sheet::new(title, columns)?)),
            Kind::En => Format::Csv(Lines::new(',', '.', columns)),
            Kind::De => Format::Csv(Lines::new(';', ',', columns)),
        }))
    }

    /// Adds a line with a cell for each column.
    ///
    /// # Errors
    /// A workbook has no place for it.
    pub fn line(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        match &mut self.0 {
            Format::Workbook(sheet) => sheet.line(cells),
            Format::Csv(lines) => {
                lines.add(cells);
                Ok(())
            }
        }
    }

    /// Adds a line of sums below all others. In a workbook it stays there when people sort the others.
    ///
    /// # Errors
    /// As [`Self::line`].
    pub fn sum(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        match &mut self.0 {
            Format::Workbook(sheet) => sheet.bold_line(cells),
            Format::Csv(_) => self.line(cells),
        }
    }

    /// As [`Self::sum`], for a line that is not bold.
    ///
    /// # Errors
    /// As [`Self::line`].
    pub fn below(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        match &mut self.0 {
            Format::Workbook(sheet) => sheet.unsorted_line(cells),
            Format::Csv(_) => self.line(cells),
        }
    }

    /// The part of the file that is ready, without what was taken before.
    pub fn take(&mut self) -> Vec<u8> {
        match &mut self.0 {
            Format::Workbook(sheet) => sheet.take(),
            Format::Csv(lines) => lines.take(),
        }
    }

    /// The rest of the file.
    ///
    /// # Errors
    /// The archive cannot be completed.
    pub fn finish(self) -> Result<Vec<u8>, WorkbookError> {
        match self.0 {
            Format::Workbook(sheet) => sheet.finish(),
            Format::Csv(mut lines) => Ok(lines.take()),
        }
    }
}

impl Table {
    /// The file.
    ///
    /// # Errors
    /// The table has more lines, or a longer text, than a workbook can have.
    pub fn write(&self, kind: Kind) -> Result<Vec<u8>, WorkbookError> {
        let letters = |at: usize| {
            let cells = self.lines.iter().filter_map(|line| line.get(at));
            cells.map(Cell::letters).max().unwrap_or(0)
        };
        let columns = self.columns.iter().enumerate();
        let columns = columns.map(|(at, name)| Column {
            name: (*name).to_owned(),
            letters: letters(at),
        });
        let mut writer = Writer::new(kind, "", &columns.collect::<Vec<_>>())?;
        for line in &self.lines {
            writer.line(line)?;
        }
        writer.finish()
    }
}

impl Cell {
    /// Letters that stand side by side when it is shown.
    fn letters(&self) -> usize {
        match self {
            Self::Text(text) => {
                let lines = text.lines().map(|line| line.chars().count());
                lines.max().unwrap_or(0)
            }
            Self::Whole(number) => number.to_string().len(),
            // With the signs between thousands.
            Self::Amount(amount, _) => amount.to_string().len() * 4 / 3 + 2,
            Self::Time(_) => 19,
            Self::Day(_) => 10,
        }
    }
}
