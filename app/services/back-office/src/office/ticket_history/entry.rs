//! The entries of a ticket's history.

use api_types::tickets::TicketHistoryEntry;
use catalogue::text;
use ledger::Timestamp;

#[derive(Default)]
pub struct Entries(Vec<(Timestamp, TicketHistoryEntry)>);

impl Entries {
    pub fn add(&mut self, at: Timestamp, kind: &'static str, fill: impl FnOnce(&mut TicketHistoryEntry)) {
        let mut entry = TicketHistoryEntry {
            at: text::time(at),
            kind: kind.into(),
            ..TicketHistoryEntry::default()
        };
        fill(&mut entry);
        self.0.push((at, entry));
    }

    /// Those of the same time stay in the order in which they were added.
    pub fn sorted(mut self) -> Vec<TicketHistoryEntry> {
        self.0.sort_by_key(|(at, _)| *at);
        self.0.into_iter().map(|(_, entry)| entry).collect()
    }
}
