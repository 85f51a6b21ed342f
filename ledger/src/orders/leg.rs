//! A leg of an order, as the order's home shard stores it.
//!
//! Until the leg is held, it stores the full request for seats, because the home shard may have to send that request
//! again. Afterwards the request is needed only to recognize repetitions, so a short hash replaces it. This saves
//! memory, since a shard stores very many legs.

use super::saved::{SavedOrderLeg, SavedWant};
use crate::Money;
use crate::ids::*;
use crate::order_types::{LegWant, Want};
use crate::outcome::{HeldLeg, LegSeats};
use crate::seats::SeatMask;
use crate::stored_seats::StoredSeats;
use crate::table::fingerprint_of;

/// The part of an order whose seats are in one section, as the home shard stores it in at most 48 bytes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OrderLeg {
    pub shard: ShardId,
    allocation: Allocation,
    /// Number of requests to pin this leg for a payment that the leg's shard has not answered yet. Answers arrive in
    /// the order of the requests, so the answer that brings this number to 0 belongs to the latest request. Only that
    /// answer counts, because the pin of an earlier request may have been undone since.
    pub pins_unanswered: u8,
    /// Whether the leg's shard has confirmed the latest request to pin the seats for a payment.
    pub pinned: bool,
    /// Whether the leg is sold. Its ticket ids are not stored here, because they are computed from the leg's key.
    pub(super) sold: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Allocation {
    Requested(Box<Want>),
    Held(Hold),
}

/// The seats that one leg of an order holds, and their price. It has the data of a [`HeldLeg`], except for the leg's
/// index in the order.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Hold {
    section: SectionNo,
    seats: StoredSeats,
    generation: HoldGeneration,
    price_each: Money,
    /// A hash of the request with which these seats were held. It is used to recognize the same request if it is sent
    /// again.
    want: u32,
}

const _: () = assert!(size_of::<OrderLeg>() <= 48);

impl OrderLeg {
    pub(super) fn requested(leg: &LegWant) -> Self {
        Self::new(leg.shard, Allocation::Requested(Box::new(leg.want.clone())))
    }

    /// Creates a leg whose seats are already held. This is used when a single log entry both opens an order and holds
    /// its seats.
    pub(crate) fn held_at_once(leg: &LegWant, held: &HeldLeg) -> Self {
        let hold = Hold::new(held, fingerprint(&leg.want));
        Self::new(leg.shard, Allocation::Held(hold))
    }

    fn new(shard: ShardId, allocation: Allocation) -> Self {
        Self {
            shard,
            allocation,
            pins_unanswered: 0,
            pinned: false,
            sold: false,
        }
    }

    pub(super) fn hold(&mut self, held: &HeldLeg) {
        self.allocation = Allocation::Held(Hold::new(held, self.want_fingerprint()));
    }

    /// The request for this leg's seats, if it is still known. A held leg stores only a hash of its request. The
    /// request can then be reconstructed only if it asked for exactly the held seats; otherwise the result is `None`.
    pub fn want(&self) -> Option<Want> {
        match &self.allocation {
            Allocation::Requested(want) => Some((**want).clone()),
            Allocation::Held(hold) => Some(hold.exact_want()).filter(|want| fingerprint(want) == hold.want),
        }
    }

    /// Whether `leg` is the same request as the one that created this leg. A held leg stores only a 32-bit hash of its
    /// request, so the hashes are compared. A hash collision is harmless: the buyer only gets the answer for the seats
    /// that they already hold.
    pub(crate) fn same_request(&self, leg: &LegWant) -> bool {
        self.shard == leg.shard
            && match &self.allocation {
                Allocation::Requested(want) => **want == leg.want,
                Allocation::Held(hold) => hold.want == fingerprint(&leg.want),
            }
    }

    pub(super) fn want_fingerprint(&self) -> u32 {
        match &self.allocation {
            Allocation::Requested(want) => fingerprint(want),
            Allocation::Held(hold) => hold.want,
        }
    }

    pub fn is_held(&self) -> bool {
        matches!(self.allocation, Allocation::Held(_))
    }

    /// The seats that the leg holds; `None` until it is held. `number` is its index in the order.
    pub fn held(&self, number: u8) -> Option<HeldLeg> {
        self.as_hold().map(|hold| HeldLeg {
            leg: number,
            section: hold.section,
            seats: hold.seats.get(),
            generation: hold.generation,
            price_each: hold.price_each,
        })
    }

    /// The section of the held seats; `None` until the leg is held.
    pub(crate) fn section(&self) -> Option<SectionNo> {
        self.as_hold().map(|hold| hold.section)
    }

    /// The section that the leg holds or requests; `None` while it is a search for the best available seats.
    pub fn named_section(&self) -> Option<SectionNo> {
        match &self.allocation {
            Allocation::Held(hold) => Some(hold.section),
            Allocation::Requested(want) => Some(want.named()?.0),
        }
    }

