//! Entries of a phase's access list: codes, member numbers or email addresses, of which only hashes are kept.
//!
//! One column is read, for member numbers often with a second one ([`member_check`]). Every row counts unless it is
//! empty or its status is not valid. The checks of structure do not apply.

use api_types::imports::{ColumnMeaning, FindingCode, ImportQuery, ListPreview, PreviewColumn, PreviewStatus};
use api_types::phases::{FILE_ENTRIES_MAX, LISTED_CODE_CHARS_MIN, LISTED_CODE_DIGITS_MIN};
use api_types::problem::Problem;
use catalogue::{ListKind as EntryKind, MemberCheck};
use charts::formats::label;
use people::address::Address;
use people::secrets::PeopleSecrets;
use sale::queue::access::{LoadedAccess, hash_of_check, hash_of_entry, hash_of_member, hash_of_person};
use sale::vouchers::text::letters;
use spreadsheets::{Row, Sheet};

use super::choices::{Choices, ListKind};
use super::column::Column;
use super::columns::title;
use super::content::{is_digits, is_prose, tidy};
use super::entry_column;
use super::entry_statuses;
use super::findings::{Fault, NAMED_MAX, fault, finding, listing, on_line, unreadable};
use super::guest_line::Line;
use super::layout::Layout;
use super::member_check::{self, CheckColumn};
use super::source::open;
use super::table::width;
use super::tickets::is_shortened;
use super::validity::Verdict;

/// A buyer can type 256 bytes.
const ENTRY_CHARS_MAX: usize = 64;
/// The status of entries that occur more than once.
const REPEATED: &str = "repeated";
/// The status of void entries that an earlier file has.
const EARLIER: &str = "earlier";

/// The list to which a file is added.
pub struct List<'a> {
    pub kind: EntryKind,
    pub key: [u8; 16],
    pub people: &'a PeopleSecrets,
}

pub struct Entries {
    /// The distinct hashes in ascending order, each with its first line.
    hashes: Vec<(u64, u64)>,
    /// Lines that repeat an entry, each with the first line of that entry in this file.
    repeats: Vec<(u64, Option<u64>)>,
    /// The hashes and lines of the rows with a void status.
    void: Vec<(u64, u64)>,
    /// See [`catalogue::AccessFile::check`].
    pub check: Option<MemberCheck>,
}

pub fn choices(kind: EntryKind, query: &ImportQuery) -> Result<Choices, Problem> {
    match kind {
        EntryKind::Emails => Choices::among(ListKind::Guests, ColumnMeaning::OF_ADDRESSES, query),
        EntryKind::MemberNumbers => Choices::among(ListKind::Tickets, ColumnMeaning::OF_MEMBERS, query),
        EntryKind::Codes => Choices::among(ListKind::Tickets, ColumnMeaning::OF_CODES, query),
    }
}

impl Entries {
    /// The entries are incomplete if the preview has faults.
    pub fn read(file: &[u8], list: &List<'_>, choices: &Choices) -> (Self, ListPreview) {
        let mut preview = ListPreview::default();
        let sheet = open(file, choices, &mut preview);
        let mut void = Vec::new();
        let mut hashes = match sheet.and_then(|(sheet, _)| hashes(&sheet, list, choices, &mut preview, &mut void)) {
            Ok(hashes) => hashes,
            Err(fault) => {
                let is_empty = fault.code == FindingCode::Empty;
                preview.faults.push(if is_empty {
                    finding(FindingCode::NoEntries, "")
                } else {
                    *fault
                });
                Vec::new()
            }
        };
        hashes.sort_unstable();
        let mut repeats = Vec::new();
        hashes.dedup_by(|(hash, line), (first_hash, first_line)| {
            let is_same = hash == first_hash;
            repeats.extend(is_same.then_some((*line, Some(*first_line))));
            is_same
        });
        let check = member_check::of_preview(list.kind, &preview);
        (
            Self {
                hashes,
                repeats,
                void,
                check,
            },
            preview,
        )
    }

