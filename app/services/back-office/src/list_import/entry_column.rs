//! Detection of the header of an access list, and of the one column that has its entries.

use std::cmp::Reverse;

use api_types::imports::{ColumnMeaning, FindingCode};
use catalogue::ListKind as EntryKind;
use charts::formats::words;
use spreadsheets::{Row, Sheet};

use super::choices::Choices;
use super::column::Column;
use super::content::{has_digit, is_listed, is_prose};
use super::findings::{Fault, fault};
use super::layout::{COLUMNS_MAX, Layout, is_lone, is_total_row};
use super::terms::{Term, Terms};

const CODE_WORDS: &str = "voucher coupon gutschein password passwort kennwort key schlussel";
/// Beginnings of words.
const MEMBER_WORDS: &str = "member mitglied membre adherent soci miembro lid fan";
/// Ends of words.
const NUMBER_WORDS: &str = "number numbers nummer nummern nr no id";

/// How well a heading names the entries; 0 if it does not.
fn rate(kind: EntryKind, heading: &str) -> u8 {
    let (terms, words) = (Terms::of(heading), words(heading));
    let has_word = |list: &str, test: fn(&str, &str) -> bool| {
        list.split(' ').any(|known| words.iter().any(|word| test(word, known)))
    };
    let ends_with = |list| has_word(list, |word, end| word.ends_with(end));
    let (is_exact, is_likely) = match kind {
        EntryKind::Emails => (terms.is(Term::Email, &[Term::Address]), terms.has(Term::Email)),
        EntryKind::Codes => {
            let is_code = terms.has(Term::Code)
                || ends_with("code codes")
                || words.iter().any(|word| is_listed(CODE_WORDS, word));
            (terms.is(Term::Code, &[]), is_code && !terms.has(Term::Address))
        }
        EntryKind::MemberNumbers => {
            let is_member = has_word(MEMBER_WORDS, |word, start| word.starts_with(start));
            let is_number = terms.has_any(&[Term::Number, Term::Id]) || ends_with(NUMBER_WORDS);
            let is_customer_number = is_number && terms.has(Term::Buyer);
            (
                is_member && is_number,
                is_member && words.len() == 1 || is_customer_number,
            )
        }
    };
    if has_digit(heading) || heading.contains('@') {
        0
    } else {
        u8::from(is_likely) + 2 * u8::from(is_exact)
    }
}

/// Whether a cell has the form of an entry, and not that of a heading or a title.
fn is_like_entry(kind: EntryKind, cell: &str) -> bool {
    let is_word = || cell.chars().skip(1).all(|it| !it.is_uppercase());
    match kind {
        EntryKind::Emails => cell.contains('@'),
        _ if cell.contains('@') || is_prose(cell) => false,
        EntryKind::MemberNumbers => has_digit(cell),
        EntryKind::Codes => has_digit(cell) || !is_word(),
    }
}

/// The best row with a known heading. A title such as "Presale codes" has another heading below it, or fewer cells.
fn known_header<'a>(kind: EntryKind, head: &[Row<'a>]) -> Option<Row<'a>> {
    let rated = head.iter().enumerate().filter_map(|(at, row)| {
        let below = head.get(at + 1);
        let ratings = (0..row.width.min(COLUMNS_MAX)).filter_map(|column| {
            let (rating, next) = (rate(kind, row.text(column)), below.map_or("", |it| it.text(column)));
            (rating > 0 && rate(kind, next) == 0).then(|| (is_like_entry(kind, next), rating))
        });
        Some(((!is_lone(*row), ratings.max()?, Reverse(at)), *row))
    });
    rated.max_by_key(|(rating, _)| *rating).map(|(_, row)| row)
}

pub fn layout<'a>(kind: EntryKind, sheet: &'a Sheet, choices: &Choices) -> Result<Layout<'a>, Fault> {
    if choices.header_line.is_some() {
        return Layout::of(sheet, choices).map(without_footer);
    }
    let head: Vec<Row<'_>> = sheet.head().collect();
    let has_entry = |row: &Row<'_>| row.filled().any(|cell| is_like_entry(kind, cell));
    // Codes without a digit can look like words. Only the first of them is then taken for a heading, if it is a known
    // one.
    let is_mixed = head.iter().filter(|row| has_entry(row)).count() * 3 > head.len();
    let is_full = |row: &Row<'_>| head.last().is_some_and(|last| is_lone(*last)) || !is_lone(*row);
    let first = head.iter().position(|row| has_entry(row) && is_full(row));
    let titles = &head[..first.filter(|_| is_mixed).unwrap_or(0)];
    let header = known_header(kind, &head).or(titles.last().copied().filter(is_full));
    let last_title = header.or(titles.last().copied()).map(|row| row.line);
    let is_above = |row: &Row<'_>| Some(row.line) <= last_title;
    let (totals, rows): (Vec<_>, Vec<_>) = match header {
        Some(header) => header.body().partition(is_total_row),
        None => sheet.rows().skip_while(is_above).partition(is_total_row),
    };
    let skipped = sheet.rows().take_while(is_above).chain(totals).map(|row| row.line);
    let skipped = skipped
        .filter(|line| header.is_none_or(|it| it.line != *line))
        .collect();
    Ok(without_footer(Layout { header, rows, skipped }))
}

/// Skips a last line such as "Exported by Ada", if an empty line sets it apart.
fn without_footer(mut layout: Layout<'_>) -> Layout<'_> {
    if let [.., before, last] = layout.rows[..]
        && last.line > before.line + 1
        && is_lone(last)
        && last.filled().all(|cell| is_prose(cell) && !cell.contains('@'))
    {
        layout.rows.pop();
        layout.skipped.push(last.line);
    }
    layout
}

/// The only column with content, or the one that its heading or its cells set apart. `None` if the caller has to
/// choose.
pub fn detect(kind: EntryKind, columns: &[Column]) -> Option<usize> {
    let is_open = |column: &Column| !column.is_chosen && !column.sample.is_empty();
    let rating = |column: &Column| {
        let fits = column.mostly(|cell| is_like_entry(kind, cell));
        let named = rate(kind, &column.heading);
        // Any number has the form of a member number, so a heading that names something else rules it out.
        let is_possible = kind == EntryKind::Emails || named > 0 || column.heading.is_empty();
        (fits && is_possible, named)
    };
    let open = || columns.iter().enumerate().filter(|(_, it)| is_open(it));
    let best = open().map(|(_, it)| rating(it)).max()?;
    match open().filter(|(_, it)| rating(it) == best).collect::<Vec<_>>()[..] {
        [(at, _)] => Some(at),
        _ => None,
    }
}

/// The column that the caller has chosen.
pub fn chosen(choices: &Choices, meaning: ColumnMeaning) -> Result<Option<usize>, Fault> {
    let chosen = choices.columns.iter().filter(|(_, it)| **it == meaning);
    match chosen.map(|(at, _)| *at).collect::<Vec<_>>()[..] {
        [] => Ok(None),
        [at] => Ok(Some(at)),
        [first, second, ..] => Err(fault(
            FindingCode::MeaningRepeated,
            format!("{}, {}", first + 1, second + 1),
        )),
    }
}
