//! Answers to commands.
//!
//! A rejection is a regular answer of a healthy ledger, not an error: it is replicated, has a permanent
//! number, and means that the command changed nothing but the clock.

use crate::Money;
use crate::ids::*;
use crate::order_types::CloseReason;
pub use crate::order_types::{HeldLeg, LegSeats};
pub use crate::scan::ScanResult;

pub type Outcome = Result<Acceptance, Rejection>;

/// Summary of an order's state. [`OrderState`](crate::orders::OrderState) has the details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OrderPhase {
    /// Legs are being held.
    Opening,
    /// Held until the deadline; the buyer may pay.
    Held,
    /// Legs are being pinned, or the payment is being authorized.
    Paying,
    /// The outcome of the payment is unknown, or the payment is being cancelled.
    InDoubt,
    /// The sale is finally decided. The seats are being marked as sold, and the payment is being captured.
    Committed,
    /// The order is complete: its seats are sold, its payment is captured, and its tickets are issued.
    Paid,
    Refunding,
    Refunded,
    /// The order has ended without being paid.
    Closed(CloseReason),
    /// The payment continues after the buyer has acted, for example confirmed it with their bank.
    AwaitingBuyer,
}

/// The result of a command that was accepted.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Acceptance {
    /// The event is installed, in this version or a newer one.
    EventInstalled,
    QueueJoined {
        /// The [number](crate::queue::Entry::to_number) of each buyer's entry in the roster, in the order of the
        /// command.
        indexes: Vec<u64>,
    },
    /// The order is open. Its legs must be held before `until`.
    OrderOpened {
        until: Timestamp,
    },
    /// All legs are held.
    OrderHeld {
        until: Timestamp,
        legs: Vec<HeldLeg>,
    },
    /// The order is refused because requested seats are taken. The shard remembers the refusal, so that a repetition of
    /// the request gets the same answer even if the seats have become available.
    OrderRefused(Rejection),
    LegHeld(HeldLeg),
    /// This leg is refused for good. The refusal is remembered, because several API servers may request the
    /// same leg and must get the same answer (ADR 0008).
    LegRefused(Rejection),
    OrderClosed,
    /// State of the order after a payment command.
    Payment {
        phase: OrderPhase,
    },
    /// The shard has applied the sending shard's messages up to the message number `through`.
    Delivered {
        through: u64,
    },
    Acknowledged,
    Ticked {
        /// Number of deadlines that the tick has handled.
        swept: u32,
    },
    HoldsExtended {
        /// Number of extended holds.
        holds: u32,
        by_ms: u64,
    },
    /// The ledger's clock was set back to the time of this log entry. If the clock was not ahead of that time, nothing
    /// has changed.
    ClockReset,
    /// The shard now applies the rules of this cluster version.
    VersionSet {
        version: u16,
    },
    /// The event is no longer installed in this shard, or never was.
    EventRemoved,
    /// The waiting room's draw of queue positions has taken place.
    QueueDrawn,
    ScansRecorded {
        /// The result of each scan, in the order of the command.
        results: Vec<ScanResult>,
    },
    /// A command about one ticket, such as a transfer or a resale listing, was accepted. `revision` is the version
    /// number that the ticket's code has after the command.
    TicketRenewed {
        revision: u16,
    },
    EventSealed,
    EventUnsealed,
    EventDropped,
    EventRestoring {
        /// Number of pieces of an archived event that the shard has received for a restore. This is also the index of
        /// the piece to send next. The event is restored when the shard has all pieces.
        received: u32,
    },
    HomesClaimed {
        /// The home shard of each buyer or card, in the order of the command.
        homes: Vec<ShardId>,
    },
    /// The command waits for other shards. [`Ledger::outcome_of`](crate::Ledger::outcome_of) has its outcome later.
    Deferred {
        transaction: u64,
    },
}

