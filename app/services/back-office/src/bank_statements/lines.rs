//! The transactions of an uploaded file, checked against the house's account.

use std::collections::BTreeSet;

use api_types::bank::{BankImportQuery, BankParty, BankTable};
use api_types::problem::{Code, Problem};
pub(super) use bank::transfer_mark;
use bank::{
    Iban, Mapping, Reading, Reference, Statement, StatementError, StatementFile, Tables, shortened, transfer_in,
};
use jiff::tz::TimeZone;
use ledger::Money;
use locale::format::decimals;
use serde_json::json;

use super::mappings;
use super::records::{Books, EURO};

/// As in SEPA transfers.
const NAME_CHARS_MAX: usize = 70;
const TEXT_CHARS_MAX: usize = 400;
/// Later entries are scheduled, and not booked yet. Banks date those of a weekend to the next working day.
const AHEAD_MS_MAX: u64 = 4 * 24 * 3_600_000;

pub(super) struct Line {
    /// The number of its statement in the file.
    pub statement: usize,
    /// Equal for the same transaction in any file, and for equal transactions.
    pub key: String,
    /// The keys that earlier mappings and releases have given it.
    pub earlier_keys: Vec<String>,
    /// Only if the key ends with letters that depend on the file's encoding.
    wording: Option<Wording>,
    /// See [`super::records::Entry`], as the next five.
    pub bank_id: u64,
    pub form: u64,
    pub subject: u64,
    pub day: u64,
    pub amount: Money,
    pub currency: String,
    pub is_debit: bool,
    pub is_reversal: bool,
    pub references: BTreeSet<Reference>,
    /// The transfer of a payout file that the text names.
    pub transfer: Option<u128>,
    pub party: BankParty,
}

/// The parts of a key that is made of a name and a text.
struct Wording {
    key_start: String,
    /// The name and the text, with a line end between them.
    lines: String,
}

impl Line {
    /// The keys that it has in files whose encoding was guessed differently.
    pub fn keys_of_other_readings(&self) -> Vec<String> {
        let Some(Wording { key_start, lines }) = &self.wording else {
            return Vec::new();
        };
        let readings = spreadsheets::other_readings(lines);
        let parts = readings.iter().filter_map(|it| it.split_once('\n'));
        let key = |(name, text)| format!("{key_start} {}", words(&shortened(name, usize::MAX), text));
        parts.map(key).collect()
    }
}

/// What identifies a transaction without a reference and an IBAN.
fn words(name: &str, text: &str) -> String {
    let mut letters = text.to_uppercase();
    letters.retain(char::is_alphanumeric);
    format!("{name} {letters}")
}

/// The content of a file.
pub(super) struct Upload {
    /// The booked transactions, with debits first.
    pub lines: Vec<Line>,
    /// The number of the others.
    pub pending: usize,
    /// Only for the preview of a table.
    pub table: Option<BankTable>,
    /// The layout of a table, with the mapping that the request has stated for it.
    pub stated: Option<(String, Mapping)>,
}

fn refusal(reason: &'static str, detail: String) -> Problem {
    Problem::new(Code::STATEMENT_INVALID, detail).with("reason", reason)
}

fn unreadable(error: StatementError) -> Problem {
    let refusal = |reason| refusal(reason, error.to_string());
    match &error {
        StatementError::TooLarge { .. } => refusal("too_large"),
        StatementError::Entities | StatementError::Damaged(_) => refusal("damaged"),
        StatementError::NotCamt => refusal("not_camt"),
        StatementError::NoHeader => refusal("no_header"),
        StatementError::Unconfirmed => refusal("unconfirmed"),
        StatementError::MappingIncomplete => refusal("mapping"),
        StatementError::Value { number, value, .. } => {
            refusal("value").with("position", *number).with("value", value.as_str())
        }
    }
}

pub(super) fn read(books: &Books, file: &[u8], query: &BankImportQuery) -> Result<Upload, Problem> {
    let own = Iban::parse(&books.account()?.iban);
    let own = own.ok_or_else(|| Problem::new(Code::INTERNAL, "the stored IBAN is invalid"))?;
    let stated = mappings::parse(query)?;
    match StatementFile::open(file).map_err(unreadable)? {
        StatementFile::Camt(statements) => check(books, &own, statements, None),
        StatementFile::Tables(tables) => read_tables(books, &own, &tables, stated, query),
    }
}

fn read_tables(
    books: &Books,
    own: &Iban,
    tables: &Tables,
    mut stated: Option<Mapping>,
    query: &BankImportQuery,
) -> Result<Upload, Problem> {
    let stored = mappings::stored(books, tables.layout())?;
    let latest = jiff::Timestamp::from_millisecond((books.context.backend.now().0 + AHEAD_MS_MAX) as i64);
    let latest = latest.ok().map(|at| at.to_zoned_datetime(TimeZone::UTC).date());
    if let Some(mapping) = &mut stated {
        tables.confirm(mapping);
        if query.dates.is_none() {
            mapping.dates = tables.date_order(mapping, latest);
        }
    }
    if let Some(current) = &stored.current {
        stated = stated.map(|it| mappings::with_earlier_values(it, current));
    }
    let reading = Reading {
        own: Some(own),
        latest,
        mapping: stated.as_ref().or(stored.current.as_ref()),
        is_stated: stated.is_some(),
        earlier: &stored.all,
    };
    let table = || mappings::view(tables.overview(reading), stored.current.is_some());
    let statements = tables.read(reading).map_err(unreadable);
    let upload = statements.and_then(|all| check(books, own, all, reading.mapping));
    let upload = upload.map_err(|problem| problem.with("table", json!(table())))?;
    let table = (query.dry_run == Some(true)).then(table);
    Ok(Upload {
        table,
        stated: stated.map(|it| (tables.layout().to_owned(), it)),
        ..upload
    })
}

