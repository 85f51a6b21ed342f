//! Fetching of the files that the catalogue refers to, and removal of those that it has not referred to for a day.
//!
//! The day protects a file between its upload and the command that refers to it, and the files of a running backup. It
//! is counted in memory, so it begins again with the node, and whenever the file is stored again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use cluster::SYSTEM_GROUP;
use futures::StreamExt;
use raft_node::Node;
use raft_node::blobs::{BlobError, BlobKey, BlobKind, Blobs, StoredBlob};
use tokio::time::Instant;

use super::referenced;
use crate::machines::Replicas;

/// How often the catalogue's revision is compared.
const INTERVAL: Duration = Duration::from_secs(1);
/// How often files that no node has sent are asked for again.
const RETRY_INTERVAL: Duration = Duration::from_secs(3);
/// How often the directories are listed and files are removed.
const SWEEP_INTERVAL: Duration = Duration::from_secs(600);
/// The same while files are missing, because an operator may copy them into the directories.
const SWEEP_INTERVAL_WHILE_MISSING: Duration = Duration::from_secs(15);
const KEEP_UNREFERENCED: Duration = Duration::from_secs(24 * 3_600);
/// Nothing is removed while the catalogue replica may be older than this.
const STALENESS_MS_MAX: u64 = 60_000;
/// Missing files that are named in the log at once.
const LOGGED_MAX: usize = 10;

/// The number of files that the catalogue refers to and this node lacks.
#[derive(Default)]
pub(crate) struct SyncStatus {
    archives: AtomicU64,
    documents: AtomicU64,
}

impl SyncStatus {
    pub(crate) fn missing(&self, kind: BlobKind) -> u64 {
        self.counter(kind).load(Ordering::Relaxed)
    }

    fn counter(&self, kind: BlobKind) -> &AtomicU64 {
        match kind {
            BlobKind::Archive => &self.archives,
            BlobKind::Document => &self.documents,
        }
    }
}

/// Since when items have been unreferenced without interruption.
struct Unreferenced<T>(BTreeMap<T, Instant>);

impl<T: Ord + Copy> Unreferenced<T> {
    /// Records that exactly these items are unreferenced now, and returns those that have been so for long enough.
    fn observe(&mut self, items: impl Iterator<Item = T>, now: Instant) -> Vec<T> {
        let since = |item: T| (item, self.0.get(&item).copied().unwrap_or(now));
        self.0 = items.map(since).collect();
        let expired = self.0.iter().filter(|(_, since)| **since + KEEP_UNREFERENCED <= now);
        expired.map(|(item, _)| *item).collect()
    }
}

pub(super) struct BlobSync {
    node: Arc<Node>,
    replicas: Arc<Replicas>,
    status: Arc<SyncStatus>,
    /// The revision of the catalogue from which `referenced` was read.
    revision: Option<(u64, u64)>,
    referenced: BTreeSet<BlobKey>,
    /// The files that the last attempt has not fetched.
    missing: Vec<BlobKey>,
    /// A file that is stored again is another item.
    unreferenced: Unreferenced<StoredBlob>,
    unreferenced_damaged: Unreferenced<BlobKey>,
}

impl BlobSync {
    pub(super) fn new(node: &Arc<Node>, replicas: &Arc<Replicas>, status: Arc<SyncStatus>) -> Self {
        Self {
            node: node.clone(),
            replicas: replicas.clone(),
            status,
            revision: None,
            referenced: BTreeSet::new(),
            missing: Vec::new(),
            unreferenced: Unreferenced(BTreeMap::new()),
            unreferenced_damaged: Unreferenced(BTreeMap::new()),
        }
    }

    /// Runs until the task is dropped.
    pub(super) async fn run(mut self) {
        let (mut swept, mut fetched, mut damage_count) = (None::<Instant>, Instant::now(), 0);
        loop {
            let mut is_due = self.read_references();
            let sweep_interval = if self.missing.is_empty() {
                SWEEP_INTERVAL
            } else {
                SWEEP_INTERVAL_WHILE_MISSING
            };
            if swept.is_none_or(|swept| swept.elapsed() >= sweep_interval) {
                if let Err(error) = self.sweep().await {
                    tracing::warn!(%error, "files cannot be listed or removed");
                }
                (swept, is_due) = (Some(Instant::now()), true);
            }
            let damage_before = std::mem::replace(&mut damage_count, self.node.blobs().damage_count());
            let retries = !self.missing.is_empty() && fetched.elapsed() >= RETRY_INTERVAL;
            if is_due || retries || damage_count != damage_before {
                self.fetch_missing().await;
                fetched = Instant::now();
            }
            self.node.client().wait_for_round(INTERVAL).await;
        }
    }

