//! Waiting for the shards to install an event.

use std::time::Duration;

use ledger::EventId;
use tokio::time::Instant;

use crate::Context;

/// Waits until each shard of the event has installed its version `version`, at most
/// [`crate::config::Limits::deadline`]. The client's next request then finds shards that know the event.
/// After the deadline a shard may refuse that request for a moment.
pub async fn wait_until_installed(context: &Context, event: EventId, version: u64) {
    let deadline = Instant::now() + context.config.limits.deadline;
    let mut pause = Duration::from_millis(5);
    while Instant::now() < deadline {
        let known = context
            .backend
            .event(event)
            .is_some_and(|record| record.plan.version >= version);
        if known && context.backend.installed_everywhere(event) {
            return;
        }
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(Duration::from_millis(50));
    }
}
