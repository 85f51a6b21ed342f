//! Format-independent content of an imported hall plan: its seats and other shapes, from which a chart is built.

use std::collections::HashMap;
use std::rc::Rc;

use super::labels::{Names, block_name, clean};
use super::stage::{Side, Stage};
use super::{Options, categories, layout, order, rows, spacing, stage};
use crate::chart::{Chart, Mark, MarkKind, SeatNote};
use crate::limits::{CHAIRS_MAX, MARKS_MAX, NAME_CHARS_MAX, at_most, check_length};
use crate::{Cause, Counted, Fault, Faults, Point, TextField};

/// Room for a stage, and round the chairs, in centimetres.
const MARGIN: f64 = 400.0;
/// Corners of a mark that is drawn with more.
const CORNERS: usize = 100;

/// A chair. It shares the names that it inherits.
#[derive(Clone, Debug, Default)]
pub(super) struct Placed {
    pub block: Rc<str>,
    pub row: Rc<str>,
    pub number: String,
    /// In the units of the drawing.
    pub at: (f64, f64),
    /// Name of the category. Empty if the file gives none.
    pub category: Rc<str>,
    pub note: Option<Box<SeatNote>>,
}

/// Something that is no chair.
#[derive(Clone, Debug, Default)]
pub(super) struct Shape {
    pub label: Option<String>,
    /// Corners; none for a text.
    pub outline: Vec<(f64, f64)>,
    pub at: (f64, f64),
}

/// What the positions of chairs mean.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Positions {
    /// There are none.
    Missing,
    Centimetres,
    /// A drawing has any scale.
    #[default]
    Drawn,
}

#[derive(Default)]
pub(super) struct Drawing {
    /// Empty if the file contains none.
    pub name: String,
    pub chairs: Vec<Placed>,
    /// Names of categories, the best one first. Others follow in the order of the chairs.
    pub categories: Vec<String>,
    pub shapes: Vec<Shape>,
    pub positions: Positions,
    /// Where the stage is according to the format.
    pub stage: Option<Side>,
    /// What was guessed or left out.
    pub notes: Vec<Cause>,
}

impl Drawing {
    /// Adds a chair, unless the plan has too many or a name of it is too long.
    pub(super) fn add(&mut self, chair: Placed) -> Result<(), Fault> {
        at_most(Counted::Seats, self.chairs.len() + 1, CHAIRS_MAX)?;
        for (what, text) in [
            (TextField::BlockName, &*chair.block),
            (TextField::RowLabel, &*chair.row),
            (TextField::SeatNumber, &*chair.number),
            (TextField::CategoryName, &*chair.category),
        ] {
            check_length(what, text)?;
        }
        self.chairs.push(chair);
        Ok(())
    }

    pub(super) fn chart(mut self, options: &Options) -> Result<(Chart, Vec<Cause>), Faults> {
        if self.chairs.is_empty() {
            return Err(Fault::new(Cause::NoSeats).into());
        }
        let is_placed = |chair: &Placed| chair.at.0.is_finite() && chair.at.1.is_finite();
        if let Some(lost) = self.chairs.iter().find(|chair| !is_placed(chair)) {
            let fault = Fault::new(Cause::PositionMissing).in_block(&lost.block);
            return Err(fault.in_row(&lost.row).at_seat(&lost.number).into());
        }
        if self.positions == Positions::Missing {
            layout::lay_out(&mut self.chairs);
            self.notes.push(Cause::PositionsGuessed);
        }
        self.name_blocks();
        self.scale();
        let seats = Frame::round(self.chairs.iter().map(|chair| chair.at));
        self.shapes.retain(|shape| {
            shape
                .outline
                .iter()
                .chain([&shape.at])
                .all(|(x, y)| x.is_finite() && y.is_finite())
        });
        stage::label_outlines(&mut self.shapes, &self.chairs);
        let found = stage::find(&self, &seats, options.stage);
        let frame = self.frame(seats);
        let size = Point::rounded(frame.width() + 2.0 * MARGIN, frame.height() + 2.0 * MARGIN);
        let place = |(x, y): (f64, f64)| Point::rounded(x - frame.left + MARGIN, y - frame.top + MARGIN);
        let inside = |at: (f64, f64)| {
            let at = place(at);
            Point::new(at.x.clamp(0, size.x), at.y.clamp(0, size.y))
        };
        let mut marks = self.marks(&found, inside);
        let focus = match found.shape {
            Some(_) => inside(found.focus),
            None => {
                marks.insert(0, stage::drawn(found.side, size));
                found.side.focus(size)
            }
        };
        self.notes.extend(found.note(&self.shapes));
        for chair in &mut self.chairs {
            let Point { x, y } = place(chair.at);
            chair.at = (f64::from(x), f64::from(y));
        }
        let categories = categories::of(&self.categories, &mut self.chairs, &mut self.notes);
        let names = [&*self.name, options.name, "Hall"].map(clean);
        let name = names
            .into_iter()
            .find(|name| !name.is_empty())
            .unwrap_or_default()
            .into_owned();
        let mut chart = Chart {
            usher_chart: 1,
            name,
            size,
            focus,
            blocks: rows::blocks(&self.chairs, &categories)?,
            categories,
            rows_in_order: false,
            marks,
        };
        order::sort_rows(&mut chart);
        Ok((chart, self.notes))
    }

