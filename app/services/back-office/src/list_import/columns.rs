//! Assignment of one meaning to each column: by its heading and cells, and then by the caller's choice.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use api_types::imports::ColumnMeaning::*;
use api_types::imports::{ColumnMeaning, FindingCode, ListFinding, PreviewColumn};

use super::choices::{Choices, ListKind};
use super::column::{Column, RemarkTest};
use super::content::{count, has_digit, is_digits, is_internal_id, is_name, is_prose};
use super::dates::has_date;
use super::findings::{Fault, fault, finding};
use super::headings::{CODE_CERTAIN, CODE_UNLIKELY, Rating, meanings};
use super::layout::{Layout, is_lone};
use super::shape::{few_groups, most};
use super::status_words::{is_cancellation, is_sale, is_valid, status_key, yes_or_no};
use super::terms::Term;
use super::validity::of_value;

pub const EXAMPLE_CHARS_MAX: usize = 60;
/// A shorter number under a vague heading is taken for a running number.
const UNLIKELY_CODE_BYTES_MIN: usize = 6;

/// The name of a column in messages.
pub fn title(at: usize, column: &PreviewColumn) -> String {
    if column.heading.is_empty() {
        (at + 1).to_string()
    } else {
        column.heading.clone()
    }
}

/// Whether a column has a few values, and a word such as `paid` in most rows. The other values are then statuses as
/// well.
fn is_mostly_valid(rows: &[spreadsheets::Row<'_>], at: usize) -> bool {
    let values = few_groups(rows.iter().copied(), at).unwrap_or_default();
    let valid: Vec<&str> = values
        .iter()
        .copied()
        .filter(|it| is_valid(&status_key(it)) == Some(true))
        .collect();
    let has_others = values.iter().any(|it| !it.is_empty() && !valid.contains(it));
    has_others && !valid.is_empty() && most(rows, |row| valid.contains(&row.text(at)))
}

pub struct Columns {
    kind: ListKind,
    all: Vec<Column>,
    /// Columns whose heading names the codes equally well, and whose cells differ.
    code_rivals: Vec<usize>,
}

impl Columns {
    pub fn detect(layout: &Layout<'_>, width: usize, choices: &Choices) -> Self {
        // Subheadings and footers say nothing about the column in which they start.
        let mut full = layout.rows.clone();
        full.retain(|row| !is_lone(*row));
        let rows = if full.len() * 2 > layout.rows.len() {
            &full
        } else {
            &layout.rows
        };
        let heading = |at| layout.header.map_or("", |row| row.text(at));
        let all = (0..width).map(|at| Column::of(heading(at), rows, at)).collect();
        let mut columns = Self {
            kind: choices.kind,
            all,
            code_rivals: Vec::new(),
        };
        columns.assign_by_headings();
        columns.keep_names_of_one_person();
        match choices.kind {
            ListKind::Tickets => columns.assume_codes(),
            ListKind::Guests => columns.assume_guests(),
        }
        columns.assume_statuses(rows, choices);
        columns.apply(choices);
        if choices.kind == ListKind::Guests && width == 1 {
            columns.read_as_lines();
        }
        columns
    }

    /// The caller decides about reversals and other events as about statuses.
    fn assume_statuses(&mut self, rows: &[spreadsheets::Row<'_>], choices: &Choices) {
        let has_event_date = self.all.iter().any(Column::has_event_dates);
        let has_status = self.all.iter().any(|it| it.meaning.decides_validity());
        for (at, column) in self.all.iter_mut().enumerate() {
            // A bare `Time` can still tell the matinee from the evening.
            let is_order_date = has_event_date && column.mostly(has_date);
            let is_status = match column.meaning {
                Ignore => {
                    column.has_several_events(is_order_date)
                        || column.has_hidden_statuses(self.kind)
                        || column.is_unexplained()
                            && column.remark_test().is_none()
                            && (choices.lists_any(at, &column.sample) || !has_status && is_mostly_valid(rows, at))
                }
                _ => self.kind == ListKind::Tickets && column.has_reversals(),
            };
            if is_status {
                column.meaning = Status;
            }
        }
        // Without any other status, such a column may be the one that says who has paid or accepted.
        if !self
            .all
            .iter()
            .any(|it| it.meaning.decides_validity() && !it.terms.names_event())
        {
            for column in self.all.iter_mut().filter(|it| it.is_unknown_flag()) {
                column.meaning = Status;
            }
        }
    }

    /// The column that identifies a row: its code, or its guest.
    pub fn key(&self) -> Option<usize> {
        let keys: &[_] = match self.kind {
            ListKind::Tickets => &[Code],
            ListKind::Guests => &[Name, FirstName, LastName, Email],
        };
        keys.iter().find_map(|key| self.position(*key))
    }

    /// The columns in which single cells may say that their row is void.
    pub fn with_remarks(&self) -> Vec<(usize, RemarkTest)> {
        let columns = self.all.iter().enumerate();
        columns.filter_map(|(at, it)| Some((at, it.remark_test()?))).collect()
    }

    pub fn iter(&self) -> impl Iterator<Item = (usize, &Column)> {
        self.all.iter().enumerate()
    }

    pub fn get(&self, at: usize) -> &Column {
        &self.all[at]
    }

    pub fn position(&self, meaning: ColumnMeaning) -> Option<usize> {
        self.all.iter().position(|column| column.meaning == meaning)
    }

    fn assign_by_headings(&mut self) {
        let mut candidates = Vec::new();
        for (at, column) in self.all.iter().enumerate() {
            let possible = meanings(self.kind, &column.heading).into_iter();
            let fitting = possible.filter(|(meaning, rating)| self.fits(at, *meaning, *rating));
            candidates.extend(fitting.map(|(meaning, rating)| (at, meaning, rating)));
        }
        // Of two columns for the seat, one can have its whole description.
        let is_wordy = |at: usize, meaning| meaning == Seat && self.all[at].mostly(is_prose);
        // Beside `Name`, a `Guest name` that some rows lack is that of a companion.
        let has_names =
            self.kind == ListKind::Guests && self.all.iter().any(|it| it.terms.is(Term::Name, &[]) && !it.has_blanks);
        let is_companion = |at: usize, meaning| meaning == Name && has_names && self.all[at].has_blanks;
        candidates.sort_by_key(|&(at, meaning, rating)| {
            (
                meaning != Code,
                is_companion(at, meaning),
                Reverse(rating),
                is_wordy(at, meaning),
            )
        });
        for (at, meaning, rating) in candidates {
            match self.position(meaning).filter(|_| !meaning.decides_validity()) {
                None if self.all[at].meaning == Ignore => {
                    (self.all[at].meaning, self.all[at].rating) = (meaning, rating)
                }
                Some(best)
                    if meaning == Code
                        && self.all[best].rating == rating
                        && self.all[best].sample != self.all[at].sample =>
                {
                    self.code_rivals.extend(self.code_rivals.is_empty().then_some(best));
                    self.code_rivals.push(at);
                }
                _ => {}
            }
        }
        for at in &self.code_rivals {
            self.all[*at].meaning = Ignore;
        }
    }

    /// Whether the cells of a column agree with a meaning of its heading.
    fn fits(&self, at: usize, meaning: ColumnMeaning, rating: Rating) -> bool {
        let column = &self.all[at];
        // `State`, `Estado`, `Plaats` and `Localidad` are also parts of an address.
        let mut neighbours = self.all.iter().take(at + 2).skip(at.saturating_sub(1));
        let is_in_address = neighbours.any(|it| it.terms.has(Term::Address) && !it.terms.has(Term::Email));
        let is_count = |cell: &str| count(cell).is_some();
        match meaning {
            // `Payment due` can be a deadline.
            VoidIf => !column.terms.has(Term::Due) || !column.mostly(has_date),
            _ if column.sample.is_empty() => false,
            Code if rating == CODE_UNLIKELY => column.mostly(|cell| {
                (cell.len() >= UNLIKELY_CODE_BYTES_MIN || !is_digits(cell)) && has_digit(cell) && !cell.contains(' ')
            }),
            Code => !column.mostly(|cell| [".png", ".jpg", ".svg", ".pdf"].iter().any(|end| cell.ends_with(end))),
            // `OK` is also Oklahoma.
            Status if column.terms.is(Term::State, &[]) && is_in_address => {
                column.has_status(|key| key != "ok" && is_valid(key).is_some())
            }
            // Guests have statuses such as `Press`.
            Status if self.kind == ListKind::Guests => column.has_status(|key| of_value(Status, key).is_some()),
            // `Attending` can be a number of people.
            ValidIf if self.kind == ListKind::Guests && column.mostly(is_digits) => {
                !column.sample.iter().any(|cell| count(cell) > Some(1))
            }
            // `Paid` can be the price.
            ValidIf => {
                !column.terms.is(Term::Paid, &[])
                    || !column.has_amounts()
                    || column.has_status(|key| key != "0" && of_value(ValidIf, key) == Some(false))
            }
            Seat if is_in_address || rating == 1 => column.mostly(has_digit) && !column.mostly(is_internal_id),
            // `Type` can also tell paid tickets from free ones, or sales from cancellations.
            TicketType if column.has_status(|key| key == "paid" || is_sale(key) || is_cancellation(key)) => false,
            Seat | Row | Section | TicketType => !column.mostly(is_internal_id),
            Name => column.mostly(|cell| {
                cell.contains(char::is_alphabetic)
                    && (cell.contains(' ') || !cell.contains('@'))
                    && !is_internal_id(cell)
            }),
            Quantity => column.terms.is(Term::Quantity, &[]) || column.mostly(is_count),
            Companions => {
                column.mostly(|cell| is_count(cell) || is_name(cell) || yes_or_no(&status_key(cell)).is_some())
            }
            _ => true,
        }
    }

    /// The holder's first name must not be joined with the buyer's last name.
    fn keep_names_of_one_person(&mut self) {
        let is_part = Column::is_name_part;
        let is_buyer = |column: &Column| column.terms.has_any(&[Term::Buyer, Term::Order]);
        let has_holder = self.all.iter().any(|it| is_part(it) && !is_buyer(it));
        let best = self.all.iter().filter(|it| is_part(it)).map(|it| it.rating).max();
        let has_both = self.position(FirstName).and(self.position(LastName)).is_some();
        for column in self.all.iter_mut().filter(|it| is_part(it)) {
            let is_outranked = has_both && column.meaning == Name && Some(column.rating) < best;
            if has_holder && is_buyer(column) || is_outranked {
                column.meaning = Ignore;
            }
        }
    }

    /// A list with one column and no other heading than `Tickets` has codes.
    fn assume_codes(&mut self) {
        let mut filled = self.all.iter_mut().filter(|it| !it.sample.is_empty());
        if let (Some(only), None) = (filled.next(), filled.next())
            && (only.heading.is_empty() || only.terms.is(Term::Ticket, &[]))
            && !only.mostly(is_prose)
        {
            only.meaning = Code;
        }
    }

    /// Finds the columns that no heading names by their cells.
    fn assume_guests(&mut self) {
        self.assume(Email, |it| {
            it.mostly(|cell| cell.contains('@') && !cell.starts_with('@') && !cell.contains(' '))
        });
        if [Name, FirstName, LastName]
            .iter()
            .any(|part| self.position(*part).is_some())
        {
            return;
        }
        let has_names = |it: &Column| {
            let beside = [Term::Name, Term::Holder, Term::First, Term::Last];
            (it.heading.is_empty() || it.terms.is(Term::Unknown, &beside)) && it.mostly(is_name)
        };
        let Some(at) = self.assume(Name, has_names) else {
            return;
        };
        let has_single_words = self.all[at].mostly(|cell| !cell.contains(' '));
        if has_single_words && self.all.get(at + 1).is_some_and(has_names) {
            // Under headings, single words before full names are more often companies than first names.
            let next = &self.all[at + 1];
            let has_full_names = !next.heading.is_empty() && next.sample.iter().all(|cell| cell.contains(' '));
            (self.all[at].meaning, self.all[at + 1].meaning) = if has_full_names {
                (Ignore, Name)
            } else {
                (FirstName, LastName)
            };
        }
        // Numbers before the names are running numbers.
        let has_counts =
            |it: &&mut Column| it.heading.is_empty() && it.mostly(|cell| cell.len() == 1 && is_digits(cell));
        if let Some(column) = self.all[at..].iter_mut().find(has_counts) {
            column.meaning = Quantity;
        }
    }

    fn assume(&mut self, meaning: ColumnMeaning, test: impl Fn(&Column) -> bool) -> Option<usize> {
        let unused = || self.all.iter().position(|it| it.meaning == Ignore && test(it));
        let at = self.position(meaning).or_else(unused)?;
        self.all[at].meaning = meaning;
        Some(at)
    }

    /// Makes the only column that of the names, whose cells also have addresses and quantities.
    fn read_as_lines(&mut self) {
        for column in self.all.iter_mut().filter(|it| !it.is_chosen) {
            (column.meaning, column.rating) = (Name, 1);
        }
    }

    fn apply(&mut self, choices: &Choices) {
        let taken: BTreeSet<_> = choices.columns.values().filter(|it| !it.decides_validity()).collect();
        for (at, column) in self.all.iter_mut().enumerate() {
            match choices.columns.get(&at) {
                Some(meaning) => (column.meaning, column.is_chosen) = (*meaning, true),
                None if taken.contains(&column.meaning) => column.meaning = Ignore,
                None => {}
            }
        }
    }

    pub fn views(&self) -> Vec<PreviewColumn> {
        self.all.iter().map(Column::view).collect()
    }

    /// Returns a note if the column of the codes or names is an assumption.
    ///
    /// # Errors
    /// That column is missing, or a meaning was chosen twice.
    pub fn check(&self, views: &[PreviewColumn]) -> Result<Option<ListFinding>, Fault> {
        let titles = |columns: &[usize]| {
            let titles = columns.iter().map(|at| title(*at, &views[*at]));
            titles.collect::<Vec<_>>().join(", ")
        };
        for (at, column) in self.all.iter().enumerate() {
            let is_single = column.meaning != Ignore && !column.meaning.decides_validity();
            if let Some(first) = self.position(column.meaning).filter(|first| is_single && *first < at) {
                return Err(fault(FindingCode::MeaningRepeated, titles(&[first, at])));
            }
        }
        let (certain, assumed) = match self.kind {
            ListKind::Tickets => (CODE_CERTAIN, FindingCode::CodeAssumed),
            ListKind::Guests => (1, FindingCode::NameAssumed),
        };
        match self.key() {
            Some(at) if self.all[at].is_chosen || self.all[at].rating >= certain => Ok(None),
            Some(at) => Ok(Some(finding(assumed, titles(&[at])))),
            None if self.kind == ListKind::Guests => Err(fault(FindingCode::NameMissing, "")),
            None if self.code_rivals.is_empty() => {
                let first = views.iter().filter_map(|it| {
                    Some(&it.heading)
                        .filter(|text| !text.is_empty())
                        .or(it.examples.first())
                });
                Err(fault(
                    FindingCode::CodeMissing,
                    first.cloned().collect::<Vec<_>>().join(", "),
                ))
            }
            None => Err(fault(FindingCode::CodeAmbiguous, titles(&self.code_rivals))),
        }
    }
}
