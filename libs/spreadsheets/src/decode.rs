//! Files as text, in whatever encoding a program has saved them.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::limits::{ENCODED_BYTES_MAX, at_most};
use crate::{GuessedEncoding, ReadError};

/// Bytes in which an XML file names its encoding.
const DECLARATION_BYTES: usize = 200;

/// The text of a file, and a note if its encoding was guessed. A guess can be wrong: encodings of MS-DOS and Mac Roman are never guessed.
pub fn decode(bytes: &[u8]) -> Result<(Cow<'_, str>, Option<GuessedEncoding<'static>>), ReadError> {
    let known = known(bytes);
    if known != Some(UTF_8) {
        let what = "bytes in another encoding than UTF-8";
        at_most(what, bytes.len(), ENCODED_BYTES_MAX)?;
    }
    let encoding = known.unwrap_or_else(|| {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(bytes, true);
        detector.guess(None, Utf8Detection::Deny)
    });
    let mark_bytes = Encoding::for_bom(bytes).map_or(0, |(_, length)| length);
    let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[mark_bytes..]);
    let note = known.is_none().then_some(GuessedEncoding(encoding.name()));
    Ok((text.ok_or(ReadError::EncodingUnknown)?, note))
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
    fn signs_and_capitals_inside_of_words_are_read() {
        for name in ["Marie de\u{a0}la Tour", "Ana d‘Souza", "Seán macÉinrí"] {
            let text = format!("Name\nHélène Noël\nFrançois Lefèvre\n{name}\nJörg Müller");
            let (bytes, _, _) = encoding_rs::WINDOWS_1252.encode(&text);
            let (read, note) = decode(&bytes).expect("a known encoding");
            assert_eq!(
                (&*read, note.map(|it| it.0)),
                (&*text, Some("windows-1252"))
            );
        }
    }

    #[test]
    fn a_file_that_contradicts_its_mark_is_refused() {
        for bytes in [&b"\xef\xbb\xbfS\xfcd"[..], b"\xff\xfeS\0\0\xd8d\0"] {
            assert_eq!(decode(bytes).err(), Some(ReadError::EncodingUnknown));
        }
    }
}
