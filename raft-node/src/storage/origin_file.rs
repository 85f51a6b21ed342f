//! The file `origin`: the state with which a restored or recovered cluster began.
//!
//! Persisted: the CRC-32 of the rest of the file and the origin's id, both in hex, and its description, separated by
//! spaces.

use std::fmt;

use super::{StorageError, file};
use crate::platform::Disk;

pub const ORIGIN_FILE: &str = "origin";

/// The state that a restore or a recovery has written into the data directories of a new cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    /// Hash of that state. Only this is compared.
    pub id: u64,
    /// For operators: the backup, or the surviving data.
    pub source: String,
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "origin {:016x}: {}", self.id, self.source)
    }
}

impl Origin {
    /// `None` if the directory has no origin.
    pub(crate) async fn read(disk: &dyn Disk) -> Result<Option<Self>, StorageError> {
        let bytes = file::read_whole(disk, ORIGIN_FILE).await?;
        let damaged = || StorageError::damaged(ORIGIN_FILE, 0, None, "its checksum does not match");
        bytes.map(|bytes| Self::decode(&bytes).ok_or_else(damaged)).transpose()
    }

    /// Durable when this returns.
    pub async fn write(&self, disk: &dyn Disk) -> Result<(), StorageError> {
        file::replace_atomically(disk, "", ORIGIN_FILE, vec![self.encode().into()]).await
    }

    pub(crate) fn encode(&self) -> String {
        let text = format!("{:016x} {}\n", self.id, self.source);
        format!("{:08x} {text}", crc32fast::hash(text.as_bytes()))
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (_, text) = std::str::from_utf8(bytes).ok()?.split_once(' ')?;
        let (id, source) = text.strip_suffix('\n')?.split_once(' ')?;
        let origin = Self {
            id: u64::from_str_radix(id, 16).ok()?,
            source: source.to_owned(),
        };
        (origin.encode().as_bytes() == bytes).then_some(origin)
    }
}
