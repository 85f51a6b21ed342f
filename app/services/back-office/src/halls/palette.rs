//! PNG files with a palette, for transparent pictures that are too large with all their colours.
//!
//! The palette is chosen by median cut (Heckbert, "Color image quantization for frame buffer display", 1982).

use std::io;

use image::{ImageResult, RgbaImage};
use png::{BitDepth, ColorType, Encoder, Filter};

/// The first entry of the palette is reserved for invisible pixels, so that they stay invisible.
const VISIBLE_COLOURS_MAX: usize = 255;

/// A colour with its opacity, and the position of its pixel in the picture.
type Pixel = ([u8; 4], u32);

/// Pixels that share an entry of the palette.
struct Group<'a> {
    pixels: &'a mut [Pixel],
    /// The channel in which they differ most, and its lowest and highest value.
    channel: usize,
    range: [u8; 2],
}

impl<'a> Group<'a> {
    fn new(pixels: &'a mut [Pixel]) -> Self {
        let mut ranges = [[u8::MAX, 0]; 4];
        for (colour, _) in &*pixels {
            for (range, value) in ranges.iter_mut().zip(*colour) {
                *range = [range[0].min(value), range[1].max(value)];
            }
        }
        let widest = (0..4).max_by_key(|&at| ranges[at][1].saturating_sub(ranges[at][0]));
        let channel = widest.unwrap_or_default();
        Self {
            pixels,
            channel,
            range: ranges[channel],
        }
    }

    /// An estimate of the squared error if all pixels get one colour.
    fn error(&self) -> u64 {
        u64::from(self.range[1].saturating_sub(self.range[0])).pow(2) * self.pixels.len() as u64
    }

    /// Cuts in the middle of the range instead of at the median, so that equal colours stay together and plain areas
    /// stay plain.
    fn split(self) -> [Self; 2] {
        let (middle, mut lower) = (self.range[0].midpoint(self.range[1]), 0);
        for at in 0..self.pixels.len() {
            if self.pixels[at].0[self.channel] <= middle {
                self.pixels.swap(lower, at);
                lower += 1;
            }
        }
        let (low, high) = self.pixels.split_at_mut(lower);
        [Self::new(low), Self::new(high)]
    }

    fn mean(&self) -> [u8; 4] {
        let count = self.pixels.len().max(1) as u64;
        let sum = |at: usize| self.pixels.iter().map(|it| u64::from(it.0[at])).sum::<u64>();
        [0, 1, 2, 3].map(|at| ((sum(at) + count / 2) / count) as u8)
    }
}

/// Encodes a picture with at most 256 colours.
pub(super) fn png(image: &RgbaImage) -> ImageResult<Vec<u8>> {
    let numbered = image.pixels().map(|pixel| pixel.0).zip(0..);
    let mut visible: Vec<Pixel> = numbered.filter(|(colour, _)| colour[3] > 0).collect();
    let mut groups = vec![Group::new(&mut visible)];
    while groups.len() < VISIBLE_COLOURS_MAX {
        let worst = (0..groups.len()).max_by_key(|&at| groups[at].error());
        let Some(worst) = worst.filter(|&at| groups[at].error() > 0) else {
            break;
        };
        let halves = groups.swap_remove(worst).split();
        groups.extend(halves);
    }
    let (mut colours, mut opacities) = (vec![0; 3], vec![0]);
    let mut entries = vec![0; image.pixels().len()];
    for (group, entry) in groups.iter().zip(1..=u8::MAX) {
        let [red, green, blue, opacity] = group.mean();
        colours.extend([red, green, blue]);
        opacities.push(opacity);
        for (_, position) in &*group.pixels {
            entries[*position as usize] = entry;
        }
    }
    let mut file = Vec::new();
    let mut encoder = Encoder::new(&mut file, image.width(), image.height());
    encoder.set_color(ColorType::Indexed);
    encoder.set_depth(BitDepth::Eight);
    encoder.set_palette(colours);
    encoder.set_trns(opacities);
    encoder.set_filter(Filter::NoFilter);
    let mut writer = encoder.write_header().map_err(io::Error::from)?;
    writer.write_image_data(&entries).map_err(io::Error::from)?;
    writer.finish().map_err(io::Error::from)?;
    Ok(file)
}
