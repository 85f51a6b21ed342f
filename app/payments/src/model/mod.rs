//! The model of a payment provider, shared by the sandbox, the simulator, the failure matrix and the API's tests.
//!
//! ```text
//! awaiting_buyer ─┬─► authorized ─► captured ─► refunded      all but captured ones ─► cancelled
//! processing ─────┴─► declined
//! ```
//! It has no clock, randomness or I/O. Each user stores the payments, decides how they begin, and injects its own faults. The
//! worker and the gateways do not use it, so that their tests do not compare it with itself.

mod bank;
mod calls;
mod payment;

pub use bank::{BankAction, Chargeback};
pub use calls::{first_state_of, payment_id};
pub use payment::{Payment, RefundRefusal};
