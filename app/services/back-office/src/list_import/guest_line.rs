//! Parser of a guest's line, such as `Noor Haddad +1, noor@example.org`.

use charts::formats::words;

use super::content::{is_digits, is_listed};
use super::terms::{Term, Terms};

const PHONE_DIGITS_MIN: usize = 7;
const CONJUNCTIONS: &str = "+ & plus and with und mit et avec y con en met e";
/// Words for one companion without a name.
const COMPANIONS: &str = "one guest companion partner wife husband spouse friend eins gast begleitung begleitperson partnerin frau mann \
    invite accompagnant accompagnante accompagnateur conjoint acompanante pareja introduce introducee accompagnatore";

/// A name with what was written beside it.
#[derive(Default)]
pub struct Line<'a> {
    pub name: String,
    pub emails: Vec<&'a str>,
    pub tickets: Option<u32>,
}

impl<'a> Line<'a> {
    pub fn parse(text: &'a str) -> Self {
        let (mut line, mut names) = (Self::default(), Vec::new());
        let separators: &[char] = if text.contains('@') {
            &[',', ';', '<', '>']
        } else {
            &[',', ';']
        };
        for part in without_bullet(text).split(separators) {
            let (emails, words): (Vec<&str>, Vec<&str>) = part.split_whitespace().partition(|word| word.contains('@'));
            let bare = |email: &'a str| email.trim_matches(['(', ')', '"']).trim_start_matches("mailto:");
            line.emails.extend(emails.into_iter().map(bare));
            let words = words.join(" ");
            let (name, tickets) = split_quantity(without_phone(&words).trim_end_matches([' ', '-', '–', ':']));
            // A bare number before the name is a running number.
            if !(names.is_empty() && line.emails.is_empty() && is_digits(&words)) {
                line.tickets = tickets.or(line.tickets);
            }
            names.extend((!name.is_empty()).then_some(name));
        }
        let name = names.join(", ");
        let unquoted = name.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        line.name = unquoted.unwrap_or(&name).to_owned();
        line
    }
}

pub fn without_bullet(text: &str) -> &str {
    let is_bullet =
        |word: &str| matches!(word, "-" | "*" | "•") || word.strip_suffix(['.', ')']).is_some_and(is_digits);
    text.split_once(' ')
        .filter(|(first, _)| is_bullet(first))
        .map_or(text, |(_, rest)| rest)
}

fn without_phone(text: &str) -> &str {
    let name = text.trim_end_matches(|sign: char| sign.is_ascii_digit() || " +-/()".contains(sign));
    let number = &text[name.len()..];
    let is_phone = number.trim_start_matches([' ', '-', '(']).starts_with(['+', '0']) && !name.ends_with('.')
        && number.bytes().filter(u8::is_ascii_digit).count() >= PHONE_DIGITS_MIN
        // In `Noor +1 0170 0000000`, the first number counts companions.
        && !number.split(' ').any(|word| word.len() == 2 && word.starts_with('+'));
    if is_phone { name } else { text }
}

/// The name, and the number of tickets if one is written. The number in `Radio 2` belongs to the name.
fn split_quantity(text: &str) -> (String, Option<u32>) {
    let found = number(text)
        .map(|count| ("", count))
        .or_else(|| after_sign(text))
        .or_else(|| in_words(text))
        .or_else(|| before_name(text));
    if let Some((name, count)) = found {
        return (name.trim_end_matches([' ', '(', '-', '–', ':']).to_owned(), Some(count));
    }
    // As in `Noor +1 (press)`.
    let inside = text.split_once('+').and_then(|(name, rest)| {
        let (count, remark) = rest.trim_start().split_once(' ')?;
        let count = number(count).filter(|_| !remark.starts_with(|first: char| ('1'..='9').contains(&first)))?;
        let name = format!("{} {remark}", name.trim_end_matches([' ', '(']));
        Some((without_phone(name.trim()).to_owned(), Some(count.saturating_add(1))))
    });
    inside.unwrap_or_else(|| (text.to_owned(), None))
}

/// Reads `2` and `2 tickets`.
fn number(text: &str) -> Option<u32> {
    let text = text.trim_matches([' ', ')']);
    let (digits, unit) = text.split_once(' ').unwrap_or((text, ""));
    let units = [Term::Ticket, Term::Holder, Term::Quantity];
    let count = digits.parse().ok().filter(|_| is_digits(digits))?;
    let terms = Terms::of(unit);
    (unit.is_empty() || units.iter().any(|term| terms.is(*term, &[]))).then_some(count)
}

/// Reads `Noor +1`, `Noor (2)`, `Noor x2` and `Noor: 2`.
fn after_sign(text: &str) -> Option<(&str, u32)> {
    let adding = ["+", " plus ", " and ", " with ", " mit "].map(|sign| (sign, 1));
    let counting = ["(", " x", "×", ": ", " - ", " – "].map(|sign| (sign, 0));
    adding.into_iter().chain(counting).find_map(|(sign, own)| {
        let (name, rest) = text.rsplit_once(sign)?;
        Some((name, number(rest)?.saturating_add(own)))
    })
}

/// Reads `Noor and guest`, `Noor 2 tickets` and `Noor 2x`. `Quill & Partner` is a company.
fn in_words(text: &str) -> Option<(&str, u32)> {
    let (rest, last) = text.rsplit_once(' ')?;
    if let Some(count) = last.strip_suffix(['x', '×']).and_then(number) {
        return Some((rest, count));
    }
    let (name, before) = rest.rsplit_once([' ', '(']).unwrap_or(("", rest));
    let has_companion = is_listed(CONJUNCTIONS, &before.to_lowercase())
        && is_listed(COMPANIONS, &words(last).concat())
        && (before, last) != ("&", "Partner");
    if has_companion {
        Some((name, 2))
    } else {
        Some((name, number(&text[name.len()..])?))
    }
}

/// Reads `2x Noor`.
fn before_name(text: &str) -> Option<(&str, u32)> {
    ["x ", "× "].into_iter().find_map(|sign| {
        let (first, name) = text.split_once(sign)?;
        Some((name, number(first)?))
    })
}
