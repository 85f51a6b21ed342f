//! Queries for the counts of recent checkouts.

use crate::checkouts::RecentCheckouts;
use crate::ids::{EventId, Timestamp};
use crate::state::Ledger;

impl Ledger {
    /// The part of this shard in the checkouts of an event or a phase.
    pub fn recent_checkouts(&self, event: EventId) -> Option<&RecentCheckouts> {
        self.checkouts.by_event.get(&event)
    }

    /// [`Self::recent_checkouts`] lacks everything before this time.
    pub fn checkouts_counted_since(&self) -> Timestamp {
        self.checkouts.since
    }
}
