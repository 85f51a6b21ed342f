//! Visibility of a logo on light and dark backgrounds, and its preparation for paper and wallets.
//!
//! A logo with transparent parts is as visible as its outline. Where that has too little contrast, the logo gets a
//! backing ([`Colour::backing_on`]).

use std::io::Cursor;
use std::sync::Arc;

use bytes::Bytes;
use catalogue::DocumentId;
use image::imageops::{FilterType, overlay};
use image::{DynamicImage, ImageError, ImageReader, Rgba, RgbaImage};
use ticket_files::Logo;

use super::colour::Colour;
use super::margins::trimmed;
use crate::Context;
use crate::caches::paper_logos::Paper;
use crate::halls::ColourSpace;

/// Pixels for a print with 230 dots an inch.
const PAPER_SIZE_MAX: [u32; 2] = [480, 128];
/// Pixels for the screens with three to a point.
const WALLET_SIZE_MAX: [u32; 2] = [480, 150];
/// Larger pictures are measured at this size, in pixels.
const MEASURED_SIDE_MAX: u32 = 400;
/// Pixels of less opacity can have the colour of their transparent neighbours.
const SOLID_OPACITY_MIN: u8 = 200;
const CLEAR_OPACITY_MAX: u8 = 100;
/// The width of the outline, in pixels. It reaches across a smoothed edge.
const OUTLINE_WIDTH: u32 = 2;

impl Context {
    /// The logo on printed tickets. `None` also if this node lacks its file.
    pub(super) fn logo_on_tickets(&self, id: DocumentId) -> Option<Arc<Logo>> {
        let read = || self.loaded_document(id);
        self.paper_logos.get(id, Paper::Ticket, read, for_paper)
    }

    /// The logo on receipts. `file` is the picture with this id.
    pub fn logo_on_receipts(&self, id: DocumentId, file: Bytes) -> Option<Arc<Logo>> {
        self.paper_logos.get(id, Paper::Receipt, || Some(file), for_paper)
    }
}

/// The colour of a logo's outline; `None` if the logo has a background of its own.
///
/// # Errors
/// The picture cannot be decoded.
pub fn measure(picture: &[u8]) -> Result<Option<Colour>, ImageError> {
    decode(picture).map(|(image, colours)| outline(&image, &colours))
}

fn decode(picture: &[u8]) -> Result<(DynamicImage, ColourSpace), ImageError> {
    let reader = ImageReader::new(Cursor::new(picture)).with_guessed_format()?;
    let mut decoder = reader.into_decoder()?;
    let colours = ColourSpace::of_stored(picture, &mut decoder);
    Ok((DynamicImage::from_decoder(decoder)?, colours))
}

fn at_most(image: &DynamicImage, [width, height]: [u32; 2], filter: FilterType) -> DynamicImage {
    if image.width() > width || image.height() > height {
        image.resize(width, height, filter)
    } else {
        image.clone()
    }
}

/// The median of the pixels beside transparent ones. Lettering has the longest outline, so it counts more than a solid
/// symbol.
fn outline(image: &DynamicImage, colours: &ColourSpace) -> Option<Colour> {
    let image = colours.convert(at_most(image, [MEASURED_SIDE_MAX; 2], FilterType::Nearest));
    let is_clear = |(x, y): (u32, u32)| {
        let pixel = image.get_pixel_checked(x, y);
        pixel.is_some_and(|it| it[3] <= CLEAR_OPACITY_MAX)
    };
    let (mut solid, mut edge) = (Vec::new(), Vec::new());
    for (x, y, &Rgba([red, green, blue, opacity])) in image.enumerate_pixels() {
        if opacity < SOLID_OPACITY_MIN {
            continue;
        }
        let colour = Colour([red, green, blue]);
        solid.push(colour);
        let neighbours = [
            (x.wrapping_sub(OUTLINE_WIDTH), y),
            (x + OUTLINE_WIDTH, y),
            (x, y.wrapping_sub(OUTLINE_WIDTH)),
            (x, y + OUTLINE_WIDTH),
        ];
        if neighbours.into_iter().any(is_clear) {
            edge.push((colour.luminance(), colour));
        }
    }
    edge.sort_by(|one, other| one.0.total_cmp(&other.0));
    let (_, median) = *edge.get(edge.len() / 2)?;
    // A disc or a card with round corners is the background of what is drawn on it.
    let fills_picture = solid.len() * 4 >= image.pixels().len() * 3;
    let drawn = solid.iter().filter(|it| it.backing_on(median).is_none());
    (!fills_picture || drawn.count() * 50 < solid.len()).then_some(median)
}

/// The logo in sRGB and without its margins, for a wallet pass.
///
/// # Errors
/// The picture cannot be decoded.
pub fn for_wallet(picture: &[u8]) -> Result<DynamicImage, ImageError> {
    let (original, colours) = decode(picture)?;
    let image = at_most(&trimmed(original), WALLET_SIZE_MAX, FilterType::Triangle);
    Ok(colours.convert(image).into())
}

/// Only tickets have a backing: issued receipts are written again on request, and must not change (ADR 0055).
#[doc(hidden)]
pub fn for_paper(picture: &[u8], paper: Paper) -> Result<Logo, ImageError> {
    let (original, colours) = decode(picture)?;
    let backing = match paper {
        Paper::Ticket => outline(&original, &colours).and_then(|it| it.backing_on(Colour::WHITE)),
        Paper::Receipt => None,
    };
    let image = at_most(&trimmed(original), PAPER_SIZE_MAX, FilterType::CatmullRom);
    let mut image = colours.convert(image);
    if let Some(Colour([red, green, blue])) = backing {
        let margin = image.height().min(image.width()).div_ceil(6);
        let [width, height] = [image.width(), image.height()].map(|side| side + 2 * margin);
        let mut backed = RgbaImage::from_pixel(width, height, Rgba([red, green, blue, u8::MAX]));
        overlay(&mut backed, &image, margin.into(), margin.into());
        image = backed;
    }
    let (width, height) = image.dimensions();
    Ok(Logo::new(image.into_raw(), width, height))
}
