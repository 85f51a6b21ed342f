//! The proof that no caller was answered for the entry at which a group has [halted](crate::halt).
//!
//! Only the node that has proposed an entry can know this, and only when it applies the entry for the first
//! time. It writes the file `halts/<group>`: index and term as big-endian 64-bit words. Losing the file is safe:
//! the entry then counts as possibly acknowledged.

use std::sync::Arc;

use super::error::StorageError;
use super::file::{read_whole, replace_atomically};
use crate::platform::Disk;

const DIRECTORY: &str = "halts";

/// The record of one group.
pub(crate) struct HaltRecord {
    disk: Arc<dyn Disk>,
    path: String,
}

impl HaltRecord {
    pub(crate) fn new(disk: Arc<dyn Disk>, group: u32) -> Self {
        let path = format!("{DIRECTORY}/{group:08x}");
        Self { disk, path }
    }

    /// Records that this entry has panicked before its callers were answered.
    pub(crate) async fn write(&self, index: u64, term: u64) -> Result<(), StorageError> {
        let pieces = vec![encode(index, term).into()];
        replace_atomically(&*self.disk, DIRECTORY, &self.path, pieces).await
    }

    /// Whether [`Self::write`] was called for this entry, in this process or an earlier one.
    pub(crate) async fn names(&self, index: u64, term: u64) -> Result<bool, StorageError> {
        let stored = read_whole(&*self.disk, &self.path).await?;
        Ok(stored.is_some_and(|stored| stored == encode(index, term)))
    }
}

fn encode(index: u64, term: u64) -> Vec<u8> {
    [index.to_be_bytes(), term.to_be_bytes()].concat()
}
