//! Conversion of texts into the basic Latin character set, which every bank in SEPA has to accept (EPC217-08).

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

use crate::statement::shortened;

/// Allowed beside the ASCII letters and digits.
const SIGNS: &str = "/-?:().,'+ ";

/// Small letters that are no ASCII letter with an accent, each followed by its spelling.
const LATIN: &str = "ßss æae œoe øo łl ŀl đd ðd þth ħh ıi ŧt ŋn ĸk əe";
const GREEK: &str = "αa βv γg δd εe ζz ηi θth ιi κk λl μm νn ξx οo πp ρr σs ςs τt υy φf χch ψps ωo";
/// As in Bulgarian, with the further letters of Russian, Ukrainian, Serbian and Macedonian.
const CYRILLIC: &str = "аa бb вv гg дd еe жzh зz иi йy кk лl мm нn оo пp рr сs тt уu фf хh цts чch шsh щsht ъa ьy юyu яya \
    ыy эe єye іi ґg ђdj јj љlj њnj ћc џdz ѕdz";

/// The text in the character set, up to `chars_max` characters. A letter of another script becomes `?`. It needs no
/// escaping in XML.
pub(crate) fn convert(text: &str, chars_max: usize) -> String {
    let parts = spellings(text).map(|it| it.unwrap_or_else(|| "?".to_owned()));
    let mut converted = shortened(&String::from_iter(parts), chars_max);
    converted.truncate(converted.trim_end().len());
    converted
}

/// Whether [`convert`] keeps a name recognizable: it has letters or digits, and all of them have a spelling.
pub(crate) fn is_convertible(name: &str) -> bool {
    let converted: Option<String> = spellings(name).collect();
    converted.is_some_and(|it| it.contains(|it: char| it.is_ascii_alphanumeric()))
}

/// The spelling of each character without its accents. `None` for a letter or digit that has none.
fn spellings(text: &str) -> impl Iterator<Item = Option<String>> {
    let mut letters = Vec::new();
    for letter in text.nfc() {
        // Decomposition would turn these into another letter, or into a space.
        match letter {
            'й' | 'Й' | 'ŀ' | 'Ŀ' | '´' => letters.push(letter),
            _ => letters.extend(letter.nfkd().filter(|it| !is_combining_mark(*it))),
        }
    }
    (0..letters.len()).map(move |at| {
        let before = at.checked_sub(1).map_or(' ', |before| letters[before]);
        let (letter, after) = (letters[at], letters.get(at + 1).copied().unwrap_or(' '));
        let small = spelling(before, letter)?;
        let is_in_capitals = before.is_uppercase() || after.is_uppercase();
        Some(if !letter.is_uppercase() {
            small
        } else if is_in_capitals {
            small.to_uppercase()
        } else {
            small[..1].to_uppercase() + &small[1..]
        })
    })
}

/// In small letters, and not empty for a capital.
fn spelling(before: char, letter: char) -> Option<String> {
    let small = letter.to_lowercase().next()?;
    let spelled = match small {
        _ if small.is_ascii_alphanumeric() || SIGNS.contains(small) => return Some(small.into()),
        _ if small.is_whitespace() || small.is_control() => " ",
        '&' => "+",
        '_' | '\u{2010}'..='\u{2015}' | '\u{2212}' => "-",
        '"' | '`' | '´' | 'ʻ' | 'ʼ' | '«' | '»' | '\u{2018}'..='\u{201f}' => "'",
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{feff}' => "",
        'υ' if "αεοΑΕΟ".contains(before) => "u",
        _ if small.is_alphanumeric() => {
            let mut pairs = [LATIN, GREEK, CYRILLIC].into_iter().flat_map(str::split_whitespace);
            pairs.find_map(|pair| pair.strip_prefix(small))?
        }
        _ => ".",
    };
    Some(spelled.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn european_names_stay_recognizable() {
        for (name, expected) in [
            ("Łukasz Żółć", "Lukasz Zolc"),
            ("Mu\u{308}ller & Söhne", "Muller + Sohne"),
            ("Þórður Weiß–Ærø", "Thordur Weiss-Aero"),
            ("O’Brien\u{a0}\tİpek Işık", "O'Brien Ipek Isik"),
            ("Nguyễn Đức", "Nguyen Duc"),
            ("Νίκη Παπαδοπούλου", "Niki Papadopoulou"),
            ("ΘΕΟΔΩΡΟΥ Θάνος", "THEODOROU Thanos"),
            ("Йордан Живков", "Yordan Zhivkov"),
            ("Љиљана Ђорђевић", "Ljiljana Djordjevic"),
        ] {
            assert!(is_convertible(name), "{name}");
            assert_eq!(convert(name, 70), expected);
        }
        for name in ["王伟", "Ali محمد", "***", "\u{200b}", ""] {
            assert!(!is_convertible(name), "{name}");
        }
        assert_eq!(convert("Щ Щ", 4), "Sht");
    }

    #[test]
    fn no_character_leaves_the_set() {
        let all = String::from_iter(('\0'..='\u{33ff}').chain('\u{fb00}'..='\u{ffff}'));
        let is_allowed = |it: char| it.is_ascii_alphanumeric() || SIGNS.contains(it);
        assert!(convert(&all, usize::MAX).chars().all(is_allowed));
    }
}
