//! A group's feed: the numbered facts that its state machine reports for applied entries (P12, ADR 0091).
//!
//! ```text
//!  Applier ──append──► tail (memory) ──seal──► segment (memory) ──write, sync──► feed/*.seg ◄──fetch── peers
//! ```
//!
//! Facts follow from the log, so they have the same numbers and bytes on every replica. Requests wait for no sync of
//! the feed: the tail is sealed at every snapshot, the snapshot is saved after that segment is durable, and a replay of
//! the log restores the rest.
//!
//! Segments never change. An installed snapshot or a damaged file leaves a *gap*, which [`fetch`] fills from peers. A
//! gap that no member can fill is *lost*, as are facts that have expired.

pub(crate) mod fetch;
mod files;
mod index;
pub(crate) mod scrub;
mod segment;
#[cfg(all(test, not(madsim)))]
mod tests;

use std::io;
use std::ops::Range;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

pub use self::files::read_stored;
pub(crate) use self::files::{Files, write_beginning};
use self::index::{Index, Location};
use self::segment::SegmentName;
use crate::generation::is_filler;
pub use crate::machine::Facts;
use crate::storage::read_back::is_damage;

/// Applying entries waits while so many bytes of a group's facts are not written.
const UNWRITTEN_BYTES_MAX: usize = 32 << 20;

#[derive(Clone, Debug)]
pub struct FeedOptions {
    /// A segment is deleted when the group's newest fact is this much newer than all of its facts. Default 30 days.
    pub keep_ms: u64,
    /// Groups whose facts do not expire by age. Default none.
    pub permanent_groups: Vec<u32>,
    /// Above this size, the oldest segments of a group are deleted. Default 1 GiB.
    pub bytes_max: u64,
    /// Size at which a segment is written. Default 2 MiB.
    pub segment_bytes: usize,
    /// No gap counts as lost until [`Feed::finish_import`]. Default false.
    pub awaits_import: bool,
}

