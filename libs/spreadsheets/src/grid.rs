//! Collection of a workbook's cells into sheets, within one memory budget for all formats.
//!
//! Every cell is counted before it is stored. Empty rows and columns are left out, so the distance between cells takes
//! no memory.

use std::borrow::Cow;

use calamine::{DataRef, ExcelDateTime};

use crate::ReadError;
use crate::error::damaged;
use crate::limits::{CELLS_MAX, COLUMNS_MAX, LINES_MAX, MEMORY_MAX, SHEETS_MAX, at_most, check_grid, expanded_max};
use crate::sheet::{CELL_BYTES, Conversion, ROW_BYTES, Sheet, Stored, kept};

/// The serial number of the last day of the year 9999.
const DAY_MAX: f64 = 2_958_465.0;
/// Spreadsheets keep 15 digits of a number.
const EXACT_MAX: f64 = 1e15;

/// No barcode is longer.
const PADDED_DIGITS_MAX: usize = 50;

/// The digits of a number format such as `00000000`; 0 for any other.
pub(crate) fn padded_digits(format: &str) -> usize {
    if format.len() <= PADDED_DIGITS_MAX && format.bytes().all(|it| it == b'0') {
        format.len()
    } else {
        0
    }
}

/// The content of a cell.
pub(crate) struct Content<'a> {
    text: Cow<'a, str>,
    conversion: Option<Conversion>,
    pub is_struck: bool,
}

impl<'a> Content<'a> {
    pub fn new(text: impl Into<Cow<'a, str>>, conversion: Option<Conversion>) -> Self {
        Self {
            text: text.into(),
            conversion,
            is_struck: false,
        }
    }

    pub fn number(number: f64) -> Self {
        match number.abs() {
            size if size >= EXACT_MAX => Self::new(format!("{number:E}"), Some(Conversion::Rounded)),
            // Written out, a tiny number has hundreds of digits.
            size if size != 0.0 && size < 1.0 / EXACT_MAX => Self::new(format!("{number:E}"), None),
            _ => Self::new(number.to_string(), None),
        }
    }

    pub fn date(time: ExcelDateTime) -> Self {
        let days = time.as_f64();
        let text = match (0.0..=DAY_MAX).contains(&days).then(|| time.to_ymd_hms_milli()) {
            None => format!("{days:E}"),
            Some((_, _, _, hour, minute, ..)) if days < 1.0 => format!("{hour:02}:{minute:02}"),
            Some((year, month, day, hour, minute, ..)) => {
                format!("{year}-{month:02}-{day:02} {hour:02}:{minute:02}")
            }
        };
        Self::new(text, Some(Conversion::Date))
    }

    pub fn of(data: &'a DataRef<'_>) -> Self {
        match data {
            DataRef::Empty => Self::new("", None),
            DataRef::String(text) => Self::new(&**text, None),
            DataRef::SharedString(text) => Self::new(*text, None),
            DataRef::Bool(value) => Self::new(value.to_string(), None),
            DataRef::Int(number) => Self::new(number.to_string(), None),
            DataRef::Float(number) => Self::number(*number),
            DataRef::DateTime(time) => Self::date(*time),
            DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => Self::new(&**text, Some(Conversion::Date)),
            DataRef::Error(error) => Self::new(error.to_string(), Some(Conversion::Error)),
        }
    }

    /// Adds the zeros that a number format of this many digits shows before a code.
    pub fn pad(&mut self, digits: usize) {
        if (1..digits).contains(&self.text.len()) && self.text.bytes().all(|it| it.is_ascii_digit()) {
            self.text = format!("{:0>digits$}", self.text).into();
        }
    }

    pub fn is_empty(&self) -> bool {
        self.text.trim().is_empty()
    }
}

/// The sheets of a workbook so far, and what they have used of the limits.
pub(crate) struct Book {
    sheets: Vec<Sheet>,
    /// Number of finished sheets, empty ones included.
    finished: usize,
    memory: usize,
    cell_bytes: usize,
    cell_bytes_max: usize,
    filled: usize,
    /// Cells of the finished sheets, empty ones included.
    grid: usize,
}

impl Book {
    pub fn new(file: &[u8]) -> Self {
        Self {
            sheets: Vec::new(),
            finished: 0,
            memory: 0,
            cell_bytes: 0,
            cell_bytes_max: expanded_max(file),
            filled: 0,
            grid: 0,
        }
    }

    /// Counts memory that a reader is about to allocate.
    pub fn reserve(&mut self, bytes: usize) -> Result<(), ReadError> {
        self.memory = self.memory.saturating_add(bytes);
        at_most("bytes in memory", self.memory, MEMORY_MAX)
    }

