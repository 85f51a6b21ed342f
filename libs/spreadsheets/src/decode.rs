//! Files as text, in whatever encoding a program has saved them.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

use crate::cells::line_ends;
use crate::limits::{ENCODED_BYTES_MAX, at_most};
use crate::{GuessedEncoding, ReadError};

/// Bytes in which an XML file names its encoding.
const DECLARATION_BYTES: usize = 200;
/// A correct guess gives at least this many plausible letters for each character that is out of place.
const PLAUSIBLE_PER_STRANGE_MIN: usize = 5;

/// UTF-8, and the encodings that `chardetng` can guess.
const GUESSED: &str = "utf-8 windows-874 windows-1250 windows-1251 windows-1252 windows-1253 windows-1254 windows-1255 windows-1256 \
    windows-1257 windows-1258 iso-8859-2 iso-8859-4 iso-8859-5 iso-8859-6 iso-8859-7 iso-8859-8 iso-8859-13 koi8-u ibm866 shift_jis \
    euc-jp euc-kr big5 gbk";

/// The text of a file, and a note if its encoding was guessed.
pub fn decode(bytes: &[u8]) -> Result<(Cow<'_, str>, Option<GuessedEncoding<'static>>), ReadError> {
    let known = known(bytes);
    if known != Some(UTF_8) {
        let what = "bytes in another encoding than UTF-8";
        at_most(what, bytes.len(), ENCODED_BYTES_MAX)?;
    }
    let encoding = known.map_or_else(|| guess(bytes), Ok)?;
    let mark_bytes = Encoding::for_bom(bytes).map_or(0, |(_, length)| length);
    let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes[mark_bytes..]);
    let text = text.filter(|text| known.is_some() || is_plausible(text, encoding));
    let note = known.is_none().then_some(GuessedEncoding(encoding.name()));
    Ok((text.ok_or(ReadError::EncodingUnknown)?, note))
}

/// The other texts that the same words can become. The guess depends on the whole file, so two files with the same line
/// can differ in it.
pub fn other_readings(text: &str) -> BTreeSet<String> {
    static ALL: LazyLock<Vec<&Encoding>> = LazyLock::new(|| {
        let encoding = |label: &str| Encoding::for_label(label.as_bytes()).expect("a label");
        GUESSED.split(' ').map(encoding).collect()
    });
    let encoded = ALL.iter().map(|it| it.encode(text));
    let encoded = encoded.filter_map(|(bytes, _, has_faults)| (!has_faults).then_some(bytes));
    let mut readings = BTreeSet::new();
    for bytes in BTreeSet::from_iter(encoded) {
        let read = |it: &&'static Encoding| it.decode_without_bom_handling_and_without_replacement(&bytes);
        readings.extend(ALL.iter().filter_map(read).map(Cow::into_owned));
    }
    readings.remove(text);
    readings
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

/// The encoding of a file that is not UTF-8 as a whole. The detector has an answer for one that is partly, which
/// garbles that part.
fn guess(bytes: &[u8]) -> Result<&'static Encoding, ReadError> {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, true);
    let encoding = detector.guess(None, Utf8Detection::Deny);
    let (mut right, mut wrong) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        right += chunk.valid().chars().filter(|it| !it.is_ascii()).count();
        wrong += usize::from(!chunk.invalid().is_empty());
    }
    // Only with several bytes per letter is a whole line with accents UTF-8 by chance.
    let lines = bytes.split(|byte| b"\r\n".contains(byte));
    let mut lines = lines.filter_map(|line| std::str::from_utf8(line).ok());
    let has_accents = |line: &str| line.contains(|it| ('À'..='ÿ').contains(&it));
    if right > wrong || encoding.is_single_byte() && lines.any(has_accents) {
        let before = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
        let line = line_ends(before.as_bytes()) + 1;
        return Err(ReadError::EncodingMixed { line });
    }
    Ok(encoding)
}

