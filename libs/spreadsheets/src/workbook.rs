//! Workbooks, in which each cell has a type, written line by line.
//!
//! Nodes have no folder for temporary files, and all cells of 70,000 lines would take about 100 MB. Streamed, twelve
//! such columns take 0.7 MB and 0.6 s of CPU time; our own writer saved only a quarter of that time. In return, widths
//! are set before the first line, texts are not shared (a tenth larger), and a list is not of one moment: an order that
//! is paid meanwhile may be missing.

use std::io::{self, Write};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use rust_xlsxwriter::{Format, Workbook, Worksheet, XlsxError};

use crate::limits::LINES_MAX;
use crate::{Cell, Column};

/// The widest column, in letters.
const WIDTH_MAX: usize = 56;
/// A sheet with more letters side by side is printed across the paper.
const UPRIGHT_MAX: usize = 100;
/// Length of a page's header with its codes, in units of UTF-16.
const HEADER_MAX: usize = 255;
const PAPER_A4: u8 = 9;
/// Decimals of money, of which each number has a format.
const DECIMALS_MAX: usize = 4;
/// Days between the spreadsheets' first one and 1970.
const DAYS_BEFORE_1970: f64 = 25_569.0;
const MS_PER_DAY: f64 = 86_400_000.0;

static PLAIN: LazyLock<Formats> = LazyLock::new(|| Formats::new(Format::new()));
static BOLD: LazyLock<Formats> = LazyLock::new(|| Formats::new(Format::new().set_bold()));

#[derive(Debug, thiserror::Error)]
pub enum WorkbookError {
    #[error("a workbook has at most {} lines; choose CSV", LINES_MAX - 1)]
    TooManyLines,
    #[error("a cell of a workbook has at most 32767 letters; choose CSV")]
    TooManyLetters,
    #[error("the workbook cannot be written: {0}")]
    Unwritten(XlsxError),
}

impl From<XlsxError> for WorkbookError {
    fn from(error: XlsxError) -> Self {
        match error {
            XlsxError::RowColumnLimitError => Self::TooManyLines,
            XlsxError::MaxStringLengthExceeded => Self::TooManyLetters,
            error => Self::Unwritten(error),
        }
    }
}

/// The format of each kind of [`Cell`].
struct Formats {
    /// Stays text when somebody edits it.
    text: Format,
    whole: Format,
    /// By the number of decimals.
    amounts: [Format; DECIMALS_MAX + 1],
    time: Format,
    day: Format,
}

impl Formats {
    fn new(font: Format) -> Self {
        let with = |pattern: &str| font.clone().set_num_format(pattern);
        Self {
            text: with("@"),
            amounts: ["#,##0", "#,##0.0", "#,##0.00", "#,##0.000", "#,##0.0000"].map(with),
            time: with(r"yyyy\-mm\-dd\ hh:mm:ss"),
            day: with(r"yyyy\-mm\-dd"),
            whole: font,
        }
    }
}

/// The bytes that were written, and not taken yet.
#[derive(Clone, Default)]
struct Written(Arc<Mutex<Vec<u8>>>);

impl Write for Written {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut written = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        written.extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Written {
    fn take(&self) -> Vec<u8> {
        let mut written = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::take(&mut *written)
    }
}

/// The only sheet of a workbook, to which lines are added.
pub(crate) struct Sheet {
    workbook: Workbook,
    written: Written,
    /// Number of columns.
    columns: u16,
    /// Lines so far, with that of the columns' names.
    lines: u32,
    /// Index of the last line that people sort and filter.
    sorted: u32,
}

impl Sheet {
    pub fn new(title: &str, columns: &[Column]) -> Result<Self, WorkbookError> {
        let (mut workbook, written) = (Workbook::new(), Written::default());
        workbook.save_to_writer_start(written.clone())?;
        lay_out(workbook.add_worksheet_with_streaming()?, title, columns)?;
        let mut sheet = Self {
            workbook,
            written,
            columns: columns.len() as u16,
            lines: 0,
            sorted: 0,
        };
        let names = columns.iter().map(|column| Cell::from(&*column.name));
        sheet.bold_line(&names.collect::<Vec<_>>())?;
        Ok(sheet)
    }

    pub fn line(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        self.sorted = self.lines;
        self.add(cells, &PLAIN)
    }

    pub fn unsorted_line(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        self.add(cells, &PLAIN)
    }

    /// Adds a line that is not sorted with those before it.
    pub fn bold_line(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        self.add(cells, &BOLD)
    }

    fn add(&mut self, cells: &[Cell], formats: &Formats) -> Result<(), WorkbookError> {
        let sheet = self.workbook.worksheet_from_index(0)?;
        for (column, cell) in (0..).zip(cells) {
            let (number, format) = match cell {
                Cell::Text(text) if text.is_empty() => continue,
                Cell::Text(text) => {
                    sheet.write_string_with_format(self.lines, column, text, &formats.text)?;
                    continue;
                }
                Cell::Whole(number) => (*number as f64, &formats.whole),
                Cell::Amount(amount, decimals) => (
                    *amount as f64 / 10u64.pow((*decimals).into()) as f64,
                    &formats.amounts[DECIMALS_MAX.min((*decimals).into())],
                ),
                Cell::Time(at) => (days(at / 1_000 * 1_000), &formats.time),
                Cell::Day(at) => (days(*at), &formats.day),
            };
            sheet.write_number_with_format(self.lines, column, number, format)?;
        }
        self.lines += 1;
        Ok(())
    }

    pub fn take(&mut self) -> Vec<u8> {
        self.written.take()
    }