    /// Adds a cell to a sheet that is not finished. `line` and `column` count from 0, and can come in any order.
    pub fn put(
        &mut self,
        sheet: &mut Sheet,
        (line, column): (u32, u32),
        content: &Content<'_>,
    ) -> Result<(), ReadError> {
        let text = kept(&content.text);
        // Also for an empty cell, and for each use of a shared text, because they take time.
        self.count_read(content.text.len())?;
        if text.is_empty() {
            return Ok(());
        }
        at_most("columns", column as usize + 1, COLUMNS_MAX)?;
        self.count_stored(text.len())?;
        let line = line.saturating_add(1);
        sheet.store(line, column as u16, text, content.conversion, content.is_struck);
        Ok(())
    }

    fn count_read(&mut self, text_bytes: usize) -> Result<(), ReadError> {
        self.cell_bytes = self.cell_bytes.saturating_add(CELL_BYTES + text_bytes);
        at_most("bytes in its cells", self.cell_bytes, self.cell_bytes_max)
    }

    fn count_stored(&mut self, text_bytes: usize) -> Result<(), ReadError> {
        self.filled += 1;
        at_most("cells", self.filled, CELLS_MAX)?;
        self.reserve(CELL_BYTES + text_bytes)
    }

    /// Notes that the cell at this position of [`Self::put`] covers `lines` lines.
    pub fn merge(&mut self, sheet: &mut Sheet, (line, column): (u32, u32), lines: u32) -> Result<(), ReadError> {
        if lines > 1 {
            // Twice, because the list grows by doubling.
            self.reserve(2 * size_of::<(u32, u32, u32)>())?;
            let (first, last) = (line.saturating_add(1), line.saturating_add(lines));
            sheet.merged.push((first, column, last));
        }
        Ok(())
    }

    /// Gives the content of each merged cell to those of its lines that have other content, so a tall title stays one
    /// row.
    fn fill_merged(&mut self, sheet: &mut Sheet) -> Result<(), ReadError> {
        let sorted = sheet.cells.len();
        for (line, column, last) in std::mem::take(&mut sheet.merged) {
            let key = |cell: &Stored| (cell.line, u32::from(cell.column));
            let Ok(at) = sheet.cells[..sorted].binary_search_by_key(&(line, column), key) else {
                continue;
            };
            let mut cell = sheet.cells[at];
            let text_bytes = sheet.text_of(&cell).len();
            loop {
                let cells = &sheet.cells[..sorted];
                let next = cells.get(cells.partition_point(|it| it.line <= cell.line));
                let Some(next) = next.filter(|it| it.line <= last) else {
                    break;
                };
                cell = cell.continued_in(next.line);
                self.count_read(text_bytes)?;
                self.count_stored(text_bytes)?;
                sheet.add_cell(cell);
            }
        }
        Ok(())
    }

    /// Arranges the cells in rows of equal width.
    pub fn finish(&mut self, mut sheet: Sheet) -> Result<(), ReadError> {
        sort(&mut sheet.cells);
        self.fill_merged(&mut sheet)?;
        let cells = &mut sheet.cells;
        sort(cells);
        let last = cells.iter().map(|cell| cell.column).max();
        let mut columns = vec![0u16; last.map_or(0, |last| usize::from(last) + 1)];
        for cell in cells.iter() {
            columns[usize::from(cell.column)] = 1;
        }
        let mut width = 0;
        for column in &mut columns {
            (*column, width) = (width, width + *column);
        }
        for cell in cells.iter_mut() {
            cell.column = columns[usize::from(cell.column)];
        }
        let lines = cells.chunk_by(|one, next| one.line == next.line).count();
        at_most("lines", lines, LINES_MAX)?;
        self.grid += lines * usize::from(width);
        check_grid(self.grid, self.filled)?;
        self.reserve(lines * ROW_BYTES + sheet.name.len())?;
        let mut first = 0;
        while let Some(line) = sheet.cells.get(first).map(|cell| cell.line) {
            let rest = sheet.cells[first..].iter();
            let filled = rest.take_while(|cell| cell.line == line).count();
            sheet.add_row(first, filled, width);
            first += filled;
        }
        self.finished += 1;
        if sheet.rows().len() > 0 {
            self.sheets.push(sheet);
        }
        Ok(())
    }

    /// Whether further sheets are not read.
    pub fn is_full(&self) -> bool {
        self.finished >= SHEETS_MAX
    }

    /// The sheets that have content.
    pub fn into_sheets(self) -> Result<Vec<Sheet>, ReadError> {
        match self.finished {
            0 => Err(damaged("it has no sheet")),
            _ => Ok(self.sheets),
        }
    }
}

/// Of two cells at one position, the one that was read first counts.
fn sort(cells: &mut Vec<Stored>) {
    cells.sort_unstable_by_key(|cell| (cell.line, cell.column, cell.start));
    cells.dedup_by_key(|cell| (cell.line, cell.column));
}
