//! Reduction of a picture to the pixels and bytes of a [`Target`], for copies and for uploads.
//!
//! The result shows the whole picture, upright and in sRGB; a logo loses its empty margins. It is a PNG if the picture
//! has transparent parts or is a plain drawing, and otherwise a JPEG.

use std::io::Cursor;

use api_types::halls::PictureSize;
use base::halls::{ColourSpace, Picture};
use base::houses::margins::trimmed;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::{self, CompressionType, PngEncoder};
use image::imageops::FilterType;
use image::metadata::Orientation;
use image::{DynamicImage, GenericImage, GenericImageView, ImageDecoder, ImageError, ImageReader, ImageResult, Limits};

use super::palette;

const COPY_QUALITIES: [u8; 2] = [78, 58];
/// From this factor on, averaging is as good as a filter, which needs several times the memory of the picture.
const AVERAGED_FACTOR_MIN: u32 = 3;
/// A picture with a longer side is averaged whatever the factor, which bounds the memory of the filter.
const FILTERED_SIDE_MAX: u32 = 3_200;
/// Memory that a decoder may allocate in addition to the pixels, for example for a compressed colour profile.
const METADATA_BYTES_MAX: u64 = 32 << 20;

/// The limits of a reduced picture.
#[derive(Clone, Copy)]
pub(super) struct Target {
    /// The largest width and height, in pixels.
    pub bounds: [u32; 2],
    pub bytes_max: usize,
    /// If a JPEG is too large with the first quality, it gets the second. Below that, fewer pixels look better than
    /// more artifacts.
    pub qualities: [u8; 2],
    pub trims_margins: bool,
}

/// The media type and the bytes of the copy. `known` describes `picture`. Even a small picture is encoded again, which
/// leaves out metadata such as the location.
///
/// # Errors
/// The picture cannot be decoded.
pub fn reduce(picture: &[u8], known: &Picture, size: PictureSize) -> ImageResult<(&'static str, Vec<u8>)> {
    let target = Target {
        bounds: size.bounds(),
        bytes_max: size.bytes_max(),
        qualities: COPY_QUALITIES,
        trims_margins: size == PictureSize::Logo,
    };
    let mut decoder = decoder(picture, known)?;
    let colours = ColourSpace::of_stored(picture, &mut decoder);
    encode(decoder, &colours, known, target)
}

/// A decoder whose memory is bounded by the size in `known`.
pub(super) fn decoder<'a>(picture: &'a [u8], known: &Picture) -> ImageResult<impl ImageDecoder + use<'a>> {
    let mut reader = ImageReader::new(Cursor::new(picture)).with_guessed_format()?;
    let mut limits = Limits::default();
    limits.max_alloc = Some(METADATA_BYTES_MAX);
    // The decoder has to agree with the size that was checked.
    limits.max_image_width = u32::try_from(known.width).ok();
    limits.max_image_height = u32::try_from(known.height).ok();
    reader.limits(limits);
    reader.into_decoder()
}

/// As [`reduce`], for the picture of a decoder and any target.
pub(super) fn encode(
    mut decoder: impl ImageDecoder,
    colours: &ColourSpace,
    known: &Picture,
    target: Target,
) -> ImageResult<(&'static str, Vec<u8>)> {
    let exif = decoder.exif_metadata()?.unwrap_or_default();
    // Some programs copy the header of JPEG's segment into other formats, whose decoders then find no orientation.
    let exif = exif.strip_prefix(b"Exif\0\0").unwrap_or(&exif);
    let orientation = Orientation::from_exif_chunk(exif).unwrap_or(Orientation::NoTransforms);
    let [width, height] = target.bounds;
    let stored_bounds = if swaps_sides(orientation) {
        [height, width]
    } else {
        [width, height]
    };
    let mut image = DynamicImage::from_decoder(decoder)?;
    if target.trims_margins {
        image = trimmed(image);
    }
    let is_transparent = premultiply(&mut image);
    // A conversion copies the picture, so it comes after the scaling.
    let image = within(image, stored_bounds);
    let mut image: DynamicImage = if is_transparent {
        colours.convert(straight(&image.into_rgba8().into())).into()
    } else {
        DynamicImage::from(colours.convert(image)).into_rgb8().into()
    };
    // It may have to be scaled again.
    premultiply(&mut image);
    image.apply_orientation(orientation);

    let is_drawing = known.kind != "image/jpeg";
    if is_drawing || is_transparent {
        let file = lossless(&straight(&image))?;
        if file.len() <= target.bytes_max {
            return Ok(("image/png", file));
        }
    }
    if is_transparent {
        let encode = |image: &DynamicImage| palette::png(&straight(image).into_rgba8());
        return Ok(("image/png", shrink_to_fit(&image, target.bytes_max, encode)?));
    }
    let mut file = jpeg(&image, target.qualities[0])?;
    if file.len() > target.bytes_max {
        let encode = |image: &DynamicImage| jpeg(image, target.qualities[1]);
        file = shrink_to_fit(&image, target.bytes_max, encode)?;
    }
    Ok(("image/jpeg", file))
}

