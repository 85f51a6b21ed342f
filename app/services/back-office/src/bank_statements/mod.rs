//! Import of bank statements, the entries that need a clerk, and payout files (ADR 0140).
//!
//! | module | contents |
//! |---|---|
//! | `records` | what is stored about a house's account |
//! | `lines` | the transactions of a file, with the key by which each is recognized |
//! | `plan` | the comparison of lines with stored entries and with orders |
//! | `booking` | the payment of an order with an entry |
//! | `debtor` | the account and address from which a payout file pays |
//! | `import`, `entries`, `files` | the services |

mod booking;
mod debtor;
pub mod entries;
pub mod files;
pub mod import;
mod lines;
mod plan;
mod records;
