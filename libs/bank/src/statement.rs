//! Bank statements in a form that is the same for CAMT.053 and tables.

use std::collections::BTreeMap;

use jiff::civil::Date;
use spreadsheets::{ReadError, Source, at_most};

use crate::{Iban, Reading, Tables, archive, camt};

/// Transactions of one file.
pub const ENTRIES_MAX: usize = 50_000;
/// Statements of one file: more than two years of daily ones.
const STATEMENTS_MAX: usize = 1_000;
/// ISO 20022 allows five decimals.
const DECIMALS: u32 = 5;
/// Characters that are kept of a name or a remittance text.
pub(crate) const TEXT_CHARS_MAX: usize = 1_000;
/// Bytes of the names, texts and ids of a file's transactions together.
pub(crate) const TEXT_BYTES_MAX: usize = 32 << 20;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// An IBAN or a domestic account number. Empty if a table names none.
    pub account: String,
    pub entries: Vec<Entry>,
    /// Number of the entries that the bank has not booked.
    pub pending: usize,
    /// The other forms in which earlier releases, or earlier mappings of a table, have read an entry, by the entry's
    /// index.
    pub earlier: BTreeMap<usize, Vec<Entry>>,
}

/// A booked transaction. A batch has one for each of its transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    pub date: Date,
    /// Negative for money that leaves the account.
    pub amount: Amount,
    /// ISO 4217. Empty if a table names none.
    pub currency: String,
    /// Whether the bank marks it as the reversal or return of an earlier transaction.
    pub is_reversal: bool,
    /// The bank's id, which the transactions of a batch can share. Empty if there is none.
    pub bank_id: String,
    /// Of the other party, as `iban`.
    pub name: String,
    pub iban: Option<Iban>,
    /// The remittance information, with the payer's references.
    pub text: String,
}

/// In units of 0.00001.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Amount(pub i64);

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StatementError {
    #[error("the file has more than {max} {what}")]
    TooLarge { what: String, max: usize },
    #[error("the XML file declares a document type or uses an entity, which no statement does")]
    Entities,
    #[error("the file is no CAMT.053 statement; reports (CAMT.052) and notifications (CAMT.054) cannot be imported")]
    NotCamt,
    #[error("no line names the columns for the date, the amount and the payment reference")]
    NoHeader,
    #[error("the headings leave open which lines are money out, which are booked, or how dates are written")]
    Unconfirmed,
    #[error(
        "the columns need one date, one amount or money in and out, and a reference; only reference, IBAN and status can repeat"
    )]
    MappingIncomplete,
    /// `unit` is `line` in a table, and `entry` in an XML file.
    #[error("{unit} {number}: `{value}` is no valid {what}")]
    Value {
        unit: &'static str,
        number: u64,
        what: &'static str,
        value: String,
    },
    #[error("the file cannot be read: {0}")]
    Damaged(String),
}

impl From<ReadError> for StatementError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::FileTooLarge { what, max } => Self::TooLarge { what, max },
            ReadError::WorkbookInvalid { error } => Self::Damaged(error),
            other => Self::Damaged(other.to_string()),
        }
    }
}

pub(crate) fn damaged(error: impl ToString) -> StatementError {
    StatementError::Damaged(shortened(&error.to_string(), 200))
}

pub(crate) fn invalid(unit: &'static str, number: u64, what: &'static str, value: &str) -> StatementError {
    let value = shortened(value, 40);
    StatementError::Value {
        unit,
        number,
        what,
        value,
    }
}

/// The words of a text, separated by one space each, up to `max` characters.
pub fn shortened(text: &str, max: usize) -> String {
    let is_gap = |it: char| it.is_whitespace() || it.is_control() || "\u{fffe}\u{ffff}".contains(it);
    let words = text.split(is_gap).filter(|word| !word.is_empty());
    let spaced = words.flat_map(|word| " ".chars().chain(word.chars()));
    spaced.skip(1).take(max).collect()
}