fn swaps_sides(orientation: Orientation) -> bool {
    use Orientation::{Rotate90, Rotate90FlipH, Rotate270, Rotate270FlipH};
    matches!(orientation, Rotate90 | Rotate270 | Rotate90FlipH | Rotate270FlipH)
}

/// Encodes the picture with fewer and fewer pixels until the file is small enough. The file of a single pixel fits
/// every size.
fn shrink_to_fit(
    image: &DynamicImage,
    bytes_max: usize,
    encode: impl Fn(&DynamicImage) -> Result<Vec<u8>, ImageError>,
) -> ImageResult<Vec<u8>> {
    let (mut file, mut scale) = (encode(image)?, 1.0);
    while file.len() > bytes_max {
        // A smaller picture needs more bytes for each pixel.
        scale *= (bytes_max as f64 / file.len() as f64).powf(0.6) * 0.97;
        let bounds = [image.width(), image.height()].map(|side| (f64::from(side) * scale) as u32);
        file = encode(&within(image.clone(), bounds.map(|side| side.max(1))))?;
    }
    Ok(file)
}

fn within(image: DynamicImage, [width, height]: [u32; 2]) -> DynamicImage {
    let exceeds = |factor: u32| image.width() > factor * width || image.height() > factor * height;
    if exceeds(AVERAGED_FACTOR_MIN) || image.width().max(image.height()) > FILTERED_SIDE_MAX {
        image.thumbnail(width, height)
    } else if exceeds(1) {
        image.resize(width, height, FilterType::Triangle)
    } else {
        image
    }
}

/// Multiplies the colours by their opacity, so that scaling does not mix the colour of invisible pixels into the edges.
/// Returns whether any pixel is transparent.
fn premultiply(image: &mut DynamicImage) -> bool {
    if !image.has_alpha() {
        return false;
    }
    let mut is_transparent = false;
    for y in 0..image.height() {
        for x in 0..image.width() {
            let mut pixel = image.get_pixel(x, y);
            if pixel[3] == u8::MAX {
                continue;
            }
            let opacity = u32::from(pixel[3]);
            for channel in &mut pixel.0[..3] {
                *channel = ((u32::from(*channel) * opacity + 127) / 255) as u8;
            }
            image.put_pixel(x, y, pixel);
            is_transparent = true;
        }
    }
    is_transparent
}

/// The inverse of [`premultiply`].
fn straight(image: &DynamicImage) -> DynamicImage {
    let mut image = image.clone();
    for pixel in image.as_mut_rgba8().into_iter().flat_map(|it| it.pixels_mut()) {
        let opacity = u32::from(pixel[3]).max(1);
        for channel in &mut pixel.0[..3] {
            *channel = ((u32::from(*channel) * 255 + opacity / 2) / opacity).min(255) as u8;
        }
    }
    image
}

fn lossless(image: &DynamicImage) -> ImageResult<Vec<u8>> {
    let (mut file, filter) = (Vec::new(), png::FilterType::Adaptive);
    image.write_with_encoder(PngEncoder::new_with_quality(
        &mut file,
        CompressionType::Default,
        filter,
    ))?;
    Ok(file)
}

fn jpeg(image: &DynamicImage, quality: u8) -> ImageResult<Vec<u8>> {
    let mut file = Vec::new();
    image.write_with_encoder(JpegEncoder::new_with_quality(&mut file, quality))?;
    Ok(file)
}
