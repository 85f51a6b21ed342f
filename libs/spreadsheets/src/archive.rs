//! Check of a workbook's archive before calamine reads it.
//!
//! calamine keeps all shared strings and styles in memory, copies a font and a number format into every cell format that names it,
//! and a path into every sheet. This module streams through the parts and counts what those copies would take.

use std::io::{self, BufRead, BufReader, Cursor, Read};

use quick_xml::events::Event;

use crate::ReadError;
use crate::limits::{CELLS_MAX, at_most, expanded_max};

const PARTS_MAX: usize = 5_000;
const SHEETS_MAX: usize = 1_000;
/// Excel allows 65,490 cell formats.
const STYLES_MAX: usize = 200_000;
/// Bytes of all copies of the longest font, fill, border, number format or path.
const COPIED_BYTES_MAX: usize = 64 << 20;

/// Elements that calamine copies: the first four into cell formats, the last into sheets.
const COPIED: [&[u8]; 5] = [b"font", b"fill", b"border", b"numFmt", b"Relationship"];

#[derive(Default)]
struct Counts {
    strings: usize,
    sheets: usize,
    /// Cell formats and their parts.
    styles: usize,
    /// Bytes of the longest element of each kind in [`COPIED`].
    longest: [usize; COPIED.len()],
}

/// # Errors
/// The file is no archive, or expands to much more than a list.
pub(crate) fn check(file: &[u8]) -> Result<(), ReadError> {
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).map_err(damaged)?;
    at_most("parts", archive.len(), PARTS_MAX)?;
    let max = expanded_max(file);
    // Unpacking alone is much faster than parsing, so it comes first.
    let mut unpacked = 0;
    for part in 0..archive.len() {
        let part = archive.by_index(part).map_err(damaged)?;
        let mut part = part.take((max - unpacked) as u64 + 1);
        unpacked += io::copy(&mut part, &mut io::sink()).map_err(damaged)? as usize;
        at_most("bytes after unpacking", unpacked, max)?;
    }
    let mut counts = Counts::default();
    for part in 0..archive.len() {
        counts.add(BufReader::new(archive.by_index(part).map_err(damaged)?));
    }
    let [style_parts @ .., path] = counts.longest;
    let copied = counts.styles.saturating_mul(style_parts.iter().sum());
    let copied = copied.saturating_add(counts.sheets.saturating_mul(path));
    at_most("texts", counts.strings, CELLS_MAX)?;
    at_most("sheets", counts.sheets, SHEETS_MAX)?;
    at_most("styles", counts.styles, STYLES_MAX)?;
    at_most("bytes of styles and paths", copied, COPIED_BYTES_MAX)
}

pub(crate) fn damaged(error: impl std::fmt::Display) -> ReadError {
    ReadError::WorkbookInvalid {
        error: error.to_string(),
    }
}

impl Counts {
    /// Counts the elements of a part up to its first syntax error, at which calamine stops as well. Pictures are no XML.
    fn add(&mut self, part: impl BufRead) {
        let mut reader = quick_xml::Reader::from_reader(part);
        let config = reader.config_mut();
        config.check_end_names = false;
        config.allow_unmatched_ends = true;
        config.expand_empty_elements = true;
        let kind_of = |name: &[u8]| COPIED.iter().position(|copied| *copied == name);
        let mut opened_at = [None; COPIED.len()];
        let mut buffer = Vec::new();
        loop {
            buffer.clear();
            let at = reader.buffer_position() as usize;
            match reader.read_event_into(&mut buffer) {
                Ok(Event::Start(element)) => match element.local_name().as_ref() {
                    b"c" | b"v" | b"t" | b"row" => {}
                    b"si" => self.strings += 1,
                    b"sheet" => self.sheets += 1,
                    b"xf" => self.styles += 1,
                    name => {
                        if let Some(kind) = kind_of(name) {
                            self.styles += usize::from(name != b"Relationship");
                            opened_at[kind].get_or_insert(at);
                            // The element may never be closed.
                            self.longest[kind] = self.longest[kind].max(element.len());
                        }
                    }
                },
                Ok(Event::End(element)) => {
                    if let Some(kind) = kind_of(element.local_name().as_ref()) {
                        let bytes = opened_at[kind].take().map_or(0, |opened| at - opened);
                        self.longest[kind] = self.longest[kind].max(bytes);
                    }
                }
                Ok(Event::Eof) | Err(_) => return,
                Ok(_) => {}
            }
        }
    }
}
