//! Parser for ticket lists in delimited text files and workbooks.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use api_types::gate::Details;
use charts::formats::{clean, column_words, is_total, label};
use ledger::limits::IMPORTED_PER_EVENT_MAX;
use serde::Deserialize;
use spreadsheets::{ReadCell, Unreadable};

use super::columns::{Columns, Field, VOID};
use crate::input;
use crate::tickets::code::ShortCode;

const CODE_CHARS_MAX: usize = 200;

/// Longer names are shortened.
const TEXT_CHARS_MAX: usize = 100;

/// Lines among which the names of the columns have to be.
const TITLE_LINES: usize = 30;

/// Lines, columns and faults that a sentence names.
const NAMED_MAX: usize = 10;

/// Values of a status with which a ticket is valid.
const VALID: &[&str] = &[
    "valid",
    "paid",
    "ok",
    "active",
    "attending",
    "checked",
    "used",
    "complete",
    "completed",
    "confirmed",
    "sold",
    "approved",
    "issued",
    "bezahlt",
    "gultig",
    "aktiv",
    "verkauft",
    "eingecheckt",
    "bestatigt",
    "paye",
    "payee",
    "valide",
    "confirme",
    "pagado",
    "pagada",
    "valido",
    "valida",
    "confirmado",
    "pagato",
    "betaald",
    "geldig",
    "yes",
    "ja",
    "oui",
    "si",
    "true",
    "1",
];

const NO: &[&str] = &["no", "nein", "non", "nee", "false", "0", "n", "nej"];

pub type Line = (u64, Vec<ReadCell>);

#[derive(Default)]
pub struct ReadList {
    /// At least one.
    pub tickets: Vec<ReadTicket>,
    /// What was guessed or left out, as sentences.
    pub notes: Vec<String>,
}

pub struct ReadTicket {
    pub details: Details,
    pub is_void: bool,
}

/// # Errors
/// Why the list cannot be used, with the lines that are to blame.
pub fn read(file: &[u8]) -> Result<ReadList, Unreadable> {
    if spreadsheets::is_workbook(file) {
        let mut refusal = None;
        for sheet in spreadsheets::sheets(file)? {
            match read_lines(sheet.lines().collect()) {
                Ok(list) => return Ok(list),
                // Other sheets have notes and sums. The first one tells what is wrong.
                Err(why) => refusal = refusal.or(Some(why)),
            }
        }
        return Err(refusal.unwrap_or_else(|| Unreadable("the workbook is empty".to_owned())));
    }
    let (text, encoding) = spreadsheets::decode(file)?;
    if text.trim_start().starts_with('{') {
        return read_lines(lines_of_json(&text)?);
    }
    let names_columns = |cells: &[&str]| !matches!(Columns::named(cells), Ok(None));
    let mut lines: Vec<Line> = Vec::new();
    let text = text.trim_start_matches('\u{feff}');
    spreadsheets::text_lines(text, names_columns, |line, cells| {
        lines.push((
            line,
            cells.iter().map(|cell| Ok((*cell).to_owned())).collect(),
        ));
        Ok::<(), Unreadable>(())
    })?;
    let mut list = read_lines(lines)?;
    list.notes.extend(encoding.map(|guess| guess.to_string()));
    Ok(list)
}

/// What programs send.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct JsonList {
    tickets: Vec<BTreeMap<String, String>>,
}

/// The names of the fields are those of columns.
fn lines_of_json(text: &str) -> Result<Vec<Line>, Unreadable> {
    // Each ticket takes 600 bytes of memory, also an almost empty one.
    let parts = input::objects_and_lists(text.as_bytes()).saturating_sub(2);
    spreadsheets::at_most("tickets", parts, IMPORTED_PER_EVENT_MAX)?;
    let list: JsonList =
        serde_json::from_str(text).map_err(|error| Unreadable(error.to_string()))?;
    let names: BTreeSet<&String> = list.tickets.iter().flat_map(BTreeMap::keys).collect();
    let filled = list.tickets.iter().map(BTreeMap::len).sum();
    spreadsheets::check_grid(names.len() * list.tickets.len(), filled)?;
    let header = names.iter().map(|name| Ok((*name).clone())).collect();
    let ticket = |ticket: &BTreeMap<String, String>| {
        let cell = |name: &&String| Ok(ticket.get(*name).cloned().unwrap_or_default());
        names.iter().map(cell).collect()
    };
    let tickets = (1..).zip(list.tickets.iter().map(ticket));
    Ok(std::iter::once((0, header)).chain(tickets).collect())
}

