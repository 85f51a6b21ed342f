//! Records and strings of an XLS file's stream ([MS-XLS] 2.1.4, 2.5.293). No length in the file is trusted.

use encoding_rs::Encoding;

use crate::ReadError;
use crate::error::damaged;

const CONTINUE: u16 = 0x003c;
/// Flags of a string.
const IS_WIDE: u8 = 1;
const HAS_PHONETICS: u8 = 4;
const HAS_RUNS: u8 = 8;

/// A cursor in a record, which goes on into the `Continue` records after it.
pub(crate) struct Record<'a> {
    pub kind: u16,
    /// The unread part of the present record.
    data: &'a [u8],
    /// The stream after the present record.
    pub rest: &'a [u8],
}

impl<'a> Record<'a> {
    /// The record at the start of `stream`; `None` if it is incomplete.
    pub fn first(stream: &'a [u8]) -> Option<Self> {
        let ([a, b, c, d], rest) = stream.split_first_chunk()?;
        let (data, rest) = rest.split_at_checked(u16::from_le_bytes([*c, *d]).into())?;
        let kind = u16::from_le_bytes([*a, *b]);
        Some(Self { kind, data, rest })
    }

    /// Unread bytes before the next record.
    pub fn left(&self) -> usize {
        self.data.len()
    }

    /// Whether bytes are left, here or in a continuation.
    pub fn has_more(&mut self) -> bool {
        while self.data.is_empty() {
            let Some(next) = Self::first(self.rest).filter(|next| next.kind == CONTINUE) else {
                return false;
            };
            (self.data, self.rest) = (next.data, next.rest);
        }
        true
    }

    /// Up to `count` bytes, and at least one.
    fn take(&mut self, count: usize) -> Result<&'a [u8], ReadError> {
        if !self.has_more() {
            return Err(damaged("a record is incomplete"));
        }
        let (taken, left) = self.data.split_at(count.min(self.data.len()));
        self.data = left;
        Ok(taken)
    }

    pub fn skip(&mut self, mut count: usize) -> Result<(), ReadError> {
        while count > 0 {
            count -= self.take(count)?.len();
        }
        Ok(())
    }

    pub fn bytes<const N: usize>(&mut self) -> Result<[u8; N], ReadError> {
        let mut bytes = [0; N];
        for byte in &mut bytes {
            *byte = self.take(1)?[0];
        }
        Ok(bytes)
    }

    pub fn u8(&mut self) -> Result<u8, ReadError> {
        self.bytes().map(u8::from_le_bytes)
    }

    pub fn u16(&mut self) -> Result<u16, ReadError> {
        self.bytes().map(u16::from_le_bytes)
    }

    pub fn u32(&mut self) -> Result<u32, ReadError> {
        self.bytes().map(u32::from_le_bytes)
    }

    /// A string whose length was just read. Before Excel 97, strings have a `code_page`.
    pub fn string(&mut self, length: u16, code_page: Option<&'static Encoding>) -> Result<String, ReadError> {
        let length = usize::from(length);
        if let Some(encoding) = code_page {
            let mut bytes = Vec::new();
            while bytes.len() < length {
                bytes.extend(self.take(length - bytes.len())?);
            }
            return Ok(encoding.decode_without_bom_handling(&bytes).0.into_owned());
        }
        if length == 0 && !self.has_more() {
            return Ok(String::new());
        }
        let mut flags = self.u8()?;
        let runs = (flags & HAS_RUNS != 0).then(|| self.u16()).transpose()?;
        let phonetics = (flags & HAS_PHONETICS != 0).then(|| self.u32());
        let phonetics = phonetics.transpose()?;
        let mut units = Vec::new();
        while units.len() < length {
            // Each continuation within the characters states their width again.
            if self.data.is_empty() {
                flags = self.u8()?;
                continue;
            }
            units.push(match flags & IS_WIDE {
                0 => self.u8()?.into(),
                _ => self.u16()?,
            });
        }
        self.skip(usize::from(runs.unwrap_or(0)) * 4)?;
        self.skip(phonetics.unwrap_or(0) as usize)?;
        Ok(String::from_utf16_lossy(&units))
    }
}
