//! The parts of snapshots and slices: the ledger's state as plain data of bounded size.

use crate::Money;
use crate::after_sale::EarlierTerms;
use crate::archive::ArchiveMark;
use crate::buyers::{Buyer, BuyerKey, MailboxLink, Unpaid};
use crate::credit::Account;
use crate::events::EventPlan;
use crate::gate::{EventDoors, ImportedRecord};
use crate::ids::*;
use crate::journal::{Posting, VoidTime};
use crate::messages::Message;
use crate::orders::{ClosedOrder, RefusedOrder, SavedOrder};
use crate::outcome::Rejection;
use crate::payments::{Attempt, Dispute, Paid, Refund, RefundCall, RefundReport, Suspension};
use crate::queue::{Pause, RosterPart, SavedWaitingRoom};
use crate::quotas::{Claimant, Counter};
use crate::reports::SourceVisits;
use crate::seats::{Leg, OldCodes, SavedEndedLeg, SavedEventSeats, Ticket, TicketRecord};
use crate::transaction_records::{Decided, Pending, Prepared};

pub const PART_ENTRIES_MAX: usize = 1_000;

/// One piece of a snapshot or slice. The numbers of the variants never change, because the digest of a staged restore
/// contains them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(isize)]
pub enum Part {
    /// The ledger's single values, such as its clock. It is the first part of every snapshot, and occurs only once.
    Head(Head) = 0,
    Event(Box<EventPart>) = 1,
    /// Events that were removed.
    RemovedEvents(Vec<EventId>) = 2,
    /// A waiting room without its roster.
    WaitingRoom(Box<SavedWaitingRoom>) = 3,
    /// A section of a waiting room's roster. A long roster takes several consecutive parts.
    Roster(RosterPart) = 4,
    /// Legs whose seats are held, pinned or sold.
    Legs(Vec<Leg>) = 5,
    /// Legs that were released or refused. They are remembered so that a late request cannot hold seats for them.
    Ended(Vec<SavedEndedLeg>) = 6,
    Tickets(Vec<Ticket>) = 7,
    Doors(Vec<(EventId, EventDoors)>) = 8,
    /// Records of tickets that were scanned, got a new code, or were offered, transferred or listed for resale.
    TicketRecords(Vec<TicketRecord>) = 9,
    /// A record of the tickets that the shard had issued before the upgrade that introduced a secret key for ticket
    /// codes. The codes that these tickets got before the upgrade stay valid. A long record is split over several
    /// parts.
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
    /// For each buyer and event, the counts of unpaid orders that can lead to a cooldown.
    Unpaid(Vec<(BuyerKey, Unpaid)>) = 16,
    /// Orders whose payment instrument is known.
    Instruments(Vec<(OrderId, Paid)>) = 17,
    Attempts(Vec<(OrderId, Attempt)>) = 18,
    /// The balances of store credit.
    Balances(Vec<(Account, Money)>) = 19,
    /// The journal's postings, each with its order id. They are grouped by order, and each order's postings are listed
    /// oldest first.
    Postings(Vec<(OrderId, Posting)>) = 20,
    /// Chargebacks and failed payments, sorted by order, each order's oldest first.
    Disputes(Vec<(OrderId, Dispute)>) = 21,
    /// Return terms that events had before a change, sorted by event, each event's oldest first.
    EarlierTerms(Vec<(EventId, EarlierTerms)>) = 22,
    /// Unacknowledged messages to one shard. A full outbox takes several consecutive parts.
    Outbox(OutboxPart) = 23,
    /// The archiving state of each event that the shard was asked to archive.
    ArchiveMarks(Vec<(EventId, ArchiveMark)>) = 24,
    /// How often the shard has removed an event that was archived. The part is left out if the number is 0.
    Drops(u64) = 25,
    /// One piece of an archived event whose restore has begun but is not complete.
    StagedPiece(Box<RestoreEvent>) = 26,
    Homes(Vec<(EventId, Claimant, ShardId)>) = 27,
    /// The ticket counts that other shards have reported to this shard, which enforces purchase limits with them. Each
    /// entry has the event, the limit's counter, the reporting shard and the number of tickets. Tickets that an
    /// unfinished transaction has reserved are listed with the shard number 0.
    Counts(Vec<(EventId, Counter, ShardId, u32)>) = 28,
    /// The number of the latest transaction that the shard has begun. The part is left out if the shard has begun no
    /// transaction.
    LastTransaction(u64) = 29,
    Pending(Vec<Pending>) = 30,
    Prepared(Vec<Prepared>) = 31,
    Decided(Vec<Decided>) = 32,
    /// The ledger's time at which the shard was closed for a repair. Present only during the repair.
    ClosedSince(Timestamp) = 33,
    /// Box office reservations that have expired, and are kept so that they can be renewed.
    Expired(Vec<SavedOrder>) = 34,
    /// Hashes of the payment provider's reports about refunds that were made in its dashboard, sorted by order. They
    /// ensure that each report is recorded only once.
    RefundReports(Vec<(OrderId, RefundReport)>) = 35,
    /// Numbers of visits per traffic source, sorted by event.
    SourceVisits(Vec<(EventId, SourceVisits)>) = 42,
    /// Suspensions of payments, sorted by order.
    Suspensions(Vec<(OrderId, Suspension)>) = 43,
    /// The provider's ids of Usher's refunds, sorted by order.
    RefundCalls(Vec<(OrderId, RefundCall)>) = 44,
    /// The number of series (ranges of ticket code revisions) that the shard has skipped after restores from backups.
    /// Skipping them ensures that a ticket code that was lost in a restore is never issued again. The part is left out
    /// if there was no restore.
    SkippedSeries(u64) = 50,
    /// For each repair of the shard, the number of the last fact in the change feed that has survived that repair, in
    /// ascending order.
    LastFacts(Vec<u64>) = 51,
    /// The number that identifies the shard's latest restore or repair. The part is left out if there was none.
    RollbackMark(u16) = 52,
    /// The refunds at the provider, sorted by order.
    Refunds(Vec<(OrderId, Refund)>) = 60,
    /// The links between accounts and their mailboxes, sorted by event.
    MailboxLinks(Vec<(EventId, MailboxLink)>) = 61,
    /// The running pauses of sales with a waiting room, sorted by event.
    Pauses(Vec<(EventId, Pause)>) = 62,
    /// The times at which tickets became void without a posting or a document, sorted by order.
    VoidTimes(Vec<(OrderId, VoidTime)>) = 63,
}