/// The reason why the ledger has refused a command. A refused command changes nothing. The variants are listed in the
/// order in which the ledger checks for them.
///
/// Each variant has a permanent number: see [`Rejection::number`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, thiserror::Error)]
pub enum Rejection {
    /// The command cannot be decoded by this release, or breaks a limit of its format.
    #[error("the command could not be understood")]
    Malformed,
    #[error("no such event")]
    EventUnknown,
    /// The event is already installed with different sections, or the same version of its rules is already installed
    /// with different content.
    #[error("this event exists with other content")]
    EventExistsWithDifferentContent,
    #[error("the event's plan breaks a limit")]
    EventInvalid,
    #[error("this event has no waiting room")]
    QueueNone,
    /// The sale is closed or sold out.
    #[error("the waiting room is closed")]
    QueueClosed,
    #[error("the waiting room is full")]
    QueueFull,
    #[error("the sale has not opened yet")]
    SaleNotOpen,
    #[error("the sale is paused")]
    SalePaused,
    #[error("the sale is closed")]
    SaleClosed,
    /// Too many messages to another shard are unacknowledged.
    #[error("the shard is catching up")]
    Overloaded,
    /// The command was sent to the wrong shard: the order has another home shard, or the event's waiting room is in
    /// another shard.
    #[error("this order belongs to another shard")]
    WrongShard,
    #[error("this order exists with other content")]
    OrderExistsWithDifferentContent,
    /// The request is malformed, for example with no legs, too many legs, no seats, or one section in two legs.
    #[error("the order's legs are not well formed")]
    OrderInvalid,
    #[error("no such section")]
    SectionUnknown { section: SectionNo },
    /// The section has no seat of this number, or has no numbered seats.
    #[error("no such seat")]
    SeatUnknown { section: SectionNo, seat: SeatNo },
    #[error("more than {max} seats in one order")]
    OrderSeatsMax { max: u16 },
    #[error("a pass from the waiting room is needed")]
    PassRequired,
    #[error("the pass has ended")]
    PassExpired,
    /// The buyer has already used a different queue pass for this event.
    #[error("the pass was used before")]
    PassSpent,
    #[error("only {left} more seats for this person")]
    BuyerSeatsMax {
        /// Number of seats that the buyer may still reserve.
        left: u16,
    },
    #[error("no such order")]
    OrderUnknown,
    #[error("this order belongs to another buyer")]
    OrderNotOfBuyer,
    #[error("the order is closed")]
    OrderClosed { why: CloseReason },
    /// The order's seats have not all been reserved yet. The command may succeed if it is repeated at once.
    #[error("the order is still being held")]
    OrderNotHeldYet,
    #[error("the hold has ended")]
    HoldExpired,
    /// A payment is in progress or completed, so the order cannot be cancelled.
    #[error("the order is being paid")]
    OrderInPayment,
    #[error("no payment attempts left")]
    PaymentAttemptsMax,
    /// The answer belongs to an earlier payment attempt, or to a call that is not pending.
    #[error("the payment answer is stale")]
    PaymentStale,
    #[error("the order has not been paid")]
    RefundImpossible,
    #[error("a text is too long")]
    TextTooLong,
    /// A requested seat is held, pinned, sold or blocked.
    #[error("a seat is taken")]
    SeatNotAvailable {
        section: SectionNo,
        /// The first requested seat that is not available.
        seat: SeatNo,
    },
    #[error("not enough seats are left")]
    NotEnoughSeats {
        /// The largest number of available seats in any one of the requested sections.
        left: u32,
    },
    /// The leg was released or refused before, so it never holds seats again.
    #[error("this leg has ended")]
    LegEnded,
    #[error("no such leg")]
    LegUnknown,
    /// The delivered messages from another shard are refused, because earlier messages from that shard have not
    /// arrived.
    #[error("expected message {expected}")]
    DeliveryGap { expected: u64 },
    /// A newer version of the event's rules is installed.
    #[error("an older version")]
    VersionOld,
    /// The event has orders, tickets or held seats, or its sale is not closed.
    #[error("the event is in use")]
    EventInUse,
    /// The order has no such ticket.
    #[error("no such ticket")]
    TicketUnknown,
    /// The draw cannot take place yet, because the waiting room's roster is still open. The roster closes when the sale
    /// opens.
    #[error("the roster is still open")]
    RosterOpen,
    #[error("the draw is decided by round {expected}")]
    BeaconRoundWrong { expected: u64 },
    /// By the ledger's clock, the public randomness beacon has not yet published the round that the draw uses. The
    /// command succeeds if it is repeated later.
    #[error("this round has not been published yet")]
    BeaconRoundEarly,
    #[error("this is not the beacon's value for the round")]
    BeaconSignatureWrong,
    /// The buyer has held too many seats of the event for too long without paying.
    #[error("too many reservations were not paid")]
    UnpaidOrdersMax {
        /// When the buyer may reserve again.
        until: Timestamp,
    },
    /// The card has reached its seat limit. Orders of all buyers with the same card count together.
    #[error("only {left} more seats with this card")]
    InstrumentSeatsMax { left: u16 },
    /// The ticket types were changed after the buyer saw the price.
    #[error("the order has another price")]
    PriceChanged {
        /// The order's price.
        price: Money,
    },
    #[error("no refund of this order has failed")]
    RefundNotFailed,
    #[error("the event has too many doors")]
    DoorsMax,
    #[error("the event has too many tickets of other systems")]
    ImportedTicketsMax,
    #[error("the event has no such voucher")]
    VoucherUnknown,
    #[error("the voucher is not valid now")]
    VoucherOver,
    /// The promo code has too few uses left. Each ticket takes one use, including the tickets of orders that are not
    /// paid yet.
    #[error("the voucher is good for {left} more tickets")]
    VoucherUsedUp { left: u32 },
    #[error("the voucher is not for these seats")]
    VoucherNotForSeats,
    /// The ticket was scanned for entry.
    #[error("the ticket was used")]
    TicketUsed,
    #[error("the ticket belongs to somebody else")]
    TicketNotOfHolder,
    #[error("tickets of this event cannot be passed on")]
    TicketPersonal,
    #[error("the ticket is offered to somebody else")]
    TicketOffered,
    /// The offer to transfer the ticket was withdrawn, has expired, or is for another person.
    #[error("the offer has ended")]
    OfferEnded,
    #[error("tickets cannot be returned, or not any more")]
    ReturnsEnded,
    #[error("somebody is buying the seat")]
    TicketBeingBought,
    /// The seats can be bought only with a particular promo code. Either they are set aside for holders of that code,
    /// or they were reserved with it before the public sale opened.
    #[error("the seats need the voucher with which they were reserved")]
    VoucherNeeded,
    #[error("the amount is higher than {max}")]
    AmountTooHigh {
        /// The highest amount that is allowed.
        max: Money,
    },
    #[error("the buyer's bank has taken the payment back")]
    PaymentDisputed,
    #[error("nothing is owed for this order")]
    NothingOwed,
    /// The event accepts no changes, because it is being archived. The command can be repeated after the archiving was
    /// called off, or after the event was restored from the archive.
    #[error("the event is being archived")]
    EventSealed,
    /// The command is outdated: it belongs to a different attempt to archive the event, or the present attempt is not
    /// at the stage that the command expects.
    #[error("the seal is stale")]
    SealStale,
    /// The shard does not know the order. However, the shard has archived some events, so the order may be a paid order
    /// of an archived event.
    #[error("the order may be in the archive")]
    OrderMayBeArchived,
    /// Another transaction is changing the same order or ticket, or another shard has not answered in time. The command
    /// may succeed if it is repeated.
    #[error("another change is under way")]
    Busy,
    /// The shard is closed for a repair: it was restored from a copy, which is being compared with the other shards. A
    /// repeat succeeds afterwards.
    #[error("the shard is being repaired")]
    Repairing,
    /// The order has too many partial refunds, surcharges and exchanges. Each of them needs its own payment number, and
    /// an order has only a limited range of these numbers. Below cluster version 6, `Overloaded` is returned instead.
    #[error(
        "the order has too many partial refunds and exchanges; refund or exchange all of its remaining tickets together"
    )]
    RefundsMax,
    /// The buyer cannot reserve in this area: it is outside its sale period, closed, sold only by the box office, or
    /// hidden and not unlocked by the buyer's promo code.
    #[error("this area is not on sale")]
    AreaNotOnSale { section: SectionNo },
    /// The event or the order does not allow a bank transfer; see
    /// [`Ledger::check_bank_transfer`](crate::Ledger::check_bank_transfer).
    #[error("this order cannot be paid by bank transfer")]
    BankTransferUnavailable,
    #[error("only {left} more seats can wait for a bank transfer")]
    BankTransferSeatsMax { left: u32 },
    #[error("the order waits for a bank transfer, so only the box office can change it")]
    OrderAwaitsTransfer,
    /// No money can be paid out for the order, because the outcome of one of its captures, refunds or bank debits is
    /// still unknown. The command may succeed if it is repeated after that outcome is known.
    #[error("the order's payment is being checked, so no money can be returned for it now")]
    PaymentSuspended,
    /// The command states how to continue after the result of a ticket ballot's draw was lost in a restore or repair.
    /// It is rejected because this ballot's draw was not lost, or because the organizer has already made a different
    /// decision.
    #[error("this ballot does not wait for a decision about its draw")]
    DrawNotLost,
    /// The organizer has asked to repeat a ballot's published draw after a rollback, but the stored list of
    /// participants differs from the published list. Possible causes are that registrations were lost, that the
    /// registration was reopened, or that the organizer mistyped the list's fingerprint.
    #[error("this is not the fingerprint of the roster that has survived")]
    DrawRosterDiffers,
    #[error("this is not the round that follows from the end of the registration")]
    DrawRoundDiffers,
    #[error("the roster is closed, so its exemptions cannot change")]
    RosterClosed,
    #[error("this waiting room has too many exemptions")]
    ExemptionsFull,
}

