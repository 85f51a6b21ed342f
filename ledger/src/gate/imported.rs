//! Tickets that another ticketing system has sold, for example before the organizer switched to Usher. Doors admit them
//! like Usher's own tickets.
//!
//! Imported tickets occupy no seats in the ledger, so the event's plan keeps their places out of the sale. The details
//! of these tickets are stored encrypted.

use std::collections::BTreeMap;

use crate::ids::*;
use crate::scan::{ImportedTicket, RecordedScan, add_scan};

/// An imported ticket with its scans, oldest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ImportedRecord {
    pub event: EventId,
    pub ticket: ImportedTicket,
    pub scans: Vec<RecordedScan>,
}

#[derive(Clone, Debug, Default)]
pub struct ImportedTickets {
    records: BTreeMap<(EventId, TicketId), ImportedRecord>,
    counts: BTreeMap<EventId, Count>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Count {
    tickets: usize,
    bytes: usize,
}

impl ImportedTickets {
    /// The estimated memory use of one imported ticket, in bytes, not counting its scans. `details` is the length of
    /// the ticket's encrypted details.
    pub fn bytes_of(details: usize) -> usize {
        details + 200
    }

    /// The estimated memory of each event's imported tickets, in bytes: the sum of [`Self::bytes_of`].
    pub fn bytes(&self) -> impl Iterator<Item = (EventId, usize)> + '_ {
        self.counts.iter().map(|(event, it)| (*event, it.bytes))
    }

    pub fn get(&self, event: EventId, ticket: TicketId) -> Option<&ImportedRecord> {
        self.records.get(&(event, ticket))
    }

    pub fn of_event(&self, event: EventId) -> impl Iterator<Item = &ImportedRecord> + '_ {
        let all = (event, TicketId(0))..=(event, TicketId(u128::MAX));
        self.records.range(all).map(|(_, record)| record)
    }

    /// Iterates over the imported tickets in the order of their event id and ticket id, beginning at the pair of ids
    /// `first`.
    pub fn starting_at(&self, first: (EventId, TicketId)) -> impl Iterator<Item = &ImportedRecord> + '_ {
        self.records.range(first..).map(|(_, record)| record)
    }

    /// Number of an event's tickets.
    pub(super) fn count(&self, event: EventId) -> usize {
        self.counts.get(&event).map_or(0, |it| it.tickets)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &ImportedRecord> + '_ {
        // `counts` follows from the records.
        let Self { records, counts: _ } = self;
        records.values()
    }

    pub(crate) fn put(&mut self, record: ImportedRecord) {
        let event = record.event;
        let count = self.counts.entry(event).or_default();
        count.bytes += Self::bytes_of(record.ticket.details.len());
        match self.records.insert((event, record.ticket.id), record) {
            Some(known) => count.bytes -= Self::bytes_of(known.ticket.details.len()),
            None => count.tickets += 1,
        }
    }

    /// Records a scan of an imported ticket. A recorded scan with the same id is replaced; otherwise the scan is
    /// appended with [`add_scan`].
    pub(super) fn record_scan(&mut self, event: EventId, ticket: TicketId, scan: RecordedScan) {
        let Some(record) = self.records.get_mut(&(event, ticket)) else {
            return;
        };
        match record.scans.iter_mut().find(|known| known.id == scan.id) {
            Some(known) => *known = scan,
            None => add_scan(&mut record.scans, scan),
        }
    }

    pub(crate) fn forget_event(&mut self, event: EventId) {
        self.counts.remove(&event);
        let ids = self.of_event(event).map(|record| record.ticket.id);
        for id in ids.collect::<Vec<_>>() {
            self.records.remove(&(event, id));
        }
    }
}