/// The error of restoring a ledger from a damaged snapshot, whose parts contradict each other.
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
    /// A waiting room cannot be restored, because its event is missing from the snapshot or its roster has a gap.
    #[error("the waiting room of event {event:?} is incomplete")]
    WaitingRoom { event: EventId },
    #[error("messages to shard {to} have a gap at {first}")]
    Outbox { to: ShardId, first: u64 },
}

/// The content of [`Command::RestoreEvent`](crate::Command::RestoreEvent).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct RestoreEvent {
    pub event: EventId,
    /// The number of the archiving attempt in which the event was removed from the shard.
    pub seal: u64,
    /// The index of this piece of an archived event's data, from 0. The data is sent to a shard in several pieces to
    /// restore the event.
    pub number: u32,
    /// The total number of pieces into which the event's archived data was split in order to restore it.
    pub count: u32,
    /// The data that this piece of an archived event carries: a consecutive range of the event's snapshot parts.
    pub parts: Vec<Part>,
}

/// The first part of a snapshot: the values of a ledger that are in no table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Head {
    pub shard: ShardId,
    /// The cluster version whose rules the shard applies.
    pub version: u16,
    pub now: Timestamp,
    /// Number of commands ever applied.
    pub applied: u64,
    /// The number that the shard has given to its latest hold.
    pub generation: HoldGeneration,
    /// The longest hold duration that any event ever had.
    pub hold_ms_longest: u64,
    /// For each shard that sends messages to this shard, the number of the last message that was applied.
    pub received: Vec<(ShardId, u64)>,
    /// Sequence number of the last change that was recorded in the shard's feed.
    pub feed_sequence: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct EventPart {
    pub plan: EventPlan,
    pub seats: SavedEventSeats,
    /// The next time at which the event's waiting room has work to do, such as admitting buyers. It is set only if the
    /// waiting room is in this shard.
    pub waiting_room_due: Option<Timestamp>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OutboxPart {
    pub to: ShardId,
    /// Number of the first message in this part of an outbox. If the outbox is empty, it is the number that the next
    /// message will get.
    pub first: u64,
    pub messages: Vec<Message>,
}

/// The content of a [`Part`].
pub(crate) trait Content: Sized {
    /// Number of records in this part. The total for a table is the same however the table is split into parts.
    fn entries(&self) -> usize {
        1
    }

    /// Splits this snapshot part in two: removes the second half of its records and returns them. `None` if the part
    /// cannot be divided.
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
impl Content for u16 {}
impl Content for u64 {}
impl Content for Timestamp {}
