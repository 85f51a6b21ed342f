//! The model of a payment provider, shared by the sandbox, the simulator, the failure matrix and the API's tests.
//!
//! ```text
//! awaiting_buyer ─┬─► authorized ─► captured ─► refunded      all but captured ones ─► cancelled
//! processing ─────┴─► declined
//! ```
//! The model has no clock, randomness or I/O. The code that uses it stores the payments, chooses their initial states,
//! and injects faults. The payment worker and the gateways of real providers do not use the model, so it stays an
//! independent reference for their tests.

mod bank;
mod calls;
mod payment;
mod refunds;

pub use bank::{BankAction, Chargeback};
pub use calls::{first_state_of, payment_id};
pub use payment::Payment;
pub use refunds::{Refund, RefundRefusal, RefundRequest, RefundState};
