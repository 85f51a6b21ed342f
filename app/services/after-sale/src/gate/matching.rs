//! Matching of a steward's search text against names and seats.

use api_types::problem::Problem;
use base::spelling::{plain_words, replace_letters};

/// Names such as `Li` and `林芳` have two characters.
const CHARS_MIN: usize = 2;
/// Shorter parts of Latin names would list many people whom the steward does not look for.
const PART_CHARS_MIN: usize = 3;
const WORDS_MAX: usize = 12;
const RESULTS_MAX: usize = 20;

/// Words that tickets print before the numbers of a seat.
const SEAT_LABELS: [&str; 5] = ["block", "row", "seat", "reihe", "platz"];

/// The normalized words by which a ticket is found.
pub struct SearchTerms {
    words: Vec<String>,
    place: Vec<String>,
}

impl SearchTerms {
    /// `place` is the section and the seat.
    pub fn new(names: &[&Option<String>], place: [&Option<String>; 2]) -> Self {
        let names = names.iter().copied().flatten();
        let mut words: Vec<String> = names.flat_map(|name| spellings(name)).flatten().collect();
        words.sort_unstable();
        words.dedup();
        let place = place
            .into_iter()
            .flatten()
            .flat_map(|text| seat_tokens(text));
        Self {
            words,
            place: place.collect(),
        }
    }
}

/// Quality of a match, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Seat,
    WholeWord,
    Prefix,
    Part,
}

/// A normalized search text.
pub struct SearchText {
    spellings: Vec<Vec<String>>,
    place: Vec<String>,
    needs_whole_words: bool,
}

impl SearchText {
    /// # Errors
    /// `FIELD_INVALID` if the text is too short.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let plain = plain_words(text).concat();
        if plain.chars().count() < CHARS_MIN {
            return Err(Problem::field(
                "text",
                format!("at least {CHARS_MIN} characters"),
            ));
        }
        Ok(Self {
            spellings: spellings(text),
            place: seat_tokens(text),
            needs_whole_words: is_short(&plain),
        })
    }

    /// The best matches in the order of `tickets`, and whether there are more. A matching seat excludes matches by name.
    pub fn select<'a, T>(
        &self,
        tickets: &'a [T],
        terms: impl Fn(&T) -> &SearchTerms,
    ) -> (Vec<&'a T>, bool) {
        let ranked = tickets.iter().enumerate();
        let ranked = ranked.filter_map(|(at, ticket)| Some((self.rank(terms(ticket))?, at)));
        let mut ranked: Vec<(Rank, usize)> = ranked.collect();
        ranked.sort_unstable();
        if matches!(ranked.first(), Some((Rank::Seat, _))) {
            ranked.retain(|(rank, _)| *rank == Rank::Seat);
        }
        let more = ranked.len() > RESULTS_MAX;
        ranked.truncate(RESULTS_MAX);
        ranked.sort_unstable_by_key(|(_, at)| *at);
        (ranked.iter().map(|(_, at)| &tickets[*at]).collect(), more)
    }

    fn rank(&self, terms: &SearchTerms) -> Option<Rank> {
        if self.place.len() > 1 && terms.place.ends_with(&self.place) {
            return Some(Rank::Seat);
        }
        let ranks = self.spellings.iter().filter_map(|wanted| {
            wanted
                .iter()
                .take(WORDS_MAX)
                .try_fold(Rank::WholeWord, |worst, wanted| {
                    let ranks = terms
                        .words
                        .iter()
                        .filter_map(|word| rank_word(word, wanted));
                    Some(worst.max(ranks.min()?))
                })
        });
        ranks
            .min()
            .filter(|rank| *rank == Rank::WholeWord || !self.needs_whole_words)
    }
}

fn rank_word(word: &str, wanted: &str) -> Option<Rank> {
    match word.strip_prefix(wanted) {
        Some("") => Some(Rank::WholeWord),
        Some(_) => Some(Rank::Prefix),
        None => (!is_short(wanted) && word.contains(wanted)).then_some(Rank::Part),
    }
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

/// `F12`, `F 12` and `Row F, Seat 12` all become `f`, `12`.
fn seat_tokens(text: &str) -> Vec<String> {
    let letters: Vec<char> = text.chars().collect();
    let runs = letters.chunk_by(|a, b| a.is_numeric() == b.is_numeric());
    runs.flat_map(|run| plain_words(&String::from_iter(run)))
        .filter(|token| !SEAT_LABELS.contains(&token.as_str()))
        .collect()
}
