//! Emails about orders: tickets, changes of the event, refunds. The ledger records which are due; a worker sends them.

mod schedule;
mod state;

pub use state::{MailNumber, MailReason, MailResult, OrderMail};
