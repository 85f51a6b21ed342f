//! Cache of rendered events: the latest answer about each is used again until something in it changes.
//!
//! When a sale opens, many more people look at an event than seats change, and most of the cost of an answer is its JSON
//! document.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use ledger::EventId;
use sale::events::browse::EventRevision;

const EVENTS_MAX: usize = 256;

pub struct RenderedEvents<D>(Mutex<HashMap<EventId, (EventRevision, D)>>);

impl<D> Default for RenderedEvents<D> {
    fn default() -> Self {
        Self(Mutex::default())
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
        let known = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((latest, document)) = known().get(&event)
            && latest == revision
        {
            return Ok(document.clone());
        }
        let document = render()?;
        let mut known = known();
        if known.len() >= EVENTS_MAX {
            known.clear();
        }
        known.insert(event, (revision.clone(), document.clone()));
        Ok(document)
    }
}
