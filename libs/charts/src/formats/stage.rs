//! Detection of a hall's focal point: a stage, a screen, a playing field or an altar. The best seats are near it, so a
//! plan without it could sell the last row first.

use std::collections::BTreeMap;

use super::drawing::{Drawing, Frame, Placed, Shape};
use super::labels::{rank, words};
use crate::chart::{Mark, MarkKind};
use crate::{Cause, Fault, Point};

/// Latin words have no accents here, as [`words`] returns them.
const STAGE: &[&str] = &[
    "stage",
    "mainstage",
    "buhne",
    "buehne",
    "podium",
    "spielflache",
    "scene",
    "plateau",
    "escenario",
    "tablado",
    "palco",
    "palcoscenico",
    "scena",
    "estrada",
    "podio",
    "toneel",
    "scen",
    "scenen",
    "nayttamo",
    "lava",
    "jeviste",
    "javisko",
    "szinpad",
    "pozornica",
    "sahne",
    "khau",
    "panggung",
    "сцена",
    "σκηνη",
    "במה",
    "مسرح",
    "منصة",
    "मंच",
    "เวที",
    "舞台",
    "舞臺",
    "ステージ",
    "무대",
    "screen",
    "leinwand",
    "ecran",
    "pantalla",
    "schermo",
    "platno",
    "ekran",
    "экран",
    "スクリーン",
    "银幕",
    "pitch",
    "field",
    "spielfeld",
    "court",
    "lapangan",
    "altar",
    "manege",
];
/// What stands beside a stage, or has its name from it.
const BESIDE: &[&str] = &[
    "door", "entrance", "exit", "bar", "left", "right", "side", "back", "behind", "access", "stairs", "seats", "view",
    "eingang", "ausgang", "aufgang", "treppe", "links", "rechts", "hinter", "seite", "entree", "sortie", "entrada",
    "salida", "ingresso", "uscita", "puerta",
];
/// Chairs that are compared with each outline.
const SAMPLES: usize = 1_000;

/// A side of the drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Top,
    Bottom,
    Left,
    Right,
}

impl Side {
    pub const ALL: [Self; 4] = [Self::Top, Self::Bottom, Self::Left, Self::Right];

