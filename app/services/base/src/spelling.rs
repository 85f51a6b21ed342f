//! Names as people type them without accents, for searches and slugs.

use charts::formats::words;

/// The words of a text in lower case, without accents. Also replaces the letters that Unicode does not decompose into a
/// base and an accent.
pub fn plain_words(text: &str) -> Vec<String> {
    words(&replace_letters(text, |letter| match letter {
        'ł' => Some("l"),
        'ø' => Some("o"),
        'đ' | 'ð' => Some("d"),
        'ħ' => Some("h"),
        'ı' => Some("i"),
        'ß' => Some("ss"),
        'æ' => Some("ae"),
        'œ' => Some("oe"),
        'þ' => Some("th"),
        'ς' => Some("σ"),
        '\'' | '’' => Some(""),
        _ => None,
    }))
}

/// The text in lower case, with the letters for which there is a replacement replaced.
pub fn replace_letters(text: &str, replacement: fn(char) -> Option<&'static str>) -> String {
    let mut replaced = String::with_capacity(text.len());
    for letter in text.chars().flat_map(char::to_lowercase) {
        match replacement(letter) {
            Some(letters) => replaced.push_str(letters),
            None => replaced.push(letter),
        }
    }
    replaced
}
