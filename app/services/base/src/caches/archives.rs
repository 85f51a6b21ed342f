//! Cache of archived events that were read recently.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use catalogue::EventRecord;
use catalogue::archive::file::EventFile;
use catalogue::blobs::BlobId;
use tokio::sync::Notify;
use tokio::time::{Instant, sleep};

use super::documents::DocumentPins;

/// Estimated memory of all cached events: about twenty of a theatre, which is a page of a buyer's orders.
const CACHED_BYTES_MAX: u64 = 32 << 20;
/// So many stay even if they are larger, so that two people who read different stadiums do not evict each other's.
const CACHED_EVENTS_MIN: usize = 2;
/// An event leaves the cache when it was not read for this long.
const UNUSED_MAX: Duration = Duration::from_secs(60);
const EXPIRY_INTERVAL: Duration = Duration::from_secs(5);

pub struct OpenArchive {
    pub record: Arc<EventRecord>,
    /// Its slices are at [`Self::version`], whichever version has written the file.
    pub file: EventFile,
    /// The cluster version at which it was opened.
    pub version: u16,
    pub(crate) id: BlobId,
    pub(crate) estimated_bytes: u64,
    pub(crate) _documents: DocumentPins,
}

/// With the time of their last use, least recent first.
type Cached = VecDeque<(Instant, Arc<OpenArchive>)>;

#[derive(Default)]
pub struct OpenArchives {
    cached: Mutex<Cached>,
    /// Wakes the requests that wait for files when one was loaded.
    pub(crate) loaded: Notify,
}

/// The position of the least recent event of the house that has the most in the cache. The newest event stays.
fn next_to_evict(cached: &Cached) -> Option<usize> {
    let mut by_house: BTreeMap<u128, u64> = BTreeMap::new();
    for (_, open) in cached {
        *by_house.entry(open.record.organizer).or_default() += open.estimated_bytes;
    }
    let earlier = 0..cached.len().saturating_sub(1);
    earlier.min_by_key(|at| Reverse(by_house.get(&cached[*at].1.record.organizer)))
}

impl OpenArchives {
    fn lock(&self) -> MutexGuard<'_, Cached> {
        self.cached.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A copy that was opened at another cluster version is not found, and expires.
    pub(crate) fn get(&self, id: BlobId, version: u16) -> Option<Arc<OpenArchive>> {
        let mut cached = self.lock();
        let is_wanted = |open: &OpenArchive| open.id == id && open.version == version;
        let at = cached.iter().position(|(_, open)| is_wanted(open))?;
        let (_, open) = cached.remove(at)?;
        cached.push_back((Instant::now(), open.clone()));
        Some(open)
    }

    /// Returns those that had to make room, so that they are freed without the lock.
    pub(crate) fn insert(&self, open: Arc<OpenArchive>) -> Vec<Arc<OpenArchive>> {
        let mut cached = self.lock();
        cached.push_back((Instant::now(), open));
        let mut bytes: u64 = cached.iter().map(|(_, open)| open.estimated_bytes).sum();
        let mut evicted = Vec::new();
        while bytes > CACHED_BYTES_MAX
            && cached.len() > CACHED_EVENTS_MIN
            && let Some((_, oldest)) = next_to_evict(&cached).and_then(|at| cached.remove(at))
        {
            bytes -= oldest.estimated_bytes;
            evicted.push(oldest);
        }
        evicted
    }

    /// Removes the events that were not read for a minute, and returns how many remain.
    pub fn expire(&self, now: Instant) -> usize {
        let mut cached = self.lock();
        let count = cached.partition_point(|(used_at, _)| *used_at + UNUSED_MAX <= now);
        let expired: Vec<_> = cached.drain(..count).collect();
        let remaining = cached.len();
        drop(cached);
        // Freed without the lock.
        drop(expired);
        remaining
    }

    /// Calls [`Self::expire`] regularly, until it is dropped.
    pub async fn run_expiry(&self) {
        loop {
            sleep(EXPIRY_INTERVAL).await;
            self.expire(Instant::now());
        }
    }
}