    /// Returns whether the catalogue refers to other files than before.
    fn read_references(&mut self) -> bool {
        let now = Some(self.replicas.catalogue_revision());
        if std::mem::replace(&mut self.revision, now) == now {
            return false;
        }
        let referenced = referenced(&self.replicas);
        self.unreferenced.0.retain(|blob, _| !referenced.contains(&blob.key));
        self.unreferenced_damaged.0.retain(|key, _| !referenced.contains(key));
        let has_changed = referenced != self.referenced;
        if has_changed {
            self.node.blobs().set_referenced(referenced.clone());
        }
        self.referenced = referenced;
        has_changed
    }

    async fn fetch_missing(&mut self) {
        let blobs = self.node.blobs().clone();
        let lacks = |key: &BlobKey| !blobs.has(*key);
        // Documents first, because sales need them.
        let mut missing: Vec<BlobKey> = self.referenced.iter().rev().copied().filter(lacks).collect();
        for kind in BlobKind::ALL {
            let count = missing.iter().filter(|key| key.kind == kind).count();
            self.status.counter(kind).store(count as u64, Ordering::Relaxed);
        }
        let error = fetch(&blobs, missing.clone(), &self.status).await;
        missing.retain(lacks);
        if let Some(error) = error.filter(|_| missing != self.missing) {
            let files: Vec<String> = missing.iter().take(LOGGED_MAX).map(ToString::to_string).collect();
            tracing::warn!(count = missing.len(), ?files, %error, "this node lacks files");
        }
        self.missing = missing;
    }

    async fn sweep(&mut self) -> Result<(), BlobError> {
        let blobs = self.node.blobs().clone();
        blobs.rescan().await?;
        // Before the references, which are then at least as new.
        let is_current = self.node.staleness_ms(SYSTEM_GROUP) <= STALENESS_MS_MAX;
        self.read_references();
        if !is_current || self.replicas.catalogue.is_discarded() {
            return Ok(());
        }
        let (referenced, now) = (&self.referenced, Instant::now());
        let stored = blobs.list().into_iter().filter(|blob| !referenced.contains(&blob.key));
        let expired = self.unreferenced.observe(stored, now);
        let damaged = blobs.damaged().into_iter().filter(|key| !referenced.contains(key));
        let expired_damaged = self.unreferenced_damaged.observe(damaged, now);
        for blob in expired {
            if blobs.remove(blob).await? {
                tracing::info!(file = %blob.key, "removed a file that is no longer used");
            }
        }
        for key in expired_damaged {
            blobs.remove_damaged(key).await?;
        }
        Ok(())
    }
}

/// Fetches two files at a time, and returns the last error. An error of this node's disk ends the attempt.
async fn fetch(blobs: &Blobs, keys: Vec<BlobKey>, status: &SyncStatus) -> Option<BlobError> {
    let check = |key: BlobKey| {
        let blobs = blobs.clone();
        async move { (key, blobs.check(key).await) }
    };
    let mut results = futures::stream::iter(keys).map(check).buffer_unordered(2);
    let mut last_error = None;
    while let Some((key, result)) = results.next().await {
        match result {
            Ok(_) => {
                status.counter(key.kind).fetch_sub(1, Ordering::Relaxed);
            }
            Err(BlobError::Unavailable) => last_error = Some(BlobError::Unavailable),
            Err(error) => return Some(error),
        }
    }
    last_error
}

#[cfg(all(test, not(madsim)))]
mod tests {
    use super::*;

    #[test]
    fn an_item_expires_after_a_day_in_which_it_was_always_unreferenced() {
        let (start, mut unreferenced) = (Instant::now(), Unreferenced(BTreeMap::new()));
        let mut observe = |hours: u64, items: &[u8]| {
            let now = start + Duration::from_secs(hours * 3_600);
            unreferenced.observe(items.iter().copied(), now)
        };
        assert_eq!(observe(0, &[1, 2]), [0; 0]);
        assert_eq!(observe(12, &[1, 3]), [0; 0]);
        assert_eq!(observe(23, &[1, 2, 3]), [0; 0]);
        assert_eq!(observe(24, &[1, 2, 3]), [1]);
        assert_eq!(observe(46, &[2, 3]), [3]);
        assert_eq!(observe(47, &[2]), [2]);
    }
}
