//! Caches and batches of the sale's routes.

use std::sync::Arc;

use base::config::ApiConfig;
use base::pools::SharedResults;
use base::short_cache::ShortCache;
use bytes::Bytes;
use ledger::EventId;
use sale::events::filter::Filter;
use sale::events::price_list::PriceLists;
use sale::queue::Joins;

use super::rendered_events::{RenderedEvent, RenderedEvents};
use super::rendered_maps::SeatMaps;

/// The state that only the sale's routes use.
pub(crate) struct SaleState {
    /// Shared with the tasks that propose the batches.
    pub(super) joins: Arc<Joins>,
    pub(super) unverified_joins: Arc<Joins>,
    /// Rendered queue documents.
    pub(super) queue_documents: ShortCache<EventId, Bytes>,
    /// Rendered tours, by the id in the request.
    pub(crate) tours: ShortCache<EventId, Bytes>,
    pub(crate) price_lists: PriceLists,
    /// Rendered pages of the list of events.
    pub(super) event_pages: SharedResults<Filter, Bytes>,
    pub(super) rendered_events: RenderedEvents<RenderedEvent>,
    pub(super) seat_maps: SeatMaps,
}

impl SaleState {
    pub(crate) fn new(config: &ApiConfig) -> Self {
        Self {
            joins: Arc::new(Joins::new(config.limits.joins_waiting_max)),
            unverified_joins: Arc::new(Joins::new(config.limits.joins_waiting_max)),
            queue_documents: ShortCache::new(1_000, 4_096),
            tours: ShortCache::new(1_000, 1_024),
            price_lists: PriceLists::default(),
            event_pages: SharedResults::new(1_000, 256),
            rendered_events: RenderedEvents::default(),
            seat_maps: SeatMaps::default(),
        }
    }
}
