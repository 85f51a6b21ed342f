//! Detection of a list's header, and of its titles and totals.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use api_types::imports::{ColumnMeaning, FindingCode, ListFinding};
use charts::formats::is_total;
use spreadsheets::{Row, Sheet};

use super::choices::{Choices, ListKind};
use super::content::{has_digit, is_digits, is_internal_id, is_prose};
use super::findings::{Fault, fault, listing};
use super::headings::{CODE_UNLIKELY, meanings};
use super::shape::{have_alike_cells, is_full_name, most};
use super::terms::{Term, Terms};
use super::titles::is_guest_heading;

pub const COLUMNS_MAX: usize = 500;
/// Rows above a list without a clear header that can be taken for its title.
const TITLE_ROWS_MAX: usize = 3;
/// The rating of a heading such as `Guest`, which can also be a name in the list.
pub const VAGUE: usize = 2;
const TOTAL_BYTES_MAX: usize = 20;

/// Whether a row has one filled cell, as titles and subheadings do.
pub fn is_lone(row: Row<'_>) -> bool {
    row.filled().len() == 1
}

/// Evidence that a row is a header, in the order of its weight.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct HeaderRating {
    /// A heading names the codes of tickets, or the guests.
    pub has_key: bool,
    /// Number of different meanings.
    pub meanings: usize,
    pub sum: usize,
}

impl HeaderRating {
    /// Whether each cell of the rated row has a meaning of its own.
    fn is_full(self, row: Row<'_>) -> bool {
        self.meanings == row.filled().len()
    }
}

pub fn rate_header<'a>(kind: ListKind, cells: impl Iterator<Item = &'a str>) -> HeaderRating {
    use ColumnMeaning::*;
    let (mut found, mut has_number) = (BTreeMap::new(), false);
    for cell in cells.take(COLUMNS_MAX) {
        if cell.contains('@') && !cell.contains(' ') {
            return HeaderRating::default();
        }
        has_number |= is_digits(cell);
        // `Paid` and `Cancelled` are values as often as headings.
        let first = meanings(kind, cell)
            .into_iter()
            .find(|(it, _)| !matches!(it, VoidIf | ValidIf));
        if let Some((meaning, rating)) = first {
            let best = found.entry(meaning).or_insert(rating);
            *best = rating.max(*best);
        }
    }
    let has_key = match kind {
        ListKind::Tickets => found.get(&Code).is_some_and(|rating| *rating > CODE_UNLIKELY),
        ListKind::Guests => [Name, FirstName, LastName, Email]
            .iter()
            .any(|it| found.contains_key(it)),
    };
    if has_number && found.len() < 2 {
        HeaderRating::default()
    } else {
        HeaderRating {
            has_key,
            meanings: found.len(),
            sum: found.into_values().map(usize::from).sum(),
        }
    }
}

/// The best row with known headings.
pub fn known_header<'a>(sheet: &'a Sheet, choices: &Choices) -> Option<(Row<'a>, HeaderRating)> {
    let rated = sheet.head().enumerate().filter_map(|(at, row)| {
        let rating = rate_header(choices.kind, row.filled());
        let is_wider = |above: Row<'_>| above.filled().count() < row.filled().count();
        // A single word further down can be a guest or a value.
        let is_on_top = match choices.kind {
            ListKind::Tickets if rating.has_key => true,
            _ if choices.is_typed => at == 0 && rating.has_key && rating.sum > VAGUE,
            _ => sheet.head().take(at).all(is_wider) || rating.sum > VAGUE && rating.has_key,
        };
        let has_headings = rating.meanings > 1 || rating.meanings == 1 && is_on_top;
        (has_headings && !is_like_rows(sheet, at, choices.kind)).then_some((row, rating))
    });
    rated.max_by_key(|(row, rating)| (row.filled().count() > 1, *rating, Reverse(row.line)))
}

/// Whether a row is one of the list, although some of its words are headings: `R-803, Urs Bär, Block A`.
fn is_like_rows(sheet: &Sheet, at: usize, kind: ListKind) -> bool {
    let head: Vec<Row<'_>> = sheet.head().collect();
    let (above, row, below) = (&head[..at], head[at], &head[at + 1..]);
    let is_known = |cell: &&str| !has_digit(cell) && !Terms::of(cell).has(Term::Unknown);
    let cells: Vec<&str> = row.filled().take(COLUMNS_MAX).collect();
    let has_key = rate_header(kind, cells.iter().copied().filter(is_known)).has_key;
    let is_plain = most(&cells, is_known) || has_key && kind == ListKind::Tickets;
    let mut neighbours = above.last().into_iter().chain(below.first());
    let is_alike = neighbours.any(|other| have_alike_cells(row, *other));
    let has_peer = above.iter().any(|other| other.filled().len() >= row.filled().len());
    // A value such as `Guest` recurs in its column, in rows that are no copies of this one.
    let recurs = || {
        let mut others = head.iter().filter(|other| !other.filled().eq(row.filled()));
        let is_same = |(one, other): (&str, &str)| !one.is_empty() && one == other;
        others.any(|other| {
            row.cells().zip(other.cells()).any(is_same) && !rate_header(kind, other.filled()).is_full(*other)
        })
    };
    if has_peer {
        !is_plain && (is_alike || !has_key) || !is_lone(row) && recurs()
    } else {
        is_alike && !is_plain && !has_key
    }
}

