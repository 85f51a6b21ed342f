//! Outgoing webhooks by the Standard Webhooks specification (ADR 0092). The payment provider's notices are handled in
//! [`sale::payment_notices`].
//!
//! URLs can contain tokens, so they are stored encrypted, and appear in no audit record, log message or metric.

mod disabled_mail;
mod inbox;
pub mod manage;
mod message;
mod receiver;
pub mod replay;
pub(crate) mod retry;
mod scanner;
mod sender;
mod settings;
mod signing;
mod transport;
mod view;
mod worker;

pub use sender::send_webhooks;
pub use transport::{WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport};
