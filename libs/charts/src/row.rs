//! The chairs of a row: where they stand and what is painted on them.

use std::collections::{BTreeMap, BTreeSet};

use crate::chart::{Arc, Categories, Category, Line, Numbers, Row, Series};
use crate::limits::{LABEL_CHARS_MAX, SEAT_ENTRIES_MAX};
use crate::{Cause, Chair, Fault, Point, TextField};

/// Chairs on a line or an arc.
pub(crate) const ROW_CHAIRS_MAX: u32 = 2_000;
const NOTE_CHARS_MAX: usize = 80;
const RADIUS_MAX: f64 = 100_000.0;

/// The chairs of `row` in their order.
pub(crate) fn chairs(row: &Row, categories: &[Category]) -> Result<Vec<Chair>, Fault> {
    check_label(TextField::RowLabel, &row.label)?;
    let positions = positions(row)?;
    let numbers = numbers(&row.numbers, positions.len())?;
    let categories = categories_of(&row.category, positions.len(), categories)?;
    let chairs = positions.into_iter().zip(numbers).zip(categories);
    let mut chairs: Vec<Chair> = chairs
        .map(|((at, number), category)| Chair {
            number: number.into(),
            at,
            category,
            column: 0,
            special: None,
        })
        .collect();
    describe(row, &mut chairs)?;
    Ok(chairs)
}

/// The positions of a row that may have faults, and the numbers that it has.
pub(crate) fn sketch(row: &Row) -> Vec<(Point, String)> {
    let positions = positions(row).unwrap_or_default();
    let numbers = match &row.numbers {
        Numbers::List(list) => list.clone(),
        Numbers::Series(series) => series_numbers(series, positions.len()).unwrap_or_default(),
    };
    let numbers = numbers.into_iter().chain(std::iter::repeat(String::new()));
    positions.into_iter().zip(numbers).collect()
}

fn check_label(what: TextField, label: &str) -> Result<(), Fault> {
    let is_printable = |letter: char| !letter.is_control() && (letter == ' ' || !letter.is_whitespace());
    let length = label.chars().count();
    let is_trimmed = label.trim() == label;
    if (1..=LABEL_CHARS_MAX).contains(&length) && is_trimmed && label.chars().all(is_printable) {
        Ok(())
    } else {
        Err(Fault::new(Cause::LabelInvalid {
            what,
            label: label.to_owned(),
            max: LABEL_CHARS_MAX,
        }))
    }
}

fn positions(row: &Row) -> Result<Vec<Point>, Fault> {
    let described = usize::from(row.line.is_some()) + usize::from(row.arc.is_some()) + usize::from(!row.at.is_empty());
    if described != 1 {
        return Err(Fault::new(Cause::RowShapeInvalid));
    }
    if !row.at.is_empty() {
        if row.count.is_some() || !row.gaps_after.is_empty() {
            return Err(Fault::new(Cause::CountBesidePositions));
        }
        return Ok(row.at.clone());
    }
    let count = row.count.ok_or_else(|| Fault::new(Cause::CountMissing))?;
    if !(1..=ROW_CHAIRS_MAX).contains(&count) {
        return Err(Fault::new(Cause::CountInvalid { max: ROW_CHAIRS_MAX }));
    }
    if row.gaps_after.len() as u32 > ROW_CHAIRS_MAX || row.gaps_after.iter().any(|after| !(1..count).contains(after)) {
        return Err(Fault::new(Cause::GapOutsideRow));
    }
    // Each chair has a slot, and so has each gap.
    let slots = f64::from(count) + row.gaps_after.len() as f64;
    let mut gaps_after = row.gaps_after.clone();
    gaps_after.sort_unstable();
    let share = |chair: u32| {
        let gaps = gaps_after.partition_point(|after| *after <= chair);
        if slots > 1.0 {
            (f64::from(chair) + gaps as f64) / (slots - 1.0)
        } else {
            0.0
        }
    };
    let shares = (0..count).map(share);
    match (row.line, row.arc) {
        (Some(line), _) => Ok(shares.map(|share| on_line(line, share)).collect()),
        (_, Some(arc)) => {
            let angles = [arc.from, arc.to];
            let is_angle = |angle: &f64| (-720.0..=720.0).contains(angle);
            if !(1.0..=RADIUS_MAX).contains(&arc.radius) || !angles.iter().all(is_angle) {
                return Err(Fault::new(Cause::ArcInvalid));
            }
            Ok(shares.map(|share| on_arc(arc, share)).collect())
        }
        (None, None) => unreachable!("one of them describes the row"),
    }
}

