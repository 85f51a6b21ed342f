//! Emails about orders: tickets, changes of the event, refunds. The ledger records which are due; a worker sends them.

mod due_index;
mod schedule;
mod state;

pub(crate) use due_index::DueIndex;
pub use state::{MailNumber, MailReason, MailResult, OrderMail};
