//! The state changes that the ledger reports to read models, the event feed and the verifier.
//!
//! One change is reported whenever seats get a new status, and whenever an order advances in its home shard. A rejected
//! command reports no change. The feed numbers the changes without gaps.

use crate::Money;
use crate::command::CloseReason;
use crate::ids::*;
use crate::journal::Booking;
pub use crate::orders::OrderRef;
use crate::outcome::LegSeats;
use crate::scan::RecordedScan;
use crate::seats::TicketOffer;

/// The seats of one leg, which change their status together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SeatChange {
    pub leg: LegKey,
    /// The buyer who has the seats, or had them before the change.
    pub buyer: BuyerId,
    pub section: SectionKey,
    pub seats: LegSeats,
}

/// A change of the ledger's state, as reported in the feed. Each variant has a permanent number: see
/// [`Change::number`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    EventInstalled {
        event: EventId,
        /// Version of the event's rules.
        version: u64,
    },
    RulesChanged {
        event: EventId,
        version: u64,
    },
    QueueJoined {
        event: EventId,
        /// Buyers in the waiting room after this change.
        joined: u64,
    },
    QueueDrawn {
        event: EventId,
        /// Number of buyers who took part in the draw of queue positions.
        people: u64,
    },
    QueueAdmitted {
        event: EventId,
        /// The admission cursor: buyers with a queue position below this number are admitted.
        cursor: u64,
    },
    OrderOpened {
        order: OrderRef,
    },
    /// All legs of the order hold their seats, for the first time or again after a payment that did not succeed.
    OrderHeld {
        order: OrderRef,
        until: Timestamp,
    },
    /// The order's hold has a new deadline: it was extended after an outage or by the box office, or shortened because
    /// its event ends earlier.
    OrderExtended {
        order: OrderRef,
        until: Timestamp,
    },
    /// A payment has started: the order's seats are now held without a deadline, and the provider is to authorize the
    /// amount.
    PaymentStarted {
        order: OrderRef,
        /// Number of the payment attempt, from 1.
        attempt: u8,
        /// The amount to authorize.
        amount: Money,
    },
    PaymentDeclined {
        order: OrderRef,
        attempt: u8,
    },
    /// The provider's answer is missing or does not tell the outcome.
    PaymentInDoubt {
        order: OrderRef,
        attempt: u8,
    },
    /// The order has reached its commit point, at which the sale is decided. All of its seats count as sold from now
    /// on.
    OrderCommitted {
        order: OrderRef,
    },
    /// The payment is captured and every ticket is issued.
    OrderPaid {
        order: OrderRef,
        /// The price of the order.
        amount: Money,
    },
    /// The order ended unpaid.
    OrderClosed {
        order: OrderRef,
        why: CloseReason,
    },
    RefundStarted {
        order: OrderRef,
    },
    OrderRefunded {
        order: OrderRef,
    },
    /// Available -> held: an order has reserved the seats.
    SeatsHeld(SeatChange),
    /// Held -> pinned: a payment has started, so no deadline frees the seats.
    SeatsPinned(SeatChange),
    /// Pinned -> held: the payment has not succeeded.
    SeatsUnpinned(SeatChange),
    /// Pinned -> sold, with tickets.
    SeatsSold(SeatChange),
    /// Seats that were held or pinned for an order have become available again.
    SeatsFreed(SeatChange),
    /// Sold -> available; the tickets are void.
    SaleRevoked(SeatChange),
    /// The payment waits for an action of the buyer, such as a confirmation with their bank, before it can be
    /// authorized.
    BuyerMustAct {
        order: OrderRef,
        until: Timestamp,
    },
    /// Single tickets of a paid order are being refunded.
    TicketsRefunded {
        order: OrderRef,
        /// The price of the refunded tickets before fees.
        amount: Money,
    },
    /// Sold -> available, while the other seats of the leg stay sold; the ticket is void.
    SeatReturned {
        /// The returned seat or standing place.
        seat: SeatChange,
        /// Index of the seat in its leg.
        ordinal: u8,
    },
    /// A ticket was scanned at a door for entry or exit, or such a scan was undone.
    TicketScanned {
        event: EventId,
        ticket: TicketId,
        scan: RecordedScan,
    },
    /// A ticket has got a new code. Its earlier codes, which have lower revisions, are no longer accepted at the door.
    TicketRenewed {
        event: EventId,
        ticket: TicketId,
        revision: u16,
    },
    /// A ticket that another system has sold was imported or updated. The import can make the ticket valid or invalid
    /// for entry.
    TicketImported {
        event: EventId,
        ticket: TicketId,
        is_void: bool,
    },
    /// Tickets of a paid order got other seats.
    TicketsMoved {
        order: OrderRef,
        /// The order's total price after the change of seats.
        amount: Money,
    },
    /// The holder has listed a ticket for resale. Its seat changes from sold to available, but the ticket stays valid.
    TicketOnSale {
        /// The listed seat or standing place.
        seat: SeatChange,
        /// Index of the seat in its leg.
        ordinal: u8,
    },
    /// Available -> sold again: the resale listing has ended without a sale.
    TicketOffSale {
        seat: SeatChange,
        ordinal: u8,
    },
    /// A ticket that was listed for resale has been bought, so the seller's ticket is void. This change does not alter
    /// the status of the seat.
    TicketResold {
        seat: SeatChange,
        ordinal: u8,
    },
    /// A ticket has another holder. Codes with a lower revision no longer admit.
    TicketPassedOn {
        event: EventId,
        ticket: TicketId,
        revision: u16,
        /// The new holder; `None` below cluster version 5.
        holder: Option<BuyerId>,
    },
    /// An order was paid, or its tickets, payments, postings or invoices have changed afterwards. This variant and all
    /// later ones need at least cluster version 5.
    OrderBooked(Box<Booking>),
    /// The provider has not carried out a refund.
    RefundFailed {
        order: OrderRef,
        /// The amount of the failed refund.
        amount: Money,
    },
    /// An order has increased or reduced its buyer's store credit.
    CreditChanged {
        order: OrderRef,
        /// The change of the buyer's credit in minor units; negative if the order has taken from it.
        amount: i64,
    },
    /// The holder has offered to transfer a ticket to another person, or has cancelled the offer. In the latter case
    /// `offer` is `None`.
    TicketOffered {
        event: EventId,
        ticket: TicketId,
        offer: Option<TicketOffer>,
    },
    /// A door's request to undo a scan has arrived before the scan itself. The scan is recorded as undone, so it will
    /// not count when it arrives.
    ScanPrecluded {
        event: EventId,
        ticket: TicketId,
        scan: RecordedScan,
    },
    /// The names, answers or email address of an order were corrected in the store for personal data. From cluster
    /// version 6 on.
    OrderCorrected {
        order: OrderRef,
    },
}

