//! Checks how large a chart is, before any of its chairs is calculated.

use crate::chart::{Block, Chart, Mark, MarkKind, Row};
use crate::limits::{
    CHAIRS_MAX, COORDINATE_MAX, CORNERS_MAX, ROWS_MAX, STAGE_CORNERS_MAX, at_most, check_length,
    is_near,
};
use crate::{Fault, row};

pub(crate) fn check_size(chart: &Chart) -> Result<(), Fault> {
    let rows = || chart.blocks.iter().flat_map(|block| &block.rows);
    at_most("rows", rows().count(), ROWS_MAX)?;
    at_most("chairs", rows().map(chairs).sum(), CHAIRS_MAX)?;

    let corners = |mark: &Mark| mark.outline.len();
    let stages = chart
        .marks
        .iter()
        .filter(|mark| mark.kind == MarkKind::Stage);
    at_most(
        "corners of stages",
        stages.map(corners).sum(),
        STAGE_CORNERS_MAX,
    )?;
    let of_blocks: usize = chart.blocks.iter().map(|block| block.outline.len()).sum();
    let of_marks: usize = chart.marks.iter().map(corners).sum();
    at_most("corners of outlines", of_blocks + of_marks, CORNERS_MAX)?;

    if !is_near(&chart.focus) {
        return Err(far("the focus"));
    }
    for mark in &chart.marks {
        if !mark.outline.iter().chain(&mark.at).all(is_near) {
            return Err(far("a point of a mark"));
        }
    }
    chart.blocks.iter().try_for_each(check_block)
}

fn check_block(block: &Block) -> Result<(), Fault> {
    let here = |fault: Fault| fault.in_block(&block.name);
    if !block.outline.iter().all(is_near) {
        return Err(here(far("a corner")));
    }
    let floor = block.floor.as_deref().unwrap_or_default();
    check_length("the floor's name", floor).map_err(here)
}

fn far(what: &str) -> Fault {
    Fault::new(format!(
        "{what} is more than {COORDINATE_MAX} cm from the drawing's corner"
    ))
}

/// How many chairs a row will have. A row with an invalid count gets none.
fn chairs(row: &Row) -> usize {
    let counted = row.count.filter(|count| *count <= row::ROW_CHAIRS_MAX);
    row.at.len() + counted.unwrap_or(0) as usize
}
