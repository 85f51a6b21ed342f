//! A stand-in of Adyen for tests: Hosted Checkout (API versions 71 and 72), standard webhooks, and settlement details
//! reports.
//!
//! It follows Adyen's documentation and OpenAPI files. The contract test of `payments` checks its answers and webhooks
//! against the types of Adyen's own client.
//!
//! - [`Account`] is the model of a merchant account: no I/O, no clock. Tests also use it to act as buyers, as banks,
//!   and as people in the Customer Area.
//! - `Server` offers an account and its hosted pages over HTTP on the loopback interface, and sends its webhooks.
//!   Scripts act through its routes under `/control/`, and the package's program runs a server for them.

mod account;
mod api;
#[cfg(not(madsim))]
mod control;
mod disputes;
mod events;
mod failures;
mod modifications;
mod reports;
#[cfg(not(madsim))]
mod server;
mod sessions;

pub use account::{API_KEY, Account, HMAC_KEY, Payment, Refund, State};
pub use disputes::Chargeback;
pub use events::{Event, ModificationReference};
pub use failures::{Failure, TECHNICAL_ISSUE};
pub use modifications::NO_FUNDS;
#[cfg(not(madsim))]
pub use server::{Server, Webhooks};
pub use sessions::{HOSTED_FIELDS, Paid, Session};
