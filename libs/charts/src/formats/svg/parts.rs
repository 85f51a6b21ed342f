//! The elements of a drawing: chairs with attributes, and everything else that is visible.

use std::collections::HashSet;
use std::rc::Rc;

use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

use super::attributes;
use super::matrix::Matrix;
use super::names::{area_name, is_invented};
use super::shapes::{corners, placed};
use crate::chart::SeatNote;
use crate::formats::drawing::{Frame, Placed};
use crate::formats::labels::{clean, label};
use crate::formats::rows::features;
use crate::limits::{at_most, check_length};
use crate::{Cause, Counted, Fault, Faults, TextField};

/// The block of chairs that have none.
pub(super) const DEFAULT_BLOCK: &str = "Seats";
/// Elements inside each other.
const DEPTH_MAX: usize = 500;
/// Bytes of a text on the drawing.
const TEXT_BYTES_MAX: usize = 200;
/// Visible elements.
const PARTS_MAX: usize = 1_000_000;

/// A visible element that is no chair, or not known to be one.
#[derive(Clone, Debug)]
pub(super) struct Part {
    /// Its name, or that of a group round it.
    pub name: Rc<str>,
    /// Name of the part of the hall, if a group has one.
    pub area: Rc<str>,
    /// Number of the group round it.
    pub group: usize,
    /// What it says, if it is a text.
    pub text: String,
    /// One for a text.
    pub corners: Vec<(f64, f64)>,
}

pub(super) struct Parts {
    pub chairs: Vec<Placed>,
    pub drawn: Vec<Part>,
    pub in_centimetres: bool,
}

/// What an element passes on to those inside.
#[derive(Clone)]
pub(super) struct Context {
    matrix: Matrix,
    pub block: Rc<str>,
    pub row: Rc<str>,
    category: Rc<str>,
    flags: Rc<str>,
    name: Rc<str>,
    area: Rc<str>,
    group: usize,
    /// Not drawn: hidden layers, and what is only defined for use elsewhere.
    is_hidden: bool,
    is_text: bool,
    is_title: bool,
    is_group: bool,
}

/// A chair that consists of several shapes.
struct Open {
    chair: usize,
    depth: usize,
    frame: Option<Frame>,
}

#[derive(Default)]
struct Drawn {
    chairs: Vec<Placed>,
    /// The part of the hall of each chair, by the groups.
    areas: Vec<Rc<str>>,
    parts: Vec<Part>,
    open: Option<Open>,
    groups: usize,
    in_centimetres: bool,
    /// The first chair without a row, and its line.
    rowless: Option<Fault>,
}

fn invalid(error: impl ToString) -> Fault {
    Fault::new(Cause::SvgInvalid {
        error: error.to_string(),
    })
}

pub(super) fn read_parts(xml: &str) -> Result<Parts, Faults> {
    let mut reader = Reader::from_str(xml);
    let nothing: Rc<str> = "".into();
    let mut contexts = vec![Context {
        matrix: Matrix::NONE,
        block: DEFAULT_BLOCK.into(),
        row: nothing.clone(),
        category: nothing.clone(),
        flags: nothing.clone(),
        area: nothing.clone(),
        name: nothing,
        group: 0,
        is_hidden: false,
        is_text: false,
        is_title: false,
        is_group: true,
    }];
    let mut drawn = Drawn::default();
    loop {
        let at = reader.buffer_position() as usize;
        let line = || xml.as_bytes()[..at].iter().filter(|byte| **byte == b'\n').count() as u64 + 1;
        let outer = contexts.last().ok_or_else(|| Fault::new(Cause::SvgClosedTwice))?;
        match reader.read_event().map_err(invalid)? {
            Event::Start(element) => {
                let context = drawn.enter(&element, outer, contexts.len(), &line)?;
                contexts.push(context);
                if contexts.len() > DEPTH_MAX {
                    return Err(Fault::new(Cause::SvgTooDeep { max: DEPTH_MAX }).into());
                }
            }
            Event::Empty(element) => {
                drawn.enter(&element, outer, contexts.len(), &line)?;
                drawn.leave(contexts.len())?;
            }
            Event::Text(text) => say(&text, &mut contexts, &mut drawn),
            Event::GeneralRef(reference) => {
                let letter = reference.resolve_char_ref().map_err(invalid)?;
                let named = quick_xml::escape::resolve_predefined_entity(&reference);
                let text = letter.map(String::from).or(named.map(str::to_owned));
                say(&text.unwrap_or_default(), &mut contexts, &mut drawn);
            }
            Event::End(_) => {
                contexts.pop();
                drawn.leave(contexts.len())?;
            }
            Event::Eof => break,
            _ => {}
        }
    }
    if let Some(fault) = drawn
        .rowless
        .filter(|_| drawn.chairs.iter().any(|chair| !chair.row.is_empty()))
    {
        return Err(fault.into());
    }
    divide_by_groups(&mut drawn.chairs, &drawn.areas);
    Ok(Parts {
        chairs: drawn.chairs,
        drawn: drawn.parts,
        in_centimetres: drawn.in_centimetres,
    })
}

