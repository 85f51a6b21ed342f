//! openraft's storage interface for one group's log.
//!
//! This module only translates. [`super::wal`] orders the writes, makes them durable and recovers them;
//! [`super::codec`] defines the bytes.

use std::fmt::Debug;
use std::io;
use std::ops::RangeBounds;

use bytes::Bytes;
use openraft::entry::RaftEntry;
use openraft::storage::RaftLogStorage;
use openraft::{OptionalSend, RaftLogReader};

use super::codec;
use super::wal::GroupWal;
use super::wal::record::EntryId;
use crate::entry_observer::StoredPromises;
use crate::types::{Entry, IoFlushed, LogId, LogState, TypeConfig, Vote};
use crate::watch;

/// Payload bytes in one replication message. A single entry may be larger.
const REPLICATION_BYTES_MAX: usize = 1 << 20;

/// One group's log. Clones share it.
#[derive(Clone)]
pub struct LogStore {
    wal: GroupWal,
}

impl LogStore {
    pub(super) fn new(wal: GroupWal) -> Self {
        Self { wal }
    }

    /// Waits until everything that was appended, truncated and purged before this call is durable.
    pub(crate) async fn sync(&self) -> io::Result<()> {
        self.wal.sync().await
    }

    /// Index of the last entry appended since the start of this process; 0 before the first.
    pub(crate) fn appended(&self) -> watch::Receiver<u64> {
        self.wal.appended()
    }

    pub(crate) fn promises(&self) -> StoredPromises {
        StoredPromises {
            term: self.wal.vote().map_or(0, |vote| vote.term),
            last_index: self.wal.bounds().1.map_or(0, |last| last.index),
        }
    }

    /// The last entry, also if it was purged.
    pub(crate) fn last_id(&self) -> Option<EntryId> {
        self.wal.bounds().1
    }

    /// Payload bytes of all entries.
    pub(crate) fn bytes(&self) -> u64 {
        self.wal.bytes()
    }

    /// Index of the last entry that has to be purged so that at most `keep` payload bytes remain; `None` if
    /// there are no more.
    pub(crate) fn last_beyond(&self, keep: u64) -> Option<u64> {
        self.wal.last_beyond(keep)
    }

    /// Like reading, without decoding the payloads. Returns at most `bytes_max` payload bytes, but at least
    /// one entry if there is one.
    pub(crate) fn read_encoded(&self, range: impl RangeBounds<u64>, bytes_max: usize) -> Vec<(EntryId, Bytes)> {
        self.wal.read(range, bytes_max)
    }

    fn read(&self, range: impl RangeBounds<u64>, bytes_max: usize) -> io::Result<Vec<Entry>> {
        self.wal.read(range, bytes_max).into_iter().map(decode).collect()
    }
}

fn decode((id, payload): (EntryId, Bytes)) -> io::Result<Entry> {
    let payload = codec::decode_payload(payload).map_err(|error| {
        io::Error::new(
            io::ErrorKind::InvalidData,
            format!("log entry {} cannot be decoded: {error}", id.index),
        )
    })?;
    Ok(Entry::new(codec::log_id(id), payload))
}

impl RaftLogReader<TypeConfig> for LogStore {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry>, io::Error> {
        self.read(range, usize::MAX)
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        Ok(self.wal.vote().map(codec::vote))
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> Result<Vec<Entry>, io::Error> {
        self.read(start..end, REPLICATION_BYTES_MAX)
    }
}

impl RaftLogStorage<TypeConfig> for LogStore {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> Result<LogState, io::Error> {
        let (purged, last) = self.wal.bounds();
        Ok(LogState {
            last_purged_log_id: purged.map(codec::log_id),
            last_log_id: last.map(codec::log_id),
        })
    }

    async fn get_log_reader(&mut self) -> Self::LogReader {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        self.wal.save_vote(codec::vote_record(vote)).await
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        self.wal.save_committed(committed.as_ref().map(codec::entry_id));
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        Ok(self.wal.committed().map(codec::log_id))
    }

    async fn append<I>(&mut self, entries: I, callback: IoFlushed) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let entries = entries
            .into_iter()
            .map(|entry| (codec::entry_id(&entry.log_id), codec::encode_payload(&entry.payload)))
            .collect();
        self.wal
            .append(entries, Box::new(|result| callback.io_completed(result)))
    }

    async fn truncate_after(&mut self, last_log_id: Option<LogId>) -> Result<(), io::Error> {
        probes::reached(probes::Mark::LogTruncated);
        self.wal.truncate_after(last_log_id.as_ref().map(codec::entry_id));
        Ok(())
    }

    async fn purge(&mut self, log_id: LogId) -> Result<(), io::Error> {
        probes::reached(probes::Mark::LogPurged);
        self.wal.purge(codec::entry_id(&log_id));
        Ok(())
    }
}
