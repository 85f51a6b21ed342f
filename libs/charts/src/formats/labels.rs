//! Names and labels as people type them.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::collections::HashMap;

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::letters::is_of_names;

/// Composed letters, single spaces, and nothing invisible.
pub fn clean(text: &str) -> Cow<'_, str> {
    let is_simple = |byte: u8| (b' '..=b'~').contains(&byte);
    if text.bytes().all(is_simple) && !text.contains("  ") {
        return text.trim().into();
    }
    let spaced = text.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let words = spaced.map(|word| {
        word.chars()
            .filter(|letter| !is_invisible(*letter))
            .map(narrow)
            .nfc()
            .collect::<String>()
    });
    let words: Vec<String> = words.filter(|word| !word.is_empty()).collect();
    words.join(" ").into()
}

/// Letters and digits of the width that keyboards in Asia give them are the same letters and digits.
fn narrow(letter: char) -> char {
    match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        other => other,
    }
}

/// Marks of direction, soft hyphens and spaces without a width. Joiners belong to words in several scripts.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// The label of a row or a chair: as [`clean`], and whole numbers without the fraction that programs add to them.
pub fn label(text: &str) -> Cow<'_, str> {
    let text = clean(text);
    let whole = text.split_once(['.', ',']).filter(|(whole, fraction)| {
        let are_digits = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        are_digits(whole) && are_digits(fraction) && fraction.bytes().all(|byte| byte == b'0')
    });
    match whole.map(|(whole, _)| whole.len()) {
        // `1.000` is a thousand in some countries; nobody writes it on a chair.
        Some(end) if text.len() - end <= 3 => text[..end].to_owned().into(),
        _ => text,
    }
}

/// A name with the letters that names of blocks may have.
pub(super) fn block_name(name: &str) -> String {
    let name = clean(name);
    let plain = |letter: char| if is_of_names(letter) { letter } else { ' ' };
    let given: String = name.chars().map(plain).collect();
    given.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Names of blocks, with the number that an equal one gets next.
#[derive(Default)]
pub(super) struct Names(HashMap<String, u32>);

impl Names {
    /// `name`, or else the first of `name 2`, `name 3` and so on that is not taken.
    pub(super) fn unique(&mut self, name: String) -> String {
        let Some(mut next) = self.0.get(&name).copied() else {
            self.0.insert(name.clone(), 2);
            return name;
        };
        let free = loop {
            let numbered = format!("{name} {next}");
            next += 1;
            if !self.0.contains_key(&numbered) {
                break numbered;
            }
        };
        self.0.insert(name, next);
        self.0.insert(free.clone(), 2);
        free
    }
}

/// Lower-case letters without accents, and digits, as words.
pub fn words(text: &str) -> Vec<String> {
    let accents = '\u{300}'..='\u{36f}';
    let lower = text.chars().flat_map(char::to_lowercase);
    let plain: String = lower.nfd().filter(|letter| !accents.contains(letter)).nfc().collect();
    let words = plain.split(|letter: char| !letter.is_alphanumeric() && !is_combining_mark(letter));
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// Words of a name such as `rowSeat`, as programs write them.
pub(super) fn divided(name: &str) -> String {
    let mut text = String::with_capacity(name.len() + 4);
    let mut before = ' ';
    for letter in name.chars() {
        if before.is_lowercase() && letter.is_uppercase() || before.is_ascii_digit() && letter.is_alphabetic() {
            text.push(' ');
        }
        text.push(letter);
        before = letter;
    }
    text
}

/// The place of a label among those of its kind: `2` before `10`, `Z` before `AA`, `Box 2` before `Box 10`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    /// What is before the number; the same for all letters. Labels of different kinds have no natural order.
    pub kind: String,
    pub value: u64,
    /// What follows the number, as in `12a`.
    pub rest: String,
}

pub(super) fn rank(label: &str) -> Rank {
    let letters = label.chars().count();
    if letters <= 2 && label.chars().all(char::is_alphabetic) {
        let value = label
            .chars()
            .flat_map(char::to_uppercase)
            .fold(letters as u64, |value, letter| {
                (value << 21) + u64::from(u32::from(letter))
            });
        return Rank {
            kind: "letters".to_owned(),
            value,
            rest: String::new(),
        };
    }
    let is_digit = |letter: char| letter.is_ascii_digit();
    let start = label.find(is_digit).unwrap_or(label.len());
    let digits = &label[start..];
    let end = digits.find(|letter| !is_digit(letter)).unwrap_or(digits.len());
    Rank {
        kind: label[..start].to_owned(),
        value: digits[..end].parse().unwrap_or(u64::MAX),
        rest: digits[end..].to_owned(),
    }
}

/// Sorts by labels, those of each kind in their natural order. The kinds stay in the order in which they first appear.
pub(super) fn sort_naturally<T>(items: &mut [T], label: impl Fn(&T) -> &str) {
    let mut kinds: HashMap<String, usize> = HashMap::new();
    let mut keys = HashMap::new();
    for item in items.iter() {
        let label = label(item);
        if !keys.contains_key(label) {
            let Rank { kind, value, rest } = rank(label);
            let next = kinds.len();
            let kind = *kinds.entry(kind).or_insert(next);
            keys.insert(label.to_owned(), (kind, value, rest));
        }
    }
    items.sort_by(|a, b| match (keys.get(label(a)), keys.get(label(b))) {
        (Some(a), Some(b)) => a.cmp(b),
        _ => Ordering::Equal,
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_kept_as_people_read_them() {
        for (typed, read) in [
            ("1.0", "1"),
            ("12,00", "12"),
            (" A ", "A"),
            ("1.5", "1.5"),
            ("1.000", "1.000"),
            ("Box\u{a0}1", "Box 1"),
            ("ชั้น 1", "ชั้น 1"),
            ("Bu\u{308}hne", "Bühne"),
            ("\u{200e}A\u{feff}", "A"),
            ("Ａ１２", "A12"),
            ("", ""),
        ] {
            assert_eq!(label(typed), read);
        }
        assert_eq!(block_name("ชั้น 1 / บน"), "ชั้น 1 บน");
        assert_eq!(
            words("  Hauptbühne (S T A G E)"),
            ["hauptbuhne", "s", "t", "a", "g", "e"]
        );
    }

    #[test]
    fn labels_have_a_natural_order_among_their_kind() {
        let sorted = |text: &'static str| {
            let mut labels: Vec<&str> = text.split(' ').collect();
            sort_naturally(&mut labels, |label| label);
            labels.join(" ")
        };
        assert_eq!(sorted("1 10 2 12a 12 3"), "1 2 3 10 12 12a");
        assert_eq!(sorted("AA B A Z BB"), "A B Z AA BB");
        assert_eq!(sorted("B2 B10 B1 3 A C"), "B1 B2 B10 3 A C");
        assert_eq!(sorted("Front Middle Back"), "Front Middle Back");
    }
}
