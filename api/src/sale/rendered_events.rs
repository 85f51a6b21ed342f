//! Cache of rendered events: the latest answer about each is used again until something in it changes.
//!
//! When a sale opens, many more people look at an event than seats change, and most of the cost of an answer is its
//! JSON document.

use std::sync::Arc;

use api_types::events::EventView;
use bounded_cache::Cache;
use bytes::Bytes;
use ledger::EventId;
use sale::events::browse::EventRevision;

const EVENTS_MAX: usize = 256;

/// An event, rendered for those who may see all of it and for the public.
#[derive(Clone)]
pub(super) struct RenderedEvent {
    pub view: Arc<EventView>,
    pub whole: Bytes,
    /// `None` if all of it is public.
    pub public: Option<Bytes>,
}

pub struct RenderedEvents<D>(Cache<EventId, Arc<(EventRevision, D)>>);

impl<D> Default for RenderedEvents<D> {
    fn default() -> Self {
        Self(Cache::new(EVENTS_MAX))
    }
}

impl<D: Clone> RenderedEvents<D> {
    /// The document that `render` returns, or has returned before for the same state of the event.
    pub fn get<E>(
        &self,
        event: EventId,
        revision: &EventRevision,
        render: impl FnOnce() -> Result<D, E>,
    ) -> Result<D, E> {
        if let Some((latest, document)) = self.0.get(&event).as_deref()
            && latest == revision
        {
            return Ok(document.clone());
        }
        let document = render()?;
        let rendered = Arc::new((revision.clone(), document.clone()));
        self.0.insert(event, rendered);
        Ok(document)
    }
}
