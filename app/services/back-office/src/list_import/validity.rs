//! Validity of each distinct value in the columns that decide it.

use api_types::imports::{ColumnMeaning, FindingCode, ListFinding, PreviewColumn, PreviewStatus};
use spreadsheets::Row;

use super::choices::Choices;
use super::columns::{Columns, EXAMPLE_CHARS_MAX, title};
use super::content::{shortened, tidy};
use super::findings::{Fault, fault, listing};
use super::status_words::{DATE, exact_key, is_valid, mentions_cancellation, status_key, yes_or_no};
use super::terms::{Term, Terms};

/// Distinct values of all columns together. The preview has a field for each.
pub const STATUSES_MAX: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    Valid,
    Void,
    Undecided(Question),
}

pub type Record<'a> = (Row<'a>, Verdict);

pub fn valid_rows<'a>(records: &[Record<'a>]) -> impl Iterator<Item = Row<'a>> {
    let valid = records.iter().filter(|(_, verdict)| *verdict == Verdict::Valid);
    valid.map(|(row, _)| *row)
}

impl Verdict {
    /// One void status makes a row void. Otherwise, the first undecided one is reported.
    pub fn include(&mut self, is_valid: Option<bool>, question: Question) {
        match is_valid {
            Some(false) => *self = Self::Void,
            None if *self == Self::Valid => *self = Self::Undecided(question),
            _ => {}
        }
    }
}

/// A status that the caller has to decide, by its indexes in the preview.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Question {
    pub code: FindingCode,
    pub column: usize,
    pub status: usize,
}

impl Question {
    pub fn fault(self, columns: &[PreviewColumn]) -> Fault {
        let column = &columns[self.column];
        match (self.code, &*column.statuses[self.status].text) {
            (_, "") => fault(FindingCode::StatusEmpty, title(self.column, column)),
            (FindingCode::SeveralDates | FindingCode::SeatsInGroups | FindingCode::StruckThrough, _) => {
                fault(self.code, title(self.column, column))
            }
            (code, text) => fault(code, text),
        }
    }
}

