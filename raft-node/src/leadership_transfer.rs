//! Transfers the leaderships of a node that should not lead: because it stops, or because another voter is
//! better off (see [`Unfit`]).
//!
//! An unfit node still takes part in elections. The voter with the longest log must be able to lead, or the
//! other voters cannot catch up: with one node down and another one behind, a cluster whose third node
//! declined to lead would stop for ever. So an unfit node leads, and transfers the leadership as soon as a
//! better voter has caught up.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use crate::applier::index_of;
use crate::client::Client;
use crate::group::Group;
use crate::health::{Health, Unfit};
use crate::health_exchange;
use crate::status::{GroupStatus, Role};

/// How long a stopping node waits for other voters to take over its leaderships.
const TRANSFER_ALL_TIMEOUT: Duration = Duration::from_secs(2);
/// Minimum time between two transfers of one group: its leader proposes nothing during a transfer.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// A target may be at most this many entries behind: the group proposes nothing until it has caught up.
const LAG_ENTRIES_MAX: u64 = 1_000;
/// How long the nodes take until all have noticed that an external service has failed, or has returned. Until then,
/// some only seem better off.
const SERVICE_NOTICED_WITHIN: Duration = Duration::from_secs(6);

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
        let problems = health.problems_of(*voter).unwrap_or_default();
        (health.answers(*voter), Reverse(problems), *matched, Reverse(*voter))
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
    /// Since when this node has had its worst problem.
    worst: Option<(Unfit, Duration)>,
    /// Since when each peer has been better off.
    better: BTreeMap<u64, Duration>,
}

impl UnfitLeader {
    /// Starts to transfer each group that this node leads, and in which a voter that is better off has caught up.
    pub(crate) async fn transfer_leaderships(&mut self, client: &Client) {
        let (health, now) = (&client.context.health, client.now());
        // A stopping node transfers its groups by itself.
        let Some(worst) = health.unfit().filter(|worst| *worst != Unfit::Stopping) else {
            *self = Self::default();
            return;
        };
        self.worst.take_if(|(known, _)| *known != worst);
        let (_, unfit_since) = *self.worst.get_or_insert((worst, now));
        let own = health.problems();
        let mut better = BTreeMap::new();
        for &node in health.connectivity().members.keys() {
            let found = health
                .problems_of(node)
                .and_then(|problems| Some((own.beyond(&problems)?, problems)));
            let Some((reason, problems)) = found else {
                self.better.remove(&node);
                continue;
            };
            let since = *self.better.entry(node).or_insert(now);
            // Payments cannot wait when their failure begins.
            let can_wait = reason == Unfit::NoMail || (reason == Unfit::NoPayments && since > unfit_since);
            if !can_wait || now.saturating_sub(since) >= SERVICE_NOTICED_WITHIN {
                better.insert(node, (problems, reason));
            }
        }
        if better.is_empty() {
            return;
        }
        for group in &client.context.groups.all() {
            let attempted = self.attempted.get(&group.id);
            if attempted.is_some_and(|at| now.saturating_sub(*at) < RETRY_INTERVAL) {
                continue;
            }
            let last = group.metrics().last_log_index.unwrap_or(0);
            let mut targets = transfer_targets(group);
            targets.retain(|(_, matched)| matched + LAG_ENTRIES_MAX >= last);
            let Some(best) = targets.iter().filter_map(|(node, _)| better.get(node)).min() else {
                continue;
            };
            targets.retain(|(node, _)| better.get(node) == Some(best));
            // Spreads the groups over all targets.
            let ((target, _), (_, reason)) = (targets[group.id as usize % targets.len()], best);
            if self.attempted.is_empty() {
                tracing::warn!(%reason, "this node transfers its leaderships");
            }
            tracing::info!(group = group.id, to = target, %reason, "transferring leadership");
            self.attempted.insert(group.id, now);
            if let Err(fatal) = group.raft.trigger().transfer_leader(target).await {
                tracing::debug!(group = group.id, %fatal, "leadership was not transferred");
            }
        }
    }
}
