//! A picture of the hall in which only some seats have a colour, with the way to them from the door.

use std::fmt::Write;

use base::caches::halls::LoadedHall;
use charts::{Chair, Point, Section};

use super::hall_drawing::{CHAIRS_MAX, ZONES, block_outline, door_name, dots, stages};

/// Seats of one order.
const SEATS_MAX: usize = 64;

/// `None` if the hall does not have one of the seats.
pub fn draw(loaded: &LoadedHall, seats: &str, way: &[Point]) -> Option<String> {
    let hall = &loaded.hall;
    let ids = seats.split(',').take(SEATS_MAX);
    let found: Vec<(&Section, &Chair)> = ids.map(|id| loaded.chair(id)).collect::<Option<_>>()?;
    let all = hall.sections.iter().map(|section| section.chairs().count());
    // Of a stadium only the block is drawn, in which the seats can be recognised.
    let is_whole = all.sum::<usize>() <= CHAIRS_MAX;
    let block = found.first()?.0.block;
    let shown = hall
        .sections
        .iter()
        .filter(|section| is_whole || section.block == block);
    let chairs: Vec<Point> = shown.flat_map(Section::chairs).map(|(_, chair)| chair.at).collect();
    let (corner, size) = if is_whole {
        (Point { x: 0, y: 0 }, hall.size)
    } else {
        frame(chairs.iter().chain(way))
    };
    let is_visible = |outline: &[Point]| {
        let overlaps = |axis: fn(&Point) -> i32| {
            let values = || outline.iter().map(axis);
            values().any(|at| at >= axis(&corner)) && values().any(|at| at <= axis(&corner) + axis(&size))
        };
        overlaps(|point| point.x) && overlaps(|point| point.y)
    };
    let floors: String = hall
        .blocks
        .iter()
        .filter(|block| is_visible(&block.outline))
        .map(|block| block_outline(&block.outline, size))
        .collect();
    let width = size.x.max(size.y);
    let style = |dark: usize| {
        let zones = ZONES.iter().enumerate();
        let zones = zones.map(|(zone, colours)| format!(".z{zone}{{fill:{}}}", colours[dark]));
        zones.collect::<String>()
    };
    let mut svg = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{} {} {} {}\"><style>\
         .f{{fill:#e6e9ec}}.s,.n{{fill:#14171c}}.n{{stroke:#f1f3f4;paint-order:stroke;stroke-width:{}}}.g{{stroke:#aeb5bf;stroke-width:30;stroke-linecap:round}}\
         .w{{fill:none;stroke:#14171c;stroke-width:{};stroke-linejoin:round;stroke-linecap:round}}\
         circle{{stroke:#14171c;stroke-width:{}}}{}\
         @media(prefers-color-scheme:dark){{.f{{fill:#1a1d22}}.s{{fill:#3a414c}}.n{{fill:#f1f3f5;stroke:#0e1013}}.g{{stroke:#59616d}}.w,circle{{stroke:#f1f3f5}}{}}}\
         </style><path class=\"f\" d=\"{floors}\"/><path class=\"s\" d=\"{}\"/><path class=\"g\" d=\"{}\"/>",
        corner.x,
        corner.y,
        size.x,
        size.y,
        width / 100,
        width / 160,
        width / 320,
        style(0),
        style(1),
        stages(hall),
        dots(chairs.into_iter()),
    );
    if way.len() > 1 {
        let line: String = way.iter().map(|corner| format!("{} {} ", corner.x, corner.y)).collect();
        let frame = [corner.x, corner.y, size.x, size.y];
        let door = door_name(hall, found[0].0, way, frame);
        let _ = write!(
            svg,
            "<polyline class=\"w\" points=\"{line}\"/><g class=\"n\">{door}</g>"
        );
    }
    for (section, chair) in found {
        let zone = usize::from(section.category) % ZONES.len();
        let (Point { x, y }, radius) = (chair.at, (width / 90).max(26));
        let _ = write!(svg, "<circle class=\"z{zone}\" cx=\"{x}\" cy=\"{y}\" r=\"{radius}\"/>");
    }
    Some(svg + "</svg>")
}

/// The corner and the size of a rectangle round all points.
fn frame<'a>(points: impl Iterator<Item = &'a Point> + Clone) -> (Point, Point) {
    const MARGIN: i32 = 100;
    let ends = |axis: fn(&Point) -> i32| {
        let values = || points.clone().map(axis);
        let low = values().min().unwrap_or(0) - MARGIN;
        (low, values().max().unwrap_or(0) + MARGIN - low)
    };
    let ((x, width), (y, height)) = (ends(|point| point.x), ends(|point| point.y));
    (Point { x, y }, Point { x: width, y: height })
}
