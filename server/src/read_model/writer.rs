//! The only writer of the read model: opens the database, and divides each round of work among the groups.
//!
//! It runs on a thread of its own and pauses regularly, because applying entries and serving buyers have
//! priority. Nothing waits for it, so a database that fails or hangs affects only this thread.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::SYSTEM;
use ledger::{ShardId, version};
use raft_node::Client;
use raft_node::feed::Feed;

use super::follower::Follower;
use super::import::Import;
use super::pacer::{Pacer, Schedule};
use super::progress::Progress;
use super::restored::Restored;
use super::store::{self, Owner, Slot, Store, StoreError};
use crate::machines::Replicas;

/// Time between two attempts to open a database that was closed because the disk is full.
const DISK_FULL_RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// Longest wait for the files of a closed database. If they are still in use then, a new database is built.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(10);
/// Rounds for which the same group comes first. A busy group must not starve the others, and a writer that lags must
/// not load another segment in every round.
const ROUNDS_PER_TURN: usize = 40;

/// Which database is written, and how often.
pub struct Options {
    /// Directory of the databases.
    pub root: PathBuf,
    pub owner: Owner,
    pub schedule: Schedule,
}

/// The feeds of all groups that are open.
pub fn feeds(client: &Client, replicas: &Replicas) -> BTreeMap<ShardId, Feed> {
    let groups = replicas.ledgers.shards().chain([SYSTEM]);
    let feeds = groups.filter_map(|group| Some((group, client.feed(group.0.into())?)));
    feeds.collect()
}

pub struct Writer {
    client: Client,
    feeds: BTreeMap<ShardId, Feed>,
    replicas: Arc<Replicas>,
    slot: Arc<Slot>,
    pacer: Pacer,
    options: Options,
    /// One for each group, in the order in which they are served.
    followers: Vec<Follower>,
    restored: Restored,
    import: Import,
    /// Time of the last attempt to open a database.
    opened_at: Option<Duration>,
    /// Lock of the directory, held from the first attempt to open a database.
    lock: Option<File>,
    /// Number of the newest database that this process has used.
    newest: u64,
    /// Since when the files of the closed database are waited for.
    closing_since: Option<Duration>,
    /// The database is closed because the disk is full.
    disk_full: bool,
}

impl Writer {
    pub fn new(
        client: Client,
        feeds: BTreeMap<ShardId, Feed>,
        replicas: Arc<Replicas>,
        slot: Arc<Slot>,
        pacer: Pacer,
        options: Options,
    ) -> Self {
        Self {
            client,
            feeds,
            replicas,
            slot,
            pacer,
            options,
            followers: Vec::new(),
            restored: Restored::default(),
            import: Import::default(),
            opened_at: None,
            lock: None,
            newest: 0,
            closing_since: None,
            disk_full: false,
        }
    }

    /// Runs until [`Control::stop`](super::pacer::Control::stop). It blocks its thread during pauses and calls of the
    /// database.
    pub async fn run(mut self) {
        let mut flushed_at = self.pacer.now();
        for round in 1_usize.. {
            if !self.slot.is_open() {
                self.reopen();
            }
            if self.slot.is_open() {
                if round.is_multiple_of(ROUNDS_PER_TURN) {
                    self.followers.rotate_left(1);
                }
                self.work().await;
            }
            let stopping = self.pacer.pause();
            if stopping
                || self
                    .pacer
                    .is_due(Some(flushed_at), self.options.schedule.flush_interval)
            {
                flushed_at = self.pacer.now();
                // The slot reports a failure and closes the database.
                self.slot.with(|store| Ok(store.db.flush()?));
            }
            if stopping {
                break;
            }
        }
        self.slot.replace(None);
    }

    /// Begins to follow the shards that were added.
    fn follow_new_shards(&mut self) {
        for (group, feed) in feeds(&self.client, &self.replicas) {
            if !self.feeds.contains_key(&group)
                && let Some(progress) = self.slot.with(|store| Progress::read(store, group))
            {
                self.followers.push(Follower::new(group, feed.clone(), progress));
                self.feeds.insert(group, feed);
            }
        }
    }

    async fn work(&mut self) {
        self.follow_new_shards();
        let (slot, pacer) = (&*self.slot, &mut self.pacer);
        let mut is_complete = true;
        for follower in &mut self.followers {
            if follower.start_over_if_rebuilt(&self.client, slot, pacer) {
                self.restored = Restored::default();
            }
            is_complete &= follower.follow(slot, &self.replicas, pacer).await;
        }
        is_complete &= self.restored.update(slot, &self.replicas, pacer);
        slot.set_complete(is_complete);
        self.import.step(slot).await;
        for follower in &mut self.followers {
            follower.backfill(slot, pacer).await;
        }
        // Until the raise, the node may go back to a release that reads its feeds from the database.
        let catalogue = &self.replicas.catalogue;
        if catalogue.read(|catalogue, _, _| catalogue.version()) >= version::PREVIOUS {
            self.import.clean_up(slot, pacer);
        }
    }

    /// Replaces a database that is closed, if an attempt is due.
    fn reopen(&mut self) {
        self.slot.set_complete(false);
        self.disk_full |= self.slot.is_disk_full();
        let retry_interval = self.options.schedule.retry_interval;
        let interval = if self.disk_full {
            retry_interval.min(DISK_FULL_RETRY_INTERVAL)
        } else {
            retry_interval
        };
        if !self.disk_full {
            // A database that has failed is not opened again, so nothing more is imported from it.
            self.import.abandon();
        }
        if !self.pacer.is_due(self.opened_at, interval) {
            return;
        }
        self.slot.replace(None);
        let since = *self.closing_since.get_or_insert(self.pacer.now());
        if store::is_in_use(&self.options.root, self.newest) && !self.pacer.is_due(Some(since), CLOSE_TIMEOUT) {
            // The same directory cannot be opened twice, and the attempt would count as damage.
            return;
        }
        (self.opened_at, self.closing_since) = (Some(self.pacer.now()), None);
        match store::catch_panic(|| self.open()) {
            Ok(store) => {
                self.disk_full = false;
                self.slot.replace(Some(store));
            }
            Err(error) => {
                self.feeds.values().for_each(Feed::finish_import);
                let was_full = std::mem::replace(&mut self.disk_full, error.is_disk_full());
                if !(was_full && self.disk_full) {
                    tracing::warn!(%error, "no read model: buyers' lists and older histories are not available on this node");
                }
            }
        }
    }

    /// Opens a database and reads how far it has got.
    fn open(&mut self) -> Result<Store, StoreError> {
        let Options { root, owner, .. } = &self.options;
        if self.lock.is_none() {
            self.lock = Some(store::lock_directory(root)?);
        }
        // A database that was closed because the disk is full is intact and opened again.
        let given_up = self.newest.saturating_sub(self.disk_full.into());
        let store = store::open(root, *owner, given_up)?;
        self.newest = store.number();
        self.followers.clear();
        self.restored = Restored::default();
        for (group, feed) in &self.feeds {
            let progress = Progress::read(&store, *group)?;
            self.followers.push(Follower::new(*group, feed.clone(), progress));
        }
        self.import = Import::open(&store, &self.feeds)?;
        Ok(store)
    }
}
