//! Store credit: buyers get it for returned tickets instead of money, and spend it at any event of the same organizer (ADR 0069).
//!
//! Every amount is in exactly one place: in a shard's balance, in a message between two shards, or in the seats of an order. So it
//! is spent once, without a transaction across shards.

mod accounts;
mod spend;
mod withhold;

pub use accounts::{Account, Balances, Credit, OrderCredit};
