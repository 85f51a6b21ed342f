//! Areas and capacity pools (ADR 0137). An area is a section without numbered seats that has its own terms of sale. A
//! capacity pool limits the combined sales of several areas.
//!
//! Each price tier of a product is one area. The capacity of a festival day or of a whole product is a pool. Names,
//! days and tax rates are stored in the catalogue, not here.

use super::{ALL_PERCENT, NEVER};
use crate::ids::Timestamp;

/// The terms of sale of a standing section.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Area {
    /// Whether the area sells admission tickets, extras or donations. Only admission tickets count towards purchase
    /// limits. The kind never changes, because a refund would otherwise correct the buyer's ticket count by the wrong
    /// number.
    pub kind: AreaKind,
    pub audience: Audience,
    pub opens_at: Timestamp,
    /// The end of the area's sale; [`NEVER`] if it has none.
    pub ends_at: Timestamp,
    /// Whether the section was created as an area; `false` if it began as an ordinary section. Never changes.
    ///
    /// Sections that were created as areas come last in the event's plan. They play no part in choosing a buyer's
    /// registrar (the shard that records the buyer's home shard).
    pub is_added: bool,
    /// The shared capacities that limit this area, sorted by number.
    pub pools: Vec<CapacityPool>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum AreaKind {
    #[default]
    Admission,
    /// A product that admits no visitor, such as parking. Extras do not count towards purchase limits. A waiting room
    /// also ignores them when it counts the remaining tickets.
    Extra,
    /// A donation. It is treated like an extra, but a buyer cannot pay for it with credit from returned tickets.
    Donation,
}

/// The buyers who can reserve in an area. The box office always can.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Audience {
    #[default]
    Public,
    /// Only buyers with a promo code for this section can reserve.
    Code,
    Office,
    Closed,
}

/// A capacity that several areas share, such as that of a festival day. All areas with this pool number are in one
/// shard, and state the same capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct CapacityPool {
    pub number: u16,
    pub capacity: u32,
}

impl Area {
    pub fn is_extra(&self) -> bool {
        self.kind != AreaKind::Admission
    }

    pub fn is_in_period(&self, now: Timestamp) -> bool {
        (self.opens_at..self.ends_at).contains(&now)
    }

    /// Whether this area is on sale to the general public at the time `now`, so that buyers need no code to reserve in
    /// it.
    pub fn is_on_public_sale(&self, now: Timestamp) -> bool {
        self.audience == Audience::Public && self.is_in_period(now)
    }

    /// Whether the area's tickets admit to the event and are offered to all buyers without a code, regardless of the
    /// sale period.
    pub fn is_public_admission(&self) -> bool {
        self.audience == Audience::Public && !self.is_extra()
    }

    /// Whether tickets of this area can be resold. A resale ticket is offered to all buyers like any other available
    /// ticket of the area. Resale therefore requires an area that sells admission tickets to the public, has no end of
    /// sale, and belongs to no capacity pool.
    pub fn allows_resale(&self) -> bool {
        self.is_public_admission() && self.pools.is_empty() && self.ends_at == NEVER
    }
}

/// `percent` of a capacity, rounded down.
pub(crate) fn share_of(capacity: u32, percent: u8) -> u32 {
    (u64::from(capacity) * u64::from(percent.min(ALL_PERCENT)) / 100) as u32
}
