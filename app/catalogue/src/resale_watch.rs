//! Progress of the automatic fraud review of each event, and the emails about resellers that its house has got.
//!
//! The leader of the system group writes these records, so every node shows the same alert, and the next leader repeats
//! no email. They name no order and no person, and end when the event is deleted or archived.

use ledger::EventId;

use crate::{Catalogue, CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ResaleWatch {
    /// The number of paid orders (32, 64, 128 and so on) whose review has run last; 0 before the first.
    pub milestone: u32,
    /// The paid orders at the latest review of the sold-out event; 0 before the first.
    pub sold_out_orders: u32,
    /// The tickets of the review's undecided entries; 0 if they are too few for an alert.
    pub suspicious_tickets: u32,
    pub is_review_mailed: bool,
    /// Whether the admins have got the email about a large group in the waiting room.
    pub is_group_mailed: bool,
}

impl Catalogue {
    /// The record of an event or a sale phase; the default if it has none.
    pub fn resale_watch(&self, event: EventId) -> ResaleWatch {
        self.resale_watches.get(&event).copied().unwrap_or_default()
    }

    pub(crate) fn record_resale_watch(&mut self, event: EventId, watch: ResaleWatch) -> CatalogueOutcome {
        if self.event(event).is_none() {
            return Err(CatalogueRejection::EventUnknown);
        }
        // A late proposal of an earlier leader must not cause a second email.
        let known = self.resale_watch(event);
        let watch = ResaleWatch {
            is_review_mailed: watch.is_review_mailed || known.is_review_mailed,
            is_group_mailed: watch.is_group_mailed || known.is_group_mailed,
            ..watch
        };
        self.resale_watches.insert(event, watch);
        Ok(CatalogueAcceptance::SettingsRecorded)
    }
}
