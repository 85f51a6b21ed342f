//! Reader of a table's rows, by known headings or by a mapping.

use std::collections::BTreeSet;

use spreadsheets::Row;

use crate::columns::{COLUMNS_MAX, Column, Header, is_listed};
use crate::layout::Layout;
use crate::mapping::Mapping;
use crate::reference::{transfer_in, transfer_mark};
use crate::statement::{Amount, Entry, StatementError, TEXT_CHARS_MAX, invalid, shortened};
use crate::values::{currency_in, date, decimal_point, iban_in, is_date, is_out, letters, signed};
use crate::{Iban, Reference};

/// Lines with a balance, which some banks write like transactions.
const BALANCES: &str = "openingbalance closingbalance balancebroughtforward balancecarriedforward beginningbalanceasof \
    endingbalanceasof anfangssaldo endsaldo schlusssaldo kontostand alterkontostand neuerkontostand soldeinitial soldefinal \
    soldeau anciensolde nouveausolde saldoinicial saldofinal saldoanterior beginsaldo eindsaldo saldoiniziale saldofinale \
    saldocontabileiniziale saldocontabilefinale saldoal likutispradziai likutispabaigai apyvarta total summe";
/// Beginnings of what such lines have in place of a date.
const BALANCE_STEMS: &str = "saldo solde balance total summe kontostand opening closing";
/// Characters of a row in which references are searched.
const SEARCHED_CHARS_MAX: usize = 8_000;

pub(crate) enum Kind {
    Booked(Amount),
    Pending,
    /// A row without a date and an amount. Some banks continue the text of a transaction there.
    Text,
    /// A balance, a sum or a notice.
    Other,
}

pub(crate) struct Reader<'a> {
    pub header: Header,
    /// With known headings, it has no columns.
    mapping: &'a Mapping,
    /// The house's account.
    own: Option<&'a Iban>,
    /// The decimal separator, if the mapping or any amount shows it.
    pub point: Option<char>,
    /// Whether signs or separate columns tell debits from credits.
    pub has_signs: bool,
    /// Whether a row that is marked as money out has a negative amount.
    has_signed_debits: bool,
}

fn wrong(row: Row<'_>, what: &'static str, value: &str) -> StatementError {
    invalid("line", row.line, what, value)
}

/// Usher's payment references in a text, and the id of a payout file's transfer.
pub(crate) fn ids_in(text: &str) -> BTreeSet<String> {
    let own = Reference::find_in(text).into_iter();
    let own = own.filter(|it| it.number().is_some());
    let transfer = transfer_in(text).map(transfer_mark);
    own.map(|it| it.to_string()).chain(transfer).collect()
}

/// All cells of a row as one text.
pub(crate) fn whole(row: Row<'_>) -> String {
    let cells = row.filled().flat_map(|it| it.chars().chain([' ']));
    cells.take(SEARCHED_CHARS_MAX).collect()
}

impl<'a> Reader<'a> {
    /// A mapping without columns stands for the known headings.
    pub fn new(layout: &Layout, mapping: &'a Mapping, own: Option<&'a Iban>) -> Self {
        let header = match (&layout.known, mapping.columns.is_empty()) {
            (Some(known), true) => known.clone(),
            _ => {
                let mut columns = mapping.columns.clone();
                // Currencies are read although the mapping lacks them, or foreign money would count as the house's.
                if mapping.positions(Column::Currency).is_empty()
                    && let Some(at) = layout.currency_columns().iter().find(|at| !columns.contains_key(*at))
                {
                    columns.insert(*at, Column::Currency);
                }
                Header::mapped(&columns, &layout.headings)
            }
        };
        let mut reader = Self {
            header,
            mapping,
            own,
            point: None,
            has_signs: false,
            has_signed_debits: false,
        };
        let dated = || layout.body().filter(|it| is_date(reader.cell(*it, Column::Date)));
        let columns = [Column::Amount, Column::Credit, Column::Debit];
        let shown = dated()
            .flat_map(|row| columns.map(|it| reader.cell(row, it)))
            .find_map(decimal_point);
        let point = shown.or(mapping.point);
        let is_negative = |row| signed(reader.cell(row, Column::Amount), point).is_some_and(|it| it < 0);
        let has = |column| reader.header.best(column).is_some();
        let has_signs = has(Column::Credit) && has(Column::Debit) || dated().any(is_negative);
        let is_marked = |row| mapping.is_out(reader.cell(row, Column::Direction)) == Some(true);
        let has_signed_debits = dated().any(|row| is_marked(row) && is_negative(row));
        (reader.point, reader.has_signs) = (point, has_signs);
        reader.has_signed_debits = has_signed_debits;
        reader
    }

    /// Whether anything in the table tells debits from credits.
    pub fn has_direction(&self) -> bool {
        self.has_signs || self.header.best(Column::Direction).is_some()
    }