/// The detector does not know Mac Roman and most encodings of MS-DOS. Their letters become control characters, or
/// signs, capitals and other scripts inside of Latin words.
fn is_plausible(text: &str, encoding: &'static Encoding) -> bool {
    let (mut plausible, mut strange) = (0, 0);
    let befores = " ".chars().chain(text.chars());
    let afters = text.chars().chain([' ']).skip(1);
    let letters = text.chars().zip(befores.zip(afters));
    for (letter, (before, after)) in letters.filter(|(it, _)| !it.is_ascii()) {
        let is_inside = before.is_alphabetic() && after.is_lowercase();
        let is_beside = before.is_ascii_lowercase() || after.is_ascii_lowercase();
        let is_strange = match letter {
            '\u{80}'..='\u{9f}' => return false,
            '’' | '‘' | '´' | '·' | '–' | '\u{ad}' => false,
            // Scripts other than Latin, and their signs.
            '\u{370}'..='\u{1dff}' | '\u{2190}'.. => is_beside,
            _ => is_inside && !letter.is_lowercase(),
        };
        strange += usize::from(is_strange);
        plausible += usize::from(!is_strange && letter.is_alphabetic());
    }
    // With several bytes per letter, a sign can have swallowed the rest of its word.
    plausible >= strange * PLAUSIBLE_PER_STRANGE_MIN && (plausible > 0 || encoding.is_single_byte())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_read_in_the_encodings_of_spreadsheets() {
        let text = "Empore Süd;Größe";
        let utf_16 = |bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
        let (windows, _, _) = encoding_rs::WINDOWS_1252.encode(text);
        for (bytes, is_guess) in [
            (text.as_bytes().to_vec(), false),
            ([b"\xef\xbb\xbf", text.as_bytes()].concat(), false),
            ([b"\xff\xfe".to_vec(), utf_16(u16::to_le_bytes)].concat(), false),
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
            assert_eq!((&*read, note.map(|it| it.0)), (&*text, Some("windows-1252")));
        }
    }

    #[test]
    fn short_names_of_asia_are_read() {
        for (name, encoding) in [
            ("佐藤花子", encoding_rs::SHIFT_JIS),
            ("이영희", encoding_rs::EUC_KR),
            ("林志豪", encoding_rs::BIG5),
        ] {
            let text = format!("Name\r\nAnn Lee\r\n{name}\r\n");
            assert_eq!(decode(&encoding.encode(&text).0).expect(name).0, text);
        }
    }

    #[test]
    fn letters_of_an_unknown_encoding_are_refused_and_not_replaced() {
        // CP850 three times, CP852, and Mac Roman.
        for bytes in [
            &b"Empore S\x81d"[..],
            b"Pl\x84tze",
            b"J\x81rgen M\x81ller\nK\x84the Gr\x94\xe1e",
            b"\x9dukasz \xbd\xa2\x88\x86\nPawe\x88 Wi\x98niewski",
            b"J\x9frgen M\x9fller\nK\x8athe Gr\x9a\xa7e",
        ] {
            assert_eq!(decode(bytes).err(), Some(ReadError::EncodingUnknown));
        }
    }

    #[test]
    fn mixed_encodings_are_refused_with_the_first_line_that_is_not_utf_8() {
        for (start, rest, line) in [
            ("Name\r\nJürgen Müller\r\n", &b"Ren\xe9 Noel\r\n"[..], 3),
            ("Name\nJörg\n", b"H\xe9l\xe8ne No\xebl\nRen\xe9\n", 3),
            (
                "<?xml version='1.0' encoding='UTF-8'?>\n<Nm>Jürgen Müller, ",
                b"Ren\xe9</Nm>",
                2,
            ),
        ] {
            let file = [start.as_bytes(), rest].concat();
            assert_eq!(decode(&file).err(), Some(ReadError::EncodingMixed { line }));
        }
    }

    #[test]
    fn a_wrong_guess_and_the_right_text_are_readings_of_each_other() {
        // In Shift JIS, the second byte of a letter can be an ASCII letter.
        for (right, wrong) in [("Dąbrowski", "Dšbrowski"), ("Jürgen", "JÃ¼rgen"), ("Käthe", "K舩he")] {
            assert!(other_readings(right).contains(wrong), "{wrong}");
            assert!(other_readings(wrong).contains(right), "{right}");
        }
        assert!(!other_readings("Müller").contains("Möller"));
        assert!(!other_readings("Иван").contains("Олег"));
    }

    #[test]
    fn a_file_that_contradicts_its_mark_is_refused() {
        for bytes in [&b"\xef\xbb\xbfS\xfcd"[..], b"\xff\xfeS\0\0\xd8d\0"] {
            assert_eq!(decode(bytes).err(), Some(ReadError::EncodingUnknown));
        }
    }
}
