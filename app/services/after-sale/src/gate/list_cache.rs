//! Short-lived cache of ticket lists, shared by all doors of an event.

use std::collections::HashMap;
use std::sync::Arc;

use base::pools::SharedResults;
use bytes::Bytes;
use ledger::scan::Period;
use ledger::{EventId, OrderId, SectionNo, TicketId, Timestamp};

use super::matching::SearchTerms;

const LIFETIME_MS: u64 = 5_000;

const LISTS_MAX: usize = 16;

/// The newest lists by event.
pub struct TicketLists {
    pub(super) tickets: SharedResults<EventId, Arc<TicketList>>,
    pub(super) expected: SharedResults<EventId, Arc<Vec<Expected>>>,
}

impl Default for TicketLists {
    fn default() -> Self {
        Self {
            tickets: SharedResults::new(LIFETIME_MS, LISTS_MAX),
            expected: SharedResults::new(LIFETIME_MS, LISTS_MAX),
        }
    }
}

pub struct TicketList {
    /// The answer to doors, compressed.
    pub gzipped: Bytes,
    pub(super) by_hash: HashMap<[u8; 8], (TicketId, u16)>,
}

/// A valid ticket with its holder.
pub struct Expected {
    pub ticket: TicketId,
    pub revision: u16,
    /// `None` if another system has sold the ticket.
    pub order: Option<OrderId>,
    pub section_number: Option<SectionNo>,
    /// The e-mail address if the buyer has given no name.
    pub name: Option<String>,
    pub seat: Option<String>,
    pub section: Option<String>,
    pub ticket_type: Option<String>,
    /// As people read it on the ticket.
    pub code: String,
    pub is_extra: bool,
    /// Names of the days on which it admits. Empty: once, at any time.
    pub days: Vec<String>,
    /// One for each day on which the ticket was used, oldest first.
    pub uses: Vec<Use>,
    /// The buyer's name, if the ticket has another one.
    pub buyer: Option<String>,
    pub terms: SearchTerms,
}

/// The first scan of a ticket on one day.
#[derive(Clone)]
pub struct Use {
    pub at: Timestamp,
    pub door: String,
    /// Whether the holder has gone out since.
    pub has_left: bool,
}

impl Expected {
    /// The first use. That of a ticket with days is looked for within `day`, if it is given.
    pub fn came(&self, day: Option<Period>) -> Option<Use> {
        let day = day.filter(|_| !self.days.is_empty());
        let is_meant = |it: &&Use| day.is_none_or(|day| day.contains(it.at));
        let has_left = self.uses.iter().rfind(is_meant)?.has_left;
        let first = self.uses.iter().find(is_meant)?.clone();
        Some(Use { has_left, ..first })
    }
}
