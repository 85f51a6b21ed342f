//! The box office: its orders and tills, splitting and renewal of reservations, surcharges, refunds and payouts, and seats for the waiting list.

mod admit;
mod commands;
mod corrections;
mod expired;
mod payouts;
mod refunds;
mod renewal;
mod reservations;
mod split;
mod surcharges;
mod till;
mod waitlist;

pub use commands::{OfficeRefund, PayOut, RefundScope};
pub(crate) use expired::ExpiredReservations;
pub use payouts::Debt;
pub use refunds::RefundLimits;
pub use till::{OfficeWay, Till, is_office_method};
pub(crate) use till::{exchange_reference, exchanged_method};
