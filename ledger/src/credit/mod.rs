//! Store credit: buyers get it for returned tickets instead of money, and spend it at any event of the same organizer
//! (ADR 0069).
//!
//! Credit is moved and never copied. At any time, an amount is either in one shard's balance, in a message between two
//! shards, or spent on an order. It therefore cannot be spent twice, although no transaction across shards is used.

mod accounts;
mod frozen;
mod spend;
mod withhold;

pub use accounts::{Account, Balances, Credit, OrderCredit};
