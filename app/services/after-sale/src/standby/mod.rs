//! Waiting lists: seats of a sold-out event or area that become available are offered to one person at a time.
//!
//! Code and routes call them standby lists. They are not the waiting room, in which buyers wait before they choose
//! seats themselves.
//!
//! Without a list, or with an email to everyone at once, programs would get the freed seats. Only the sections that
//! people wait for are kept from the public sale, so one person who wants the front rows does not block the balcony.
//! Other members of a pool are kept only while it has no places besides those that can be offered. An offer holds all
//! its seats or none. A place in line is a span, because the freed seats decide whose turn it is.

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
