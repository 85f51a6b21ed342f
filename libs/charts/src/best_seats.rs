//! Location of each section's best seats, for the search for adjacent seats.
//!
//! A plan can name the best row of a block. Otherwise it is the one from which people see the stage whole, without
//! looking up: some rows from the front near the stage, and the front row further away and in small halls.

use std::collections::BTreeMap;

use crate::{Hall, Places, Point, Section, grid};

/// Half the width of a usual chair, in centimetres.
const HALF_SEAT: f64 = 26.0;
/// From the focus, in centimetres. In a deep hall, nearer seats are too near.
const GOOD_DISTANCE: f64 = 600.0;
/// Between the first and the last row of a deep hall, in centimetres. In others, people sit in front because there is
/// little behind.
const DEEP: f64 = 1_500.0;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BestSeats {
    /// Index of the row in the section.
    pub row: u16,
    /// How much further the middle of this row is from the focus than that of the nearest section of the category, in
    /// half seats.
    pub behind: u16,
}

impl Hall {
    /// The best seats of each section, in the order of [`Hall::sections`].
    pub fn best_seats(&self) -> Vec<BestSeats> {
        let good = self.good_distance();
        let found = self.sections.iter();
        let found = found.map(|section| self.best_row(section, good));
        let found: Vec<Option<(u16, f64)>> = found.collect();
        let mut nearest: BTreeMap<u8, f64> = BTreeMap::new();
        for (section, found) in self.sections.iter().zip(&found) {
            // Standing areas have no rows.
            let Some((_, distance)) = found else {
                continue;
            };
            let nearest = nearest.entry(section.category).or_insert(*distance);
            *nearest = nearest.min(*distance);
        }
        let best = self.sections.iter().zip(found).map(|(section, found)| {
            let (row, distance) = found?;
            let behind = libm::round((distance - nearest[&section.category]) / HALF_SEAT);
            Some(BestSeats {
                row,
                behind: behind as u16,
            })
        });
        best.map(Option::unwrap_or_default).collect()
    }

    /// The distance from the focus at which the best seats begin.
    fn good_distance(&self) -> f64 {
        let seated = self.sections.iter().filter_map(|section| match &section.places {
            Places::Seated { rows, .. } => Some(rows),
            Places::Standing { .. } => None,
        });
        let middles = seated.flatten().map(|row| grid::middle(&row.chairs));
        let distances: Vec<f64> = middles.map(|middle| middle.distance(self.focus)).collect();
        let nearest = distances.iter().copied().fold(f64::INFINITY, f64::min);
        let furthest = distances.iter().copied().fold(0.0, f64::max);
        if furthest - nearest >= DEEP { GOOD_DISTANCE } else { 0.0 }
    }

    /// The best row of a section, and the distance of its middle from the focus.
    fn best_row(&self, section: &Section, good: f64) -> Option<(u16, f64)> {
        let Places::Seated { rows, .. } = &section.places else {
            return None;
        };
        let middles = rows.iter().map(|row| grid::middle(&row.chairs));
        let numbered = (0..).zip(middles);
        let (row, middle): (u16, Point) = match &self.block_of(section).best_row {
            None => {
                let is_good = |(_, middle): &(u16, Point)| middle.distance(self.focus) >= good;
                let first = numbered.clone().find(is_good);
                // All rows are near.
                first.or_else(|| numbered.last())?
            }
            Some((label, best)) => {
                let is_best = |row: &u16| rows[usize::from(*row)].label == *label;
                let distance = |middle: &Point| middle.distance(*best);
                let nearest = |(_, a): &(u16, Point), (_, b): &(u16, Point)| distance(a).total_cmp(&distance(b));
                // The row may belong to another category of the block.
                let named = numbered.clone().find(|(row, _)| is_best(row));
                named.or_else(|| numbered.min_by(nearest))?
            }
        };
        Some((row, middle.distance(self.focus)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::halls::Example;
    use crate::{Chart, Fault};

    fn theatre(best_row: Option<&str>) -> Result<(Chart, Hall), String> {
        let mut chart = Example::Theatre.chart();
        chart.blocks[0].best_row = best_row.map(str::to_owned);
        let hall = Hall::new(&chart).map_err(|faults| {
            let texts = faults.listed.iter().map(Fault::to_string);
            texts.collect::<Vec<_>>().join("; ")
        })?;
        Ok((chart, hall))
    }

    /// The label of the best row of each seated section, by the section's name.
    fn best_rows(hall: &Hall) -> BTreeMap<&str, &str> {
        let sections = hall.sections.iter().zip(hall.best_seats());
        let rows = sections.filter_map(|(section, best)| match &section.places {
            Places::Seated { rows, .. } => Some((&*section.name, &*rows[usize::from(best.row)].label)),
            Places::Standing { .. } => None,
        });
        rows.collect()
    }

    #[test]
    fn without_a_named_row_the_best_one_of_a_deep_hall_is_some_rows_from_the_stage() {
        let (_, hall) = theatre(None).expect("a hall");
        let rows = best_rows(&hall);
        assert_eq!(rows["Stalls A"], "F");
        for category in hall.sections.iter().map(|section| section.category) {
            let same = hall.sections.iter().zip(hall.best_seats());
            let mut same = same.filter(|(section, _)| section.category == category);
            assert!(same.any(|(_, best)| best.behind == 0), "{category}");
        }
        assert!(hall.best_seats().iter().any(|best| best.behind > 4));
        // The front row of a circle has the best view of it, and so has that of a stadium.
        let stadium = Hall::new(&Example::Stadium.chart()).expect("a hall");
        for (hall, part) in [(&hall, "Dress circle"), (&stadium, "1")] {
            let rows = best_rows(hall).into_iter();
            let mut rows = rows.filter(|(section, _)| section.starts_with(part));
            assert!(rows.any(|(_, row)| ["A", "1"].contains(&row)), "{part}");
        }
    }

    #[test]
    fn in_a_small_hall_people_sit_in_front_and_standing_areas_have_no_best_row() {
        let club = Hall::new(&Example::Club.chart()).expect("a hall");
        let rows = best_rows(&club);
        assert!(!rows.is_empty() && rows.len() < club.sections.len(), "{rows:?}");
        let mut small = Example::Theatre.chart();
        small.blocks.truncate(1);
        small.blocks[0].rows.truncate(6);
        let small = Hall::new(&small).expect("a hall");
        let rows = best_rows(&small);
        assert!(rows.values().all(|row| *row == "A"), "{rows:?}");
    }

    #[test]
    fn a_plan_names_the_best_row_of_a_block_for_all_of_its_categories() {
        let (chart, hall) = theatre(Some("C")).expect("a hall");
        let name = &chart.blocks[0].name;
        let sections = hall.sections.iter().zip(hall.best_seats());
        let of_block = sections.filter(|(section, _)| hall.block_of(section).name == *name);
        for (section, best) in of_block {
            let Places::Seated { rows, .. } = &section.places else {
                panic!("rows");
            };
            let label = &rows[usize::from(best.row)].label;
            let has_it = rows.iter().any(|row| row.label == "C");
            assert_eq!(label == "C", has_it, "{} {label}", section.name);
        }
        let refused = theatre(Some("?")).expect_err("no such row");
        assert!(refused.contains("best_row"), "{refused}");
    }
}
