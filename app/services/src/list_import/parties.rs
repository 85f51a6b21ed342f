//! Names that may stand for several people, such as `Ada and Ben Quill`. The caller gives their number of tickets.

use std::collections::BTreeSet;

use api_types::batches::TICKETS_PER_GUEST_MAX;
use charts::formats::words;

use super::content::{is_digits, is_listed};
use super::shape::{is_full_name, most};

/// `y`, `e` and `en` are absent, because they also join the parts of one name.
const CONJUNCTIONS: &str = "& + / and und et with mit avec plus";
/// Words in lower case that follow a first name in one person's name. They only spare questions.
const PARTICLES: &str =
    "de del della dei di da das do dos du van von vom ten ter te zu la le el al bin binti ben ibn";
const FAMILIES: &str = "family familie fam famille familia famiglia ehepaar eheleute";
/// As in `Quill & Partner`.
const COMPANIES: &str = "partner partners co sons sohne cie ltd gmbh inc";

pub fn may_be_party(name: &str) -> bool {
    let bare = name.split('(').next().unwrap_or_default();
    let all = words(bare);
    let has = |list| all.iter().any(|word| is_listed(list, word));
    let mut inner = bare.split([' ', ',']).skip(1);
    let has_conjunction =
        inner.any(|word| is_listed(CONJUNCTIONS, word)) || joins_first_names(bare);
    let is_joined = has_conjunction && !has(COMPANIES)
        || name.contains("(+")
        || bare.split(", ").filter(|part| is_full_name(part)).count() > 2;
    is_joined || has(FAMILIES) && all.len() > 1 || split_number(name).is_some()
}

/// As in `Anna och Per Lind`, in any language.
fn joins_first_names(name: &str) -> bool {
    let is_capitalized =
        |word: &str| word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphabetic);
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
pub fn split_number(name: &str) -> Option<(&str, u8)> {
    let (name, number) = name.rsplit_once(' ')?;
    let count = number.parse().ok().filter(|_| is_digits(number))?;
    (name.contains(' ') && usize::from(count) <= TICKETS_PER_GUEST_MAX).then_some((name, count))
}

/// Whether different names end in a number so often that it is their quantity.
pub fn are_numbers_quantities(names: &[String]) -> bool {
    let numbered = names.iter().filter_map(|name| split_number(name));
    let (all, distinct) = (
        numbered.clone().count(),
        numbered.map(|it| it.0).collect::<BTreeSet<_>>(),
    );
    all > 1 && distinct.len() * 2 > all && most(names, |name| split_number(name).is_some())
}
