//! The chairs of a chart that may have faults, for a drawing in which its organizer finds them.

use crate::chart::Chart;
use crate::size::check_size;
use crate::{Point, row};

/// A row of chairs as a chart describes it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SketchedRow<'a> {
    pub block: &'a str,
    pub label: &'a str,
    /// Position and number of each chair. The number is empty where the row has none for it.
    pub chairs: Vec<(Point, String)>,
}

impl Chart {
    /// All rows whose chairs have positions; none of a chart that is too large.
    pub fn sketch(&self) -> Vec<SketchedRow<'_>> {
        if check_size(self).is_err() {
            return Vec::new();
        }
        let rows = self
            .blocks
            .iter()
            .flat_map(|block| block.rows.iter().map(move |row| (block, row)));
        let sketched = rows.filter_map(|(block, row)| {
            let chairs = row::sketch(row);
            (!chairs.is_empty()).then_some(SketchedRow {
                block: &block.name,
                label: &row.label,
                chairs,
            })
        });
        sketched.collect()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn rows_with_faults_are_drawn_as_far_as_they_are_described() {
        let chart = json!({
            "usher_chart": 1, "name": "Barn", "size": [100, 100], "focus": [0, 0], "categories": [],
            "blocks": [{"name": "Hall", "rows": [
                {"label": "A", "line": {"from": [0, 0], "to": [50, 0]}, "count": 2, "numbers": ["1"], "category": "A"},
                {"label": "B", "category": "A"},
            ]}],
        });
        let chart = Chart::parse(chart.to_string().as_bytes()).expect("a chart");
        let chairs = vec![(Point::new(0, 0), "1".to_owned()), (Point::new(50, 0), String::new())];
        let row = SketchedRow {
            block: "Hall",
            label: "A",
            chairs,
        };
        assert_eq!(chart.sketch(), [row]);
    }
}
