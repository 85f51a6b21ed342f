//! Choice of the sheet that has the list.

use std::cmp::Reverse;

use api_types::imports::{FindingCode, ListPreview};
use spreadsheets::{Row, Sheet};

use super::choices::{Choices, ListKind};
use super::content::{has_digit, is_prose};
use super::dates::has_date;
use super::findings::{Fault, fault, listing};
use super::layout::{HeaderRating, VAGUE, known_header, rate_header};
use super::shape::{is_full_name, most};
use super::terms::{Term, Terms};
use super::unclear_columns::CODE_BYTES_MIN;

/// A title, a venue and an author look like names.
const COVER_ROWS_MAX: usize = 3;

/// The index of the sheet to read. If another one has a list too, `preview` gets a fault or a question.
pub fn choose_sheet(sheets: &[Sheet], choices: &Choices, preview: &mut ListPreview) -> Result<usize, Fault> {
    if let Some(number) = choices.sheet {
        let index = number.checked_sub(1).filter(|index| *index < sheets.len());
        return index.ok_or_else(|| fault(FindingCode::SheetUnknown, number));
    }
    let ratings: Vec<_> = sheets
        .iter()
        .map(|sheet| (!sheet.is_hidden, rate_sheet(sheet, choices)))
        .collect();
    let best = (0..sheets.len()).max_by_key(|at| {
        let is_headed = ratings[*at].1 == Evidence::Header;
        (
            ratings[*at],
            if is_headed { 0 } else { sheets[*at].rows().len() },
            Reverse(*at),
        )
    });
    let best = best.ok_or_else(|| fault(FindingCode::Empty, ""))?;
    // The other sheet can have another date, further guests, or the cancellations.
    let (is_shown, evidence) = ratings[best];
    let listed = |least: Evidence| {
        let rated = sheets.iter().zip(&ratings);
        let rivals = rated.filter(|(_, it)| it.0 == is_shown && it.1 >= least.max(Evidence::Heading));
        let names: Vec<&str> = rivals.map(|(sheet, _)| &*sheet.name).collect();
        listing(FindingCode::SheetAmbiguous, &names).filter(|_| names.len() > 1)
    };
    match listed(evidence) {
        Some(fault) => preview.faults.push(fault),
        None => preview.questions.extend(listed(Evidence::Content)),
    }
    Ok(best)
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    None,
    /// A heading that a cover sheet can have as well.
    Heading,
    /// Most rows have a code, an email address or a full name.
    Content,
    Header,
}

fn rate_sheet(sheet: &Sheet, choices: &Choices) -> Evidence {
    let is_code = |cell: &str| {
        let is_plain = cell.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
        cell.len() >= CODE_BYTES_MIN && is_plain && has_digit(cell) && !has_date(cell)
    };
    let has_record = |row: &Row<'_>| match choices.kind {
        ListKind::Tickets => row.filled().all(|cell| has_digit(cell) && !is_prose(cell)) || row.filled().any(is_code),
        ListKind::Guests => row.filled().any(|cell| cell.contains('@')),
    };
    let head: Vec<Row<'_>> = sheet.head().collect();
    let has_name = |row: &Row<'_>| row.filled().any(|cell| is_full_name(cell) && !has_digit(cell));
    let has_records = most(&head, has_record)
        || choices.kind == ListKind::Guests && head.len() > COVER_ROWS_MAX && most(&head, has_name);
    let header = known_header(sheet, choices).filter(|(row, _)| row.body().next().is_some());
    let has_codes = |header: Row<'_>| {
        let first = header.body().next();
        choices.kind == ListKind::Tickets
            && first.is_some_and(|row| {
                let is_key = |at: &usize| rate_header(choices.kind, [header.text(*at)].into_iter()).has_key;
                let code = (0..header.width).find(is_key).map_or("", |at| row.text(at));
                has_digit(code) && !is_prose(code)
            })
    };
    // `Name, Company` is a header, and `Name, First night` a line of a cover sheet.
    let has_names = |header: Row<'_>, rating: HeaderRating| {
        let is_known = |cell| !Terms::of(cell).has(Term::Unknown);
        choices.kind == ListKind::Guests && rating.sum > VAGUE && header.filled().all(is_known)
    };
    match header {
        Some((row, rating)) if rating.has_key && (rating.meanings > 1 || has_codes(row) || has_names(row, rating)) => {
            Evidence::Header
        }
        Some((_, rating)) if rating.meanings > 1 => Evidence::Content,
        _ if has_records => Evidence::Content,
        Some(_) => Evidence::Heading,
        None => Evidence::None,
    }
}
