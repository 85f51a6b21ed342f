//! Streaming reader of the workbooks of Excel 95 to 2003 ([MS-XLS], ADR 0114). Of a formula, only the stored result is
//! read.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};

use calamine::{ExcelDateTime, ExcelDateTimeType};
use encoding_rs::{Encoding, WINDOWS_1252};

use crate::biff::Record;
use crate::error::damaged;
use crate::grid::{Book, Content, padded_digits};
use crate::sheet::{Conversion, kept};
use crate::{ReadError, Sheet};

pub(crate) const COMPOUND_FILE: &[u8] = b"\xd0\xcf\x11\xe0";
/// Some programs write the records of one sheet without a compound file around them.
pub(crate) const BARE_STREAM: &[u8] = b"\x09\x08";

const FORMULA: u16 = 0x0006;
const EOF: u16 = 0x000a;
const DATE_1904: u16 = 0x0022;
const FILE_PASS: u16 = 0x002f;
const FONT: u16 = 0x0031;
const CODE_PAGE: u16 = 0x0042;
const BOUND_SHEET: u16 = 0x0085;
const MUL_RK: u16 = 0x00bd;
const RICH_LABEL: u16 = 0x00d6;
const XF: u16 = 0x00e0;
const MERGED_CELLS: u16 = 0x00e5;
const SST: u16 = 0x00fc;
const LABEL_SST: u16 = 0x00fd;
const NUMBER: u16 = 0x0203;
const LABEL: u16 = 0x0204;
const BOOL_ERR: u16 = 0x0205;
const STRING: u16 = 0x0207;
const RK: u16 = 0x027e;
const FORMAT: u16 = 0x041e;
const BOF: u16 = 0x0809;

const BIFF8: u16 = 0x0600;
const WORKSHEET: u16 = 0x0010;
/// Memory of a font, a format or a sheet, beside its name.
const ENTRY_BYTES: usize = 200;

/// A cell's position and the index of its format.
#[derive(Clone, Copy)]
struct Position {
    at: (u32, u32),
    format: u16,
}

/// The records before the sheets.
#[derive(Default)]
struct Globals {
    /// `None` since Excel 97, whose strings are Unicode.
    code_page: Option<&'static Encoding>,
    is_1904: bool,
    struck_fonts: Vec<bool>,
    /// Whether each number format that the file defines shows a date, and its [`padded_digits`].
    number_formats: BTreeMap<u16, (bool, usize)>,
    /// The font and the number format of each cell format.
    formats: Vec<(u16, u16)>,
    /// Empty sheets by their offset in the stream.
    sheets: BTreeMap<usize, Sheet>,
    strings: String,
    /// The end of each shared string in `strings`.
    ends: Vec<u32>,
}

/// Adds the sheets of `file` to `book`.
pub(crate) fn read(file: &[u8], book: &mut Book) -> Result<(), ReadError> {
    if file.starts_with(BARE_STREAM) {
        return read_stream(file, book);
    }
    let mut compound = cfb::CompoundFile::open(Cursor::new(file)).map_err(damaged)?;
    let name = ["Workbook", "Book"].into_iter().find(|name| compound.is_stream(name));
    let name = name.ok_or_else(|| damaged("it has a password, or is another kind of document"))?;
    let part = compound.open_stream(name).map_err(damaged)?;
    let length = part.len().min(file.len() as u64);
    book.reserve(length as usize)?;
    let mut stream = Vec::with_capacity(length as usize);
    part.take(length).read_to_end(&mut stream).map_err(damaged)?;
    drop(compound);
    read_stream(&stream, book)
}

