//! Goal: a picture has the colour that its file states, on pages, paper and wallet passes, or its upload is refused
//! with the cause.
//!
//! Method: plain pictures in each format and with each way to state a colour space. The expected values are calculated
//! from the primaries and curves of the standards.

use api_types::halls::PictureSize;
use back_office::parts::{prepare_picture, reduce_picture};
use base::halls::image::recognise;
use base::houses::logo::{for_paper, for_wallet};
use base::parts::Paper;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::codecs::webp::WebPEncoder;
use image::{ExtendedColorType, ImageEncoder};
use moxcms::ColorProfile;
use png::chunk::{ChunkType, cHRM, cICP, gAMA, sRGB};
use png::{BitDepth, ColorType};

const RED: [u8; 3] = [210, 60, 50];
/// [`RED`] of Adobe RGB and of Display P3, in sRGB.
const ADOBE_RED: [u8; 3] = [243, 57, 46];
const P3_RED: [u8; 3] = [228, 39, 37];
const LINEAR: (ChunkType, &[u8]) = (gAMA, &100_000u32.to_be_bytes());

/// 8 x 8 pixels of cyan ink.
const CMYK_JPEG: &str = "/9j/7gAOQWRvYmUAZAAAAAAC/9sAQwAQCwwODAoQDg0OEhEQExgoGhgWFhgxIyUdKDozPTw5Mzg3QEhcTkBEV0U3OFBtUVdfYmdoZz5NcXlwZHhcZWdj/9sAQwEREhIYFRgvGhovY0I4QmNjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2NjY2Nj/8AAFAgACAAIBAEiAAIRAQMRAQQiAP/EABYAAQEBAAAAAAAAAAAAAAAAAAAFB//EABQQAQAAAAAAAAAAAAAAAAAAAAD/xAAVAQEBAAAAAAAAAAAAAAAAAAAFBv/EABQRAQAAAAAAAAAAAAAAAAAAAAD/2gAOBAEAAhEDEQQAAD8AigC140AB/9k=";

fn with_profile(mut encoder: impl ImageEncoder, profile: &[u8], pixel: &[u8]) {
    let kind = match pixel.len() {
        1 => ExtendedColorType::L8,
        3 => ExtendedColorType::Rgb8,
        _ => ExtendedColorType::Rgba8,
    };
    encoder
        .set_icc_profile(profile.to_vec())
        .expect("the format has profiles");
    encoder.write_image(&pixel.repeat(64), 8, 8, kind).expect("written");
}

fn png_with_profile(profile: &[u8], pixel: &[u8]) -> Vec<u8> {
    let mut file = Vec::new();
    with_profile(PngEncoder::new(&mut file), profile, pixel);
    file
}

/// A pixel has three bytes, or six for 16 bits.
fn png_with_chunks(chunks: &[(ChunkType, &[u8])], pixel: &[u8]) -> Vec<u8> {
    let mut file = Vec::new();
    let mut encoder = png::Encoder::new(&mut file, 8, 8);
    encoder.set_color(ColorType::Rgb);
    encoder.set_depth(BitDepth::from_u8(pixel.len() as u8 / 3 * 8).expect("8 or 16"));
    let mut writer = encoder.write_header().expect("written");
    for (kind, content) in chunks {
        writer.write_chunk(*kind, content).expect("written");
    }
    writer.write_image_data(&pixel.repeat(64)).expect("written");
    writer.finish().expect("written");
    file
}

fn assert_near(shown: &[u8], expected: [u8; 3], name: &str) {
    let is_near = shown.iter().zip(expected).all(|(a, b)| a.abs_diff(b) <= 4);
    assert!(is_near, "{name}: {:?} instead of {expected:?}", &shown[..3]);
}

fn copy(file: &[u8]) -> Vec<u8> {
    let known = recognise(file).expect("a picture");
    let (_, copy) = reduce_picture(file, &known, PictureSize::Small).expect("a copy");
    image::load_from_memory(&copy)
        .expect("a picture")
        .into_rgba8()
        .into_raw()
}

#[test]
fn a_copy_has_the_colour_that_the_file_states() {
    let adobe = ColorProfile::new_adobe_rgb().encode().expect("a profile");
    let grey = ColorProfile::new_gray_with_gamma(1.8).encode().expect("a profile");
    let (mut jpeg, mut webp) = (Vec::new(), Vec::new());
    with_profile(JpegEncoder::new_with_quality(&mut jpeg, 100), &adobe, &RED);
    with_profile(WebPEncoder::new_lossless(&mut webp), &adobe, &RED);
    let p3 = [31_270u32, 32_900, 68_000, 32_000, 26_500, 69_000, 15_000, 6_000].map(u32::to_be_bytes);
    for (name, file, expected) in [
        ("JPEG", jpeg, ADOBE_RED),
        ("WebP", webp, ADOBE_RED),
        ("PNG", png_with_profile(&adobe, &RED), ADOBE_RED),
        ("transparent", png_with_profile(&adobe, &[210, 60, 50, 200]), ADOBE_RED),
        ("grey", png_with_profile(&grey, &[128]), [146; 3]),
        (
            "cICP",
            png_with_chunks(&[(cICP, &[12, 13, 0, 1]), LINEAR], &RED),
            P3_RED,
        ),
        ("cHRM", png_with_chunks(&[(cHRM, p3.as_flattened())], &RED), P3_RED),
        ("sRGB", png_with_chunks(&[(sRGB, &[0]), LINEAR], &RED), RED),
        (
            "16 bits",
            png_with_chunks(&[LINEAR], &[128, 0, 1, 0, 0, 120]),
            [188, 13, 6],
        ),
    ] {
        let stored = prepare_picture(file.into()).expect(name);
        assert_near(&copy(&stored), expected, name);
    }
}

#[test]
fn a_logo_keeps_its_colour_on_paper_and_in_wallets() {
    let adobe = ColorProfile::new_adobe_rgb().encode().expect("a profile");
    let file = png_with_profile(&adobe, &RED);
    let paper = for_paper(&file, Paper::Ticket).expect("a picture");
    assert_near(&paper.rgba, ADOBE_RED, "paper");
    let wallet = for_wallet(&file).expect("a picture");
    assert_near(wallet.as_bytes(), ADOBE_RED, "wallet");
}

#[test]
fn colours_that_cannot_be_kept_are_refused_with_the_cause() {
    for (cause, file) in [
        ("CMYK", STANDARD.decode(CMYK_JPEG).expect("Base64")),
        ("HDR", png_with_chunks(&[(cICP, &[9, 16, 0, 1])], &RED)),
        ("profile", png_with_profile(b"no profile", &RED)),
        ("profile", png_with_chunks(&[(cHRM, &[0; 32])], &RED)),
    ] {
        // An earlier release may have stored it.
        assert_eq!(copy(&file).len(), 8 * 8 * 4);
        let refusal = prepare_picture(file.into()).expect_err(cause);
        assert!(refusal.contains(cause), "{refusal}");
    }
}
