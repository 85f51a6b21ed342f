//! Changes of a file's contents that are kept until a sync covers them.

use bytes::Bytes;

/// A disk writes this many bytes whole or not at all.
pub(crate) const SECTOR_BYTES: usize = 512;

#[derive(Clone)]
pub(crate) enum FileOp {
    Write { offset: u64, bytes: Bytes },
    SetLen(u64),
}

impl FileOp {
    /// The parts of which each may reach the disk without the others.
    pub(crate) fn sectors(&self) -> Vec<Self> {
        let Self::Write { offset, bytes } = self else {
            return vec![self.clone()];
        };
        let mut sectors = Vec::new();
        let mut start = 0;
        while start < bytes.len() {
            let offset = offset + start as u64;
            let left_in_sector = SECTOR_BYTES - offset as usize % SECTOR_BYTES;
            let end = bytes.len().min(start + left_in_sector);
            sectors.push(Self::Write {
                offset,
                bytes: bytes.slice(start..end),
            });
            start = end;
        }
        sectors
    }
}
