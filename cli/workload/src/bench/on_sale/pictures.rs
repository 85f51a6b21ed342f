//! A generated photograph and logo, which cost the nodes as much as real ones.

use bytes::Bytes;
use image::codecs::jpeg::JpegEncoder;
use image::codecs::png::PngEncoder;
use image::{ExtendedColorType, ImageEncoder};

/// A photograph of this width has about 418 kB.
pub const USUAL_WIDTH: u32 = 1_600;
const QUALITY: u8 = 85;

/// Size in pixels and amplitude of each layer of noise. As in a landscape with grass, finer details have less contrast,
/// and a reduced copy needs about as many bytes for each pixel as the original.
const BRIGHTNESS: [(u32, f32); 4] = [(128, 50.0), (24, 28.0), (6, 22.0), (2, 16.0)];
const TINT: [(u32, f32); 2] = [(200, 30.0), (10, 8.0)];

const LETTERS: u32 = 9;

/// A JPEG in the format 3:2.
pub fn photograph(width: u32) -> Bytes {
    let height = width * 2 / 3;
    let pixel = |at: u32| {
        let layer = |(size, amplitude): (u32, f32)| amplitude * noise(at % width, at / width, size);
        let brightness = 128.0 + BRIGHTNESS.into_iter().map(layer).sum::<f32>();
        let tint: f32 = TINT.into_iter().map(layer).sum();
        [brightness + tint, brightness, brightness - tint].map(|channel| channel as u8)
    };
    let pixels: Vec<u8> = (0..width * height).flat_map(pixel).collect();
    let mut file = Vec::new();
    let encoder = JpegEncoder::new_with_quality(&mut file, QUALITY);
    let written = encoder.write_image(&pixels, width, height, ExtendedColorType::Rgb8);
    written.expect("the pixels match the size");
    file.into()
}

/// A PNG in the format 4:1: a line of white rings with smooth edges on a transparent ground, which stand for letters.
pub fn logo(width: u32) -> Bytes {
    let (height, pitch) = (width / 4, width as f32 / LETTERS as f32);
    let pixel = |at: u32| {
        let (x, y) = ((at % width) as f32, (at / width) as f32);
        let radius = pitch * (0.3 + 0.07 * random((x / pitch) as u32, 0, 0));
        let distance = (x % pitch - pitch / 2.0).hypot((y - height as f32 / 2.0) / 2.0);
        let opacity = (pitch * 0.08 - (distance - radius).abs()).clamp(0.0, 1.0);
        [u8::MAX, u8::MAX, u8::MAX, (opacity * 255.0) as u8]
    };
    let pixels: Vec<u8> = (0..width * height).flat_map(pixel).collect();
    let mut file = Vec::new();
    let encoder = PngEncoder::new(&mut file);
    let written = encoder.write_image(&pixels, width, height, ExtendedColorType::Rgba8);
    written.expect("the pixels match the size");
    file.into()
}

/// Random values at the corners of squares with the side `size`, and a linear transition between them.
fn noise(x: u32, y: u32, size: u32) -> f32 {
    let mix = |from: f32, to: f32, at: u32| from + (to - from) * (at % size) as f32 / size as f32;
    let (column, row) = (x / size, y / size);
    let line = |row| mix(random(column, row, size), random(column + 1, row, size), x);
    mix(line(row), line(row + 1), y)
}

/// A value between -1 and 1 that depends only on the arguments.
fn random(x: u32, y: u32, seed: u32) -> f32 {
    let hash = x.wrapping_mul(0x9e37_79b1) ^ y.wrapping_mul(0x85eb_ca77) ^ seed.wrapping_mul(0xc2b2_ae3d);
    let hash = (hash ^ (hash >> 15)).wrapping_mul(0x2c1b_3c6d);
    let hash = (hash ^ (hash >> 12)).wrapping_mul(0x297a_2d39);
    (hash >> 24) as f32 / 127.5 - 1.0
}
