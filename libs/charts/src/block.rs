//! The rows of a block, and its sections.

use std::collections::{BTreeMap, BTreeSet};

use crate::chart::{Block, Chart};
use crate::grid::{self, BlockRow};
use crate::limits::LABEL_CHAIRS_MAX;
use crate::outline::outline_of;
use crate::{Cause, Fault, Faults, HallBlock, PLACES_MAX, Places, Section, row};

/// The rows of a block, those with the same label joined.
pub(crate) fn rows(chart: &Chart, block: &Block, faults: &mut Faults) -> Vec<BlockRow> {
    let mut rows: Vec<BlockRow> = Vec::with_capacity(block.rows.len());
    let mut index: BTreeMap<&str, usize> = BTreeMap::new();
    for described in &block.rows {
        let chairs = match row::chairs(described, &chart.categories) {
            Ok(chairs) => chairs,
            Err(fault) => {
                faults.add(fault.in_block(&block.name).in_row(&described.label));
                continue;
            }
        };
        let at = *index.entry(&described.label).or_insert_with(|| {
            let label = described.label.clone();
            rows.push(BlockRow {
                label,
                chairs: Vec::new(),
            });
            rows.len() - 1
        });
        rows[at].chairs.extend(chairs);
    }
    for row in &rows {
        if row.chairs.len() > LABEL_CHAIRS_MAX {
            let cause = Cause::RowTooLong { max: LABEL_CHAIRS_MAX };
            faults.add(Fault::new(cause).in_block(&block.name).in_row(&row.label));
        }
        let mut numbers = BTreeSet::new();
        for chair in &row.chairs {
            let fault = |cause| {
                let fault = Fault::new(cause).in_block(&block.name).in_row(&row.label);
                fault.at_seat(&chair.number)
            };
            if !numbers.insert(&chair.number) {
                faults.add(fault(Cause::NumberRepeated));
            }
            let inside = |value: i32, end: i32| (0..=end).contains(&value);
            if !inside(chair.at.x, chart.size.x) || !inside(chair.at.y, chart.size.y) {
                faults.add(fault(Cause::SeatOutsideHall));
            }
        }
    }
    grid::arrange(&mut rows, (!chart.rows_in_order).then_some(chart.focus));
    rows
}

/// The sections of a block.
pub(crate) fn divide(
    chart: &Chart,
    number: u16,
    block: &Block,
    rows: &[BlockRow],
    faults: &mut Faults,
) -> Vec<Section> {
    let mut fail = |cause| {
        faults.add(Fault::new(cause).in_block(&block.name));
        Vec::new()
    };
    let section = |name: String, category: usize, places: Places| Section {
        name,
        block: number,
        category: category as u8,
        places,
    };
    if let Some(capacity) = block.capacity {
        let key = block.category.as_deref().unwrap_or_default();
        let category = chart.categories.iter().position(|category| category.key == key);
        return match category {
            _ if !rows.is_empty() => fail(Cause::RowsAndCapacity),
            None => fail(Cause::CategoryUnknown { key: key.to_owned() }),
            Some(_) if block.outline.len() < 3 => fail(Cause::OutlineMissing),
            Some(_) if capacity == 0 || u64::from(capacity) > PLACES_MAX => {
                fail(Cause::CapacityInvalid { max: PLACES_MAX })
            }
            Some(category) => {
                vec![section(block.name.clone(), category, Places::Standing { capacity })]
            }
        };
    }
    if block.category.is_some() {
        return fail(Cause::CategoryOnSeatedBlock);
    }
    if rows.is_empty() {
        return fail(Cause::BlockEmpty);
    }
    if let Some(label) = &block.best_row
        && best_row(block, rows).is_none()
    {
        return fail(Cause::BestRowUnknown { label: label.clone() });
    }
    let grids = (0..chart.categories.len()).filter_map(|category| {
        let (rows, seats_per_row) = grid::grid(rows, category as u8)?;
        Some((category, Places::Seated { rows, seats_per_row }))
    });
    let grids: Vec<_> = grids.collect();
    let is_only = grids.len() == 1;
    let named = grids.into_iter().map(|(category, places)| {
        let name = if is_only {
            block.name.clone()
        } else {
            format!("{} {}", block.name, chart.categories[category].key)
        };
        section(name, category, places)
    });
    named.collect()
}

fn best_row<'a>(block: &Block, rows: &'a [BlockRow]) -> Option<&'a BlockRow> {
    let label = block.best_row.as_ref()?;
    rows.iter().find(|row| row.label == *label)
}

pub(crate) fn hall_block(block: &Block, rows: &[BlockRow]) -> HallBlock {
    let outline = match block.outline.len() {
        0..3 => outline_of(rows),
        _ => block.outline.clone(),
    };
    HallBlock {
        name: block.name.clone(),
        floor: block.floor.clone(),
        entrance: block.entrance.clone(),
        best_row: best_row(block, rows).map(|row| (row.label.clone(), grid::middle(&row.chairs))),
        outline,
    }
}
