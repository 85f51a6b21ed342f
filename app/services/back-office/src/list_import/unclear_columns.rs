//! Columns whose cells suggest another meaning than their heading gives them. The caller answers by choosing a meaning.
//!
//! The cells raise a question, and a known heading can only spare it. So a list in an unknown language gets more
//! questions, and no more mistakes.

use std::collections::{BTreeMap, BTreeSet};

use api_types::batches::TICKETS_PER_GUEST_MAX;
use api_types::imports::ColumnMeaning::*;
use api_types::imports::FindingCode;
use charts::formats::words;
use spreadsheets::Row;

use super::choices::ListKind;
use super::column::Column;
use super::columns::{Columns, title};
use super::content::{count, has_digit, is_listed, tidy};
use super::dates::{event_key, is_timestamp};
use super::doubts::{Doubt, Inquiry};
use super::findings::{Fault, NAMED_MAX, finding};
use super::headings::{CODE_CERTAIN, names_guests};
use super::shape::{are_alike, few_groups, is_full_name, most};
use super::status_words::{exact_key, has_negation, status_key, yes_or_no};
use super::terms::{Term, names_detail};
use super::titles::names_group;
use super::validity::{Record, valid_rows};

/// Shorter values are running numbers rather than ticket codes.
pub const CODE_BYTES_MIN: usize = 6;

/// An average order has no more tickets.
const ORDER_ROWS_MAX: usize = 3;

/// The words of notes that say where a guest sits, or what the guest needs.
const HARMLESS_NOTE_WORDS: &str = "aisle front back row seat seats wheelchair vip press vegetarian vegan gang gangplatz reihe platz \
    rollstuhl presse vegetarisch";

/// The valid rows of a list.
struct Rows<'a> {
    columns: &'a Columns,
    rows: Vec<Row<'a>>,
}

/// A question's code, and whether it is a fault.
type Unclear = (FindingCode, bool);

pub fn ask(inquiry: &mut Inquiry<'_>, columns: &Columns, records: &mut [Record<'_>]) -> Result<(), Fault> {
    ask_about_ticket_types(inquiry, columns, records)?;
    ask_about_products(inquiry, columns, records)?;
    ask_about_notes(inquiry, columns, records)?;
    let list = Rows {
        columns,
        rows: valid_rows(records).collect(),
    };
    for (at, column) in columns.iter().filter(|(_, it)| !it.is_chosen && !it.sample.is_empty()) {
        let view = &mut inquiry.preview.columns[at];
        let unclear = match (column.meaning, inquiry.choices.kind) {
            (Code, _) => (list.has_other_codes(column) || list.has_further_codes(at, column))
                .then_some((FindingCode::CodeUnclear, false)),
            (Name, ListKind::Guests) => list
                .has_other_names(column)
                .then_some((FindingCode::NameAssumed, false)),
            // The rows of a merged number may share its tickets.
            (Quantity | Companions, ListKind::Guests) if list.rows.iter().any(|row| row.is_merged(at)) => {
                Some((FindingCode::QuantityUnclear, true))
            }
            (Quantity, ListKind::Guests) => list.may_leave_out_guest(at, column),
            (Quantity, ListKind::Tickets) => list
                .has_several_per_code(at)
                .then_some((FindingCode::QuantityUnclear, false)),
            (Ignore, _) if !view.statuses.is_empty() => None,
            (Ignore, ListKind::Guests) => list.may_add_guests(at, column).or_else(|| list.divides(at, column)),
            (Ignore, ListKind::Tickets) => list
                .may_admit_several(at, column)
                .or_else(|| list.marks_some(at, column))
                .or_else(|| list.divides(at, column)),
            _ => None,
        };
        let Some((code, is_blocking)) = unclear else {
            continue;
        };
        view.is_unclear = true;
        if code == FindingCode::ColumnUnclear {
            // Any group can be the void one, unless the column marks only a few exceptions.
            let is_empty = |row: &Row<'_>| row.text(at).is_empty();
            let has_exceptions = most(&list.rows, is_empty);
            let rows = list.rows.iter();
            let rows = rows.filter(|row| !has_exceptions || !is_empty(row));
            inquiry.doubtful.extend(rows.map(|row| row.line));
        }
        let finding = finding(code, title(at, view));
        if is_blocking && inquiry.preview.faults.len() < NAMED_MAX {
            inquiry.preview.faults.push(finding)
        } else {
            inquiry.preview.questions.push(finding);
        }
    }
    Ok(())
}

