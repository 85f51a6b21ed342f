//! Tickets of the seats sold in this shard: one per seat, void after a refund, with their scans.
//!
//! A ticket's id is derived from its order, leg and seat, so selling a leg twice gives the same tickets (P8).
//! Void tickets are kept, so that the gate can explain why it refuses one.

use std::collections::{BTreeMap, BTreeSet};

use sha2::{Digest as _, Sha256};

use super::SeatTable;
use super::first_scans::{FirstScan, FirstScans};
use super::old_codes::OldCodes;
use super::owners::{Owners, Ownership, Resale, TicketOffer};
use super::seat::LegNo;
use crate::digest::Digest;
use crate::due::DueIndex;
use crate::ids::*;
use crate::scan::{RecordedScan, add_scan};
use crate::slot_index::SlotIndex;
use crate::table::{Table, hash_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ticket {
    pub id: TicketId,
    pub order: OrderId,
    /// Index of the leg in its order.
    pub leg: u8,
    /// Index of the seat in its leg.
    pub ordinal: u8,
    /// The person who has bought the ticket. In a ticket that is read through [`Tickets::get`] or
    /// [`EventTickets`](super::EventTickets), this field has the current holder instead, who is another person after a
    /// transfer.
    pub buyer: BuyerId,
    pub section: SectionKey,
    /// The ticket's seat; `None` in a standing section.
    pub seat: Option<SeatNo>,
    pub state: TicketState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TicketState {
    Valid,
    /// Refunded, or the sale was revoked.
    Void,
}

impl Ticket {
    pub(crate) fn leg_key(&self) -> LegKey {
        LegKey {
            order: self.order,
            leg: self.leg,
        }
    }
}

/// The index of a shard's tickets by id, with their scans, revisions and holders.
///
/// All data of a valid ticket can be derived from its sold leg, so only a reference to that leg is stored, in about 10
/// bytes. A void ticket is stored in full, because it outlives its leg.
#[derive(Clone, Debug, Default)]
pub struct TicketTable {
    /// Index of the valid tickets, by the hash of their id. For a ticket that was never scanned, the value is the
    /// number of its sold leg. For a scanned ticket, the value has the flag [`SCANNED`] and is the number of its first
    /// scan's record, which names the leg.
    live: SlotIndex,
    /// The void tickets. Valid tickets are computed from their sold legs when needed. That is impossible for a void
    /// ticket, so all of its fields are stored here.
    other: Table<TicketId, Ticket>,
    /// An index of the void tickets: their ids, sorted by event.
    other_by_event: BTreeSet<(EventId, TicketId)>,
    first_scans: FirstScans,
    /// The scans of each ticket that are not stored in `first_scans`, oldest first. For a valid ticket, these are all
    /// scans after the first. For a void ticket, they are all of its scans.
    later_scans: BTreeMap<TicketId, Vec<RecordedScan>>,
    /// The revision of each ticket that has got a new code.
    revisions: BTreeMap<TicketId, u16>,
    pub(super) owners: Owners,
    pub(crate) old_codes: OldCodes,
    /// Each person who has gained or lost a transferred ticket during the present command, together with that ticket.
    /// Transferred tickets count towards purchase limits, so the ticket counts of these people must be reported again.
    pub(crate) changed_holders: Vec<(BuyerId, TicketId)>,
}

/// A flag bit that marks a scanned ticket in `TicketTable::live`, the index of valid tickets. With the flag, the other
/// bits of an index value identify the record of the ticket's first scan. Without the flag, the value is the number of
/// the ticket's leg. Leg numbers are too small to set this bit.
const SCANNED: u32 = 1 << 31;
const _: () = assert!(super::seat::LEGS_MAX <= SCANNED);

impl TicketTable {
    /// Adds the tickets of a leg that was just sold.
    pub(crate) fn issue(&mut self, ids: &[TicketId], leg: u32) {
        for id in ids {
            if !self.other.is_empty() {
                self.remove_other(*id);
            }
            self.live.insert(hash_of(id), leg);
        }
    }

    /// Marks `tickets` as void after their leg has given up their seats. `leg` is the number of that leg.
    pub(crate) fn void(&mut self, tickets: impl Iterator<Item = Ticket>, leg: u32, due: &mut DueIndex) {
        let state = TicketState::Void;
        for ticket in tickets {
            self.set_resale(ticket.id, None, due);
            let holder = self.owners.get(ticket.id).holder;
            self.changed_holders.extend(holder.map(|it| (it, ticket.id)));
            if let Some(other) = self.other.get_mut(&ticket.id) {
                other.state = state;
            } else if let Some(number) = self.number_of(&ticket, leg) {
                self.live.remove(hash_of(&ticket.id), number);
                self.insert_other(Ticket { state, ..ticket });
                if number & SCANNED != 0 {
                    let first = self.first_scans.take(number ^ SCANNED).scan();
                    let scans = self.later_scans.entry(ticket.id).or_default();
                    scans.insert(0, first);
                }
            }
        }
    }

    /// Restores a ticket from a snapshot. If `leg` has the number of a sold leg, only an index entry that points to
    /// that leg is stored. If `leg` is `None`, the whole ticket is stored.
    pub(crate) fn restore(&mut self, ticket: Ticket, leg: Option<u32>) {
        match leg {
            Some(leg) if self.number_of(&ticket, leg).is_none() => {
                self.live.insert(hash_of(&ticket.id), leg);
            }
            Some(_) => {}
            None => self.insert_other(ticket),
        }
    }

    fn insert_other(&mut self, ticket: Ticket) {
        self.remove_other(ticket.id);
        self.other.insert(ticket.id, ticket);
        self.other_by_event.insert((ticket.section.event, ticket.id));
    }

    fn remove_other(&mut self, id: TicketId) -> bool {
        let removed = self.other.remove(&id);
        removed.is_some_and(|ticket| self.other_by_event.remove(&(ticket.section.event, id)))
    }

    /// Removes a ticket together with its scans, code revisions and ownership records. `leg` is the number of the
    /// ticket's leg, or `None` if that leg no longer exists.
    pub(super) fn forget(&mut self, ticket: &Ticket, leg: Option<u32>, due: &mut DueIndex) {
        if !self.remove_other(ticket.id)
            && let Some(number) = leg.and_then(|leg| self.number_of(ticket, leg))
        {
            self.live.remove(hash_of(&ticket.id), number);
            if number & SCANNED != 0 {
                self.first_scans.take(number ^ SCANNED);
            }
        }
        self.later_scans.remove(&ticket.id);
        self.revisions.remove(&ticket.id);
        self.old_codes.revisions.remove(&ticket.id);
        self.set_ownership(ticket.id, Ownership::default(), due);
    }

    /// Looks up a valid ticket of the leg `leg` in the index `live`, and returns the stored value. The value is the
    /// leg's number or, if the ticket was scanned, the number of its first scan with the flag [`SCANNED`]. Returns
    /// `None` if the ticket is not in the index.
    fn number_of(&self, ticket: &Ticket, leg: u32) -> Option<u32> {
        let hash = hash_of(&ticket.id);
        let is_scan_of_ticket = |number: u32| {
            let scan = (number & SCANNED != 0).then(|| self.first_scans.at(number ^ SCANNED));
            scan.is_some_and(|scan| scan.leg == leg && scan.ordinal == ticket.ordinal)
        };
        let has_scans = !self.first_scans.is_unused();
        let scanned = has_scans.then(|| self.live.find(hash, is_scan_of_ticket));
        scanned
            .flatten()
            .or_else(|| self.live.find(hash, |number| number == leg))
    }

    /// Returns the number of a ticket's leg, given the value that the index `live` stores for the ticket. For a ticket
    /// without a scan, that value is the leg's number itself. For a scanned ticket, it refers to the record of the
    /// first scan, which contains the leg's number.
    fn leg_of(&self, number: u32) -> u32 {
        match number & SCANNED {
            0 => number,
            _ => self.first_scans.at(number ^ SCANNED).leg,
        }
    }

    /// Finds the number under which a ticket's first scan is stored in `first_scans`; `None` if no such scan is stored.
    /// `leg` is the number of the sold leg that contains the ticket, or `None` if the ticket is void.
    fn first_scan(&self, ticket: &Ticket, leg: Option<u32>) -> Option<u32> {
        let number = self.number_of(ticket, leg?)?;
        (number & SCANNED != 0).then_some(number ^ SCANNED)
    }

    /// Appends a scan to a ticket's scans. The limit of [`add_scan`] on the number of scans applies.
    pub(crate) fn record_scan(&mut self, ticket: &Ticket, leg: Option<u32>, scan: RecordedScan) {
        let has_others = self.first_scan(ticket, leg).is_some() || self.later_scans.contains_key(&ticket.id);
        match leg.filter(|_| !has_others) {
            Some(leg) => {
                let hash = hash_of(&ticket.id);
                let number = self.first_scans.add(FirstScan::new(leg, ticket.ordinal, scan));
                self.live.remove(hash, leg);
                self.live.insert(hash, number | SCANNED);
            }
            None => add_scan(self.later_scans.entry(ticket.id).or_default(), scan),
        }
    }

    /// Restores the scans of a ticket from a snapshot. The limit of [`add_scan`] on the number of scans is not applied,
    /// because a void ticket can exceed that limit by one.
    pub(crate) fn restore_scans(&mut self, ticket: &Ticket, leg: Option<u32>, scans: &[RecordedScan]) {
        let Some((first, later)) = scans.split_first() else {
            return;
        };
        self.record_scan(ticket, leg, *first);
        if !later.is_empty() {
            self.later_scans.entry(ticket.id).or_default().extend(later);
        }
    }

    /// Overwrites one of a ticket's recorded scans with `scan`. The scan to overwrite is the one whose id is `scan.id`.
    pub(crate) fn replace_scan(&mut self, ticket: &Ticket, leg: Option<u32>, scan: RecordedScan) {
        let first = self.first_scan(ticket, leg);
        let first = first.filter(|first| self.first_scans.at(*first).scan().id == scan.id);
        if let (Some(first), Some(leg)) = (first, leg) {
            let scan = FirstScan::new(leg, ticket.ordinal, scan);
            return self.first_scans.set(first, scan);
        }
        let later = self.later_scans.get_mut(&ticket.id).into_iter().flatten();
        for known in later.filter(|known| known.id == scan.id) {
            *known = scan;
        }
    }

    /// The revision of a ticket's present code: 0 at the sale, and higher with each new code.
    pub fn revision(&self, id: TicketId) -> u16 {
        self.revisions.get(&id).copied().unwrap_or(0)
    }

    pub(crate) fn set_revision(&mut self, id: TicketId, revision: u16) {
        self.revisions.insert(id, revision);
    }

    /// The first scans of valid tickets, each with the number of its leg and the seat's index in it.
    pub(super) fn scanned_legs(&self) -> impl Iterator<Item = (u32, u8, RecordedScan)> + '_ {
        let numbers = self.live.slots_unordered();
        numbers.filter(|number| number & SCANNED != 0).map(|number| {
            let first = self.first_scans.at(number ^ SCANNED);
            (first.leg, first.ordinal, first.scan())
        })
    }

    pub(super) fn later_scans(&self) -> &BTreeMap<TicketId, Vec<RecordedScan>> {
        &self.later_scans
    }

    pub(super) fn revisions(&self) -> &BTreeMap<TicketId, u16> {
        &self.revisions
    }

    /// The void tickets of an event.
    pub(super) fn void_of(&self, event: EventId) -> Vec<Ticket> {
        let all = (event, TicketId(0))..=(event, TicketId(u128::MAX));
        let ids = self.other_by_event.range(all);
        ids.filter_map(|(_, id)| self.other.get(id).copied()).collect()
    }

    pub fn heap_bytes(&self) -> usize {
        self.live.heap_bytes() + self.other.heap_bytes() + self.first_scans.heap_bytes()
    }
}

/// The changes of a ticket since its sale: new codes, scans, transfers and listings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TicketRecord {
    pub ticket: TicketId,
    /// The revision of the ticket's present code. Codes with a lower one are not valid.
    pub revision: u16,
    /// The scans of the ticket, oldest first.
    pub scans: Vec<RecordedScan>,
    /// The person to whom the ticket was transferred; `None` if the buyer still holds the ticket. The fields `holder`,
    /// `offer` and `resale` have the same meaning as in [`Ownership`].
    pub holder: Option<BuyerId>,
    pub offer: Option<TicketOffer>,
    pub resale: Option<Resale>,
}

