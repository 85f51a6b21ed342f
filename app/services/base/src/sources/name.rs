//! Names of sources. Visitors choose the text, so a name is short, is no formula, and leaves out what looks like personal data.

use ledger::SourceId;
use ledger::limits::SOURCE_NAME_BYTES_MAX;
use ledger::reports::OTHER_SOURCE;

/// Source, medium and campaign.
const PARTS_MAX: usize = 3;
pub const NAME_PART_BYTES_MAX: usize = 40;
/// Enough for a date, and too few for a phone number or the id of a click.
const PART_DIGITS_MAX: usize = 8;
/// A longer part is no name at all.
const INPUT_BYTES_MAX: usize = 200;

const _: () = assert!(PARTS_MAX * (NAME_PART_BYTES_MAX + 1) <= SOURCE_NAME_BYTES_MAX);

/// Up to three parts between slashes. A part has lower-case letters, digits, `-`, `_` and `.`, and begins and ends with a letter or digit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceName(String);

impl SourceName {
    /// As [`Self::of_parts`], for parts between slashes. It does not change a name.
    pub fn parse(text: &str) -> Option<Self> {
        Self::of_parts(text.splitn(PARTS_MAX, '/'))
    }

    /// `None` if all parts are blank. Parts that are no names are left out; without any other, the name is [`OTHER_SOURCE`].
    pub fn of_parts<'a>(parts: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let parts = parts.into_iter().take(PARTS_MAX);
        let mut parts = parts.filter(|it| !it.trim().is_empty()).peekable();
        parts.peek()?;
        let names: Vec<String> = parts.filter_map(plain).collect();
        Some(Self(match names.is_empty() {
            true => OTHER_SOURCE.to_owned(),
            false => names.join("/"),
        }))
    }

    /// The name of a tracking link. `None` if it would lose a part, or the end of one.
    pub fn of_link(text: &str) -> Option<Self> {
        let name = Self::parse(text).filter(|name| name.0 != OTHER_SOURCE)?;
        let fits = |part: &str| part.trim().to_lowercase().len() <= NAME_PART_BYTES_MAX;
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

fn plain(part: &str) -> Option<String> {
    // Some tools encode their links twice.
    let has_address = part.contains('@') || part.contains("%40");
    let digits = part.chars().filter(|it| it.is_numeric());
    if part.len() > INPUT_BYTES_MAX || has_address || digits.count() > PART_DIGITS_MAX {
        return None;
    }
    let mut name = String::with_capacity(NAME_PART_BYTES_MAX);
    let lower = part.to_lowercase();
    for letter in lower.chars().skip_while(|it| !it.is_alphanumeric()) {
        let is_kept = letter.is_alphanumeric() || matches!(letter, '_' | '.');
        if name.len() + letter.len_utf8() > NAME_PART_BYTES_MAX {
            break;
        } else if is_kept {
            name.push(letter);
        } else if !name.ends_with('-') {
            name.push('-');
        }
    }
    name.truncate(name.trim_end_matches(['-', '_', '.']).len());
    Some(name).filter(|name| !name.is_empty())
}
