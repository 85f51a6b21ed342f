//! The only writer of the read model: writes queued changes to the feed, updates the buyers' lists, and
//! rebuilds shards that lack changes.
//!
//! It runs on a thread of its own and pauses regularly, because applying entries and serving buyers have
//! priority. Nothing waits for it, so a database that fails or hangs affects only this thread.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::PathBuf;
use std::sync::{Arc, Weak};
use std::time::Duration;

use ledger::{Ledger, ShardId};
use raft_node::platform::Clock;

use super::change_queue::{ChangeQueue, Entry, QUEUED_CHANGES_MAX, QueuedChanges};
use super::codec::FeedRange;
use super::feed_batch::FeedBatch;
use super::lists;
use super::prune;
use super::rebuild::Rebuild;
use super::store::{self, Owner, Slot, Store, StoreError};
use crate::shared_state::SharedState;

#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// Pause between two rounds of work, in which changes accumulate.
    pub pause: Duration,
    /// Longest work without a pause.
    pub work_max: Duration,
    /// Time between two flushes of the database to disk.
    pub flush_interval: Duration,
    /// Time between two rebuilds of the same shard, or two attempts to open a database.
    pub retry_interval: Duration,
}

impl Default for Schedule {
    fn default() -> Self {
        Self {
            pause: Duration::from_millis(100),
            // 4 % of a core, because a rush needs the cores for applying entries.
            work_max: Duration::from_millis(4),
            flush_interval: Duration::from_secs(2),
            retry_interval: Duration::from_secs(60),
        }
    }
}

/// The part of each shard's feed that the database has.
type FeedRanges = BTreeMap<ShardId, Option<FeedRange>>;
/// The log index up to which each shard's lists are complete.
type ListIndexes = BTreeMap<ShardId, u64>;

/// Time between two attempts to open a database that was closed because the disk is full.
const DISK_FULL_RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// Changes after which a batch is written.
const BATCH_CHANGES: usize = 1_000;

/// Which database is written, and how often.
pub struct Options {
    /// Directory of the databases.
    pub root: PathBuf,
    pub owner: Owner,
    pub schedule: Schedule,
    /// Changes that each shard's feed keeps. Some more may remain, because they are removed in chunks.
    pub feed_changes_max: u64,
}

pub struct Writer {
    changes: Arc<ChangeQueue>,
    slot: Arc<Slot>,
    ledgers: BTreeMap<ShardId, Arc<SharedState<Ledger>>>,
    clock: Arc<dyn Clock>,
    options: Options,
    /// The part of each shard's feed that the database has; `None` for a shard that must be rebuilt.
    feeds: BTreeMap<ShardId, Option<FeedRange>>,
    /// Number of each shard's last change that is in the buyers' lists.
    listed: BTreeMap<ShardId, u64>,
    /// When each shard was last rebuilt; under `None`, when a database was last opened.
    attempted_at: BTreeMap<Option<ShardId>, Duration>,
    /// End of the last pause.
    resumed_at: Duration,
    /// Lock of the directory, held from the first attempt to open a database.
    lock: Option<File>,
    /// Number of the newest database that this process has used.
    newest: u64,
    /// The previous database, which readers may still use.
    previous: Weak<Store>,
    /// The database is closed because the disk is full. Changes stay in the queue meanwhile.
    disk_full: bool,
    /// Changes written since the last flush. A database that is closed because the disk is full loses them,
    /// and gets them again when it is opened.
    unflushed: Vec<QueuedChanges>,
}

impl Writer {
    pub fn new(
        changes: Arc<ChangeQueue>,
        slot: Arc<Slot>,
        ledgers: BTreeMap<ShardId, Arc<SharedState<Ledger>>>,
        clock: Arc<dyn Clock>,
        options: Options,
    ) -> Self {
        Self {
            changes,
            slot,
            ledgers,
            resumed_at: clock.monotonic(),
            clock,
            options,
            feeds: BTreeMap::new(),
            listed: BTreeMap::new(),
            attempted_at: BTreeMap::new(),
            lock: None,
            newest: 0,
            previous: Weak::new(),
            disk_full: false,
            unflushed: Vec::new(),
        }
    }

    /// Blocks its thread until [`ChangeQueue::stop`] is called and everything queued is written.
    pub fn run(mut self) {
        let mut flushed_at = self.clock.monotonic();
        loop {
            let stopping = self.changes.sleep(self.options.schedule.pause);
            self.resumed_at = self.clock.monotonic();
            self.ensure_store();
            if !self.disk_full {
                self.write_queued();
                let now = self.clock.monotonic();
                let unflushed = self.unflushed.iter().map(|queued| queued.changes.len());
                if stopping
                    || unflushed.sum::<usize>() > QUEUED_CHANGES_MAX
                    || now.saturating_sub(flushed_at) >= self.options.schedule.flush_interval
                {
                    flushed_at = now;
                    self.flush();
                }
            }
            if stopping {
                self.slot.replace(None);
                return;
            }
            if !self.disk_full {
                self.rebuild_one();
                let complete = self.update_lists();
                self.slot.set_complete(complete);
                self.prune_feeds();
            }
        }
    }

