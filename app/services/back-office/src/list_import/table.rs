//! The steps that ticket lists and guest lists share, from a file to rows whose cells have meanings.

use std::collections::{BTreeMap, BTreeSet};

use api_types::imports::{ColumnMeaning, FindingCode, ListFinding, ListPreview};
use ledger::limits::IMPORTED_PER_EVENT_MAX;
use spreadsheets::{Row, Sheet, at_most, check_grid};

use super::choices::{Choices, ListKind};
use super::columns::{Columns, title};
use super::content::tidy;
use super::doubts::Inquiry;
use super::findings::{Fault, NAMED_MAX, fault, listing, on_line, unreadable};
use super::layout::{COLUMNS_MAX, Layout};
use super::outline::Outline;
use super::questions;
use super::source::open;
use super::terms::Terms;
use super::titles::{announces_more, is_ticket, remove_rows_without_code, skip_guest_headings};
use super::validity::{self, Record, Verdict};

/// Lines of a guest list, including those that get no ticket.
const GUEST_LINES_MAX: usize = 10_000;
/// Lines of a ticket list, including subheadings and repeated ones.
const TICKET_LINES_MAX: usize = 2 * IMPORTED_PER_EVENT_MAX;

pub struct Table<'a> {
    pub header: Option<Row<'a>>,
    pub preview: &'a mut ListPreview,
    pub choices: &'a Choices,
    /// Programs write JSON, so its structure raises no questions.
    pub is_json: bool,
    /// The columns with notes.
    pub notes: Vec<usize>,
    pub outline: Outline<'a>,
    /// The lines under an open question.
    pub doubtful: BTreeSet<u64>,
    positions: BTreeMap<ColumnMeaning, usize>,
}

/// Reads a file, and lets `convert` make items of its rows. There is either an item or a fault, never both.
pub fn read<T>(
    file: &[u8],
    choices: &Choices,
    convert: fn(&mut Table<'_>, &[Record<'_>]) -> Result<Vec<T>, Fault>,
) -> (Vec<T>, ListPreview) {
    let mut preview = ListPreview::default();
    let items = open(file, choices, &mut preview).and_then(|(sheet, is_json)| {
        let (mut table, records) = Table::of(&sheet, is_json, choices, &mut preview)?;
        convert(&mut table, &records)
    });
    match items {
        Err(fault) => preview.faults.push(*fault),
        Ok(_) if !preview.faults.is_empty() => {}
        Ok(items) if items.is_empty() => preview.faults.push(*fault(FindingCode::Empty, "")),
        Ok(items) => return (items, preview),
    }
    (Vec::new(), preview)
}

/// Number of the columns with content, checked before each is walked.
pub fn width(layout: &Layout<'_>, choices: &Choices) -> Result<usize, Fault> {
    let rows = || layout.rows.iter().chain(&layout.header);
    let last = rows()
        .filter_map(|row| (0..row.width).rfind(|at| !row.text(*at).is_empty()))
        .max();
    let width = last.map_or(0, |last| last + 1);
    at_most("columns", width, COLUMNS_MAX).map_err(unreadable)?;
    check_grid(width * layout.rows.len(), rows().map(|row| row.width).sum()).map_err(unreadable)?;
    match choices.columns.keys().find(|at| **at >= width) {
        _ if layout.rows.is_empty() => Err(fault(FindingCode::Empty, "")),
        Some(at) => Err(fault(FindingCode::ColumnUnknown, at + 1)),
        None => Ok(width),
    }
}

/// Leaves only tickets or guests in the layout's rows. Returns those that lack their code or name.
fn remove_titles<'a>(
    layout: &mut Layout<'a>,
    columns: &Columns,
    is_json: bool,
    preview: &mut ListPreview,
) -> Vec<Row<'a>> {
    // A header with two tiers has the key's heading in a merged cell.
    if let Some((header, key)) = layout.header.zip(columns.key()) {
        let is_tier = |row: &Row<'_>| row.is_merged(key) && row.text(key) == header.text(key);
        layout.rows.retain(|row| !is_tier(row));
    }
    let Some(code) = columns.position(ColumnMeaning::Code) else {
        return columns
            .key()
            .map_or(Vec::new(), |_| skip_guest_headings(layout, columns));
    };
    let mut removed = remove_rows_without_code(&mut layout.rows, code, is_json);
    let lines = removed.iter().map(|row| row.line);
    preview.notes.extend(listing(FindingCode::LinesWithoutCode, lines));
    let last = layout.rows.last().map_or(0, |row| row.line);
    removed.retain(|row| is_ticket(*row, columns) || row.line > last && announces_more(*row, layout.rows.len()));
    removed
}

