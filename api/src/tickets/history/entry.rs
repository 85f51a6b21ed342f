//! The entries of a ticket's history.

use catalogue::text;
use ledger::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

/// Members that do not apply to the kind are left out.
#[derive(Clone, Default, Serialize, ToSchema)]
pub struct TicketHistoryEntry {
    pub at: String,
    /// `bought`, `passed_on`, `renewed` for a new code, `moved` for another seat, `entered`, `left`, `used_again`, `returned`, or `resold`
    /// if somebody else has bought the seat. There can be others later.
    #[serde(rename = "type")]
    pub kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    /// The new seat as on the chair, for example `F 12`, or the standing section.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub earlier_place: Option<String>,
    /// Name or address of the person who has passed the ticket on. Only for people of the house who may find people.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The same of the person who has it now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

#[derive(Default)]
pub struct Entries(Vec<(Timestamp, TicketHistoryEntry)>);

impl Entries {
    pub fn add(
        &mut self,
        at: Timestamp,
        kind: &'static str,
        fill: impl FnOnce(&mut TicketHistoryEntry),
    ) {
        let mut entry = TicketHistoryEntry {
            at: text::time(at),
            kind,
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
