//! Client side of the HTTP API: [`Buyer`] is a person, [`ClusterClient`] sends requests to the nodes of a cluster,
//! [`requests`] has common request bodies, [`open_event`] creates an event as an organizer does, [`Repeat`] resolves
//! unknown outcomes, and [`tickets`] verifies tickets offline.

pub mod api_adapter;
mod buyer;
pub mod challenge;
mod cluster_client;
pub mod open_event;
mod repeat;
pub mod requests;
pub mod tickets;

use std::time::SystemTime;

pub use self::buyer::{Answer, Buyer};
pub use self::cluster_client::{ClusterClient, NoAnswer, TimedAnswer, Timeouts};
pub use self::repeat::Repeat;

/// Milliseconds since the Unix epoch.
pub fn now_ms() -> i64 {
    let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}
