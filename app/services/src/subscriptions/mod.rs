//! Outgoing webhooks by the Standard Webhooks specification (ADR 0092). `webhook` has the payment provider's incoming ones.
//!
//! | module | contents |
//! |---|---|
//! | `manage`, `replay`, `settings`, `view` | what organizers read and change |
//! | `sender` | the leader's task: starts workers, and commits their progress |
//! | `scanner`, `inbox` | one reader of the feed for all subscriptions |
//! | `worker`, `message`, `retry` | delivery to one receiver |
//! | `receiver` | the encrypted URL, and the admin who has chosen it |
//! | `signing` | secrets and signatures |
//! | `transport`, `destinations` | the port to receivers, and the addresses that it may call |
//!
//! URLs can contain tokens, so they are stored encrypted, and appear in no audit record, log message or metric.

mod destinations;
mod inbox;
pub mod manage;
mod message;
mod receiver;
pub mod replay;
mod retry;
mod scanner;
mod sender;
mod settings;
mod signing;
mod transport;
mod view;
mod worker;

pub use destinations::Destinations;
pub use sender::send_webhooks;
pub use transport::{
    ATTEMPT_DEADLINE, WebhookAnswer, WebhookError, WebhookRequest, WebhookTransport,
};