fn on_line(line: Line, share: f64) -> Point {
    let (x, y) = line.to.minus(line.from);
    Point::rounded(f64::from(line.from.x) + x * share, f64::from(line.from.y) + y * share)
}

fn on_arc(arc: Arc, share: f64) -> Point {
    let angle = (arc.from + (arc.to - arc.from) * share).to_radians();
    Point::rounded(
        f64::from(arc.center.x) + arc.radius * libm::cos(angle),
        f64::from(arc.center.y) + arc.radius * libm::sin(angle),
    )
}

fn numbers(numbers: &Numbers, count: usize) -> Result<Vec<String>, Fault> {
    let numbers = match numbers {
        Numbers::List(list) if list.len() != count => {
            return Err(Fault::new(Cause::NumbersMismatch {
                seats: count,
                numbers: list.len(),
            }));
        }
        Numbers::List(list) => list.clone(),
        Numbers::Series(series) => series_numbers(series, count)?,
    };
    numbers
        .iter()
        .try_for_each(|number| check_label(TextField::SeatNumber, number))?;
    Ok(numbers)
}

fn series_numbers(series: &Series, count: usize) -> Result<Vec<String>, Fault> {
    if series.step == 0 {
        return Err(Fault::new(Cause::NumberStepZero));
    }
    let all = (0i64..).map(|index| i64::from(series.start) + index * i64::from(series.step));
    let skipped: BTreeSet<i64> = series.skip.iter().copied().map(i64::from).collect();
    let painted = all.filter(|number| !skipped.contains(number)).take(count);
    Ok(painted.map(|number| number.to_string()).collect())
}

/// The index of each chair's category.
fn categories_of(chosen: &Categories, count: usize, categories: &[Category]) -> Result<Vec<u8>, Fault> {
    let index = |key: &str| {
        let known = categories.iter().position(|category| category.key == key);
        let unknown = || Fault::new(Cause::CategoryUnknown { key: key.to_owned() });
        known.map(|index| index as u8).ok_or_else(unknown)
    };
    match chosen {
        Categories::One(key) => Ok(vec![index(key)?; count]),
        Categories::Runs(runs) => {
            let total: u64 = runs.iter().map(|run| u64::from(run.count)).sum();
            if total != count as u64 {
                let cause = Cause::CategoriesMismatch {
                    covered: total,
                    seats: count,
                };
                return Err(Fault::new(cause));
            }
            let mut all = Vec::with_capacity(count);
            for run in runs {
                all.extend(std::iter::repeat_n(index(&run.category)?, run.count as usize));
            }
            Ok(all)
        }
    }
}

/// Attaches the notes of [`Row::seats`] to their chairs.
fn describe(row: &Row, chairs: &mut [Chair]) -> Result<(), Fault> {
    if row.seats.is_empty() {
        return Ok(());
    }
    let index: BTreeMap<String, usize> = (0..chairs.len())
        .map(|at| (chairs[at].number.to_string(), at))
        .collect();
    for (number, note) in &row.seats {
        let at_seat = |cause| Fault::new(cause).at_seat(number);
        let Some(at) = index.get(number) else {
            return Err(at_seat(Cause::SeatUnknown));
        };
        if note.companions.len().max(note.flags.len()) > SEAT_ENTRIES_MAX {
            return Err(at_seat(Cause::TooManyFlags { max: SEAT_ENTRIES_MAX }));
        }
        for companion in &note.companions {
            let names_back = row
                .seats
                .get(companion)
                .is_some_and(|other| other.companions.contains(number));
            if companion == number || !names_back {
                return Err(at_seat(Cause::CompanionNotMutual {
                    companion: companion.clone(),
                }));
            }
        }
        let text = note.note.as_deref().unwrap_or("-");
        if !(1..=NOTE_CHARS_MAX).contains(&text.chars().count()) || text.chars().any(char::is_control) {
            return Err(at_seat(Cause::SeatNoteInvalid { max: NOTE_CHARS_MAX }));
        }
        chairs[*at].special = Some(Box::new(note.clone()));
    }
    Ok(())
}
