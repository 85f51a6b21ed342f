//! The cells of a text with any separator.

use std::borrow::Cow;
use std::io::Read;

use crate::limits::{CELLS_MAX, COLUMNS_MAX, ITEM_BYTES_MAX, LINES_MAX, MEMORY_MAX, at_most};
use crate::{ReadError, Sheet};

const SEPARATORS: [u8; 4] = *b",;\t|";
/// Bytes of text from which the separator is recognised.
const SAMPLE: usize = 16 << 10;

/// # Errors
/// A cell whose quotation mark is not closed, or more lines or cells than a spreadsheet has.
pub(crate) fn sheet(text: &str, rate_header: impl Fn(&[&str]) -> usize) -> Result<Sheet, ReadError> {
    let (separator, text, mut line) = match told_separator(text) {
        Some((separator, rest)) => (separator, rest, 2),
        None => (separator(text, rate_header), text, 1),
    };
    let text = without_padding(text, separator.into());
    // Separators inside quotation marks count as well, of which tables have few.
    let separators = text.bytes().filter(|byte| *byte == separator).count();
    at_most("cells", separators, CELLS_MAX)?;
    let (mut sheet, mut lines, mut counted) = (Sheet::default(), 0, 0);
    let mut reader = reader(separator).from_reader(text.as_bytes().take(0));
    let mut record = csv::ByteRecord::new();
    loop {
        // The parser takes the limit for the end of the text.
        reader.get_mut().set_limit(ITEM_BYTES_MAX as u64);
        let has_record = reader.read_byte_record(&mut record);
        let has_record = has_record.map_err(|error| ReadError::CsvInvalid {
            error: error.to_string(),
        })?;
        let is_cut = reader.get_ref().limit() == 0;
        if !has_record && !is_cut {
            return Ok(sheet);
        }
        lines += 1;
        at_most("lines", lines, LINES_MAX)?;
        at_most("columns", record.len(), COLUMNS_MAX)?;
        // The parser's own line number is that of the previous record's end, before empty lines and the LF of a CRLF.
        let after_previous = record.position().map_or(0, csv::Position::byte) as usize;
        let raw = &text.as_bytes()[after_previous..reader.position().byte() as usize];
        let start = after_previous + raw.iter().take_while(|byte| b"\r\n".contains(byte)).count();
        line += line_ends(&text.as_bytes()[counted..start]);
        counted = start;
        if has_open_quote(raw) {
            let error = format!("line {line}: a quotation mark is not closed");
            return Err(ReadError::CsvInvalid { error });
        }
        if is_cut {
            let error = format!("line {line} has more than {ITEM_BYTES_MAX} bytes");
            return Err(ReadError::CsvInvalid { error });
        }
        // Separators are ASCII, so each cell of a text is a text.
        let cells = record.iter().map(|cell| str::from_utf8(cell).unwrap_or_default());
        sheet.push(line as u32, cells);
        at_most("bytes in memory", sheet.bytes(), MEMORY_MAX)?;
    }
}

/// Counts LF, CRLF and CR.
pub(crate) fn line_ends(text: &[u8]) -> usize {
    let ends = text.iter().filter(|byte| b"\r\n".contains(byte)).count();
    ends - text.windows(2).filter(|pair| pair == b"\r\n").count()
}

/// The parser accepts such a record, and takes the following lines for a part of its cell.
fn has_open_quote(record: &[u8]) -> bool {
    let quotes = record.iter().filter(|byte| **byte == b'"').count();
    quotes % 2 == 1 && line_ends(record.trim_ascii()) > 0
}

/// In a table with a space after each separator, removes those before quotation marks, which the parser would not
/// recognize.
fn without_padding(text: &str, separator: char) -> Cow<'_, str> {
    let first = text.lines().find(|line| line.contains(separator));
    let is_padded = |line: &str| line.split(separator).skip(1).all(|cell| cell.starts_with(' '));
    if first.is_some_and(is_padded) {
        text.replace(&format!("{separator} \""), &format!("{separator}\""))
            .into()
    } else {
        text.into()
    }
}

fn reader(separator: u8) -> csv::ReaderBuilder {
    let mut builder = csv::ReaderBuilder::new();
    builder
        .delimiter(separator)
        .flexible(true)
        .has_headers(false)
        .trim(csv::Trim::All);
    builder
}

/// The first line of some spreadsheets: `sep=;`.
fn told_separator(text: &str) -> Option<(u8, &str)> {
    let (first, rest) = text.split_once('\n')?;
    let first = first.trim().trim_matches('"').to_ascii_lowercase();
    match first.strip_prefix("sep=")?.as_bytes() {
        // The tab was trimmed.
        [] => Some((b'\t', rest)),
        [separator] => Some((*separator, rest)),
        _ => None,
    }
}

/// The separator with which a line names the columns, or else the one that divides the lines most evenly.
fn separator(text: &str, rate_header: impl Fn(&[&str]) -> usize) -> u8 {
    let mut end = text.len().min(SAMPLE);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let sample = &text[..end];
    let rated = SEPARATORS.into_iter().map(|separator| {
        let mut reader = reader(separator).from_reader(sample.as_bytes());
        let records: Vec<csv::StringRecord> = reader.records().map_while(Result::ok).take(30).collect();
        let names = records
            .iter()
            .map(|record| rate_header(&record.iter().collect::<Vec<_>>()))
            .max();
        let widths = || records.iter().map(csv::StringRecord::len).filter(|width| *width > 1);
        let usual = widths().max().unwrap_or(1);
        (names, widths().filter(|width| *width == usual).count(), separator)
    });
    let best = rated.max_by(|a, b| (a.0, a.1).cmp(&(b.0, b.1)).then(b.2.cmp(&a.2)));
    best.map_or(b',', |(.., separator)| separator)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_have_the_line_numbers_that_an_editor_shows() {
        for end in ["\n", "\r\n", "\r"] {
            let text = "\na,b\n\n\"c\nd\",e\n,\nf,g\n".replace('\n', end);
            let sheet = sheet(&text, |_| 0).expect("a table");
            let lines: Vec<u64> = sheet.rows().map(|row| row.line).collect();
            assert_eq!(lines, [2, 4, 7], "{end:?}");
        }
    }

    #[test]
    fn quotation_marks_neither_swallow_rows_nor_shift_cells() {
        let open = sheet("a,b\nc,\"d\ne,f\n", |_| 0).err().expect("a refusal");
        assert_eq!(open.to_string(), "line 2: a quotation mark is not closed");
        let padded = sheet("a, b\n12\", \"c, d\"\n", |_| 0).expect("a table");
        let cells: Vec<&str> = padded.rows().flat_map(|row| row.cells()).collect();
        assert_eq!(cells, ["a", "b", "12\"", "c, d"]);
    }
}