impl Amount {
    /// `None` unless both are digits, and the amount is below a trillion.
    pub(crate) fn of_digits(whole: &str, fraction: &str) -> Option<Self> {
        let (mut digits, width) = (whole.bytes().chain(fraction.bytes()), DECIMALS as usize);
        let has_digits = digits.clone().count() > 0 && digits.all(|it| it.is_ascii_digit());
        let fraction = fraction.trim_end_matches('0');
        let fits = whole.trim_start_matches('0').len() <= 12 && fraction.len() <= width;
        let text = (has_digits && fits).then(|| format!("{whole}{fraction:0<width$}"))?;
        text.parse().ok().map(Self)
    }

    /// Without its sign, in the minor units of a currency with `decimals`. `None` if it has a fraction of one.
    pub fn minor_units(self, decimals: u32) -> Option<u64> {
        let (size, unit) = (self.0.unsigned_abs(), 10u64.pow(DECIMALS.checked_sub(decimals)?));
        size.is_multiple_of(unit).then_some(size / unit)
    }
}

impl Statement {
    /// Whether it names this account or none. An IBAN ends with the domestic number of its account.
    pub fn can_be_of(&self, iban: &Iban) -> bool {
        let mut account = self.account.to_ascii_uppercase();
        account.retain(|it| it.is_ascii_alphanumeric());
        let (iban, number) = (iban.as_str(), account.trim_start_matches('0'));
        // In these countries, two check digits follow the number.
        let has_key = ["FR", "MC", "PT"].contains(&&iban[..2]);
        let is_number = iban.ends_with(number) || has_key && iban[..iban.len() - 2].ends_with(number);
        // Some banks append the currency to the IBAN.
        account.is_empty() || account.starts_with(iban) || number.len() > 4 && is_number
    }
}

/// Counts what a file has used of its limits.
#[derive(Default)]
pub(crate) struct Budget {
    transactions: usize,
    text_bytes: usize,
}

impl Budget {
    pub fn take(&mut self) -> Result<(), StatementError> {
        self.transactions += 1;
        Ok(at_most("transactions", self.transactions, ENTRIES_MAX)?)
    }

    /// Counts the texts of an entry that is kept.
    pub fn keep(&mut self, entry: Entry) -> Result<Entry, StatementError> {
        self.text_bytes += entry.bank_id.len() + entry.name.len() + entry.text.len();
        at_most("bytes of text", self.text_bytes, TEXT_BYTES_MAX)?;
        Ok(entry)
    }
}

pub(crate) fn add(all: &mut Vec<Statement>, statement: Statement) -> Result<(), StatementError> {
    all.push(statement);
    Ok(at_most("statements", all.len(), STATEMENTS_MAX)?)
}

/// An uploaded file whose kind was recognized.
pub enum StatementFile {
    Camt(Vec<Statement>),
    Tables(Tables),
}

impl StatementFile {
    /// Reads CAMT.053 or a ZIP file with such files, or opens a table as CSV or workbook.
    ///
    /// # Errors
    /// Any part of the file cannot be read with certainty, or it exceeds a limit.
    pub fn open(file: &[u8]) -> Result<Self, StatementError> {
        let (source, mut budget, mut all) = (Source::open(file)?, Budget::default(), Vec::new());
        match source.text() {
            Some(text) if text.trim_start().starts_with('<') => camt::read(text, &mut budget, &mut all)?,
            None if file.starts_with(b"PK") && archive::read(file, &mut budget, &mut all)? => {}
            _ => return Tables::open(&source).map(Self::Tables),
        }
        if all.is_empty() {
            Err(StatementError::NotCamt)
        } else {
            Ok(Self::Camt(all))
        }
    }
}

/// Reads a file without a mapping.
///
/// # Errors
/// As [`StatementFile::open`] and [`Tables::read`].
pub fn read_statements(file: &[u8]) -> Result<Vec<Statement>, StatementError> {
    match StatementFile::open(file)? {
        StatementFile::Camt(statements) => Ok(statements),
        StatementFile::Tables(tables) => tables.read(Reading::default()),
    }
}
