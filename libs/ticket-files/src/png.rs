//! PNG pictures of few colours, with one bit or one byte per pixel.

use png::{BitDepth, ColorType, DeflateCompression, Encoder, Filter};

/// The format of the pixels in a line.
pub enum Pixels<'a> {
    /// Eight pixels in a byte, the first one in the highest bit; 1 is white.
    BlackAndWhite,
    /// A byte for each pixel: the number of its colour. At most 256 colours.
    Palette(&'a [[u8; 3]]),
}

/// Encodes a picture from its lines, top to bottom.
///
/// # Panics
/// The size is zero, or the lines do not match it.
pub fn png<'a>([width, height]: [u32; 2], pixels: &Pixels<'_>, lines: impl Iterator<Item = &'a [u8]>) -> Vec<u8> {
    let mut file = Vec::new();
    let mut encoder = Encoder::new(&mut file, width, height);
    match pixels {
        Pixels::BlackAndWhite => {
            encoder.set_color(ColorType::Grayscale);
            encoder.set_depth(BitDepth::One);
            // Most lines of a code repeat the one above. This filter turns them into zeros, which need no search for
            // matches.
            encoder.set_filter(Filter::Up);
            encoder.set_deflate_compression(DeflateCompression::FdeflateUltraFast);
        }
        Pixels::Palette(palette) => {
            encoder.set_color(ColorType::Indexed);
            encoder.set_depth(BitDepth::Eight);
            encoder.set_palette(palette.as_flattened());
            // Filters predict gradients, which palette indexes do not have.
            encoder.set_filter(Filter::NoFilter);
            encoder.set_deflate_compression(DeflateCompression::Level(6));
        }
    }
    let mut writer = encoder.write_header().expect("the size is not zero");
    let data = lines.collect::<Vec<_>>().concat();
    writer.write_image_data(&data).expect("the lines match the size");
    writer.finish().expect("writing to memory cannot fail");
    file
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use png::{Decoder, Transformations};

    use super::*;

    /// The stored bits per pixel, and the pixels with one byte per channel.
    fn decode(file: &[u8]) -> (usize, Vec<u8>) {
        let mut decoder = Decoder::new(Cursor::new(file));
        decoder.set_transformations(Transformations::EXPAND);
        let mut reader = decoder.read_info().expect("a valid header");
        let mut pixels = vec![0; reader.output_buffer_size().expect("a small picture")];
        reader.next_frame(&mut pixels).expect("valid pixels");
        (reader.info().bits_per_pixel(), pixels)
    }

    #[test]
    fn both_formats_keep_their_pixels_and_their_depth() {
        let bits = [0b1010_0000, 0b0110_0000];
        let file = png([3, 2], &Pixels::BlackAndWhite, bits.chunks(1));
        assert_eq!(decode(&file), (1, vec![255, 0, 255, 0, 255, 255]));

        let palette = Pixels::Palette(&[[1, 2, 3], [4, 5, 6]]);
        let file = png([1, 2], &palette, [1, 0].chunks(1));
        assert_eq!(decode(&file), (8, vec![4, 5, 6, 1, 2, 3]));
    }
}