    /// Asks once about all entries that the file repeats, or that the phase has already. They are faults until the
    /// caller accepts them.
    ///
    /// An entry of an earlier file stays in this one too, so that removing either file leaves the other one complete.
    pub fn ask_about_repeats(&self, known: &LoadedAccess, choices: &Choices, preview: &mut ListPreview) {
        let listed = self.hashes.iter().filter(|(hash, _)| known.lists(*hash));
        let mut repeats = self.repeats.clone();
        repeats.extend(listed.map(|(_, line)| (*line, None)));
        repeats.sort_unstable();
        let Some(column) = read_column(preview).filter(|_| !repeats.is_empty()) else {
            return;
        };
        let answer = choices.validity(column, REPEATED);
        preview.columns[column].statuses.push(PreviewStatus {
            value: REPEATED.to_owned(),
            text: REPEATED.to_owned(),
            rows: repeats.len() as u64,
            is_valid: answer,
            is_chosen: answer.is_some(),
            is_assumed: false,
        });
        if answer == Some(true) {
            let lines = repeats.iter().map(|(line, _)| line);
            let note = listing(FindingCode::LinesRepeated, lines);
            preview.notes.extend(note);
            return;
        }
        for (line, first_line) in repeats.into_iter().take(NAMED_MAX) {
            let fault = match first_line {
                Some(first_line) => finding(FindingCode::EntryRepeated, first_line),
                None => finding(FindingCode::EntryListed, ""),
            };
            preview.faults.push(on_line(line, fault));
        }
        preview.faults.sort_by_key(|it| it.line);
        preview.faults.truncate(NAMED_MAX);
    }

    /// Asks about the entries that this file marks as void while an earlier one admits them.
    pub fn ask_about_void(&self, known: &LoadedAccess, choices: &Choices, preview: &mut ListPreview) {
        let is_valid = |hash: &u64| self.hashes.binary_search_by_key(hash, |it| it.0).is_ok();
        let void = self.void.iter();
        let listed = void.filter(|(hash, _)| known.lists(*hash) && !is_valid(hash));
        let lines: Vec<u64> = listed.map(|(_, line)| *line).collect();
        let question = listing(FindingCode::VoidEntriesListed, &lines);
        let Some((column, question)) = read_column(preview).zip(question) else {
            return;
        };
        let answer = choices.validity(column, EARLIER);
        preview.columns[column].statuses.push(PreviewStatus {
            value: EARLIER.to_owned(),
            text: EARLIER.to_owned(),
            rows: lines.len() as u64,
            is_valid: answer,
            is_chosen: answer.is_some(),
            is_assumed: false,
        });
        if answer != Some(true) {
            preview.questions.push(question);
        }
    }

    /// See [`catalogue::AccessFile`].
    pub fn document(&self) -> Vec<u8> {
        self.hashes.iter().flat_map(|(hash, _)| hash.to_be_bytes()).collect()
    }

    pub fn count(&self) -> u32 {
        self.hashes.len() as u32
    }
}

/// The first column from which entries are read.
fn read_column(preview: &ListPreview) -> Option<usize> {
    let is_read = |it: &PreviewColumn| it.meaning != ColumnMeaning::Ignore && !it.meaning.decides_validity();
    preview.columns.iter().position(is_read)
}

/// The hashes and lines of the valid rows. Those of the void ones are added to `void`.
fn hashes(
    sheet: &Sheet,
    list: &List<'_>,
    choices: &Choices,
    preview: &mut ListPreview,
    void: &mut Vec<(u64, u64)>,
) -> Result<Vec<(u64, u64)>, Fault> {
    let layout = entry_column::layout(list.kind, sheet, choices)?;
    preview.header_line = layout.header.map_or(0, |row| row.line);
    if layout.rows.len() > FILE_ENTRIES_MAX as usize {
        return Err(fault(FindingCode::TooManyEntries, FILE_ENTRIES_MAX));
    }
    let (at, column, check) = choose_column(list.kind, &layout, choices, preview)?;
    let verdicts = entry_statuses::judge(&layout, choices, preview)?;
    let unused = preview
        .columns
        .iter()
        .enumerate()
        .filter(|(_, it)| it.meaning == ColumnMeaning::Ignore && !it.examples.is_empty());
    preview.notes.extend(listing(
        FindingCode::ColumnsSkipped,
        unused.map(|(at, it)| title(at, it)),
    ));
    preview.faults.extend(layout.check_titles(sheet, choices));
    preview
        .notes
        .extend(listing(FindingCode::LinesSkipped, &layout.skipped));
    let is_numeric = column.sample.iter().all(|cell| is_digits(&letters(cell)));
    let form = Form {
        chars_min: match list.kind {
            EntryKind::Codes if is_numeric => LISTED_CODE_DIGITS_MIN,
            EntryKind::Codes => LISTED_CODE_CHARS_MIN,
            EntryKind::MemberNumbers | EntryKind::Emails => 1,
        },
        has_words: column.mostly(is_prose),
        width: layout.header.map_or(usize::MAX, |header| header.width),
    };
    let mut hashes = Vec::with_capacity(layout.rows.len());
    for (row, verdict) in layout.rows.iter().zip(verdicts) {
        match hash(list, &form, *row, at).and_then(|entry| with_check(list, entry, *row, check)) {
            Ok(hash) if verdict == Verdict::Void => void.push((hash, row.line)),
            _ if verdict != Verdict::Valid => {}
            Ok(hash) => hashes.push((hash, row.line)),
            Err(_) if preview.faults.len() >= NAMED_MAX => break,
            Err(fault) => preview.faults.push(on_line(row.line, *fault)),
        }
    }
    if hashes.is_empty() && preview.faults.is_empty() {
        // Nothing can be added without the answers.
        preview.faults = std::mem::take(&mut preview.questions);
        if preview.faults.is_empty() {
            return Err(fault(FindingCode::NoEntries, ""));
        }
    }
    Ok(hashes)
}

