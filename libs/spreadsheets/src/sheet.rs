//! A table that was read, in the same form for workbooks and delimited text.
//!
//! Only cells with content are stored, and their texts share buffers. Rows without a letter or a digit are left out.

use crate::ReadError;
use crate::limits::CELL_CHARS_MAX;

/// Rows above the header, such as a title and the date of an export.
const TITLE_ROWS_MAX: usize = 30;
/// Texts are stored in chunks, so that none is copied to a larger buffer.
const CHUNK_BYTES: usize = 1 << 18;
/// The bits of [`Stored::length_and_marks`].
const LENGTH: u16 = (1 << 12) - 1;
const STRUCK: u16 = 1 << 12;
const MERGED: u16 = 1 << 13;
const CONVERSION_SHIFT: u16 = 14;
const _: () = assert!(CELL_CHARS_MAX * 4 <= LENGTH as usize);

/// The reason why a workbook's cell may differ from what was typed.
#[derive(Clone, Copy)]
pub(crate) enum Conversion {
    Rounded = 1,
    Date,
    Error,
}

/// A cell with content.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    pub line: u32,
    /// The number of the text's chunk times [`CHUNK_BYTES`], and the offset in it.
    pub start: u32,
    pub column: u16,
    length_and_marks: u16,
}

impl Stored {
    /// The same content in a further line of a merged cell.
    pub fn continued_in(self, line: u32) -> Self {
        Self {
            line,
            length_and_marks: self.length_and_marks | MERGED,
            ..self
        }
    }
}

#[derive(Clone, Copy)]
struct StoredRow {
    /// The index of the first cell.
    first: u32,
    filled: u16,
    width: u16,
}

/// Memory of a cell beside its text, and of a row.
pub(crate) const CELL_BYTES: usize = size_of::<Stored>();
pub(crate) const ROW_BYTES: usize = size_of::<StoredRow>();

#[derive(Default)]
pub struct Sheet {
    /// Empty for a text file.
    pub name: String,
    pub is_hidden: bool,
    chunks: Vec<String>,
    pub(crate) cells: Vec<Stored>,
    rows: Vec<StoredRow>,
    /// The line, column and last line of each merged cell, until the sheet is finished.
    pub(crate) merged: Vec<(u32, u32, u32)>,
}

/// The part of a cell that is kept.
pub(crate) fn kept(text: &str) -> &str {
    let text = text.trim();
    let cut = if text.len() > CELL_CHARS_MAX {
        text.char_indices().nth(CELL_CHARS_MAX)
    } else {
        None
    };
    cut.map_or(text, |(end, _)| &text[..end])
}

impl Sheet {
    /// Appends a row. Line numbers have to ascend. Cells after the 65,535th are left out.
    pub fn push<'a>(&mut self, line: u32, cells: impl IntoIterator<Item = &'a str>) {
        let (first, mut width) = (self.cells.len(), 0);
        for (column, text) in (0..u16::MAX).zip(cells) {
            self.store(line, column, kept(text), None, false);
            width = column + 1;
        }
        self.add_row(first, self.cells.len() - first, width);
    }

    /// Adds a cell that belongs to no row yet. `text` is the result of [`kept`].
    pub(crate) fn store(
        &mut self,
        line: u32,
        column: u16,
        text: &str,
        conversion: Option<Conversion>,
        is_struck: bool,
    ) {
        if text.is_empty() {
            return;
        }
        match self.chunks.last() {
            None => self.chunks.push(String::new()),
            Some(last) if last.len() + text.len() > CHUNK_BYTES => self.chunks.push(String::with_capacity(CHUNK_BYTES)),
            Some(_) => {}
        }
        let last = self.chunks.len() - 1;
        let conversion = conversion.map_or(0, |kind| kind as u16) << CONVERSION_SHIFT;
        self.add_cell(Stored {
            line,
            start: (last * CHUNK_BYTES + self.chunks[last].len()) as u32,
            column,
            length_and_marks: text.len() as u16 | conversion | if is_struck { STRUCK } else { 0 },
        });
        self.chunks[last].push_str(text);
    }

    pub(crate) fn add_cell(&mut self, cell: Stored) {
        // Doubling would reserve up to twice the memory that the limits count.
        if self.cells.capacity() == self.cells.len() {
            self.cells.reserve_exact(1 + self.cells.len() / 4);
        }
        self.cells.push(cell);
    }

    /// Makes a row of `filled` consecutive cells, whose columns ascend.
    pub(crate) fn add_row(&mut self, first: usize, filled: usize, width: u16) {
        let mut cells = self.cells[first..first + filled].iter();
        if cells.any(|cell| self.text_of(cell).contains(char::is_alphanumeric)) {
            self.rows.push(StoredRow {
                first: first as u32,
                filled: filled as u16,
                width,
            });
        }
    }

    pub(crate) fn text_of(&self, cell: &Stored) -> &str {
        let (chunk, start) = (cell.start as usize / CHUNK_BYTES, cell.start as usize % CHUNK_BYTES);
        &self.chunks[chunk][start..start + usize::from(cell.length_and_marks & LENGTH)]
    }

    /// The memory that the content takes.
    pub(crate) fn bytes(&self) -> usize {
        self.chunks.len() * CHUNK_BYTES + self.cells.len() * CELL_BYTES + self.rows.len() * ROW_BYTES
    }

    pub fn rows(&self) -> impl ExactSizeIterator<Item = Row<'_>> + Clone {
        self.rows.iter().map(|row| Row {
            sheet: self,
            line: self.cells[row.first as usize].line.into(),
            first: row.first,
            filled: row.filled.into(),
            width: row.width.into(),
        })
    }

    /// The rows among which the header has to be.
    pub fn head(&self) -> impl Iterator<Item = Row<'_>> + Clone {
        self.rows().take(TITLE_ROWS_MAX + 1)
    }
}

