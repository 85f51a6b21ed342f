//! The latest answer about each event, which is used again until something in it changes.
//!
//! When a sale opens, many more people look at an event than seats change, and most of the cost of an answer is its JSON
//! document.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use bytes::Bytes;
use ledger::EventId;
use services::events::browse::Shown;

const EVENTS_MAX: usize = 256;

#[derive(Default)]
pub struct RenderedEvents(Mutex<HashMap<EventId, (Shown, Bytes)>>);

impl RenderedEvents {
    /// The document that `render` returns, or has returned before for the same state of the event.
    pub(crate) fn get<E>(
        &self,
        event: EventId,
        shown: Shown,
        render: impl FnOnce(&Shown) -> Result<Bytes, E>,
    ) -> Result<Bytes, E> {
        let known = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((latest, document)) = known().get(&event)
            && *latest == shown
        {
            return Ok(document.clone());
        }
        let document = render(&shown)?;
        let mut known = known();
        if known.len() >= EVENTS_MAX {
            known.clear();
        }
        known.insert(event, (shown, document.clone()));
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
        let shown = |version, held| Shown {
            version,
            sale: "open",
            has_hall: false,
            house: 0,
            by_section: vec![CountsView {
                held,
                ..CountsView::default()
            }],
        };
        let get = |event, shown, text: &'static str| {
            rendered.get(EventId(event), shown, |_| Ok::<_, ()>(Bytes::from(text)))
        };
        assert_eq!(get(1, shown(1, 0), "new"), Ok("new".into()));
        assert_eq!(get(1, shown(1, 0), "again"), Ok("new".into()));
        assert_eq!(get(2, shown(1, 0), "other"), Ok("other".into()));
        assert_eq!(get(1, shown(1, 4), "held"), Ok("held".into()));
        assert_eq!(get(1, shown(2, 4), "renamed"), Ok("renamed".into()));
    }
}
