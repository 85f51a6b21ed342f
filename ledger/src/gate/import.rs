//! Import of tickets that another system has sold.

use super::{ImportedRecord, ImportedTickets};
use crate::change::Change;
use crate::ids::*;
use crate::limits::*;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::scan::ImportedTicket;
use crate::state::Ledger;

impl Ledger {
    /// Handles [`Command::ImportTickets`](crate::Command::ImportTickets): adds or updates tickets of another system,
    /// and keeps their scans.
    pub(crate) fn import_tickets(&mut self, event: EventId, tickets: &[ImportedTicket]) -> Outcome {
        if !self.events.contains_key(&event) {
            return Err(Rejection::EventUnknown);
        }
        let is_long = |ticket: &ImportedTicket| ticket.details.len() > IMPORTED_DETAILS_BYTES_MAX;
        if tickets.len() > IMPORTS_PER_COMMAND_MAX || tickets.iter().any(is_long) {
            return Err(Rejection::TextTooLong);
        }
        let is_new = |ticket: &&ImportedTicket| self.imported.get(event, ticket.id).is_none();
        let new = tickets.iter().filter(is_new).count();
        if new > 0 && self.imported.count(event) + new > probes::limit(IMPORTED_PER_EVENT_MAX, 4) {
            return Err(Rejection::ImportedTicketsMax);
        }
        for ticket in tickets {
            let known = self.imported.get(event, ticket.id);
            let was_valid = known.map(|known| !known.ticket.is_void);
            let scans = known.map_or(Vec::new(), |known| known.scans.clone());
            self.imported.put(ImportedRecord {
                event,
                ticket: ticket.clone(),
                scans,
            });
            if was_valid != Some(!ticket.is_void) {
                self.record_change(Change::TicketImported {
                    event,
                    ticket: ticket.id,
                    is_void: ticket.is_void,
                });
            }
        }
        Ok(Acceptance::Acknowledged)
    }

    /// The tickets that were sold by another ticketing system and imported into this shard.
    pub fn imported(&self) -> &ImportedTickets {
        &self.imported
    }
}
