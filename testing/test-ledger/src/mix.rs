//! Bounds of the values in generated commands.

use crate::Rng;

#[derive(Clone, Copy)]
pub struct Mix {
    /// Number of buyers. Their ids begin at 1.
    pub buyers: usize,
    /// The box office serves only buyers from this id on, so that purchase limits bind all others.
    pub first_office_buyer: usize,
    /// Numbers of seats of an order.
    pub seats: &'static [usize],
    /// One in this many legs ignores whether its seats are available.
    pub blind_leg_odds: usize,
    /// Durations of reservations, offers and resale listings.
    pub durations_ms: &'static [u64],
    /// Draws an amount that a clerk enters, in cents.
    pub amount: fn(&Rng) -> u64,
    /// Whether commands also have values that exact models of tickets and money do not follow, such as wrong prices and
    /// reused ids.
    pub has_unusual_values: bool,
    /// Whether actions keep returning to one order, and mostly wait for their messages. Features then meet in the same
    /// order, and counts reach their limits.
    pub has_focus: bool,
}

impl Mix {
    /// Everything that the generator can produce.
    pub const FULL: Self = Self {
        buyers: 4,
        first_office_buyer: 1,
        seats: &[1, 2, 2, 3, 4, 6, 8, 16, 20, 40],
        blind_leg_odds: 15,
        durations_ms: &[1_000, 2_000, 3_000, 86_400_000, 86_400_000, 86_400_000],
        amount: |rng| rng.one_of(&[0, 1, 1, 7, 700, 700, 9_000, u64::MAX]),
        has_unusual_values: true,
        has_focus: true,
    };

    /// Small orders with ordinary values.
    pub const ORDINARY: Self = Self {
        seats: &[1, 1, 2, 2, 3],
        amount: |rng| 1 + rng.below(1_500) as u64,
        has_unusual_values: false,
        has_focus: false,
        ..Self::FULL
    };
}
