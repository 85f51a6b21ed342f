//! Entry point for reading an uploaded table (ADR 0114).

use std::borrow::Cow;

use crate::decode::decode;
use crate::grid::Book;
use crate::markup::{has_table, is_markup};
use crate::{GuessedEncoding, ReadError, Sheet, archive, cells, html, ods, xls, xlsx};

const ARCHIVE: &[u8] = b"PK\x03\x04";

/// A file whose kind was recognized by its content. Callers that also accept JSON or SVG inspect the text first.
pub enum Source<'a> {
    /// XLSX, ODS or XLS.
    Workbook(&'a [u8]),
    /// A document with a table.
    Html(Cow<'a, str>, Option<GuessedEncoding<'static>>),
    Text(Cow<'a, str>, Option<GuessedEncoding<'static>>),
}

impl<'a> Source<'a> {
    /// # Errors
    /// The file is text in an unknown encoding.
    pub fn open(file: &'a [u8]) -> Result<Self, ReadError> {
        let signatures = [ARCHIVE, xls::COMPOUND_FILE, xls::BARE_STREAM];
        if signatures.iter().any(|start| file.starts_with(start)) {
            return Ok(Self::Workbook(file));
        }
        let (text, encoding) = decode(file)?;
        let content = without_mark(&text);
        Ok(if is_markup(content) && has_table(content) {
            Self::Html(text, encoding)
        } else {
            Self::Text(text, encoding)
        })
    }

    /// `None` for a workbook and for HTML with a table.
    pub fn text(&self) -> Option<&str> {
        match self {
            Self::Workbook(_) | Self::Html(..) => None,
            Self::Text(text, _) => Some(without_mark(text)),
        }
    }

    pub fn guessed_encoding(&self) -> Option<GuessedEncoding<'static>> {
        match self {
            Self::Workbook(_) => None,
            Self::Html(_, encoding) | Self::Text(_, encoding) => *encoding,
        }
    }

    /// The sheets of a workbook that have content, or the one sheet of a text. The separator of a text is the one with
    /// which `rate_header` gives a row the highest rating.
    ///
    /// # Errors
    /// The file is damaged, has a password, is markup without a table, or exceeds a limit.
    pub fn sheets(&self, rate_header: impl Fn(&[&str]) -> usize) -> Result<Vec<Sheet>, ReadError> {
        match self {
            Self::Workbook(file) => workbook(file),
            Self::Html(text, _) => tables(text),
            Self::Text(text, _) if is_markup(without_mark(text)) => Err(ReadError::MarkupWithoutTable),
            Self::Text(text, _) => Ok(vec![cells::sheet(without_mark(text), rate_header)?]),
        }
    }
}

fn without_mark(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

fn workbook(file: &[u8]) -> Result<Vec<Sheet>, ReadError> {
    let mut book = Book::new(file);
    if file.starts_with(ARCHIVE) {
        let archive = archive::open(file)?;
        match archive.index_for_name(ods::CONTENT) {
            Some(_) => ods::read(archive, &mut book)?,
            None => xlsx::read(file, archive, &mut book)?,
        }
    } else {
        xls::read(file, &mut book)?;
    }
    book.into_sheets()
}

/// The tables have their numbers as names.
fn tables(text: &str) -> Result<Vec<Sheet>, ReadError> {
    let mut book = Book::new(text.as_bytes());
    html::read(text, &mut book)?;
    let mut sheets = book.into_sheets().map_err(|_| ReadError::MarkupWithoutTable)?;
    for (number, sheet) in (1_u32..).zip(&mut sheets) {
        sheet.name = number.to_string();
    }
    Ok(sheets)
}
