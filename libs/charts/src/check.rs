//! Checks of a chart that need no positions of chairs.

use std::collections::BTreeSet;

use crate::chart::{Block, Chart, Mark, MarkKind, is_key};
use crate::letters::{is_of_names, is_visible};
use crate::limits::{BLOCKS_MAX, CATEGORIES_MAX, MARKS_MAX, NAME_CHARS_MAX};
use crate::size::check_size;
use crate::{Cause, Counted, Fault, Faults};

const OUTLINE_MAX: usize = 500;
/// Side of the drawing: 2 km.
const SIZE_MAX: i32 = 200_000;

/// Checks everything but the blocks.
pub(crate) fn check_frame(chart: &Chart) -> Result<(), Faults> {
    let fail = |cause| Err(Faults::from(Fault::new(cause)));
    if chart.usher_chart != 1 {
        return fail(Cause::VersionUnknown {
            version: chart.usher_chart,
        });
    }
    if !is_name(&chart.name) {
        return fail(Cause::NameInvalid { max: NAME_CHARS_MAX });
    }
    let sides = [chart.size.x, chart.size.y];
    if !sides.iter().all(|side| (1..=SIZE_MAX).contains(side)) {
        return fail(Cause::SizeInvalid { max: SIZE_MAX });
    }
    for (what, count, max) in [
        (Counted::Categories, chart.categories.len(), CATEGORIES_MAX),
        (Counted::Blocks, chart.blocks.len(), BLOCKS_MAX),
    ] {
        if !(1..=max).contains(&count) {
            return fail(Cause::CountOutOfRange { what, count, max });
        }
    }
    let mut keys = BTreeSet::new();
    for category in &chart.categories {
        let key = || category.key.clone();
        if !is_key(&category.key) {
            return fail(Cause::CategoryKeyInvalid { key: key() });
        }
        if !keys.insert(&category.key) {
            return fail(Cause::CategoryKeyRepeated { key: key() });
        }
        if !is_name(&category.name) {
            return fail(Cause::CategoryNameInvalid {
                key: key(),
                max: NAME_CHARS_MAX,
            });
        }
    }
    if chart.marks.len() > MARKS_MAX {
        return fail(Cause::TooManyMarks { max: MARKS_MAX });
    }
    for (number, mark) in chart.marks.iter().enumerate() {
        check_mark(number, mark).map_err(Fault::new)?;
    }
    Ok(check_size(chart)?)
}

fn check_mark(number: usize, mark: &Mark) -> Result<(), Cause> {
    if !mark.label.as_deref().is_none_or(is_name) {
        return Err(Cause::MarkLabelInvalid {
            mark: number,
            max: NAME_CHARS_MAX,
        });
    }
    let points = match mark.kind {
        MarkKind::Stage | MarkKind::Area => 3,
        MarkKind::Aisle => 2,
        MarkKind::Door | MarkKind::Text => 0,
    };
    match points {
        0 if mark.at.is_none() || mark.label.is_none() => Err(Cause::MarkIncomplete { mark: number }),
        _ if mark.outline.len() < points || mark.outline.len() > OUTLINE_MAX => Err(Cause::MarkOutlineInvalid {
            mark: number,
            min: points,
            max: OUTLINE_MAX,
        }),
        _ => Ok(()),
    }
}

fn is_name(text: &str) -> bool {
    (1..=NAME_CHARS_MAX).contains(&text.chars().count()) && !text.chars().any(char::is_control) && is_visible(text)
}

/// Names of blocks become names of sections and parts of seat ids.
pub(crate) fn check_name(name: &str) -> Result<(), Cause> {
    if !is_name(name) {
        return Err(Cause::BlockNameInvalid { max: NAME_CHARS_MAX });
    }
    if name.chars().all(is_of_names) && name.trim() == name {
        Ok(())
    } else {
        Err(Cause::BlockNameCharacters)
    }
}

pub(crate) fn check_entrance(chart: &Chart, block: &Block, faults: &mut Faults) {
    let Some(entrance) = &block.entrance else {
        return;
    };
    let is_door = |mark: &Mark| mark.kind == MarkKind::Door && mark.label.as_ref() == Some(entrance);
    if !chart.marks.iter().any(is_door) {
        let cause = Cause::EntranceUnknown {
            entrance: entrance.clone(),
        };
        faults.add(Fault::new(cause).in_block(&block.name));
    }
}
