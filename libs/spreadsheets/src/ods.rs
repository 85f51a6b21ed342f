//! Streaming reader of OpenDocument spreadsheets (ADR 0114). Repeated cells and rows are counted one by one, and empty
//! ones skipped.

use std::collections::BTreeSet;
use std::io::Read;

use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesStart, Event};

use crate::archive::Archive;
use crate::error::damaged;
use crate::grid::{Book, Content};
use crate::limits::{COLUMNS_MAX, ITEM_BYTES_MAX, LINES_MAX, at_most};
use crate::sheet::{Conversion, kept};
use crate::xml::{Xml, attributes, too_long};
use crate::{ReadError, Sheet};

/// The part with the sheets.
pub(crate) const CONTENT: &str = "content.xml";
/// Memory of an entry in a set, beside its text.
const ENTRY_BYTES: usize = 64;

/// Names of the styles that matter.
#[derive(Default)]
struct Styles {
    /// The style whose properties are being read.
    open: String,
    struck: BTreeSet<String>,
    hidden: BTreeSet<String>,
}

/// The sheet that is being read.
#[derive(Default)]
struct Table {
    sheet: Sheet,
    /// Whether each column's default style is struck through.
    struck_columns: Vec<bool>,
    line: u32,
    column: u32,
    /// Number of the lines that the present row stands for.
    lines: u32,
    is_row_struck: bool,
}

/// Adds the sheets of `archive` to `book`. The styles that a user has named are in a part of their own.
pub(crate) fn read(mut archive: Archive<'_>, book: &mut Book) -> Result<(), ReadError> {
    let mut styles = Styles::default();
    for name in ["styles.xml", CONTENT] {
        if let Some(part) = archive.index_for_name(name) {
            read_part(archive.by_index(part).map_err(damaged)?, &mut styles, book)?;
        }
    }
    Ok(())
}

fn read_part(part: impl Read, styles: &mut Styles, book: &mut Book) -> Result<(), ReadError> {
    let mut xml = Xml::new(part);
    let mut table = Table::default();
    let mut is_spreadsheet = false;
    // A table at another depth is the cache of a link, or part of a chart.
    let mut table_depth = None;
    while let Some(item) = xml.read()? {
        let (depth, is_table) = (item.depth, Some(item.depth) == table_depth);
        match item.event {
            Event::Start(tag) => match tag.local_name().as_ref() {
                "spreadsheet" => (is_spreadsheet, table_depth) = (true, Some(depth + 1)),
                _ if !is_spreadsheet => styles.add(&tag, book)?,
                "table" if is_table => table = Table::start(&tag, styles)?,
                "table" => skip(&mut xml, depth)?,
                "table-column" => table.add_columns(&tag, styles)?,
                "table-row" => table.start_row(&tag, styles)?,
                "table-cell" | "covered-table-cell" => {
                    let tag = tag.into_owned();
                    let text = cell_text(&mut xml, depth)?;
                    table.add_cells(&tag, &text, styles, book)?;
                }
                _ => {}
            },
            Event::End(tag) if is_table && tag.local_name().as_ref() == "table" => {
                book.finish(std::mem::take(&mut table).sheet)?;
                if book.is_full() {
                    break;
                }
            }
            _ => {}
        }
    }
    Ok(())
}

/// Reads to the end of the element that has begun at `depth`.
fn skip(xml: &mut Xml<impl Read>, depth: usize) -> Result<(), ReadError> {
    while xml.read()?.is_some_and(|item| item.depth > depth) {}
    Ok(())
}

/// The paragraphs of the cell that has begun at `depth`, without its comments and drawings.
fn cell_text(xml: &mut Xml<impl Read>, depth: usize) -> Result<String, ReadError> {
    let mut text = String::new();
    while let Some(item) = xml.read()?.filter(|item| item.depth > depth) {
        let is_child = item.depth == depth + 1;
        match item.event {
            Event::Start(tag) => match tag.local_name().as_ref() {
                "p" | "h" | "line-break" => text.push('\n'),
                _ if is_child => skip(xml, depth + 1)?,
                "s" | "tab" => text.push(' '),
                _ => {}
            },
            _ if is_child => {}
            Event::Text(part) => text += &part,
            Event::CData(part) => text += &part,
            Event::GeneralRef(entity) => match entity.resolve_char_ref().map_err(damaged)? {
                Some(letter) => text.push(letter),
                None => {
                    text += resolve_xml_entity(&entity).ok_or_else(|| damaged("unknown entity"))?;
                }
            },
            _ => {}
        }
        if text.len() > ITEM_BYTES_MAX {
            return Err(too_long());
        }
    }
    Ok(text)
}

fn repetitions(attribute: &str) -> Result<u32, ReadError> {
    match attribute {
        "" => Ok(1),
        count => count.parse().map_err(damaged),
    }
}

