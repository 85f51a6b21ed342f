//! The poster as pixels, in the size that messengers show beside a link.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use bytes::Bytes;
use ticket_files::png::{Pixels, png};

use super::{Poster, SIZE, STAGE_RADIUS};

pub const WIDTH: usize = 1_200;
pub const HEIGHT: usize = 630;
/// Steps between the ground and a colour, which make edges smooth.
const STEPS: u8 = 8;
/// A poster has about 60 kB.
const KEPT_MAX: usize = 64;

/// The posters that were asked for last. Only one is drawn at a time.
#[derive(Default)]
pub struct DrawnPosters {
    kept: Mutex<VecDeque<(u128, Bytes)>>,
    drawing: tokio::sync::Mutex<()>,
}

impl DrawnPosters {
    /// The poster `id`, which `draw` returns if it is not kept.
    pub async fn get<E>(&self, id: u128, draw: impl AsyncFnOnce() -> Result<Bytes, E>) -> Result<Bytes, E> {
        if let Some(poster) = self.kept(id) {
            return Ok(poster);
        }
        let _drawing = self.drawing.lock().await;
        if let Some(poster) = self.kept(id) {
            return Ok(poster);
        }
        let poster = draw().await?;
        let mut kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        if kept.len() >= KEPT_MAX {
            kept.pop_front();
        }
        kept.push_back((id, poster.clone()));
        Ok(poster)
    }

    fn kept(&self, id: u128) -> Option<Bytes> {
        let kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        let found = kept.iter().find(|(known, _)| *known == id);
        found.map(|(_, poster)| poster.clone())
    }
}

/// Draws a poster as PNG.
pub fn draw(id: u128) -> Bytes {
    let scale = HEIGHT as f64 / SIZE;
    let poster = Poster::new(id, WIDTH as f64 / scale);
    let mut canvas = Canvas(vec![0; WIDTH * HEIGHT]);
    let seat = poster.seat / 2.0;
    let stage = [poster.stage];
    let layers = [
        (&poster.dark_seats[..], seat),
        (&poster.lit_seats[..], seat),
        (&stage[..], STAGE_RADIUS),
    ];
    for (colour, (discs, radius)) in (0..).zip(layers) {
        for centre in discs {
            canvas.disc(centre.map(|at| at * scale), radius * scale, colour);
        }
    }
    let palette = palette(poster.colours.map(rgb));
    let lines = canvas.0.chunks(WIDTH);
    let size = [WIDTH as u32, HEIGHT as u32];
    png(size, &Pixels::Palette(&palette), lines).into()
}

/// A pixel is 0 for the ground, or the number of a colour and how much of the pixel it covers, in [`STEPS`].
struct Canvas(Vec<u8>);

impl Canvas {
    fn disc(&mut self, [x, y]: [f64; 2], radius: f64, colour: u8) {
        let range = |centre: f64, max: usize| {
            let least = (centre - radius - 1.0).max(0.0) as usize;
            let end = (centre + radius + 2.0).max(0.0) as usize;
            least..end.min(max)
        };
        for row in range(y, HEIGHT) {
            for column in range(x, WIDTH) {
                let distance = (column as f64 + 0.5 - x).hypot(row as f64 + 0.5 - y);
                let covered = (radius + 0.5 - distance).clamp(0.0, 1.0);
                let step = (covered * f64::from(STEPS)).round() as u8;
                let pixel = &mut self.0[row * WIDTH + column];
                let step_before = match *pixel {
                    0 => 0,
                    known => (known - 1) % STEPS + 1,
                };
                if step > 0 && step >= step_before {
                    *pixel = colour * STEPS + step;
                }
            }
        }
    }
}

/// The ground, and the steps from it to each colour.
fn palette([ground, colours @ ..]: [[u8; 3]; 4]) -> Vec<[u8; 3]> {
    let steps = colours.into_iter().flat_map(|colour| {
        (1..=u32::from(STEPS)).map(move |step| {
            let mixed = |part: usize| {
                let (from, to) = (u32::from(ground[part]), u32::from(colour[part]));
                let all = u32::from(STEPS);
                ((from * (all - step) + to * step) / all) as u8
            };
            [mixed(0), mixed(1), mixed(2)]
        })
    });
    std::iter::once(ground).chain(steps).collect()
}

/// The parts of a colour as in `#17443a`.
fn rgb(colour: &str) -> [u8; 3] {
    let number = u32::from_str_radix(&colour[1..], 16).expect("the palettes are hexadecimal");
    let [_, red, green, blue] = number.to_be_bytes();
    [red, green, blue]
}
