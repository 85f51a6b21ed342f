//! Lists of an event's tickets, for its doors. No decision of the ledger depends on them.

use std::collections::BTreeMap;

use super::legs::LegState;
use super::tickets::{Ticket, TicketState, Tickets, ticket_id};
use super::{Leg, LegNo, Ownership};
use crate::ids::*;
use crate::outcome::LegSeats;
use crate::scan::RecordedScan;
use crate::slab::Keyed;

/// Threshold for choosing how to copy an event's tickets. If the event has at least `1 / LEGS_PER_LOOKUP` of the
/// shard's legs, copying the whole ticket tables is faster than looking up each ticket.
const LEGS_PER_LOOKUP: usize = 8;

/// A copy of the data that is needed to list an event's tickets. The ledger is blocked only while the data is copied;
/// [`EventTickets::list`] builds the list afterwards.
#[derive(Clone, Debug)]
pub struct EventTickets {
    shard: ShardId,
    sold: Vec<Leg>,
    void: Vec<Ticket>,
    first_scans: BTreeMap<(LegKey, u8), RecordedScan>,
    later_scans: BTreeMap<TicketId, Vec<RecordedScan>>,
    revisions: BTreeMap<TicketId, u16>,
    owners: BTreeMap<TicketId, Ownership>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedTicket {
    pub ticket: Ticket,
    pub revision: u16,
    /// The scans of the ticket, oldest first.
    pub scans: Vec<RecordedScan>,
}

impl Tickets<'_> {
    /// Copies the data of an event's tickets in this shard; `None` if the event is not installed.
    pub fn of_event(&self, event: EventId) -> Option<EventTickets> {
        let (table, seats) = (self.table, self.seats);
        let legs = seats.legs_of(event);
        let mut copy = EventTickets {
            shard: seats.event(event)?.shard,
            sold: legs.filter(|leg| leg.state == LegState::Sold).collect(),
            void: table.void_of(event),
            first_scans: BTreeMap::new(),
            later_scans: BTreeMap::new(),
            revisions: BTreeMap::new(),
            owners: BTreeMap::new(),
        };
        if copy.sold.len() * LEGS_PER_LOOKUP < seats.legs_count() {
            for ticket in self.sorted_of(event) {
                if let Some(record) = self.record_of(&ticket) {
                    copy.revisions.insert(ticket.id, record.revision);
                    copy.owners.insert(ticket.id, record.ownership());
                    copy.later_scans.insert(ticket.id, record.scans);
                }
            }
            return Some(copy);
        }
        let first_scans = table.scanned_legs().map(|(leg, ordinal, scan)| {
            let leg = seats.legs.get(LegNo(leg));
            ((leg.key(), ordinal), scan)
        });
        copy.first_scans = first_scans.collect();
        copy.later_scans = table.later_scans().clone();
        copy.revisions = table.revisions().clone();
        copy.owners = table.owners.all().clone();
        Some(copy)
    }
}

impl EventTickets {
    /// All tickets of the event in this shard, by id.
    pub fn list(mut self) -> Vec<ListedTicket> {
        let mut tickets = std::mem::take(&mut self.void);
        for leg in &self.sold {
            let seats = 0..leg.seats.count() as u8;
            for ordinal in seats.filter(|ordinal| !leg.returned.contains(*ordinal)) {
                tickets.push(Ticket {
                    id: ticket_id(self.shard, leg.key, ordinal),
                    order: leg.key.order,
                    leg: leg.key.leg,
                    ordinal,
                    buyer: leg.buyer,
                    section: SectionKey {
                        event: leg.event,
                        section: leg.section,
                    },
                    seat: match &leg.seats {
                        LegSeats::Numbered(seats) => seats.as_slice().get(usize::from(ordinal)).copied(),
                        LegSeats::Standing(_) => None,
                    },
                    state: TicketState::Valid,
                });
            }
        }
        tickets.sort_unstable_by_key(|ticket| ticket.id);
        let listed = tickets.into_iter().map(|ticket| {
            let leg = LegKey {
                order: ticket.order,
                leg: ticket.leg,
            };
            let is_valid = ticket.state == TicketState::Valid;
            let holder = self.owners.get(&ticket.id).and_then(|own| own.holder);
            let first = self.first_scans.get(&(leg, ticket.ordinal));
            let later = self.later_scans.remove(&ticket.id).unwrap_or_default();
            ListedTicket {
                revision: self.revisions.get(&ticket.id).copied().unwrap_or(0),
                scans: first.filter(|_| is_valid).copied().into_iter().chain(later).collect(),
                ticket: Ticket {
                    buyer: holder.unwrap_or(ticket.buyer),
                    ..ticket
                },
            }
        });
        listed.collect()
    }
}
