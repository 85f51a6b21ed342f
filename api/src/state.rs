//! The state of the HTTP layer: limits of clients, and caches of rendered answers.

use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;

use bytes::Bytes;
use catalogue::backend::Missing;
use ledger::EventId;
use services::Context;
use services::auth::key::WrongKeys;
use services::events::Filter;
use services::shared_results::SharedResults;
use services::short_cache::ShortCache;

use crate::clients::Clients;
use crate::handlers::events::rendered_events::RenderedEvents;
use crate::handlers::events::rendered_maps::SeatMaps;
use crate::request_id::RequestIds;

/// Dereferences to the services' [`Context`]. Clones share one allocation.
#[derive(Clone)]
pub struct AppState(Arc<Inner>);

/// The fields of [`AppState`].
pub struct Inner {
    pub context: Context,
    /// Open connections and streams by client address.
    pub clients: Clients,
    pub(crate) wrong_keys: WrongKeys,
    /// Rendered queue documents.
    pub(crate) queue_documents: ShortCache<EventId, Bytes>,
    /// Rendered pages of the list of events.
    pub(crate) event_pages: SharedResults<Filter, Bytes>,
    pub(crate) rendered_events: RenderedEvents,
    pub(crate) seat_maps: SeatMaps,
    /// Why this node is not ready; empty if it is.
    pub(crate) readiness: ShortCache<(), Arc<[Missing]>>,
    pub(crate) request_ids: RequestIds,
    /// Number of requests that run now, without webhooks.
    pub(crate) requests: AtomicUsize,
    /// Number of webhooks that run now.
    pub(crate) webhooks: AtomicUsize,
}

impl Deref for AppState {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

impl Deref for Inner {
    type Target = Context;

    fn deref(&self) -> &Context {
        &self.context
    }
}

impl AppState {
    pub fn new(context: Context) -> Self {
        let limits = &context.config.client_limits;
        Self(Arc::new(Inner {
            clients: Clients::new(limits, context.rates.clone(), &context.metrics),
            wrong_keys: WrongKeys::default(),
            queue_documents: ShortCache::new(1_000, 4_096),
            event_pages: SharedResults::new(1_000, 256),
            rendered_events: RenderedEvents::default(),
            seat_maps: SeatMaps::default(),
            readiness: ShortCache::new(100, 1),
            request_ids: RequestIds::new(&*context.backend),
            requests: AtomicUsize::new(0),
            webhooks: AtomicUsize::new(0),
            context,
        }))
    }
}
