//! Waiting lists: seats of a sold-out event or area that become available are offered to one person at a time.
//!
//! Code and routes call them standby lists. They are not the waiting room, in which buyers wait before they choose seats themselves (ADR 0058).

pub(crate) mod end_mail;
pub(crate) mod fitting;
pub mod join;
mod kept;
pub mod manage;
pub(crate) mod offer_mail;
pub(crate) mod offers;
mod sold_out;
pub(crate) mod terms;
mod waiting;

pub use offers::{process_standby_list, serve_standby_lists};
