//! Look-up of the event that a slug in a page's path names.
//!
//! A front has only the slugs of the events of which it has a view. It forwards a request with another slug, finds the
//! event's id in the response, and asks for its view. Later requests then need no core node.

use base::SaleContext;
use base::config::domains::Domain;
use catalogue::backend::read_catalogue;
use catalogue::slugs::SLUG_BYTES_MAX;
use http::HeaderName;
use ledger::EventId;

/// The event's id, in the response to a request that names it by a slug.
pub(crate) const EVENT_HEADER: HeaderName = HeaderName::from_static("usher-event");

/// Capital letters count as small ones. A house's domain has only the events of that house.
pub(crate) fn event_of_slug(state: &SaleContext, domain: Option<&Domain>, slug: &str) -> Option<EventId> {
    let slug = (slug.len() <= SLUG_BYTES_MAX).then(|| slug.to_ascii_lowercase())?;
    read_catalogue(&*state.backend, |catalogue| {
        let event = catalogue.event_of_slug(&slug)?;
        let house = match catalogue.event(event) {
            Some(record) => record.organizer,
            None => catalogue.archive().event(event)?.organizer,
        };
        domain.is_none_or(|it| it.house.0 == house).then_some(event)
    })
}
