//! Areas: standing sections with terms of sale, and the pools that limit several of them together (ADR 0137).
//!
//! A product, or each of its price tiers, is one area. The capacity of a day or of a product is a pool. Names, days and tax rates
//! are in the catalogue.

use super::{ALL_PERCENT, NEVER};
use crate::ids::Timestamp;

/// The terms of sale of a standing section.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Area {
    /// Admission, extra or donation. It never changes, because a refund must free as much of a purchase limit as the order has used.
    pub kind: AreaKind,
    pub audience: Audience,
    pub opens_at: Timestamp,
    /// The end of the area's sale; [`NEVER`] if it has none.
    pub ends_at: Timestamp,
    /// Whether the section was created as an area, instead of being an ordinary section first. Such sections come last in the plan, and do
    /// not affect which shard records a buyer's home shard. Never changes.
    pub is_added: bool,
    /// The shared capacities that limit this area, sorted by number.
    pub pools: Vec<Pool>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum AreaKind {
    #[default]
    Admission,
    /// A product that admits no visitor, such as parking. It counts towards neither purchase limits nor the stock of a waiting room.
    Extra,
    /// A donation. It is treated like an extra, but a buyer cannot pay for it with credit from returned tickets.
    Donation,
}

/// The buyers who can reserve in an area. The box office always can.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Audience {
    #[default]
    Public,
    /// Holders of a voucher that names the section.
    Code,
    Office,
    Closed,
}

/// A capacity that several areas share, such as that of a festival day. All areas with this pool number are in one shard, and
/// state the same capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pool {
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

    /// Whether buyers without a code can reserve now.
    pub fn is_on_public_sale(&self, now: Timestamp) -> bool {
        self.audience == Audience::Public && self.is_in_period(now)
    }

    /// Whether the area's tickets admit to the event and are offered to all buyers without a code, regardless of the sale period.
    pub fn is_public_admission(&self) -> bool {
        self.audience == Audience::Public && !self.is_extra()
    }

    /// Whether tickets of this area can be resold. A listed ticket counts as an available place of its own section, which must
    /// therefore stay on public sale and share no capacity.
    pub fn allows_resale(&self) -> bool {
        self.is_public_admission() && self.pools.is_empty() && self.ends_at == NEVER
    }
}

/// `percent` of a capacity, rounded down.
pub(crate) fn share_of(capacity: u32, percent: u8) -> u32 {
    (u64::from(capacity) * u64::from(percent.min(ALL_PERCENT)) / 100) as u32
}
