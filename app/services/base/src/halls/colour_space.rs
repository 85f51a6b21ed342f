//! The colour space of a picture's file, and the conversion of its pixels to sRGB.
//!
//! Reduced copies, tickets and wallet passes have no colour profile, so their pixels have to be in sRGB.

use std::io::Cursor;
use std::sync::Arc;

use image::{DynamicImage, ImageDecoder, ImageFormat, RgbaImage};
use moxcms::{
    Chromaticity, CicpColorPrimaries, CicpProfile, ColorPrimaries, ColorProfile, DataColorSpace, Layout,
    MatrixCoefficients, ToneReprCurve, TransferCharacteristics, Transform16BitExecutor, TransformOptions,
    curve_from_gamma,
};
use png::ScaledFloat;
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::options::DecoderOptions;

/// Programs write this gamma into PNG files whose pixels are in sRGB.
const SRGB_GAMMA: f32 = 1.0 / 2.2;

/// The default is sRGB.
#[derive(Default)]
pub struct ColourSpace {
    /// With 16 bits, because 8 are too few for the dark colours of a linear or wide colour space.
    transform: Option<Arc<Transform16BitExecutor>>,
}

/// Why the colours of a picture cannot be kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ColourError {
    #[error("the picture has colours for print (CMYK); save it in sRGB")]
    Cmyk,
    #[error("the picture has HDR colours; save it in sRGB")]
    Hdr,
    #[error("the picture's colour profile cannot be read; save it in sRGB")]
    Profile,
}

impl ColourSpace {
    /// The colour space that `file` states. `decoder` reads the same file.
    ///
    /// # Errors
    /// Its pixels cannot be converted to sRGB.
    pub fn of(file: &[u8], decoder: &mut dyn ImageDecoder) -> Result<Self, ColourError> {
        let profile = match image::guess_format(file) {
            Ok(ImageFormat::Jpeg) if is_cmyk(file) => return Err(ColourError::Cmyk),
            Ok(ImageFormat::Png) => png_profile(file, decoder)?,
            _ => embedded_profile(decoder)?,
        };
        let transform = profile.as_ref().map(transform).transpose()?;
        Ok(Self { transform })
    }

    /// As [`Self::of`], for a stored picture. One that an upload would now refuse is shown with its pixels as they are.
    pub fn of_stored(file: &[u8], decoder: &mut dyn ImageDecoder) -> Self {
        Self::of(file, decoder).unwrap_or_else(|error| {
            tracing::warn!(%error, "a picture is shown in other colours");
            Self::default()
        })
    }

    /// Converts pixels of this colour space. They must not be multiplied by their opacity.
    pub fn convert(&self, image: DynamicImage) -> RgbaImage {
        let Some(transform) = &self.transform else {
            return image.into_rgba8();
        };
        let source = image.into_rgba16();
        let mut converted = source.clone();
        transform
            .transform(&source, &mut converted)
            .expect("both pictures have the same number of whole pixels");
        DynamicImage::from(converted).into_rgba8()
    }
}

/// The decoder of `image` turns inks into RGB without their profile, and does not report it.
fn is_cmyk(jpeg: &[u8]) -> bool {
    let options = DecoderOptions::default()
        .set_strict_mode(false)
        .set_max_width(usize::MAX)
        .set_max_height(usize::MAX);
    let mut decoder = JpegDecoder::new_with_options(ZCursor::new(jpeg), options);
    decoder.decode_headers().is_ok() && decoder.info().is_some_and(|it| it.components == 4)
}

/// The ICC profile. Like browsers, this ignores a profile that is left over from another kind of pixels.
fn embedded_profile(decoder: &mut dyn ImageDecoder) -> Result<Option<ColorProfile>, ColourError> {
    let Some(bytes) = decoder.icc_profile().map_err(|_| ColourError::Profile)? else {
        return Ok(None);
    };
    let profile = ColorProfile::new_from_slice(&bytes).map_err(|_| ColourError::Profile)?;
    match profile.color_space {
        DataColorSpace::Rgb => Ok(Some(profile)),
        DataColorSpace::Gray if !decoder.color_type().has_color() => {
            let curve = profile.gray_trc.ok_or(ColourError::Profile)?;
            Ok(Some(srgb_with(curve)))
        }
        _ => Ok(None),
    }
}

/// A PNG file has four ways to state its colour space. The first one that it uses applies: `cICP`, `iCCP`, `sRGB`, or
/// `gAMA` and `cHRM`.
fn png_profile(file: &[u8], decoder: &mut dyn ImageDecoder) -> Result<Option<ColorProfile>, ColourError> {
    let mut chunks = png::Decoder::new(Cursor::new(file));
    chunks.set_ignore_text_chunk(true);
    chunks.set_ignore_iccp_chunk(true);
    let chunks = chunks.read_info().map_err(|_| ColourError::Profile)?;
    let info = chunks.info();
    if let Some(codes) = &info.coding_independent_code_points
        && let Ok(color_primaries) = CicpColorPrimaries::try_from(codes.color_primaries)
        && let Ok(transfer) = TransferCharacteristics::try_from(codes.transfer_function)
    {
        let profile = ColorProfile::new_from_cicp(CicpProfile {
            color_primaries,
            transfer_characteristics: transfer,
            matrix_coefficients: MatrixCoefficients::Identity,
            full_range: codes.is_video_full_range_image,
        });
        // Programs for video also write codes that mean "unspecified".
        if profile.is_matrix_shaper() {
            return Ok(Some(profile));
        }
    }
    let embedded = embedded_profile(decoder)?;
    let gamma = info.gama_chunk.map(ScaledFloat::into_value);
    let gamma = gamma.filter(|it| *it > 0.0 && (it - SRGB_GAMMA).abs() > 0.01);
    if embedded.is_some() || info.srgb.is_some() || (gamma.is_none() && info.chrm_chunk.is_none()) {
        return Ok(embedded);
    }
    let mut profile = match gamma {
        Some(gamma) => srgb_with(curve_from_gamma(gamma.recip())),
        None => ColorProfile::new_srgb(),
    };
    if let Some(points) = info.chrm_chunk {
        let [white, red, green, blue] = [points.white, points.red, points.green, points.blue]
            .map(|(x, y)| Chromaticity::new(x.into_value(), y.into_value()));
        profile.update_rgb_colorimetry(white.to_xyyb(), ColorPrimaries { red, green, blue });
    }
    Ok(Some(profile))
}

/// The primaries of sRGB with another tone curve.
fn srgb_with(curve: ToneReprCurve) -> ColorProfile {
    let mut profile = ColorProfile::new_srgb();
    // Its code for the curve of sRGB would take precedence.
    profile.cicp = None;
    profile.red_trc = Some(curve.clone());
    profile.green_trc = Some(curve.clone());
    profile.blue_trc = Some(curve);
    profile
}

fn transform(profile: &ColorProfile) -> Result<Arc<Transform16BitExecutor>, ColourError> {
    use TransferCharacteristics::{Hlg, Smpte2084};
    let transfer = profile.cicp.map(|codes| codes.transfer_characteristics);
    if matches!(transfer, Some(Smpte2084 | Hlg)) {
        return Err(ColourError::Hdr);
    }
    // Primaries that span no colours would make the picture black.
    if profile.is_matrix_shaper() && !profile.profile_volume().is_some_and(f32::is_normal) {
        return Err(ColourError::Profile);
    }
    let (srgb, options) = (ColorProfile::new_srgb(), TransformOptions::default());
    profile
        .create_transform_16bit(Layout::Rgba, &srgb, Layout::Rgba, options)
        .map_err(|_| ColourError::Profile)
}