impl Styles {
    fn add(&mut self, tag: &BytesStart<'_>, book: &mut Book) -> Result<(), ReadError> {
        let names = ["name", "text-line-through-style", "display", "parent-style-name"];
        let [name, line, display, parent] = attributes(tag, names)?;
        let set = match tag.local_name().as_ref() {
            "style" => {
                self.open = name.into_owned();
                if !self.struck.contains(&*parent) {
                    return Ok(());
                }
                &mut self.struck
            }
            "text-properties" if line == "none" => {
                self.struck.remove(&self.open);
                return Ok(());
            }
            "text-properties" if !line.is_empty() => &mut self.struck,
            "table-properties" if display == "false" => &mut self.hidden,
            _ => return Ok(()),
        };
        book.reserve(ENTRY_BYTES + self.open.len())?;
        set.extend(Some(self.open.clone()).filter(|name| !name.is_empty()));
        Ok(())
    }
}

impl Table {
    fn start(tag: &BytesStart<'_>, styles: &Styles) -> Result<Self, ReadError> {
        let [name, style] = attributes(tag, ["name", "style-name"])?;
        let mut table = Self::default();
        table.sheet.name = kept(&name).to_owned();
        table.sheet.is_hidden = styles.hidden.contains(&*style);
        Ok(table)
    }

    fn add_columns(&mut self, tag: &BytesStart<'_>, styles: &Styles) -> Result<(), ReadError> {
        let [count, style] = attributes(tag, ["number-columns-repeated", "default-cell-style-name"])?;
        let columns = &mut self.struck_columns;
        let end = columns.len().saturating_add(repetitions(&count)? as usize);
        columns.resize(end.min(COLUMNS_MAX), styles.struck.contains(&*style));
        Ok(())
    }

    fn start_row(&mut self, tag: &BytesStart<'_>, styles: &Styles) -> Result<(), ReadError> {
        let [count, style] = attributes(tag, ["number-rows-repeated", "default-cell-style-name"])?;
        self.line = self.line.saturating_add(self.lines);
        (self.lines, self.column) = (repetitions(&count)?, 0);
        self.is_row_struck = styles.struck.contains(&*style);
        Ok(())
    }

    fn add_cells(
        &mut self,
        tag: &BytesStart<'_>,
        text: &str,
        styles: &Styles,
        book: &mut Book,
    ) -> Result<(), ReadError> {
        let names = ["number-columns-repeated", "number-rows-spanned", "style-name"];
        let [count, span, style] = attributes(tag, names)?;
        let columns = self.column..self.column.saturating_add(repetitions(&count)?);
        self.column = columns.end;
        let mut content = content(tag, text.trim())?;
        if content.is_empty() || self.lines == 0 {
            return Ok(());
        }
        at_most("lines", self.lines as usize, LINES_MAX)?;
        at_most("columns", columns.end as usize, COLUMNS_MAX)?;
        let span = repetitions(&span)?;
        let has_struck_style = styles.struck.contains(&*style);
        for column in columns {
            let of_column = self.struck_columns.get(column as usize) == Some(&true);
            content.is_struck = has_struck_style || style.is_empty() && (self.is_row_struck || of_column);
            for line in self.line..self.line.saturating_add(self.lines) {
                book.put(&mut self.sheet, (line, column), &content)?;
                book.merge(&mut self.sheet, (line, column), span)?;
            }
        }
        Ok(())
    }
}

/// The value of a cell, written as in other workbooks. `shown` depends on the locale.
fn content<'a>(tag: &BytesStart<'_>, shown: &'a str) -> Result<Content<'a>, ReadError> {
    let names = [
        "value-type",
        "value",
        "date-value",
        "time-value",
        "boolean-value",
        "string-value",
    ];
    // LibreOffice repeats the type in its own namespace, in which it also marks errors.
    let [kind, number, date, time, boolean, string] = attributes(tag, names)?;
    let as_date = |text: String| Content::new(text, Some(Conversion::Date));
    Ok(match &*kind {
        "error" => Content::new(shown, Some(Conversion::Error)),
        "date" => as_date(match date.split_once('T') {
            Some((day, time)) => format!("{day} {}", time.get(..5).unwrap_or(time)),
            None => format!("{date} 00:00"),
        }),
        "time" => {
            let mut parts = time.trim_start_matches("PT").split(['H', 'M']);
            let [hours, minutes] = [(); 2].map(|()| parts.next().unwrap_or_default());
            as_date(format!("{hours:0>2}:{minutes:0>2}"))
        }
        "boolean" => Content::new(boolean.into_owned(), None),
        "string" if !string.is_empty() => Content::new(string.into_owned(), None),
        "string" => Content::new(shown, None),
        // The format of a code can have zeros before the number.
        _ if !number.is_empty() && shown.starts_with('0') && shown.trim_start_matches('0') == number => {
            Content::new(shown, None)
        }
        _ => number
            .parse()
            .map_or_else(|_| Content::new(shown, None), Content::number),
    })
}
