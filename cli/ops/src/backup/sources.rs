//! Choice of the nodes from which a backup is downloaded: the first listed ones that can read the commit index of every
//! group. A shard that has no majority comes from the node with the longest copy.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use server::admin::StatusView;
use server::admin::backup::CommitIndexesView;
use tokio::time::{Instant, sleep, timeout};

use super::BackupError;
use crate::admin_client::{AdminClient, AdminError};

/// Head start of each node over the next one.
const HEDGE_DELAY: Duration = Duration::from_millis(300);
/// How long a node that refuses connections, or has not applied its log yet, may take to start.
const START_WAIT: Duration = Duration::from_secs(3);
const RETRY_INTERVAL: Duration = Duration::from_millis(250);
const STATUS_TIMEOUT: Duration = Duration::from_secs(2);

pub(super) struct Nodes {
    /// At least one.
    pub(super) clients: Vec<AdminClient>,
    /// Errors of the other addresses. The host name of a node that is down may not exist.
    pub(super) unresolved: Vec<String>,
    /// Position of the node that is asked first.
    preferred: AtomicUsize,
    first_answer: OnceLock<CommitIndexesView>,
}

/// The commit index of every group, as its leader reported it.
#[derive(Clone, Debug)]
pub(super) struct CommitIndexes {
    /// The answer of the first node that replied.
    pub(super) view: CommitIndexesView,
    pub(super) groups: BTreeMap<u32, GroupSource>,
    /// The first [`CommitIndexesView::key_file`] of any node that replied, with the ids of its keys. A shard node may
    /// have none.
    pub(super) key_file: Option<(String, Vec<String>)>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct GroupSource {
    /// Everything acknowledged before the request is at or before this index.
    pub(super) index: u64,
    /// Position in [`Nodes`] of a node that has a replica of the group.
    pub(super) node: usize,
    /// The shard has no majority, and `index` is the end of the longest copy.
    is_unconfirmed: bool,
}

impl CommitIndexes {
    pub(super) fn lost_shards(&self) -> BTreeSet<u32> {
        let lost = self.groups.iter().filter(|(_, source)| source.is_unconfirmed);
        lost.map(|(group, _)| *group).collect()
    }
}

impl Nodes {
    pub(super) fn new(addresses: &[String]) -> Result<Self, BackupError> {
        let (mut clients, mut errors) = (Vec::new(), Vec::new());
        for address in addresses {
            let port = address.rsplit_once(':').map(|(_, port)| port.parse::<u16>());
            match AdminClient::new(address) {
                Ok(client) => clients.push(client),
                Err(error) if matches!(port, Some(Ok(_))) => errors.push(error),
                Err(error) => return Err(error.into()),
            }
        }
        if clients.is_empty() {
            let unnamed = || BackupError::Invalid("no node was named (--admin)".to_owned());
            return Err(errors.pop().map_or_else(unnamed, BackupError::from));
        }
        Ok(Self {
            clients,
            unresolved: errors.iter().map(ToString::to_string).collect(),
            preferred: AtomicUsize::new(0),
            first_answer: OnceLock::new(),
        })
    }

    /// All nodes with their positions, beginning with the one that answered last.
    pub(super) fn by_preference(&self) -> Vec<(usize, &AdminClient)> {
        let mut nodes: Vec<_> = self.clients.iter().enumerate().collect();
        nodes.rotate_left(self.preferred.load(Ordering::Relaxed) % self.clients.len());
        nodes
    }

    /// Asks the preferred node last from now on.
    pub(super) fn prefer_next(&self) {
        self.preferred.fetch_add(1, Ordering::Relaxed);
    }

    /// Reads the commit index of every group.
    ///
    /// # Errors
    /// The message has the problem of every node.
    pub(super) async fn commit_indexes(&self) -> Result<CommitIndexes, BackupError> {
        let mut answers = FuturesUnordered::new();
        for (rank, (node, client)) in (0..).zip(self.by_preference()) {
            answers.push(async move {
                sleep(HEDGE_DELAY * rank).await;
                (node, self.ask(client).await)
            });
        }
        let mut errors = BTreeMap::new();
        let (mut first, mut groups, mut incomplete) = (None, BTreeMap::new(), None);
        let mut key_file: Option<(String, Vec<String>)> = None;
        while let Some((node, answer)) = answers.next().await {
            let view = match answer {
                Ok(view) => view,
                Err(error) => {
                    errors.insert(node, error);
                    continue;
                }
            };
            let cluster = self.first_answer.get_or_init(|| view.clone()).cluster_id;
            if cluster != view.cluster_id {
                return Err(BackupError::Invalid(format!(
                    "--admin: the nodes belong to different clusters, {cluster} and {}",
                    view.cluster_id
                )));
            }
            for mark in &view.groups {
                let (index, is_unconfirmed) = (mark.index, mark.is_unconfirmed);
                let offered = GroupSource {
                    index,
                    node,
                    is_unconfirmed,
                };
                let chosen = groups.entry(mark.group).or_insert(offered);
                if chosen.is_unconfirmed && (!is_unconfirmed || index > chosen.index) {
                    *chosen = offered;
                }
            }
            // A shard node can share the settings of the others without having their key.
            if key_file.as_ref().is_none_or(|(_, ids)| ids.is_empty())
                && let Some(path) = &view.key_file
            {
                key_file = Some((path.clone(), view.key_ids.clone()));
            }
            let view = first.get_or_insert(view).clone();
            let Some(missing) = (0..=u32::from(view.shards)).find(|group| !groups.contains_key(group)) else {
                let found = CommitIndexes {
                    view,
                    groups: groups.clone(),
                    key_file: key_file.clone(),
                };
                if found.lost_shards().is_empty() {
                    self.preferred.store(node, Ordering::Relaxed);
                    return Ok(found);
                }
                // Another node may reach the shard's leader, or have a longer copy.
                incomplete = Some(found);
                continue;
            };
            let name = self.clients[node].name();
            let reason = format!("{name} has no replica of group {missing}. Name more nodes (--admin)");
            errors.insert(node, BackupError::Cluster(reason));
        }
        incomplete.ok_or_else(|| self.combine(errors.into_values().collect()))
    }

