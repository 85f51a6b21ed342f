//! Names that may stand for several people, such as `Ada and Ben Quill`. The caller gives their number of tickets.

use std::collections::BTreeSet;

use api_types::batches::TICKETS_PER_GUEST_MAX;
use charts::formats::words;

use super::content::{is_digits, is_listed};
use super::guest_line::Line;
use super::shape::{is_full_name, most};

/// `y`, `e` and `en` are absent, because they also join the parts of one name.
const CONJUNCTIONS: &str = "& + / and und et with mit avec plus";
/// Words in lower case that follow a first name in one person's name. They only spare questions.
const PARTICLES: &str = "de del della dei di da das do dos du van von vom ten ter te zu la le el al bin binti ben ibn";
const FAMILIES: &str = "family familie fam famille familia famiglia ehepaar eheleute";
/// As in `Quill & Partner`.
const COMPANIES: &str = "partner partners co sons sohne cie ltd gmbh inc";

pub fn may_be_party(name: &str) -> bool {
    let bare = name.split('(').next().unwrap_or_default();
    let all = words(bare);
    let has = |list| all.iter().any(|word| is_listed(list, word));
    let mut inner = bare.split([' ', ',']).skip(1);
    let has_conjunction = inner.any(|word| is_listed(CONJUNCTIONS, word)) || joins_first_names(bare);
    let is_joined = has_conjunction && !has(COMPANIES)
        || name.contains("(+")
        || bare.split(", ").filter(|part| is_full_name(part)).count() > 2;
    is_joined || has(FAMILIES) && all.len() > 1 || split_number(name).is_some()
}

/// As in `Anna och Per Lind`, in any language.
fn joins_first_names(name: &str) -> bool {
    let is_capitalized = |word: &str| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphabetic);
    match name.split_whitespace().collect::<Vec<_>>()[..] {
        [first, word, second, _, ..] => {
            is_capitalized(first)
                && is_capitalized(second)
                && word.chars().all(char::is_lowercase)
                && !is_listed(PARTICLES, word)
        }
        _ => false,
    }
}

/// Reads `Ada Quill 2`. The number in `Radio 2` belongs to the name.
fn split_number(name: &str) -> Option<(&str, u8)> {
    let (name, number) = name.rsplit_once(' ')?;
    let count = number.parse().ok().filter(|_| is_digits(number))?;
    (name.contains(' ') && usize::from(count) <= TICKETS_PER_GUEST_MAX).then_some((name, count))
}

/// Reads `2 Ada Quill`.
fn split_first_number(name: &str) -> Option<(&str, u8)> {
    let (number, name) = name.split_once(' ')?;
    let count = number.parse().ok().filter(|_| is_digits(number))?;
    is_full_name(name).then_some((name, count))
}

/// Formatting conventions that the names of a list share.
pub struct Habits {
    pub ends_in_quantity: bool,
    has_running_numbers: bool,
    /// Most names have a comma, and not all between full names, as with `Quill, Ada` or `Ada Quill, Post`.
    has_commas: bool,
}

impl Habits {
    pub fn of(names: &[String]) -> Self {
        let numbers = names.iter().filter_map(|name| Some(split_first_number(name)?.1));
        let bare: Vec<String> = names.iter().map(|name| Line::parse(name).name).collect();
        Self {
            ends_in_quantity: are_numbers_quantities(names),
            has_running_numbers: numbers.clone().count() * 2 > names.len()
                && numbers.is_sorted_by(|one, next| one < next),
            has_commas: most(&bare, |name| name.contains(", ")) && !bare.iter().all(|name| is_pair(name)),
        }
    }

    /// The name without a number that may be its quantity, and that number.
    pub fn split<'a>(&self, name: &'a str) -> Option<(&'a str, u8)> {
        let first = || split_first_number(name).filter(|_| !self.has_running_numbers);
        split_number(name).or_else(first)
    }

    /// Weaker signs than those of [`may_be_party`]: `2 Ada Quill`, `Ada Quill, Ben Orr` and `Ada Quill och fru`.
    pub fn suggest_party(&self, name: &str) -> bool {
        let is_lower = |word: &str| word.chars().all(char::is_lowercase);
        let has_companion = matches!(
            name.rsplitn(3, ' ').collect::<Vec<_>>()[..],
            [last, word, own] if is_lower(last) && is_lower(word) && is_full_name(own)
        );
        self.split(name).is_some() || !self.has_commas && is_pair(name) || has_companion
    }
}

fn is_pair(name: &str) -> bool {
    name.contains(", ") && name.split(", ").all(is_full_name)
}

/// Whether different names end in a number so often that it is their quantity.
fn are_numbers_quantities(names: &[String]) -> bool {
    let numbered = names.iter().filter_map(|name| split_number(name));
    let (all, distinct) = (
        numbered.clone().count(),
        numbered.map(|it| it.0).collect::<BTreeSet<_>>(),
    );
    all > 1 && distinct.len() * 2 > all && most(names, |name| split_number(name).is_some())
}
