//! Data types that commands, messages and outcomes share: an order's requested seats, its held seats, and the reason
//! for its end.
//!
//! The module is private. [`crate::command`] and [`crate::outcome`] re-export the types.

use std::hash::{Hash, Hasher};

use crate::ids::*;
use crate::seat_list::SeatList;
use crate::vouchers::VoucherCode;
use crate::{Money, PlaceMask};

/// The part of an order that lies in one shard, as requested.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LegWant {
    /// The shard that owns the requested sections.
    pub shard: ShardId,
    pub want: Want,
}

/// The seats that are requested.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Want {
    /// Exactly these distinct seats of a numbered section.
    Seats { section: SectionNo, seats: SeatList },
    /// `count` places of a standing section.
    Standing { section: SectionNo, count: u8 },
    /// The best `count` adjacent seats in one of these sections.
    Best {
        /// The sections to search, the preferred one first; all in the leg's shard.
        sections: Vec<SectionNo>,
        count: u8,
        /// Whether one of the requested seats must be suitable for a wheelchair user. The remaining seats are then for
        /// that person's companions.
        accessible: bool,
    },
}

impl Want {
    /// The requested section and seats; `None` for a search of the best available seats.
    pub fn named(&self) -> Option<(SectionNo, LegSeats)> {
        match self {
            Self::Seats { section, seats } => Some((*section, LegSeats::Numbered(*seats))),
            Self::Standing { section, count } => Some((*section, LegSeats::Standing(*count))),
            Self::Best { .. } => None,
        }
    }

    pub fn count(&self) -> u16 {
        match self {
            Self::Seats { seats, .. } => seats.as_slice().len() as u16,
            Self::Standing { count, .. } | Self::Best { count, .. } => u16::from(*count),
        }
    }
}

/// A request to hold the seats of one leg.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoldLeg {
    /// The key of the leg. It identifies the order and, through its id, the home shard.
    pub leg: LegKey,
    pub event: EventId,
    pub buyer: BuyerId,
    pub want: Want,
    /// Deadline of the hold, set by the home shard.
    pub until: Timestamp,
    /// Number of the sale phase in which the buyer reserves; 0 for none. A phase can be limited to a share of the
    /// seats, and the hold must not exceed that share.
    pub phase: u8,
}

/// Hashes a hold request for the state digest that replicas compare. The field `phase` is not hashed if it is 0, so
/// that replicas of older releases, which lack that field, compute the same digest.
impl Hash for HoldLeg {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Self {
            leg,
            event,
            buyer,
            want,
            until,
            phase,
        } = self;
        (leg, event, buyer, want, until).hash(state);
        if *phase > 0 {
            phase.hash(state);
        }
    }
}

/// The seats that one leg of an order holds, with their price.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct HeldLeg {
    /// Index of the leg in its order.
    pub leg: u8,
    pub section: SectionNo,
    pub seats: LegSeats,
    pub generation: HoldGeneration,
    /// Price per seat.
    pub price_each: Money,
}

/// Seats of one section that belong to one leg.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LegSeats {
    Numbered(SeatList),
    /// The number of general admission places that the leg has in a standing section.
    Standing(u8),
}

impl LegSeats {
    pub fn count(&self) -> u16 {
        match self {
            Self::Numbered(seats) => seats.as_slice().len() as u16,
            Self::Standing(count) => u16::from(*count),
        }
    }
}

/// Why an unpaid order ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CloseReason {
    /// A leg could not be held.
    Refused,
    /// The buyer cancelled the order.
    Cancelled,
    /// The hold reached its deadline.
    Expired,
    /// The payment was declined, and the buyer cannot try again: the order's deadline had passed, or no payment attempt
    /// was left.
    Declined,
    /// The outcome of the payment stayed unknown, and the payment was cancelled.
    PaymentCancelled,
    /// A leg could not be pinned, because its hold had ended.
    LegLost,
    /// The provider refused to capture an authorized payment, and the sale was revoked.
    CaptureRefused,
}

