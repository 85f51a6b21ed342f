//! The hall with the way to the seat, in the units of the hall plan.
//!
//! Writing and compressing its coordinates is most of the work for a ticket. They are therefore integers, and corners
//! that cannot be seen on paper are left out.

use krilla::color::rgb;
use krilla::geom::{PathBuilder, Rect, Transform};
use krilla::graphic::Graphic;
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

/// The blocks and stages of a hall as an object of one file, which its pages share.
pub(crate) struct Floor<'a> {
    drawing: &'a Drawing,
    scale: f32,
    graphic: Graphic,
}

pub(crate) const INK: [u8; 3] = [0x14, 0x17, 0x1c];
const FLOOR: [u8; 3] = [0xf1, 0xf2, 0xf4];
const CHAIR: [u8; 3] = [0xae, 0xb5, 0xbf];

/// Units of the written coordinates in a point. One is 0.035 mm.
const UNITS: f32 = 10.0;
/// Distance by which a line may miss a corner, in these units.
const TOLERANCE: f32 = 2.0;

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

    /// Draws the hall as large as it fits into `place`, with the seat in `colour`. `floor` is that of the file's
    /// previous drawing.
    pub(crate) fn draw<'a>(
        &'a self,
        surface: &mut Surface<'_>,
        place: Rect,
        colour: [u8; 3],
        floor: &mut Option<Floor<'a>>,
    ) {
        let [left, top, right, _] = self.frame;
        let width = (right - left).max(1.0);
        let scale = self.scale(place.width(), place.height());
        let shift = (place.width() - width * scale) / 2.0;
        let (unit, corner) = (1.0 / UNITS, [place.left() + shift, place.top()]);
        let to_page = Transform::from_row(unit, 0.0, 0.0, unit, corner[0], corner[1]);
        let in_units = |points: &[[f32; 2]]| -> Vec<[f32; 2]> {
            let at = |[x, y]: &[f32; 2]| [x - left, y - top].map(|length| length * scale * UNITS);
            points.iter().map(at).collect()
        };
        surface.push_transform(&to_page);
        surface.set_stroke(None);
        let is_same = |known: &Floor<'_>| {
            let other = known.drawing;
            (known.scale, other.frame, &other.areas, &other.stages) == (scale, self.frame, &self.areas, &self.stages)
        };
        if !floor.as_ref().is_some_and(is_same) {
            *floor = self.floor(surface, in_units).map(|graphic| Floor {
                drawing: self,
                scale,
                graphic,
            });
        }
        if let Some(floor) = floor {
            surface.draw_graphic(floor.graphic.clone());
        }
        surface.set_fill(None);
        let seat = self.seat.as_slice();
        for (points, colour, width, are_dots) in [
            (&self.chairs[..], CHAIR, (36.0 * scale).max(0.6), true),
            (&self.way[..], INK, 2.0, false),
            (seat, INK, 10.0, true),
            (seat, colour, 7.5, true),
        ] {
            // Dots that overlap, as the chairs of a stadium do, are a line.
            let is_joined = |a: &[f32; 2], b: &[f32; 2]| !are_dots || length(minus(*a, *b)) <= width * UNITS;
            let mut path = PathBuilder::new();
            for line in in_units(points).chunk_by(is_joined) {
                push_line(&mut path, line);
            }
            if let Some(path) = path.finish() {
                surface.set_stroke(stroke(colour, width * UNITS));
                surface.draw_path(&path);
            }
        }
        surface.set_stroke(None);
        surface.pop();
    }

    /// `None` if the hall has neither blocks nor stages.
    fn floor(&self, page: &mut Surface<'_>, in_units: impl Fn(&[[f32; 2]]) -> Vec<[f32; 2]>) -> Option<Graphic> {
        let (mut stream, mut is_drawn) = (page.stream_builder(), false);
        let mut surface = stream.surface();
        for (outlines, colour) in [(&self.areas, FLOOR), (&self.stages, INK)] {
            let mut path = PathBuilder::new();
            for outline in outlines {
                push_line(&mut path, &in_units(outline));
                path.close();
            }
            surface.set_fill(fill(colour));
            if let Some(path) = path.finish() {
                surface.draw_path(&path);
                is_drawn = true;
            }
        }
        surface.finish();
        is_drawn.then(|| Graphic::new(stream.finish(), false))
    }
}

/// Adds a line through points. A single one becomes the shortest line, whose round ends are a dot in a tenth of the
/// bytes of a circle.
fn push_line(path: &mut PathBuilder, points: &[[f32; 2]]) {
    let mut corners = corners(points).map(|corner| corner.map(f32::round));
    let Some([x, y]) = corners.next() else {
        return;
    };
    path.move_to(x, y);
    let mut others = corners.skip_while(|corner| *corner == [x, y]);
    let second = others.next().unwrap_or([x + 1.0, y]);
    for [x, y] in [second].into_iter().chain(others) {
        path.line_to(x, y);
    }
}

/// The points without those that continue in the direction of the previous corner's successor (Reumann and Witkam,
/// 1974).
fn corners(mut points: &[[f32; 2]]) -> impl Iterator<Item = [f32; 2]> {
    std::iter::from_fn(move || {
        let (corner, rest) = points.split_first()?;
        let [x, y] = minus(*rest.first().unwrap_or(corner), *corner);
        let tolerance = TOLERANCE * length([x, y]);
        let continues = |pair: &&[[f32; 2]]| {
            let (step, offset) = (minus(pair[1], pair[0]), minus(pair[1], *corner));
            x * step[0] + y * step[1] > 0.0 && (x * offset[1] - y * offset[0]).abs() <= tolerance
        };
        points = &rest[rest.windows(2).take_while(continues).count()..];
        Some(*corner)
    })
}

fn minus(a: [f32; 2], b: [f32; 2]) -> [f32; 2] {
    [a[0] - b[0], a[1] - b[1]]
}

fn length([x, y]: [f32; 2]) -> f32 {
    (x * x + y * y).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_keeps_its_ends_its_turns_and_its_reversals() {
        let kept = |points: &[[f32; 2]]| corners(points).collect::<Vec<_>>();
        let line = [
            [0.0, 0.0],
            [10.0, 0.0],
            [20.0, 1.0],
            [30.0, 0.0],
            [40.0, 5.0],
            [40.0, 20.0],
            [40.0, 30.0],
            [40.0, 25.0],
        ];
        assert_eq!(kept(&line), [0, 3, 4, 6, 7].map(|at| line[at]));
        for length in 0..3 {
            assert_eq!(kept(&line[..length]), line[..length]);
        }
    }
}
