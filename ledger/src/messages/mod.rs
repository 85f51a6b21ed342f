//! Exactly-once processing of messages between shards, over at-least-once delivery in order.
//!
//! The sender numbers the messages in its outbox without gaps, and keeps each until the receiver's
//! acknowledgement is in the sender's log. The receiver stores the number of the last message it applied: it
//! skips earlier messages as repeats, and refuses later ones after a gap. A shard's messages to itself take
//! the same way.

mod deliver;
mod inbox;
mod legs;
mod message;
mod outbox;

pub use message::Message;
pub use outbox::{Outbox, Outboxes};

pub(crate) use inbox::Inboxes;
