//! Workbooks, in which each cell has a type, written line by line (ADR 0054).
//!
//! A workbook is an archive of XML files (ECMA-376). This one has a single sheet, whose texts stand in their cells, so that no line
//! has to be kept. What depends on the number of lines is written at the end.

use std::fmt::Write as _;
use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError};

use zip::ZipWriter;
use zip::result::ZipError;
use zip::write::{SimpleFileOptions, StreamWriter};

use crate::workbook_parts::{MAIN, PACKAGE, PARTS, Style, TYPES, styles};
use crate::{Cell, Column, decimal};

/// Lines of a sheet, with that of the columns' names.
const LINES_MAX: u32 = 1 << 20;
/// Letters of a cell, in units of UTF-16.
const LETTERS_MAX: usize = 32_767;
/// The widest column, in letters.
const WIDTH_MAX: usize = 56;
/// A sheet with more letters side by side is printed across the paper.
const UPRIGHT_MAX: usize = 100;
/// Days between the spreadsheets' first one and 1970.
const DAYS_BEFORE_1970: f64 = 25_569.0;
const MS_PER_DAY: f64 = 86_400_000.0;

#[derive(Debug, thiserror::Error)]
pub enum WorkbookError {
    #[error("a workbook has at most {} lines; choose CSV", LINES_MAX - 1)]
    TooManyLines,
    #[error("a cell of a workbook has at most {LETTERS_MAX} letters; choose CSV")]
    TooManyLetters,
    #[error("the workbook cannot be written: {0}")]
    Archive(#[from] ZipError),
    #[error("the workbook cannot be written: {0}")]
    Io(#[from] io::Error),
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

/// A sheet to which lines are added.
pub(crate) struct Sheet {
    archive: ZipWriter<StreamWriter<Written>>,
    written: Written,
    /// Number of columns.
    columns: usize,
    /// Lines so far, with that of the columns' names.
    lines: u32,
    /// The last line that people sort and filter.
    sorted: u32,
    is_wide: bool,
    /// What each printed page says at the top.
    title: String,
}

impl Sheet {
    pub fn new(title: &str, columns: &[Column]) -> Result<Self, WorkbookError> {
        let written = Written::default();
        let mut sheet = Self {
            archive: ZipWriter::new_stream(written.clone()),
            written,
            columns: columns.len(),
            lines: 0,
            sorted: 1,
            is_wide: false,
            title: title.to_owned(),
        };
        sheet.file("[Content_Types].xml", TYPES)?;
        sheet.file("_rels/.rels", PACKAGE)?;
        sheet.file("xl/_rels/workbook.xml.rels", PARTS)?;
        sheet.file("xl/styles.xml", &styles())?;
        let mut start = format!(
            r#"<worksheet xmlns="{MAIN}"><sheetPr><pageSetUpPr fitToPage="1"/></sheetPr><sheetViews><sheetView tabSelected="1" workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><sheetFormatPr defaultRowHeight="15"/>"#
        );
        let width = |column: &Column| {
            // Names stand beside the button that filters.
            let letters = column.letters.max(column.name.chars().count() + 2);
            letters.min(WIDTH_MAX) + 2
        };
        if !columns.is_empty() {
            start += "<cols>";
            for (number, column) in (1..).zip(columns) {
                let width = width(column);
                let _ = write!(
                    start,
                    r#"<col min="{number}" max="{number}" width="{width}" customWidth="1"/>"#
                );
            }
            start += "</cols>";
        }
        sheet.is_wide = columns.iter().map(width).sum::<usize>() > UPRIGHT_MAX;
        sheet.file("xl/worksheets/sheet1.xml", &(start + "<sheetData>"))?;
        let names: Vec<Cell> = columns
            .iter()
            .map(|column| Cell::from(&*column.name))
            .collect();
        sheet.add(&names, true)?;
        Ok(sheet)
    }

    /// Begins a file of the archive.
    fn file(&mut self, name: &str, content: &str) -> Result<(), WorkbookError> {
        self.archive
            .start_file(name, SimpleFileOptions::default())?;
        self.archive
            .write_all(br#"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#)?;
        Ok(self.archive.write_all(content.as_bytes())?)
    }

    pub fn line(&mut self, cells: &[Cell]) -> Result<(), WorkbookError> {
        self.add(cells, false)?;
        self.sorted = self.lines;
        Ok(())
    }

    /// A line in bold letters.
    pub fn add(&mut self, cells: &[Cell], is_bold: bool) -> Result<(), WorkbookError> {
        if self.lines == LINES_MAX {
            return Err(WorkbookError::TooManyLines);
        }
        self.lines += 1;
        let mut line = format!(r#"<row r="{}">"#, self.lines);
        for (column, cell) in cells.iter().enumerate() {
            let place = format!("{}{}", letters(column), self.lines);
            write_cell(&mut line, &place, cell, is_bold)?;
        }
        line += "</row>";
        Ok(self.archive.write_all(line.as_bytes())?)
    }

    pub fn take(&mut self) -> Vec<u8> {
        self.written.take()
    }

    pub fn finish(mut self) -> Result<Vec<u8>, WorkbookError> {
        let last = letters(self.columns.saturating_sub(1));
        let filter = match self.columns {
            0 => String::new(),
            _ => format!(r#"<autoFilter ref="A1:{last}{}"/>"#, self.sorted),
        };
        let orientation = if self.is_wide {
            "landscape"
        } else {
            "portrait"
        };
        // An ampersand begins a code there.
        let title = escaped(&self.title.replace('&', "&&"));
        let header = match title.as_str() {
            "" => String::new(),
            title => format!("<oddHeader>&amp;L{title}</oddHeader>"),
        };
        // Each page on A4 paper has the names of the columns, and lines to write between.
        let end = format!(
            r#"</sheetData>{filter}<printOptions gridLines="1"/><pageMargins left="0.5" right="0.5" top="0.7" bottom="0.7" header="0.3" footer="0.3"/><pageSetup paperSize="9" orientation="{orientation}" fitToHeight="0"/><headerFooter>{header}<oddFooter>&amp;C&amp;P / &amp;N</oddFooter></headerFooter></worksheet>"#
        );
        self.archive.write_all(end.as_bytes())?;
        let filtered = match self.columns {
            0 => String::new(),
            _ => format!(
                r#"<definedName name="_xlnm._FilterDatabase" localSheetId="0" hidden="1">Sheet1!$A$1:${last}${}</definedName>"#,
                self.sorted
            ),
        };
        let book = format!(
            r#"<workbook xmlns="{MAIN}" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><bookViews><workbookView/></bookViews><sheets><sheet name="Sheet1" sheetId="1" r:id="rId1"/></sheets><definedNames>{filtered}<definedName name="_xlnm.Print_Titles" localSheetId="0">Sheet1!$1:$1</definedName></definedNames></workbook>"#
        );
        self.file("xl/workbook.xml", &book)?;
        self.archive.finish()?;
        Ok(self.written.take())
    }
}

/// The name of a column: `A` for the first, `AA` for the 27th.
fn letters(column: usize) -> String {
    let last = char::from(b'A' + (column % 26) as u8);
    match column / 26 {
        0 => last.to_string(),
        before => letters(before - 1) + &last.to_string(),
    }
}

fn write_cell(
    line: &mut String,
    place: &str,
    cell: &Cell,
    is_bold: bool,
) -> Result<(), WorkbookError> {
    let (style, value) = match cell {
        Cell::Text(text) if text.is_empty() => return Ok(()),
        Cell::Text(text) => {
            if text.encode_utf16().count() > LETTERS_MAX {
                return Err(WorkbookError::TooManyLetters);
            }
            let style = if is_bold { Style::Bold } else { Style::Text };
            let (style, text) = (style.number(), escaped(text));
            let _ = write!(
                line,
                r#"<c r="{place}" s="{style}" t="inlineStr"><is><t xml:space="preserve">{text}</t></is></c>"#
            );
            return Ok(());
        }
        Cell::Whole(number) => {
            let style = if is_bold { Style::Bold } else { Style::Plain };
            (style, number.to_string())
        }
        Cell::Amount(amount, decimals) => {
            let style = match is_bold {
                true => Style::BoldAmount(*decimals),
                false => Style::Amount(*decimals),
            };
            (style, decimal(*amount, *decimals, '.'))
        }
        Cell::Time(at) => (Style::Time, days(at / 1_000 * 1_000)),
        Cell::Day(at) => (Style::Day, days(*at)),
    };
    let style = style.number();
    let _ = write!(line, r#"<c r="{place}" s="{style}"><v>{value}</v></c>"#);
    Ok(())
}

/// A time as spreadsheets count it.
fn days(at: u64) -> String {
    (at as f64 / MS_PER_DAY + DAYS_BEFORE_1970).to_string()
}

/// Text as it may stand in XML. Signs that it cannot contain have a form of their own in workbooks: `_x0007_`.
fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        match letter {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '\t' | '\n' => escaped.push(letter),
            '\0'..='\u{1f}' | '\u{fffe}' | '\u{ffff}' => {
                let _ = write!(escaped, "_x{:04X}_", u32::from(letter));
            }
            '_' if is_code(&text[at..]) => escaped.push_str("_x005F_"),
            letter => escaped.push(letter),
        }
    }
    escaped
}

/// Whether a text begins as the form of another sign.
fn is_code(text: &str) -> bool {
    let text = text.as_bytes();
    text.len() >= 7
        && text.starts_with(b"_x")
        && text[2..6].iter().all(u8::is_ascii_hexdigit)
        && text[6] == b'_'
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
    fn columns_have_the_names_of_spreadsheets() {
        let names = [0, 25, 26, 51, 52, 701, 702].map(letters);
        assert_eq!(names, ["A", "Z", "AA", "AZ", "BA", "ZZ", "AAA"]);
    }
}
