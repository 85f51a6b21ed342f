//! One group's log: entries in memory for readers, changes sent to the writer.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

use bytes::Bytes;
use futures::channel::{mpsc, oneshot};

use super::batch::{Completion, Request, Write};
use super::counters::WalCounters;
use super::record::{EntryId, Record, Vote};
use super::{closed, locked};
use crate::storage::group_log::GroupLog;
use crate::watch;

/// All groups' logs in memory.
pub(super) type SharedLogs = Arc<Mutex<BTreeMap<u32, Arc<MemoryLog>>>>;

#[derive(Clone, Debug)]
pub(super) struct MemoryEntry {
    pub(super) term: u64,
    pub(super) payload: Bytes,
}

impl MemoryEntry {
    fn bytes(&self) -> u64 {
        self.payload.len() as u64
    }
}

/// One group's log in memory. It may be ahead of the disk, never behind.
pub(super) struct MemoryLog {
    log: Mutex<GroupLog<MemoryEntry>>,
    /// Payload bytes of all entries. Changed while `log` is locked.
    bytes: AtomicU64,
    /// Index of the last entry appended by this process; 0 before the first.
    appended: watch::Sender<u64>,
}

impl MemoryLog {
    pub(super) fn new(log: GroupLog<MemoryEntry>) -> Self {
        let bytes = log.items().map(|(_, entry)| entry.bytes()).sum();
        Self {
            log: Mutex::new(log),
            bytes: AtomicU64::new(bytes),
            appended: watch::channel(0).0,
        }
    }

    fn lock(&self) -> MutexGuard<'_, GroupLog<MemoryEntry>> {
        locked(&self.log)
    }

    fn subtract(&self, removed: &VecDeque<MemoryEntry>) {
        let bytes = removed.iter().map(MemoryEntry::bytes).sum();
        self.bytes.fetch_sub(bytes, Ordering::Relaxed);
    }

    /// Whether there has never been a vote or an entry.
    pub(super) fn is_empty(&self) -> bool {
        let log = self.lock();
        log.vote.is_none() && log.last.is_none() && log.purged.is_none()
    }

    /// Up to here the group is known to have committed.
    pub(super) fn committed(&self) -> Option<EntryId> {
        self.lock().committed
    }

    /// `None` when the entry was truncated or purged.
    pub(super) fn entry(&self, index: u64) -> Option<MemoryEntry> {
        self.lock().get(index).cloned()
    }
}

impl Default for MemoryLog {
    fn default() -> Self {
        Self::new(GroupLog::default())
    }
}

/// One group's log. Clones share it.
#[derive(Clone)]
pub(crate) struct GroupWal {
    pub(super) group: u32,
    pub(super) log: Arc<MemoryLog>,
    pub(super) requests: mpsc::UnboundedSender<Request>,
    pub(super) counters: Arc<WalCounters>,
}

impl GroupWal {
    pub(crate) fn group(&self) -> u32 {
        self.group
    }

    /// The last durable vote.
    pub(crate) fn vote(&self) -> Option<Vote> {
        self.log.lock().vote
    }

    /// The purge point and the last entry.
    pub(crate) fn bounds(&self) -> (Option<EntryId>, Option<EntryId>) {
        let log = self.log.lock();
        (log.purged, log.last)
    }

    /// Up to here the group is known to have committed.
    pub(crate) fn committed(&self) -> Option<EntryId> {
        self.log.committed()
    }

    /// Payload bytes of all entries.
    pub(crate) fn bytes(&self) -> u64 {
        self.log.bytes.load(Ordering::Relaxed)
    }

    /// Index of the last entry that has to be removed so that at most `keep` payload bytes remain; `None` if
    /// there are no more.
    pub(crate) fn last_beyond(&self, keep: u64) -> Option<u64> {
        let log = self.log.lock();
        let mut excess = self.bytes().checked_sub(keep).filter(|excess| *excess > 0)?;
        let beyond = log.items().find(|(_, entry)| {
            excess = excess.saturating_sub(entry.bytes());
            excess == 0
        });
        beyond.map(|(index, _)| index)
    }

