//! The pictures of a ticket: an icon for messages about it, and the house's logo. Each in three sizes, for screens with
//! one, two and three pixels to a point.

use std::io::Cursor;

use image::imageops::FilterType;
use image::{DynamicImage, ImageFormat, Rgba, RgbaImage};

use crate::Colours;

/// Points on each side of an icon.
const ICON: u32 = 29;
/// Room of a logo, in points.
const LOGO: [u32; 2] = [160, 50];
const ICON_NAMES: [&str; 3] = ["icon.png", "icon@2x.png", "icon@3x.png"];
const LOGO_NAMES: [&str; 3] = ["logo.png", "logo@2x.png", "logo@3x.png"];
/// Each pixel of the drawing is the mean of so many points on each axis.
const SAMPLES: u32 = 4;

/// The pictures for all tickets of a house.
#[derive(Clone, Debug)]
pub struct Pictures {
    files: Vec<(&'static str, Vec<u8>)>,
    has_logo: bool,
}

impl Pictures {
    /// Without a logo the seller's name stands in its place.
    pub fn drawn(colours: Colours) -> Self {
        let sizes = (1..).zip(ICON_NAMES);
        let icons = sizes.map(|(scale, name)| (name, png(&icon(colours, ICON * scale).into())));
        Self {
            files: icons.collect(),
            has_logo: false,
        }
    }

    /// With a logo, whose pixels are in sRGB.
    pub fn with_logo(colours: Colours, logo: &DynamicImage) -> Self {
        let mut pictures = Self::drawn(colours);
        let sizes = (1..).zip(LOGO_NAMES);
        pictures.files.extend(sizes.map(|(scale, name)| {
            let [width, height] = LOGO.map(|points| points * scale);
            (name, png(&logo.resize(width, height, FilterType::Triangle)))
        }));
        pictures.has_logo = true;
        pictures
    }

    pub(super) fn has_logo(&self) -> bool {
        self.has_logo
    }

    pub(super) fn files(&self) -> impl Iterator<Item = (&'static str, &[u8])> {
        self.files.iter().map(|(name, file)| (*name, file.as_slice()))
    }
}

fn png(picture: &DynamicImage) -> Vec<u8> {
    let mut file = Cursor::new(Vec::new());
    let picture = picture.to_rgba8();
    picture
        .write_to(&mut file, ImageFormat::Png)
        .expect("memory can be written");
    file.into_inner()
}

/// A ticket with a notch on each side and a perforation, in the colours of the house.
fn icon(colours: Colours, side: u32) -> RgbaImage {
    let points = side * SAMPLES;
    RgbaImage::from_fn(side, side, |x, y| {
        let samples = (0..SAMPLES * SAMPLES).map(|at| (at % SAMPLES, at / SAMPLES));
        let inside = samples.filter(|(right, down)| {
            let place = |pixel, sample| (pixel * SAMPLES + sample) as f32 / points as f32;
            is_ticket(place(x, right), place(y, down))
        });
        let share = inside.count() as f32 / (SAMPLES * SAMPLES) as f32;
        let mix = |ground: u8, text: u8| (f32::from(ground) * (1.0 - share) + f32::from(text) * share).round() as u8;
        let [red, green, blue] = [0, 1, 2].map(|at| mix(colours.ground[at], colours.text[at]));
        Rgba([red, green, blue, u8::MAX])
    })
}

/// Whether a point of the icon belongs to the ticket. Both coordinates go from 0 to 1.
fn is_ticket(x: f32, y: f32) -> bool {
    let is_body = (0.14..0.86).contains(&x) && (0.28..0.72).contains(&y);
    let is_notch = |centre: f32| (x - centre).hypot(y - 0.5) < 0.08;
    // Three holes between the stub and the rest.
    let is_hole = (0.61..0.655).contains(&x) && ((y - 0.28) / 0.44 * 3.5).fract() < 0.5;
    is_body && !is_notch(0.14) && !is_notch(0.86) && !is_hole
}
