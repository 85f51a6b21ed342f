//! Changes of sold tickets: transfers, self-service returns, resale and seat changes.
//!
//! Only the module `seats/` may change the status of a seat. So the code that updates seats for these operations is
//! there, in `owners.rs`, `on_sale.rs` and `moved.rs`.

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