impl<'a> Table<'a> {
    fn of(
        sheet: &'a Sheet,
        is_json: bool,
        choices: &'a Choices,
        preview: &'a mut ListPreview,
    ) -> Result<(Self, Vec<Record<'a>>), Fault> {
        let lines_max = match choices.kind {
            ListKind::Tickets => TICKET_LINES_MAX,
            ListKind::Guests => GUEST_LINES_MAX,
        };
        at_most("lines", sheet.rows().len().saturating_sub(1), lines_max).map_err(unreadable)?;
        let mut layout = if is_json {
            Layout {
                header: sheet.rows().next(),
                rows: sheet.rows().skip(1).collect(),
                skipped: Vec::new(),
            }
        } else {
            Layout::of(sheet, choices)?
        };
        preview.header_line = layout.header.map_or(0, |row| row.line);
        let width = width(&layout, choices)?;
        let columns = Columns::detect(&layout, width, choices);
        preview.columns = columns.views();
        let assumption = columns.check(&preview.columns);
        let keyless = remove_titles(&mut layout, &columns, is_json, preview);
        preview.faults.extend(layout.check_titles(sheet, choices));
        // Also without a column of codes, so that the preview asks all of its questions at once.
        let verdicts = validity::judge(&mut preview.columns, &columns, &layout.rows, choices, is_json)?;
        preview.notes.extend(assumption?);
        let mut records: Vec<_> = layout.rows.iter().copied().zip(verdicts).collect();
        let outline = if is_json {
            Outline::default()
        } else {
            Outline::of(&columns, &layout.rows)
        };
        let mut doubtful = BTreeSet::new();
        if !is_json {
            let mut inquiry = Inquiry {
                preview,
                choices,
                doubtful: &mut doubtful,
            };
            questions::ask(&mut inquiry, sheet, &layout, &columns, &outline, &mut records, &keyless)?;
        }
        preview.notes.extend(validity::notes(&preview.columns));
        preview.notes.extend(listing(FindingCode::LinesSkipped, layout.skipped));
        let numbered = || preview.columns.iter().enumerate();
        let unused = numbered().filter(|(_, it)| it.meaning == ColumnMeaning::Ignore && !it.examples.is_empty());
        preview.notes.extend(listing(
            FindingCode::ColumnsSkipped,
            unused.map(|(at, it)| title(at, it)),
        ));
        let positions = numbered().map(|(at, it)| (it.meaning, at)).collect();
        let table = Self {
            header: layout.header,
            preview,
            choices,
            is_json,
            notes: columns
                .iter()
                .filter(|(_, it)| it.has_notes())
                .map(|(at, _)| at)
                .collect(),
            outline,
            doubtful,
            positions,
        };
        Ok((table, records))
    }

    /// The terms of a column's heading; none if no column has that meaning.
    pub fn terms(&self, meaning: ColumnMeaning) -> Terms {
        let at = self.positions.get(&meaning);
        Terms::of(at.map_or("", |at| &self.preview.columns[*at].heading))
    }

    /// Empty if no column has that meaning.
    pub fn cell(&self, row: Row<'_>, meaning: ColumnMeaning) -> Result<String, Fault> {
        let cell = self.positions.get(&meaning).map_or(Ok(""), |at| row.exact(*at));
        cell.map(tidy).map_err(unreadable)
    }

    /// Beside one part of a name, `Name`, `Nom` and `Nombre` are the other part, unless they contain it.
    pub fn name(&self, row: Row<'_>) -> Result<String, Fault> {
        use ColumnMeaning::{FirstName, LastName, MiddleName, Name};
        let [name, first, middle, last] = [Name, FirstName, MiddleName, LastName].map(|part| self.cell(row, part));
        let (name, first, middle, last) = (name?, first?, middle?, last?);
        let contains =
            |part: &str| name != part && part.split(' ').all(|word| name.split([' ', ',']).any(|it| it == word));
        let parts = match [FirstName, LastName].map(|part| self.positions.contains_key(&part)) {
            _ if name.is_empty() => [first, middle, last],
            [true, false] if !contains(&first) => [first, middle, name],
            [false, true] if !contains(&last) => [name, middle, last],
            _ => return Ok(name),
        };
        Ok(parts
            .into_iter()
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join(" "))
    }

    pub fn is_valid(&self, (_, verdict): Record<'_>) -> Result<bool, Fault> {
        match verdict {
            Verdict::Undecided(question) => Err(question.fault(&self.preview.columns)),
            decided => Ok(decided == Verdict::Valid),
        }
    }

    /// Reports a fault, unless an earlier row has the same one.
    pub fn refuse(&mut self, row: Row<'_>, fault: ListFinding) {
        let faults = &mut self.preview.faults;
        let is_same = |known: &ListFinding| known.code == fault.code && known.value == fault.value;
        if faults.len() < NAMED_MAX && !faults.iter().any(is_same) {
            faults.push(on_line(row.line, fault));
        }
    }

    pub fn note(&mut self, code: FindingCode, items: impl IntoIterator<Item = impl ToString>) {
        self.preview.notes.extend(listing(code, items));
    }
}
