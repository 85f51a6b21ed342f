//! Suggestions for misspelled and removed settings.

/// A setting of releases up to 0.6.0.
pub(super) const REMOVED: &str = "long_ticket_codes";

/// `; did you mean ...?` with the known word that is most similar to `word`, if one is similar.
pub(super) fn suggestion(word: &str, known: impl Iterator<Item = String>) -> String {
    if word.to_lowercase().ends_with(REMOVED) {
        return "; it was removed: let your scanners read the compact ticket code, and delete the setting".to_owned();
    }
    let by_distance = known.map(|known| (distance(word, &known), known));
    match by_distance.min() {
        Some((distance, known)) if distance <= 2 + word.len() / 4 => {
            format!("; did you mean `{known}`?")
        }
        _ => "; `usher config defaults` lists all".to_owned(),
    }
}

/// Levenshtein distance.
fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (index, letter) in a.chars().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], index + 1);
        for (column, other) in b.iter().enumerate() {
            let substituted = diagonal + usize::from(letter != *other);
            diagonal = row[column + 1];
            row[column + 1] = substituted.min(diagonal + 1).min(row[column] + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_similar_words_are_suggested() {
        for (a, b, steps) in [("", "", 0), ("peer", "peers", 1), ("kitten", "sitting", 3)] {
            assert_eq!(distance(a, b), steps, "{a} {b}");
        }
        let known = || ["http", "peers"].map(str::to_owned).into_iter();
        assert!(suggestion("htpp", known()).contains("`http`"));
        assert!(!suggestion("turbo_encabulator", known()).contains("did you mean"));
    }
}
