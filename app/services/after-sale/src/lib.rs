//! The services around sold tickets: their holders, waiting lists, wallets and doors, the feed of changes, and the reconciliation
//! after a restore.

pub mod account;
pub mod feed;
pub mod gate;
pub mod history;
pub mod holders;
pub mod restore;
pub mod standby;
pub mod subscriptions;
pub mod texts;
pub mod wallet;
