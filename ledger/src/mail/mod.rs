//! Emails about orders: tickets, changes of the event, refunds. The ledger records which are due; a worker sends them.

mod index;
mod schedule;
mod state;

pub(crate) use index::MailIndex;
pub use state::{MailNumber, MailReason, MailResult, OrderMail};