fn read_lines(mut lines: Vec<Line>) -> Result<ReadList, Unreadable> {
    let is_filled = |cell: &ReadCell| cell.as_ref().map_or(true, |text| !text.trim().is_empty());
    lines.retain(|(_, cells)| cells.iter().any(is_filled));
    let mut list = ReadList::default();
    let mut header: Option<(usize, Columns)> = None;
    for (at, (_, cells)) in lines.iter().take(TITLE_LINES).enumerate() {
        let columns = Columns::named(&texts(cells)).map_err(|[first, second]| {
            Unreadable(format!(
                "`{first}` and `{second}` can both be the codes of the tickets; call the right column `code`"
            ))
        })?;
        // A title can contain the word as well.
        let is_better = |columns: &Columns| {
            let best = header.as_ref().map_or(0, |(_, best)| best.count());
            columns.count() > best
        };
        if let Some(columns) = columns.filter(is_better) {
            header = Some((at, columns));
        }
    }
    let columns = match header {
        Some((at, columns)) => {
            lines.drain(..=at);
            columns
        }
        None if are_codes(&lines) => Columns::only_codes(),
        None => {
            let first = lines.first().map_or(String::new(), |(_, cells)| {
                texts(cells)
                    .join(", ")
                    .chars()
                    .take(TEXT_CHARS_MAX)
                    .collect()
            });
            return Err(Unreadable(format!(
                "no column is called `code` or `barcode`; write it above the codes of the tickets (the first line is: {first})"
            )));
        }
    };
    if !columns.unused.is_empty() {
        let unused = named(columns.unused.iter());
        list.notes
            .push(format!("columns that were left out: {unused}"));
    }
    if columns.at(Field::Status).is_none() && columns.at(Field::Void).is_none() {
        let note = "no column says which tickets were cancelled, so all are valid";
        list.notes.push(note.to_owned());
    }
    list.add(&lines, &columns)?;
    Ok(list)
}

/// Whether a list has one column without a name.
fn are_codes(lines: &[Line]) -> bool {
    let is_single = |(_, cells): &Line| cells.len() == 1;
    let has_name = lines
        .first()
        .is_some_and(|(_, cells)| texts(cells).iter().any(|cell| Columns::is_name(cell)));
    lines.iter().all(is_single) && !has_name
}

impl ReadList {
    pub fn add(&mut self, lines: &[Line], columns: &Columns) -> Result<(), Unreadable> {
        let (mut faults, mut without_code) = (Vec::new(), Vec::new());
        let mut known: HashMap<ShortCode, (u64, usize)> = HashMap::new();
        let mut repeated = 0;
        for (line, cells) in lines {
            let ticket = match ticket(cells, columns) {
                Ok(Some(ticket)) => ticket,
                // Printed lists repeat the names of the columns on each page.
                Ok(None) if matches!(Columns::named(&texts(cells)), Ok(Some(_))) => continue,
                Ok(None) => {
                    without_code.push(line);
                    continue;
                }
                Err(detail) => {
                    faults.push(format!("line {line}: {detail}"));
                    continue;
                }
            };
            let code = ShortCode::read(&ticket.details.code);
            match known.get(&code) {
                None => {
                    known.insert(code, (*line, self.tickets.len()));
                    self.tickets.push(ticket);
                }
                Some((_, at)) if self.tickets[*at].is_same(&ticket) => repeated += 1,
                Some((first, _)) => faults.push(format!(
                    "lines {first} and {line} have the same code ({}), which can admit only one person",
                    ticket.details.code
                )),
            }
        }
        if !faults.is_empty() {
            let more = faults.len().saturating_sub(NAMED_MAX);
            faults.truncate(NAMED_MAX);
            let more = if more > 0 {
                format!("; and {more} more")
            } else {
                String::new()
            };
            return Err(Unreadable(faults.join("; ") + &more));
        }
        if self.tickets.is_empty() {
            return Err(Unreadable("the list has no tickets".to_owned()));
        }
        if self.tickets.len() > IMPORTED_PER_EVENT_MAX {
            let detail = format!("more than {IMPORTED_PER_EVENT_MAX} tickets");
            return Err(Unreadable(detail));
        }
        if repeated > 0 {
            self.notes
                .push(format!("lines that were there twice: {repeated}"));
        }
        if !without_code.is_empty() {
            let lines = named(without_code.iter());
            self.notes.push(format!(
                "lines without a code, which were left out: {lines}"
            ));
        }
        self.note_lost_zeros();
        Ok(())
    }

    /// Spreadsheets take codes for numbers, and remove zeros before them.
    fn note_lost_zeros(&mut self) {
        let codes = || self.tickets.iter().map(|ticket| &ticket.details.code);
        let longest = codes().map(String::len).max().unwrap_or(0);
        let shorter: Vec<&String> = codes().filter(|code| code.len() < longest).collect();
        let are_numbers = codes().all(|code| code.bytes().all(|byte| byte.is_ascii_digit()));
        if are_numbers && !shorter.is_empty() && shorter.len() * 2 < self.tickets.len() {
            let note = format!(
                "codes that are shorter than the others: {}; if spreadsheets have removed zeros before them, import them as text",
                named(shorter.iter())
            );
            self.notes.push(note);
        }
    }
}

