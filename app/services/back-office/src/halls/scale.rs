//! Normalization of uploaded pictures: downscaling, rotation, and removal of metadata such as the location.

use base::halls::image::recognise;
use base::halls::{ColourSpace, Picture, without_metadata};
use bytes::Bytes;
use image::{DynamicImage, ImageDecoder};

use super::reduce::{self, Target};

/// Buyers load it on phones, and every node keeps it in memory.
const STORED_BYTES_MAX: usize = 1 << 20;

/// Twice the width of a page on a phone, and the largest file that messengers show as the picture of a link.
const SCALED: Target = Target {
    bounds: [1_600, 1_600],
    bytes_max: 600_000,
    qualities: [85, 70],
    trims_margins: false,
};

/// A picture of 50 million pixels takes 200 MB.
const DECODED_BYTES_MAX: u64 = 256 << 20;

const PIXELS_MAX: usize = 64 << 20;

/// Panoramas of phones are 16,000 pixels wide.
const SIDE_MAX: usize = 30_000;

/// Of a picture with more than 16 million pixels. Photographs have fewer than 50 pixels for each byte, plain drawings
/// some hundred.
const PIXELS_PER_BYTE_MAX: usize = 1_000;

/// A picture that can be stored: the given one without its metadata. It is encoded again if it is too large or has Exif
/// data, whose orientation the writers of tickets and wallet passes ignore.
///
/// # Errors
/// Why the bytes are no picture, or one with too many pixels or with colours that cannot be kept.
pub fn prepare(picture: Bytes) -> Result<Bytes, String> {
    let damaged = |_| "the picture is damaged; save it again, as JPEG, PNG or WebP".to_owned();
    let known = recognise(&picture)?;
    let too_large = || {
        let (width, height) = (known.width, known.height);
        format!("{width} x {height} pixels are too many; save the picture with at most 4000 on each side")
    };
    if !has_acceptable_size(&known) {
        return Err(too_large());
    }
    if known.kind == "image/webp" && has_frame_beyond_canvas(&picture, &known) {
        return Err("the picture is damaged: a frame is larger than the picture".to_owned());
    }
    let mut decoder = reduce::decoder(&picture, &known).map_err(damaged)?;
    if decoder.total_bytes() > DECODED_BYTES_MAX {
        return Err(too_large());
    }
    let colours = ColourSpace::of(&picture, &mut decoder).map_err(|why| why.to_string())?;
    let has_exif = decoder.exif_metadata().map_err(damaged)?.is_some();
    if picture.len() <= STORED_BYTES_MAX && known.fits() && !has_exif {
        DynamicImage::from_decoder(decoder).map_err(damaged)?;
        return Ok(without_metadata(picture));
    }
    let (_, file) = reduce::encode(decoder, &colours, &known, SCALED).map_err(damaged)?;
    Ok(file.into())
}

fn has_acceptable_size(picture: &Picture) -> bool {
    let pixels = picture.width.saturating_mul(picture.height);
    picture.width.max(picture.height) <= SIDE_MAX
        && pixels <= PIXELS_MAX
        && (pixels <= 4_000 * 4_000 || pixels <= picture.bytes * PIXELS_PER_BYTE_MAX)
}

/// The WebP decoder allocates a lossy frame before it compares its size with the canvas. A frame is a chunk `VP8 `, or
/// the chunk after an alpha channel (RFC 9649); its header has a start code, a width and a height (RFC 6386, section
/// 9.1).
fn has_frame_beyond_canvas(webp: &[u8], canvas: &Picture) -> bool {
    let is_too_large = |chunk: usize| {
        let header = webp.get(chunk + 11..chunk + 18);
        let Some(&[0x9d, 0x01, 0x2a, w0, w1, h0, h1]) = header else {
            return false;
        };
        let side = |bytes| usize::from(u16::from_le_bytes(bytes) & 0x3fff);
        side([w0, w1]) > canvas.width || side([h0, h1]) > canvas.height
    };
    webp.windows(8).enumerate().any(|(at, header)| match *header {
        [b'V', b'P', b'8', b' ', ..] => is_too_large(at),
        [b'A', b'L', b'P', b'H', a, b, c, d] => {
            let size = u32::from_le_bytes([a, b, c, d]) as usize;
            is_too_large(at + 8 + size.next_multiple_of(2))
        }
        _ => false,
    })
}
