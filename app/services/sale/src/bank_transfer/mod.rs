//! Bank transfer at the checkout (ADR 0139): its availability for an order, the payment reference, and the buyer's
//! instructions.
//!
//! `checkout::bank_transfer` records the buyer's choice, and `receipts::pro_forma` issues the invoice before the
//! payment.

pub(crate) mod awaited;
mod details;
pub(crate) mod offer;
mod references;

pub use awaited::AwaitedTransfer;
pub use details::{account_lines, account_rows, details};
pub use offer::{deadline, unavailable};
pub use references::{Referenced, order_number, orders_of, reference};