/// As with `Friday pass` and `Saturday pass`.
fn ask_about_ticket_types(
    inquiry: &mut Inquiry<'_>,
    columns: &Columns,
    records: &mut [Record<'_>],
) -> Result<(), Fault> {
    let listed = |at: &usize| inquiry.preview.columns[*at].statuses.is_empty();
    let Some(at) = columns.position(TicketType).filter(listed) else {
        return Ok(());
    };
    let types = columns.get(at).sample.iter();
    let dated: BTreeMap<_, _> = types.filter_map(|text| Some((text, event_key(text)?))).collect();
    if dated.values().collect::<BTreeSet<_>>().len() < 2 {
        return Ok(());
    }
    inquiry.ask(records, |(row, _)| {
        let text = tidy(row.text(at));
        let doubt = dated
            .contains_key(&text)
            .then(|| Doubt::new(FindingCode::TypeUnclear, at, &text))?;
        Some(doubt.blocking_if(false).among(dated.len(), "types"))
    })
}

/// Products are taken for ticket types if another column names the event, or if no two have the same price.
fn ask_about_products(inquiry: &mut Inquiry<'_>, columns: &Columns, records: &mut [Record<'_>]) -> Result<(), Fault> {
    let find = |test: fn(&Column) -> bool| columns.iter().position(|(_, it)| test(it));
    let is_open = |at: &usize| inquiry.preview.columns[*at].statuses.is_empty();
    let Some(at) = find(Column::has_products).filter(is_open) else {
        return Ok(());
    };
    let has_event = find(|it| it.terms.has(Term::Event) && it.terms.names_event()).is_some();
    let has_own_prices = find(Column::is_price).is_some_and(|price| {
        let mut products = BTreeMap::new();
        valid_rows(records).all(|row| *products.entry(row.text(price)).or_insert(row.text(at)) == row.text(at))
    });
    let products = few_groups(valid_rows(records), at).filter(|_| !has_event && !has_own_prices);
    let Some(products) = products else {
        return Ok(());
    };
    inquiry.ask(records, |(row, _)| {
        let text = tidy(row.text(at));
        let doubt = (!text.is_empty()).then(|| Doubt::new(FindingCode::TypeUnclear, at, &text))?;
        Some(doubt.blocking_if(false).among(products.len(), "types"))
    })
}

/// A note with a negation may be a cancellation. So may one that several tickets share, and any note of a guest, unless
/// it is known.
fn ask_about_notes(inquiry: &mut Inquiry<'_>, columns: &Columns, records: &mut [Record<'_>]) -> Result<(), Fault> {
    for (at, _) in columns.iter().filter(|(_, it)| it.has_notes()) {
        let groups = few_groups(valid_rows(records), at).filter(|_| inquiry.choices.kind == ListKind::Tickets);
        let recurs = |note: &&str| valid_rows(records).filter(|row| row.text(at) == *note).nth(1).is_some();
        let shared = groups.into_iter().flatten().filter(recurs).map(tidy);
        let shared = shared.filter(|note| !note.is_empty() && !names_detail(note));
        let is_of_guests = inquiry.choices.kind == ListKind::Guests;
        let sample = columns.get(at).sample.iter();
        let unclear = sample.filter(|note| has_negation(note) || is_of_guests && !is_harmless(note));
        let mut notes: BTreeSet<String> = shared.chain(unclear.cloned()).collect();
        let listed = &inquiry.preview.columns[at].statuses;
        notes.retain(|note| listed.iter().all(|status| status.value != exact_key(note)));
        if notes.is_empty() {
            continue;
        }
        inquiry.ask(records, |(row, _)| {
            let doubt = Doubt::new(FindingCode::StatusUnknown, at, notes.get(&tidy(row.text(at)))?);
            Some(doubt.blocking_if(false).among(notes.len(), "notes"))
        })?;
    }
    Ok(())
}

