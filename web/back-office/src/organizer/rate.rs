//! Suggested admission rate of a waiting room.

/// Seats that a person takes.
const TICKETS: u64 = 2;
/// People choose in peace if the places last so long.
const MINUTES: u64 = 10;
/// Fewer make people wait for free places, and more need a cluster that was measured for them.
const LEAST: u64 = 10;
pub const MOST: u64 = 600;

/// A rate that suits an event with so many places.
pub fn suggest(places: u64) -> u64 {
    (places / TICKETS / MINUTES).clamp(LEAST, MOST)
}
