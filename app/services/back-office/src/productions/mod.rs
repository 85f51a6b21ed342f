//! Changes to all dates of a production (ADR 0110).
//!
//! The event that a request names is changed first, and its refusal refuses the request. Each other date then gets an
//! ordinary change with its own check of rights, log entry and result. Nothing records the progress: the client repeats
//! an unfinished request.

mod align_prices;
mod each_date;
pub mod events;
pub mod vouchers;
