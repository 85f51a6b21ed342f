//! Exchanges of tickets for those of another event. The old tickets become void and a new order is paid, both or neither (ADR 0111).
//!
//! ```text
//! old order (`trade_in`)                        new order (`sale`), whose home shard coordinates
//! money of the tickets ── account Exchanges ──► its payment
//! the rest is refunded                          the rest is a surcharge
//! ```
//!
//! Both sides calculate these amounts from the command alone (`terms`). Afterwards, no command needs both orders; a loss at the
//! payment provider is passed on by a second one (`payments/carried_losses.rs`).

mod link;
mod sale;
mod terms;
mod trade_in;

pub use link::{CarriedLoss, CarriedMoney, CarryLoss, ExchangeLink};
pub use terms::{ExchangeTickets, Settlement, TicketValue};
