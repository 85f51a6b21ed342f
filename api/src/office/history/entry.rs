//! The entries of an order's history.

use catalogue::text;
use ledger::Timestamp;
use serde::Serialize;
use utoipa::ToSchema;

use crate::orders::Price;

/// Members that do not apply to the kind are left out.
#[derive(Default, Serialize, ToSchema)]
pub struct HistoryEntry {
    pub at: String,
    /// `reserved`, `paid`, `payment_declined`, `payment_cancelled`, `receipt`, `correction`, `refund_asked`, `refund_pending`,
    /// `refund_failed`, `refunded`, `mail_due`, `mail_sent`, `mail_refused`, `mail_asked`, `mail_address`, `event_changed`,
    /// `ticket_renewed`, `ticket_passed_on`, `printed`, `moved`, `names`, `split`, `delivered_later`, `released`, `entered`, `left`,
    /// `used_again`, `note` or `ended`. There can be others later.
    #[serde(rename = "type")]
    pub kind: &'static str,
    /// Name or e-mail address of the person of the house who did it, or the name of their key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// How somebody has reserved (`office` or `online`) or paid (`cash`, `card`, `transfer`, `online` or `free`).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub method: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<Price>,
    /// Of a receipt, or of what corrects it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub number: Option<String>,
    /// The place of the ticket that was scanned, for example `F 12`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub door: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note_id: Option<String>,
    /// A note, or the `status` with which an order has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

#[derive(Default)]
pub struct Entries(Vec<(Timestamp, HistoryEntry)>);

impl Entries {
    pub fn add(&mut self, at: Timestamp, kind: &'static str, fill: impl FnOnce(&mut HistoryEntry)) {
        let mut entry = HistoryEntry {
            at: text::time(at),
            kind,
            ..HistoryEntry::default()
        };
        fill(&mut entry);
        self.0.push((at, entry));
    }

    /// The time of the last entry of such a kind.
    pub fn latest(&self, is_wanted: impl Fn(&str) -> bool) -> Option<Timestamp> {
        let wanted = self.0.iter().filter(|(_, entry)| is_wanted(entry.kind));
        wanted.map(|(at, _)| *at).max()
    }

    /// Oldest first. Those of the same time stay in the order in which they were added.
    pub fn sorted(mut self) -> Vec<HistoryEntry> {
        self.0.sort_by_key(|(at, _)| *at);
        self.0.into_iter().map(|(_, entry)| entry).collect()
    }
}
