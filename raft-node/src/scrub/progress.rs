//! Position and findings of the passes over one kind of file, and the file `scrub` that stores those of all kinds.
//!
//! The file is a Protobuf message followed by its CRC-32. Without an intact one, all passes begin again.

use std::collections::BTreeMap;
use std::io;

use bytes::Bytes;
use prost::Message;

use super::Checked;
use crate::platform::Disk;
use crate::storage::StorageError;
use crate::storage::file::{read_whole, replace_atomically};
use crate::storage::read_back::damage;

const PATH: &str = "scrub";

/// Counts and findings are those of the running pass, or else of the last one.
#[derive(Clone, PartialEq, Message)]
pub struct Progress {
    // Persisted: never reuse a tag.
    /// When this kind was first scheduled, in ms since the Unix epoch.
    #[prost(uint64, tag = "1")]
    created_ms: u64,
    /// When the last complete pass ended.
    #[prost(uint64, optional, tag = "2")]
    pub finished_ms: Option<u64>,
    /// The running pass has checked all names up to this one.
    #[prost(string, optional, tag = "3")]
    pub(super) cursor: Option<String>,
    #[prost(uint64, tag = "4")]
    pub files: u64,
    #[prost(uint64, tag = "5")]
    pub bytes: u64,
    #[prost(string, repeated, tag = "6")]
    pub repaired: Vec<String>,
    /// Files that could not be checked or repaired, with the reasons. They stay until a check succeeds.
    #[prost(btree_map = "string, string", tag = "7")]
    pub unrepaired: BTreeMap<String, String>,
    /// Why the pass was given up.
    #[prost(string, optional, tag = "8")]
    pub error: Option<String>,
}

#[derive(Clone, PartialEq, Message)]
struct Stored {
    // Persisted: never reuse a tag.
    #[prost(btree_map = "string, message", tag = "1")]
    kinds: BTreeMap<String, Progress>,
}

impl Progress {
    pub(super) fn new(created_ms: u64) -> Self {
        Self {
            created_ms,
            ..Self::default()
        }
    }

    pub(super) fn is_running(&self) -> bool {
        self.cursor.is_some()
    }

    /// A time far in the future is due too: the clock was wrong then.
    pub(super) fn is_due(&self, now_ms: u64, interval_ms: u64) -> bool {
        let is_old = |finished_ms: u64| finished_ms.abs_diff(now_ms) >= interval_ms;
        self.error.is_some() || self.finished_ms.is_none_or(is_old)
    }

    pub(super) fn overdue_ms(&self, now_ms: u64, interval_ms: u64) -> u64 {
        let age_ms = now_ms.saturating_sub(self.finished_ms.unwrap_or(self.created_ms));
        age_ms.saturating_sub(interval_ms.saturating_mul(2))
    }

    pub(super) fn begin(&mut self) {
        (self.cursor, self.error) = (Some(String::new()), None);
        (self.files, self.bytes) = (0, 0);
        self.repaired.clear();
    }

    /// Records the findings of a check. Returns the number of damaged files that were not known before.
    pub(super) fn record(&mut self, name: &str, checked: &Checked) -> u64 {
        let was_known = self.unrepaired.remove(name).is_some();
        match &checked.error {
            Some(reason) => drop(self.unrepaired.insert(name.to_owned(), reason.clone())),
            None if checked.damaged > 0 => self.repaired.push(name.to_owned()),
            None => {}
        }
        if was_known { 0 } else { checked.damaged }
    }
}

/// The stored progress by the name of its kind; empty if none was stored.
pub(super) async fn load(disk: &dyn Disk) -> io::Result<BTreeMap<String, Progress>> {
    let bytes = read_whole(disk, PATH).await;
    let Some(bytes) = bytes.map_err(StorageError::into_io)? else {
        return Ok(BTreeMap::new());
    };
    match bytes.split_last_chunk::<4>() {
        Some((body, sum)) if crc32fast::hash(body).to_be_bytes() == *sum => {
            Ok(Stored::decode(body).map_err(damage)?.kinds)
        }
        _ => Err(damage("its checksum does not match")),
    }
}

pub(super) async fn store(disk: &dyn Disk, kinds: BTreeMap<String, Progress>) -> io::Result<()> {
    let mut bytes = Stored { kinds }.encode_to_vec();
    let sum = crc32fast::hash(&bytes);
    bytes.extend(sum.to_be_bytes());
    let written = replace_atomically(disk, "", PATH, vec![Bytes::from(bytes)]).await;
    written.map_err(StorageError::into_io)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pass_is_due_after_one_interval_and_overdue_after_two() {
        let mut progress = Progress::new(1_000);
        assert!(progress.is_due(1_000, 100), "the first pass");
        assert_eq!(progress.overdue_ms(1_205, 100), 5);
        progress.finished_ms = Some(2_000);
        let due = [1_900, 1_901, 2_099, 2_100].map(|now_ms| progress.is_due(now_ms, 100));
        assert_eq!(due, [true, false, false, true]);
        let overdue = [0, 2_200, 2_201].map(|now_ms| progress.overdue_ms(now_ms, 100));
        assert_eq!(overdue, [0, 0, 1]);
    }

    #[test]
    fn damage_is_counted_once_and_reported_until_it_is_repaired() {
        let checked = |error: Option<&str>| Checked {
            bytes: 0,
            damaged: 1,
            error: error.map(str::to_owned),
        };
        let mut progress = Progress::new(0);
        assert_eq!(progress.record("a", &checked(Some("no peer"))), 1);
        progress.begin();
        assert_eq!(progress.record("a", &checked(Some("no peer"))), 0);
        assert_eq!(progress.unrepaired["a"], "no peer");
        assert_eq!(progress.record("a", &checked(None)), 0);
        assert!(progress.unrepaired.is_empty());
        assert_eq!(progress.repaired, ["a"]);
    }
}