fn is_harmless(note: &str) -> bool {
    let is_known = |word: &String| has_digit(word) || is_listed(HARMLESS_NOTE_WORDS, word);
    let words = words(note);
    matches!(note, "-" | "–") || !words.is_empty() && words.iter().all(is_known)
}

fn small_count(cell: &str) -> Option<u32> {
    count(cell).filter(|it| *it as usize <= TICKETS_PER_GUEST_MAX)
}

impl Rows<'_> {
    fn cells(&self, at: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.text(at))
    }

    /// An unused column with a few values can tell dates apart, or mark cancellations.
    fn divides(&self, at: usize, column: &Column) -> Option<Unclear> {
        let has = |test: fn(&Column) -> bool| self.columns.iter().any(|(_, it)| test(it));
        let is_in_address = column.terms.has(Term::State) && has(|it| it.terms.has(Term::Address));
        // A guest's title is `Dr`, and `Invited by` names a colleague.
        let is_personal = self.columns.position(Code).is_none() && column.terms.has_any(&[Term::Label, Term::Reason]);
        if !column.is_unexplained()
            || column.mostly(|cell| is_timestamp(cell) || names_group(cell))
            || is_in_address
            || is_personal
        {
            return None;
        }
        let values = few_groups(self.rows.iter().copied(), at)?;
        let distinct: BTreeSet<String> = values.iter().map(|it| tidy(it).to_lowercase()).collect();
        let is_implied = [Section, TicketType].into_iter().any(|it| {
            self.columns
                .position(it)
                .is_some_and(|other| self.follows_from(at, other))
        });
        // A question of the event's order form.
        let is_from_form =
            column.heading.ends_with('?') && has(|it| it.terms.has(Term::Event) && it.terms.names_event());
        // Beside the event's date, it can only be a status, of which most tickets have the same.
        let is_skewed = || {
            values
                .iter()
                .any(|value| most(&self.rows, |row| row.text(at) == *value))
        };
        let is_harmless = (has(Column::has_event_dates) || is_from_form)
            && !column
                .terms
                .has_any(&[Term::Event, Term::Void, Term::Doubtful, Term::Status])
            && (has(|it| it.meaning == Status && it.rating > 0) || values.len() > 2 && !is_skewed());
        // In a short list, the numbers of orders make a few groups as well.
        let has_orders = values.len() > ORDER_ROWS_MAX
            && self.rows.len() <= values.len() * ORDER_ROWS_MAX
            && !column.terms.has(Term::Event)
            && values
                .iter()
                .all(|it| it.chars().all(char::is_alphanumeric) && it.matches(char::is_numeric).count() > 3);
        (distinct.len() > 1 && !is_implied && !is_harmless && !has_orders)
            .then_some((FindingCode::ColumnUnclear, false))
    }

    /// A column that most rows leave empty divides them as well, however different its dates, amounts or remarks are.
    fn marks_some(&self, at: usize, column: &Column) -> Option<Unclear> {
        let mut others = self.columns.iter();
        let is_unclear = column.terms.is_unknown()
            && !names_detail(&column.heading)
            && !others.any(|(_, it)| it.meaning.decides_validity() && !it.lists_events())
            && most(&self.rows, |row| row.text(at).is_empty())
            && self.cells(at).any(|cell| !tidy(cell).is_empty())
            && !column.mostly(|cell| cell.contains('@'));
        is_unclear.then_some((FindingCode::ColumnUnclear, false))
    }

    /// Whether each value of `other` has one value in the column, as each section has one entrance, and not by chance.
    fn follows_from(&self, at: usize, other: usize) -> bool {
        let mut values = BTreeMap::new();
        let mut pairs = self.cells(other).zip(self.cells(at));
        pairs.all(|(key, value)| *values.entry(key).or_insert(value) == value) && values.len() * 3 <= self.rows.len()
    }

    /// Whether the codes were assumed, and an unused column could have them as well.
    fn has_other_codes(&self, codes: &Column) -> bool {
        let has_codes = |(at, it): (usize, &Column)| {
            let is_code = |cell: &str| cell.len() >= CODE_BYTES_MIN && !cell.contains([' ', '@', '.', ':', '/', '+']);
            let mut seen = BTreeSet::new();
            it.meaning == Ignore
                && !it.is_chosen
                && it.sample != codes.sample
                && it.sample.len() > 1
                && it.mostly(has_digit)
                && (it.is_unexplained() || it.terms.has_any(&[Term::CheckIn, Term::Barcode]))
                && self.cells(at).all(|cell| is_code(cell) && seen.insert(cell))
        };
        codes.rating < CODE_CERTAIN && self.columns.iter().any(has_codes)
    }

    /// As with `Barcode 2` beside `Barcode`: an unused column has the heading of the codes in its own, and other codes
    /// of their form.
    fn has_further_codes(&self, at: usize, codes: &Column) -> bool {
        let heading = words(&codes.heading);
        self.columns.iter().any(|(other, it)| {
            let is_further = |(code, cell): (&str, &str)| code != cell && are_alike(code, cell);
            it.meaning == Ignore
                && !it.is_chosen
                && !it.is_detail()
                && (it.sample.len() > 1 || it.has_blanks)
                && heading.iter().all(|word| words(&it.heading).contains(word))
                && codes.rating >= CODE_CERTAIN
                && !it.terms.has(Term::Id)
                && self.cells(at).zip(self.cells(other)).any(is_further)
        })
    }

    /// Whether the names were assumed under an unknown heading, and an unused column could have them as well.
    fn has_other_names(&self, names: &Column) -> bool {
        let has_names = |(_, it): (usize, &Column)| {
            it.meaning == Ignore && !it.is_chosen && it.is_unexplained() && it.mostly(is_full_name)
        };
        names.rating == 0 && !names.heading.is_empty() && self.columns.iter().any(has_names)
    }

    /// A quantity that is empty or 0 for an attending guest may count only companions.
    fn may_leave_out_guest(&self, at: usize, column: &Column) -> Option<Unclear> {
        let has = |number: u32| self.cells(at).any(|cell| count(cell) == Some(number));
        let has_blanks = self.cells(at).any(|cell| tidy(cell).is_empty());
        let has_replies = self
            .columns
            .iter()
            .any(|(_, it)| it.meaning.decides_validity() && it.terms.has(Term::Reply));
        let is_contradictory = if names_guests(&column.heading) {
            has_blanks || has(0)
        } else {
            has_replies && !column.terms.has(Term::Ticket) && (has(0) || has_blanks && has(1))
        };
        let is_unclear = is_contradictory
            && self.columns.position(Companions).is_none()
            && !column.sample.iter().all(|cell| cell.starts_with('+'));
        is_unclear.then_some((FindingCode::QuantityUnclear, true))
    }

    /// Whether a quantity above 1 is not just the size of an order that has a row for each ticket.
    fn has_several_per_code(&self, at: usize) -> bool {
        let size = |row: &Row<'_>| count(row.text(at)).unwrap_or(1) as usize;
        let has_orders = |(other, _): (usize, &Column)| {
            let mut orders = self
                .rows
                .chunk_by(|one, next| one.text(other) == next.text(other) && size(one) == size(next));
            other != at
                && orders
                    .all(|rows| size(&rows[0]) == 1 || size(&rows[0]) == rows.len() && !rows[0].text(other).is_empty())
        };
        self.rows.iter().any(|row| size(row) > 1) && !self.columns.iter().any(has_orders)
    }

    /// An unused column of a ticket list with small numbers, which are mostly 1 or 2.
    fn may_admit_several(&self, at: usize, column: &Column) -> Option<Unclear> {
        let counts: Option<Vec<u32>> = self.cells(at).map(small_count).collect();
        let counts = counts.filter(|it| most(it, |count| matches!(count, 1 | 2)))?;
        // The size of an order is repeated in the row of each of its tickets.
        let mut orders = counts.chunk_by(u32::eq);
        let has_groups = orders.any(|rows| !rows.len().is_multiple_of(rows[0].max(1) as usize));
        let is_unclear = has_groups
            && (column.is_unexplained() || column.terms.has(Term::Holder))
            && !column.terms.has_any(&[Term::Number, Term::Id, Term::Code, Term::Event])
            && self.columns.position(Quantity).is_none();
        is_unclear.then_some((FindingCode::QuantityUnclear, false))
    }

    /// An unused column with small numbers, or with further people.
    fn may_add_guests(&self, at: usize, column: &Column) -> Option<Unclear> {
        let key = self.columns.key()?;
        let is_person = |it: &Column| {
            it.terms.has_any(&[Term::Holder, Term::Companion]) || it.terms.is(Term::Name, &[Term::Number])
        };
        if self.rows.len() < 2 || column.is_detail() {
            return None;
        }
        let has_blanks = self.cells(at).any(str::is_empty);
        let is_counted = self
            .columns
            .iter()
            .any(|(_, it)| matches!(it.meaning, Quantity | Companions));
        let is_count = |cell: &str| small_count(cell).is_some();
        let is_blocking = if most(&column.sample, |cell| is_count(cell)) {
            let is_label = [Term::Number, Term::Id]
                .iter()
                .any(|it| column.terms.is(*it, &[Term::Holder, Term::Ticket]));
            // Running numbers have gaps where rows are void, and the numbers of tables repeat.
            let numbers = || self.cells(at).map(count);
            let is_running = self.rows.len() > if at < key { 2 } else { 3 }
                && numbers().is_sorted_by(|one, next| one.is_some() && one < next)
                || at < key && column.heading.is_empty() && numbers().is_sorted();
            let is_one = self.cells(at).all(|cell| cell == "1");
            if is_label || is_running || is_one {
                return None;
            }
            !is_counted && column.sample.iter().all(|cell| is_count(cell))
        } else if !column.heading.is_empty() && column.heading == self.columns.get(key).heading {
            self.names_others(at, key).then_some(true)?
        } else if is_counted {
            return None;
        } else if is_person(column) && column.mostly(|cell| yes_or_no(&status_key(cell)).is_some()) {
            true
        } else if !self.names_others(at, key) {
            return None;
        } else if column.mostly(is_full_name) && (is_person(column) || column.heading.is_empty()) {
            is_person(column) && has_blanks
        } else if (is_person(column) || column.is_unexplained()) && self.has_people(at, column, key) {
            false
        } else {
            return None;
        };
        Some((FindingCode::QuantityUnclear, is_blocking))
    }

    /// Whether the cells look like companions: only some guests have one, or each has a different full name.
    fn has_people(&self, at: usize, column: &Column, key: usize) -> bool {
        let filled = self.cells(at).filter(|cell| !cell.is_empty()).count();
        let is_word = |cell: &String| {
            cell.starts_with(char::is_uppercase)
                && cell.contains(char::is_lowercase)
                && cell.chars().all(|it| it.is_alphabetic() || it == '-')
        };
        let is_distinct = column.sample.len() >= filled && self.columns.get(key).rating > 0;
        let are_names = column.sample.iter().all(|cell| is_full_name(cell) || is_word(cell));
        if filled < self.rows.len() {
            column.mostly(is_full_name) || is_distinct && are_names
        } else {
            is_distinct && column.sample.iter().all(|cell| is_full_name(cell))
        }
    }

    /// Whether the names in a column are not those of the guests again.
    fn names_others(&self, at: usize, key: usize) -> bool {
        let mut pairs = self.cells(at).zip(self.cells(key));
        pairs.any(|(other, own)| !other.is_empty() && !other.contains(own))
    }
}
