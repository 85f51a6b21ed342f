//! Matching of a steward's search text against names and seats.

use api_types::problem::Problem;
use base::name_search::{CHARS_MIN, Match, NameSearch, searchable};
use base::spelling::plain_words;

const RESULTS_MAX: usize = 20;

/// Words that tickets print before the numbers of a seat.
const SEAT_LABELS: [&str; 5] = ["block", "row", "seat", "reihe", "platz"];

/// The normalized words by which a ticket is found.
pub struct SearchTerms {
    words: String,
    place: Vec<String>,
}

impl SearchTerms {
    /// `place` is the section and the seat.
    pub fn new(names: &[&Option<String>], place: [&Option<String>; 2]) -> Self {
        let place = place.into_iter().flatten().flat_map(|text| seat_tokens(text));
        Self {
            words: searchable(names.iter().copied().flatten()),
            place: place.collect(),
        }
    }
}

/// Quality of a match, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Seat,
    Name(Match),
}

/// A normalized search text.
pub struct SearchText {
    names: NameSearch,
    place: Vec<String>,
}

impl SearchText {
    /// # Errors
    /// `FIELD_INVALID` if the text is too short.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let names = NameSearch::new(text);
        if names.is_too_short() {
            return Err(Problem::field("text", format!("at least {CHARS_MIN} characters")));
        }
        Ok(Self {
            names,
            place: seat_tokens(text),
        })
    }

    /// The best matches in the order of `tickets`, and whether there are more. A matching seat excludes matches by
    /// name.
    pub fn select<'a, T>(&self, tickets: &'a [T], terms: impl Fn(&T) -> &SearchTerms) -> (Vec<&'a T>, bool) {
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
        let found = self.names.best_match(&terms.words)?;
        // Two letters must not list the many people whom the steward does not look for.
        (found == Match::WholeWord || !self.names.is_vague()).then_some(Rank::Name(found))
    }
}

/// `F12`, `F 12` and `Row F, Seat 12` all become `f`, `12`.
fn seat_tokens(text: &str) -> Vec<String> {
    let letters: Vec<char> = text.chars().collect();
    let runs = letters.chunk_by(|a, b| a.is_numeric() == b.is_numeric());
    runs.flat_map(|run| plain_words(&String::from_iter(run)))
        .filter(|token| !SEAT_LABELS.contains(&token.as_str()))
        .collect()
}