impl Change {
    /// Number of the variant on disk and in feeds. Never reused.
    pub fn number(&self) -> u8 {
        match self {
            Self::EventInstalled { .. } => 1,
            Self::RulesChanged { .. } => 2,
            Self::QueueJoined { .. } => 3,
            Self::QueueDrawn { .. } => 4,
            Self::QueueAdmitted { .. } => 5,
            Self::OrderOpened { .. } => 6,
            Self::OrderHeld { .. } => 7,
            Self::OrderExtended { .. } => 8,
            Self::PaymentStarted { .. } => 9,
            Self::PaymentDeclined { .. } => 10,
            Self::PaymentInDoubt { .. } => 11,
            Self::OrderCommitted { .. } => 12,
            Self::OrderPaid { .. } => 13,
            Self::OrderClosed { .. } => 14,
            Self::RefundStarted { .. } => 15,
            Self::OrderRefunded { .. } => 16,
            Self::SeatsHeld(_) => 17,
            Self::SeatsPinned(_) => 18,
            Self::SeatsUnpinned(_) => 19,
            Self::SeatsSold(_) => 20,
            Self::SeatsFreed(_) => 21,
            Self::SaleRevoked(_) => 22,
            Self::BuyerMustAct { .. } => 23,
            Self::TicketsRefunded { .. } => 24,
            Self::SeatReturned { .. } => 25,
            Self::TicketScanned { .. } => 26,
            Self::TicketRenewed { .. } => 27,
            Self::TicketImported { .. } => 28,
            Self::TicketsMoved { .. } => 29,
            Self::TicketPassedOn { holder: None, .. } => 30,
            Self::TicketOnSale { .. } => 31,
            Self::TicketOffSale { .. } => 32,
            Self::TicketResold { .. } => 33,
            Self::OrderBooked(_) => 34,
            Self::RefundFailed { .. } => 35,
            Self::CreditChanged { .. } => 36,
            Self::TicketOffered { .. } => 37,
            Self::TicketPassedOn { .. } => 38,
            Self::ScanPrecluded { .. } => 39,
            Self::OrderCorrected { .. } => 46,
        }
    }

    pub fn event(&self) -> EventId {
        match self {
            Self::EventInstalled { event, .. }
            | Self::RulesChanged { event, .. }
            | Self::QueueJoined { event, .. }
            | Self::QueueDrawn { event, .. }
            | Self::QueueAdmitted { event, .. }
            | Self::TicketScanned { event, .. }
            | Self::TicketRenewed { event, .. }
            | Self::TicketImported { event, .. }
            | Self::TicketOffered { event, .. }
            | Self::ScanPrecluded { event, .. }
            | Self::TicketPassedOn { event, .. } => *event,
            _ => match (self.order(), self.seat_change()) {
                (Some(order), _) => order.event,
                (_, Some(change)) => change.section.event,
                (None, None) => unreachable!("other changes concern an order or seats"),
            },
        }
    }

    /// The order whose state changed; `None` for changes of events, seats and tickets.
    pub fn order(&self) -> Option<&OrderRef> {
        match self {
            Self::OrderOpened { order }
            | Self::OrderHeld { order, .. }
            | Self::OrderExtended { order, .. }
            | Self::PaymentStarted { order, .. }
            | Self::PaymentDeclined { order, .. }
            | Self::PaymentInDoubt { order, .. }
            | Self::BuyerMustAct { order, .. }
            | Self::TicketsRefunded { order, .. }
            | Self::TicketsMoved { order, .. }
            | Self::OrderCommitted { order }
            | Self::OrderPaid { order, .. }
            | Self::OrderClosed { order, .. }
            | Self::OrderCorrected { order }
            | Self::RefundStarted { order }
            | Self::RefundFailed { order, .. }
            | Self::CreditChanged { order, .. }
            | Self::OrderRefunded { order } => Some(order),
            Self::OrderBooked(booking) => Some(&booking.order),
            _ => None,
        }
    }

    /// The seats whose status this change has altered. Returns `None` if the change alters no seat's status.
    pub fn seat_change(&self) -> Option<&SeatChange> {
        match self {
            Self::SeatsHeld(change)
            | Self::SeatsPinned(change)
            | Self::SeatsUnpinned(change)
            | Self::SeatsSold(change)
            | Self::SeatsFreed(change)
            | Self::SaleRevoked(change)
            | Self::SeatReturned { seat: change, .. }
            | Self::TicketOnSale { seat: change, .. }
            | Self::TicketOffSale { seat: change, .. }
            | Self::TicketResold { seat: change, .. } => Some(change),
            _ => None,
        }
    }
}
