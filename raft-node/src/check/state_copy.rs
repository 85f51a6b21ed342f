//! The transfer of a member's state to a quarantined replica.
//!
//! openraft sends a snapshot only to a replica that lacks entries, and installs none of entries that are committed
//! there. So this is a snapshot without a leader's vote, which replaces the state and leaves the vote and the log
//! alone.

use std::time::Duration;

use tokio::time::timeout;

use crate::applier::index_of;
use crate::client::Client;
use crate::group::Group;
use crate::log_limit;
use crate::storage::SnapshotData;
use crate::transport::snapshot;
use crate::types::SnapshotMeta;

/// How long a copy waits for the receiver's log to reach it.
const LOG_TIMEOUT: Duration = Duration::from_secs(10);

/// Sends the state to the members that ask for it, until the task is dropped.
pub(super) async fn send(client: &Client, group: &Group) {
    let checks = &group.checks;
    let mut state = checks.state.receiver();
    loop {
        let now = state.eventually(|it| !it.sending_to.is_empty()).await;
        for to in now.sending_to {
            let sent = tokio::select! {
                biased;
                () = checks.quarantined() => Err("this replica is quarantined".to_owned()),
                sent = send_to(client, group, to) => sent,
            };
            if let Err(reason) = sent {
                tracing::warn!(group = group.id, to, reason, "the state was not copied");
            }
            checks.change(|state| state.sending_to.retain(|node| *node != to));
        }
    }
}

async fn send_to(client: &Client, group: &Group, to: u64) -> Result<(), String> {
    let link = client.link(group, to).ok_or("it is no member")?;
    // The state in memory is the one that was compared.
    let rewritten = log_limit::rewrite(group).await;
    rewritten.map_err(|error| error.to_string())?;
    let meta = group.snapshots.newest().ok_or("there is no snapshot")?;
    let (epoch, store) = (client.context.links.epoch(), &group.snapshots);
    let to = snapshot::Destination { node: to, link: &link };
    let sent = snapshot::send(&group.config, epoch, group.id, to, None, store, &meta);
    sent.await.map(drop)
}

/// Ends the quarantine with a state that was received.
pub(crate) async fn install(group: &Group, meta: SnapshotMeta, data: SnapshotData) -> Result<(), String> {
    let (mut metrics, index) = (group.raft.data_metrics(), index_of(&meta.last_log_id));
    let reached = metrics.until(|now| index_of(&now.last_applied) >= index);
    let reached = timeout(LOG_TIMEOUT, reached).await;
    reached.map_err(|_| "the log has not reached the copy")?;
    let (raft, copy) = (&group.raft, Some((meta, data)));
    let installed = raft.with_state_machine(|applier| Box::pin(applier.reinstate(copy)));
    let installed = installed.await.map_err(|fatal| fatal.to_string())?;
    installed.map_err(|error| error.to_string())
}