    /// The entries of `range` that are in the log. Stops before the payloads exceed `bytes_max`, but returns
    /// at least one entry if there is one.
    pub(crate) fn read(&self, range: impl RangeBounds<u64>, bytes_max: usize) -> Vec<(EntryId, Bytes)> {
        let log = self.log.lock();
        let from = match range.start_bound() {
            Bound::Included(index) => *index,
            Bound::Excluded(index) => index.saturating_add(1),
            Bound::Unbounded => 0,
        };
        let to = match range.end_bound() {
            Bound::Included(index) => index.saturating_add(1),
            Bound::Excluded(index) => *index,
            Bound::Unbounded => u64::MAX,
        };
        let mut bytes = 0;
        let mut read = Vec::new();
        for index in from.max(log.first())..to.min(log.end()) {
            let Some(entry) = log.get(index) else { break };
            bytes += entry.payload.len();
            if bytes > bytes_max && !read.is_empty() {
                break;
            }
            let term = entry.term;
            read.push((EntryId { term, index }, entry.payload.clone()));
        }
        read
    }

    /// Saves a vote. It is durable on return.
    ///
    /// # Errors
    /// The vote may or may not survive a restart, so the node must not act on it.
    pub(crate) async fn save_vote(&self, vote: Vote) -> io::Result<()> {
        let (done, saved) = completion();
        self.send(vec![Record::Vote(vote)], None, true, Some(done));
        saved.await.unwrap_or_else(|_| Err(closed()))?;
        self.log.lock().vote = Some(vote);
        Ok(())
    }

    /// Appends entries. They are readable on return, and durable when `done` is called with `Ok`.
    ///
    /// # Errors
    /// The entries do not follow the log; `done` is not called. `done` receives an error when the entries may
    /// or may not survive a restart.
    pub(crate) fn append(&self, entries: Vec<(EntryId, Bytes)>, done: Completion) -> io::Result<()> {
        let mut log = self.log.lock();
        let mut records = Vec::with_capacity(entries.len());
        for (id, payload) in entries {
            let entry = MemoryEntry {
                term: id.term,
                payload: payload.clone(),
            };
            let bytes = entry.bytes();
            log.append(id, entry)
                .map_err(|error| io::Error::new(io::ErrorKind::InvalidInput, error))?;
            self.log.bytes.fetch_add(bytes, Ordering::Relaxed);
            records.push(Record::Entry { id, payload });
        }
        let last = log.last.map_or(0, |last| last.index);
        // Sent while the log is locked, so that the queue and the memory have the same order.
        self.send(records, log.committed, true, Some(done));
        drop(log);
        self.log.appended.publish(last);
        Ok(())
    }

    /// Waits until every earlier request is durable.
    pub(crate) async fn sync(&self) -> io::Result<()> {
        let (done, synced) = completion();
        self.send(Vec::new(), None, true, Some(done));
        synced.await.unwrap_or_else(|_| Err(closed()))
    }

    /// Removes all entries after `after`. Durable before any later append is.
    pub(crate) fn truncate_after(&self, after: Option<EntryId>) {
        let mut log = self.log.lock();
        let removed = log.truncate_after(after);
        self.log.subtract(&removed);
        if !removed.is_empty() {
            self.send(vec![Record::Truncate(after)], None, false, None);
        }
    }

    /// Removes all entries up to `upto`. A durable snapshot must cover them.
    pub(crate) fn purge(&self, upto: EntryId) {
        let mut log = self.log.lock();
        self.log.subtract(&log.purge(upto));
        self.send(vec![Record::Purge(upto)], log.committed, false, None);
    }

    /// Notes how far the group has committed. Sends no request: the newest mark is written with the group's
    /// next append or purge, and when the log is closed. A lost mark only makes the next start slower.
    pub(crate) fn save_committed(&self, committed: Option<EntryId>) {
        self.log.lock().committed = committed;
    }

    /// Index of the last entry appended by this process; 0 before the first.
    pub(crate) fn appended(&self) -> watch::Receiver<u64> {
        self.log.appended.receiver()
    }

    fn send(&self, records: Vec<Record>, committed: Option<EntryId>, durable: bool, done: Option<Completion>) {
        let write = Write {
            group: self.group,
            records,
            committed,
            durable,
            done,
        };
        self.counters.submitted.fetch_add(1, Ordering::Relaxed);
        if let Err(refused) = self.requests.unbounded_send(Request::Write(write)) {
            refused.into_inner().fail_closed();
        }
    }
}

/// A completion, and the receiver of its result.
fn completion() -> (Completion, oneshot::Receiver<io::Result<()>>) {
    let (sender, receiver) = oneshot::channel();
    let done: Completion = Box::new(move |result| {
        // Sending fails when the waiting call was cancelled.
        let _ = sender.send(result);
    });
    (done, receiver)
}
