//! Letters that people can see.

use unicode_normalization::char::is_combining_mark;

/// Whether a text shows anything: names of spaces and invisible signs only would stand on tickets and in mails as
/// nothing.
pub fn is_visible(text: &str) -> bool {
    !text.chars().all(|letter| {
        letter.is_whitespace() || letter.is_control() || is_invisible(letter) || is_combining_mark(letter)
    })
}

/// Signs without a shape (Default_Ignorable_Code_Point of Unicode), and two letters that are drawn as a space.
fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}'..='\u{1160}' | '\u{17b4}'..='\u{17b5}' | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}'
            | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{2800}' | '\u{3164}' | '\u{fe00}'..='\u{fe0f}' | '\u{feff}' | '\u{ffa0}'
            | '\u{fff0}'..='\u{fffb}' | '\u{1bca0}'..='\u{1bca3}' | '\u{1d173}'..='\u{1d17a}' | '\u{e0000}'..='\u{e0fff}'
    )
}

/// Letters of every script with their marks, digits, and a few signs: what names of blocks consist of.
pub(crate) fn is_of_names(letter: char) -> bool {
    letter.is_alphanumeric() || is_combining_mark(letter) || " _.-\u{200c}\u{200d}".contains(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_without_a_visible_letter_are_recognised() {
        for text in [
            "",
            " ",
            "\u{200b}",
            "\u{2800}\u{2800}",
            "\u{3164}",
            "\u{202e} \u{feff}",
            "\u{301}",
            "\u{e0020}",
        ] {
            assert!(!is_visible(text), "{text:?}");
        }
        for text in ["A", "ชั้น", "🎭", "\u{200f}א", "-"] {
            assert!(is_visible(text), "{text:?}");
        }
    }
}
