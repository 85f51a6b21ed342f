//! The second column of a list of member numbers that can be guessed. Without it, a stranger would use up a member's
//! number.

use std::collections::BTreeMap;

use api_types::imports::{ColumnMeaning, FindingCode, ListPreview};
use api_types::phases::{LISTED_CODE_CHARS_MIN, LISTED_CODE_DIGITS_MIN};
use catalogue::{ListKind, MemberCheck};
use charts::formats::words;
use sale::vouchers::text::letters;
use spreadsheets::Row;

use super::choices::Choices;
use super::content::{is_digits, is_listed};
use super::findings::{Fault, fault};
use super::layout::Layout;
use super::terms::{Term, Terms};

const POSTCODE_WORDS: &str = "postcode postal zip zipcode plz postleitzahl cap";
/// Numbers that differ only in this many last characters before a shared ending are neighbours, also with a check
/// digit.
const NEIGHBOUR_CHARS: usize = 3;
/// In the order of preference. An address needs no typing, and the sign-in proves it.
const CHECKS: [(MemberCheck, ColumnMeaning); 3] = [
    (MemberCheck::Email, ColumnMeaning::Email),
    (MemberCheck::Surname, ColumnMeaning::LastName),
    (MemberCheck::Postcode, ColumnMeaning::Postcode),
];

#[derive(Clone, Copy)]
pub struct CheckColumn {
    pub check: MemberCheck,
    pub at: usize,
}

/// The column that the caller has chosen, or else one that a heading names, if the numbers in the column `numbers` need
/// it. The preview gets its meaning.
pub fn column(
    layout: &Layout<'_>,
    numbers: usize,
    choices: &Choices,
    preview: &mut ListPreview,
) -> Result<Option<CheckColumn>, Fault> {
    let chosen = choices.columns.iter().filter_map(|(at, meaning)| {
        let (check, _) = CHECKS.into_iter().find(|(_, known)| known == meaning)?;
        Some(CheckColumn { check, at: *at })
    });
    match chosen.collect::<Vec<_>>()[..] {
        [] => {}
        [column] => return Ok(Some(column)),
        [first, second, ..] => {
            let both = format!("{}, {}", first.at + 1, second.at + 1);
            return Err(fault(FindingCode::MeaningRepeated, both));
        }
    }
    if !can_be_guessed(&layout.rows, numbers) {
        return Ok(None);
    }
    let open = (0..preview.columns.len()).filter(|at| *at != numbers && !choices.columns.contains_key(at));
    let named = CHECKS.into_iter().flat_map(|(check, meaning)| {
        let is_named = move |at: &usize| layout.header.is_some_and(|row| names(row.text(*at), check));
        open.clone()
            .filter(is_named)
            .map(move |at| (CheckColumn { check, at }, meaning))
    });
    let gaps = |at: usize| layout.rows.iter().filter(|row| row.text(at).trim().is_empty()).count();
    let best = named.min_by_key(|(column, _)| (is_widely_shared(&layout.rows, column.at), gaps(column.at)));
    let (column, meaning) = best.ok_or_else(|| fault(FindingCode::CheckMissing, ""))?;
    preview.columns[column.at].meaning = meaning;
    Ok(Some(column))
}

/// The check of the column that [`column()`] has found.
pub fn of_preview(kind: ListKind, preview: &ListPreview) -> Option<MemberCheck> {
    let is_read = |meaning| preview.columns.iter().any(|it| it.meaning == meaning);
    let (check, _) = CHECKS.into_iter().find(|(_, meaning)| is_read(*meaning))?;
    (kind == ListKind::MemberNumbers).then_some(check)
}

fn names(heading: &str, check: MemberCheck) -> bool {
    let terms = Terms::of(heading);
    match check {
        MemberCheck::Email => terms.is(Term::Email, &[Term::Address]),
        MemberCheck::Surname => terms.is(Term::Last, &[Term::Name]),
        MemberCheck::Postcode => words(heading).iter().any(|word| is_listed(POSTCODE_WORDS, word)),
    }
}

/// Whether more than two rows, and more than a quarter of all, have the same value, as the postcode of a local club.
fn is_widely_shared(rows: &[Row<'_>], at: usize) -> bool {
    let mut counts = BTreeMap::<String, usize>::new();
    for value in rows.iter().map(|row| letters(row.text(at))) {
        *counts.entry(value).or_default() += 1;
    }
    counts.into_values().any(|count| count > 2 && count * 4 > rows.len())
}

/// The number of last characters that all numbers share, such as a year or a branch.
fn shared_ending(numbers: &[String]) -> usize {
    let shared = |pair: &[String]| {
        let ends = pair[0].chars().rev().zip(pair[1].chars().rev());
        ends.take_while(|(one, other)| one == other).count()
    };
    numbers.windows(2).map(shared).min().unwrap_or(0)
}

/// Whether a number is shorter than a listed code has to be, or more than a tenth of the numbers have a neighbour.
fn can_be_guessed(rows: &[Row<'_>], at: usize) -> bool {
    let numbers = rows.iter().map(|row| letters(row.text(at)));
    let mut numbers: Vec<String> = numbers.filter(|it| !it.is_empty()).collect();
    numbers.sort_unstable();
    numbers.dedup();
    let is_short = |number: &String| {
        if is_digits(number) {
            number.len() < LISTED_CODE_DIGITS_MIN
        } else {
            number.chars().count() < LISTED_CODE_CHARS_MIN
        }
    };
    let ending = shared_ending(&numbers);
    let stem = |number: &str| number.chars().rev().skip(ending + NEIGHBOUR_CHARS).collect::<String>();
    let neighbours = numbers.windows(2).filter(|pair| stem(&pair[0]) == stem(&pair[1]));
    numbers.iter().any(is_short) || neighbours.count() * 10 > numbers.len()
}
