//! Refusal of nodes that were restored from another state.
//!
//! Raft assumes that replicas with the same log position have the same state. Nodes that were restored from different
//! backups break that, so every request carries its sender's [`crate::storage::Origin`], and a node with another one
//! refuses it. A node ends when the voters with its own origin cannot be a majority.
//!
//! A node without an origin is accepted: it is empty, or its cluster was not restored by a release that records
//! origins. It adopts the origin of the first snapshot that it installs. Every node that joins a restored cluster needs
//! one, because the logs begin behind the restored state.
//!
//! The origin hashes each group's position and state and the voters' ids. The manifest's hash would miss a restore's
//! options. The cluster's id cannot follow from the backup, because certificates name it beforehand, and a value in the
//! replicated state would be known only after votes were answered. A restore has to work while a machine is missing, so
//! a majority with the wrong backup sells. The refused node keeps its state, which may be the only copy of the better
//! backup.

use crate::client::Client;
use crate::error::Failure;
use crate::watch;

impl Client {
    /// If `node` was restored from another state than this node: a sentence that names both.
    #[must_use]
    pub fn origin_conflict(&self, node: u64) -> Option<String> {
        self.context.links.origins().conflict(node)
    }
}

/// Publishes to `failed` when half of the voters or more have another origin.
pub(crate) async fn run(client: Client, failed: watch::Sender<Option<Failure>>) {
    let context = &client.context;
    let origins = context.links.origins();
    let first = context.config.groups.first().and_then(|id| context.groups.get(*id));
    let Some(group) = first.filter(|_| origins.own().is_some()) else {
        return;
    };
    let mut conflicts = origins.watch_conflicts();
    loop {
        let voters: Vec<u64> = group.raft.voter_ids().collect();
        let found: Vec<String> = voters.iter().filter_map(|node| client.origin_conflict(*node)).collect();
        if let Some(conflict) = found.first().filter(|_| 2 * found.len() >= voters.len()) {
            let reason = format!(
                "{conflict}. {} of {} voters differ from this node. If the others have a majority, move this node's data aside and \
                 start it empty. Otherwise restore all nodes again, from one backup and with the same options",
                found.len(),
                voters.len()
            );
            return Failure::new(None, reason).report(&failed);
        }
        if conflicts.next_change().await.is_err() {
            return;
        }
    }
}
