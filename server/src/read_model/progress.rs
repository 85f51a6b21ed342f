//! The database's position in a group's feed. It is written after the last lines of a batch; after a crash before that,
//! the batch is written again.

use std::ops::Range;

use ledger::ShardId;
use proto::facts::Reader;

use super::store::{Store, StoreError};
use super::{codec, keys};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Number of the last fact that the buyers' lists include.
    pub last: u64,
    /// The facts up to `last` that the histories lack, ascending. No range is empty.
    pub unindexed: Vec<Range<u64>>,
}

impl Progress {
    pub fn read(store: &Store, group: ShardId) -> Result<Self, StoreError> {
        let damaged = || StoreError::Damaged("the progress in a feed");
        let mut progress = match store.db.get(keys::indexed(group))? {
            Some(bytes) => Self::decode(&bytes).ok_or_else(damaged)?,
            None => Self::default(),
        };
        // It differs after an earlier release has run, which keeps only the lists.
        if let Some(listed) = store.db.get(keys::listed(group))? {
            progress.skip_to(keys::last_u64(&listed).ok_or_else(damaged)?);
        }
        Ok(progress)
    }

    pub fn put(&self, batch: &mut sled::Batch, group: ShardId) {
        for (key, value) in self.lines(group) {
            batch.insert(key, value);
        }
    }

    /// Its keys and values. If only `last` has grown, they can be written one after the other: until the second is
    /// stored, [`Self::read`] returns the earlier progress.
    pub fn lines(&self, group: ShardId) -> [(Vec<u8>, Vec<u8>); 2] {
        let bounds = self.unindexed.iter().flat_map(|range| [range.start, range.end]);
        let indexed = codec::numbers([self.last].into_iter().chain(bounds));
        [
            (keys::indexed(group), indexed),
            (keys::listed(group), codec::numbers([self.last])),
        ]
    }

    /// Notes that the lists have got to `last` without the feed.
    pub fn skip_to(&mut self, last: u64) {
        let skipped = self.last + 1..last + 1;
        self.last = last;
        match self.unindexed.last_mut() {
            _ if skipped.is_empty() => {}
            Some(range) if range.end >= skipped.start => range.end = range.end.max(skipped.end),
            _ => self.unindexed.push(skipped),
        }
    }

    /// Removes the facts before number `end` from the range at `position`.
    pub fn index_until(&mut self, position: usize, end: u64) {
        self.unindexed[position].start = end;
        self.unindexed.retain(|range| !range.is_empty());
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let mut reader = Reader(bytes);
        let (last, mut unindexed) = (reader.u64()?, Vec::new());
        while !reader.0.is_empty() {
            let range = reader.u64()?..reader.u64()?;
            unindexed.push((!range.is_empty()).then_some(range)?);
        }
        Some(Self { last, unindexed })
    }
}
