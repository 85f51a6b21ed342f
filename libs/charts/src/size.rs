//! Checks how large a chart is, before any of its chairs is calculated.

use crate::chart::{Block, Chart, Mark, MarkKind, Row};
use crate::limits::{
    CHAIRS_MAX, COORDINATE_MAX, CORNERS_MAX, ROWS_MAX, STAGE_CORNERS_MAX, at_most, check_length, is_near,
};
use crate::{Cause, Counted, Fault, PointKind, TextField, row};

pub(crate) fn check_size(chart: &Chart) -> Result<(), Fault> {
    let rows = || chart.blocks.iter().flat_map(|block| &block.rows);
    at_most(Counted::Rows, rows().count(), ROWS_MAX)?;
    at_most(Counted::Seats, rows().map(chairs).sum(), CHAIRS_MAX)?;

    let corners = |mark: &Mark| mark.outline.len();
    let stages = chart.marks.iter().filter(|mark| mark.kind == MarkKind::Stage);
    at_most(Counted::StageCorners, stages.map(corners).sum(), STAGE_CORNERS_MAX)?;
    let of_blocks: usize = chart.blocks.iter().map(|block| block.outline.len()).sum();
    let of_marks: usize = chart.marks.iter().map(corners).sum();
    at_most(Counted::OutlineCorners, of_blocks + of_marks, CORNERS_MAX)?;

    if !is_near(&chart.focus) {
        return Err(far(PointKind::Focus));
    }
    for mark in &chart.marks {
        if !mark.outline.iter().chain(&mark.at).all(is_near) {
            return Err(far(PointKind::Mark));
        }
    }
    chart.blocks.iter().try_for_each(check_block)
}

fn check_block(block: &Block) -> Result<(), Fault> {
    let here = |fault: Fault| fault.in_block(&block.name);
    if !block.outline.iter().all(is_near) {
        return Err(here(far(PointKind::BlockCorner)));
    }
    let floor = block.floor.as_deref().unwrap_or_default();
    check_length(TextField::FloorName, floor).map_err(here)
}

fn far(what: PointKind) -> Fault {
    Fault::new(Cause::PointTooFar {
        what,
        max: COORDINATE_MAX,
    })
}

/// How many chairs a row will have. A row with an invalid count gets none.
fn chairs(row: &Row) -> usize {
    let counted = row.count.filter(|count| *count <= row::ROW_CHAIRS_MAX);
    row.at.len() + counted.unwrap_or(0) as usize
}
