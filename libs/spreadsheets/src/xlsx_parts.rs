//! Count of the memory that calamine will take for the parts of an XLSX file.
//!
//! calamine keeps all shared strings, styles and defined names, copies a font and a number format into every cell
//! format that names it and a path into every sheet, and buffers each cell as a whole. It may read only the parts that
//! were counted to their end.

use std::collections::BTreeMap;
use std::io::Read;

use quick_xml::events::Event;

use crate::ReadError;
use crate::archive::Archive;
use crate::error::damaged;
use crate::grid::Book;
use crate::limits::{ITEM_BYTES_MAX, at_most};
use crate::xml::{Xml, too_long};

const SHEETS_MAX: usize = 1_000;
/// Enough for Excel's 65,490 cell formats.
const STYLE_BYTES_MAX: usize = 80 << 20;
/// A `String` in a growing list, and the allocator's share of its text.
const STRING_BYTES: usize = 56;

/// Elements that calamine copies: the first four into cell formats, the last into sheets.
const COPIED: [&str; 5] = ["font", "fill", "border", "numFmt", "Relationship"];

/// The parts that calamine must not read, by the offset of their data, with the reason. Pictures are among them.
pub(crate) type Unreadable = BTreeMap<u64, ReadError>;

#[derive(Default)]
struct Counts {
    /// Bytes of shared strings, defined names and relationships.
    kept: usize,
    sheets: usize,
    merged: usize,
    /// Cell formats and their parts.
    styles: usize,
    /// Bytes of the longest element of each kind in [`COPIED`].
    longest: [usize; COPIED.len()],
}

/// Reserves calamine's memory in `book`. Also returns whether any cells are merged.
pub(crate) fn count(mut archive: Archive<'_>, book: &mut Book) -> Result<(Unreadable, bool), ReadError> {
    let (mut counts, mut unreadable) = (Counts::default(), Unreadable::new());
    for part in 0..archive.len() {
        let part = archive.by_index(part).map_err(damaged)?;
        // The data of an empty part starts where the next part does.
        if part.compressed_size() == 0 {
            continue;
        }
        let start = part.data_start();
        let start = start.ok_or_else(|| damaged("a part has no data"))?;
        // These have one entry per hyperlink.
        let counted = if part.name_raw().starts_with(b"xl/worksheets/_rels/") {
            Err(damaged("a part has the name of another"))
        } else {
            counts.add(part)
        };
        unreadable.extend(counted.err().map(|error| (start, error)));
    }
    at_most("sheets", counts.sheets, SHEETS_MAX)?;
    let [style_parts @ .., path] = counts.longest;
    let style = size_of::<calamine::Style>() + style_parts.iter().sum::<usize>();
    let copied = counts.styles.saturating_mul(style) + counts.sheets * path;
    at_most("bytes of styles and paths", copied, STYLE_BYTES_MAX)?;
    let ranges = 2 * counts.merged * size_of::<calamine::Dimensions>();
    book.reserve(copied + counts.kept + ranges)?;
    Ok((unreadable, counts.merged > 0))
}

impl Counts {
    fn add(&mut self, part: impl Read) -> Result<(), ReadError> {
        let mut xml = Xml::new(part);
        // The start of each open element, and the depth of the outermost one that calamine reads as a whole.
        let (mut starts, mut whole, mut at) = (Vec::new(), None, 0);
        let (mut text_at_start, mut text) = (0, 0);
        while let Some(item) = xml.read()? {
            let bytes = item.end - at;
            match &item.event {
                Event::Start(tag) => {
                    starts.push(at);
                    let is_whole = self.start(tag.local_name().as_ref());
                    if is_whole && whole.is_none() {
                        (whole, text_at_start) = (Some(item.depth), text);
                    }
                }
                Event::End(tag) => {
                    let length = item.end - starts.pop().unwrap_or(0);
                    self.end(tag.local_name().as_ref(), length, text - text_at_start);
                    whole.take_if(|depth| *depth == item.depth);
                }
                _ => text += bytes,
            }
            at = item.end;
            if whole.is_some_and(|depth| at - starts[depth] > ITEM_BYTES_MAX) {
                return Err(too_long());
            }
        }
        Ok(())
    }

    /// Returns whether calamine reads the element as a whole.
    fn start(&mut self, name: &str) -> bool {
        match name {
            "c" | "si" | "definedName" | "Relationship" => {}
            "sheet" => self.sheets += 1,
            "mergeCell" => self.merged += 1,
            _ if name == "xf" || COPIED.contains(&name) => self.styles += 1,
            _ => return false,
        }
        true
    }

    /// `text` is the part of the element's `length` that is no markup.
    fn end(&mut self, name: &str, length: usize, text: usize) {
        match name {
            "si" => self.kept += STRING_BYTES + text,
            "definedName" | "Relationship" | "sheet" => self.kept += 3 * STRING_BYTES + length,
            _ => {}
        }
        if let Some(kind) = COPIED.iter().position(|copied| *copied == name) {
            self.longest[kind] = self.longest[kind].max(length);
        }
    }
}
