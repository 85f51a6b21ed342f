//! The position of the headings and the transactions in a sheet, and the name by which its layout is recognized again.

use std::sync::OnceLock;

use spreadsheets::{Row, Sheet};

use crate::columns::{COLUMNS_MAX, Column, Header};
use crate::statement::{TEXT_BYTES_MAX, shortened};
use crate::values::{currency_in, is_amount, is_date, letters};

/// Rows from which a layout and the content of its columns are judged.
pub(crate) const SAMPLE_ROWS: usize = 300;
/// Parts of the headings of currencies other than that of the booked amount.
const OTHER_CURRENCY_STEMS: &str = "orig urspr oorspr foreign fremd local instructed fee gebuhr frais";

pub(crate) struct Layout {
    pub sheet: Sheet,
    /// The line of the headings, if the table has any.
    header_line: Option<u64>,
    /// The first line after the preamble and the headings.
    first_line: u64,
    /// One for each column. They are empty in a table without headings.
    pub headings: Vec<String>,
    /// The meanings of the headings, if the known ones name a date, an amount and a text.
    pub known: Option<Header>,
    /// Equal for the exports of one bank, whatever their period.
    pub name: String,
    currency_columns: OnceLock<Vec<usize>>,
}

/// Rates a row for the choice of a text's separator: known headings first, then transactions with many cells.
pub(crate) fn rating(cells: &[&str]) -> usize {
    match Header::of(cells.iter().copied()).rating() {
        0 if is_transaction(cells.iter().copied()) => cells.len().min(COLUMNS_MAX),
        0 => 0,
        known => COLUMNS_MAX + known,
    }
}

/// Whether one cell is a date, and another one an amount.
fn is_transaction<'a>(cells: impl Iterator<Item = &'a str> + Clone) -> bool {
    let mut cells = cells.take(COLUMNS_MAX).enumerate();
    let date = cells.clone().find(|(_, cell)| is_date(cell));
    date.is_some_and(|(date, _)| cells.any(|(at, cell)| at != date && is_amount(cell)))
}

/// The date that a year in this column forms with the next two cells.
fn split_date(row: Row<'_>, at: usize) -> Option<String> {
    let parts = [at, at + 1, at + 2].map(|at| row.text(at));
    let is_number = |it: &&str| it.len() <= 4 && it.bytes().all(|it| it.is_ascii_digit());
    let joined = (parts[0].len() == 4 && parts.iter().all(is_number)).then(|| parts.join("-"));
    joined.filter(|it| is_date(it))
}

/// Some banks write year, month and day into three columns. The first of these then gets the whole date.
fn with_whole_dates(sheet: Sheet) -> Sheet {
    let sample = || sheet.rows().take(SAMPLE_ROWS);
    let position = |row| (0..COLUMNS_MAX).find(|at| split_date(row, *at).is_some());
    let split = Vec::from_iter(sample().filter_map(position));
    let is_whole = |cell| is_date(cell) && !is_amount(cell);
    let whole = sample().filter(|row| row.filled().take(COLUMNS_MAX).any(is_whole));
    // The sheet is copied, so its size is limited.
    let bytes = || {
        sheet
            .rows()
            .flat_map(Row::filled)
            .map(|it| it.len() + 16)
            .sum::<usize>()
    };
    let is_split = split.len() > whole.count() && bytes() <= TEXT_BYTES_MAX;
    let Some(at) = median(split).filter(|_| is_split) else {
        return sheet;
    };
    let mut joined = Sheet::default();
    joined.name.clone_from(&sheet.name);
    for row in sheet.rows() {
        let date = split_date(row, at);
        let cells = row.cells().take(COLUMNS_MAX).enumerate();
        let cells = cells.map(|(column, cell)| date.as_deref().filter(|_| column == at).unwrap_or(cell));
        joined.push(row.line as u32, cells);
    }
    joined
}

