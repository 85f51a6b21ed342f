//! Goal: the line from the door to a chair is a way that people can walk: it touches no chair and passes between no
//! neighbours.
//!
//! Method: the ways to many chairs of the example halls, the same ones in each run, compared with all chairs of the
//! floor. With `WAYS=ways.json` they are written to a file.

use charts::halls::Example;
use charts::{Chair, Hall, Places, Point, Section};

/// Chairs are about this wide, in centimetres.
const CHAIR_RADIUS: f64 = 20.0;
/// Ways in each hall.
const WAYS: usize = 40;
/// Up to this number of chairs, the ways to their whole rows are checked too.
const SMALL_HALL: usize = 3_000;

fn seats(hall: &Hall) -> Vec<(&Section, &Chair)> {
    let sections = hall.sections.iter();
    let seats = sections.flat_map(|section| section.chairs().map(move |(_, chair)| (section, chair)));
    seats.collect()
}

/// Chairs of one floor, and the gaps between neighbours that are no aisles.
fn walls<'a>(hall: &'a Hall, section: &Section) -> impl Iterator<Item = [Point; 2]> + use<'a> {
    let floor = hall.block_of(section).floor.clone();
    let same = hall
        .sections
        .iter()
        .filter(move |other| hall.block_of(other).floor == floor);
    let rows = same.flat_map(|section| match &section.places {
        Places::Seated { rows, .. } => rows.as_slice(),
        Places::Standing { .. } => &[],
    });
    rows.flat_map(|row| {
        let chairs = row.chairs.iter().map(|chair| [chair.at; 2]);
        let neighbours = row
            .chairs
            .windows(2)
            .filter(|pair| pair[0].column + 1 == pair[1].column);
        chairs.chain(neighbours.map(|pair| [pair[0].at, pair[1].at]))
    })
}

fn minus(a: Point, b: Point) -> (f64, f64) {
    (f64::from(a.x) - f64::from(b.x), f64::from(a.y) - f64::from(b.y))
}

/// On which side of a line a point is.
fn side([from, to]: [Point; 2], point: Point) -> f64 {
    let ((x, y), (px, py)) = (minus(to, from), minus(point, from));
    x * py - y * px
}

fn distance(point: Point, [from, to]: [Point; 2]) -> f64 {
    let ((x, y), (px, py)) = (minus(to, from), minus(point, from));
    let along = ((x * px + y * py) / (x * x + y * y).max(1.0)).clamp(0.0, 1.0);
    (px - along * x).hypot(py - along * y)
}

/// Whether a part of a way passes between two neighbours, or touches a chair.
fn crosses(part: [Point; 2], wall: [Point; 2]) -> bool {
    let between = |line, ends: [Point; 2]| side(line, ends[0]) * side(line, ends[1]) < 0.0;
    if wall[0] == wall[1] {
        distance(wall[0], part) < CHAIR_RADIUS
    } else {
        between(part, wall) && between(wall, part)
    }
}

#[test]
fn a_way_crosses_no_chair() {
    let mut drawn = Vec::new();
    for example in Example::ALL {
        let hall = Hall::new(&example.chart()).expect("an example");
        let seats = seats(&hall);
        let mut failures = Vec::new();
        // Far apart, and in no fixed distance to the ends of rows.
        let chosen = (0..WAYS).map(|number| seats[(number * 7_919 + number * seats.len() / WAYS) % seats.len()]);
        let mut ways = Vec::new();
        for (section, chair) in chosen {
            let row = hall.ways(section, chair);
            assert!(row.iter().any(|way| way.0 == chair), "{example:?}");
            let is_checked = |way: &(&Chair, _)| way.0 == chair || seats.len() <= SMALL_HALL;
            ways.extend(row.into_iter().filter(is_checked).map(|way| (section, way)));
        }
        for (section, (chair, way)) in ways {
            assert_eq!(way.last(), Some(&chair.at), "{example:?}");
            let parts: Vec<[Point; 2]> = way.windows(2).map(|part| [part[0], part[1]]).collect();
            let is_crossed =
                |wall: &[Point; 2]| !wall.contains(&chair.at) && parts.iter().any(|part| crosses(*part, *wall));
            if let Some(wall) = walls(&hall, section).find(is_crossed) {
                failures.push(format!("{} {}: {way:?} crosses {wall:?}", section.name, chair.number));
            }
            drawn.push((example.name(), way));
        }
        assert!(
            failures.is_empty(),
            "{example:?}: {} ways\n{}",
            failures.len(),
            failures.join("\n")
        );
    }
    if let Ok(path) = std::env::var("WAYS") {
        let json = serde_json::to_vec(&drawn).expect("points are numbers");
        std::fs::write(path, json).expect("the path can be written");
    }
}
