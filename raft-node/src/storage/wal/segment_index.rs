//! Index of the log's segments: the segment of each entry, and the part of each segment that is still needed. Pure
//! bookkeeping, without I/O.
//!
//! The index describes the log as it was *written*. The log in memory may be ahead of it, so checkpoints are
//! taken from here.

use std::collections::{BTreeMap, VecDeque};
use std::io;

use super::record::{EntryId, Record};
use super::recover::Recovered;
use crate::storage::group_log::GroupLog;

/// A written entry.
#[derive(Clone, Copy, Debug)]
pub(super) struct StoredEntry {
    /// Sequence number of the segment.
    pub(super) segment: u64,
    pub(super) term: u64,
    /// Size of its record.
    bytes: u64,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct SegmentUsage {
    /// Size of the file.
    pub(super) size: u64,
    /// Bytes of entries that were neither purged, nor truncated, nor copied to a later segment. At 0 the
    /// segment can be deleted.
    pub(super) live: u64,
}

pub(super) struct SegmentIndex {
    pub(super) groups: BTreeMap<u32, GroupLog<StoredEntry>>,
    /// By sequence number, without gaps.
    pub(super) segments: BTreeMap<u64, SegmentUsage>,
}

impl SegmentIndex {
    pub(super) fn new(recovered: &Recovered) -> Self {
        let segments = recovered.segments.iter();
        let segments = segments.map(|(sequence, size)| {
            let (size, live) = (*size, 0);
            (*sequence, SegmentUsage { size, live })
        });
        let mut segments: BTreeMap<u64, SegmentUsage> = segments.collect();
        let mut groups = BTreeMap::new();
        for (group, log) in &recovered.groups {
            for (_, entry) in log.items() {
                segments
                    .get_mut(&entry.segment)
                    .expect("recovery names only segments that it has read")
                    .live += entry.record_bytes();
            }
            let log = log.map(|entry| StoredEntry {
                segment: entry.segment,
                term: entry.term,
                bytes: entry.record_bytes(),
            });
            groups.insert(*group, log);
        }
        Self { groups, segments }
    }

    pub(super) fn add_segment(&mut self, sequence: u64, size: u32) {
        let size = u64::from(size);
        self.segments.insert(sequence, SegmentUsage { size, live: 0 });
    }

    /// Applies a record that is written to `segment`.
    pub(super) fn apply(&mut self, segment: u64, group: u32, record: &Record) -> io::Result<()> {
        let log = self.groups.entry(group).or_default();
        let stored = |id: &EntryId| StoredEntry {
            segment,
            term: id.term,
            bytes: record.size() as u64,
        };
        let mut removed = VecDeque::new();
        let mut added = 0;
        match record {
            Record::Entry { id, .. } => {
                log.append(*id, stored(id)).map_err(io::Error::other)?;
                added = record.size() as u64;
            }
            Record::Rewrite { id, .. } => {
                if let Some(old) = log.get_mut(id.index) {
                    removed = [std::mem::replace(old, stored(id))].into();
                    added = record.size() as u64;
                }
            }
            Record::Vote(vote) => log.vote = Some(*vote),
            Record::Truncate(after) => removed = log.truncate_after(*after),
            Record::Purge(upto) => removed = log.purge(*upto),
            Record::Committed(id) => log.committed = *id,
            Record::Checkpoint(_) | Record::Synced | Record::Sealed => {}
        }
        if let Some(usage) = self.segments.get_mut(&segment) {
            usage.live += added;
        }
        for entry in removed {
            if let Some(usage) = self.segments.get_mut(&entry.segment) {
                usage.live -= entry.bytes;
            }
        }
        Ok(())
    }
}
