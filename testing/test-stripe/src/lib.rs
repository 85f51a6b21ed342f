//! A stand-in of Stripe for tests.
//!
//! It answers as Stripe documents it for the API versions since `2026-09-30.endive`, and refuses what they refuse:
//! unknown and removed parameters, wrong amounts, used tokens, calls that a state does not allow, keys without a right,
//! too many calls. It reads only the parameters in [`ENDPOINTS`]. The contract test of `payments` checks that table,
//! and the answers of the stand-in, against the types of Stripe's own client.
//!
//! - [`Account`] is the model of an account: no I/O, no clock. Tests also use it to act as buyers, as banks, and as
//!   people in Stripe's dashboard.
//! - [`Server`] offers an account over HTTP on the loopback interface, and sends its webhooks.
//!
//! Recorded answers would repeat the gateway's own assumptions. stripe-mock has no memory, so nothing can be declined,
//! captured or refunded there, and localstripe has neither versions nor the new parameters.

mod account;
mod amounts;
mod call;
mod charges;
mod confirm;
mod disputes;
mod endpoints;
mod events;
mod expand;
mod form;
mod idempotency;
mod intents;
mod methods;
mod refunds;
mod refusal;
mod rights;
mod server;
mod tokens;
mod webhook_endpoints;

pub use account::Account;
pub use call::{Answer, Call};
pub use charges::Charge;
pub use endpoints::{ENDPOINTS, Endpoint, Kind, Parameter, REMOVED};
pub use events::{Event, signature};
pub use form::Form;
pub use intents::Intent;
pub use methods::{Behaviour, PAYMENT_METHODS};
pub use refunds::Refund;
pub use server::{Server, Webhooks};
pub use webhook_endpoints::WebhookEndpoint;

/// The stand-in plays an account in test mode.
const LIVE_MODE: bool = false;

/// A stand-in of Stripe.js for tests in a browser.
pub const STRIPE_JS: &str = include_str!("stripe.js");
