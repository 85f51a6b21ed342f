//! Goal: a hall's grid says the truth about the hall: every chair is in one cell, and chairs in neighbouring cells
//! stand side by side. Method: the four example halls and an invented seating plan of pretix.

use std::collections::BTreeSet;

use charts::formats::{Format, import};
use charts::halls::Example;
use charts::{Hall, Places, Section};

const TOWN_HALL: &str = include_str!("plans/town-hall.pretix.json");

fn halls() -> Vec<Hall> {
    let examples = Example::ALL.map(|example| Hall::new(&example.chart()));
    let town_hall = import(Format::Pretix, TOWN_HALL, "").map(|(_, hall)| hall);
    let halls = examples.into_iter().chain([town_hall]);
    halls
        .map(|hall| hall.unwrap_or_else(|faults| panic!("{faults}")))
        .collect()
}

#[test]
fn the_examples_have_the_size_that_their_names_promise() {
    let capacity = |example: Example| -> u32 {
        let hall = Hall::new(&example.chart()).unwrap_or_else(|faults| panic!("{example:?}: {faults}"));
        hall.sections.iter().map(Section::capacity).sum()
    };
    for (example, expected) in Example::ALL.into_iter().zip([600, 1_251, 15_000, 70_000]) {
        let places = capacity(example);
        assert!(places.abs_diff(expected) <= expected / 50, "{example:?}: {places}");
    }
}

#[test]
fn neighbouring_cells_are_chairs_side_by_side() {
    for hall in halls() {
        for section in &hall.sections {
            let Places::Seated { rows, seats_per_row } = &section.places else {
                continue;
            };
            for row in rows {
                let place = format!("{}, {}, row {}", hall.name, section.name, row.label);
                assert!(row.chairs.iter().all(|chair| chair.column < *seats_per_row), "{place}");
                for pair in row.chairs.windows(2) {
                    assert!(pair[0].column < pair[1].column, "{place}");
                    let (dx, dy) = (pair[0].at.x - pair[1].at.x, pair[0].at.y - pair[1].at.y);
                    let distance = f64::from(dx * dx + dy * dy).sqrt();
                    let is_wide = pair.iter().any(|chair| chair.is_wheelchair_place());
                    let is_next = pair[0].column + 1 == pair[1].column;
                    assert!(
                        !is_next || distance < if is_wide { 140.0 } else { 82.0 },
                        "{place}: {distance}"
                    );
                }
            }
        }
    }
}

/// The labels that people read, by block.
fn painted(hall: &Hall) -> BTreeSet<String> {
    let chairs = hall.sections.iter().flat_map(|section| {
        let block = &hall.block_of(section).name;
        section.chairs().map(move |(row, chair)| {
            let (row, _) = section.chair(row, chair.column).expect("the chair has a cell");
            format!("{block} {} {}", row.label, chair.number)
        })
    });
    chairs.collect()
}

#[test]
fn a_pretix_plan_keeps_its_numbers_and_its_aisles() {
    let (chart, hall) = import(Format::Pretix, TOWN_HALL, "").expect("the plan is valid");
    assert_eq!(
        (chart.name.as_str(), hall.blocks[0].name.as_str()),
        ("Town Hall", "Parkett Saal")
    );
    let painted = painted(&hall);
    for chair in ["Parkett Saal A 17", "Parkett Saal A 2", "Balcony 2 30"] {
        assert!(painted.contains(chair), "{chair}");
    }
    // Behind the sound desk, at a pillar, and a row that does not exist.
    for chair in [
        "Parkett Saal C 4",
        "Parkett Saal H 7",
        "Parkett Saal I 1",
        "Balcony 1 10",
    ] {
        assert!(!painted.contains(chair), "{chair}");
    }
    // Odd numbers are on the left, and 9 and 11 have an aisle between them.
    let section = hall.section("Parkett Saal A").expect("the front seats");
    let Places::Seated { rows, .. } = &section.places else {
        panic!("it has rows");
    };
    let column = |number: &str| {
        let chair = rows[0].chairs.iter().find(|chair| &*chair.number == number);
        chair.expect("row A has this chair").column
    };
    assert_eq!(rows[0].label, "A");
    assert_eq!(column("1") + 1, column("2"));
    assert_eq!(column("3") + 1, column("1"));
    assert_eq!(column("11") + 2, column("9"));
}

#[test]
fn a_way_leads_from_the_door_along_the_aisles() {
    let hall = Hall::new(&Example::Theatre.chart()).expect("an example");
    let section = hall.section("Stalls A").expect("the stalls");
    let (_, chair) = section
        .chairs()
        .find(|(_, chair)| &*chair.number == "12")
        .expect("a chair");
    let ways = hall.ways(section, chair);
    // One search is for many chairs, and does not depend on which of them is asked for.
    assert!(ways.len() > 5, "{ways:?}");
    assert_eq!(hall.ways(section, ways[0].0), ways);
    let (_, way) = ways.iter().find(|way| way.0 == chair).expect("its way");
    let door = hall.door_of(section, chair.at).expect("the stalls have a door");
    assert_eq!((way.first(), way.last()), (Some(&door), Some(&chair.at)));
    // Longer than the straight line, because chairs are in the way.
    assert!((4..=12).contains(&way.len()), "{way:?}");
}