    /// Gives blocks names that tickets and seat ids can have.
    fn name_blocks(&mut self) {
        let mut names = Names::default();
        let mut known: HashMap<Rc<str>, Rc<str>> = HashMap::new();
        for chair in &mut self.chairs {
            let name = known.entry(chair.block.clone()).or_insert_with(|| {
                let plain = match block_name(&chair.block) {
                    none if none.is_empty() => "Block".to_owned(),
                    name => name,
                };
                let name = names.unique(plain);
                if name != *clean(&chair.block) {
                    self.notes.push(Cause::BlockRenamed {
                        from: chair.block.to_string(),
                        to: name.clone(),
                    });
                }
                name.into()
            });
            chair.block = name.clone();
        }
    }

    /// Makes centimetres of the drawing's units.
    fn scale(&mut self) {
        let scale = match self.positions {
            Positions::Missing => return,
            Positions::Centimetres if spacing::is_in_centimetres(&self.chairs) => return,
            Positions::Centimetres => {
                self.notes.push(Cause::ScaleGuessed);
                spacing::scale(&self.chairs)
            }
            Positions::Drawn => spacing::scale(&self.chairs),
        };
        let resize = |(x, y): &mut (f64, f64)| (*x, *y) = (*x * scale, *y * scale);
        self.chairs.iter_mut().for_each(|chair| resize(&mut chair.at));
        for shape in &mut self.shapes {
            resize(&mut shape.at);
            shape.outline.iter_mut().for_each(resize);
        }
    }

    /// The part of the drawing that is kept: the chairs, and what is drawn near them.
    fn frame(&self, seats: Frame) -> Frame {
        let reach = 500.0 + seats.width().max(seats.height()) / 2.0;
        let near = seats.wider(reach);
        let points = self
            .shapes
            .iter()
            .flat_map(|shape| shape.outline.iter().chain([&shape.at]));
        let kept = points.map(|(x, y)| (x.clamp(near.left, near.right), y.clamp(near.top, near.bottom)));
        Frame::round(kept.chain([(seats.left, seats.top), (seats.right, seats.bottom)]))
    }

    fn marks(&mut self, stage: &Stage, place: impl Fn((f64, f64)) -> Point) -> Vec<Mark> {
        let mut marks = Vec::new();
        for (number, shape) in self.shapes.iter().enumerate() {
            let label = shape.label.as_deref().map(clean).filter(|label| !label.is_empty());
            let label = label.map(|label| label.chars().take(NAME_CHARS_MAX).collect::<String>());
            let step = shape.outline.len().div_ceil(CORNERS).max(1);
            let outline: Vec<Point> = shape
                .outline
                .iter()
                .step_by(step)
                .map(|corner| place(*corner))
                .collect();
            let is_stage = stage.shape == Some(number);
            let kind = match (outline.len() < 3, is_stage) {
                (true, _) if label.is_none() => continue,
                // A stage that is only a word in the plan has no outline, so it is drawn as a text.
                (true, _) => MarkKind::Text,
                (false, true) => MarkKind::Stage,
                (false, false) => MarkKind::Area,
            };
            marks.push(Mark {
                kind,
                label,
                at: (kind == MarkKind::Text).then(|| place(shape.at)),
                outline: if kind == MarkKind::Text { Vec::new() } else { outline },
            });
        }
        if marks.len() >= MARKS_MAX {
            marks.retain(|mark| mark.label.is_some());
            marks.truncate(MARKS_MAX - 1);
            self.notes.push(Cause::MarksSkipped);
        }
        marks
    }
}

/// A rectangle.
#[derive(Clone, Copy, Debug)]
pub(super) struct Frame {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Frame {
    pub(super) fn round(points: impl Iterator<Item = (f64, f64)>) -> Self {
        let nothing = Self {
            left: f64::MAX,
            top: f64::MAX,
            right: f64::MIN,
            bottom: f64::MIN,
        };
        points.fold(nothing, |frame, (x, y)| Self {
            left: frame.left.min(x),
            top: frame.top.min(y),
            right: frame.right.max(x),
            bottom: frame.bottom.max(y),
        })
    }

    pub(super) fn width(&self) -> f64 {
        self.right - self.left
    }

    pub(super) fn height(&self) -> f64 {
        self.bottom - self.top
    }

    pub(super) fn middle(&self) -> (f64, f64) {
        ((self.left + self.right) / 2.0, (self.top + self.bottom) / 2.0)
    }

    pub(super) fn contains(&self, (x, y): (f64, f64)) -> bool {
        (self.left..=self.right).contains(&x) && (self.top..=self.bottom).contains(&y)
    }

    fn wider(self, by: f64) -> Self {
        Self {
            left: self.left - by,
            top: self.top - by,
            right: self.right + by,
            bottom: self.bottom + by,
        }
    }
}