    pub fn cell<'r>(&self, row: Row<'r>, column: Column) -> &'r str {
        self.header.best(column).map_or("", |at| row.text(at))
    }

    fn name<'r>(&self, row: Row<'r>, is_debit: bool) -> &'r str {
        let by_direction = if is_debit { Column::Payee } else { Column::Payer };
        // A table with only one of the two has the other party there.
        let columns = [by_direction, Column::Name, Column::Payee, Column::Payer];
        let at = columns.into_iter().find_map(|it| self.header.best(it));
        at.map_or("", |at| row.text(at))
    }

    /// # Errors
    /// The row may be a transaction, and one of its values cannot be read with certainty.
    pub fn kind(&self, row: Row<'_>) -> Result<Kind, StatementError> {
        let day = self.cell(row, Column::Date);
        let (is_dated, word) = (is_date(day), letters(day));
        let has_ids = || !ids_in(&whole(row)).is_empty();
        let is_balance = |cell: &str| cell.len() < 48 && is_listed(BALANCES, &letters(cell));
        let has_balance = BALANCE_STEMS.split(' ').any(|it| word.starts_with(it))
            || is_balance(day)
            || self.name(row, false).is_empty() && row.filled().take(COLUMNS_MAX).any(is_balance);
        if has_balance && !has_ids() {
            return Ok(Kind::Other);
        }
        let amount = match self.signed_amount(row) {
            Ok(None) if day.is_empty() => return Ok(Kind::Text),
            Ok(None) if !is_dated || !has_ids() => return Ok(Kind::Other),
            Err(_) if !is_dated && !has_ids() => return Ok(Kind::Other),
            amount => amount?,
        };
        // Banks leave the date of a pending entry empty, or write words there. A day and a year around a word are a
        // date.
        let numbers = day.split(|it: char| !it.is_ascii_digit());
        let numbers = numbers.filter(|it| !it.is_empty()).count();
        let is_notice = numbers < 2 || numbers > 2 && day.starts_with(char::is_alphabetic);
        if numbers == 0 || !is_dated && is_notice && word.len() > 3 && !has_ids() {
            return Ok(Kind::Pending);
        }
        for status in self.header.all(Column::Status).map(|at| row.text(at)) {
            match self.mapping.is_booked(status) {
                Some(false) => return Ok(Kind::Pending),
                None if !self.mapping.columns.is_empty() => {
                    return Err(wrong(row, "status", status));
                }
                _ => {}
            }
        }
        // A payment of an order must not be skipped because its amount is in another column.
        let amount = amount.ok_or_else(|| wrong(row, "amount", ""))?;
        self.directed(row, amount).map(Amount).map(Kind::Booked)
    }

    /// The amount before a direction column is applied. `None` for a row without one.
    pub fn signed_amount(&self, row: Row<'_>) -> Result<Option<i64>, StatementError> {
        let read = |column| match self.cell(row, column) {
            "" | "-" | "--" | "\u{2013}" => Ok(None),
            cell => signed(cell, self.point)
                .map(Some)
                .ok_or_else(|| wrong(row, "amount", cell)),
        };
        Ok(match (read(Column::Credit)?, read(Column::Debit)?) {
            (None, None) => read(Column::Amount)?,
            (credit, debit) => Some(credit.unwrap_or(0) - debit.unwrap_or(0).abs()),
        })
    }

    fn directed(&self, row: Row<'_>, amount: i64) -> Result<i64, StatementError> {
        let Some(mark) = self.header.best(Column::Direction).map(|at| row.text(at)) else {
            let is_inverted = self.mapping.is_inverted && self.header.best(Column::Amount).is_some();
            return Ok(if is_inverted { -amount } else { amount });
        };
        // Beside usual marks and unsigned debits, a negative amount is only a balance or a correction.
        let is_signed = self.has_signed_debits || self.has_signs && is_out(mark) != Some(true);
        match self.mapping.is_out(mark) {
            Some(true) if amount <= 0 || !is_signed => Ok(-amount.abs()),
            Some(false) => Ok(amount),
            None if mark.is_empty() && self.has_signs => Ok(amount),
            _ => Err(wrong(row, "mark for debit or credit", mark)),
        }
    }

    /// The house's account as a row names it.
    pub fn account(&self, row: Row<'_>) -> Option<String> {
        let own = self.cell(row, Column::OwnAccount);
        let is_number = own.len() > 4 && own.bytes().all(|it| it.is_ascii_digit());
        let iban = iban_in(own).map(|it| it.to_string());
        iban.or(is_number.then(|| own.to_owned()))
    }

    /// The columns with texts, joined.
    pub fn text(&self, row: Row<'_>) -> String {
        let texts = Vec::from_iter(self.header.all(Column::Text).map(|at| row.text(at)));
        shortened(&texts.join(" "), TEXT_CHARS_MAX)
    }

    /// Its text is that of [`Self::text`].
    pub fn entry(&self, row: Row<'_>, amount: Amount) -> Result<Entry, StatementError> {
        let day = self.cell(row, Column::Date);
        let sources = [Column::Currency, Column::Amount, Column::Credit, Column::Debit];
        let code = self.cell(row, Column::Currency);
        let is_code = code.len() == 3 && code.bytes().all(|it| it.is_ascii_alphabetic());
        let named = || sources.into_iter().find_map(|it| currency_in(self.cell(row, it)));
        let currency = is_code.then(|| code.to_uppercase()).or_else(named);
        // Beside `Amount (EUR)`, a column of currencies is that of the original amount.
        let currency = self.header.currency.clone().or(currency);
        if currency.is_none() && !code.is_empty() {
            return Err(wrong(row, "currency", code));
        }
        let iban = if self.mapping.columns.is_empty() {
            Iban::parse(self.cell(row, Column::Iban))
        } else {
            // Some tables have the accounts of both sides.
            (self.header.all(Column::Iban))
                .filter_map(|at| iban_in(row.text(at)))
                .find(|it| Some(it) != self.own)
        };
        Ok(Entry {
            date: date(day, self.mapping.dates).ok_or_else(|| wrong(row, "date", day))?,
            amount,
            currency: currency.unwrap_or_default(),
            name: shortened(self.name(row, amount.0 < 0), TEXT_CHARS_MAX),
            iban,
            text: self.text(row),
            ..Entry::default()
        })
    }
}