/// Gives chairs the blocks that groups round them name, if their rows and numbers alone are not unique.
pub(super) fn divide_by_groups(chairs: &mut [Placed], areas: &[Rc<str>]) {
    let are_unique = |chairs: &[Placed]| {
        let mut known = HashSet::with_capacity(chairs.len());
        chairs
            .iter()
            .all(|chair| known.insert((chair.block.clone(), chair.row.clone(), chair.number.clone())))
    };
    if are_unique(chairs) {
        return;
    }
    let mut divided = chairs.to_vec();
    for (chair, area) in divided
        .iter_mut()
        .zip(areas)
        .filter(|(chair, area)| &*chair.block == DEFAULT_BLOCK && !area.is_empty())
    {
        chair.block = area.clone();
    }
    if are_unique(&divided) {
        chairs.clone_from_slice(&divided);
    }
}

pub(super) fn attribute(element: &BytesStart<'_>, name: &str) -> Result<Option<String>, Fault> {
    let found = element.try_get_attribute(name);
    let found = found.map_err(invalid)?;
    let Some(found) = found else { return Ok(None) };
    let text = quick_xml::escape::unescape(&found.value).map(|text| text.trim().to_owned());
    text.map(Some).map_err(invalid)
}

/// Whether an element and all inside are not drawn.
fn is_hidden(element: &BytesStart<'_>) -> Result<bool, Fault> {
    if matches!(
        element.local_name().as_ref(),
        "defs" | "symbol" | "clipPath" | "mask" | "marker" | "pattern" | "metadata" | "style" | "script"
    ) {
        return Ok(true);
    }
    let style = attribute(element, "style")?.unwrap_or_default().replace(' ', "");
    Ok(style.contains("display:none") || attribute(element, "display")?.as_deref() == Some("none"))
}

impl Drawn {
    /// Reads an element: the context of those inside, and perhaps a chair.
    fn enter(
        &mut self,
        element: &BytesStart<'_>,
        outer: &Context,
        depth: usize,
        line: &impl Fn() -> u64,
    ) -> Result<Context, Fault> {
        let mut context = outer.clone();
        let tag = element.local_name();
        self.in_centimetres |= attribute(element, "data-unit")?.as_deref() == Some("cm");
        context.is_hidden |= is_hidden(element)?;
        context.is_title = tag.as_ref() == "title";
        context.is_group = matches!(tag.as_ref(), "g" | "svg" | "a" | "switch");
        if context.is_hidden || context.is_title || tag.as_ref() == "desc" {
            context.is_text = false;
            return Ok(context);
        }
        if let Some(transform) = attribute(element, "transform")? {
            let matrix = Matrix::parse(&transform);
            let unknown = || Fault::new(Cause::TransformUnsupported { transform }).on_line(line());
            context.matrix = outer.matrix.after(matrix.ok_or_else(unknown)?);
        }
        for (name, field, value) in [
            ("data-block", TextField::DataBlock, &mut context.block),
            ("data-row", TextField::DataRow, &mut context.row),
            ("data-category", TextField::DataCategory, &mut context.category),
            ("data-flags", TextField::DataFlags, &mut context.flags),
        ] {
            if let Some(given) = attribute(element, name)? {
                check_length(field, &given)?;
                *value = if name == "data-row" {
                    label(&given)
                } else {
                    clean(&given)
                }
                .into();
            }
        }
        let corners = || corners(element).map_err(|fault| fault.on_line(line()));
        let number = match attribute(element, "data-seat")? {
            Some(number) => Some(number),
            None => attributes::seat(element, &mut context)?,
        };
        if let Some(number) = number {
            return self.chair(&number, placed(corners()?, context.matrix), context, outer, depth, line);
        }
        for name in ["id", "data-name", "inkscape:label"] {
            if let Some(given) = attribute(element, name)?.filter(|name| !name.is_empty() && !is_invented(name)) {
                if let Some(area) = area_name(&given).filter(|_| context.is_group) {
                    context.area = area.into();
                }
                context.name = given.into();
            }
        }
        if context.is_group {
            self.groups += 1;
            context.group = self.groups;
            return Ok(context);
        }
        let is_line_of_text = tag.as_ref() == "tspan" && outer.is_text;
        context.is_text |= tag.as_ref() == "text";
        let corners = placed(corners()?, context.matrix);
        if let Some(open) = &mut self.open {
            if !context.is_text && !corners.is_empty() {
                let known = open
                    .frame
                    .map(|frame| [(frame.left, frame.top), (frame.right, frame.bottom)]);
                open.frame = Some(Frame::round(corners.into_iter().chain(known.into_iter().flatten())));
            }
            return Ok(context);
        }
        match self.parts.last_mut().filter(|_| is_line_of_text) {
            Some(text) if text.corners.is_empty() => text.corners = corners,
            Some(_) => {}
            None if context.is_text || !corners.is_empty() => {
                at_most(Counted::Shapes, self.parts.len() + 1, PARTS_MAX)?;
                self.parts.push(Part {
                    name: context.name.clone(),
                    area: context.area.clone(),
                    group: context.group,
                    text: String::new(),
                    corners,
                });
            }
            None => {}
        }
        Ok(context)
    }