    pub fn finish(mut self) -> Result<Vec<u8>, WorkbookError> {
        if let Some(last) = self.columns.checked_sub(1) {
            let sheet = self.workbook.worksheet_from_index(0)?;
            sheet.autofilter(0, 0, self.sorted, last)?;
        }
        self.workbook.save_to_writer_finish()?;
        Ok(self.written.take())
    }
}

/// Sets what has to be known before the first line. Each printed page has the title, the names of the columns, and
/// lines to write between.
fn lay_out(sheet: &mut Worksheet, title: &str, columns: &[Column]) -> Result<(), XlsxError> {
    let mut total_width = 0;
    for (index, column) in (0..).zip(columns) {
        // Names stand beside the button that filters.
        let letters = column.letters.max(column.name.chars().count() + 2);
        let width = letters.min(WIDTH_MAX) + 2;
        sheet.set_column_width(index, width as f64)?;
        total_width += width;
    }
    if total_width > UPRIGHT_MAX {
        sheet.set_landscape();
    }
    sheet
        .set_freeze_panes(1, 0)?
        .set_repeat_rows(0, 0)?
        .set_paper_size(PAPER_A4)
        .set_print_fit_to_pages(1, 0)
        .set_print_gridlines(true)
        .set_margins(0.5, 0.5, 0.7, 0.7, 0.3, 0.3)
        .set_header(header(title))
        .set_footer("&C&P / &N");
    Ok(())
}

/// As much of the title as fits, on the left. An ampersand begins a code there.
fn header(title: &str) -> String {
    if title.is_empty() {
        return String::new();
    }
    let mut length = "&L".len();
    let fitting = title.chars().take_while(|letter| {
        length += letter.len_utf16() + usize::from(*letter == '&');
        length <= HEADER_MAX
    });
    format!("&L{}", String::from_iter(fitting).replace('&', "&&"))
}

/// A time as spreadsheets count it.
fn days(at: u64) -> f64 {
    at as f64 / MS_PER_DAY + DAYS_BEFORE_1970
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use calamine::{Data, Reader, Xlsx};

    use super::*;
    use crate::{Kind, Table, Writer};

    fn lines(file: Vec<u8>) -> Vec<Vec<Data>> {
        let mut workbook: Xlsx<_> = Xlsx::new(Cursor::new(file)).expect("a workbook");
        let sheet = workbook.worksheet_range_at(0).expect("a sheet");
        let sheet = sheet.expect("readable");
        sheet.rows().map(<[Data]>::to_vec).collect()
    }

    /// Read by the library of others that imports hall plans.
    #[test]
    fn a_workbook_keeps_texts_amounts_and_times() {
        let texts = ["=1+1", "1-2", " <Ann> & \"Søren\" 🎭 ", "_x0041_", "a\nb"];
        let mut cells: Vec<Cell> = texts.map(Cell::from).into();
        cells.extend([
            Cell::Amount(-123_456, 2),
            Cell::Time(86_400_000),
            Cell::Day(2 * 86_400_000),
        ]);
        let table = Table {
            columns: vec!["a", "b", "c", "d", "e", "amount", "time", "day"],
            lines: vec![cells],
        };
        let lines = lines(table.write(Kind::Xlsx).expect("small"));
        let line = &lines[1];
        for (text, cell) in texts.iter().zip(line) {
            assert_eq!(cell, &Data::String((*text).to_owned()));
        }
        assert_eq!(line[5], Data::Float(-1234.56));
        for (cell, days) in [(&line[6], 25_570.0), (&line[7], 25_571.0)] {
            let is_right = matches!(cell, Data::DateTime(at) if at.as_f64() == days);
            assert!(is_right, "{cell:?}");
        }
    }

    /// Goal: a long list needs no memory for its lines. Method: what was written is taken after each thousand.
    #[test]
    fn lines_can_be_taken_before_the_end() {
        let column = |name: &str| Column {
            name: name.to_owned(),
            letters: 20,
        };
        let columns = [column("name"), column("price")];
        let mut writer = Writer::new(Kind::Xlsx, "A & B", &columns).expect("small");
        let (mut file, mut most) = (writer.take(), 0);
        for number in 0..50_000i64 {
            let name = format!("Person {}", number * 7_919 % 50_000);
            let line = [Cell::from(name), Cell::Amount(number, 2)];
            writer.line(&line).expect("it fits");
            if number % 1_000 == 0 {
                let part = writer.take();
                most = most.max(part.len());
                file.extend(part);
            }
        }
        let sum = [Cell::from("Sum"), Cell::Amount(1_249_975_000, 2)];
        writer.sum(&sum).expect("it fits");
        file.extend(writer.finish().expect("it is complete"));
        assert!(most < 100_000, "{most}");
        let lines = lines(file);
        assert_eq!(lines.len(), 50_002);
        let last = [Data::String("Sum".to_owned()), Data::Float(12_499_750.0)];
        assert_eq!(lines[50_001], last);
    }

    #[test]
    fn what_a_workbook_has_no_place_for_is_refused() {
        let mut sheet = Sheet::new("", &[]).expect("small");
        sheet.line(&["a".repeat(32_767).into()]).expect("it fits");
        let long = sheet.line(&["a".repeat(32_768).into()]);
        assert!(matches!(long, Err(WorkbookError::TooManyLetters)));
        sheet.lines = LINES_MAX as u32 - 1;
        sheet.line(&[Cell::Whole(1)]).expect("the last line");
        let beyond = sheet.line(&[Cell::Whole(2)]);
        assert!(matches!(beyond, Err(WorkbookError::TooManyLines)));
    }

    #[test]
    fn a_title_has_no_codes_and_is_cut_to_the_length_of_a_header() {
        assert_eq!(header(""), "");
        assert_eq!(header("Q&A"), "&LQ&&A");
        assert_eq!(header(&"&".repeat(200)), format!("&L{}", "&&".repeat(126)));
    }
}
