//! Visits of an event's pages by source. The event's first shard keeps them.
//!
//! So they are archived with the event. Nodes report them every 30 seconds, which a crash can lose. An order stores a
//! 32-bit hash of its source, because names would cost memory and let visitors write unlimited text into the ledger.

use super::sources::SourceVisits;
use crate::ids::EventId;
use crate::limits::{LINK_SOURCES_MAX, SOURCE_NAME_BYTES_MAX, SOURCES_MAX};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::state::Ledger;
use crate::version;

impl Ledger {
    /// The visits of an event's pages by source, in the order in which the sources were first reported.
    pub fn visits_of(&self, event: EventId) -> &[SourceVisits] {
        self.source_visits.get(&event).map_or(&[], Vec::as_slice)
    }

    /// Handles [`Command::CountVisits`](crate::Command::CountVisits): adds a node's report of visits to the event's
    /// totals, unless it is a repetition.
    pub(crate) fn count_visits(&mut self, event: EventId, sources: &[SourceVisits]) -> Outcome {
        if self.version < version::SOURCES {
            return Err(Rejection::VersionOld);
        }
        self.events.get(&event).ok_or(Rejection::EventUnknown)?;
        let is_valid = |it: &SourceVisits| (1..=SOURCE_NAME_BYTES_MAX).contains(&it.name.len());
        let knows_orders = self.version >= version::ORDER_SOURCES;
        let count_max = SOURCES_MAX * (1 + usize::from(knows_orders)) + LINK_SOURCES_MAX + 1;
        if !(1..=count_max).contains(&sources.len()) || !sources.iter().all(is_valid) {
            return Err(Rejection::Malformed);
        }
        let totals = self.source_visits.entry(event).or_default();
        if totals.iter().all(|it| it.report != sources[0].report) {
            for mut source in sources.iter().cloned() {
                source.has_orders &= knows_orders;
                source.add_to(totals);
            }
        }
        Ok(Acceptance::Acknowledged)
    }
}
