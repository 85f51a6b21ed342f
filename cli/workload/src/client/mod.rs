//! Client side of the HTTP API: [`Buyer`] is a person, [`ClusterClient`] sends requests to the nodes of a cluster, [`responses`]
//! holds the JSON documents that they answer with, [`open_event`] creates an event as an organizer does, and
//! [`tickets`] verifies tickets offline.

mod buyer;
pub mod challenge;
mod cluster_client;
pub mod open_event;
pub mod responses;
pub mod tickets;

pub use self::buyer::{Answer, Buyer};
pub use self::cluster_client::{ClusterClient, NoAnswer, TimedAnswer, Timeouts};

use std::time::SystemTime;

/// Milliseconds since the Unix epoch.
pub fn now_ms() -> i64 {
    let since = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX)
}
