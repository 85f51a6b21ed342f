//! Reader of the tables in an HTML document, which many shops export with the ending `.xls`. Each table is a sheet.
//!
//! Such files are rarely well-formed, so any tag that starts a cell, row or table also ends the previous one.

use std::borrow::Cow;

use crate::grid::{Book, Content};
use crate::html_tokens::{Tag, Token, tokens};
use crate::limits::{COLUMNS_MAX, ITEM_BYTES_MAX, LINES_MAX, at_most};
use crate::xml::too_long;
use crate::{ReadError, Sheet};

/// Tables inside each other, as old pages use them for their layout.
const DEPTH_MAX: usize = 20;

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
    for token in tokens(text) {
        match (token, tables.last_mut()) {
            (Token::Start(tag), _) if tag.is("table") => {
                at_most("tables inside each other", tables.len() + 1, DEPTH_MAX)?;
                tables.push(Table::default());
            }
            (Token::End(tag), Some(table)) if tag.is("table") => {
                table.finish(book)?;
                tables.pop();
            }
            (Token::End(tag), _) if tag.is_any(&["body", "html"]) => has_end = true,
            (token, Some(table)) => table.add(&token, book)?,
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
    fn add(&mut self, token: &Token, book: &mut Book) -> Result<(), ReadError> {
        let text = match token {
            Token::Start(tag) if tag.is("tr") => {
                self.end_cell(book)?;
                (self.lines, self.column) = (self.lines + 1, 0);
                self.is_row_struck = is_struck(tag);
                return at_most("lines", self.lines as usize, LINES_MAX);
            }
            Token::Start(tag) if tag.is_any(&["td", "th"]) => return self.start_cell(tag, book),
            Token::End(tag) if tag.is_any(&["td", "th", "tr"]) => return self.end_cell(book),
            Token::Start(tag) if tag.is_any(&["br", "p", "div", "li"]) => Cow::Borrowed(" "),
            Token::Start(tag) if tag.is("input") && tag.attribute("checked").is_some() => {
                Cow::Borrowed("x")
            }
            Token::Start(tag) => {
                if let Some(cell) = self.cell.as_mut().filter(|it| it.text.is_empty()) {
                    cell.is_struck |= is_struck(tag);
                }
                return Ok(());
            }
            Token::End(_) => return Ok(()),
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
        (cell.text.len() <= ITEM_BYTES_MAX)
            .then_some(())
            .ok_or_else(too_long)
    }

    fn start_cell(&mut self, tag: &Tag, book: &mut Book) -> Result<(), ReadError> {
        self.end_cell(book)?;
        self.lines = self.lines.max(1);
        let (line, before) = (self.lines - 1, self.column);
        let covered = self.covered.iter().skip(self.column as usize);
        self.column += covered.take_while(|until| **until > line).count() as u32;
        let span = |name| tag.attribute(name).and_then(|it| it.parse::<u16>().ok());
        let [columns, lines] =
            ["colspan", "rowspan"].map(|name| u32::from(span(name).unwrap_or(1).max(1)));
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
            is_struck: self.is_row_struck || is_struck(tag),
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

fn is_struck(tag: &Tag) -> bool {
    let style = tag.attribute("style");
    tag.is_any(&["s", "del", "strike"]) || style.is_some_and(|it| it.contains("line-through"))
}
