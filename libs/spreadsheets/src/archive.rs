//! The ZIP archive of an XLSX or ODS file, whose directory and unpacked size are checked before anything in it is
//! parsed.

use std::io::{self, Cursor, Read};

use crate::ReadError;
use crate::error::damaged;
use crate::limits::{at_most, expanded_max};

const PARTS_MAX: usize = 5_000;

pub type Archive<'a> = zip::ZipArchive<Cursor<&'a [u8]>>;

/// # Errors
/// The file is no archive, or expands to much more than a list.
pub fn open(file: &[u8]) -> Result<Archive<'_>, ReadError> {
    at_most("parts", directory_entries(file), PARTS_MAX)?;
    let mut archive = Archive::new(Cursor::new(file)).map_err(damaged)?;
    at_most("parts", archive.len(), PARTS_MAX)?;
    let max = expanded_max(file);
    let mut unpacked = 0;
    for part in 0..archive.len() {
        let part = archive.by_index(part).map_err(damaged)?;
        let mut part = part.take((max - unpacked) as u64 + 1);
        unpacked += io::copy(&mut part, &mut io::sink()).map_err(damaged)? as usize;
        at_most("bytes after unpacking", unpacked, max)?;
    }
    Ok(archive)
}

/// The entries that the directory has or announces. `zip` allocates for all of them when it opens an archive.
fn directory_entries(file: &[u8]) -> usize {
    let number = |at: usize| {
        let bytes = file.get(at..)?.first_chunk()?;
        usize::try_from(u64::from_le_bytes(*bytes)).ok()
    };
    let (mut found, mut announced) = (0, 0);
    for (at, signature) in file.windows(4).enumerate() {
        match signature {
            b"PK\x01\x02" => found += 1,
            // The end record of ZIP64. Compressed data can have its signature by chance, but not a possible length as
            // well.
            b"PK\x06\x06" if number(at + 4).is_some_and(|length| length < file.len()) => {
                let counts = [number(at + 24), number(at + 32)].into_iter().flatten();
                announced = counts.fold(announced, usize::max);
                found += 1;
            }
            _ => {}
        }
    }
    announced.max(found)
}
