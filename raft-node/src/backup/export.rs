//! Gives a backup the newest snapshot file of a running node, and the log entries that the node has applied.

use std::sync::Arc;
use std::time::Duration;

use futures::future::{BoxFuture, join_all};

use super::applied_entries::applied_entries;
use super::{ExportError, LogEntry, RunningSurvivor};
use crate::group::Group;
use crate::node::Node;
use crate::snapshot_file::SnapshotFile;

const PEER_TIMEOUT: Duration = Duration::from_secs(3);

impl Node {
    fn exported(&self, id: u32) -> Result<Arc<Group>, ExportError> {
        match self.context.group(id) {
            None => Err(ExportError::NoGroup(id)),
            Some(group) if group.checks.is_quarantined() => Err(ExportError::Quarantined(id)),
            Some(group) => Ok(group),
        }
    }

    /// The newest snapshot of a group; `None` when there is none yet, so that the log still holds every
    /// entry.
    pub async fn backup_snapshot(&self, group: u32) -> Result<Option<SnapshotFile>, ExportError> {
        Ok(self.exported(group)?.snapshots.open_newest().await?)
    }

    /// The entries from `from` up to `upto` that this replica has applied, and which are therefore committed.
    /// Returns at most `bytes_max` bytes of payload, but at least one entry if there is one. Entries that an
    /// operator has skipped are blank.
    pub fn backup_entries(
        &self,
        group: u32,
        from: u64,
        upto: u64,
        bytes_max: usize,
    ) -> Result<Vec<LogEntry>, ExportError> {
        let held = self.exported(group)?;
        applied_entries(&held, from, upto, bytes_max)
    }

    /// Like [`Self::backup_entries`], from the reachable member of the group that has most of them. Without a leader,
    /// nothing else brings them to this node.
    pub fn backup_entries_of_peers(&self, group: u32, from: u64) -> BoxFuture<'_, Vec<LogEntry>> {
        Box::pin(async move {
            let (context, client) = (&self.context, self.client());
            let Some(held) = context.group(group) else {
                return Vec::new();
            };
            let stored = held.metrics().membership_config;
            let members = stored.membership().nodes().map(|(node, _)| *node);
            let others = members.filter(|node| *node != context.config.node_id && !context.health.cannot_vote(*node));
            let others: Vec<_> = others
                .filter_map(|node| Some((node, client.link(&held, node)?.address())))
                .collect();
            let asked = others.into_iter().map(|(node, address)| async move {
                let read = async {
                    let origin = context.links.origins().own();
                    let mut peer = RunningSurvivor::connect(&context.config, origin, node, &address).await?;
                    peer.applied_entries(group, from).await
                };
                let read = tokio::time::timeout(PEER_TIMEOUT, read).await;
                read.unwrap_or_else(|_| Err("no answer".to_owned()))
                    .unwrap_or_else(|error| {
                        tracing::warn!(group, node, error, "a backup cannot use a peer's copy");
                        Vec::new()
                    })
            });
            join_all(asked)
                .await
                .into_iter()
                .max_by_key(Vec::len)
                .unwrap_or_default()
        })
    }
}