    fn chair(
        &mut self,
        number: &str,
        corners: Vec<(f64, f64)>,
        context: Context,
        outer: &Context,
        depth: usize,
        line: &impl Fn() -> u64,
    ) -> Result<Context, Fault> {
        let number = label(number).into_owned();
        let here = |fault: Fault| fault.in_block(&context.block).in_row(&context.row).at_seat(&number);
        let is_moved = context.matrix.0 != outer.matrix.0;
        let at = if !corners.is_empty() {
            Frame::round(corners.into_iter()).middle()
        } else if is_moved {
            // A group has the place of what is inside, or else the one to which it was moved.
            context.matrix.apply((0.0, 0.0))
        } else {
            (f64::NAN, f64::NAN)
        };
        if context.row.is_empty() && self.rowless.is_none() {
            self.rowless = Some(here(Fault::new(Cause::DataRowMissing).on_line(line())));
        }
        let flags = features(&context.flags).map_err(here)?;
        let chair = Placed {
            at,
            note: (!flags.is_empty()).then(|| {
                let note = SeatNote {
                    flags,
                    ..SeatNote::default()
                };
                note.into()
            }),

            block: context.block.clone(),
            row: context.row.clone(),
            category: context.category.clone(),
            number: number.clone(),
        };
        at_most(Counted::Seats, self.chairs.len() + 1, crate::CHAIRS_MAX)?;
        self.chairs.push(chair);
        self.areas.push(context.area.clone());
        if self.open.is_none() {
            self.open = Some(Open {
                chair: self.chairs.len() - 1,
                depth,
                frame: None,
            });
        }
        Ok(context)
    }

    /// Ends an element at this depth.
    fn leave(&mut self, depth: usize) -> Result<(), Fault> {
        let Some(open) = self.open.take_if(|open| open.depth == depth) else {
            return Ok(());
        };
        let chair = &mut self.chairs[open.chair];
        if let Some(frame) = open.frame {
            chair.at = frame.middle();
        }
        if !chair.at.0.is_finite() {
            let fault = Fault::new(Cause::ShapeUnsupported);
            return Err(fault.in_block(&chair.block).in_row(&chair.row).at_seat(&chair.number));
        }
        Ok(())
    }
}

/// Adds a text to the element that is being read. A title is what a browser shows beside the pointer: the name of a
/// chair, often.
fn say(text: &str, contexts: &mut [Context], drawn: &mut Drawn) {
    let Some(context) = contexts
        .last()
        .filter(|context| !context.is_hidden && drawn.open.is_none())
    else {
        return;
    };
    if context.is_text {
        if let Some(part) = drawn.parts.last_mut().filter(|part| part.text.len() < TEXT_BYTES_MAX) {
            part.text.push_str(text);
        }
        return;
    }
    // The title of the whole drawing names no part of it.
    let is_title = context.is_title && contexts.len() > 3 && !text.trim().is_empty();
    let parent = contexts.len().saturating_sub(2);
    match contexts.get_mut(parent).filter(|_| is_title) {
        Some(parent) if parent.is_group => parent.name = text.trim().into(),
        Some(_) => {
            if let Some(part) = drawn.parts.last_mut() {
                part.name = text.trim().into();
            }
        }
        None => {}
    }
}