/// Fills in the statuses of `columns`, and returns the verdict of each row.
///
/// `is_status_optional`: in JSON, a ticket without a status is valid.
pub fn judge(
    columns: &mut [PreviewColumn],
    detected: &Columns,
    rows: &[Row<'_>],
    choices: &Choices,
    is_status_optional: bool,
) -> Result<Vec<Verdict>, Fault> {
    let mut verdicts = vec![Verdict::Valid; rows.len()];
    let mut room = STATUSES_MAX;
    for (at, column) in columns.iter_mut().enumerate() {
        if !column.meaning.decides_validity() {
            continue;
        }
        let is_status = column.meaning == ColumnMeaning::Status;
        let has_events = is_status && detected.get(at).lists_events();
        let (key, code): (fn(&str) -> String, _) = if is_status && detected.get(at).divides() {
            if has_events {
                (exact_key, FindingCode::SeveralDates)
            } else {
                (exact_key, FindingCode::StatusUnknown)
            }
        } else {
            (status_key, FindingCode::StatusUnknown)
        };
        let too_many = || fault(FindingCode::TooManyStatuses, title(at, column));
        let (statuses, of_rows) = distinct(rows, at, key, room).ok_or_else(too_many)?;
        room -= statuses.len();
        column.statuses = statuses;
        match &mut column.statuses[..] {
            [only] if has_events => only.is_valid = Some(true),
            _ if has_events => {}
            _ => look_up(column, is_status_optional),
        }
        for status in &mut column.statuses {
            // `date` and `amount` stand for all of them, also where they are told apart.
            let of_all = || choices.validity(at, &status_key(&status.text)).filter(|_| !has_events);
            let chosen = choices.validity(at, &status.value).or_else(of_all);
            (status.is_chosen, status.is_valid) = (chosen.is_some(), chosen.or(status.is_valid));
        }
        for (verdict, status) in verdicts.iter_mut().zip(of_rows) {
            verdict.include(
                column.statuses[status].is_valid,
                Question {
                    code,
                    column: at,
                    status,
                },
            );
        }
    }
    Ok(verdicts)
}

/// Sets the validity of the statuses that are in the vocabulary.
fn look_up(column: &mut PreviewColumn, is_status_optional: bool) {
    let is_status = column.meaning == ColumnMeaning::Status;
    let of_empty = if is_status_optional && is_status {
        Some(true)
    } else {
        of_empty(column.meaning, &column.statuses)
    };
    // Under such a heading, a yes can mean either.
    let flags = [Term::Void, Term::Doubtful, Term::Paid, Term::Valid, Term::Unknown];
    let is_unclear = is_status && Terms::of(&column.heading).has_any(&flags);
    for status in &mut column.statuses {
        status.is_valid = match &*status.value {
            "" => of_empty,
            key if is_unclear && yes_or_no(key).is_some() => None,
            key => of_value(column.meaning, key),
        };
    }
}

/// The values of a column, and each row's index among them. `None` if there are more than `max`.
fn distinct(
    rows: &[Row<'_>],
    column: usize,
    key: fn(&str) -> String,
    max: usize,
) -> Option<(Vec<PreviewStatus>, Vec<usize>)> {
    let (mut statuses, mut of_rows) = (Vec::<PreviewStatus>::new(), Vec::new());
    for run in rows.chunk_by(|one, next| one.text(column) == next.text(column)) {
        let cell = run[0].text(column);
        let value = key(cell);
        let known = statuses.iter().position(|known| known.value == value);
        let index = known.unwrap_or(statuses.len());
        if index == max {
            return None;
        }
        if known.is_none() {
            let text = shortened(&tidy(cell), EXAMPLE_CHARS_MAX);
            statuses.push(PreviewStatus {
                value,
                text,
                rows: 0,
                is_valid: None,
                is_chosen: false,
                is_assumed: false,
            });
        }
        statuses[index].rows += run.len() as u64;
        of_rows.extend(run.iter().map(|_| index));
    }
    Some((statuses, of_rows))
}

pub fn of_value(meaning: ColumnMeaning, key: &str) -> Option<bool> {
    let mark = yes_or_no(key).or((key == DATE).then_some(true));
    match (meaning, mark) {
        (ColumnMeaning::VoidIf, Some(mark)) => Some(!mark),
        (ColumnMeaning::ValidIf, Some(mark)) => Some(mark),
        // Under `Refund status`, `completed` and `declined` describe the refund and not the ticket.
        (ColumnMeaning::VoidIf, None) => is_valid(key).filter(|_| key == "valid" || mentions_cancellation(key)),
        // Systems number and abbreviate their statuses differently.
        _ if key.len() == 1 && key != "1" => None,
        _ => yes_or_no(key).or_else(|| is_valid(key)),
    }
}

/// An empty cell is the opposite of the filled ones if these only mark exceptions.
fn of_empty(meaning: ColumnMeaning, statuses: &[PreviewStatus]) -> Option<bool> {
    let mut filled = statuses
        .iter()
        .map(|status| &*status.value)
        .filter(|key| !key.is_empty());
    match meaning {
        ColumnMeaning::VoidIf => Some(true),
        ColumnMeaning::ValidIf => filled.all(|key| yes_or_no(key) == Some(true)).then_some(false),
        _ => filled.all(|key| of_value(meaning, key) == Some(false)).then_some(true),
    }
}

/// The decisions that the caller has not made, for callers who do not look at the columns.
pub fn notes(columns: &[PreviewColumn]) -> impl Iterator<Item = ListFinding> + use<> {
    let (mut void, mut empty) = (Vec::new(), Vec::new());
    for (at, column) in columns.iter().enumerate() {
        for status in column
            .statuses
            .iter()
            .filter(|status| !status.is_chosen && !status.is_assumed)
        {
            let is_missing = status.value.is_empty() && column.meaning == ColumnMeaning::Status;
            match status.is_valid {
                Some(false) => void.push(format!("{} = \"{}\"", title(at, column), status.text)),
                Some(true) if is_missing => empty.push(title(at, column)),
                _ => {}
            }
        }
    }
    listing(FindingCode::VoidStatuses, void)
        .into_iter()
        .chain(listing(FindingCode::EmptyIsValid, empty))
}
