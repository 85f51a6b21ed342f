//! Management of events: creating and changing them, and running their sales.

mod about;
pub mod archive;
mod areas;
pub mod bank_transfer;
pub mod blocking;
pub(crate) mod change;
mod changing_codes;
pub(crate) mod copy;
mod correct;
pub mod create;
pub mod delete;
mod holder_rules;
mod in_hall;
pub(crate) mod night;
pub mod own;
pub(crate) mod payment_rate;
pub(crate) mod production;
mod questions;
pub mod refunds;
pub(crate) mod request;
pub mod resale_laws;
mod reschedule;
pub mod sale;
pub(crate) mod shift;
pub(crate) mod slug;
pub(crate) mod ticket_types;
pub mod timed_release;
