//! The cells of a text with any separator.

use crate::ReadError;
use crate::limits::{CELLS_MAX, COLUMNS_MAX, LINES_MAX, at_most};

const SEPARATORS: [u8; 4] = *b",;\t|";
/// Bytes of text from which the separator is recognised.
const SAMPLE: usize = 16 << 10;

/// Passes the lines of a text to `read`, with their numbers. `names_columns` tells which line has the names of the columns.
///
/// # Errors
/// The first of `read`, a cell whose quotation mark is not closed, or more lines or cells than a spreadsheet has.
pub fn text_lines<E: From<ReadError>>(
    text: &str,
    names_columns: impl Fn(&[&str]) -> bool,
    mut read: impl FnMut(u64, &[&str]) -> Result<(), E>,
) -> Result<(), E> {
    let (separator, text, first) = match told_separator(text) {
        Some((separator, rest)) => (separator, rest, 2),
        None => (separator(text, names_columns), text, 1),
    };
    // Separators inside quotation marks count as well, of which tables have few.
    let separators = text.bytes().filter(|byte| *byte == separator).count();
    at_most("cells", separators, CELLS_MAX)?;
    let mut lines = 0;
    let mut reader = reader(separator).from_reader(text.as_bytes());
    let mut record = csv::StringRecord::new();
    while reader
        .read_record(&mut record)
        .map_err(|error| ReadError::CsvInvalid {
            error: error.to_string(),
        })?
    {
        lines += 1;
        at_most("lines", lines, LINES_MAX)?;
        at_most("columns", record.len(), COLUMNS_MAX)?;
        let line = record.position().map_or(0, csv::Position::line) - 1 + first;
        read(line, &record.iter().collect::<Vec<_>>())?;
    }
    Ok(())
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
fn separator(text: &str, names_columns: impl Fn(&[&str]) -> bool) -> u8 {
    let mut end = text.len().min(SAMPLE);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let sample = &text[..end];
    let rated = SEPARATORS.into_iter().map(|separator| {
        let mut reader = reader(separator).from_reader(sample.as_bytes());
        let records: Vec<csv::StringRecord> =
            reader.records().map_while(Result::ok).take(30).collect();
        let names = records
            .iter()
            .any(|record| names_columns(&record.iter().collect::<Vec<_>>()));
        let widths = || {
            records
                .iter()
                .map(csv::StringRecord::len)
                .filter(|width| *width > 1)
        };
        let usual = widths().max().unwrap_or(1);
        (
            names,
            widths().filter(|width| *width == usual).count(),
            separator,
        )
    });
    let best = rated.max_by(|a, b| (a.0, a.1).cmp(&(b.0, b.1)).then(b.2.cmp(&a.2)));
    best.map_or(b',', |(.., separator)| separator)
}
