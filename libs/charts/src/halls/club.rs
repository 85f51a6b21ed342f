//! A club for 600 people: a standing floor, tables along the walls and a balcony.

use crate::Point;
use crate::chart::{Block, Categories, Category, Chart, Feature, Line, Mark, MarkKind, Row, SeatNote};

pub(super) fn chart() -> Chart {
    let category = |key: &str, name: &str| Category {
        key: key.to_owned(),
        name: name.to_owned(),
    };
    let row = |label: String, from: (i32, i32), to: (i32, i32), count: u32, category: &str| Row {
        label,
        line: Some(Line {
            from: Point::new(from.0, from.1),
            to: Point::new(to.0, to.1),
        }),
        count: Some(count),
        category: Categories::One(category.to_owned()),
        ..Row::default()
    };
    // A table has two chairs on each side.
    let tables = |left: i32| {
        let sides = (0..10).map(move |side| {
            let y = 620 + side / 2 * 240 + side % 2 * 110;
            row(format!("T{}", side + 1), (left, y), (left + 60, y), 2, "B")
        });
        sides.collect::<Vec<_>>()
    };
    let balcony = (0..5).map(|number| {
        let (label, y) = (char::from(b'A' + number).to_string(), 2_200 + i32::from(number) * 95);
        row(label, (170, y), (1_830, y), 32, "C")
    });
    let mut balcony: Vec<Row> = balcony.collect();
    let note = |flag: Feature, companion: &str| SeatNote {
        flags: vec![flag],
        companions: vec![companion.to_owned()],
        note: None,
    };
    balcony[0].seats = [
        ("1".to_owned(), note(Feature::Wheelchair, "2")),
        ("2".to_owned(), note(Feature::Companion, "1")),
        ("31".to_owned(), note(Feature::Companion, "32")),
        ("32".to_owned(), note(Feature::Wheelchair, "31")),
    ]
    .into();
    balcony.iter_mut().for_each(|row| row.gaps_after = vec![16, 16]);
    let outline = |corners: &[(i32, i32)]| corners.iter().map(|(x, y)| Point::new(*x, *y)).collect();
    let block = |name: &str, floor: &str, entrance: &str, rows: Vec<Row>| Block {
        name: name.to_owned(),
        floor: Some(floor.to_owned()),
        entrance: Some(entrance.to_owned()),
        rows,
        ..Block::default()
    };
    let door = |label: &str, x: i32, y: i32| Mark {
        kind: MarkKind::Door,
        label: Some(label.to_owned()),
        outline: Vec::new(),
        at: Some(Point::new(x, y)),
    };
    Chart {
        usher_chart: 1,
        rows_in_order: false,
        name: "Cellar Club".to_owned(),
        size: Point::new(2_000, 2_800),
        focus: Point::new(1_000, 250),
        categories: vec![
            category("A", "Standing"),
            category("B", "Tables"),
            category("C", "Balcony"),
        ],
        blocks: vec![
            Block {
                name: "Floor".to_owned(),
                floor: Some("Ground".to_owned()),
                entrance: Some("Main door".to_owned()),
                outline: outline(&[(500, 500), (1_500, 500), (1_500, 1_850), (500, 1_850)]),
                capacity: Some(400),
                category: Some("A".to_owned()),
                ..Block::default()
            },
            block("Tables left", "Ground", "Main door", tables(180)),
            block("Tables right", "Ground", "Main door", tables(1_760)),
            block("Balcony", "First floor", "Stairs", balcony),
        ],
        marks: vec![
            Mark {
                kind: MarkKind::Stage,
                label: Some("Stage".to_owned()),
                outline: outline(&[(600, 120), (1_400, 120), (1_400, 420), (600, 420)]),
                at: None,
            },
            door("Main door", 1_000, 1_980),
            door("Stairs", 1_000, 2_720),
        ],
    }
}
