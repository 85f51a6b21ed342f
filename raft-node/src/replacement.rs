//! Questions to the peers before and after a node replaces itself under a new id (ADR 0108).

use std::time::Duration;

use futures::future::join_all;

use crate::client::Client;
use crate::node_id;
use crate::transport::wire::KnownRole;

const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

/// Whether another node has taken the place of a node that has data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Succession {
    NotReplaced,
    /// The replacement has begun, and this node may still have votes.
    Begun {
        successor: u64,
    },
    /// This node has no vote left.
    Complete {
        successor: u64,
    },
}

impl Client {
    /// The groups that have no majority without this node's former data. A replacement cannot be completed then, and
    /// would only retire a disk that may return. `None` if no peer with data answers.
    pub async fn groups_needing_former_data(&self) -> Option<Vec<u32>> {
        let reports = self.reports_of_peers().await.into_values();
        let mut reports: Vec<_> = reports.filter(|report| !report.is_empty).collect();
        // A peer that is cut off misses voters that the others reach.
        if reports.iter().any(|report| !report.is_cut_off) {
            reports.retain(|report| !report.is_cut_off);
        }
        let lists = reports.into_iter().map(|report| report.depending_groups);
        lists.max_by_key(Vec::len)
    }

    /// `None` if no peer that knows a leader answers.
    pub async fn succession(&self) -> Option<Succession> {
        let config = &self.context.config;
        let (me, group, peers) = (config.node_id, *config.groups.first()?, self.peers());
        if peers.is_empty() {
            return Some(Succession::NotReplaced);
        }
        let asked = peers
            .into_iter()
            .map(|node| self.describe_replica(node, group, ANSWER_TIMEOUT));
        let answers = join_all(asked).await.into_iter().flatten();
        let newest = answers
            .filter(|it| it.leader.is_some())
            .max_by_key(|it| it.membership_index)?;
        let successor = newest.replicas.iter().rev().find(|(node, replica)| {
            **node > me
                && node_id::first(**node) == node_id::first(me)
                && config.peers.get(&me) == Some(&replica.address)
        });
        let Some((&successor, _)) = successor else {
            return Some(Succession::NotReplaced);
        };
        let reports = self.reports_of_peers().await;
        let is_told = |role: KnownRole| reports.values().any(|report| report.part == role as u32);
        Some(if is_told(KnownRole::NotVoter) && !is_told(KnownRole::Voter) {
            Succession::Complete { successor }
        } else {
            Succession::Begun { successor }
        })
    }
}
