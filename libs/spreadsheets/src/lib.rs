//! Tables for people who open them in a spreadsheet, and tables that people have saved with one.
//!
//! Programs guess what a text means: a name that begins with `=` becomes a formula, `1-2` a date, and a file in UTF-8
//! without a mark loses its accents. A workbook says what each cell is. CSV has the separators and the mark that the
//! programs of a country expect.

mod archive;
mod biff;
mod cells;
mod csv;
mod decode;
mod error;
mod grid;
mod html;
mod html_tokens;
mod limits;
mod markup;
mod ods;
mod sheet;
mod source;
mod workbook;
mod writer;
mod xls;
mod xlsx;
mod xlsx_parts;
mod xml;

pub use self::archive::open as open_archive;
pub use self::csv::{with_apostrophe, without_apostrophe};
pub use self::decode::other_readings;
pub use self::error::{GuessedEncoding, ReadError};
pub use self::limits::{ITEM_BYTES_MAX, at_most, check_grid};
pub use self::sheet::{Row, Sheet};
pub use self::source::Source;
pub use self::workbook::WorkbookError;
pub use self::writer::{Column, Writer};
pub use self::xml::{Item, Xml};

/// A program and a country.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// For every spreadsheet.
    Xlsx,
    /// CSV with commas, and points before decimals.
    En,
    /// CSV with semicolons, and commas before decimals, as in most of Europe.
    De,
}

impl Kind {
    pub const NAMES: [&str; 3] = ["xlsx", "en", "de"];

    pub fn content_type(self) -> &'static str {
        match self {
            Self::Xlsx => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
            Self::En | Self::De => "text/csv; charset=utf-8",
        }
    }

    /// The end of a file's name.
    pub fn extension(self) -> &'static str {
        match self {
            Self::Xlsx => "xlsx",
            Self::En | Self::De => "csv",
        }
    }

    pub fn parse(name: &str) -> Option<Self> {
        let kinds = [Self::Xlsx, Self::En, Self::De];
        Self::NAMES
            .into_iter()
            .zip(kinds)
            .find_map(|(known, kind)| (known == name).then_some(kind))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    Text(String),
    Whole(i64),
    /// An amount of money in the smallest unit of its currency, which has this many decimals.
    Amount(i64, u8),
    /// Milliseconds since 1970, shown in UTC.
    Time(u64),
    /// As [`Self::Time`], shown without the time of day.
    Day(u64),
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Self {
        Self::Text(text.into())
    }
}

/// Columns with names, and lines with as many cells.
#[derive(Clone, Debug, Default)]
pub struct Table {
    pub columns: Vec<&'static str>,
    pub lines: Vec<Vec<Cell>>,
}

/// Whole units and the rest of an amount, with its sign.
pub fn decimal(amount: i64, decimals: u8, point: char) -> String {
    let unit = 10u64.pow(decimals.into());
    let (sign, amount) = (if amount < 0 { "-" } else { "" }, amount.unsigned_abs());
    match usize::from(decimals) {
        0 => format!("{sign}{amount}"),
        width => format!("{sign}{}{point}{:0width$}", amount / unit, amount % unit),
    }
}
