//! Conversion of a workbook, delimited text, typed lines or JSON into one sheet.

use std::collections::{BTreeMap, BTreeSet};

use api_types::imports::{FindingCode, ListPreview};
use base::input;
use charts::Cause;
use ledger::limits::IMPORTED_PER_EVENT_MAX;
use serde::Deserialize;
use serde_json::value::RawValue;
use spreadsheets::{ReadError, Sheet, Source, at_most, check_grid};

use super::choices::{Choices, ListKind};
use super::columns::EXAMPLE_CHARS_MAX;
use super::content::shortened;
use super::findings::{Fault, listing, of_file, unreadable};
use super::layout::{COLUMNS_MAX, known_header, rate_header};
use super::sheets::choose_sheet;

/// Bytes of one ticket in JSON, which takes twenty times as much memory while it is parsed.
const JSON_TICKET_BYTES_MAX: usize = 64 << 10;
/// Twenty for each ticket of the longest list.
const JSON_FIELDS_MAX: usize = 20 * IMPORTED_PER_EVENT_MAX;

/// The sheet with the list, and whether the file is JSON.
pub fn open(file: &[u8], choices: &Choices, preview: &mut ListPreview) -> Result<(Sheet, bool), Fault> {
    let source = Source::open(file).map_err(unreadable)?;
    let encoding = source.guessed_encoding().map(|guess| guess.0.to_owned());
    preview
        .notes
        .extend(encoding.map(|encoding| of_file(Cause::EncodingGuessed { encoding })));
    let json = source
        .text()
        .filter(|text| !choices.is_typed && text.trim_start().starts_with('{'));
    let sheets = match json {
        Some(json) => of_json(json).map(|sheet| vec![sheet]),
        None => source.sheets(|cells| rate_header(choices.kind, cells.iter().copied()).meanings),
    };
    let mut sheets = sheets.map_err(unreadable)?;
    preview.sheets = sheets
        .iter()
        .map(|sheet| shortened(&sheet.name, EXAMPLE_CHARS_MAX))
        .collect();
    let at = choose_sheet(&sheets, choices, preview)?;
    preview.sheet = at + 1;
    let sheet = sheets.remove(at);
    preview.notes.extend(listing(
        FindingCode::SheetsSkipped,
        sheets.iter().map(|other| &other.name),
    ));
    let guests = source.text().filter(|_| choices.kind == ListKind::Guests);
    if let Some(recipients) = guests.and_then(of_recipients) {
        return Ok((recipients, false));
    }
    match source.text() {
        Some(text) if json.is_none() && is_free_form(text, &sheet, choices) => Ok((of_lines(text, &sheet), false)),
        _ => Ok((sheet, json.is_some())),
    }
}

/// Whether guests are written as `Olsen, Meike` or `Noor Haddad <noor@example.org>`, and not in columns.
fn is_free_form(text: &str, sheet: &Sheet, choices: &Choices) -> bool {
    if choices.kind != ListKind::Guests || sheet.rows().all(|row| row.width == 1) {
        return false;
    }
    if let Some((header, _)) = known_header(sheet, choices) {
        return header.width == 1;
    }
    let emails = sheet
        .rows()
        .filter_map(|row| row.cells().position(|cell| cell.contains('@')));
    let is_ragged = emails.collect::<BTreeSet<_>>().len() > 1;
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    is_ragged
        || (if choices.is_typed {
            !lines.all(|line| line.contains('\t'))
        } else {
            text.contains(", ") && !text.contains(['\t', ';', '"'])
        })
}

/// The rows of `divided`, each as one cell.
fn of_lines(text: &str, divided: &Sheet) -> Sheet {
    let mut sheet = Sheet::default();
    let last = divided.rows().last().map_or(0, |row| row.line as u32);
    for (number, line) in (1..=last).zip(text.lines().flat_map(|line| line.split('\r'))) {
        sheet.push(number, [line]);
    }
    sheet
}

/// The recipients of an email, if the text is one line such as `Ada <ada@example.org>; Ben <ben@example.org>`. Each
/// counts as a line.
fn of_recipients(text: &str) -> Option<Sheet> {
    let text = text.trim().trim_end_matches([';', ',']);
    let separator = if text.contains(';') { ';' } else { ',' };
    let mut sheet = Sheet::default();
    for (line, recipient) in (1..).zip(text.split(separator).map(str::trim)) {
        if !recipient.ends_with('>') || !recipient.contains('@') {
            return None;
        }
        sheet.push(line, [recipient]);
    }
    (sheet.rows().len() > 1 && !text.contains(['\n', '\r'])).then_some(sheet)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct JsonList<'a> {
    #[serde(alias = "guests", borrow)]
    tickets: Vec<&'a RawValue>,
}

/// The names of the fields are the header, in line 0. Only one ticket is parsed at a time.
fn of_json(text: &str) -> Result<Sheet, ReadError> {
    let invalid = |error: String| ReadError::CsvInvalid { error };
    let parts = input::objects_and_lists(text.as_bytes()).saturating_sub(2);
    at_most("tickets", parts, IMPORTED_PER_EVENT_MAX)?;
    let commas = text.bytes().filter(|byte| *byte == b',').count();
    at_most("fields", commas, JSON_FIELDS_MAX)?;
    let list: JsonList<'_> = serde_json::from_str(text).map_err(|error| invalid(error.to_string()))?;
    let tickets = (1..).zip(&list.tickets).map(|(line, ticket): (u32, _)| {
        at_most("bytes in one ticket", ticket.get().len(), JSON_TICKET_BYTES_MAX)?;
        let fields = serde_json::from_str::<BTreeMap<String, String>>(ticket.get());
        Ok((
            line,
            fields.map_err(|error| invalid(format!("ticket {line}: {error}")))?,
        ))
    });
    let (mut names, mut filled) = (BTreeSet::new(), 0);
    for ticket in tickets.clone() {
        let (_, fields): (u32, BTreeMap<_, _>) = ticket?;
        filled += fields.len();
        names.extend(fields.into_keys());
        at_most("columns", names.len(), COLUMNS_MAX)?;
    }
    check_grid(names.len() * list.tickets.len(), filled)?;
    let mut sheet = Sheet::default();
    sheet.push(0, names.iter().map(String::as_str));
    for ticket in tickets {
        let (line, fields) = ticket?;
        sheet.push(
            line,
            names.iter().map(|name| fields.get(name).map_or("", String::as_str)),
        );
    }
    Ok(sheet)
}