    fn write_queued(&mut self) {
        // Read before the queue: every change up to these numbers is in it, unless it was dropped.
        let applied = self.last_changes();
        let empty = self
            .unflushed
            .pop_if(|unflushed| unflushed.entries.is_empty());
        let queued = self.changes.take(empty.unwrap_or_default());
        if !queued.entries.is_empty() {
            // Before the feed shows changes that the lists lack.
            self.slot.set_complete(false);
        }
        self.write(&queued);
        self.unflushed.push(queued);
        self.find_gaps(&applied);
    }

    fn flush(&mut self) {
        let flushed = self.slot.with(|store| Ok(store.db.flush()?));
        // After a full disk the changes are written again; after any other error the database is rebuilt.
        if flushed.is_some() || !self.slot.is_disk_full() {
            let last = self.unflushed.pop().unwrap_or_default();
            self.unflushed.clear();
            self.unflushed.push(last.cleared());
        }
    }

    /// Opens a database if none is open.
    fn ensure_store(&mut self) {
        if self.slot.with(|_| Ok(())).is_some() {
            return;
        }
        self.disk_full |= self.slot.is_disk_full();
        let retry_interval = self.options.schedule.retry_interval;
        let interval = match self.disk_full {
            true => retry_interval.min(DISK_FULL_RETRY_INTERVAL),
            false => retry_interval,
        };
        if !self.is_due(None, interval) {
            return;
        }
        self.slot.set_complete(false);
        let old = self.slot.replace(None);
        if old.strong_count() > 0 {
            self.previous = old;
        }
        if self.previous.strong_count() > 0 {
            // The same directory must not be opened twice. Its readers will finish soon.
            return;
        }
        let shards: Vec<_> = self.ledgers.keys().copied().collect();
        self.feeds = shards.iter().map(|shard| (*shard, None)).collect();
        self.attempted_at.clear();
        self.attempted_at.insert(None, self.clock.monotonic());
        match self.open(&shards) {
            Ok((store, feeds, listed)) => {
                (self.feeds, self.listed) = (feeds, listed);
                self.newest = store.number();
                self.slot.replace(Some(store));
                let unflushed = std::mem::take(&mut self.unflushed);
                if std::mem::take(&mut self.disk_full) {
                    // Changes that reached the disk before it was full are skipped.
                    unflushed.iter().for_each(|queued| self.write(queued));
                    self.unflushed = unflushed;
                }
            }
            Err(error) => {
                let was_full = std::mem::replace(&mut self.disk_full, error.is_disk_full());
                if !(was_full && self.disk_full) {
                    tracing::warn!(%error, "no read model: buyers' lists and feeds are not available on this node");
                }
            }
        }
    }

    /// Opens a database and reads how far its feeds and lists reach.
    fn open(&mut self, shards: &[ShardId]) -> Result<(Store, FeedRanges, ListIndexes), StoreError> {
        let Options { root, owner, .. } = &self.options;
        if self.lock.is_none() {
            self.lock = Some(store::lock_directory(root)?);
        }
        // A database that was closed because the disk is full is intact and opened again.
        let given_up = self.newest.saturating_sub(self.disk_full.into());
        let store = store::open(root, *owner, shards, given_up)?;
        let feeds = read_all(shards, |shard| store.feed_range(shard))?;
        let listed = read_all(shards, |shard| store.listed(shard))?;
        Ok((store, feeds, listed))
    }

    /// Number of the last change of each ledger.
    fn last_changes(&self) -> Vec<(ShardId, u64)> {
        let ledgers = self.ledgers.iter();
        let last = ledgers.map(|(shard, ledger)| {
            let last = ledger.read(|ledger, _, _| ledger.feed_sequence());
            (*shard, last)
        });
        last.collect()
    }

    /// Appends changes to the feeds. Changes that the database has are skipped; after a gap, the shard must
    /// be rebuilt.
    fn write(&mut self, queued: &QueuedChanges) {
        let mut batch = FeedBatch::default();
        let mut rest = &queued.changes[..];
        for entry in &queued.entries {
            let (changes, after) = rest.split_at(entry.count);
            rest = after;
            let Some(feed) = self.feeds.get_mut(&entry.shard) else {
                continue;
            };
            if let Some(range) = *feed {
                match order(&range, entry) {
                    Order::Next => *feed = Some(batch.add(range, entry, changes)),
                    Order::Known => {}
                    Order::Gap => *feed = None,
                }
            }
            if batch.len() >= BATCH_CHANGES {
                self.apply(std::mem::take(&mut batch));
                self.pause_if_due();
            }
        }
        self.apply(batch);
    }

    fn apply(&mut self, batch: FeedBatch) {
        if batch.len() > 0 {
            self.slot
                .with(|store| Ok(store.db.apply_batch(batch.into_sled())?));
        }
    }

