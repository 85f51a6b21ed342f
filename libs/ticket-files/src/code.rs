//! A ticket's code as a picture for pages and mails.

use fast_qr::convert::svg::SvgBuilder;
use fast_qr::{ECL, QRBuilder, QRCode};

use crate::png::{Pixels, png};

/// Pixels on each side of a module, so that mail programs do not blur the code.
const SCALE: usize = 6;
/// White modules round the code, which scanners need.
const QUIET: usize = 4;

/// Larger modules are worth more to a phone in dim light than corrections above this one.
const USUAL: ECL = ECL::M;
/// Modules on each side of a code that phones read in dim light.
const SIDE_MAX: usize = 45;

pub(crate) fn code(content: &str) -> Result<QRCode, String> {
    let code = |level| {
        let code = QRBuilder::new(content).ecl(level).build();
        code.map_err(|error| format!("the code: {error:?}"))
    };
    let usual = code(USUAL)?;
    if usual.size <= SIDE_MAX {
        return Ok(usual);
    }
    // A shop with a long address.
    let smaller = code(ECL::L)?;
    Ok(if smaller.size <= SIDE_MAX {
        smaller
    } else {
        usual
    })
}

/// The code as an SVG image.
///
/// # Errors
/// The content is too long for a code.
pub fn code_svg(content: &str) -> Result<String, String> {
    Ok(SvgBuilder::default().to_str(&code(content)?))
}

/// The code in letters, for terminals.
///
/// # Errors
/// The content is too long for a code.
pub fn code_text(content: &str) -> Result<String, String> {
    Ok(code(content)?.to_str())
}

/// The picture of a ticket's code.
///
/// # Errors
/// The content is too long for a code.
pub fn code_png(content: &str) -> Result<Vec<u8>, String> {
    let code = code(content)?;
    let modules = code.size + 2 * QUIET;
    let side = modules * SCALE;
    let is_dark = |x: usize, y: usize| {
        let inside = |at: usize| at.checked_sub(QUIET).filter(|at| *at < code.size);
        inside(x)
            .zip(inside(y))
            .is_some_and(|(x, y)| code[y][x].value())
    };
    let mut pixels = vec![0u8; side * side.div_ceil(8)];
    for (y, line) in pixels.chunks_mut(side.div_ceil(8)).enumerate() {
        for x in (0..side).filter(|x| !is_dark(x / SCALE, y / SCALE)) {
            line[x / 8] |= 0x80 >> (x % 8);
        }
    }
    let lines = pixels.chunks(side.div_ceil(8));
    Ok(png([side as u32; 2], &Pixels::BlackAndWhite, lines))
}
