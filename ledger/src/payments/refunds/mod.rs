//! Refunds as the payment provider reports them, and the claims that they pay (ADR 0152).
//!
//! A *claim* is money that is due to a buyer. It is a part of the order's payment, and its state says how far it has
//! been paid. A [`Refund`] is a fact: a movement at the provider, stored under the provider's id. After every change,
//! `balance.rs` makes the claims, credit and tickets of an order agree with its refunds, so the order in which reports
//! arrive does not matter.
//!
//! Reading the provider before an outflow is left to the services.

mod balance;
mod claims;
mod cover;
mod decisions;
mod record;
mod release;
mod rows;
mod types;

pub(super) use cover::Voiding;
pub use decisions::Doubt;
pub use types::{Claim, ClaimTry, Purpose, RecordRefunds, Refund, RefundError, RefundStatus, ReportedRefund};
