//! The crowd that an organizer expects at a sale, and the capacity that its rehearsal has measured.
//!
//! Only the forecast reads these records. They end when the event is deleted or archived.

use ledger::EventId;

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

/// 0 stands for a number that is not known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Expectation {
    pub people: u32,
    pub arrivals_per_minute: u32,
    pub purchases_per_minute: u32,
}

impl Catalogue {
    /// The record of an event or a sale phase; the default if it has none.
    pub fn expectation(&self, event: EventId) -> Expectation {
        self.expectations.get(&event).copied().unwrap_or_default()
    }

    pub(crate) fn save_expectation(&mut self, event: EventId, expectation: Expectation) -> CatalogueOutcome {
        self.event(event).ok_or(CatalogueRejection::EventUnknown)?;
        self.expectations.insert(event, expectation);
        Ok(CatalogueAcceptance::SettingsRecorded)
    }
}
