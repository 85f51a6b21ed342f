//! Transfers the leaderships of a node that should not lead: because it stops, or because it is unfit (its
//! disk is almost full, or its clock is wrong).
//!
//! An unfit node still takes part in elections. The voter with the longest log must be able to lead, or the
//! other voters cannot catch up: with one node down and another one behind, a cluster whose third node
//! declined to lead would stop for ever. So an unfit node leads, and transfers the leadership as soon as a
//! fit voter has caught up.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use crate::applier::index_of;
use crate::client::Client;
use crate::group::Group;
use crate::health::Health;
use crate::health_exchange;
use crate::status::{GroupStatus, Role};

/// How long a stopping node waits for other voters to take over its leaderships.
const TRANSFER_ALL_TIMEOUT: Duration = Duration::from_secs(2);
/// Minimum time between two transfers of one group: its leader proposes nothing during a transfer.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// A target may be at most this many entries behind: the group proposes nothing until it has caught up.
const LAG_ENTRIES_MAX: u64 = 1_000;

/// Announces that this node stops, transfers all its leaderships, and waits for at most
/// [`TRANSFER_ALL_TIMEOUT`] until other voters lead.
pub(crate) async fn transfer_all(client: &Client) {
    health_exchange::announce_stop(client).await;
    let context = &client.context;
    let until = client.now() + TRANSFER_ALL_TIMEOUT;
    for group in &context.groups.all() {
        if let Some(target) = best_target(group, &context.health) {
            // If the transfer fails, the other voters elect a leader after the election timeout.
            let _ = group.raft.trigger().transfer_leader(target).await;
        }
    }
    let me = context.config.node_id;
    for group in &context.groups.all() {
        let left = until.saturating_sub(client.now());
        if best_target(group, &context.health).is_none() {
            continue;
        }
        let mut leader = group.leader.clone();
        let transferred = leader.until(|leader| leader.node != Some(me));
        let _ = tokio::time::timeout(left, transferred).await;
    }
}

/// The voter to which a stopping leader transfers its group: preferably a fit one, then the one with the
/// longest log. `None` when this node does not lead, or is the only voter.
fn best_target(group: &Group, health: &Health) -> Option<u64> {
    let targets = transfer_targets(group).into_iter();
    let best = targets.max_by_key(|(voter, matched)| {
        let fit = health.unfit_peer(*voter).is_none();
        (fit, *matched, Reverse(*voter))
    });
    best.map(|(voter, _)| voter)
}

/// The other voters of a group that this node leads, each with the index up to which its log is known to
/// match.
fn transfer_targets(group: &Group) -> Vec<(u64, u64)> {
    let status = GroupStatus::of(group);
    if status.role != Role::Leader {
        return Vec::new();
    }
    let me = *group.raft.node_id();
    let replication = group.metrics().replication.unwrap_or_default();
    let others = status.voters.into_iter().filter(|voter| *voter != me);
    let matched = |voter: &u64| index_of(&replication.get(voter).cloned().flatten());
    others.map(|voter| (voter, matched(&voter))).collect()
}

/// Transfers leaderships for as long as this node is unfit to lead.
#[derive(Default)]
pub(crate) struct UnfitLeader {
    /// When each group's leadership was last transferred.
    attempted: BTreeMap<u32, Duration>,
}

impl UnfitLeader {
    /// If this node is unfit, starts to transfer each group it leads for which a fit voter has caught up.
    pub(crate) async fn transfer_leaderships(&mut self, client: &Client) {
        let health = &client.context.health;
        let Some(reason) = health.unfit() else {
            return self.attempted.clear();
        };
        let fit = health.fit_peers();
        let now = client.now();
        for group in &client.context.groups.all() {
            let attempted = self.attempted.get(&group.id);
            if attempted.is_some_and(|at| now.saturating_sub(*at) < RETRY_INTERVAL) {
                continue;
            }
            let last = group.metrics().last_log_index.unwrap_or(0);
            let targets: Vec<u64> = transfer_targets(group)
                .into_iter()
                .filter(|(node, matched)| fit.contains(node) && matched + LAG_ENTRIES_MAX >= last)
                .map(|(node, _)| node)
                .collect();
            if targets.is_empty() {
                continue;
            }
            // Spreads the groups over all targets.
            let target = targets[group.id as usize % targets.len()];
            tracing::warn!(group = group.id, to = target, %reason, "transferring leadership");
            self.attempted.insert(group.id, now);
            if let Err(fatal) = group.raft.trigger().transfer_leader(target).await {
                tracing::debug!(group = group.id, %fatal, "leadership was not transferred");
            }
        }
    }
}
