//! The assumed behaviour of buyers in a rush. The forecast of a sale calculates with it, and the crowd of a rehearsal
//! acts by it.
//!
//! The crowd joins before the opening, and its people are admitted in the order of the draw. One who buys reserves
//! after [`CHOOSING_S`], and has paid [`PAYING_S`] later. The others leave without a reservation. The time to sell out
//! counts from the opening to the last payment.

/// A buyer takes fewer if the purchase limit is lower, or if only single tickets are left.
pub const TICKETS_PER_BUYER: u32 = 2;
/// The part of the admitted people who buy.
pub const BUYING_PERCENT: u32 = 90;
/// The time from the admission to the reservation.
pub const CHOOSING_S: u32 = 20;
/// The time from the reservation to the payment.
pub const PAYING_S: u32 = 40;
/// Most of a crowd arrives within this time before the opening. People for whom the shop needs longer miss the draw.
pub const ARRIVAL_MINUTES: u32 = 10;