/// The index of the column with the entries, that column, and the second one of member numbers. The preview gets all
/// columns.
fn choose_column(
    kind: EntryKind,
    layout: &Layout<'_>,
    choices: &Choices,
    preview: &mut ListPreview,
) -> Result<(usize, Column, Option<CheckColumn>), Fault> {
    let column = |at| Column {
        is_chosen: choices.columns.contains_key(&at),
        ..Column::of(layout.header.map_or("", |row| row.text(at)), &layout.rows, at)
    };
    let mut columns: Vec<_> = (0..width(layout, choices)?).map(column).collect();
    preview.columns = columns.iter().map(Column::view).collect();
    for (at, meaning) in &choices.columns {
        preview.columns[*at].meaning = *meaning;
    }
    let meaning = match kind {
        EntryKind::Emails => ColumnMeaning::Email,
        EntryKind::Codes | EntryKind::MemberNumbers => ColumnMeaning::Code,
    };
    let at = entry_column::chosen(choices, meaning)?.or_else(|| entry_column::detect(kind, &columns));
    let at = at.ok_or_else(|| fault(FindingCode::EntriesMissing, ""))?;
    preview.columns[at].meaning = meaning;
    let check = match kind {
        EntryKind::MemberNumbers => member_check::column(layout, at, choices, preview)?,
        EntryKind::Codes | EntryKind::Emails => None,
    };
    Ok((at, columns.swap_remove(at), check))
}

/// The properties that all entries of a file have.
struct Form {
    chars_min: usize,
    /// Whether entries are phrases. Otherwise a phrase is a remark, which anybody could guess.
    has_words: bool,
    /// The number of headings.
    width: usize,
}

fn hash(list: &List<'_>, form: &Form, row: Row<'_>, at: usize) -> Result<u64, Fault> {
    if form.width > 1 && row.cells().skip(form.width).any(|cell| !cell.is_empty()) {
        return Err(fault(FindingCode::CellsShifted, ""));
    }
    let cell = tidy(row.exact(at).map_err(unreadable)?);
    let chars = cell.chars().filter(|it| it.is_alphanumeric()).count();
    match list.kind {
        _ if chars == 0 => Err(fault(FindingCode::EntryEmpty, "")),
        EntryKind::Emails => hash_of_address(list, &cell),
        _ if is_shortened(&cell) => Err(fault(FindingCode::CodeShortened, cell)),
        _ if !form.has_words && is_prose(&cell) => Err(fault(FindingCode::EntryUnclear, cell)),
        _ if chars > ENTRY_CHARS_MAX => Err(fault(FindingCode::CodeTooLong, ENTRY_CHARS_MAX)),
        _ if chars < form.chars_min => Err(fault(FindingCode::CodeTooShort, form.chars_min)),
        kind => Ok(hash_of_entry(&list.key, kind, &label(&cell))),
    }
}

fn hash_of_address(list: &List<'_>, cell: &str) -> Result<u64, Fault> {
    let address = match Line::parse(cell).emails[..] {
        [_] if !cell.contains([',', ';', '<']) => Address::typed(cell).ok(),
        [typed] => Address::typed(typed).ok(),
        _ => None,
    };
    let address = address.ok_or_else(|| fault(FindingCode::EmailInvalid, cell))?;
    Ok(hash_of_person(&list.key, list.people.person_id(&address)))
}

/// The hash of an entry together with the second value of its row, if the file has such a column.
fn with_check(list: &List<'_>, entry: u64, row: Row<'_>, column: Option<CheckColumn>) -> Result<u64, Fault> {
    let Some(CheckColumn { check, at }) = column else {
        return Ok(entry);
    };
    let cell = tidy(row.exact(at).map_err(unreadable)?);
    let value = match check {
        _ if letters(&cell).trim_start_matches('0').is_empty() => {
            return Err(fault(FindingCode::CheckEmpty, ""));
        }
        MemberCheck::Email => hash_of_address(list, &cell)?,
        MemberCheck::Surname | MemberCheck::Postcode => hash_of_check(&list.key, &cell),
    };
    Ok(hash_of_member(&list.key, entry, value))
}
