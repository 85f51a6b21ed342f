//! Exchanges of tickets for tickets to another event. An exchange atomically voids the old tickets and creates a new,
//! paid order (ADR 0111).
//!
//! ```text
//! old order (`trade_in`)                        new order (`sale`), whose home shard coordinates
//! money of the tickets ── account Exchanges ──► its payment
//! the rest is refunded                          the rest is a surcharge
//! ```
//!
//! The two orders can be in different shards. Each shard calculates the amounts from the command alone (see `terms`).
//! After the exchange, no command needs both orders at once. If the old order's payment is later charged back, a
//! separate command passes the loss on to the new order (`payments/carried_losses.rs`). If the new order's event is
//! cancelled, its money goes back to that payment (`refund`).

mod link;
mod refund;
mod sale;
mod terms;
mod trade_in;

pub use link::{CarriedLoss, CarriedMoney, CarryLoss, ExchangeLink};
pub use terms::{ExchangeTickets, Settlement, TicketValue};
