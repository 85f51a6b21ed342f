//! The cache of rendered seat maps.
//!
//! During a sale every map is outdated a moment after it was rendered. At most one request renders a map at a time;
//! those that arrive meanwhile share the next rendering.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use bounded_cache::Cache;
use bytes::Bytes;
use ledger::{EventId, SectionNo};
use sale::events::seat_map::KnownStates;

use super::broadcasts::ChangeBroadcasts;

const MAPS_MAX: usize = 4_096;

/// An event, and the only section in the map; `None` for all.
type Key = (EventId, Option<SectionNo>);

/// Rendered maps, and the broadcasts of their changes.
pub struct SeatMaps {
    slots: Cache<Key, Arc<Slot>>,
    pub(super) broadcasts: ChangeBroadcasts,
}

/// The latest rendering of one map.
#[derive(Default)]
pub struct Slot {
    /// Number of renderings that were started.
    started: AtomicU64,
    /// The map, and the number of its rendering.
    latest: Mutex<Option<(u64, Rendered)>>,
    /// Held while the map is being rendered.
    rendering: tokio::sync::Mutex<KnownStates>,
}

#[derive(Clone)]
pub struct Rendered {
    /// Changes with the revision of every section.
    pub tag: String,
    /// Upper bound of the age of all replicas that the map was read from.
    pub age_ms: u64,
    pub plain: Bytes,
    /// `None` for a short body.
    pub gzipped: Option<Bytes>,
}

impl Default for SeatMaps {
    fn default() -> Self {
        Self {
            slots: Cache::new(MAPS_MAX),
            broadcasts: ChangeBroadcasts::default(),
        }
    }
}

impl SeatMaps {
    pub(crate) fn slot(&self, key: Key) -> Arc<Slot> {
        self.slots.get_or_insert_with(&key, Arc::default)
    }
}

impl Slot {
    pub(crate) fn latest(&self) -> Option<Rendered> {
        self.latest_and_number().map(|(_, map)| map)
    }

    fn latest_and_number(&self) -> Option<(u64, Rendered)> {
        let latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        latest.clone()
    }

    /// A map whose rendering was started after this call, by this request or by another one.
    pub async fn render<E>(&self, render: impl FnOnce(&mut KnownStates) -> Result<Rendered, E>) -> Result<Rendered, E> {
        let started_before = self.started.load(Ordering::SeqCst);
        let mut known = self.rendering.lock().await;
        if let Some((number, map)) = self.latest_and_number()
            && number > started_before
        {
            return Ok(map);
        }
        let number = self.started.fetch_add(1, Ordering::SeqCst) + 1;
        let map = render(&mut known)?;
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        *latest = Some((number, map.clone()));
        Ok(map)
    }
}