    pub fn generation(&self) -> Option<HoldGeneration> {
        self.as_hold().map(|hold| hold.generation)
    }

    /// Number of seats requested or held.
    pub fn count(&self) -> u16 {
        match &self.allocation {
            Allocation::Requested(want) => want.count(),
            Allocation::Held(hold) => hold.seats.count(),
        }
    }

    /// The total price of `seats` seats of this leg; 0 until the leg is held.
    pub(crate) fn price_of(&self, seats: u16) -> Money {
        let price_each = self.as_hold().map_or(Money::ZERO, |hold| hold.price_each);
        price_each.saturating_times(seats)
    }

    fn as_hold(&self) -> Option<&Hold> {
        match &self.allocation {
            Allocation::Held(hold) => Some(hold),
            Allocation::Requested(_) => None,
        }
    }

    /// The leg for a snapshot, without its tickets.
    pub(super) fn save(&self, number: u8) -> SavedOrderLeg {
        SavedOrderLeg {
            shard: self.shard,
            want: match self.want() {
                Some(want) => SavedWant::Full(want),
                None => SavedWant::Fingerprint(self.want_fingerprint()),
            },
            held: self.held(number),
            pins_unanswered: self.pins_unanswered,
            pinned: self.pinned,
            tickets: Vec::new(),
            returned: SeatMask::default(),
        }
    }

    /// Rebuilds an order's leg from a snapshot. Returns `None` if the saved leg is invalid, because it has neither held
    /// seats nor the full request for seats.
    pub(super) fn restored(saved: &SavedOrderLeg) -> Option<Self> {
        let allocation = match (&saved.held, &saved.want) {
            (None, SavedWant::Fingerprint(_)) => return None,
            (None, SavedWant::Full(want)) => Allocation::Requested(Box::new(want.clone())),
            (Some(held), SavedWant::Full(want)) => Allocation::Held(Hold::new(held, fingerprint(want))),
            (Some(held), SavedWant::Fingerprint(want)) => Allocation::Held(Hold::new(held, *want)),
        };
        Some(Self {
            pins_unanswered: saved.pins_unanswered,
            pinned: saved.pinned,
            ..Self::new(saved.shard, allocation)
        })
    }
}

impl Hold {
    fn new(held: &HeldLeg, want: u32) -> Self {
        Self {
            section: held.section,
            seats: StoredSeats::from(&held.seats),
            generation: held.generation,
            price_each: held.price_each,
            want,
        }
    }

    /// The request for exactly the seats that are held.
    fn exact_want(&self) -> Want {
        let section = self.section;
        match self.seats.get() {
            LegSeats::Numbered(seats) => Want::Seats { section, seats },
            LegSeats::Standing(count) => Want::Standing { section, count },
        }
    }
}

/// A 32-bit hash of a request for seats. Snapshots contain these hashes, so this function must not change.
pub(super) fn fingerprint(want: &Want) -> u32 {
    let hash = match want {
        Want::Seats { section, seats } => fingerprint_of(&(1u8, section, seats.as_slice())),
        Want::Standing { section, count } => fingerprint_of(&(2u8, section, count)),
        Want::Best {
            sections,
            count,
            accessible,
        } => fingerprint_of(&(3u8, sections.as_slice(), count, accessible)),
    };
    (hash >> 32) as u32
}

/// The legs of an order. Most orders have one leg, which needs no allocation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LegList(List);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum List {
    One(OrderLeg),
    Many(Box<[OrderLeg]>),
}

impl LegList {
    /// Builds a list of `count` legs by calling `make` with each index. Stops at the first error.
    pub(super) fn make<E>(count: usize, mut make: impl FnMut(usize) -> Result<OrderLeg, E>) -> Result<Self, E> {
        Ok(Self(if count == 1 {
            List::One(make(0)?)
        } else {
            List::Many((0..count).map(make).collect::<Result<_, E>>()?)
        }))
    }

    pub(super) fn extend(&mut self, legs: Vec<OrderLeg>) {
        let all = self.iter().cloned().chain(legs);
        self.0 = List::Many(all.collect());
    }
}

impl std::ops::Deref for LegList {
    type Target = [OrderLeg];

    fn deref(&self) -> &[OrderLeg] {
        match &self.0 {
            List::One(leg) => std::slice::from_ref(leg),
            List::Many(legs) => legs,
        }
    }
}

impl std::ops::DerefMut for LegList {
    fn deref_mut(&mut self) -> &mut [OrderLeg] {
        match &mut self.0 {
            List::One(leg) => std::slice::from_mut(leg),
            List::Many(legs) => legs,
        }
    }
}