impl TicketRecord {
    pub(crate) fn ownership(&self) -> Ownership {
        Ownership {
            holder: self.holder,
            offer: self.offer,
            resale: self.resale,
        }
    }
}

/// Read access to all tickets of a shard.
#[derive(Clone, Copy, Debug)]
pub struct Tickets<'a> {
    pub(crate) table: &'a TicketTable,
    pub(crate) seats: &'a SeatTable,
}

impl Tickets<'_> {
    /// A ticket with its present holder.
    pub fn get(&self, id: TicketId) -> Option<Ticket> {
        let ticket = self.sold(id)?;
        let holder = self.ownership(id).holder;
        Some(Ticket {
            buyer: holder.unwrap_or(ticket.buyer),
            ..ticket
        })
    }

    /// Finds a ticket by its id, and returns it as it was at the time of sale. The result names the original buyer,
    /// even if the ticket has since been transferred to another person.
    pub(crate) fn sold(&self, id: TicketId) -> Option<Ticket> {
        if let Some(ticket) = self.table.other.get(&id) {
            return Some(*ticket);
        }
        let ticket = |number: u32| {
            let mut tickets = self.seats.tickets_of(self.table.leg_of(number));
            tickets.find(|ticket| ticket.id == id)
        };
        let has_it = |number: u32| ticket(number).is_some();
        self.table.live.find(hash_of(&id), has_it).and_then(ticket)
    }

    /// The scans of a ticket, oldest first.
    pub fn scans(&self, ticket: &Ticket) -> Vec<RecordedScan> {
        let first = self.table.first_scan(ticket, self.seats.leg_of_ticket(ticket));
        let first = first.map(|first| self.table.first_scans.at(first).scan());
        let later = self.table.later_scans.get(&ticket.id);
        first.into_iter().chain(later.into_iter().flatten().copied()).collect()
    }

    /// The revision of a ticket's present code: 0 at the sale, and higher with each new code.
    pub fn revision(&self, id: TicketId) -> u16 {
        self.table.revision(id)
    }

    /// The tickets that got a new code, each with its revision.
    pub fn renewed(&self) -> impl Iterator<Item = (TicketId, u16)> + '_ {
        let all = self.table.revisions().iter();
        all.map(|(ticket, revision)| (*ticket, *revision))
    }

    /// Returns a record for each ticket that has been scanned, given a new code, offered for transfer, transferred or
    /// listed for resale. The records are sorted by ticket id on each call.
    pub fn records(&self) -> Vec<TicketRecord> {
        let table = self.table;
        if table.first_scans.is_unused()
            && table.later_scans.is_empty()
            && table.revisions.is_empty()
            && table.owners.is_empty()
        {
            return Vec::new();
        }
        let tickets = self.sorted().into_iter();
        tickets.filter_map(|ticket| self.record_of(&ticket)).collect()
    }

    /// The record of a ticket's changes; `None` if it has had none since its sale.
    pub(crate) fn record_of(&self, ticket: &Ticket) -> Option<TicketRecord> {
        let own = self.ownership(ticket.id);
        let Ownership { holder, offer, resale } = own;
        let record = TicketRecord {
            ticket: ticket.id,
            revision: self.revision(ticket.id),
            scans: self.scans(ticket),
            holder,
            offer,
            resale,
        };
        let is_special = record.revision > 0 || !record.scans.is_empty() || own != Ownership::default();
        is_special.then_some(record)
    }

    /// Number of the shard's tickets, void ones included.
    pub fn len(&self) -> usize {
        self.table.live.len() + self.table.other.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// All tickets, sorted by id on each call.
    pub fn sorted(&self) -> Vec<Ticket> {
        // The index lists a leg once for each of its tickets.
        let numbers = self.table.live.slots_unordered();
        let mut legs: Vec<u32> = numbers.map(|number| self.table.leg_of(number)).collect();
        legs.sort_unstable();
        legs.dedup();
        let mut all = Vec::with_capacity(self.len());
        all.extend(self.table.other.sorted().into_iter().map(|(_, void)| *void));
        for leg in legs {
            let known = |ticket: &Ticket| self.table.number_of(ticket, leg).is_some();
            all.extend(self.seats.tickets_of(leg).filter(known));
        }
        all.sort_unstable_by_key(|ticket| ticket.id);
        all
    }

    /// Returns the tickets of an event, sorted by id. Each ticket names the buyer of its order. Each call sorts the
    /// tickets again.
    pub(crate) fn sorted_of(&self, event: EventId) -> Vec<Ticket> {
        let mut all = self.table.void_of(event);
        for LegNo(leg) in self.seats.leg_numbers(event) {
            let known = |ticket: &Ticket| self.table.number_of(ticket, leg).is_some();
            all.extend(self.seats.tickets_of(leg).filter(known));
        }
        all.sort_unstable_by_key(|ticket| ticket.id);
        all
    }

    pub fn digest(&self, digest: &mut Digest) {
        let TicketTable {
            // Hashed here, as `sorted` lists them.
            live: _,
            other: _,
            other_by_event: _,
            // `Ledger::digest` hashes these as `records` lists them, and `old_codes` as it is.
            first_scans: _,
            later_scans: _,
            revisions: _,
            owners: _,
            old_codes: _,
            // Empty between commands.
            changed_holders: _,
        } = self.table;
        digest.put_table("tickets", self.len());
        for ticket in self.sorted() {
            let Ticket {
                id,
                order,
                leg,
                ordinal,
                buyer,
                section,
                seat,
                state,
            } = ticket;
            digest.put_u128(id.0);
            digest.put_leg(LegKey { order, leg });
            digest.put_u8(ordinal);
            digest.put_u128(buyer.0);
            digest.put_section(section);
            digest.put_u32(seat.map_or(u32::MAX, |seat| u32::from(seat.0)));
            digest.put_bool(state == TicketState::Valid);
        }
    }
}

/// Id of the ticket for seat `ordinal` of `leg`, issued by `shard`.
pub fn ticket_id(shard: ShardId, leg: LegKey, ordinal: u8) -> TicketId {
    let mut hasher = Sha256::new();
    hasher.update(b"usher ticket 1");
    hasher.update(leg.order.0.to_be_bytes());
    hasher.update([leg.leg, ordinal]);
    let hash: [u8; 32] = hasher.finalize().into();
    let chosen: [u8; 16] = hash[..16].try_into().expect("a SHA-256 hash has 32 bytes");
    TicketId::new(shard, u128::from_be_bytes(chosen))
}
