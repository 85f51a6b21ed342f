//! A stadium for 70,000 people.

use super::bowl::{Ring, Side};
use crate::Point;
use crate::chart::{Category, Chart, Mark, MarkKind};

pub(super) fn chart() -> Chart {
    let centre = Point::new(13_500, 11_700);
    let half = (5_250.0, 3_400.0);
    let category = |key: &str, name: &str| Category {
        key: key.to_owned(),
        name: name.to_owned(),
    };
    let lower = Ring {
        half,
        centre,
        from: 900.0,
        rows: 30,
        block: 1_300.0,
        first: 101,
        floor: "Lower ring",
        category: &|side| match side {
            Side::Top | Side::Bottom => "A",
            _ => "B",
        },
        open: &[],
    };
    let upper = Ring {
        from: 3_700.0,
        rows: 36,
        first: 201,
        floor: "Upper ring",
        category: &|side| match side {
            Side::Top | Side::Bottom => "C",
            _ => "D",
        },
        ..lower
    };
    let (mut blocks, mut marks) = lower.build();
    let (more, doors) = upper.build();
    blocks.extend(more);
    marks.extend(doors);
    let corners = [(-1, -1), (1, -1), (1, 1), (-1, 1)];
    marks.push(Mark {
        kind: MarkKind::Stage,
        label: Some("Pitch".to_owned()),
        outline: corners
            .map(|(x, y)| Point::new(centre.x + x * 5_250, centre.y + y * 3_400))
            .to_vec(),
        at: None,
    });
    Chart {
        usher_chart: 1,
        rows_in_order: false,
        name: "Riverside Stadium".to_owned(),
        size: Point::new(2 * centre.x, 2 * centre.y),
        focus: centre,
        categories: vec![
            category("A", "Lower ring, long sides"),
            category("B", "Lower ring, ends and corners"),
            category("C", "Upper ring, long sides"),
            category("D", "Upper ring, ends and corners"),
        ],
        blocks,
        marks,
    }
}
