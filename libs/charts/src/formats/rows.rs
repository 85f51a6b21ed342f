//! Rows of a chart from single chairs.

use std::collections::HashMap;
use std::rc::Rc;

use super::drawing::Placed;
use crate::chart::{Block, Categories, Category, Feature, Numbers, Row, Run, SeatNote, Series};
use crate::limits::{BLOCKS_MAX, ROWS_MAX, at_most};
use crate::{Cause, Counted, Fault, Point};

/// Blocks with their rows, in the order in which they first appear.
pub(super) fn blocks(chairs: &[Placed], categories: &[Category]) -> Result<Vec<Block>, Fault> {
    let keys = categories.iter().map(|category| (&*category.name, &*category.key));
    let keys: HashMap<&str, &str> = keys.collect();
    let mut blocks: Vec<Block> = Vec::new();
    let mut rows: Vec<(usize, &str, Vec<&Placed>)> = Vec::new();
    let mut known_blocks: HashMap<&str, usize> = HashMap::new();
    let mut known_rows: HashMap<(usize, &str), usize> = HashMap::new();
    for chair in chairs {
        let block = *known_blocks.entry(&chair.block).or_insert_with(|| {
            let name = chair.block.to_string();
            blocks.push(Block {
                name,
                ..Block::default()
            });
            blocks.len() - 1
        });
        let row = *known_rows.entry((block, &chair.row)).or_insert_with(|| {
            rows.push((block, &chair.row, Vec::new()));
            rows.len() - 1
        });
        rows[row].2.push(chair);
        at_most(Counted::Blocks, blocks.len(), BLOCKS_MAX)?;
        at_most(Counted::Rows, rows.len(), ROWS_MAX)?;
    }
    for (block, label, chairs) in rows {
        let noted = chairs
            .iter()
            .filter_map(|chair| Some((chair.number.clone(), SeatNote::clone(chair.note.as_ref()?))));
        let key = |chair: &&Placed| keys.get(&*chair.category).map_or("", |key| key).to_owned();
        blocks[block].rows.push(Row {
            label: label.to_owned(),
            at: chairs
                .iter()
                .map(|chair| Point::rounded(chair.at.0, chair.at.1))
                .collect(),
            numbers: numbers(&chairs),
            category: runs(chairs.iter().map(key)),
            seats: noted.collect(),
            ..Row::default()
        });
    }
    Ok(blocks)
}

fn numbers(chairs: &[&Placed]) -> Numbers {
    let list: Vec<String> = chairs.iter().map(|chair| chair.number.clone()).collect();
    let parsed = |at: usize| list.get(at).and_then(|number| number.parse::<i32>().ok());
    let Some(start) = parsed(0) else {
        return Numbers::List(list);
    };
    let step = parsed(1).map_or(1, |second| second.wrapping_sub(start));
    let expected = |at: usize| i64::from(start) + i64::from(step) * at as i64;
    let is_series = list
        .iter()
        .enumerate()
        .all(|(at, number)| *number == expected(at).to_string());
    if is_series && step != 0 {
        Numbers::Series(Series {
            start,
            step,
            skip: Vec::new(),
        })
    } else {
        Numbers::List(list)
    }
}

fn runs(categories: impl Iterator<Item = String>) -> Categories {
    let mut runs: Vec<Run> = Vec::new();
    for category in categories {
        match runs.last_mut() {
            Some(run) if run.category == category => run.count += 1,
            _ => runs.push(Run { category, count: 1 }),
        }
    }
    match runs.len() {
        1 => Categories::One(runs.remove(0).category),
        _ => Categories::Runs(runs),
    }
}

/// Names of features, separated by spaces, commas or semicolons.
pub(super) fn features(text: &str) -> Result<Vec<Feature>, Fault> {
    let names = text.split([' ', ',', ';', '|']).filter(|name| !name.is_empty());
    let feature = |name: &str| {
        let known = Feature::ALL.map(Feature::name).join(", ");
        let unknown = || {
            Fault::new(Cause::FeatureUnknown {
                name: name.to_owned(),
                known,
            })
        };
        Feature::parse(&name.to_lowercase()).ok_or_else(unknown)
    };
    names.map(feature).collect()
}

/// The row of a chair, for counting.
pub(super) fn row_of(chair: &Placed) -> (Rc<str>, Rc<str>) {
    (chair.block.clone(), chair.row.clone())
}
