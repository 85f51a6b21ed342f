//! Cache of rendered events: the latest answer about each is used again until something in it changes.
//!
//! When a sale opens, many more people look at an event than seats change, and most of the cost of an answer is its JSON
//! document.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use bytes::Bytes;
use ledger::EventId;
use services::events::browse::EventRevision;

const EVENTS_MAX: usize = 256;

#[derive(Default)]
pub struct RenderedEvents(Mutex<HashMap<EventId, (EventRevision, Bytes)>>);

impl RenderedEvents {
    /// The document that `render` returns, or has returned before for the same state of the event.
    pub(crate) fn get<E>(
        &self,
        event: EventId,
        revision: &EventRevision,
        render: impl FnOnce() -> Result<Bytes, E>,
    ) -> Result<Bytes, E> {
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

#[cfg(test)]
mod tests {
    use api_types::events::CountsView;

    use super::*;

    #[test]
    fn a_document_is_used_again_until_the_event_changes() {
        let rendered = RenderedEvents::default();
        let revision = |version, held| EventRevision {
            version,
            sale: "open",
            has_hall: false,
            house: 0,
            by_section: vec![CountsView {
                held,
                ..CountsView::default()
            }],
        };
        let get = |event, revision, text: &'static str| {
            rendered.get(EventId(event), &revision, || Ok::<_, ()>(Bytes::from(text)))
        };
        assert_eq!(get(1, revision(1, 0), "new"), Ok("new".into()));
        assert_eq!(get(1, revision(1, 0), "again"), Ok("new".into()));
        assert_eq!(get(2, revision(1, 0), "other"), Ok("other".into()));
        assert_eq!(get(1, revision(1, 4), "held"), Ok("held".into()));
        assert_eq!(get(1, revision(2, 4), "renamed"), Ok("renamed".into()));
    }
}