impl Default for FeedOptions {
    fn default() -> Self {
        Self {
            keep_ms: 30 * 24 * 3_600_000,
            permanent_groups: Vec::new(),
            bytes_max: 1 << 30,
            segment_bytes: 2 << 20,
            awaits_import: false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum FeedError {
    /// The facts have expired, no member of the group has them, or a repair has skipped their numbers. The feed
    /// continues with `first`.
    #[error("facts before number {first} are no longer kept")]
    Gone { first: u64 },
    /// This replica is fetching the facts, or cannot read them now.
    #[error("this node does not have these facts now")]
    Unavailable,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FeedStatus {
    /// Number of the oldest fact that is kept.
    pub first: u64,
    /// Number of the next fact.
    pub end: u64,
    /// Facts that this replica still has to fetch.
    pub missing: u64,
    /// Size of the segments.
    pub bytes: u64,
    /// Segments that were found damaged since the node started.
    pub damaged: u64,
}

/// This node's replica of a group's feed. Clones share it.
#[derive(Clone)]
pub struct Feed(Arc<Shared>);

/// Tells whether any clone of a feed is left.
pub(crate) struct WeakFeed(Weak<Shared>);

impl WeakFeed {
    pub(crate) fn is_in_use(&self) -> bool {
        self.0.strong_count() > 0
    }
}

struct Shared {
    group: u32,
    files: Arc<Files>,
    index: Mutex<Index>,
    /// Held while segments are written or deleted.
    writing: futures::lock::Mutex<()>,
}

impl Feed {
    /// Opens the feed of a state that was restored from a snapshot, and whose next fact has the number `end`.
    ///
    /// Later segments are deleted: the replay writes them again, unless an operator has had their entries skipped.
    pub(crate) async fn open(files: Arc<Files>, group: u32, end: u64) -> io::Result<Self> {
        let mut index = Index::new(files.options.awaits_import);
        let mut obsolete = Vec::new();
        for name in files.list(group).await? {
            if name.first < end && index.end() <= name.first {
                index.add(name, None);
            } else {
                obsolete.push(name);
            }
        }
        files.remove(group, &obsolete).await?;
        index.skip_to(end);
        index.restore_first(files.read_first(group).await?);
        Ok(Self(Arc::new(Shared {
            group,
            files,
            index: Mutex::new(index),
            writing: futures::lock::Mutex::new(()),
        })))
    }

    pub(crate) fn downgrade(&self) -> WeakFeed {
        WeakFeed(Arc::downgrade(&self.0))
    }

    pub fn status(&self) -> FeedStatus {
        self.index().status()
    }

    /// The numbers from the oldest fact that is kept to the next fact. Cheaper than [`Self::status`].
    pub fn range(&self) -> Range<u64> {
        self.index().range()
    }

    /// Whole entries, from the one with fact `from` on, until they have `limit` facts from there or their segment ends.
    /// Empty if the replica has not reached `from`.
    pub async fn read(&self, from: u64, limit: usize) -> Result<Vec<Facts>, FeedError> {
        let wanted = from..from.saturating_add(limit as u64);
        let selected = self.select(from, |entries| {
            let skipped = entries.partition_point(|facts| facts.end() <= wanted.start);
            let rest = entries[skipped..].iter();
            let rest = rest.take_while(|facts| facts.first < wanted.end);
            rest.cloned().collect()
        });
        let mut entries = selected.await?;
        match entries.iter().position(is_filler) {
            Some(0) => {
                let first = entries[0].index + 1;
                return Err(FeedError::Gone { first });
            }
            Some(filler) => entries.truncate(filler),
            None => {}
        }
        Ok(entries)
    }

    /// Whole entries of about `bytes` that end before fact `end`. Empty if the replica has not reached it.
    async fn read_before(&self, end: u64, bytes: usize) -> Result<Vec<Facts>, FeedError> {
        self.select(end.saturating_sub(1), |entries| {
            let entries = &entries[..entries.partition_point(|facts| facts.first < end)];
            let mut size = 0;
            let last = entries.iter().rev().take_while(|facts| {
                let has_room = size < bytes;
                size += facts.size();
                has_room
            });
            entries[entries.len() - last.count()..].to_vec()
        })
        .await
    }

    /// Selects from the entries of the segment or tail that contains fact `number`.
    async fn select(&self, number: u64, select: impl FnOnce(&[Facts]) -> Vec<Facts>) -> Result<Vec<Facts>, FeedError> {
        let name = match self.index().locate(number)? {
            Location::Memory(entries) => return Ok(select(entries)),
            Location::File(name) => name,
        };
        let group = self.0.group;
        let error = match self.0.files.load(group, name).await {
            Ok(entries) => return Ok(select(&entries)),
            Err(error) => error,
        };
        // A segment that has just expired is no longer in the index.
        if is_damage(&error) && self.discard(name) {
            tracing::error!(group, first = name.first, %error, "a segment of the feed is damaged and will be fetched again");
        } else {
            tracing::warn!(group, first = name.first, %error, "a segment of the feed cannot be read");
        }
        Err(FeedError::Unavailable)
    }

    /// Turns a damaged segment into a gap, and sets its file aside. Returns false if it was removed before.
    fn discard(&self, name: SegmentName) -> bool {
        let is_discarded = self.index().discard(name);
        if is_discarded {
            self.write_in_background();
        }
        is_discarded
    }

    /// The ranges of facts that this replica lacks, lost ones included, newest first.
    pub fn gaps(&self) -> Vec<Range<u64>> {
        self.index().gaps()
    }

    /// Stores consecutive entries as a segment, if they lie in a gap. Returns whether they do.
    ///
    /// # Errors
    /// The entries are not consecutive, or the segment cannot be written. It stays readable in memory then.
    pub async fn fill(&self, entries: Vec<Facts>) -> io::Result<bool> {
        let name = SegmentName::of(&entries).ok_or(io::ErrorKind::InvalidInput)?;
        if !self.index().fill(name, entries.into()) {
            return Ok(false);
        }
        self.write().await.map(|()| true)
    }

    /// Reports that no facts will come from the data of an earlier release: see [`FeedOptions::awaits_import`].
    pub fn finish_import(&self) {
        self.index().awaits_import = false;
    }

    /// Adds the facts of an applied entry. Waits only if the disk is far behind.
    pub(crate) async fn append(&self, facts: Facts) -> io::Result<()> {
        let unwritten = {
            let mut index = self.index();
            index.append(facts);
            if index.tail_bytes() < self.0.files.options.segment_bytes {
                return Ok(());
            }
            index.seal();
            index.unwritten_bytes()
        };
        if unwritten > UNWRITTEN_BYTES_MAX {
            return self.write().await;
        }
        self.write_in_background();
        Ok(())
    }

    /// Ends the present segment, so that [`Self::write`] makes all facts so far durable.
    pub(crate) fn seal(&self) {
        self.index().seal();
    }

    /// Continues with fact `end` after a snapshot was installed.
    pub(crate) fn skip_to(&self, end: u64) {
        self.index().skip_to(end);
    }

    /// While the feed is hidden, it gives no facts to readers and peers.
    pub(crate) fn set_hidden(&self, is_hidden: bool) {
        self.index().is_hidden = is_hidden;
    }

    /// Deletes the facts from number `end` on, durably.
    pub(crate) async fn rewind(&self, end: u64) -> io::Result<()> {
        let feed = self.clone();
        let work = async move {
            let _writing = feed.0.writing.lock().await;
            let dropped = feed.index().rewind(end);
            feed.0.files.remove(feed.0.group, &dropped).await
        };
        self.0.files.run(work).await
    }

    /// Returns when all sealed segments are durable. On a full disk it waits for space.
    pub(crate) async fn write(&self) -> io::Result<()> {
        let feed = self.clone();
        self.0.files.run(async move { feed.write_now().await }).await
    }

    fn write_in_background(&self) {
        let feed = self.clone();
        self.0.files.spawn(async move {
            // The segment stays in memory. The next snapshot tries again, and fails if this does.
            if let Err(error) = feed.write_now().await {
                tracing::error!(group = feed.0.group, %error, "the feed cannot be written");
            }
        });
    }

    async fn write_now(&self) -> io::Result<()> {
        let _writing = self.0.writing.lock().await;
        let (group, files) = (self.0.group, &self.0.files);
        loop {
            // First, because a fetched segment can have the name of a damaged one, and because it may free the space.
            let (cleanup, unwritten) = {
                let mut index = self.index();
                index.expire(self.keep_ms(), files.options.bytes_max);
                (index.take_cleanup(), index.first_unwritten())
            };
            files.clean_up(group, cleanup).await?;
            let Some((name, entries)) = unwritten else {
                return Ok(());
            };
            files.store(group, name, entries).await?;
            self.index().mark_written(name);
        }
    }

    fn keep_ms(&self) -> u64 {
        let options = &self.0.files.options;
        if options.permanent_groups.contains(&self.0.group) {
            u64::MAX
        } else {
            options.keep_ms
        }
    }

    // Nothing that runs under this lock leaves the index half changed.
    fn index(&self) -> MutexGuard<'_, Index> {
        self.0.index.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