impl Rejection {
    /// Number of the variant on the wire and on disk. Never reused.
    pub fn number(self) -> u32 {
        match self {
            Self::Malformed => 1,
            Self::EventUnknown => 2,
            Self::EventExistsWithDifferentContent => 3,
            Self::EventInvalid => 4,
            Self::QueueNone => 5,
            Self::QueueClosed => 6,
            Self::QueueFull => 7,
            Self::SaleNotOpen => 8,
            Self::SalePaused => 9,
            Self::SaleClosed => 10,
            Self::Overloaded => 11,
            Self::WrongShard => 12,
            Self::OrderExistsWithDifferentContent => 13,
            Self::OrderInvalid => 14,
            Self::SectionUnknown { .. } => 15,
            Self::SeatUnknown { .. } => 16,
            Self::OrderSeatsMax { .. } => 17,
            Self::PassRequired => 18,
            Self::PassExpired => 19,
            Self::PassSpent => 20,
            Self::BuyerSeatsMax { .. } => 21,
            Self::OrderUnknown => 22,
            Self::OrderNotOfBuyer => 23,
            Self::OrderClosed { .. } => 24,
            Self::OrderNotHeldYet => 25,
            Self::HoldExpired => 26,
            Self::OrderInPayment => 27,
            Self::PaymentAttemptsMax => 28,
            Self::PaymentStale => 29,
            Self::RefundImpossible => 30,
            Self::TextTooLong => 31,
            Self::SeatNotAvailable { .. } => 32,
            Self::NotEnoughSeats { .. } => 33,
            Self::LegEnded => 34,
            Self::LegUnknown => 35,
            Self::DeliveryGap { .. } => 36,
            Self::VersionOld => 37,
            Self::EventInUse => 38,
            Self::TicketUnknown => 39,
            Self::RosterOpen => 40,
            Self::BeaconRoundWrong { .. } => 41,
            Self::BeaconRoundEarly => 42,
            Self::BeaconSignatureWrong => 43,
            Self::UnpaidOrdersMax { .. } => 44,
            Self::InstrumentSeatsMax { .. } => 45,
            Self::PriceChanged { .. } => 46,
            Self::RefundNotFailed => 47,
            Self::DoorsMax => 48,
            Self::ImportedTicketsMax => 49,
            Self::VoucherUnknown => 50,
            Self::VoucherOver => 51,
            Self::VoucherUsedUp { .. } => 52,
            Self::VoucherNotForSeats => 53,
            Self::TicketUsed => 54,
            Self::TicketNotOfHolder => 55,
            Self::TicketPersonal => 56,
            Self::TicketOffered => 57,
            Self::OfferEnded => 58,
            Self::ReturnsEnded => 59,
            Self::TicketBeingBought => 60,
            Self::VoucherNeeded => 61,
            Self::AmountTooHigh { .. } => 62,
            Self::PaymentDisputed => 63,
            Self::NothingOwed => 64,
            Self::EventSealed => 65,
            Self::SealStale => 66,
            Self::OrderMayBeArchived => 67,
            Self::Busy => 68,
            Self::Repairing => 69,
            Self::RefundsMax => 70,
            Self::AreaNotOnSale { .. } => 71,
            Self::BankTransferUnavailable => 72,
            Self::BankTransferSeatsMax { .. } => 73,
            Self::OrderAwaitsTransfer => 74,
            Self::PaymentSuspended => 75,
            Self::DrawNotLost => 76,
            Self::DrawRosterDiffers => 77,
            Self::DrawRoundDiffers => 78,
            Self::RosterClosed => 79,
            Self::ExemptionsFull => 80,
        }
    }
}
