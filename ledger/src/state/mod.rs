//! The state of one shard: the declaration of its tables.
//!
//! A row is a field of [`Ledger`]. Snapshots, the digest, slices, the removal of events and orders, dry runs, resets of
//! the clock and repairs all walk the rows. A row has one of two forms:
//!
//! - `field: Lists<OrderId, Entry> as Variant { name, since, rewind };` is a list for each order, or with `EventId` for
//!   each event. See [`Lists`].
//! - `field: Type => TABLE { Variant => restore, … };` is any other table. `TABLE` is a [`Table`], and `restore` adds
//!   one part to a ledger.
//!
//! `Variant` is a variant of [`Part`]. Tables are saved and restored from top to bottom, and dropped from bottom to
//! top, so a row stands below those that it needs. A new row can stand anywhere else; moving an existing one changes
//! snapshots and digests.
//!
//! `Part` and its Protobuf message are not generated from the rows, so that the stored format stays readable.

#[macro_use]
mod declare;
mod digest;
mod events;
mod indexes;
mod lists;
mod merge;
mod money;
mod orders;
mod reset_clock;
mod seats;
mod shard;
mod table;
mod walk;

use std::collections::{BTreeMap, BTreeSet};

use self::lists::Lists;
use self::shard::Rollbacks;
use self::table::{Scope, Table};
use crate::after_sale::EarlierTerms;
use crate::archive::Archive;
use crate::buyers::{Buyers, MailboxLink, UnpaidOrders};
use crate::checkouts::CheckoutCounts;
use crate::clock::Clock;
use crate::credit::Balances;
use crate::due::DueIndex;
use crate::events::{EventState, Tours};
use crate::feed::Feed;
use crate::gate::{DoorTable, ImportedTickets};
use crate::ids::*;
use crate::invoices::InvoiceCounts;
use crate::journal::{Journal, VoidTime};
use crate::mail::MailIndex;
use crate::messages::{Inboxes, Outboxes};
use crate::office::ExpiredReservations;
use crate::orders::{ClosedOrders, OrderTable, RefusedOrder, Remembered};
use crate::part::{Content, Head, Part, RestoreError};
use crate::payments::{Dispute, Instruments, Payments, Refund, RefundCall, RefundReport, Suspension};
use crate::queue::{Pause, WaitingRoom};
use crate::quotas::{Quotas, VoucherUses};
use crate::reports::{SourceVisits, Takings};
use crate::seats::{SavedEventSeats, SeatTable, TicketTable};
use crate::transactions::Transactions;
use crate::version;

