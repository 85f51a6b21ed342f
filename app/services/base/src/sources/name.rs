//! Names of sources. Visitors choose the text, so a name is short, is no formula, and leaves out what looks like
//! personal data.

use ledger::SourceId;
use ledger::limits::SOURCE_NAME_BYTES_MAX;
use ledger::reports::OTHER_SOURCE;
use sha2::{Digest, Sha256};

/// Source, medium and campaign.
const PARTS_MAX: usize = 3;
pub const NAME_PART_BYTES_MAX: usize = 40;
/// Enough for a date, and too few for a phone number or the id of a click.
const PART_DIGITS_MAX: usize = 8;
/// A longer part is no name at all.
const INPUT_BYTES_MAX: usize = 200;
const SEPARATORS: [char; 3] = ['-', '_', '.'];
/// Without vowels, a checksum spells no words.
const CHECKSUM_ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz";
/// About 21 bits: enough to tell an event's campaigns apart, and too few to recover a long number.
const CHECKSUM_LETTERS: usize = 5;

const _: () = assert!(PARTS_MAX * (NAME_PART_BYTES_MAX + 1) <= SOURCE_NAME_BYTES_MAX);

/// Up to three parts between slashes. A part has lower-case letters, digits, `-`, `_` and `.`, and begins and ends with
/// a letter or digit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceName(String);

impl SourceName {
    /// As [`Self::of_parts`], for parts between slashes. It does not change a name.
    pub fn parse(text: &str) -> Option<Self> {
        Self::of_parts(text.splitn(PARTS_MAX, '/'))
    }

    /// `None` if all parts are blank. Parts that are no names are left out; without any other, the name is
    /// [`OTHER_SOURCE`].
    pub fn of_parts<'a>(parts: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let parts = parts.into_iter().take(PARTS_MAX);
        let mut parts = parts.filter(|it| !it.trim().is_empty()).peekable();
        parts.peek()?;
        let names: Vec<String> = parts.filter_map(plain).collect();
        Some(Self(if names.is_empty() {
            OTHER_SOURCE.to_owned()
        } else {
            names.join("/")
        }))
    }

    /// The name of a tracking link. `None` if it would lose a part, a number, or the end of a part.
    pub fn of_link(text: &str) -> Option<Self> {
        let name = Self::parse(text).filter(|name| name.0 != OTHER_SOURCE)?;
        let fits =
            |part: &str| part.trim().to_lowercase().len() <= NAME_PART_BYTES_MAX && digits(part) <= PART_DIGITS_MAX;
        let has_all_parts = name.0.split('/').count() == text.split('/').count();
        (has_all_parts && text.split('/').all(fits)).then_some(name)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    pub fn id(&self) -> SourceId {
        SourceId::of(&self.0)
    }
}

fn digits(text: &str) -> usize {
    text.chars().filter(|it| it.is_numeric()).count()
}

fn plain(part: &str) -> Option<String> {
    // Some tools encode their links twice.
    let has_address = part.contains('@') || part.contains("%40");
    let has_long_number = digits(part) > PART_DIGITS_MAX;
    let is_phone_number = has_long_number && part.trim_start().starts_with('+');
    if part.len() > INPUT_BYTES_MAX || has_address || is_phone_number {
        return None;
    }
    let mut whole = String::with_capacity(part.len());
    let lower = part.to_lowercase();
    for letter in lower.chars().skip_while(|it| !it.is_alphanumeric()) {
        if letter.is_alphanumeric() || matches!(letter, '_' | '.') {
            whole.push(letter);
        } else if !whole.ends_with('-') {
            whole.push('-');
        }
    }
    let whole = whole.trim_end_matches(SEPARATORS);
    if has_long_number || whole.len() > NAME_PART_BYTES_MAX {
        Some(with_checksum(whole))
    } else {
        (!whole.is_empty()).then(|| whole.to_owned())
    }
}

/// The beginning of a name, without separators at its end.
fn cut(name: &str, bytes_max: usize) -> &str {
    let end = (0..=bytes_max).rfind(|end| name.is_char_boundary(*end));
    name[..end.unwrap_or(0)].trim_end_matches(SEPARATORS)
}

/// Shortens a name, and drops its numbers except for a date. A checksum keeps campaigns apart that differ only in what
/// is dropped.
fn with_checksum(name: &str) -> String {
    let words: Vec<&str> = name.split(SEPARATORS).filter(|it| !it.is_empty()).collect();
    let mut spans = words.windows(3).chain(words.windows(1));
    let date = spans.find(|it| is_date(it)).map(|it| it.join("-"));
    let hash = Sha256::digest(name);
    let letter = |byte: &u8| char::from(CHECKSUM_ALPHABET[usize::from(*byte) % CHECKSUM_ALPHABET.len()]);
    let checksum: String = hash.iter().take(CHECKSUM_LETTERS).map(letter).collect();
    let end = date.map(|date| date + "-").unwrap_or_default() + &checksum;
    let start: Vec<&str> = words.into_iter().filter(|it| digits(it) == 0).collect();
    match cut(&start.join("-"), NAME_PART_BYTES_MAX - end.len() - 1) {
        "" => end,
        start => format!("{start}-{end}"),
    }
}

/// Whether the words are `2027`, `01` and `05`, or `20270105`.
fn is_date(words: &[&str]) -> bool {
    let lengths: Vec<usize> = words.iter().map(|it| it.len()).collect();
    let date = words.concat();
    matches!(lengths[..], [4, 2, 2] | [8]) && date.starts_with("20") && date.bytes().all(|it| it.is_ascii_digit())
}
