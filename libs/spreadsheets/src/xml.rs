//! XML reader with bounded memory. quick-xml buffers each text and tag as a whole, and keeps the names of all open
//! elements.

use std::borrow::Cow;
use std::io::{BufReader, Read, Take};

use quick_xml::XmlVersion;
use quick_xml::events::{BytesStart, Event};

use crate::ReadError;
use crate::error::damaged;
use crate::limits::ITEM_BYTES_MAX;

const DEPTH_MAX: usize = 200;
const NAME_BYTES_MAX: usize = 200;

/// A text or tag of more than [`ITEM_BYTES_MAX`] is refused.
pub struct Xml<R> {
    reader: quick_xml::Reader<Take<BufReader<R>>>,
    buffer: Vec<u8>,
    depth: usize,
}

/// An event with its place in the document.
pub struct Item<'a> {
    /// An empty element is a start and an end.
    pub event: Event<'a>,
    /// Number of the elements around it. A start and its end have the same.
    pub depth: usize,
    /// Bytes of the document up to the event's end.
    pub end: usize,
}

impl<R: Read> Xml<R> {
    pub fn new(part: R) -> Self {
        let mut reader = quick_xml::Reader::from_reader(BufReader::new(part).take(0));
        reader.config_mut().expand_empty_elements = true;
        Self {
            reader,
            buffer: Vec::new(),
            depth: 0,
        }
    }

    /// `None` at the end of the document.
    ///
    /// # Errors
    /// The document is malformed, or exceeds a limit.
    pub fn read(&mut self) -> Result<Option<Item<'_>>, ReadError> {
        self.buffer.clear();
        self.reader.get_mut().set_limit(ITEM_BYTES_MAX as u64);
        let event = self.reader.read_event_into(&mut self.buffer);
        if self.reader.get_ref().limit() == 0 {
            return Err(too_long());
        }
        let (event, mut depth) = (event.map_err(damaged)?, self.depth);
        match &event {
            Event::Start(tag) if depth == DEPTH_MAX || tag.name().0.len() > NAME_BYTES_MAX => {
                return Err(damaged("its elements are nested too deeply"));
            }
            Event::Start(_) => self.depth += 1,
            Event::End(_) => {
                depth = depth.saturating_sub(1);
                self.depth = depth;
            }
            Event::Eof if depth > 0 => return Err(damaged("a part is incomplete")),
            Event::Eof => return Ok(None),
            _ => {}
        }
        let end = self.reader.buffer_position() as usize;
        Ok(Some(Item { event, depth, end }))
    }
}

pub(crate) fn too_long() -> ReadError {
    ReadError::FileTooLarge {
        what: "bytes in one cell".to_owned(),
        max: ITEM_BYTES_MAX,
    }
}

/// The values of the attributes with these local names; empty for those that are absent.
pub(crate) fn attributes<'a, const N: usize>(
    tag: &'a BytesStart<'_>,
    names: [&str; N],
) -> Result<[Cow<'a, str>; N], ReadError> {
    let mut values = [const { Cow::Borrowed("") }; N];
    // The check for duplicates takes quadratic time.
    for attribute in tag.attributes().with_checks(false) {
        let attribute = attribute.map_err(damaged)?;
        let name = attribute.key.local_name();
        if let Some(at) = names.iter().position(|it| *it == name.as_ref()) {
            let value = attribute.normalized_value(XmlVersion::Implicit1_0);
            values[at] = value.map_err(damaged)?;
        }
    }
    Ok(values)
}
