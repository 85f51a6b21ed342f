//! Removal of the titles, subheadings and footers among the rows of a list.

use api_types::imports::ColumnMeaning::{Email, FirstName, LastName, Name, Seat};
use charts::formats::{SeatColumn, words};
use spreadsheets::Row;

use super::columns::Columns;
use super::content::{has_digit, is_listed, is_prose, tidy};
use super::dates::{has_date, is_date, is_fixture};
use super::guest_line::Line;
use super::layout::{Layout, is_lone};
use super::odd_tickets::CodeForm;
use super::shape::{is_full_name, most};
use super::status_words::{DATE, is_void_phrase, status_key};
use super::terms::{GROUP_WORDS, Term, Terms};

/// Words for occasions and for groups of guests.
pub const TITLE_WORDS: &str = "premiere opening night gala concert matinee press media sponsors partners vip vips staff crew cast artists \
    friends board guests comps list konzert vorstellung presse sponsoren ehrengaste gaste mitarbeiter ensemble freunde freikarten liste \
    invites invitations partenaires mecenes estreno prensa patrocinadores invitados invitaciones lista pers gasten genodigden \
    vrijkaarten stampa ospiti invitati";

/// As in `Table 4`, `Top table` and `Row C`.
pub fn names_group(text: &str) -> bool {
    let words = words(text);
    let is_label = |word: &String| has_digit(word) || word.len() == 1;
    let stem = |word: &str| word.trim_end_matches(|it: char| it.is_ascii_digit()).to_owned();
    match &words[..] {
        [first, ..] if is_listed(GROUP_WORDS, &stem(first)) => true,
        [_, last] if is_listed("table tisch", last) => true,
        [first, label] => SeatColumn::of(first).is_some() && is_label(label) && !text.ends_with('.'),
        _ => false,
    }
}

/// Whether a subheading only says who the people below it are or where they sit, or is a letter of the alphabet.
pub fn names_audience(text: &str) -> bool {
    let is_known = |word: &String| is_listed(TITLE_WORDS, word) || word.len() == 1 && !has_digit(word);
    names_group(text) || words(text).iter().all(is_known)
}

/// Removes the rows without a code, also subheadings and footers whose text is in the column of the codes.
pub fn remove_rows_without_code<'a>(rows: &mut Vec<Row<'a>>, column: usize, is_json: bool) -> Vec<Row<'a>> {
    let form = CodeForm::of(rows, column);
    let is_sentence = |row: &Row<'_>| {
        let (text, cells) = (row.text(column), row.filled().len());
        cells <= 2 && is_prose(text) || cells == 1 && row.width > 1 && is_date(text)
    };
    let skips_sentences = !is_json && !most(rows, is_sentence);
    // In a list with one column, a word can be a code as well.
    let has_details =
        !most(rows, |row| is_lone(*row) && has_digit(row.text(column))) && rows.iter().any(|row| !is_lone(*row));
    let is_title = |row: &Row<'_>| {
        let text = row.text(column);
        !is_json && is_lone(*row) && form.is_word(text) && (has_details || is_guest_heading(text))
    };
    let lacks_code = |row: &mut Row<'_>| {
        !tidy(row.text(column)).contains(char::is_alphanumeric) || skips_sentences && is_sentence(row) || is_title(row)
    };
    rows.extract_if(.., lacks_code).collect()
}

/// Whether a footer says that the list goes on, as `Page 1 of 3` does, or `1 to 10 of 27` below 10 `rows`.
pub fn announces_more(row: Row<'_>, rows: usize) -> bool {
    let text = row.filled().next().unwrap_or_default();
    let numbers: Vec<usize> = words(text).iter().filter_map(|word| word.parse().ok()).collect();
    let has_more = match numbers[..] {
        [1, pages] => pages > 1,
        [1, shown, all] => shown == rows && all > shown,
        _ => false,
    };
    has_more && is_lone(row) && !has_date(text)
}

/// Whether a row without a code has a holder or a seat, as a ticket does.
pub fn is_ticket(row: Row<'_>, columns: &Columns) -> bool {
    let cell = |meaning| columns.position(meaning).map_or("", |at| row.text(at));
    let is_holder = |text: &str| is_full_name(text) && !has_digit(text) && !is_fixture(text);
    match row.filled().len() {
        1 => is_holder(cell(Name)),
        2 => is_holder(cell(Name)) || [FirstName, LastName].iter().all(|it| !cell(*it).is_empty()),
        _ => [Name, FirstName, LastName, Seat].iter().any(|it| !cell(*it).is_empty()),
    }
}

/// Whether a line of a guest list is certainly not a guest: `Press:`, `== Press ==`, `Guest list`, `Declined` or a
/// date.
pub fn is_guest_heading(cell: &str) -> bool {
    const RULES: [char; 6] = ['-', '=', '*', '#', '_', '—'];
    let text = tidy(cell);
    let terms = Terms::of(&text);
    // `1. May` and `Jan +1` are guests.
    let is_dated = is_date(&text) && has_date(&Line::parse(&text).name);
    !text.contains('@')
        && (text.ends_with(':')
            || text.starts_with(RULES) && text.ends_with(RULES)
            || terms.has(Term::List) && terms.has(Term::Holder)
            || is_void_phrase(&text)
            || is_dated)
}

/// Moves the subheadings and footers of a guest list to its skipped lines. Returns those that lack nothing but a name.
pub fn skip_guest_headings<'a>(layout: &mut Layout<'a>, columns: &Columns) -> Vec<Row<'a>> {
    let person = [Name, FirstName, LastName, Email].map(|it| columns.position(it));
    let footer = layout.header.and(layout.rows.last()).map(|row| row.line);
    let mut nameless = Vec::new();
    let is_heading = |row: &mut Row<'a>| {
        let mut cells = person.iter().flatten().map(|at| tidy(row.text(*at)));
        let Some(text) = cells.find(|cell| !cell.is_empty()) else {
            let has_text = row.filled().any(|cell| cell.starts_with(char::is_alphabetic));
            nameless.extend((has_text && !is_lone(*row)).then_some(*row));
            return true;
        };
        // As in `Exported on 2 Nov 2026`.
        let is_footer =
            || footer == Some(row.line) && !text.contains('@') && has_date(&text) && status_key(&text) == DATE;
        if is_lone(*row) {
            is_guest_heading(&text) || is_footer()
        } else {
            text.ends_with(':') && cells.all(|cell| cell.is_empty())
        }
    };
    layout
        .skipped
        .extend(layout.rows.extract_if(.., is_heading).map(|row| row.line));
    layout.skipped.sort_unstable();
    nameless
}
