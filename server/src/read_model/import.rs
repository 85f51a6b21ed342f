//! Import of the feeds that releases up to cluster version 4 kept in the database.
//!
//! Their facts go into the gaps of the segments, so that readers' cursors survive the upgrade, and into the histories,
//! which keep them even if they are too old for the feed. The newest come first, because most cursors point there.
//!
//! A chunk has whole entries: log index (8), time in ms (8), number of changes (4), and the changes as in a segment.

use std::collections::{BTreeMap, VecDeque};
use std::io;

use bytes::Bytes;
use catalogue::feed::{Fact, FeedLine};
use ledger::{ShardId, Timestamp};
use proto::facts::{Reader, read_change};
use raft_node::feed::{Facts, Feed};

use super::batch::{Lines, atomic};
use super::pacer::Pacer;
use super::store::{Slot, Store, StoreError};
use super::{codec, histories, keys};

/// Imported in one round, and about the size of a segment.
const STEP_BYTES: usize = 2 << 20;
/// Keys removed in one batch.
const REMOVED_KEYS_MAX: usize = 100;

#[derive(Default)]
pub struct Import {
    /// Shards take turns.
    pending: VecDeque<OldFeed>,
    /// The database may have keys of earlier releases, and all pending imports have succeeded so far.
    may_clean_up: bool,
}

struct OldFeed {
    shard: ShardId,
    feed: Feed,
    /// Number of the oldest fact in the database.
    first: u64,
    /// Number of the newest one. If it changes, an earlier release has run again, and the import starts over.
    last: u64,
    /// The facts from this number on are imported.
    imported_from: u64,
    /// The feed has deleted imported facts at once, because of their age or its size.
    is_feed_full: bool,
}

/// Consecutive entries, oldest first, and their lines for the histories.
#[derive(Default)]
struct Part {
    entries: Vec<Facts>,
    lines: Lines,
    bytes: usize,
}

impl Import {
    /// Feeds that have nothing to import are told so.
    pub fn open(store: &Store, feeds: &BTreeMap<ShardId, Feed>) -> Result<Self, StoreError> {
        let mut pending = VecDeque::new();
        for (shard, feed) in feeds {
            match OldFeed::read(store, *shard, feed)? {
                Some(old) if !old.is_imported() => pending.push_back(old),
                _ => feed.finish_import(),
            }
        }
        Ok(Self {
            pending,
            may_clean_up: true,
        })
    }

    /// Imports about one segment, even if the writer has no time left: readers of the feed wait for it.
    pub async fn step(&mut self, slot: &Slot) {
        let mut bytes = 0;
        while bytes < STEP_BYTES {
            let Some(old) = self.pending.front_mut() else {
                return;
            };
            let Some(part) = slot.with(|store| old.next_part(store)) else {
                return;
            };
            if let Err(error) = old.fill(&part.entries).await {
                tracing::error!(shard = %old.shard, %error, "the feed of the earlier release is imported at the next start");
                return self.abandon();
            }
            bytes += part.bytes;
            if slot.with(|store| old.commit(store, part)).is_none() {
                return;
            }
            if old.is_imported() {
                tracing::info!(shard = %old.shard, "the feed of the earlier release is imported");
                old.feed.finish_import();
                self.pending.pop_front();
            } else {
                self.pending.rotate_left(1);
            }
        }
    }

    /// Ends the import and keeps what the database has.
    pub fn abandon(&mut self) {
        self.may_clean_up = false;
        self.pending.drain(..).for_each(|old| old.feed.finish_import());
    }

    /// After the import, removes the keys of earlier releases until a pause is due.
    pub fn clean_up(&mut self, slot: &Slot, pacer: &Pacer) {
        while self.may_clean_up && self.pending.is_empty() && pacer.has_time() {
            self.may_clean_up = slot.with(remove_old_keys) == Some(true);
        }
    }
}

impl OldFeed {
    fn read(store: &Store, shard: ShardId, feed: &Feed) -> Result<Option<Self>, StoreError> {
        let Some(range) = store.db.get(keys::old_range(shard))? else {
            return Ok(None);
        };
        let range = codec::read_numbers(&range);
        let [_index, first, last] = range.ok_or(StoreError::Damaged("the range of a feed"))?;
        let imported = store.db.get(keys::imported(shard))?;
        let imported_from = match imported.and_then(|bytes| codec::read_numbers(&bytes)) {
            Some([known_last, from]) if known_last == last => from,
            _ => last.saturating_add(1),
        };
        Ok(Some(Self {
            shard,
            feed: feed.clone(),
            first,
            last,
            imported_from,
            is_feed_full: false,
        }))
    }

