//! The parts of snapshots and slices: the ledger's state as plain data of bounded size.

use crate::after_sale::EarlierTerms;
use crate::archive::ArchiveMark;
use crate::buyers::{Buyer, BuyerKey, Unpaid};
use crate::credit::Account;
use crate::event::EventPlan;
use crate::gate::{EventDoors, ImportedRecord};
use crate::ids::*;
use crate::journal::Posting;
use crate::message::Message;
use crate::orders::{ClosedOrder, RefusedOrder, SavedOrder};
use crate::payments::{Attempt, Dispute, Paid};
use crate::queue::SavedWaitingRoom;
use crate::quota::{Claimant, Counter};
use crate::seats::{Leg, OldCodes, SavedEndedLeg, SavedEventSeats, Ticket, TicketRecord};
use crate::transaction::{Decided, Pending, Prepared};

pub const PART_ENTRIES_MAX: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Part {
    /// Always the first part, and there only.
    Head(Head),
    Event(Box<EventPart>),
    /// Events that were removed.
    RemovedEvents(Vec<EventId>),
    /// A waiting room without its roster.
    WaitingRoom(Box<SavedWaitingRoom>),
    /// A section of a waiting room's roster. A long roster takes several consecutive parts.
    Roster(RosterPart),
    /// Legs that hold, pin or have bought seats.
    Legs(Vec<Leg>),
    /// Legs that may never hold seats again.
    Ended(Vec<SavedEndedLeg>),
    Tickets(Vec<Ticket>),
    Doors(Vec<(EventId, EventDoors)>),
    /// Tickets that were scanned, got a new code or are no longer their buyer's alone.
    TicketRecords(Vec<TicketRecord>),
    /// The codes that were issued without a key. A long record takes several parts.
    OldCodes(OldCodes),
    /// Tickets that other systems have sold.
    ImportedTickets(Vec<ImportedRecord>),
    /// Orders that are not closed.
    Orders(Vec<SavedOrder>),
    /// Closed orders, oldest first.
    Closed(Vec<ClosedOrder>),
    /// Reservations of the box office that can be renewed.
    Expired(Vec<SavedOrder>),
    /// Refused orders, oldest first.
    Refused(Vec<RefusedOrder>),
    Buyers(Vec<(BuyerKey, Buyer)>),
    /// People with unpaid orders.
    Unpaid(Vec<(BuyerKey, Unpaid)>),
    /// Orders whose payment instrument is known.
    Instruments(Vec<(OrderId, Paid)>),
    Attempts(Vec<(OrderId, Attempt)>),
    /// Credit, in minor units.
    Balances(Vec<(Account, u64)>),
    /// Stored postings by order, each order's oldest first.
    Postings(Vec<(OrderId, Posting)>),
    /// By order, each order's oldest first.
    Disputes(Vec<(OrderId, Dispute)>),
    /// By event, each event's oldest first.
    EarlierTerms(Vec<(EventId, EarlierTerms)>),
    /// Unacknowledged messages to one shard. A full outbox takes several consecutive parts.
    Outbox(OutboxPart),
    /// Events that the shard was asked to seal.
    ArchiveMarks(Vec<(EventId, ArchiveMark)>),
    /// How often the shard has dropped an event, unless it never has.
    Drops(u64),
    /// A piece of a restore that is not complete.
    StagedPiece(Box<RestoreEvent>),
    Homes(Vec<(EventId, Claimant, ShardId)>),
    /// Tickets of other shards for the counters that this one keeps. Shard 0 stands for prepared steps.
    Counts(Vec<(EventId, Counter, ShardId, u32)>),
    /// Number of the last transaction, unless the shard has begun none.
    LastTransaction(u64),
    Pending(Vec<Pending>),
    Prepared(Vec<Prepared>),
    Decided(Vec<Decided>),
    /// Only while the shard is being repaired.
    ClosedSince(Timestamp),
}

impl Part {
    /// Number of records in this part. The sum over a table does not depend on how it is split into parts.
    pub(crate) fn entries(&self) -> usize {
        match self {
            Self::Head(_)
            | Self::Event(_)
            | Self::WaitingRoom(_)
            | Self::Drops(_)
            | Self::LastTransaction(_)
            | Self::ClosedSince(_)
            | Self::StagedPiece(_) => 1,
            Self::Roster(part) => part.buyers.len(),
            Self::OldCodes(codes) => codes.unsold.len() + codes.revisions.len(),
            Self::Outbox(part) => part.messages.len(),
            Self::RemovedEvents(list) => list.len(),
            Self::Legs(list) => list.len(),
            Self::Ended(list) => list.len(),
            Self::Tickets(list) => list.len(),
            Self::Doors(list) => list.len(),
            Self::TicketRecords(list) => list.len(),
            Self::ImportedTickets(list) => list.len(),
            Self::Orders(list) => list.len(),
            Self::Closed(list) => list.len(),
            Self::Expired(list) => list.len(),
            Self::Refused(list) => list.len(),
            Self::Buyers(list) => list.len(),
            Self::Unpaid(list) => list.len(),
            Self::Instruments(list) => list.len(),
            Self::Attempts(list) => list.len(),
            Self::Balances(list) => list.len(),
            Self::Postings(list) => list.len(),
            Self::Disputes(list) => list.len(),
            Self::EarlierTerms(list) => list.len(),
            Self::ArchiveMarks(list) => list.len(),
            Self::Homes(list) => list.len(),
            Self::Counts(list) => list.len(),
            Self::Pending(list) => list.len(),
            Self::Prepared(list) => list.len(),
            Self::Decided(list) => list.len(),
        }
    }
}

/// The content of [`Command::RestoreEvent`](crate::Command::RestoreEvent).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RestoreEvent {
    pub event: EventId,
    /// The seal with which the event was dropped.
    pub seal: u64,
    /// Index of this piece, from 0.
    pub number: u32,
    /// Number of all pieces.
    pub count: u32,
    /// Consecutive parts of the slice.
    pub parts: Vec<Part>,
}

/// Single values.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Head {
    pub shard: ShardId,
    /// The cluster version by which the shard decides.
    pub version: u16,
    pub now: Timestamp,
    /// Number of commands ever applied.
    pub applied: u64,
    /// Generation of the last hold.
    pub generation: Generation,
    /// The longest hold duration that any event ever had.
    pub hold_ms_longest: u64,
    /// Number of the last message applied, by sender.
    pub received: Vec<(ShardId, u64)>,
    /// Number of the last change recorded.
    pub feed_sequence: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EventPart {
    pub plan: EventPlan,
    pub seats: SavedEventSeats,
    /// When the waiting room's next step is due, if this shard keeps it.
    pub waiting_room_due: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RosterPart {
    pub event: EventId,
    /// Index of the first buyer in this part.
    pub first: u64,
    pub buyers: Vec<BuyerId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutboxPart {
    pub to: ShardId,
    /// Number of the first message in this part, or of the next message ever sent if the outbox is empty.
    pub first: u64,
    pub messages: Vec<Message>,
}
