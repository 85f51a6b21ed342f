//! Files as text, in whatever encoding a program has saved them.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::cells::line_ends;
use crate::limits::{ENCODED_BYTES_MAX, at_most};
use crate::{GuessedEncoding, ReadError};

/// Bytes in which an XML file names its encoding.
const DECLARATION_BYTES: usize = 200;
/// Letters of Asia from which their encoding can be recognised.
const LETTERS_MIN: usize = 20;

/// The text of a file, and a note if its encoding was guessed.
pub fn decode(bytes: &[u8]) -> Result<(Cow<'_, str>, Option<GuessedEncoding<'static>>), ReadError> {
    let known = known(bytes);
    if known != Some(UTF_8) {
        let what = "bytes in another encoding than UTF-8";
        at_most(what, bytes.len(), ENCODED_BYTES_MAX)?;
    }
    let (encoding, is_guess) = match known {
        Some(encoding) => (encoding, false),
        None if has_letters_of_utf_8(bytes) => {
            let before = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
            let line = line_ends(before.as_bytes()) + 1;
            return Err(ReadError::EncodingMixed { line });
        }
        None => {
            let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
            detector.feed(bytes, true);
            (detector.guess(None, Utf8Detection::Deny), true)
        }
    };
    // Each invalid byte would be replaced by three.
    if encoding == UTF_8 && std::str::from_utf8(bytes).is_err() {
        return Err(ReadError::EncodingUnknown);
    }
    let (text, _, has_faults) = encoding.decode(bytes);
    // A few letters can be read in several encodings of Asia.
    let has_words = || {
        text.chars()
            .filter(|letter| !letter.is_ascii() && letter.is_alphabetic())
            .count()
            >= LETTERS_MIN
    };
    if has_faults || is_guess && (looks_wrong(&text) || !encoding.is_single_byte() && !has_words())
    {
        return Err(ReadError::EncodingUnknown);
    }
    let note = GuessedEncoding(encoding.name());
    Ok((text, is_guess.then_some(note)))
}

/// The encoding that a file shows without doubt.
fn known(bytes: &[u8]) -> Option<&'static Encoding> {
    if let Some((encoding, _)) = Encoding::for_bom(bytes) {
        return Some(encoding);
    }
    // UTF-16 without a mark: plans begin with letters or signs that every alphabet shares.
    match bytes {
        [0, 1..=255, 0, 1..=255, ..] => return Some(UTF_16BE),
        [1..=255, 0, 1..=255, 0, ..] => return Some(UTF_16LE),
        _ => {}
    }
    if std::str::from_utf8(bytes).is_ok() {
        return Some(UTF_8);
    }
    let start = &bytes[..bytes.len().min(DECLARATION_BYTES)];
    let start = String::from_utf8_lossy(start);
    let (_, named) = start.strip_prefix("<?xml")?.split_once("encoding")?;
    let label = named.split(['"', '\'']).nth(1)?;
    Encoding::for_label(label.as_bytes()).filter(|encoding| *encoding != UTF_8)
}

/// Whether letters outside of ASCII are mostly written as in UTF-8.
fn has_letters_of_utf_8(bytes: &[u8]) -> bool {
    let (mut right, mut wrong) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        right += chunk
            .valid()
            .chars()
            .filter(|letter| !letter.is_ascii())
            .count();
        wrong += usize::from(!chunk.invalid().is_empty());
    }
    right > wrong
}

/// Whether a guessed encoding gives control characters, or signs and capitals inside of words, as encodings of MS-DOS look.
fn looks_wrong(text: &str) -> bool {
    let is_strange = |letter: char| match letter.is_ascii() {
        true => false,
        false => letter.is_control() || letter.is_uppercase() || !letter.is_alphanumeric(),
    };
    let mut letters = text.chars().peekable();
    let mut before = ' ';
    while let Some(letter) = letters.next() {
        let after = letters.peek().copied().unwrap_or(' ');
        let is_inside = before.is_ascii_lowercase() && after.is_ascii_lowercase();
        let is_plain_sign = matches!(
            letter,
            '\u{2019}' | '\u{b4}' | '\u{b7}' | '\u{2013}' | '\u{ad}'
        );
        if ('\u{80}'..='\u{9f}').contains(&letter)
            || is_inside && !is_plain_sign && is_strange(letter)
        {
            return true;
        }
        before = letter;
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_in_the_encodings_of_spreadsheets() {
        let text = "Empore Süd;Größe";
        let utf_16 =
            |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        let (windows, _, _) = encoding_rs::WINDOWS_1252.encode(text);
        for (bytes, is_guess) in [
            (text.as_bytes().to_vec(), false),
            ([b"\xef\xbb\xbf", text.as_bytes()].concat(), false),
            (
                [b"\xff\xfe".to_vec(), utf_16(u16::to_le_bytes)].concat(),
                false,
            ),
            (utf_16(u16::to_le_bytes), false),
            (utf_16(u16::to_be_bytes), false),
            (windows.into_owned(), true),
        ] {
            let (read, note) = decode(&bytes).expect("a known encoding");
            assert_eq!((&*read, note.is_some()), (text, is_guess));
        }
    }

    #[test]
    fn letters_of_an_unknown_encoding_are_refused_and_not_replaced() {
        for bytes in [
            // "Süd" and "Plätze" of MS-DOS.
            &b"Empore S\x81d"[..],
            b"Pl\x84tze",
            // One letter of Windows between others in UTF-8.
            "Süd, Größe, S\u{1}d".as_bytes(),
        ] {
            let bytes: Vec<u8> = bytes
                .iter()
                .map(|byte| if *byte == 1 { 0xfc } else { *byte })
                .collect();
            let refusal = decode(&bytes).expect_err("not UTF-8").to_string();
            assert!(refusal.contains("UTF-8"), "{refusal}");
        }
    }
}