    fn is_imported(&self) -> bool {
        self.imported_from <= self.first
    }

    /// The newest chunks that are not imported: at least one.
    fn next_part(&self, store: &Store) -> Result<Part, StoreError> {
        let damaged = || StoreError::Damaged("changes of a feed");
        let (mut part, mut end) = (Part::default(), self.imported_from);
        let keys = keys::old_chunk(self.shard, self.first)..keys::old_chunk(self.shard, end);
        let mut chunks = store.db.range(keys).rev();
        while end > self.first && part.bytes < STEP_BYTES {
            let (key, bytes) = chunks.next().ok_or_else(damaged)??;
            let first = keys::last_u64(&key).ok_or_else(damaged)?;
            let entries = read_chunk(self.shard, first, &bytes, &mut part.lines);
            let entries = entries.filter(|entries| entries.last().map(Facts::end) == Some(end));
            let entries = entries.ok_or_else(damaged)?;
            part.bytes += bytes.len() + entries.len() * size_of::<Facts>();
            part.entries.extend(entries.into_iter().rev());
            end = first;
        }
        part.entries.reverse();
        Ok(part)
    }

    /// Stores those entries that the feed lacks.
    async fn fill(&mut self, entries: &[Facts]) -> io::Result<()> {
        // Gaps are read again each time, because the node fetches facts from its peers meanwhile.
        while !self.is_feed_full {
            let missing = self.feed.gaps().into_iter().find_map(|gap| {
                let from = entries.partition_point(|facts| facts.first < gap.start);
                let to = entries.partition_point(|facts| facts.end() <= gap.end);
                (from < to).then(|| entries[from..to].to_vec())
            });
            let Some(missing) = missing else { break };
            let first = missing[0].first;
            if self.feed.fill(missing).await? {
                self.is_feed_full = self.feed.gaps().iter().any(|gap| gap.contains(&first));
            }
        }
        Ok(())
    }

    fn commit(&mut self, store: &Store, mut part: Part) -> Result<(), StoreError> {
        let from = part.entries.first().map_or(self.first, |facts| facts.first);
        part.lines
            .insert(keys::imported(self.shard), codec::numbers([self.last, from]));
        store.db.apply_batch(atomic(part.lines))?;
        self.imported_from = from;
        Ok(())
    }
}

/// The entries of a chunk whose first change has the number `first`. Adds their lines for the histories to `lines`.
fn read_chunk(shard: ShardId, first: u64, bytes: &[u8], lines: &mut Lines) -> Option<Vec<Facts>> {
    let (mut reader, mut entries, mut number) = (Reader(bytes), Vec::new(), first);
    while !reader.0.is_empty() {
        let (index, at_ms) = (reader.u64()?, reader.u64()?);
        let count = reader.u32().filter(|count| *count > 0)?;
        let (first, changes) = (number, reader.0);
        for _ in 0..count {
            let line = FeedLine {
                number,
                index,
                at: Timestamp(at_ms),
                fact: Fact::Change(read_change(&mut reader)?),
            };
            histories::put(lines, shard, &line);
            number = number.checked_add(1)?;
        }
        entries.push(Facts {
            first,
            count,
            index,
            at_ms,
            bytes: Bytes::copy_from_slice(&changes[..changes.len() - reader.0.len()]),
        });
    }
    Some(entries)
}

/// Removes some keys of earlier releases. Returns false if there were none.
fn remove_old_keys(store: &Store) -> Result<bool, StoreError> {
    let old = keys::OLD_PREFIXES
        .iter()
        .flat_map(|prefix| store.db.scan_prefix([*prefix]).keys());
    let (mut batch, mut has_keys) = (sled::Batch::default(), false);
    for key in old.take(REMOVED_KEYS_MAX) {
        batch.remove(key?);
        has_keys = true;
    }
    store.db.apply_batch(batch)?;
    Ok(has_keys)
}
