//! A ticket's code as a picture for pages and mails.
//!
//! A purchase shows each code several times: on pages, in the email and in its PDF. The latest codes are therefore
//! cached.

use std::sync::{Arc, LazyLock};

use bounded_cache::Cache;
use fast_qr::{ECL, QRBuilder, QRCode};

use crate::png::{Pixels, png};
use crate::ticket_qr;

/// Pixels on each side of a module, so that mail programs do not blur the code.
const SCALE: usize = 6;
/// White modules round the code, which scanners need.
const QUIET: usize = 4;

/// Larger modules are worth more to a phone in dim light than corrections above this one.
const USUAL: ECL = ECL::M;
/// Modules on each side of a code that phones read in dim light.
const SIDE_MAX: usize = 45;

/// Codes by their content. Each takes about 2 kB. The page with the tickets and the email ask for them at the same
/// moment.
static CODES: LazyLock<Cache<String, Result<Arc<Code>, String>>> = LazyLock::new(|| Cache::new(2_048));

/// The dark modules of a code.
pub(crate) struct Code {
    /// Modules on each side, at most 177.
    pub size: usize,
    /// Row, first column and length of each horizontal run, from the top.
    runs: Box<[[u8; 3]]>,
}

impl Code {
    /// # Errors
    /// The content is too long for a code.
    pub(crate) fn of(content: &str) -> Result<Arc<Self>, String> {
        CODES.get_or_insert_with(content, || {
            Ok(Arc::new(match ticket_qr::rows(content) {
                Some(rows) => Self::new(rows.len(), |row, column| (rows[row] >> column) & 1 == 1),
                None => Self::of_library(&encode(content)?),
            }))
        })
    }

    fn of_library(code: &QRCode) -> Self {
        Self::new(code.size, |row, column| code[row][column].value())
    }

    fn new(size: usize, is_dark: impl Fn(usize, usize) -> bool) -> Self {
        let mut runs = Vec::new();
        for row in 0..size {
            let mut first = 0;
            for end in (0..=size).filter(|&column| column == size || !is_dark(row, column)) {
                if end > first {
                    runs.push([row, first, end - first].map(|number| number as u8));
                }
                first = end + 1;
            }
        }
        Self {
            size,
            runs: runs.into(),
        }
    }

    /// Row, first column and length of each horizontal run of dark modules.
    pub(crate) fn runs(&self) -> impl Iterator<Item = [usize; 3]> {
        self.runs.iter().map(|run| run.map(usize::from))
    }
}

fn encode(content: &str) -> Result<QRCode, String> {
    let code = |level| {
        let code = QRBuilder::new(content).ecl(level).build();
        code.map_err(|error| format!("the code: {error:?}"))
    };
    let usual = code(USUAL)?;
    // Only payment codes have several lines, and their standard requires the usual level.
    if usual.size <= SIDE_MAX || content.contains('\n') {
        return Ok(usual);
    }
    // A shop with a long address.
    let smaller = code(ECL::L)?;
    Ok(if smaller.size <= SIDE_MAX { smaller } else { usual })
}

/// The code as an SVG image.
///
/// # Errors
/// The content is too long for a code.
pub fn code_svg(content: &str) -> Result<String, String> {
    let code = Code::of(content)?;
    let side = code.size + 2 * QUIET;
    let mut svg = format!(
        "<svg viewBox=\"0 0 {side} {side}\" xmlns=\"http://www.w3.org/2000/svg\">\
         <rect width=\"{side}\" height=\"{side}\" fill=\"#ffffff\"/><path fill=\"#000000\" d=\""
    );
    for [row, column, length] in code.runs() {
        let (x, y) = (column + QUIET, row + QUIET);
        for (before, number) in [("M", x), (",", y), ("h", length), ("v1H", x)] {
            svg.push_str(before);
            push_number(&mut svg, number);
        }
    }
    Ok(svg + "\"/></svg>")
}

/// Appends a number below 1,000 in a fifth of the time that `write!` takes.
fn push_number(text: &mut String, number: usize) {
    for unit in [100, 10, 1] {
        if number >= unit || unit == 1 {
            text.push(char::from(b'0' + (number / unit % 10) as u8));
        }
    }
}

/// The code in letters, for terminals.
///
/// # Errors
/// The content is too long for a code.
pub fn code_text(content: &str) -> Result<String, String> {
    Ok(encode(content)?.to_str())
}

/// The picture of a ticket's code.
///
/// # Errors
/// The content is too long for a code.
pub fn code_png(content: &str) -> Result<Vec<u8>, String> {
    let code = Code::of(content)?;
    let modules = code.size + 2 * QUIET;
    let side = modules * SCALE;
    // One line of pixels for each row of modules.
    let mut rows = vec![vec![0xff_u8; side.div_ceil(8)]; modules];
    for [row, column, length] in code.runs() {
        let (line, left) = (&mut rows[row + QUIET], (column + QUIET) * SCALE);
        for x in left..left + length * SCALE {
            line[x / 8] &= !(0x80 >> (x % 8));
        }
    }
    let lines = rows.iter().flat_map(|line| [line.as_slice(); SCALE]);
    Ok(png([side as u32; 2], &Pixels::BlackAndWhite, lines))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_encoded_once() {
        let code = |content: &str| Code::of(content).expect("a short content");
        assert!(Arc::ptr_eq(&code("first"), &code("first")));
        assert_ne!(code("second").runs, code("first").runs);
    }

    #[test]
    fn the_encoder_for_tickets_agrees_with_the_library_at_every_length() {
        let alphabet = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
        let mut state = 1_u32;
        let mut letter = |_| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            char::from(alphabet[(state >> 16) as usize % alphabet.len()])
        };
        for length in 122..=225 {
            let text: String = (0..length).map(&mut letter).collect();
            assert_eq!(ticket_qr::rows(&text).is_some(), (123..=224).contains(&length));
            let expected = Code::of_library(&encode(&text).expect("a short content"));
            assert_eq!(Code::of(&text).expect("a short content").runs, expected.runs, "{text}");
        }
        for other in ["1", "a", "\n"] {
            assert_eq!(ticket_qr::rows(&other.repeat(160)), None);
        }
    }

    #[test]
    fn numbers_are_written_as_usual() {
        for number in 0..1_000 {
            let mut text = String::new();
            push_number(&mut text, number);
            assert_eq!(text, number.to_string());
        }
    }
}