fn median(mut values: Vec<usize>) -> Option<usize> {
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

/// The line of unknown headings, and the first line of the transactions. `None` for a sheet without transactions.
fn locate(sheet: &Sheet) -> Option<(Option<u64>, u64)> {
    let rows = sheet.rows().take(SAMPLE_ROWS);
    let rows: Vec<Row<'_>> = rows.filter(|it| is_transaction(it.filled())).collect();
    let usual = median(rows.iter().map(|row| row.filled().len()).collect())?;
    let last = rows.last()?.line;
    let is_text = |cell: &str| !is_date(cell) && !is_amount(cell);
    // Headings fill about as many cells as a transaction, which titles and continued texts do not.
    let is_header = |row: &Row<'_>| {
        row.filled().len() >= usual.saturating_sub(1).max(3) && row.filled().take(COLUMNS_MAX).all(is_text)
    };
    let above = sheet.rows().take(SAMPLE_ROWS);
    let headers = above.take_while(|row| row.line < last).filter(is_header);
    if let Some(header) = headers.min_by_key(|row| std::cmp::Reverse(row.filled().len())) {
        return Some((Some(header.line), header.line + 1));
    }
    // A balance in the preamble has fewer cells.
    let width = median(rows.iter().map(|row| row.width).collect())?;
    let first = rows.iter().find(|row| row.width * 2 > width)?;
    Some((None, first.line))
}

impl Layout {
    pub fn of(sheet: Sheet) -> Option<Self> {
        let sheet = with_whole_dates(sheet);
        let known = sheet
            .head()
            .map(|row| (row.line, Header::of(row.cells())))
            .find(|(_, header)| header.rating() > 0);
        let (header_line, first_line) = match &known {
            Some((line, _)) => (Some(*line), line + 1),
            None => locate(&sheet)?,
        };
        let mut layout = Self {
            sheet,
            header_line,
            first_line,
            headings: Vec::new(),
            known: known.map(|(_, header)| header),
            name: String::new(),
            currency_columns: OnceLock::new(),
        };
        let (header, sample) = (layout.header(), layout.sample());
        let widths = sample.iter().copied().chain(header).map(|row| row.width);
        let width = widths.max().unwrap_or(0).min(COLUMNS_MAX);
        let heading = |at| header.map_or(String::new(), |row| shortened(row.text(at), 60));
        let headings: Vec<String> = (0..width).map(heading).collect();
        let name = match header {
            // Some headings contain the period or the account's number.
            Some(_) => {
                let all = headings.join("\n").to_lowercase();
                all.trim_end().replace(|it: char| it.is_ascii_digit(), "")
            }
            None => {
                let date = |row: &Row<'_>| row.cells().position(is_date);
                let date = median(sample.iter().filter_map(date).collect());
                format!("{width} {}", date.unwrap_or(0))
            }
        };
        (layout.headings, layout.name) = (headings, name);
        Some(layout)
    }

    fn header(&self) -> Option<Row<'_>> {
        let line = self.header_line?;
        self.sheet.rows().find(|row| row.line == line)
    }

    /// The rows above the headings.
    pub fn preamble(&self) -> impl Iterator<Item = Row<'_>> {
        let end = self.header_line.unwrap_or(self.first_line);
        self.sheet.rows().take_while(move |row| row.line < end)
    }

    /// The rows after the headings, without the copies of these that printed tables have on each page.
    pub fn body(&self) -> impl Iterator<Item = Row<'_>> {
        let (header, first) = (self.header(), self.first_line);
        let rows = self.sheet.rows().filter(move |row| row.line >= first);
        rows.filter(move |row| header.is_none_or(|it| !row.filled().eq(it.filled())))
    }

    /// The first rows that look like transactions.
    pub fn sample(&self) -> Vec<Row<'_>> {
        let rows = self.body().take(SAMPLE_ROWS);
        rows.filter(|row| is_transaction(row.filled())).collect()
    }

    /// The columns that can have the currencies of the booked amounts, the most likely one first.
    pub fn currency_columns(&self) -> &[usize] {
        self.currency_columns.get_or_init(|| {
            let rows = self.transactions();
            let is_code = |cell: &str| cell.len() == 3 && currency_in(cell).is_some();
            let codes = |at: usize| rows.iter().filter(|row| is_code(row.text(at))).count();
            let named = Header::of(self.headings.iter().map(String::as_str)).best(Column::Currency);
            let others = (0..self.headings.len()).filter(|at| {
                let heading = letters(&self.headings[*at]);
                // A column that only few lines fill has the currencies of payments abroad.
                codes(*at) * 2 > rows.len() && !OTHER_CURRENCY_STEMS.split(' ').any(|it| heading.contains(it))
            });
            named.into_iter().filter(|at| codes(*at) > 0).chain(others).collect()
        })
    }

    /// All rows that look like transactions. A longer table is refused anyway.
    pub fn transactions(&self) -> Vec<Row<'_>> {
        let rows = self.body().take(crate::ENTRIES_MAX);
        rows.filter(|row| is_transaction(row.filled())).collect()
    }
}
