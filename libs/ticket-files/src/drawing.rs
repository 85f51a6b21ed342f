//! The hall with the way to the seat, in the units of the hall plan.

use krilla::color::rgb;
use krilla::geom::{PathBuilder, Point, Rect};
use krilla::num::NormalizedF32;
use krilla::paint::{Fill, LineCap, LineJoin, Stroke};
use krilla::surface::Surface;

/// What is drawn of a hall. Points are in the hall plan's units.
#[derive(Clone, Debug, Default)]
pub struct Drawing {
    /// Left, top, right and bottom of the part that is shown.
    pub frame: [f32; 4],
    /// Outlines of the blocks, or of what else takes floor.
    pub areas: Vec<Vec<[f32; 2]>>,
    pub stages: Vec<Vec<[f32; 2]>>,
    /// All chairs that are shown.
    pub chairs: Vec<[f32; 2]>,
    /// From the door to the seat. Empty if the hall has no doors.
    pub way: Vec<[f32; 2]>,
    /// The ticket's seat; `None` in a standing area.
    pub seat: Option<[f32; 2]>,
    /// The whole drawing in words. They stand below it.
    pub description: String,
}

pub(crate) const INK: [u8; 3] = [0x14, 0x17, 0x1c];
const FLOOR: [u8; 3] = [0xf1, 0xf2, 0xf4];
const CHAIR: [u8; 3] = [0xae, 0xb5, 0xbf];

pub(crate) fn fill([red, green, blue]: [u8; 3]) -> Option<Fill> {
    Some(Fill {
        paint: rgb::Color::new(red, green, blue).into(),
        opacity: NormalizedF32::ONE,
        rule: Default::default(),
    })
}

pub(crate) fn stroke([red, green, blue]: [u8; 3], width: f32) -> Option<Stroke> {
    Some(Stroke {
        paint: rgb::Color::new(red, green, blue).into(),
        width,
        line_cap: LineCap::Round,
        line_join: LineJoin::Round,
        ..Stroke::default()
    })
}

impl Drawing {
    /// How many points the drawing has for each unit of the hall plan in a place of this size.
    fn scale(&self, width: f32, height: f32) -> f32 {
        let [left, top, right, bottom] = self.frame;
        (width / (right - left).max(1.0)).min(height / (bottom - top).max(1.0))
    }

    /// The height that the drawing takes in a place of this size.
    pub(crate) fn height(&self, width: f32, height: f32) -> f32 {
        let [_, top, _, bottom] = self.frame;
        (bottom - top).max(1.0) * self.scale(width, height)
    }

    /// Draws the hall as large as it fits into `place`, with the seat in `colour`.
    pub(crate) fn draw(&self, surface: &mut Surface<'_>, place: Rect, colour: [u8; 3]) {
        let [left, top, right, _] = self.frame;
        let width = (right - left).max(1.0);
        let scale = self.scale(place.width(), place.height());
        let shift = (place.width() - width * scale) / 2.0;
        let at = |[x, y]: [f32; 2]| {
            Point::from_xy(
                place.left() + shift + (x - left) * scale,
                place.top() + (y - top) * scale,
            )
        };
        let outlines = |outlines: &[Vec<[f32; 2]>]| {
            let mut path = PathBuilder::new();
            for outline in outlines {
                for (number, corner) in outline.iter().enumerate() {
                    let Point { x, y } = at(*corner);
                    match number {
                        0 => path.move_to(x, y),
                        _ => path.line_to(x, y),
                    }
                }
                path.close();
            }
            path.finish()
        };
        let dots = |dots: &[[f32; 2]]| {
            let mut path = PathBuilder::new();
            for dot in dots {
                let Point { x, y } = at(*dot);
                path.move_to(x, y);
                // A line without length has round ends: a dot, in a tenth of the bytes of a circle.
                path.line_to(x + 0.01, y);
            }
            path.finish()
        };
        surface.set_stroke(None);
        for (outlines, colour) in [
            (outlines(&self.areas), FLOOR),
            (outlines(&self.stages), INK),
        ] {
            surface.set_fill(fill(colour));
            if let Some(outlines) = outlines {
                surface.draw_path(&outlines);
            }
        }
        surface.set_fill(None);
        if let Some(chairs) = dots(&self.chairs) {
            surface.set_stroke(stroke(CHAIR, (36.0 * scale).max(0.6)));
            surface.draw_path(&chairs);
        }
        let mut way = PathBuilder::new();
        for (number, corner) in self.way.iter().enumerate() {
            let Point { x, y } = at(*corner);
            match number {
                0 => way.move_to(x, y),
                _ => way.line_to(x, y),
            }
        }
        if let Some(way) = way.finish() {
            surface.set_stroke(stroke(INK, 2.0));
            surface.draw_path(&way);
        }
        if let Some(seat) = self.seat.and_then(|seat| dots(&[seat])) {
            for (colour, width) in [(INK, 10.0), (colour, 7.5)] {
                surface.set_stroke(stroke(colour, width));
                surface.draw_path(&seat);
            }
        }
        surface.set_stroke(None);
    }
}