    /// Marks shards for a rebuild whose feed ends before the changes that their ledger had `applied`: these
    /// were dropped.
    fn find_gaps(&mut self, applied: &[(ShardId, u64)]) {
        for (shard, last) in applied {
            if let Some(feed) = self.feeds.get_mut(shard)
                && feed.is_some_and(|range| range.last < *last)
            {
                tracing::info!(%shard, "the read model lost changes");
                *feed = None;
            }
        }
    }

    /// Rebuilds one shard that lacks changes, if one is due.
    fn rebuild_one(&mut self) {
        let retry_interval = self.options.schedule.retry_interval;
        let incomplete = self.feeds.iter().filter(|(_, feed)| feed.is_none());
        let incomplete = incomplete.map(|(shard, _)| *shard);
        let mut incomplete = incomplete.filter(|shard| !self.ledgers[shard].is_discarded());
        let Some(shard) = incomplete.find(|shard| self.is_due(Some(*shard), retry_interval)) else {
            return;
        };
        let slot = self.slot.clone();
        let rebuilt = slot.with(|store| {
            let rebuild = {
                let (ledger, index, _) = self.ledgers[&shard].copy();
                Rebuild::from_ledger(&ledger, index)
            };
            rebuild.write(store, || self.pause_if_due())
        });
        self.attempted_at
            .insert(Some(shard), self.clock.monotonic());
        if let Some(Some(range)) = rebuilt {
            tracing::info!(%shard, changes = range.last, "the read model was rebuilt");
            self.feeds.insert(shard, Some(range));
            self.listed.insert(shard, range.last);
        }
    }

    /// Updates the buyers' lists until the next pause is due. Returns whether they include every change.
    fn update_lists(&mut self) -> bool {
        for (shard, feed) in &self.feeds {
            let Some(range) = feed else {
                return false;
            };
            let listed = self.listed.entry(*shard).or_default();
            // A rebuild writes the lists itself, up to the beginning of the new feed.
            *listed = (*listed).max(range.first - 1);
            while *listed < range.last {
                let worked = self.clock.monotonic().saturating_sub(self.resumed_at);
                if worked >= self.options.schedule.work_max {
                    return false;
                }
                let step = self
                    .slot
                    .with(|store| lists::update(store, *shard, *listed));
                let Some(Some(last)) = step else {
                    return false;
                };
                *listed = last;
            }
        }
        true
    }

    /// Removes old changes from the feeds until the next pause is due.
    fn prune_feeds(&mut self) {
        for (shard, feed) in &mut self.feeds {
            let listed = self.listed.get(shard).copied().unwrap_or_default();
            while let Some(range) = feed
                && range.last + 1 - range.first > self.options.feed_changes_max
                && self.clock.monotonic().saturating_sub(self.resumed_at)
                    < self.options.schedule.work_max
            {
                let keep_from = range.last + 1 - self.options.feed_changes_max;
                let keep_from = keep_from.min(listed + 1);
                let shorter = self
                    .slot
                    .with(|store| prune::remove_chunks(store, *shard, *range, keep_from));
                let Some(Some(shorter)) = shorter else { break };
                *range = shorter;
            }
        }
    }

    /// Whether the last attempt (see `attempted_at`) is at least `interval` ago.
    fn is_due(&self, what: Option<ShardId>, interval: Duration) -> bool {
        let now = self.clock.monotonic();
        self.attempted_at
            .get(&what)
            .is_none_or(|at| now.saturating_sub(*at) >= interval)
    }

    /// Pauses if the writer has worked long enough. Returns whether it is to stop.
    fn pause_if_due(&mut self) -> bool {
        let worked = self.clock.monotonic().saturating_sub(self.resumed_at);
        if worked < self.options.schedule.work_max {
            return false;
        }
        let stopping = self.changes.sleep(self.options.schedule.pause);
        self.resumed_at = self.clock.monotonic();
        stopping
    }
}

fn read_all<T>(
    shards: &[ShardId],
    read: impl Fn(ShardId) -> Result<T, StoreError>,
) -> Result<BTreeMap<ShardId, T>, StoreError> {
    store::catch_panic(|| {
        let read = |shard: &ShardId| Ok((*shard, read(*shard)?));
        shards.iter().map(read).collect()
    })
}

/// How the changes of an entry relate to the feed in the database.
enum Order {
    /// They follow it.
    Next,
    /// The feed has them: the log is being replayed.
    Known,
    /// Changes before them are missing, or the feed belongs to another history.
    Gap,
}

fn order(range: &FeedRange, entry: &Entry) -> Order {
    let last = entry.first + entry.count as u64 - 1;
    if entry.first == range.last + 1 {
        return Order::Next;
    }
    // In the same history, the change with a given number is always in the same entry.
    let same_history = last != range.last || entry.index == range.index;
    match last <= range.last && same_history {
        true => Order::Known,
        false => Order::Gap,
    }
}
