//! The services that a buyer waits for, in their order: `events`, `queue`, `accounts`, `reserve`, `checkout`, `payment_notices`,
//! and then `tickets`, `receipts` and `mails`.

pub mod accounts;
pub mod bank_transfer;
pub mod brand;
pub mod checkout;
pub mod events;
pub mod mails;
pub mod orders;
pub mod payment_notices;
pub mod queue;
pub mod receipts;
pub mod reserve;
pub mod texts;
pub mod tickets;
pub mod vouchers;