declare_tables! {
    events: BTreeMap<EventId, EventState> => events::EVENTS { Event => events::restore_event };
    /// Events that were removed. A late `InstallEvent` must not install them again.
    removed_events: BTreeSet<EventId> => events::REMOVED { RemovedEvents => events::restore_removed };
    /// The waiting rooms that this shard keeps.
    waiting_rooms: BTreeMap<EventId, WaitingRoom> => events::WAITING_ROOMS {
        WaitingRoom => events::restore_waiting_room,
        Roster => events::restore_roster,
    };

    seats: SeatTable => seats::SEATS {
        Legs => seats::restore_legs,
        Ended => seats::restore_ended,
        Tickets => seats::restore_tickets,
    };
    doors: DoorTable => seats::DOORS { Doors => seats::restore_doors };
    tickets: TicketTable => seats::TICKETS {
        TicketRecords => seats::restore_records,
        OldCodes => seats::restore_old_codes,
    };
    imported: ImportedTickets => seats::IMPORTED { ImportedTickets => seats::restore_imported };

    /// Orders of this home shard that are not closed, paid and refunded ones included.
    orders: OrderTable => orders::ORDERS { Orders => orders::restore_orders };
    closed: ClosedOrders => orders::CLOSED { Closed => orders::restore_closed };
    expired_reservations: ExpiredReservations => orders::EXPIRED { Expired => orders::restore_expired };
    refused: Remembered<RefusedOrder> => orders::REFUSED { Refused => orders::restore_refused };
    buyers: Buyers => orders::BUYERS { Buyers => orders::restore_buyers };
    unpaid: UnpaidOrders => orders::UNPAID { Unpaid => orders::restore_unpaid };

    instruments: Instruments => money::INSTRUMENTS { Instruments => money::restore_instruments };
    payments: Payments => money::PAYMENTS { Attempts => money::restore_attempts };
    balances: Balances => money::BALANCES { Balances => money::restore_balances };
    journal: Journal => money::JOURNAL { Postings => money::restore_postings };

    /// Each order's chargebacks and failed payments, oldest first.
    disputes: Lists<OrderId, Dispute> as Disputes { name: "disputes", since: version::JOURNAL, rewind: None };
    refund_reports: Lists<OrderId, RefundReport> as RefundReports {
        name: "refund reports", since: version::PAYMENT_ACCOUNTS, rewind: None,
    };
    suspensions: Lists<OrderId, Suspension> as Suspensions {
        name: "suspensions", since: version::SUSPENSIONS, rewind: Some(Suspension::rewind),
    };
    /// The ids that the payment provider has assigned to each order's refunds, oldest first.
    refund_calls: Lists<OrderId, RefundCall> as RefundCalls { name: "refund calls", since: version::REFUND_CALLS, rewind: None };
    /// The refunds of each order's payment, oldest first.
    refunds: Lists<OrderId, Refund> as Refunds { name: "refunds", since: version::REFUND_FACTS, rewind: None };
    /// Oldest first. A place becomes void once, so a list is no longer than its order has places.
    void_times: Lists<OrderId, VoidTime> as VoidTimes { name: "void times", since: version::VOID_TIMES, rewind: None };
    /// Each event's earlier conditions for returning tickets, which the organizer has since changed. Oldest first.
    earlier_terms: Lists<EventId, EarlierTerms> as EarlierTerms {
        name: "earlier terms", since: version::JOURNAL, rewind: Some(EarlierTerms::rewind),
    };
    source_visits: Lists<EventId, SourceVisits> as SourceVisits { name: "source visits", since: version::SOURCES, rewind: None };
    mailbox_links: Lists<EventId, MailboxLink> as MailboxLinks { name: "mailbox links", since: version::MAILBOXES, rewind: None };
    /// The running pause of each event or phase with a waiting room: one entry at most. It stands below `buyers`, whose
    /// sessions are rewound from its beginning.
    pauses: Lists<EventId, Pause> as Pauses { name: "pauses", since: version::PAUSES_STOP_TURNS, rewind: Some(Pause::rewind) };

    archive: Archive => shard::ARCHIVE {
        ArchiveMarks => shard::restore_marks,
        Drops => shard::restore_drops,
        StagedPiece => shard::restore_staged_piece,
    };
    quotas: Quotas => shard::QUOTAS { Homes => shard::restore_homes, Counts => shard::restore_counts };
    transactions: Transactions => shard::TRANSACTIONS {
        LastTransaction => shard::restore_last_transaction,
        Pending => shard::restore_pending,
        Prepared => shard::restore_prepared,
        Decided => shard::restore_decided,
    };
    /// The time at which the shard was closed for a repair; see [`Ledger::closed_since`].
    closed_since: Option<Timestamp> => shard::CLOSED_SINCE { ClosedSince => shard::restore_closed_since };
    rollbacks: Rollbacks => shard::ROLLBACKS {
        SkippedSeries => shard::restore_skipped_series,
        LastFacts => shard::restore_last_facts,
        RollbackMark => shard::restore_rollback_mark,
    };
    outboxes: Outboxes => shard::OUTBOXES { Outbox => shard::restore_outbox };
    inboxes: Inboxes => shard::INBOXES {};

    due: DueIndex => indexes::DUE {};
    mail_index: MailIndex => indexes::MAILS {};
    /// The sales figures of each event: the valid tickets of the orders in `orders`, counted by minute of payment and
    /// by section.
    takings: BTreeMap<EventId, Takings> => indexes::TAKINGS {};
    checkouts: CheckoutCounts => indexes::CHECKOUTS {};
    /// For each event, the last number given to an invoice and the last number given to a correction of an invoice.
    invoice_counts: InvoiceCounts => indexes::INVOICE_COUNTS {};
    vouchers: VoucherUses => indexes::VOUCHER_USES {};
    tours: Tours => indexes::TOURS {};
    /// For some events that are being restored, the progress of the check of exactly their staged parts.
    slice_checks: BTreeMap<EventId, SliceCheck> => indexes::SLICE_CHECKS {};
}

/// A stepwise check of an archived event's data that has found no fault so far.
#[derive(Clone, Debug)]
pub(crate) struct SliceCheck {
    pub(crate) event: EventId,
    pub(crate) slice: Ledger,
    /// With `saved_events`, the values that complete `slice` after its last part.
    pub(crate) head: Head,
    pub(crate) saved_events: Vec<SavedEventSeats>,
    /// Number of records in the parts after the head.
    pub(crate) entries_given: usize,
    /// Number of the event's records in the tables of `slice` that were counted so far.
    pub(crate) entries_found: usize,
    pub(crate) steps_done: usize,
}

/// Number of the tables whose entries are archived with their event.
pub(crate) const ARCHIVED_TABLES: usize = {
    let (mut count, mut rest) = (0, TABLES);
    while let [(_, table), others @ ..] = rest {
        count += matches!(table.scope, Scope::Archived { .. }) as usize;
        rest = others;
    }
    count
};

fn tables() -> impl DoubleEndedIterator<Item = &'static Table> {
    TABLES.iter().map(|(_, table)| table)
}
