//! The entries of an order's history.

use api_types::office::HistoryEntry;
use catalogue::text;
use ledger::Timestamp;

#[derive(Default)]
pub struct Entries(Vec<(Timestamp, HistoryEntry)>);

impl Entries {
    pub fn add(&mut self, at: Timestamp, kind: &'static str, fill: impl FnOnce(&mut HistoryEntry)) {
        let mut entry = HistoryEntry {
            at: text::time(at),
            kind: kind.into(),
            ..HistoryEntry::default()
        };
        fill(&mut entry);
        self.0.push((at, entry));
    }

    /// The time of the last entry of such a kind.
    pub fn latest(&self, is_wanted: impl Fn(&str) -> bool) -> Option<Timestamp> {
        let wanted = self.0.iter().filter(|(_, entry)| is_wanted(&entry.kind));
        wanted.map(|(at, _)| *at).max()
    }

    /// Oldest first. Those of the same time stay in the order in which they were added.
    pub fn sorted(mut self) -> Vec<HistoryEntry> {
        self.0.sort_by_key(|(at, _)| *at);
        self.0.into_iter().map(|(_, entry)| entry).collect()
    }
}