fn read_stream(stream: &[u8], book: &mut Book) -> Result<(), ReadError> {
    let (mut globals, mut sheet, mut formula) = (Globals::default(), None, None);
    // A chart in a sheet is a nested substream.
    let (mut rest, mut depth) = (stream, 0_usize);
    while let Some(mut record) = Record::first(rest).filter(|_| !book.is_full()) {
        let offset = stream.len() - rest.len();
        match (record.kind, depth, &mut sheet) {
            (BOF, 0, _) => {
                let (version, kind) = (record.u16()?, record.u16()?);
                if offset == 0 && version != BIFF8 {
                    globals.code_page = Some(WINDOWS_1252);
                }
                let listed = globals.sheets.remove(&offset);
                sheet = (kind == WORKSHEET).then(|| listed.unwrap_or_default());
                depth = 1;
            }
            (BOF, ..) => depth += 1,
            (EOF, 1, _) => {
                sheet.take().map_or(Ok(()), |sheet| book.finish(sheet))?;
                depth = 0;
            }
            (EOF, ..) => depth = depth.saturating_sub(1),
            (MERGED_CELLS, 1, Some(sheet)) => add_merged(&mut record, sheet, book)?,
            (_, 1, Some(sheet)) => globals.add_cells(&mut record, &mut formula, sheet, book)?,
            (_, 1, None) => globals.add(&mut record, book)?,
            _ => {}
        }
        rest = record.rest;
    }
    match depth {
        0 => Ok(()),
        _ => Err(damaged("it is incomplete")),
    }
}

fn add_merged(record: &mut Record<'_>, sheet: &mut Sheet, book: &mut Book) -> Result<(), ReadError> {
    for _ in 0..record.u16()? {
        let [first, last, column] = [record.u16()?, record.u16()?, record.u16()?].map(u32::from);
        record.skip(2)?;
        book.merge(sheet, (first, column), (last + 1).saturating_sub(first))?;
    }
    Ok(())
}

