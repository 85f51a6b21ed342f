//! The cache of rendered seat maps.
//!
//! During a sale every map is outdated a moment after it was rendered. At most one request renders a map at a time;
//! those that arrive meanwhile share the next rendering.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use bytes::Bytes;
use ledger::{EventId, SectionNo};

use super::broadcasts::ChangeBroadcasts;

const MAPS_MAX: usize = 4_096;

/// An event, and the only section in the map; `None` for all.
type Key = (EventId, Option<SectionNo>);

/// Rendered maps, and the broadcasts of their changes.
#[derive(Default)]
pub struct SeatMaps {
    slots: Mutex<HashMap<Key, Arc<Slot>>>,
    pub(super) broadcasts: ChangeBroadcasts,
}

/// The latest rendering of one map.
#[derive(Default)]
pub(crate) struct Slot {
    /// Number of renderings that were started.
    started: AtomicU64,
    /// The map, and the number of its rendering.
    latest: Mutex<Option<(u64, Rendered)>>,
    /// Held while the map is being rendered.
    rendering: tokio::sync::Mutex<()>,
}

#[derive(Clone)]
pub(crate) struct Rendered {
    /// Changes with the revision of every section.
    pub(super) tag: String,
    /// Upper bound of the age of all replicas that the map was read from.
    pub(super) age_ms: u64,
    pub(super) plain: Bytes,
    /// `None` for a short body.
    pub(super) gzipped: Option<Bytes>,
}

impl SeatMaps {
    pub(crate) fn slot(&self, key: Key) -> Arc<Slot> {
        let mut slots = self.slots.lock().unwrap_or_else(PoisonError::into_inner);
        if slots.len() >= MAPS_MAX && !slots.contains_key(&key) {
            slots.clear();
        }
        slots.entry(key).or_default().clone()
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
    pub(crate) async fn render<E>(
        &self,
        render: impl FnOnce() -> Result<Rendered, E>,
    ) -> Result<Rendered, E> {
        let started_before = self.started.load(Ordering::SeqCst);
        let _rendering = self.rendering.lock().await;
        if let Some((number, map)) = self.latest_and_number()
            && number > started_before
        {
            return Ok(map);
        }
        let number = self.started.fetch_add(1, Ordering::SeqCst) + 1;
        let map = render()?;
        let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        *latest = Some((number, map.clone()));
        Ok(map)
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use futures::FutureExt;

    use super::*;

    #[tokio::test]
    async fn requests_that_arrive_while_a_map_is_rendered_share_the_next_rendering() {
        let (slot, renderings) = (Slot::default(), Cell::new(0));
        let render = || {
            renderings.set(renderings.get() + 1);
            let tag = renderings.get().to_string();
            let plain = Bytes::new();
            Ok::<_, ()>(Rendered {
                tag,
                age_ms: 0,
                plain,
                gzipped: None,
            })
        };
        let rendering = slot.rendering.lock().await;
        let mut requests: Vec<_> = (0..50).map(|_| Box::pin(slot.render(render))).collect();
        for request in &mut requests {
            assert!(request.as_mut().now_or_never().is_none());
        }
        drop(rendering);
        let maps = futures::future::join_all(requests).await;
        assert!(
            maps.iter()
                .all(|map| map.as_ref().is_ok_and(|map| map.tag == "1"))
        );
        assert_eq!(
            slot.render(render).await.map(|map| map.tag),
            Ok("2".to_owned())
        );
    }
}