impl ReadTicket {
    fn is_same(&self, other: &Self) -> bool {
        self.details == other.details && self.is_void == other.is_void
    }
}

/// `None` for a line without a code.
fn ticket(cells: &[ReadCell], columns: &Columns) -> Result<Option<ReadTicket>, String> {
    let cell = |field| -> Result<Option<String>, String> {
        let Some(cell) = columns.at(field).and_then(|at| cells.get(at)) else {
            return Ok(None);
        };
        Ok(tidy(cell.as_ref().map_err(ToString::to_string)?))
    };
    let is_code = |code: &String| code.contains(char::is_alphanumeric) && !is_total(code);
    let Some(code) = cell(Field::Code)?.filter(is_code) else {
        return Ok(None);
    };
    let text = |field| {
        let shortened = |text: String| match text.chars().count() > TEXT_CHARS_MAX {
            true => text.chars().take(TEXT_CHARS_MAX - 1).chain(['…']).collect(),
            false => text,
        };
        Ok::<_, String>(cell(field)?.map(shortened))
    };
    if is_shortened(&code) {
        return Err(format!(
            "a spreadsheet has shortened the code to {code}; export the list again, and format the column as text"
        ));
    }
    if code.chars().count() > CODE_CHARS_MAX {
        return Err(format!(
            "the code has more than {CODE_CHARS_MAX} characters"
        ));
    }
    let (first, last, full) = (
        text(Field::FirstName)?,
        text(Field::LastName)?,
        text(Field::Name)?,
    );
    let both = |first: Option<String>, last: Option<String>| {
        let parts: Vec<String> = first.into_iter().chain(last).collect();
        Some(parts.join(" ")).filter(|name| !name.is_empty())
    };
    let name = match (last, full) {
        // `nom` and `prénom`: the name without the first one.
        (None, Some(full)) if !first.as_ref().is_some_and(|first| full.contains(first)) => {
            both(first, Some(full))
        }
        (None, full) => full.or(first),
        (last, full) if columns.prefers_two_names() => both(first, last).or(full),
        (last, full) => full.or_else(|| both(first, last)),
    };
    let labelled = |field| Ok::<_, String>(text(field)?.map(|text| label(&text).into_owned()));
    let (row, seat) = (labelled(Field::Row)?, labelled(Field::Seat)?);
    let seat = match (row, seat) {
        // Some systems write the whole label beside its row.
        (Some(row), Some(seat)) if seat.bytes().all(|byte| byte.is_ascii_digit()) => {
            Some(format!("{row} {seat}"))
        }
        (row, seat) => seat.or(row),
    };
    let is_void = match (cell(Field::Status)?, cell(Field::Void)?) {
        (_, Some(mark)) if !is_one_of(&mark, NO) => true,
        (Some(status), _) => is_void(&status)?,
        // Nothing is said about this ticket.
        (None, _) => false,
    };
    Ok(Some(ReadTicket {
        details: Details {
            code,
            seat,
            section: text(Field::Section)?,
            name,
            ticket_type: text(Field::TicketType)?,
        },
        is_void,
    }))
}

fn is_one_of(value: &str, list: &[&str]) -> bool {
    let words = column_words(value);
    words.iter().any(|word| list.contains(&word.as_str()))
}

fn is_void(status: &str) -> Result<bool, String> {
    let is_negated = column_words(status)
        .first()
        .is_some_and(|word| word == "not");
    match (
        is_one_of(status, VOID) || is_negated,
        is_one_of(status, VALID),
    ) {
        (true, _) => Ok(true),
        (false, true) => Ok(false),
        (false, false) => Err(format!(
            "the status `{status}` is not known; write `valid` or `cancelled`"
        )),
    }
}

/// As in `1.23457E+15`.
fn is_shortened(code: &str) -> bool {
    let parts = code.split_once("E+").or(code.split_once("e+"));
    parts.is_some_and(|(number, exponent)| {
        let is_number = number.replace(',', ".").parse::<f64>().is_ok();
        is_number && exponent.bytes().all(|byte| byte.is_ascii_digit())
    })
}

/// A cell's text on one line. `="0047"` is how systems keep the zeros of a code in spreadsheets.
fn tidy(cell: &str) -> Option<String> {
    let cell = cell.trim();
    let quoted = cell
        .strip_prefix("=\"")
        .and_then(|cell| cell.strip_suffix('"'));
    let cell = spreadsheets::without_apostrophe(quoted.unwrap_or(cell));
    // The limit of codes is above that of other texts.
    let text: String = clean(cell).chars().take(CODE_CHARS_MAX + 1).collect();
    charts::is_visible(&text).then_some(text)
}

