//! Reader of XLSX workbooks, through calamine.

use std::cell::Cell;
use std::io::{self, Cursor, Read, Seek, SeekFrom};

use calamine::{DataRef, Reader, SheetVisible, Xlsx, XlsxError};

use crate::archive::Archive;
use crate::error::damaged;
use crate::grid::{Book, Content, padded_digits};
use crate::xlsx_parts::{self, Unreadable};
use crate::{ReadError, Sheet};

/// Adds the sheets of `file`, which `archive` has opened, to `book`.
pub(crate) fn read(file: &[u8], archive: Archive<'_>, book: &mut Book) -> Result<(), ReadError> {
    let directory = archive.central_directory_start();
    let (unreadable, has_merged) = xlsx_parts::count(archive, book)?;
    let guard = Guard {
        directory,
        is_open: Cell::new(false),
        unreadable,
        read: Cell::new(0),
        refusal: Cell::new(None),
    };
    read_sheets(file, &guard, has_merged, book).map_err(|error| guard.refusal.take().unwrap_or(error))
}

fn read_sheets(file: &[u8], guard: &Guard, has_merged: bool, book: &mut Book) -> Result<(), ReadError> {
    let mut workbook: Xlsx<_> = Xlsx::new(GuardedFile(Cursor::new(file), guard)).map_err(damaged)?;
    guard.read.set(0);
    // calamine does without a theme that it cannot read.
    guard.refusal.set(None);
    for about in workbook.sheets_metadata().to_vec() {
        if book.is_full() {
            break;
        }
        if guard.read.get() > file.len() {
            return Err(damaged("several sheets have the same part"));
        }
        let mut reader = match workbook.worksheet_cells_reader(&about.name) {
            // A chart.
            Err(XlsxError::NotAWorksheet(_)) => continue,
            reader => reader.map_err(damaged)?,
        };
        let mut sheet = Sheet::default();
        while let Some((cell, style)) = reader.next_cell_with_style_id().map_err(damaged)? {
            let mut content = Content::of(cell.get_value());
            let style = reader.styles().get(style);
            if let Some(format) = style.and_then(|it| it.number_format.as_ref())
                && matches!(cell.get_value(), DataRef::Int(_) | DataRef::Float(_))
            {
                content.pad(padded_digits(&format.format_code));
            }
            let font = style.and_then(|it| it.font.as_ref());
            content.is_struck = font.is_some_and(|font| font.has_strikethrough());
            book.put(&mut sheet, cell.get_position(), &content)?;
        }
        drop(reader);
        if has_merged {
            // This reads the sheet's part again.
            let read = guard.read.get();
            let ranges = workbook.merge_cells_by_sheet_name(&about.name);
            for range in ranges.map_err(damaged)? {
                let lines = range.end.0.saturating_sub(range.start.0).saturating_add(1);
                book.merge(&mut sheet, range.start, lines)?;
            }
            guard.read.set(read);
        }
        sheet.name = about.name;
        sheet.is_hidden = about.visible != SheetVisible::Visible;
        book.finish(sheet)?;
    }
    Ok(())
}

struct Guard {
    /// The offset of the archive's directory, and whether it was found. The search for it can start anywhere.
    directory: u64,
    is_open: Cell<bool>,
    unreadable: Unreadable,
    /// Bytes that were read from the file.
    read: Cell<usize>,
    /// The reason why a read has failed.
    refusal: Cell<Option<ReadError>>,
}

/// A file in which the parts that were not counted cannot be read.
struct GuardedFile<'a>(Cursor<&'a [u8]>, &'a Guard);

impl Read for GuardedFile<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Self(file, guard) = self;
        if file.position() == guard.directory {
            guard.is_open.set(true);
        }
        if let Some(reason) = guard.unreadable.get(&file.position()).filter(|_| guard.is_open.get()) {
            guard.refusal.set(Some(reason.clone()));
            return Err(io::ErrorKind::InvalidData.into());
        }
        let count = file.read(buffer)?;
        guard.read.set(guard.read.get() + count);
        Ok(count)
    }
}

impl Seek for GuardedFile<'_> {
    fn seek(&mut self, position: SeekFrom) -> io::Result<u64> {
        self.0.seek(position)
    }
}
