//! Sets of an order's places.

use std::fmt;

/// A set of the places of one order, stored as bits: bit 0 is the first seat of the first leg.
///
/// A [`SeatMask`](crate::seats::SeatMask) counts within one leg instead.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PlaceMask(pub u64);

impl PlaceMask {
    pub const NONE: Self = Self(0);
    pub const ALL: Self = Self(u64::MAX);

    /// Builds a mask that contains only `place`. If `place` is above 63, the mask is empty; such a value can only come
    /// from a damaged snapshot.
    pub fn of(place: u8) -> Self {
        Self(1u64.checked_shl(place.into()).unwrap_or(0))
    }

    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub const fn count(self) -> u16 {
        self.0.count_ones() as u16
    }

    pub fn contains(self, place: u8) -> bool {
        self.overlaps(Self::of(place))
    }

    pub const fn overlaps(self, other: Self) -> bool {
        self.0 & other.0 != 0
    }

    /// Whether each of these places is also in `other`.
    pub const fn is_within(self, other: Self) -> bool {
        self.without(other).is_empty()
    }

    #[must_use]
    pub const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The places that are in both sets.
    #[must_use]
    pub const fn among(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The places in ascending order.
    pub fn places(self) -> impl DoubleEndedIterator<Item = u8> + Clone {
        let end = (u64::BITS - self.0.leading_zeros()) as u8;
        (0..end).filter(move |place| self.contains(*place))
    }
}

impl FromIterator<u8> for PlaceMask {
    fn from_iter<I: IntoIterator<Item = u8>>(places: I) -> Self {
        places.into_iter().map(Self::of).collect()
    }
}

/// Merges several `PlaceMask`s into one mask that contains every place of any of them.
impl FromIterator<Self> for PlaceMask {
    fn from_iter<I: IntoIterator<Item = Self>>(masks: I) -> Self {
        masks.into_iter().fold(Self::NONE, Self::with)
    }
}

impl fmt::Debug for PlaceMask {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.0, formatter)
    }
}
