//! An arena for 15,000 people with a stage at the top end.

use super::bowl::{Ring, Side};
use crate::Point;
use crate::chart::{Block, Category, Chart, Mark, MarkKind};

pub(super) fn chart() -> Chart {
    let centre = Point::new(5_700, 3_600);
    let rectangle = |left: i32, top: i32, right: i32, bottom: i32| {
        let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
        corners.map(|(x, y)| Point::new(centre.x + x, centre.y + y)).to_vec()
    };
    let category = |key: &str, name: &str| Category {
        key: key.to_owned(),
        name: name.to_owned(),
    };
    let behind_stage = [Side::TopLeft, Side::Top, Side::TopRight];
    let lower = Ring {
        half: (1_600.0, 2_600.0),
        centre,
        from: 500.0,
        rows: 14,
        block: 1_000.0,
        first: 101,
        floor: "Lower ring",
        category: &|_| "B",
        open: &behind_stage,
    };
    let upper = Ring {
        from: 2_200.0,
        rows: 14,
        first: 201,
        floor: "Upper ring",
        category: &|side| match side {
            Side::Bottom => "C",
            _ => "D",
        },
        ..lower
    };
    let (mut blocks, mut marks) = lower.build();
    let (more, doors) = upper.build();
    blocks.extend(more);
    marks.extend(doors);
    marks.push(Mark {
        kind: MarkKind::Stage,
        label: Some("Stage".to_owned()),
        outline: rectangle(-1_400, -3_100, 1_400, -1_900),
        at: None,
    });
    let floor = |name: &str, capacity: u32, category: &str, from: i32, to: i32| Block {
        name: name.to_owned(),
        floor: Some("Floor".to_owned()),
        outline: rectangle(-1_600, from, 1_600, to),
        capacity: Some(capacity),
        category: Some(category.to_owned()),
        ..Block::default()
    };
    blocks.push(floor("Front of stage", 1_200, "A", -1_800, -700));
    blocks.push(floor("Standing", 3_900, "B", -600, 2_600));
    Chart {
        usher_chart: 1,
        rows_in_order: false,
        name: "Harbour Arena".to_owned(),
        size: Point::new(2 * centre.x, centre.y + 6_600),
        focus: Point::new(centre.x, centre.y - 2_300),
        categories: vec![
            category("A", "Front of stage"),
            category("B", "Standing and lower ring"),
            category("C", "Upper ring, facing the stage"),
            category("D", "Upper ring, sides"),
        ],
        blocks,
        marks,
    }
}
