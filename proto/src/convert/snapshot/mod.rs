//! Parts of snapshots.

mod archive;
mod buyers;
mod event;
mod gate;
mod journal;
mod orders;
mod payments;
mod seats;
mod waiting_room;

use ledger::ShardId;
use ledger::snapshot::{Head, OutboxPart, Part};

use crate::v1::SnapshotPart;
use crate::v1::snapshot_part::Kind;
use crate::wire::{Wire, cluster_version, counter};
use crate::{messages, oneof, patterns};

oneof! { Part = snapshot_part::Kind {
    Head(0),
    Event(0),
    RemovedEvents(0),
    WaitingRoom(0),
    Roster(0),
    Legs { 0: legs },
    Ended { 0: legs },
    Tickets { 0: tickets },
    Doors { 0: events },
    TicketRecords { 0: tickets },
    OldCodes(0),
    ImportedTickets { 0: tickets },
    Orders { 0: orders },
    Closed { 0: orders },
    Expired { 0: orders },
    Refused { 0: orders },
    Buyers { 0: buyers },
    Unpaid { 0: people },
    Instruments { 0: orders },
    Attempts { 0: attempts },
    Balances { 0: balances },
    Postings { 0: postings },
    Disputes { 0: disputes },
    RefundReports { 0: reports },
    Suspensions { 0: suspensions },
    RefundCalls { 0: calls },
    Refunds { 0: refunds },
    VoidTimes { 0: times },
    EarlierTerms { 0: terms },
    SourceVisits { 0: sources },
    MailboxLinks { 0: links },
    Pauses { 0: pauses },
    Outbox(0),
    ArchiveMarks { 0: marks },
    Drops(0),
    StagedPiece(0),
    Homes { 0: homes },
    Counts { 0: counts },
    LastTransaction(0),
    Pending { 0: transactions },
    Prepared { 0: steps },
    Decided { 0: transactions },
    ClosedSince(0),
    SkippedSeries(0),
    LastFacts { 0: numbers },
    RollbackMark(0),
}}

messages! {
    Head = SavedHead {
        shard, version as cluster_version, now: now_ms, applied as counter, generation as counter,
        hold_ms_longest, received, feed_sequence as counter,
    }
    OutboxPart = SavedOutbox { to, first as counter, messages }
}

patterns! {
    (ShardId, u64): (from, last) = SavedInbox { from, last as counter }
}

/// Encodes a part with its index `number`. `parts` is the number of parts, which only the head contains.
pub(crate) fn encode_part(part: &Part, number: u32, parts: u32) -> SnapshotPart {
    let mut kind = part.encode();
    if let Some(Kind::Head(head)) = &mut kind {
        head.parts = parts;
    }
    SnapshotPart { number, kind }
}