fn check(books: &Books, own: &Iban, statements: Vec<Statement>, mapping: Option<&Mapping>) -> Result<Upload, Problem> {
    let (mut lines, mut pending, usual_currency) = (Vec::new(), 0, only_currency(books));
    let form = mapping.map(|it| format!("{} {}", it.column_list(), it.dates as u8));
    let form = books.hash(&form.unwrap_or_default());
    let complete = |mut entry: bank::Entry| {
        if entry.currency.is_empty() {
            let detail = "the table names no currency, and the house sells in several; add a column `Currency`";
            let missing = || refusal("no_currency", detail.to_owned());
            entry.currency = usual_currency.clone().ok_or_else(missing)?;
        }
        entry.iban.take_if(|iban| *iban == *own);
        line(books, entry)
    };
    for (number, mut statement) in statements.into_iter().enumerate() {
        if !statement.can_be_of(own) {
            let account = shortened(&statement.account, 40);
            let detail = format!("the statement is of the account {account}, and the house has {own}");
            return Err(refusal("other_account", detail).with("value", account));
        }
        pending += statement.pending;
        for (index, entry) in statement.entries.into_iter().enumerate() {
            let mut line = complete(entry)?;
            // A form that cannot be completed was never imported.
            let earlier = statement.earlier.remove(&index).into_iter().flatten();
            line.earlier_keys = earlier.filter_map(|it| Some(complete(it).ok()?.key)).collect();
            line.form = form;
            line.statement = number;
            if line.day > books.context.backend.now().0 + AHEAD_MS_MAX {
                pending += 1;
            } else {
                lines.push(line);
            }
        }
    }
    lines.sort_by_key(|line| !line.is_debit);
    Ok(Upload {
        lines,
        pending,
        table: None,
        stated: None,
    })
}

/// `None` if the events of the house have several.
fn only_currency(books: &Books) -> Option<String> {
    let events = books.context.any_events(|_, house| house == books.house.0);
    let events = events.iter().filter(|event| !event.is_phase());
    let all: BTreeSet<[u8; 3]> = events.map(|event| event.currency()).collect();
    let first = all.first().map(|code| String::from_utf8_lossy(code).into_owned());
    (all.len() < 2).then(|| first.unwrap_or_else(|| EURO.to_owned()))
}

fn line(books: &Books, entry: bank::Entry) -> Result<Line, Problem> {
    let (date, currency, is_debit) = (entry.date, entry.currency, entry.amount.0 < 0);
    let amount = entry
        .amount
        .minor_units(decimals(&currency))
        .map(Money)
        .ok_or_else(|| {
            refusal(
                "damaged",
                format!("an amount of {date} has more decimals than {currency}"),
            )
        })?;
    let mut references = BTreeSet::from_iter(Reference::find_in(&entry.text));
    references.retain(|reference| reference.number().is_some());
    let transfer = transfer_in(&entry.text);
    let iban = entry.iban.map_or(String::new(), |iban| iban.to_string());
    let (key_start, mut wording) = (format!("{date} {is_debit} {amount} {currency}"), None);
    // Formats differ in their texts, so these come last.
    let subject = match transfer {
        Some(id) => transfer_mark(id),
        None if !references.is_empty() => references.iter().map(Reference::as_str).collect(),
        None if !iban.is_empty() => iban.clone(),
        None => {
            let (key_start, lines) = (key_start.clone(), format!("{}\n{}", entry.name, entry.text));
            wording = (!lines.is_ascii()).then_some(Wording { key_start, lines });
            words(&entry.name, &entry.text)
        }
    };
    let text = stored_text(&entry.text, &references);
    let start = date.to_zoned_datetime(TimeZone::UTC).ok();
    Ok(Line {
        statement: 0,
        key: format!("{key_start} {subject}"),
        earlier_keys: Vec::new(),
        wording,
        bank_id: if entry.bank_id.is_empty() {
            0
        } else {
            books.hash(&entry.bank_id)
        },
        form: 0,
        subject: books.subject(references.iter().map(Reference::as_str)),
        day: start.map_or(0, |it| it.timestamp().as_millisecond().max(0).unsigned_abs()),
        amount,
        currency,
        is_debit,
        is_reversal: entry.is_reversal,
        references,
        transfer,
        party: BankParty {
            name: shortened(&entry.name, NAME_CHARS_MAX),
            iban,
            text,
        },
    })
}

/// The beginning of a text. References that would be cut off come first, because the orders of a debit are found by
/// them.
fn stored_text(text: &str, references: &BTreeSet<Reference>) -> String {
    let kept = shortened(text, TEXT_CHARS_MAX);
    if kept.len() == text.len()
        || Reference::find_in(&kept)
            .iter()
            .filter(|it| references.contains(it))
            .count()
            == references.len()
    {
        return kept;
    }
    let references = Vec::from_iter(references.iter().map(Reference::as_str));
    shortened(&format!("{} {kept}", references.join(" ")), TEXT_CHARS_MAX)
}
