//! Drawings. A chair is any element with the attribute `data-seat`, which is its number. `data-row`, `data-block`,
//! `data-category` and `data-flags` stand beside it or in a group round it. Drawings without them are read by the names
//! that a drawing program gives to elements, or by the texts on the chairs (`names.rs`).
//!
//! A drawing has any scale, unless its root says `data-unit="cm"` as our own exports do.

mod attributes;
mod export;
mod matrix;
mod names;
mod parts;
mod shapes;

use std::rc::Rc;

pub(super) use self::export::export;
use self::parts::{Parts, read_parts};
use super::drawing::{Drawing, Frame, Positions};
use super::spacing;
use crate::{Cause, Fault, Faults};

pub(super) fn read(xml: &str) -> Result<Drawing, Faults> {
    let Parts {
        chairs,
        mut drawn,
        in_centimetres,
    } = read_parts(xml)?;
    let mut drawing = Drawing::default();
    if in_centimetres {
        drawing.positions = Positions::Centimetres;
    }
    if chairs.is_empty() {
        names::find_chairs(&mut drawn, &mut drawing)?;
    } else {
        for chair in chairs {
            drawing.add(chair)?;
        }
    }
    name_the_only_row(&mut drawing)?;
    drawing.shapes = shapes::beside_chairs(drawn, &drawing.chairs);
    Ok(drawing)
}

/// Chairs in one line need no row. Others without rows would all become one.
fn name_the_only_row(drawing: &mut Drawing) -> Result<(), Fault> {
    if drawing.chairs.iter().any(|chair| !chair.row.is_empty()) {
        return Ok(());
    }
    let frame = Frame::round(drawing.chairs.iter().map(|chair| chair.at));
    let is_one = spacing::usual(&drawing.chairs).is_none_or(|usual| frame.width().min(frame.height()) < usual / 2.0);
    if !is_one {
        return Err(Fault::new(Cause::NoRows));
    }
    let row: Rc<str> = "1".into();
    drawing.chairs.iter_mut().for_each(|chair| chair.row = row.clone());
    Ok(())
}
