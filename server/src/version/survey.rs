//! Asks every node for its release and the newest cluster version that it supports.

use std::time::Duration;

use catalogue::version;
use cluster::SYSTEM_GROUP;
use futures::StreamExt;
use probes::planted;
use raft_node::Client;
use serde::{Deserialize, Serialize};

use crate::machines::Replicas;

const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);
/// Nodes that are asked at once.
const CONCURRENT_MAX: usize = 16;

/// `GET /admin/version`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Survey {
    pub version: u16,
    /// The newest version that every node supports; the current one while a node does not answer.
    pub common: u16,
    pub nodes: Vec<NodeRelease>,
    /// Why the cluster cannot be raised to the newest version that any node supports; empty if it can, or is
    /// at it.
    pub missing: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NodeRelease {
    pub id: u64,
    /// `None` if the node did not answer.
    pub release: Option<String>,
    /// Newest cluster version that the node supports; 0 if it did not answer.
    pub supports: u16,
}

impl NodeRelease {
    /// Why this node keeps the cluster from `version`, with the remedy.
    pub(crate) fn obstacle(&self, version: u16) -> Option<String> {
        let Self { id, supports, .. } = self;
        (*supports < version).then(|| match &self.release {
            None => format!(
                "node {id} does not answer: start it, or if it is lost, replace it (docs/operators/membership.md)"
            ),
            Some(release) => format!("node {id} runs release {release}, which supports version {supports}: upgrade it"),
        })
    }
}

/// Asks every registered node and every member of the system group.
///
/// # Errors
/// The system group has no leader that answers.
pub async fn survey(client: &Client, replicas: &Replicas) -> Result<Survey, String> {
    survey_within(client, replicas, ANSWER_TIMEOUT).await
}

/// Like [`survey`], with a time limit for each answer.
pub async fn survey_within(client: &Client, replicas: &Replicas, timeout: Duration) -> Result<Survey, String> {
    let (current, mut nodes) = replicas.catalogue.read(|catalogue, _, _| {
        let registered = catalogue.registry().nodes().map(|(node, _)| node);
        (catalogue.version(), registered.collect::<Vec<u64>>())
    });
    let described = client.describe(SYSTEM_GROUP, timeout).await;
    let described = described.map_err(|error| error.to_string())?;
    nodes.extend(described.replicas.keys());
    nodes.sort_unstable();
    nodes.dedup();
    let asked = nodes.into_iter().map(|id| async move {
        match client.describe_replica(id, SYSTEM_GROUP, timeout).await {
            Ok(described) => NodeRelease {
                id,
                supports: u16::try_from(described.supports).unwrap_or(u16::MAX),
                release: Some(if described.release.is_empty() {
                    "before 0.2".to_owned()
                } else {
                    described.release
                }),
            },
            Err(_) => NodeRelease {
                id,
                release: None,
                supports: 0,
            },
        }
    });
    let nodes: Vec<NodeRelease> = futures::stream::iter(asked).buffered(CONCURRENT_MAX).collect().await;
    Ok(evaluate(current, nodes))
}

fn evaluate(current: u16, nodes: Vec<NodeRelease>) -> Survey {
    let newest = nodes.iter().map(|node| node.supports).max();
    let newest = newest.unwrap_or(current).min(version::NEWEST).max(current);
    let missing = nodes.iter().filter_map(|node| node.obstacle(newest));
    let missing: Vec<String> = missing.collect();
    let oldest = nodes.iter().map(|node| node.supports).min();
    let mut common = oldest.unwrap_or(current).min(version::NEWEST).max(current);
    planted!(VersionOfTheNewest => common = newest);
    Survey {
        version: current,
        common,
        nodes,
        missing,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(id: u64, release: Option<&str>, supports: u16) -> NodeRelease {
        NodeRelease {
            id,
            release: release.map(str::to_owned),
            supports,
        }
    }

    #[test]
    fn the_common_version_is_supported_by_every_node_that_must_also_answer() {
        let all = evaluate(1, vec![node(1, Some("0.2.0"), 2), node(2, Some("0.2.0"), 2)]);
        assert_eq!((all.common, all.missing.len()), (2, 0));
        let old = evaluate(1, vec![node(1, Some("0.2.0"), 2), node(2, Some("0.1.0"), 1)]);
        assert_eq!((old.common, old.missing.len()), (1, 1));
        assert!(old.missing[0].contains("node 2 runs release 0.1.0"));
        let silent = evaluate(1, vec![node(1, Some("0.2.0"), 2), node(2, None, 0)]);
        assert_eq!((silent.common, silent.missing.len()), (1, 1));
        assert!(silent.missing[0].contains("node 2 does not answer"));
    }

    #[test]
    fn the_common_version_is_never_below_the_current_one_nor_above_what_this_release_supports() {
        let raised = evaluate(2, vec![node(1, Some("0.2.0"), 2), node(2, None, 0)]);
        assert_eq!(raised.common, 2);
        let newest = version::NEWEST;
        let newer = evaluate(2, vec![node(1, Some("0.2.0"), newest), node(2, Some("9.0"), 99)]);
        assert_eq!((newer.common, newer.missing.len()), (newest, 0));
    }
}
