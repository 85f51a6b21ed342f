//! Reader of the tables in an HTML document, which many shops export with the ending `.xls`. Each table is a sheet.
//!
//! Such files are rarely well-formed, so any tag that starts a cell, row or table also ends the previous one.

use std::borrow::Cow;
use std::collections::BTreeSet;

use crate::grid::{Book, Content};
use crate::html_tokens::{Tag, Token, tokens_with_styles};
use crate::limits::{COLUMNS_MAX, ITEM_BYTES_MAX, LINES_MAX, at_most};
use crate::xml::too_long;
use crate::{ReadError, Sheet};

/// Tables inside each other, as old pages use them for their layout.
const DEPTH_MAX: usize = 20;
/// Memory of a class beside its name.
const CLASS_BYTES: usize = 64;

/// The classes that the style sheets strike through. Excel saves every format of a cell as a class.
#[derive(Default)]
struct Styles {
    struck: BTreeSet<String>,
}

#[derive(Default)]
struct Table {
    sheet: Sheet,
    /// Number of the rows that have begun.
    lines: u32,
    column: u32,
    is_row_struck: bool,
    /// For each column, the first line that no cell from above covers.
    covered: Vec<u32>,
    cell: Option<OpenCell>,
}

struct OpenCell {
    at: (u32, u32),
    text: String,
    is_struck: bool,
}

/// Adds the tables of `text` to `book`.
pub(crate) fn read(text: &str, book: &mut Book) -> Result<(), ReadError> {
    let mut tables: Vec<Table> = Vec::new();
    let mut has_end = false;
    let mut styles = Styles::default();
    for token in tokens_with_styles(text) {
        match (token, tables.last_mut()) {
            (Token::Style(rules), _) => styles.add(&String::from_utf8_lossy(&rules), book)?,
            (Token::Start(tag), _) if tag.is("table") => {
                at_most("tables inside each other", tables.len() + 1, DEPTH_MAX)?;
                tables.push(Table::default());
            }
            (Token::End(tag), Some(table)) if tag.is("table") => {
                table.finish(book)?;
                tables.pop();
            }
            (Token::End(tag), _) if tag.is_any(&["body", "html"]) => has_end = true,
            (token, Some(table)) => table.add(&token, &styles, book)?,
            (_, None) => {}
        }
        if book.is_full() {
            return Ok(());
        }
    }
    if !tables.is_empty() && !has_end {
        let error = "the file ends inside a table; download it again".to_owned();
        return Err(ReadError::CsvInvalid { error });
    }
    tables.iter_mut().try_for_each(|table| table.finish(book))
}

impl Table {
    fn add(&mut self, token: &Token, styles: &Styles, book: &mut Book) -> Result<(), ReadError> {
        let text = match token {
            Token::Start(tag) if tag.is("tr") => {
                self.end_cell(book)?;
                (self.lines, self.column) = (self.lines + 1, 0);
                self.is_row_struck = styles.is_struck(tag);
                return at_most("lines", self.lines as usize, LINES_MAX);
            }
            Token::Start(tag) if tag.is_any(&["td", "th"]) => {
                return self.start_cell(tag, styles, book);
            }
            Token::End(tag) if tag.is_any(&["td", "th", "tr"]) => return self.end_cell(book),
            Token::Start(tag) if tag.is_any(&["br", "p", "div", "li"]) => Cow::Borrowed(" "),
            Token::Start(tag) if tag.is("input") && tag.attribute("checked").is_some() => Cow::Borrowed("x"),
            Token::Start(tag) => {
                if let Some(cell) = self.cell.as_mut().filter(|it| it.text.is_empty()) {
                    cell.is_struck |= styles.is_struck(tag);
                }
                return Ok(());
            }
            Token::End(_) | Token::Style(_) => return Ok(()),
            Token::Text(text) if self.cell.is_some() && text.len() > ITEM_BYTES_MAX => {
                return Err(too_long());
            }
            Token::Text(_) if self.cell.is_none() => return Ok(()),
            Token::Text(text) => String::from_utf8_lossy(text),
        };
        let Some(cell) = &mut self.cell else {
            return Ok(());
        };
        for letter in text.chars() {
            if !letter.is_whitespace() {
                cell.text.push(letter);
            } else if !cell.text.is_empty() && !cell.text.ends_with(' ') {
                cell.text.push(' ');
            }
        }
        (cell.text.len() <= ITEM_BYTES_MAX).then_some(()).ok_or_else(too_long)
    }

    fn start_cell(&mut self, tag: &Tag, styles: &Styles, book: &mut Book) -> Result<(), ReadError> {
        self.end_cell(book)?;
        self.lines = self.lines.max(1);
        let (line, before) = (self.lines - 1, self.column);
        let covered = self.covered.iter().skip(self.column as usize);
        self.column += covered.take_while(|until| **until > line).count() as u32;
        let span = |name| tag.attribute(name).and_then(|it| it.parse::<u16>().ok());
        let [columns, lines] = ["colspan", "rowspan"].map(|name| u32::from(span(name).unwrap_or(1).max(1)));
        let (first, end) = (self.column, self.column + columns);
        at_most("columns", end as usize, COLUMNS_MAX)?;
        // Passing a column takes time, which the budget bounds as well.
        book.reserve((end - before) as usize)?;
        self.covered.resize(self.covered.len().max(end as usize), 0);
        self.covered[first as usize..end as usize].fill(line + lines);
        self.column = end;
        book.merge(&mut self.sheet, (line, first), lines)?;
        self.cell = Some(OpenCell {
            at: (line, first),
            text: String::new(),
            is_struck: self.is_row_struck || styles.is_struck(tag),
        });
        Ok(())
    }

    fn end_cell(&mut self, book: &mut Book) -> Result<(), ReadError> {
        let Some(cell) = self.cell.take() else {
            return Ok(());
        };
        let mut content = Content::new(cell.text, None);
        content.is_struck = cell.is_struck;
        book.put(&mut self.sheet, cell.at, &content)
    }

    fn finish(&mut self, book: &mut Book) -> Result<(), ReadError> {
        self.end_cell(book)?;
        book.finish(std::mem::take(&mut self.sheet))
    }
}

impl Styles {
    fn add(&mut self, rules: &str, book: &mut Book) -> Result<(), ReadError> {
        let rules = rules.split('}').filter_map(|it| it.rsplit_once('{'));
        for (selectors, _) in rules.filter(|it| it.1.contains("line-through")) {
            for class in selectors.split(',').filter_map(class_of) {
                book.reserve(CLASS_BYTES + class.len())?;
                self.struck.insert(class.to_owned());
            }
        }
        Ok(())
    }

    fn is_struck(&self, tag: &Tag) -> bool {
        let mut classes = tag.attribute("class").unwrap_or_default().split_whitespace();
        tag.is_any(&["s", "del", "strike"])
            || tag.attribute("style").is_some_and(|it| it.contains("line-through"))
            || classes.any(|it| self.struck.contains(it))
    }
}

/// The class of the element that a selector such as `.void`, `td.void` or `tr.void > td` strikes through.
fn class_of(selector: &str) -> Option<&str> {
    let mut parts = selector.rsplit(|it: char| it.is_whitespace() || it == '>');
    let last = parts.find(|it| !matches!(*it, "" | "td"))?;
    // A rule with a condition on an ancestor does not apply to every element of its class.
    if parts.any(|it| it.contains(['.', '#', '['])) {
        return None;
    }
    Some(last.split_once('.')?.1)
}
