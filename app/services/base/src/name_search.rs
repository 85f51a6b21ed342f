//! The rule by which every search for people matches a typed text against names, email addresses and order numbers.
//!
//! Each typed word has to be a word of the person, its beginning, or a part of it. Case and accents are ignored, and
//! `moller` and `moeller` both match Möller. Callers decide which texts of a person may be searched.

use crate::spelling::{plain_words, replace_letters};

/// Names such as `Li` and `林芳` have two characters.
pub const CHARS_MIN: usize = 2;
/// Shorter parts occur in too many Latin names.
const PART_CHARS_MIN: usize = 3;
/// Further words are ignored.
const WORDS_MAX: usize = 12;

/// Quality of a match, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Match {
    WholeWord,
    Prefix,
    Part,
}

/// The words of a person's texts as [`NameSearch`] compares them: in all spellings, with a space before and after each.
pub fn searchable<T: AsRef<str>>(texts: impl IntoIterator<Item = T>) -> String {
    let spelled = texts.into_iter().flat_map(|text| spellings(text.as_ref()));
    let mut words: Vec<String> = spelled.flatten().collect();
    words.sort_unstable();
    words.dedup();
    format!(" {} ", words.join(" "))
}

/// A typed text. One without words matches everybody.
#[derive(Clone, Debug)]
pub struct NameSearch {
    /// The words in each spelling, with a space before and after each.
    spellings: Vec<Vec<String>>,
    /// The words without accents and spaces.
    plain: String,
}

impl NameSearch {
    pub fn new(text: &str) -> Self {
        let padded = |words: Vec<String>| {
            let words = words.iter().take(WORDS_MAX);
            Vec::from_iter(words.map(|word| format!(" {word} ")))
        };
        Self {
            spellings: spellings(text).into_iter().map(padded).collect(),
            plain: plain_words(text).concat(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.plain.is_empty()
    }

    /// Whether it has fewer than [`CHARS_MIN`] letters and digits.
    pub fn is_too_short(&self) -> bool {
        self.plain.chars().count() < CHARS_MIN
    }

    /// Whether it has so few Latin letters that it begins many names.
    pub fn is_vague(&self) -> bool {
        is_short(&self.plain)
    }

    /// How well the least fitting word matches; `None` if one does not. `words` come from [`searchable`].
    pub fn best_match(&self, words: &str) -> Option<Match> {
        let of_spelling = |wanted: &Vec<String>| {
            wanted.iter().try_fold(Match::WholeWord, |worst, word| {
                let (found, _) = patterns(word).find(|(_, it)| words.contains(*it))?;
                Some(worst.max(found))
            })
        };
        self.spellings.iter().filter_map(of_spelling).min()
    }

    /// For a scan of many people's words: those of a match contain one of these texts. The texts of the best matches
    /// come first. They are taken from the first word, because a domain comes last and is common to many people.
    pub fn needles(&self) -> Vec<&str> {
        let first_words = self.spellings.iter().filter_map(|words| words.first());
        let mut all = Vec::from_iter(first_words.flat_map(|word| patterns(word)));
        all.sort_unstable();
        all.dedup();
        all.into_iter().map(|(_, needle)| needle).collect()
    }
}

/// What a person's words contain for each kind of match of a word between spaces, the best first.
fn patterns(padded: &str) -> impl Iterator<Item = (Match, &str)> {
    let word = padded.trim();
    let part = (!is_short(word)).then_some((Match::Part, word));
    [(Match::WholeWord, padded), (Match::Prefix, padded.trim_end())]
        .into_iter()
        .chain(part)
}

fn is_short(word: &str) -> bool {
    word.is_ascii() && word.len() < PART_CHARS_MIN
}

/// The words of a text without accents (`moller`), and as passports transcribe them (`moeller`).
fn spellings(text: &str) -> Vec<Vec<String>> {
    if text.is_ascii() {
        return vec![plain_words(text)];
    }
    let transcribed = replace_letters(text, |letter| match letter {
        'ä' => Some("ae"),
        'ö' | 'ø' => Some("oe"),
        'ü' => Some("ue"),
        'å' => Some("aa"),
        'đ' => Some("dj"),
        // The diaeresis of a decomposed umlaut.
        '\u{308}' => Some("e"),
        _ => None,
    });
    vec![plain_words(text), plain_words(&transcribed)]
}
