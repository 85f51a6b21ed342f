//! Checks of a chart that need no positions of chairs.

use std::collections::BTreeSet;

use crate::chart::{Block, Chart, Mark, MarkKind, is_key};
use crate::letters::{is_of_names, is_visible};
use crate::limits::{BLOCKS_MAX, CATEGORIES_MAX, MARKS_MAX, NAME_CHARS_MAX};
use crate::size::check_size;
use crate::{Fault, Faults};

const OUTLINE_MAX: usize = 500;
/// Side of the drawing: 2 km.
const SIZE_MAX: i32 = 200_000;

/// Checks everything but the blocks.
pub(crate) fn check_frame(chart: &Chart) -> Result<(), Faults> {
    let fail = |detail: String| Err(Faults::from(Fault::new(detail)));
    if chart.usher_chart != 1 {
        return fail(format!(
            "usher_chart is {}, and this release reads 1",
            chart.usher_chart
        ));
    }
    if let Err(detail) = check_text(&chart.name) {
        return fail(format!("name: {detail}"));
    }
    let sides = [chart.size.x, chart.size.y];
    if !sides.iter().all(|side| (1..=SIZE_MAX).contains(side)) {
        return fail(format!("size: each side must be 1 to {SIZE_MAX} cm"));
    }
    for (what, count, max) in [
        ("categories", chart.categories.len(), CATEGORIES_MAX),
        ("blocks", chart.blocks.len(), BLOCKS_MAX),
    ] {
        if !(1..=max).contains(&count) {
            return fail(format!(
                "{what}: 1 to {max} are needed, and the chart has {count}"
            ));
        }
    }
    let mut keys = BTreeSet::new();
    for category in &chart.categories {
        if !is_key(&category.key) {
            return fail(format!(
                "category {:?}: the key needs 1 to 8 letters or digits",
                category.key
            ));
        }
        if !keys.insert(&category.key) {
            return fail(format!("two categories have the key {:?}", category.key));
        }
        if let Err(detail) = check_text(&category.name) {
            return fail(format!("category {:?}: {detail}", category.key));
        }
    }
    if chart.marks.len() > MARKS_MAX {
        return fail(format!("marks: at most {MARKS_MAX}"));
    }
    for (number, mark) in chart.marks.iter().enumerate() {
        if let Err(detail) = check_mark(mark) {
            return fail(format!("marks[{number}]: {detail}"));
        }
    }
    Ok(check_size(chart)?)
}

fn check_mark(mark: &Mark) -> Result<(), String> {
    mark.label.as_deref().map_or(Ok(()), check_text)?;
    let points = match mark.kind {
        MarkKind::Stage | MarkKind::Area => 3,
        MarkKind::Aisle => 2,
        MarkKind::Door | MarkKind::Text => 0,
    };
    match points {
        0 if mark.at.is_none() || mark.label.is_none() => Err("needs at and label".to_owned()),
        _ if mark.outline.len() < points || mark.outline.len() > OUTLINE_MAX => {
            Err(format!("outline needs {points} to {OUTLINE_MAX} points"))
        }
        _ => Ok(()),
    }
}

fn check_text(text: &str) -> Result<(), String> {
    let length = text.chars().count();
    match (1..=NAME_CHARS_MAX).contains(&length)
        && !text.chars().any(char::is_control)
        && is_visible(text)
    {
        true => Ok(()),
        false => Err(format!(
            "1 to {NAME_CHARS_MAX} printable characters are needed"
        )),
    }
}

/// Names of blocks become names of sections and parts of seat ids.
pub(crate) fn check_name(name: &str) -> Result<(), String> {
    check_text(name)?;
    match name.chars().all(is_of_names) && name.trim() == name {
        true => Ok(()),
        false => Err("a block's name consists of letters, digits, spaces, _, . and -".to_owned()),
    }
}

pub(crate) fn check_entrance(chart: &Chart, block: &Block, faults: &mut Faults) {
    let Some(entrance) = &block.entrance else {
        return;
    };
    let is_door =
        |mark: &Mark| mark.kind == MarkKind::Door && mark.label.as_ref() == Some(entrance);
    if !chart.marks.iter().any(is_door) {
        let detail = format!("the entrance {entrance:?} is not among the chart's doors");
        faults.add(Fault::new(detail).in_block(&block.name));
    }
}