fn texts(cells: &[ReadCell]) -> Vec<&str> {
    let text = |cell| ReadCell::as_deref(cell).unwrap_or_default();
    cells.iter().map(text).collect()
}

/// The first ones, and how many more there are.
fn named(items: impl ExactSizeIterator<Item = impl ToString>) -> String {
    let more = items.len().saturating_sub(NAMED_MAX);
    let first: Vec<String> = items.take(NAMED_MAX).map(|item| item.to_string()).collect();
    let more: Cow<'_, str> = match more {
        0 => "".into(),
        more => format!(" and {more} more").into(),
    };
    first.join(", ") + &more
}

#[cfg(test)]
mod tests {
    use spreadsheets::{Cell, Kind, Table};

    use super::*;

    /// `code|seat|name`, with `x` for void ones.
    fn shown(file: &[u8]) -> String {
        let list = match read(file) {
            Ok(list) => list,
            Err(why) => return why.0,
        };
        let line = |ticket: &ReadTicket| {
            let Details {
                code, seat, name, ..
            } = &ticket.details;
            let part = |text: &Option<String>| text.clone().unwrap_or_default();
            let mark = if ticket.is_void { "x" } else { "" };
            format!("{code}|{}|{}{mark}", part(seat), part(name))
        };
        list.tickets.iter().map(line).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn lists_are_read_as_people_save_them() {
        let expected = "TK-1|F 12|Zoë Groß TK-2|F 13|x";
        let german = "Spielzeit 2026\n\nTicketcode;Vorname;Nachname;Reihe;Platz;Status\n\
            TK-1;Zoë;Groß;F;12;bezahlt\n;;;;;\nTK-2;;;F;13;storniert\n";
        let windows: Vec<u8> = german.chars().map(latin_1).collect();
        let utf_16: Vec<u8> = german.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let line = |cells: [&str; 5]| cells.map(Cell::from).to_vec();
        let workbook = Table {
            columns: vec!["Barcode", "Attendee name", "Row", "Seat", "Attendee Status"],
            lines: vec![
                line(["TK-1", "Zoë Groß", "F", "12", "Attending"]),
                line(["TK-2", "", "F", "13", "Not Attending"]),
            ],
        };
        let json = r#"{"tickets": [{"code": "TK-1", "seat": "F 12", "name": "Zoë Groß"},
            {"code": "TK-2", "seat": "F 13", "status": "cancelled"}]}"#;
        for file in [
            german.as_bytes(),
            &[b"\xef\xbb\xbf", german.as_bytes()].concat(),
            &windows,
            &utf_16,
            german.replace(';', "\t").replace('\n', "\r\n").as_bytes(),
            &workbook.write(Kind::Xlsx).expect("small"),
            json.as_bytes(),
        ] {
            assert_eq!(shown(file), expected);
        }
        assert_eq!(shown(b"TK-1\nTK-2\n"), "TK-1|| TK-2||");
        let numbers = "ｃｏｄｅ,row,seat\nA1,F,12.0\nA2,F,１３\n";
        assert_eq!(shown(numbers.as_bytes()), "A1|F 12| A2|F 13|");
        assert_eq!(shown(b"code,seat\n\"=\"\"0047\"\"\",A1\n"), "0047|A1|");
    }

    fn latin_1(letter: char) -> u8 {
        u8::try_from(u32::from(letter)).expect("a letter of Latin 1")
    }

    #[test]
    fn a_list_that_would_turn_people_away_is_refused_with_the_reason() {
        for (file, reason) in [
            ("name,seat\nAda,A1\n", "no column is called `code`"),
            (
                "code\n1.23457E+15\n",
                "line 2: a spreadsheet has shortened the code",
            ),
            (
                "code;seat\nA;1\nB;2\nA;3\n",
                "lines 2 and 4 have the same code (A)",
            ),
            (
                "code,status\nA,perhaps\n",
                "the status `perhaps` is not known",
            ),
            (
                "QR code,Barcode\nA,B\n",
                "`QR code` and `Barcode` can both be",
            ),
            ("code,name\nTotal,3\n", "the list has no tickets"),
            ("", "no tickets"),
            ("{\"tickets\": [{\"code\": 5}]}", "invalid type"),
        ] {
            let told = shown(file.as_bytes());
            assert!(told.contains(reason), "{file}: {told}");
        }
    }

    #[test]
    fn what_was_left_out_is_told() {
        let list = read(b"code,seat,colour\n0471,A1,red\n47,A2,red\n0473,A3,red\n,A4,red\n");
        let notes = list.expect("a list").notes.join("; ");
        for told in [
            "left out: colour",
            "all are valid",
            "without a code, which were left out: 5",
            "shorter than the others: 47",
        ] {
            assert!(notes.contains(told), "{notes}");
        }
    }
}
