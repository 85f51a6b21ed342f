//! The parts of snapshots and slices: the ledger's state as plain data of bounded size.

use crate::after_sale::EarlierTerms;
use crate::archive::ArchiveMark;
use crate::buyers::{Buyer, BuyerKey, Unpaid};
use crate::credit::Account;
use crate::events::EventPlan;
use crate::gate::{EventDoors, ImportedRecord};
use crate::ids::*;
use crate::journal::Posting;
use crate::messages::Message;
use crate::orders::{ClosedOrder, RefusedOrder, SavedOrder};
use crate::outcome::Rejection;
use crate::payments::{Attempt, Dispute, Paid, RefundCall, RefundReport, Suspension};
use crate::queue::{Claim, SavedWaitingRoom};
use crate::quotas::{Claimant, Counter};
use crate::reports::SourceVisits;
use crate::seats::{Leg, OldCodes, SavedEndedLeg, SavedEventSeats, Ticket, TicketRecord};
use crate::transaction_records::{Decided, Pending, Prepared};

pub const PART_ENTRIES_MAX: usize = 1_000;

/// The digest of a staged restore contains the numbers of its parts, so they never change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(isize)]
pub enum Part {
    /// Always the first part, and there only.
    Head(Head) = 0,
    Event(Box<EventPart>) = 1,
    /// Events that were removed.
    RemovedEvents(Vec<EventId>) = 2,
    /// A waiting room without its roster.
    WaitingRoom(Box<SavedWaitingRoom>) = 3,
    /// A section of a waiting room's roster. A long roster takes several consecutive parts.
    Roster(RosterPart) = 4,
    /// Legs that hold, pin or have bought seats.
    Legs(Vec<Leg>) = 5,
    /// Legs that may never hold seats again.
    Ended(Vec<SavedEndedLeg>) = 6,
    Tickets(Vec<Ticket>) = 7,
    Doors(Vec<(EventId, EventDoors)>) = 8,
    /// Tickets that were scanned, got a new code or are no longer their buyer's alone.
    TicketRecords(Vec<TicketRecord>) = 9,
    /// The codes that were issued without a key. A long record takes several parts.
    OldCodes(OldCodes) = 10,
    /// Tickets that other systems have sold.
    ImportedTickets(Vec<ImportedRecord>) = 11,
    /// Orders that are not closed.
    Orders(Vec<SavedOrder>) = 12,
    /// Closed orders, oldest first.
    Closed(Vec<ClosedOrder>) = 13,
    /// Refused orders, oldest first.
    Refused(Vec<RefusedOrder>) = 14,
    Buyers(Vec<(BuyerKey, Buyer)>) = 15,
    /// People with unpaid orders.
    Unpaid(Vec<(BuyerKey, Unpaid)>) = 16,
    /// Orders whose payment instrument is known.
    Instruments(Vec<(OrderId, Paid)>) = 17,
    Attempts(Vec<(OrderId, Attempt)>) = 18,
    /// Credit, in minor units.
    Balances(Vec<(Account, u64)>) = 19,
    /// Stored postings by order, each order's oldest first.
    Postings(Vec<(OrderId, Posting)>) = 20,
    /// By order, each order's oldest first.
    Disputes(Vec<(OrderId, Dispute)>) = 21,
    /// By event, each event's oldest first.
    EarlierTerms(Vec<(EventId, EarlierTerms)>) = 22,
    /// Unacknowledged messages to one shard. A full outbox takes several consecutive parts.
    Outbox(OutboxPart) = 23,
    /// Events that the shard was asked to seal.
    ArchiveMarks(Vec<(EventId, ArchiveMark)>) = 24,
    /// How often the shard has dropped an event, unless it never has.
    Drops(u64) = 25,
    /// A piece of a restore that is not complete.
    StagedPiece(Box<RestoreEvent>) = 26,
    Homes(Vec<(EventId, Claimant, ShardId)>) = 27,
    /// Tickets of other shards for the counters that this one keeps. Shard 0 stands for prepared steps.
    Counts(Vec<(EventId, Counter, ShardId, u32)>) = 28,
    /// Number of the last transaction, unless the shard has begun none.
    LastTransaction(u64) = 29,
    Pending(Vec<Pending>) = 30,
    Prepared(Vec<Prepared>) = 31,
    Decided(Vec<Decided>) = 32,
    /// Only while the shard is being repaired.
    ClosedSince(Timestamp) = 33,
    /// Reservations of the box office that can be renewed.
    Expired(Vec<SavedOrder>) = 34,
    /// By order.
    RefundReports(Vec<(OrderId, RefundReport)>) = 35,
    /// By event.
    SourceVisits(Vec<(EventId, SourceVisits)>) = 42,
    /// By order.
    Suspensions(Vec<(OrderId, Suspension)>) = 43,
    /// By order.
    RefundCalls(Vec<(OrderId, RefundCall)>) = 44,
}

/// The parts contradict each other: the snapshot is damaged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RestoreError {
    #[error("the first part, and only the first, must be the head")]
    Head,
    #[error("leg {leg:?} does not fit its event: {why}")]
    Leg { leg: LegKey, why: Rejection },
    #[error("order {order} contradicts itself")]
    Order { order: OrderId },
    #[error("the scans of ticket {ticket:?} do not fit its event")]
    Ticket { ticket: TicketId },
    #[error("the plan of event {event:?} breaks a limit")]
    Event { event: EventId },
    /// The event is missing, or there is a gap in the roster.
    #[error("the waiting room of event {event:?} is incomplete")]
    WaitingRoom { event: EventId },
    #[error("messages to shard {to} have a gap at {first}")]
    Outbox { to: ShardId, first: u64 },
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
    /// Of the first buyers; the others are verified.
    pub claims: Vec<Claim>,
    /// The single codes of the first buyers; 0 for none.
    pub codes: Vec<u64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutboxPart {
    pub to: ShardId,
    /// Number of the first message in this part, or of the next message ever sent if the outbox is empty.
    pub first: u64,
    pub messages: Vec<Message>,
}

/// The content of a [`Part`].
pub(crate) trait Content: Sized {
    /// Number of records. The sum over a table does not depend on how it is split into parts.
    fn entries(&self) -> usize {
        1
    }

    /// Removes the second half of the records. `None` if the content cannot be divided.
    fn split_off_half(&mut self) -> Option<Self> {
        None
    }
}

impl<T> Content for Vec<T> {
    fn entries(&self) -> usize {
        self.len()
    }

    fn split_off_half(&mut self) -> Option<Self> {
        let middle = self.len() / 2;
        (middle > 0).then(|| self.split_off(middle))
    }
}

impl Content for RosterPart {
    fn entries(&self) -> usize {
        self.buyers.len()
    }
}

impl Content for OldCodes {
    fn entries(&self) -> usize {
        self.unsold.len() + self.revisions.len()
    }
}

impl Content for OutboxPart {
    fn entries(&self) -> usize {
        self.messages.len()
    }
}

impl<T> Content for Box<T> {}
impl Content for u64 {}
impl Content for Timestamp {}
