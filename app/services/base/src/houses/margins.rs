//! Removal of a logo's empty margins. Design programs export the whole canvas, on which a logo would be shown far too
//! small.
//!
//! A margin is transparent or white. One of another colour is part of the logo.

use image::{DynamicImage, GenericImageView, Rgba};

/// Pixels up to this opacity are not seen.
const INVISIBLE_OPACITY_MAX: u8 = 8;
/// Leaves room for the artifacts of a JPEG.
const WHITE_MIN: u8 = 240;

/// The logo without its margins. A picture that is empty as a whole stays as it is.
pub fn trimmed(logo: DynamicImage) -> DynamicImage {
    let (width, height) = logo.dimensions();
    let is_invisible = |pixel: Rgba<u8>| pixel[3] <= INVISIBLE_OPACITY_MAX;
    let is_white = |pixel: Rgba<u8>| pixel.0.iter().all(|channel| *channel >= WHITE_MIN);
    let (last_x, last_y) = (width.saturating_sub(1), height.saturating_sub(1));
    let corners = [(0, 0), (last_x, 0), (0, last_y), (last_x, last_y)];
    // With transparent parts, white is the colour of the drawing.
    let is_on_white = corners.iter().all(|&(x, y)| is_white(logo.get_pixel(x, y)))
        && !logo.pixels().any(|(_, _, pixel)| is_invisible(pixel));
    let is_drawn = |x, y| {
        if is_on_white {
            !is_white(logo.get_pixel(x, y))
        } else {
            !is_invisible(logo.get_pixel(x, y))
        }
    };
    let Some([top, bottom]) = span(height, |y| (0..width).any(|x| is_drawn(x, y))) else {
        return logo;
    };
    let Some([left, right]) = span(width, |x| (top..bottom).any(|y| is_drawn(x, y))) else {
        return logo;
    };
    // On a coloured header, white is the logo's background, whose edge the drawing should not touch.
    let kept = if is_on_white {
        (bottom - top).min(right - left).div_ceil(8)
    } else {
        0
    };
    let [left, top] = [left, top].map(|edge| edge.saturating_sub(kept));
    let (right, bottom) = (width.min(right + kept), height.min(bottom + kept));
    if (right - left, bottom - top) == (width, height) {
        logo
    } else {
        logo.crop_imm(left, top, right - left, bottom - top)
    }
}

/// The first of `count` rows or columns with a drawing, and the one after the last.
fn span(count: u32, has_drawing: impl Fn(u32) -> bool) -> Option<[u32; 2]> {
    let first = (0..count).find(|at| has_drawing(*at))?;
    let last = (first..count).rfind(|at| has_drawing(*at))?;
    Some([first, last + 1])
}
