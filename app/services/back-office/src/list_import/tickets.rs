//! Tickets from the rows of another system's export.

use std::collections::HashMap;

use api_types::gate::Details;
use api_types::imports::{ColumnMeaning, FindingCode, ListPreview};
use base::keys::code::ShortCode;
use charts::formats::label;
use ledger::limits::IMPORTED_PER_EVENT_MAX;
use spreadsheets::Row;

use super::choices::Choices;
use super::content::{count, is_digits, shortened};
use super::findings::{Fault, fault, finding};
use super::table::{self, Table};
use super::validity::Record;

const CODE_CHARS_MAX: usize = 200;
/// Longer names are shortened.
const TEXT_CHARS_MAX: usize = 100;

pub struct ListedTicket {
    pub details: Details,
    pub is_void: bool,
    /// Whether it is valid only if an open question is answered in its favour.
    pub is_doubtful: bool,
}

/// There are no tickets if, and only if, the preview has faults.
pub fn read(file: &[u8], choices: &Choices) -> (Vec<ListedTicket>, ListPreview) {
    table::read(file, choices, tickets)
}

fn tickets(table: &mut Table<'_>, records: &[Record<'_>]) -> Result<Vec<ListedTicket>, Fault> {
    let mut tickets: Vec<ListedTicket> = Vec::new();
    let (mut repeated, mut groups) = (Vec::new(), Vec::new());
    let mut known: HashMap<ShortCode, (Row<'_>, usize)> = HashMap::new();
    // A `Ticket ID` that different rows share is that of a ticket type or an order.
    let is_assumed = table
        .preview
        .notes
        .iter()
        .any(|note| note.code == FindingCode::CodeAssumed);
    for &(row, verdict) in records {
        let ticket = match ticket(table, (row, verdict)) {
            Ok(ticket) => ticket,
            Err(fault) => {
                table.refuse(row, *fault);
                continue;
            }
        };
        let (first, at) = *known
            .entry(ShortCode::read(&ticket.details.code))
            .or_insert((row, tickets.len()));
        match tickets.get_mut(at) {
            None if at == IMPORTED_PER_EVENT_MAX => {
                return Err(fault(FindingCode::TooManyTickets, at));
            }
            None => tickets.push(ticket),
            Some(same)
                if (&same.details, same.is_void) == (&ticket.details, ticket.is_void)
                    && (!is_assumed || first.cells().eq(row.cells())) =>
            {
                same.is_doubtful |= ticket.is_doubtful;
                repeated.push(row.line)
            }
            Some(_) => table.refuse(row, *fault(FindingCode::CodeRepeated, first.line)),
        }
        if table
            .cell(row, ColumnMeaning::Quantity)
            .is_ok_and(|cell| count(&cell) > Some(1))
        {
            groups.push(row.line);
        }
    }
    if !table
        .preview
        .columns
        .iter()
        .any(|column| column.statuses.iter().any(|status| !status.is_assumed))
    {
        table.preview.notes.push(finding(FindingCode::AllValid, ""));
    }
    table.note(FindingCode::LinesRepeated, repeated);
    table.note(FindingCode::SeveralPerCode, groups);
    table.note(FindingCode::ZerosLost, with_lost_zeros(&tickets));
    let codes = tickets.iter().map(|ticket| &ticket.details.code);
    table.note(FindingCode::CodesGrouped, codes.filter(|code| is_grouped(code)));
    Ok(tickets)
}

fn ticket(table: &Table<'_>, record: Record<'_>) -> Result<ListedTicket, Fault> {
    let (row, _) = record;
    let width = table.header.map_or(row.width, |header| header.width);
    if width > 1 && row.cells().skip(width).any(|cell| !cell.is_empty()) {
        return Err(fault(FindingCode::CellsShifted, ""));
    }
    let cell = |meaning| table.cell(row, meaning);
    let code = cell(ColumnMeaning::Code)?;
    if is_shortened(&code) {
        return Err(fault(FindingCode::CodeShortened, code));
    }
    if code.chars().count() > CODE_CHARS_MAX {
        return Err(fault(FindingCode::CodeTooLong, CODE_CHARS_MAX));
    }
    let text = |text: String| (!text.is_empty()).then(|| shortened(&text, TEXT_CHARS_MAX));
    let details = Details {
        code: label(&code).into_owned(),
        seat: text(seat(
            &label(&cell(ColumnMeaning::Row)?),
            &label(&cell(ColumnMeaning::Seat)?),
        )),
        section: text(table.cell(table.outline.section_row(row), ColumnMeaning::Section)?),
        name: text(table.name(row)?),
        ticket_type: text(cell(ColumnMeaning::TicketType)?),
        ..Details::default()
    };
    let is_valid = table.is_valid(record)?;
    Ok(ListedTicket {
        details,
        is_void: !is_valid,
        is_doubtful: is_valid && table.doubtful.contains(&row.line),
    })
}

/// Some systems write the whole label beside its row: `F12`, or `Row 3, Seat 12`.
fn seat(row: &str, seat: &str) -> String {
    let mut words = seat.rsplit([' ', ',', '-', '/']).skip(1);
    if words.any(|word| word == row) || !is_digits(row) && seat.starts_with(row) {
        seat.to_owned()
    } else {
        format!("{row} {seat}").trim().to_owned()
    }
}

/// As in `1.23457E+15`.
pub(super) fn is_shortened(code: &str) -> bool {
    let parts = code.split_once("E+").or(code.split_once("e+"));
    parts.is_some_and(|(number, exponent)| number.replace(',', ".").parse::<f64>().is_ok() && is_digits(exponent))
}

/// As in `7,000,101`. Spaces do no harm, because scanners ignore them.
fn is_grouped(code: &str) -> bool {
    let groups = || code.split([',', '.']);
    !is_digits(code) && groups().all(is_digits) && groups().skip(1).all(|group| group.len() == 3)
}

/// Spreadsheets take codes for numbers, and remove zeros before them.
fn with_lost_zeros(tickets: &[ListedTicket]) -> Vec<&str> {
    let codes = || tickets.iter().map(|ticket| ticket.details.code.as_str());
    let longest = codes().map(str::len).max().unwrap_or(0);
    let are_numbers = codes().all(is_digits);
    codes().filter(|code| are_numbers && code.len() < longest).collect()
}