#[derive(Clone, Copy)]
pub struct Row<'a> {
    sheet: &'a Sheet,
    /// The number that an editor or a spreadsheet shows, from 1.
    pub line: u64,
    first: u32,
    filled: u32,
    /// Number of cells, empty ones included.
    pub width: usize,
}

impl<'a> Row<'a> {
    fn stored(self) -> &'a [Stored] {
        &self.sheet.cells[self.first as usize..(self.first + self.filled) as usize]
    }

    fn find(self, column: usize) -> Option<&'a Stored> {
        let (cells, key) = (self.stored(), |cell: &Stored| usize::from(cell.column));
        match cells.get(column) {
            Some(cell) if key(cell) == column => Some(cell),
            _ => Some(&cells[cells.binary_search_by_key(&column, key).ok()?]),
        }
    }

    /// A cell without surrounding spaces, up to its 1,000th character; empty beyond the row's end.
    pub fn text(self, column: usize) -> &'a str {
        self.find(column).map_or("", |cell| self.sheet.text_of(cell))
    }

    /// As [`Self::text`], for a label or a code.
    ///
    /// # Errors
    /// A spreadsheet has turned the cell into a date, a rounded number or an error.
    pub fn exact(self, column: usize) -> Result<&'a str, ReadError> {
        let Some(cell) = self.find(column) else {
            return Ok("");
        };
        let text = self.sheet.text_of(cell);
        match cell.length_and_marks >> CONVERSION_SHIFT {
            0 => Ok(text),
            kind if kind == Conversion::Rounded as u16 => Err(ReadError::CellRounded),
            kind if kind == Conversion::Date as u16 => Err(ReadError::CellIsDate),
            _ => Err(ReadError::CellHasError { error: text.to_owned() }),
        }
    }

    /// The first column whose whole cell is struck through in a workbook.
    pub fn struck_column(self) -> Option<usize> {
        let mut cells = self.stored().iter();
        let struck = cells.find(|cell| cell.length_and_marks & STRUCK != 0);
        struck.map(|cell| cell.column.into())
    }

    /// Whether a cell has its content from a merged cell that starts above it.
    pub fn is_merged(self, column: usize) -> bool {
        self.find(column)
            .is_some_and(|cell| cell.length_and_marks & MERGED != 0)
    }

    /// As [`Self::filled`], without the merged cells that start above the row.
    pub fn own(self) -> impl Iterator<Item = &'a str> {
        let cells = self.stored().iter();
        cells
            .filter(|cell| cell.length_and_marks & MERGED == 0)
            .map(move |cell| self.sheet.text_of(cell))
    }

    pub fn cells(self) -> impl Iterator<Item = &'a str> + Clone {
        (0..self.width).map(move |column| self.text(column))
    }

    /// The cells with content.
    pub fn filled(self) -> impl ExactSizeIterator<Item = &'a str> + Clone {
        let cells = self.stored().iter();
        cells.map(move |cell| self.sheet.text_of(cell))
    }

    /// The rows below this header, without the copies of it that printed tables have on each page.
    pub fn body(self) -> impl Iterator<Item = Row<'a>> {
        let below = self.sheet.rows().filter(move |row| row.line > self.line);
        below.filter(move |row| !row.filled().eq(self.filled()))
    }
}
