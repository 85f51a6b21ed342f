//! The strength of a signal by the number of accounts that show it, in percent of the signal's weight.
//!
//! Households share cards, domains and evenings, so up to their size sharing means nothing. Beyond it, the strength
//! grows evenly.

/// The strength at which a signal has its weight.
pub const FULL: u32 = 100;

/// The number of accounts at which every signal has twice its weight.
const RING: usize = 12;

const STRENGTH_MAX: u32 = 300;

/// Accounts that innocently belong together.
pub const HOUSEHOLD: usize = 4;
/// The same if they share both a card and a series of addresses.
pub const CLOSE_HOUSEHOLD: usize = 3;
/// The same if one account could have bought all their tickets, so that further ones gain nothing.
pub const MODEST_HOUSEHOLD: usize = 6;
/// The same for colleagues at one domain.
pub const TEAM: usize = 8;

/// 0 up to `ordinary` accounts, which is one of the sizes above.
pub fn strength(accounts: usize, ordinary: usize) -> u32 {
    let beyond = accounts.saturating_sub(ordinary);
    share(2 * beyond, RING - ordinary)
}

/// `count` in percent of `full`.
pub fn share(count: usize, full: usize) -> u32 {
    let percent = count.saturating_mul(FULL as usize) / full;
    u32::try_from(percent).map_or(STRENGTH_MAX, |percent| percent.min(STRENGTH_MAX))
}