/// The content of [`Command::OpenOrder`](crate::Command::OpenOrder).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OpenOrder {
    /// The id of the new order, chosen by the caller. Its home must be this shard.
    pub order: OrderId,
    pub event: EventId,
    pub buyer: BuyerId,
    /// The buyer's pass, verified by the API server; required if the event has a waiting room.
    pub pass: Option<QueuePass>,
    /// The requested seats, normally with at most one leg per section. From cluster version 5 on, a box office order
    /// can have several legs with numbered seats in the same section.
    pub legs: Vec<LegWant>,
    /// An unpaid order of the same buyer that the new order replaces. It ends only if the new order is opened.
    /// Supported from cluster version 4 on.
    pub instead_of: Option<OrderId>,
    /// The promo code to apply, verified by the API server. From cluster version 4 on.
    pub voucher: Option<VoucherCode>,
    /// The terms of a box office order; `None` if the buyer orders online. From cluster version 4 on.
    pub office: Option<OfficeOrder>,
    /// The link or campaign through which the buyer has come. If the request is repeated, the value from the first
    /// request stays. Supported from cluster version 6 on.
    pub source: SourceId,
}

impl OpenOrder {
    /// Whether this is a box office reservation that states its ticket types in [`OfficeOrder::types`].
    pub(crate) fn has_tickets(&self) -> bool {
        self.office.as_ref().is_some_and(|it| !it.types.is_empty())
    }
}

/// The terms of an order that the box office opens. Such an order needs no pass from the waiting room, and the limits
/// per buyer do not apply to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OfficeOrder {
    /// Until when the seats are kept.
    pub until: Timestamp,
    /// The ticket type of each place, if the box office has already chosen the types (ADR 0113). Otherwise, and below
    /// cluster version 5, the list is empty.
    ///
    /// If the list is not empty and [`OpenOrder::instead_of`] is set, `instead_of` must name a held or expired
    /// reservation. The new order then keeps the prices of that reservation.
    pub types: Vec<u8>,
    /// Mask of the places in `types` that are complimentary; bit 0 is the first one. An order with such places cannot
    /// have a voucher.
    pub complimentary: PlaceMask,
}

impl OfficeOrder {
    /// Creates the terms of a box office order that holds its seats until the time `until`. All tickets have the
    /// default ticket type, and none is complimentary.
    pub fn until(until: Timestamp) -> Self {
        Self {
            until,
            types: Vec::new(),
            complimentary: PlaceMask::NONE,
        }
    }
}

/// The right to reserve, which a buyer gets when the admission cursor reaches their queue position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct QueuePass {
    /// The buyer's index in the waiting room, combined with the number of the sale phase: see [`QueuePass::index_in`].
    pub index: u64,
    /// End of the pass. The API server computes it from the time of admission.
    pub until: Timestamp,
    /// Whether everyone in the waiting room has been admitted. If so, a buyer whose time for reserving has run out can
    /// start again with this pass.
    pub nobody_waits: bool,
}

impl QueuePass {
    const INDEX_BITS: u32 = 24;

    /// Combines a sale phase's number and a buyer's index in that phase's waiting room into one value for
    /// [`Self::index`]. Phase 0 stands for the event's own waiting room.
    pub fn index_in(phase: u8, index: u64) -> u64 {
        u64::from(phase) << Self::INDEX_BITS | index
    }

    /// Splits a pass's index into the number of the phase and the index in its waiting room: the reverse of
    /// [`Self::index_in`].
    pub fn phase_and_index(index: u64) -> (u8, u64) {
        ((index >> Self::INDEX_BITS) as u8, index % (1 << Self::INDEX_BITS))
    }

    /// The number of the sale phase whose waiting room has issued the queue pass. It is 0 if there is no pass, or if
    /// the pass is from the event's own waiting room.
    pub fn phase_of(pass: Option<Self>) -> u8 {
        pass.map_or(0, |pass| Self::phase_and_index(pass.index).0)
    }
}

const _: () = assert!(crate::limits::WAITING_ROOM_BUYERS_MAX < 1 << QueuePass::INDEX_BITS);
