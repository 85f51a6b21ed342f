//! Chairs that are too close to each other: usually one chair that was drawn twice.

use std::collections::BTreeMap;

use crate::{Cause, Chair, Fault, Faults, Hall, Point, Section};

/// Nobody can sit on two chairs closer than this, in centimetres.
const DISTANCE_MIN: i32 = 35;
/// Chairs that are remembered in a square with sides of this distance. Fewer have room there.
const SQUARE_CHAIRS_MAX: usize = 8;

/// Adds a fault for every chair that overlaps an earlier one.
pub(crate) fn check(hall: &Hall, faults: &mut Faults) {
    let mut squares: BTreeMap<(usize, i32, i32), Vec<Place<'_>>> = BTreeMap::new();
    let floors = floors(hall);
    let square = |at: Point| (at.x.div_euclid(DISTANCE_MIN), at.y.div_euclid(DISTANCE_MIN));
    for section in &hall.sections {
        let floor = floors[usize::from(section.block)];
        for (row, chair) in section.chairs() {
            let place = Place { section, row, chair };
            let (x, y) = square(chair.at);
            let columns = x - 1..=x + 1;
            let mut near = columns
                .flat_map(|x| squares.range((floor, x, y - 1)..=(floor, x, y + 1)))
                .flat_map(|(_, places)| places);
            let overlapped = near.find(|other| other.chair.at.distance(chair.at) < f64::from(DISTANCE_MIN));
            if let Some(other) = overlapped {
                let cause = Cause::SeatsTooClose {
                    distance: other.chair.at.distance(chair.at) as i32,
                    other: other.describe(hall),
                    min: DISTANCE_MIN,
                };
                let fault = Fault::new(cause).in_block(&hall.block_of(section).name);
                faults.add(fault.in_row(place.label()).at_seat(&chair.number));
            }
            let known = squares.entry((floor, x, y)).or_default();
            if known.len() < SQUARE_CHAIRS_MAX {
                known.push(place);
            }
        }
    }
}

/// The number of each block's floor.
fn floors(hall: &Hall) -> Vec<usize> {
    let mut numbers = BTreeMap::new();
    let mut number = |floor| {
        let next = numbers.len();
        *numbers.entry(floor).or_insert(next)
    };
    let floors = hall.blocks.iter().map(|block| &block.floor);
    floors.map(&mut number).collect()
}

#[derive(Clone, Copy)]
struct Place<'a> {
    section: &'a Section,
    row: u16,
    chair: &'a Chair,
}

impl<'a> Place<'a> {
    fn label(&self) -> &'a str {
        let found = self.section.chair(self.row, self.chair.column);
        found.map_or("", |(row, _)| &row.label)
    }

    fn describe(&self, hall: &Hall) -> String {
        let block = &hall.block_of(self.section).name;
        format!("{block}, row {}, seat {}", self.label(), self.chair.number)
    }
}