    /// Waits briefly for a node that is starting. The client itself waits for elections.
    async fn ask(&self, client: &AdminClient) -> Result<CommitIndexesView, BackupError> {
        let deadline = Instant::now() + START_WAIT;
        let shards_min = self.first_answer.get().map_or(1, |view| view.shards);
        let mut is_retry = false;
        loop {
            let error = match client
                .get_json::<CommitIndexesView>("/admin/backup/marks?lost_shards=true")
                .await
            {
                Ok(view) if view.shards >= shards_min => return Ok(view),
                // A starting node counts its shards before it waits for the leader, which can take longer than the
                // deadline.
                Ok(_) if !std::mem::replace(&mut is_retry, true) => continue,
                Ok(_) => BackupError::Cluster(format!(
                    "{}: the node is still starting, or the cluster is not initialized (usher init)",
                    client.name()
                )),
                Err(error @ AdminError::Unreachable { .. }) => error.into(),
                Err(error) => return Err(explain(client, error).await),
            };
            if Instant::now() >= deadline {
                return Err(error);
            }
            sleep(RETRY_INTERVAL).await;
        }
    }

    fn combine(&self, mut errors: Vec<BackupError>) -> BackupError {
        if errors.len() + self.unresolved.len() == 1 {
            return errors.remove(0);
        }
        let is_unreachable = |error: &BackupError| matches!(error, BackupError::Node(AdminError::Unreachable { .. }));
        let reasons = errors
            .iter()
            .map(ToString::to_string)
            .chain(self.unresolved.iter().cloned());
        let reason = reasons.collect::<Vec<_>>().join("; ");
        if errors.iter().all(is_unreachable) {
            let node = "no node answers".to_owned();
            return AdminError::Unreachable { node, reason }.into();
        }
        BackupError::Cluster(format!("no node can provide a backup: {reason}"))
    }
}

/// Replaces a refusal for lack of a leader by its cause, which lies with other nodes or the network.
async fn explain(client: &AdminClient, error: AdminError) -> BackupError {
    let cause = async {
        let AdminError::Refused { reason, .. } = &error else {
            return None;
        };
        let detail = reason.strip_suffix("(NO_LEADER)")?.strip_prefix("group ")?;
        let group = detail.split_once(':')?.0.parse().ok()?;
        leaderless_cause(&client.get_json("/admin/status").await.ok()?, group)
    };
    match timeout(STATUS_TIMEOUT, cause).await {
        Ok(Some(cause)) => BackupError::Cluster(format!("{} is running, but {cause}", client.name())),
        _ => error.into(),
    }
}

fn leaderless_cause(status: &StatusView, group: u32) -> Option<String> {
    let replica = status.groups.iter().find(|replica| replica.group == group)?;
    let others = replica.voters.iter().filter(|voter| **voter != status.node_id);
    let others: Vec<String> = others.map(|voter| format!("node {voter}")).collect();
    let cause = match (replica.halted_at, replica.leader) {
        (Some(index), _) => format!("group {group} has halted at entry {index}"),
        _ if replica.voters.is_empty() => {
            return Some("it is not part of an initialized cluster yet (usher init)".to_owned());
        }
        _ if others.is_empty() => return None,
        (None, Some(leader)) if leader != status.node_id => {
            format!("node {leader}, the last known leader of group {group}, is down or cut off")
        }
        _ => format!(
            "it reaches no majority of group {group}, whose other voters are {}",
            others.join(", ")
        ),
    };
    Some(format!("{cause} (usher cluster status)"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_leader_is_blamed_on_the_other_nodes() {
        let cause = |leader: Option<u64>| {
            let status = serde_json::json!({
                "node_id": 1, "role": "core", "health": server::admin::HealthView::default(),
                "cluster_id": uuid::Uuid::max(), "version": "", "http": "127.0.0.1:1",
                "groups": [{
                    "group": 4, "role": "follower", "term": 1, "leader": leader, "voters": [1, 2, 3],
                    "last_log": 0, "committed": 0, "applied": 0, "snapshot": 0,
                }],
            });
            leaderless_cause(&serde_json::from_value(status).expect("a status"), 4).expect("a cause")
        };
        assert!(cause(Some(3)).starts_with("node 3, the last known leader of group 4"));
        for leader in [None, Some(1)] {
            assert!(cause(leader).contains("other voters are node 2, node 3"));
        }
    }
}
