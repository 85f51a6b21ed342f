//! Reader of ZIP files with statements in CAMT.053. One unpacked statement is in memory at a time.

use std::io::{self, Read};

use spreadsheets::{Source, open_archive};

use crate::camt;
use crate::statement::{Budget, Statement, StatementError, damaged};

/// A byte order mark and line ends can precede the first `<` of an XML file.
const START_BYTES: u64 = 16;

/// Returns `false` for a workbook. Files of other kinds, such as the statements as PDF, are left out.
pub(crate) fn read(file: &[u8], budget: &mut Budget, all: &mut Vec<Statement>) -> Result<bool, StatementError> {
    let mut archive = open_archive(file)?;
    let of_workbooks = ["[Content_Types].xml", "mimetype"];
    if of_workbooks.iter().any(|name| archive.index_for_name(name).is_some()) {
        return Ok(false);
    }
    for index in 0..archive.len() {
        let Some(size) = xml_size(archive.by_index(index).map_err(damaged)?).map_err(damaged)? else {
            continue;
        };
        let mut part = archive.by_index(index).map_err(damaged)?;
        let mut bytes = vec![0; size];
        part.read_exact(&mut bytes).map_err(damaged)?;
        camt::read(Source::open(&bytes)?.text().unwrap_or_default(), budget, all)?;
    }
    Ok(true)
}

/// `None` unless the part is XML. The size in the archive's directory can be wrong, and a buffer that grows would
/// exceed the part.
fn xml_size(mut part: impl Read) -> io::Result<Option<usize>> {
    let mut start = Vec::new();
    part.by_ref().take(START_BYTES).read_to_end(&mut start)?;
    if !start.contains(&b'<') {
        return Ok(None);
    }
    let rest = io::copy(&mut part, &mut io::sink())?;
    Ok(Some(start.len() + rest as usize))
}
