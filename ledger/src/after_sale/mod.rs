//! Changes of sold tickets: transfers, self-service returns, resale and seat changes.
//!
//! Their effects on the status of seats are in `seats/` (`owners.rs`, `on_sale.rs`, `moved.rs`), which alone changes it.

mod move_prices;
mod move_tickets;
mod moves;
mod purchase_terms;
mod remote_seats;
mod remote_tickets;
mod resale;
mod resale_refunds;
mod returns;
mod rules;
mod transfer;

pub use moves::Move;
pub(crate) use resale_refunds::CheckedRefunds;
pub use returns::Returned;
pub use rules::{AfterSale, EarlierTerms, Law, ReturnTerms};

pub use crate::payments::{WHOLE, kept_part};