pub struct Layout<'a> {
    pub header: Option<Row<'a>>,
    pub rows: Vec<Row<'a>>,
    /// Lines with titles and totals.
    pub skipped: Vec<u64>,
}

impl<'a> Layout<'a> {
    pub fn of(sheet: &'a Sheet, choices: &Choices) -> Result<Self, Fault> {
        let header = match choices.header_line {
            Some(0) => None,
            Some(line) => {
                let row = sheet.rows().find(|row| row.line == line);
                Some(row.ok_or_else(|| fault(FindingCode::HeaderUnknown, line))?)
            }
            None => known_header(sheet, choices)
                .map(|(row, _)| row)
                .or_else(|| unknown_header(sheet, choices.kind)),
        };
        let titles = match header {
            Some(header) => sheet.rows().take_while(|row| row.line < header.line).count(),
            None if choices.header_line.is_some() => 0,
            None => title_rows(sheet, choices),
        };
        let (totals, rows): (Vec<_>, Vec<_>) = match header {
            Some(header) => header.body().partition(is_total_row),
            None => sheet.rows().skip(titles).partition(is_total_row),
        };
        let skipped = sheet.rows().take(titles).chain(totals).map(|row| row.line).collect();
        Ok(Self { header, rows, skipped })
    }

    /// A fault if lines above the detected header look like the rows below it.
    pub fn check_titles(&self, sheet: &Sheet, choices: &Choices) -> Option<ListFinding> {
        let header = self.header.filter(|_| choices.header_line.is_none())?;
        let first = *self.rows.first()?;
        let is_peer = |row: &Row<'_>| {
            let label = row.filled().next().unwrap_or_default();
            row.filled().len() >= header.filled().len().min(first.filled().len())
                && !label.ends_with(':')
                && (has_digit(label) || Terms::of(label).has(Term::Unknown))
        };
        let peers = sheet.rows().take_while(|row| row.line < header.line).filter(is_peer);
        let is_alike = |row: &Row<'_>| {
            let mut pairs = row.cells().zip(first.cells());
            have_alike_cells(*row, first)
                && pairs.all(|(one, other)| one.is_empty() || other.is_empty() || has_digit(one) == has_digit(other))
        };
        let is_guest =
            |row: &Row<'_>| choices.kind == ListKind::Guests && row.filled().next().is_some_and(is_full_name);
        let has_guests = peers.clone().filter(is_guest).count() >= TITLE_ROWS_MAX;
        let rows = peers.filter(|row| is_alike(row) || has_guests && is_guest(row));
        listing(FindingCode::HeaderUnclear, rows.map(|row| row.line))
    }
}

/// The first full row, if it has words where the next one has a code or an email address.
fn unknown_header(sheet: &Sheet, kind: ListKind) -> Option<Row<'_>> {
    let widest = sheet.head().map(|row| row.filled().count()).max()?;
    let mut rows = sheet.head().skip_while(|row| row.filled().count() < widest);
    let (first, next) = (rows.next()?, rows.next()?);
    let is_value = |cell: &str| cell.contains('@') || has_digit(cell);
    let is_heading = |(above, cell): (&str, &str)| !above.is_empty() && is_value(cell);
    let is_table = match kind {
        // The codes of orders must not pass for a list of codes under a title.
        ListKind::Tickets => {
            widest > 1
                || first
                    .filled()
                    .any(|it| Terms::of(it).has_any(&[Term::Order, Term::Email]))
        }
        ListKind::Guests => widest > 1 && sheet.head().take_while(|row| row.line < first.line).all(is_lone),
    };
    (is_table && !first.filled().any(is_value) && first.cells().zip(next.cells()).any(is_heading)).then_some(first)
}

/// Number of the rows above a list without a header.
fn title_rows(sheet: &Sheet, choices: &Choices) -> usize {
    let head: Vec<Row<'_>> = sheet.head().collect();
    let has_digits = head.iter().skip(1).all(|row| row.filled().any(has_digit));
    let gaps: Vec<usize> = (1..head.len())
        .filter(|at| head[*at].line > head[at - 1].line + 1)
        .collect();
    let is_title = |(at, row): &(usize, &Row<'_>)| {
        let text = row.filled().next().unwrap_or_default();
        let ends_title = |gap: usize| gap == 1 || gap <= TITLE_ROWS_MAX && head[gap].filled().count() > 1;
        let is_set_apart = matches!(gaps[..], [gap] if *at < gap && ends_title(gap));
        let is_heading = match choices.kind {
            ListKind::Tickets => {
                is_prose(text)
                    || head.len() > 1 && has_digits && !has_digit(text) && text.len() != head[1].text(0).len()
            }
            ListKind::Guests => is_guest_heading(text) || is_set_apart && !choices.is_typed,
        };
        is_heading && is_lone(**row) && !text.contains('@')
    };
    head.iter().enumerate().take_while(is_title).count()
}

/// `Total, 3` is one; the guest `Suma Rao` and the code `SUM-17` are not.
pub fn is_total_row(row: &Row<'_>) -> bool {
    let mut cells = row.own();
    let first = cells.next().unwrap_or_default();
    let (word, rest) = first.split_once(' ').unwrap_or((first, ""));
    let is_figure = |cell: &str| !cell.starts_with(char::is_alphabetic) && !is_internal_id(cell);
    word.len() <= TOTAL_BYTES_MAX
        && !has_digit(word)
        && cells.all(is_figure)
        && is_total(word)
        && (is_figure(rest) || !Terms::of(rest).has(Term::Unknown))
}