impl Globals {
    fn add(&mut self, record: &mut Record<'_>, book: &mut Book) -> Result<(), ReadError> {
        if matches!(record.kind, FONT | FORMAT | XF | BOUND_SHEET) {
            book.reserve(ENTRY_BYTES + 2 * record.left())?;
        }
        match record.kind {
            FILE_PASS => return Err(damaged("it has a password")),
            DATE_1904 => self.is_1904 = record.u16()? == 1,
            CODE_PAGE if self.code_page.is_some() => {
                self.code_page = codepage::to_encoding(record.u16()?).or(self.code_page);
            }
            FONT => {
                // No font has the index 4.
                self.struck_fonts
                    .extend((self.struck_fonts.len() == 4).then_some(false));
                record.skip(2)?;
                self.struck_fonts.push(record.u16()? & 8 != 0);
            }
            FORMAT => {
                let id = record.u16()?;
                let length = match self.code_page {
                    Some(_) => record.u8()?.into(),
                    None => record.u16()?,
                };
                let code = record.string(length, self.code_page)?;
                self.number_formats
                    .insert(id, (is_date_format(&code), padded_digits(&code)));
            }
            XF => self.formats.push((record.u16()?, record.u16()?)),
            BOUND_SHEET => {
                let (offset, [state, _, length]) = (record.u32()?, record.bytes()?);
                let mut sheet = Sheet::default();
                sheet.name = record.string(length.into(), self.code_page)?;
                sheet.is_hidden = state & 3 != 0;
                self.sheets.insert(offset as usize, sheet);
            }
            SST => {
                record.skip(8)?;
                while record.has_more() {
                    let length = record.u16()?;
                    let text = record.string(length, None)?;
                    let text = kept(&text);
                    // Twice, because both lists grow by doubling.
                    book.reserve(2 * (size_of::<u32>() + text.len()))?;
                    self.strings.push_str(text);
                    self.ends.push(self.strings.len() as u32);
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// `formula` is the cell whose text follows in a record of its own.
    fn add_cells(
        &self,
        record: &mut Record<'_>,
        formula: &mut Option<Position>,
        sheet: &mut Sheet,
        book: &mut Book,
    ) -> Result<(), ReadError> {
        let mut position = match record.kind {
            STRING => match formula.take() {
                Some(position) => position,
                None => return Ok(()),
            },
            FORMULA | MUL_RK | RK | NUMBER | LABEL | RICH_LABEL | LABEL_SST | BOOL_ERR => Position {
                at: (record.u16()?.into(), record.u16()?.into()),
                format: record.u16()?,
            },
            _ => return Ok(()),
        };
        loop {
            let (font, format) = (self.formats.get(usize::from(position.format)))
                .copied()
                .unwrap_or_default();
            let Some(mut content) = self.content(record, format)? else {
                *formula = Some(position);
                return Ok(());
            };
            content.is_struck = self.struck_fonts.get(usize::from(font)) == Some(&true);
            book.put(sheet, position.at, &content)?;
            // The record ends with the number of its last column.
            if record.kind != MUL_RK || record.left() <= 2 {
                return Ok(());
            }
            position.at.1 += 1;
            position.format = record.u16()?;
        }
    }

    /// `None` for a formula whose result is a text.
    fn content(&self, record: &mut Record<'_>, format: u16) -> Result<Option<Content<'_>>, ReadError> {
        Ok(Some(match record.kind {
            RK | MUL_RK => self.number(rk_number(record.u32()?), format),
            NUMBER => self.number(f64::from_le_bytes(record.bytes()?), format),
            LABEL_SST => Content::new(self.shared_string(record.u32()? as usize)?, None),
            BOOL_ERR => boolean_or_error(record.bytes()?),
            FORMULA => match record.bytes::<8>()? {
                [0, .., 0xff, 0xff] => return Ok(None),
                [kind @ (1 | 2), _, value, .., 0xff, 0xff] => boolean_or_error([value, kind - 1]),
                [.., 0xff, 0xff] => Content::new("", None),
                number => self.number(f64::from_le_bytes(number), format),
            },
            _ => {
                let length = record.u16()?;
                Content::new(record.string(length, self.code_page)?, None)
            }
        }))
    }

    fn shared_string(&self, index: usize) -> Result<&str, ReadError> {
        let end = self.ends.get(index);
        let end = end.ok_or_else(|| damaged("a cell's text is missing"))?;
        let start = index.checked_sub(1).map_or(0, |before| self.ends[before]);
        Ok(&self.strings[start as usize..*end as usize])
    }

    fn number(&self, number: f64, format: u16) -> Content<'static> {
        let is_built_in = matches!(format, 14..=22 | 27..=36 | 45..=47 | 50..=58);
        let defined = self.number_formats.get(&format).copied();
        let (is_date, digits) = defined.unwrap_or((is_built_in, 0));
        let mut content = if is_date {
            Content::date(ExcelDateTime::new(number, ExcelDateTimeType::DateTime, self.is_1904))
        } else {
            Content::number(number)
        };
        content.pad(digits);
        content
    }
}

/// A number in 30 bits: an integer or the start of a double, possibly in hundredths.
fn rk_number(bits: u32) -> f64 {
    let number = match bits & 2 {
        0 => f64::from_bits(u64::from(bits & !3) << 32),
        _ => f64::from(bits as i32 >> 2),
    };
    if bits & 1 == 0 { number } else { number / 100.0 }
}

fn boolean_or_error([value, is_error]: [u8; 2]) -> Content<'static> {
    let error = match value {
        _ if is_error == 0 => return Content::new((value != 0).to_string(), None),
        0x00 => "#NULL!",
        0x07 => "#DIV/0!",
        0x0f => "#VALUE!",
        0x17 => "#REF!",
        0x1d => "#NAME?",
        0x24 => "#NUM!",
        _ => "#N/A",
    };
    Content::new(error, Some(Conversion::Error))
}

/// Whether a number format has a part of a date or time outside of its literal texts, colors and locales.
fn is_date_format(code: &str) -> bool {
    let mut letters = code.chars();
    while let Some(letter) = letters.next() {
        match letter.to_ascii_lowercase() {
            '"' => _ = letters.find(|it| *it == '"'),
            '[' => _ = letters.find(|it| *it == ']'),
            '\\' | '_' | '*' => _ = letters.next(),
            'd' | 'm' | 'y' | 'h' | 's' => return true,
            _ => {}
        }
    }
    false
}