    pub fn name(self) -> &'static str {
        match self {
            Self::Top => "top",
            Self::Bottom => "bottom",
            Self::Left => "left",
            Self::Right => "right",
        }
    }

    /// # Errors
    /// Another word.
    pub fn parse(name: &str) -> Result<Self, Fault> {
        let known = Self::ALL.into_iter().find(|side| side.name() == name);
        known.ok_or_else(|| Fault::new(Cause::StageSideInvalid))
    }

    /// The side to which a direction leads.
    fn towards((x, y): (f64, f64)) -> Self {
        match (x.abs() > y.abs(), x > 0.0, y > 0.0) {
            (true, true, _) => Self::Right,
            (true, false, _) => Self::Left,
            (false, _, true) => Self::Bottom,
            (false, _, false) => Self::Top,
        }
    }

    fn direction(self) -> (f64, f64) {
        match self {
            Self::Top => (0.0, -1.0),
            Self::Bottom => (0.0, 1.0),
            Self::Left => (-1.0, 0.0),
            Self::Right => (1.0, 0.0),
        }
    }

    /// The middle of this side of a drawing.
    pub(super) fn focus(self, size: Point) -> Point {
        let (middle, near) = (Point::new(size.x / 2, size.y / 2), 100);
        match self {
            Self::Top => Point::new(middle.x, near),
            Self::Bottom => Point::new(middle.x, size.y - near),
            Self::Left => Point::new(near, middle.y),
            Self::Right => Point::new(size.x - near, middle.y),
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum Source {
    /// A shape is called so, or the importer was told.
    Known,
    /// The format promises it, and the rows are in that order.
    Promised,
    /// The format promises it, and the first row is at this other side.
    Contradicted(Side),
    Guessed,
}

pub(super) struct Stage {
    pub side: Side,
    /// In the units of the drawing, if there is a shape.
    pub focus: (f64, f64),
    pub shape: Option<usize>,
    /// Chairs are round it.
    is_amid: bool,
    source: Source,
}

impl Stage {
    /// What to tell people who know the hall.
    pub(super) fn note(&self, shapes: &[Shape]) -> Option<Cause> {
        let side = if self.is_amid { "middle" } else { self.side.name() };
        let side = side.to_owned();
        match self.source {
            Source::Known | Source::Promised => None,
            Source::Contradicted(other) => Some(Cause::StageContradicted {
                side,
                first_rows: other.name().to_owned(),
            }),
            Source::Guessed => Some(Cause::StageGuessed {
                side,
                taken: match self.shape.and_then(|shape| shapes[shape].label.as_deref()) {
                    Some(label) => format!("{label:?}"),
                    None if self.shape.is_some() => "the shape".to_owned(),
                    None => "the space".to_owned(),
                },
            }),
        }
    }
}

/// Gives texts to the outlines round them, and removes outlines round chairs: walls, blocks and the page.
pub(super) fn label_outlines(shapes: &mut Vec<Shape>, chairs: &[Placed]) {
    let step = chairs.len().div_ceil(SAMPLES).max(1);
    let samples: Vec<(f64, f64)> = chairs.iter().step_by(step).map(|chair| chair.at).collect();
    shapes.retain(|shape| {
        let is_round_chairs = || samples.iter().any(|chair| is_inside(*chair, &shape.outline));
        shape.outline.len() < 3 || !is_round_chairs()
    });
    let (texts, mut outlines): (Vec<Shape>, Vec<Shape>) = std::mem::take(shapes)
        .into_iter()
        .partition(|shape| shape.outline.len() < 3);
    let frames: Vec<Frame> = outlines
        .iter()
        .map(|shape| Frame::round(shape.outline.iter().copied()))
        .collect();
    for text in texts {
        let round = (0..outlines.len())
            .filter(|outline| frames[*outline].contains(text.at) && outlines[*outline].label.is_none());
        let area = |outline: &usize| frames[*outline].width() * frames[*outline].height();
        match round.min_by(|a, b| area(a).total_cmp(&area(b))) {
            Some(outline) => outlines[outline].label = text.label,
            None => shapes.push(text),
        }
    }
    shapes.append(&mut outlines);
}

fn is_inside((x, y): (f64, f64), outline: &[(f64, f64)]) -> bool {
    let sides = outline.iter().zip(outline.iter().cycle().skip(1));
    let crossed =
        sides.filter(|((ax, ay), (bx, by))| (*ay > y) != (*by > y) && x < (bx - ax) * (y - ay) / (by - ay) + ax);
    crossed.count() % 2 == 1
}

/// Finds the stage by its name, or else by the order of the rows and by the shapes in front of them.
pub(super) fn find(drawing: &Drawing, seats: &Frame, told: Option<Side>) -> Stage {
    let side = |at: (f64, f64)| {
        let middle = seats.middle();
        Side::towards((
            (at.0 - middle.0) / seats.width().max(1.0),
            (at.1 - middle.1) / seats.height().max(1.0),
        ))
    };
    let shown = |shape: usize, source: Source| {
        let Shape { outline, at, .. } = &drawing.shapes[shape];
        let focus = if outline.is_empty() {
            *at
        } else {
            Frame::round(outline.iter().copied()).middle()
        };
        Stage {
            side: side(focus),
            focus,
            shape: Some(shape),
            is_amid: seats.contains(focus),
            source,
        }
    };
    let at_side = |side: Side, source: Source| Stage {
        side,
        focus: (0.0, 0.0),
        shape: None,
        is_amid: false,
        source,
    };
    let named = named(&drawing.shapes).map(|shape| shown(shape, Source::Known));
    if let Some(told) = told {
        return named
            .filter(|stage| stage.side == told)
            .unwrap_or_else(|| at_side(told, Source::Known));
    }
    if let Some(named) = named {
        return named;
    }
    let first_rows = front(&drawing.chairs).map(Side::towards);
    if let Some(promised) = drawing.stage {
        let source = first_rows
            .filter(|side| *side != promised)
            .map_or(Source::Promised, Source::Contradicted);
        return at_side(promised, source);
    }
    match before_the_chairs(&drawing.shapes, seats, first_rows) {
        Some(shape) => shown(shape, Source::Guessed),
        None => at_side(first_rows.unwrap_or(Side::Top), Source::Guessed),
    }
}

/// The largest shape that is called stage. Shapes with this name only come first.
fn named(shapes: &[Shape]) -> Option<usize> {
    let rated = shapes.iter().enumerate().filter_map(|(number, shape)| {
        let rating = rating(shape.label.as_deref()?)?;
        let frame = Frame::round(shape.outline.iter().copied());
        let area = if shape.outline.is_empty() {
            0.0
        } else {
            frame.width() * frame.height()
        };
        Some((number, rating, area))
    });
    let best = rated.max_by(|a, b| a.1.cmp(&b.1).then(a.2.total_cmp(&b.2)).then(b.0.cmp(&a.0)));
    best.map(|(number, ..)| number)
}

/// How well a label says that something is the stage.
fn rating(label: &str) -> Option<u8> {
    let mut words = words(label);
    // `S T A G E`, as people write on large shapes.
    if words.len() > 2 && words.iter().all(|word| word.chars().count() == 1) {
        words = vec![words.concat()];
    }
    let is_stage = |word: &String| {
        STAGE.contains(&&**word) || word.len() > 7 && (word.ends_with("buhne") || word.ends_with("leinwand"))
    };
    // Scripts without spaces.
    let is_part =
        |word: &String| !word.is_ascii() && STAGE.iter().any(|stage| !stage.is_ascii() && word.contains(stage));
    if words
        .iter()
        .any(|word| BESIDE.contains(&&**word) || word.starts_with("hinterbuhne") || word.starts_with("seitenbuhne"))
    {
        return None;
    }
    match words.as_slice() {
        [only] if is_stage(only) => Some(3),
        words if words.iter().any(is_stage) => Some(2),
        words if words.iter().any(is_part) => Some(1),
        _ => None,
    }
}

/// The direction from the rows with high labels to those with low ones, if most blocks agree.
fn front(chairs: &[Placed]) -> Option<(f64, f64)> {
    // The sums of the positions of a row's chairs, and their number.
    let mut rows: BTreeMap<(&str, &str), (f64, f64, f64)> = BTreeMap::new();
    let mut extents: BTreeMap<(&str, &str), Frame> = BTreeMap::new();
    for chair in chairs {
        let extent = extents
            .entry((&chair.block, &chair.row))
            .or_insert_with(|| Frame::round([chair.at].into_iter()));
        *extent = Frame::round([(extent.left, extent.top), (extent.right, extent.bottom), chair.at].into_iter());
        let (x, y, count) = rows.entry((&chair.block, &chair.row)).or_default();
        (*x, *y, *count) = (*x + chair.at.0, *y + chair.at.1, *count + 1.0);
    }
    let ranked = rows
        .into_iter()
        .map(|((block, row), (x, y, count))| (block, rank(row), (x / count, y / count)));
    let mut ranked: Vec<_> = ranked.collect();
    ranked.sort_by(|a, b| (a.0, &a.1).cmp(&(b.0, &b.1)));
    // Tables stand in any order; the rows of a stage run across the way to it.
    let (mut total, mut sum, mut along) = (0.0, (0.0, 0.0), (0.0, 0.0));
    for extent in extents.values() {
        along = (along.0 + extent.width(), along.1 + extent.height());
    }
    for pair in ranked
        .windows(2)
        .filter(|pair| pair[0].0 == pair[1].0 && pair[0].1.kind == pair[1].1.kind)
    {
        let (front, back) = (pair[0].2, pair[1].2);
        let (x, y) = (front.0 - back.0, front.1 - back.1);
        sum = (sum.0 + x, sum.1 + y);
        total += (x * x + y * y).sqrt();
    }
    let (x, y): (f64, f64) = sum;
    let runs_across = if x.abs() > y.abs() {
        along.1 > 1.5 * along.0
    } else {
        along.0 >= along.1
    };
    ((x * x + y * y).sqrt() > 0.6 * total && total > 0.0 && runs_across).then_some(sum)
}

/// The largest shape outside of the chairs, on the given side if there is one.
fn before_the_chairs(shapes: &[Shape], seats: &Frame, side: Option<Side>) -> Option<usize> {
    let outside = shapes.iter().enumerate().filter_map(|(number, shape)| {
        if shape.outline.len() < 3 {
            return None;
        }
        let frame = Frame::round(shape.outline.iter().copied());
        let middle = frame.middle();
        let (x, y) = (
            (middle.0 - seats.middle().0) / seats.width().max(1.0),
            (middle.1 - seats.middle().1) / seats.height().max(1.0),
        );
        let own = Side::towards((x, y));
        let (across, width) = if own.direction().0 == 0.0 {
            (frame.width(), seats.width())
        } else {
            (frame.height(), seats.height())
        };
        let is_before = !seats.contains(middle) && across > width / 5.0 && x.abs().min(y.abs()) < 0.25;
        // A playing field with chairs on several sides. Outlines with chairs inside were removed.
        let is_amid = seats.contains(middle) && frame.width() * frame.height() > seats.width() * seats.height() / 8.0;
        if is_amid && x.abs().max(y.abs()) < 0.25 {
            return Some((number, f64::MAX));
        }
        (is_before && side.is_none_or(|side| side == own)).then(|| (number, frame.width() * frame.height()))
    });
    let largest = outside.max_by(|a, b| a.1.total_cmp(&b.1).then(b.0.cmp(&a.0)));
    largest.map(|(number, _)| number)
}

/// A stage at a side of the drawing, for plans that have none.
pub(super) fn drawn(side: Side, size: Point) -> Mark {
    let (near, far) = (40, 200);
    let across = |length: i32| (length / 4, length - length / 4);
    let ((left, right), (top, bottom)) = match side {
        Side::Top => (across(size.x), (near, far)),
        Side::Bottom => (across(size.x), (size.y - far, size.y - near)),
        Side::Left => ((near, far), across(size.y)),
        Side::Right => ((size.x - far, size.x - near), across(size.y)),
    };
    let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
    Mark {
        kind: MarkKind::Stage,
        label: Some("Stage".to_owned()),
        outline: corners.map(|(x, y)| Point::new(x, y)).to_vec(),
        at: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stage_is_recognised_in_many_languages_and_spellings() {
        for label in [
            "Stage",
            "S T A G E",
            "BÜHNE",
            "Hauptbühne",
            "Leinwand",
            "Scena",
            "Scène",
            "Main stage",
            "Сцена",
            "舞台",
            "ステージ",
            "무대",
            "เวที",
            "Escenario",
            "Sân khấu",
        ] {
            assert!(rating(label).is_some(), "{label}");
        }
        for label in [
            "Backstage bar",
            "Stage door",
            "Stage left",
            "Bar",
            "Hinterbühne",
            "A",
            "",
            "Foyer",
            "Bühneneingang",
        ] {
            assert_eq!(rating(label), None, "{label}");
        }
        assert!(rating("Stage") > rating("Chairs on stage"));
    }
}
