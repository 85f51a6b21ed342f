//! Creditor references with check digits (ISO 11649), as in `RF18 5390 0754 7034`.

use std::fmt;

use crate::iban::{compact, grouped};

const PREFIX: &str = "RF";
const CHARS_MAX: usize = 25;
/// Precedes the id of a transfer in a payout file, so that statements are matched with it.
const TRANSFER_MARK: &str = "USH";

/// The id of a transfer as the bank gets it.
pub fn transfer_mark(id: u128) -> String {
    format!("{TRANSFER_MARK}{id:032X}")
}

/// The id of the first [`transfer_mark`] in a remittance text.
pub fn transfer_in(text: &str) -> Option<u128> {
    let mut letters = text.to_uppercase();
    letters.retain(char::is_alphanumeric);
    letters
        .match_indices(TRANSFER_MARK)
        .find_map(|(at, mark)| u128::from_str_radix(letters.get(at + mark.len()..)?.get(..32)?, 16).ok())
}

/// A reference with correct check digits, in capitals and without spaces.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reference(String);

impl Reference {
    /// The reference whose [body](Self::body) is a number in 16 hexadecimal digits. These contain neither I nor O.
    pub fn of_number(number: u64) -> Self {
        let body = format!("{number:016X}");
        Self(format!("{PREFIX}{:02}{body}", check_digits(PREFIX, &body)))
    }

    /// The inverse of [`Self::of_number`]; `None` for other references.
    pub fn number(&self) -> Option<u64> {
        let body = Some(self.body()).filter(|body| body.len() == 16)?;
        u64::from_str_radix(body, 16).ok()
    }

    /// Accepts spaces and lower case. `None` if the form or the check digits are wrong.
    pub fn parse(text: &str) -> Option<Self> {
        let text = compact(text, CHARS_MAX)?;
        (text.starts_with(PREFIX) && has_check_digits(&text)).then_some(Self(text))
    }

    /// The references in a remittance text, each once. Banks break lines anywhere and join fields without a space, so
    /// everything but letters and digits is ignored. The end of a reference is then unknown: one of [`Self::of_number`]
    /// is taken whatever follows it, and any other has to end with a word.
    pub fn find_in(text: &str) -> Vec<Self> {
        let (mut joined, mut word_ends) = (String::new(), Vec::new());
        for word in text.split(|it: char| !it.is_ascii_alphanumeric()) {
            joined.push_str(&word.to_ascii_uppercase());
            word_ends.push(joined.len());
        }
        word_ends.dedup();
        let mut found = Vec::new();
        for (start, _) in joined.match_indices(PREFIX) {
            let until = |end: usize| Self::parse(joined.get(start..end)?);
            let numbered = until(start + 20).filter(|it| it.number().is_some());
            let ends = &word_ends[word_ends.partition_point(|end| *end <= start)..];
            let ends = ends.iter().take_while(|end| **end <= start + CHARS_MAX);
            let reference = numbered.or_else(|| ends.filter_map(|end| until(*end)).last());
            found.extend(reference.filter(|it| !found.contains(it)));
        }
        found
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The part behind the check digits.
    pub fn body(&self) -> &str {
        &self.0[4..]
    }

    /// In groups of four, for people.
    pub fn grouped(&self) -> String {
        grouped(&self.0)
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// The check digits (ISO 7064, MOD 97-10) between a prefix of two letters and `body`, from 2 to 98.
fn check_digits(prefix: &str, body: &str) -> u32 {
    let all = body.chars().chain(prefix.chars()).chain(['0', '0']);
    let values = all.filter_map(|it| it.to_digit(36));
    98 - values.fold(0, |rest, value| (rest * if value < 10 { 10 } else { 100 } + value) % 97)
}

/// `text` is a result of [`compact`].
fn has_check_digits(text: &str) -> bool {
    text.len() > 4 && text[2..4] == format!("{:02}", check_digits(&text[..2], &text[4..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_are_found_in_remittance_texts_unless_they_have_a_typing_error() {
        let example = Reference::parse("rf18 5390 0754 7034").unwrap();
        assert_eq!(example.to_string(), "RF18539007547034");
        assert_eq!(example.number(), None);

        let own = Reference::of_number(0x00c0_ffee_1234_abcd);
        assert_eq!(Reference::parse(&own.grouped()).as_ref(), Some(&own));
        assert_eq!(own.number(), Some(0x00c0_ffee_1234_abcd));
        let (start, end) = own.as_str().split_at(9);
        let text = format!("Dorf 12, für {start}\n{end}Danke; RF18 5390 0754 7034 und {own}");
        let found = Reference::find_in(&text.to_lowercase());
        assert_eq!(found, [own.clone(), example]);

        for at in 2..own.as_str().len() {
            let mut wrong = own.to_string();
            let other = if &wrong[at..=at] == "7" { "8" } else { "7" };
            wrong.replace_range(at..=at, other);
            assert_eq!(Reference::find_in(&wrong), [], "{wrong}");
        }
    }
}
