//! The part of the shop that a house's domain shows (ADR 0141). `None` in place of a house stands for the operator's
//! domain, which shows everything.

use std::sync::Arc;

use api_types::problem::Problem;
use http::{HeaderMap, header};
use ledger::EventId;
use people::HouseId;

use crate::config::domains::Domain;
use crate::events::parse_event_id;
use crate::{SaleContext, rejections};

impl SaleContext {
    /// The house's domain that a request names. Every other `Host` counts as the operator's.
    ///
    /// Any client can send any `Host`, so the result may only restrict a request.
    pub fn domain(&self, headers: &HeaderMap) -> Option<&Arc<Domain>> {
        let domains = &self.config.shop.domains;
        if domains.is_empty() {
            return None;
        }
        domains.of_host(headers.get(header::HOST)?.to_str().ok()?)
    }

    /// The house of a live or archived event or phase. `None` if this node does not have it.
    pub fn organizer_of(&self, event: EventId) -> Option<HouseId> {
        let context = self.live();
        let live = || context.backend.event(event).map(|it| it.organizer);
        let archived = || Some(context.backend.archived_event(event)?.organizer);
        // It can be restored between the first two reads.
        live().or_else(archived).or_else(live).map(HouseId)
    }

    /// Whether the domain of `house` shows an event.
    pub fn shows(&self, house: Option<HouseId>, event: EventId) -> bool {
        house.is_none() || house == self.organizer_of(event)
    }

    /// # Errors
    /// `EVENT_UNKNOWN` unless the domain of `house` shows the event with this id.
    pub fn require_shown(&self, house: Option<HouseId>, event_id: &str) -> Result<(), Problem> {
        if house.is_none() || self.shows(house, parse_event_id(event_id)?) {
            Ok(())
        } else {
            Err(rejections::unknown_event())
        }
    }

    /// [`crate::config::Shop::url_of`] the house of an event.
    pub fn url_of_event(&self, event: EventId) -> Option<&str> {
        let shop = &self.config.shop;
        let has_domains = !shop.domains.is_empty();
        match has_domains.then(|| self.organizer_of(event)).flatten() {
            Some(house) => shop.url_of(house.0),
            None => shop.public_url.as_deref(),
        }
    }
}
