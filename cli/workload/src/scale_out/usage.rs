//! Resource usage of each node of a cluster between two times.

use server::config::Role;

use super::results::Work;
use crate::local_cluster::Cluster;
use crate::scaling::Error;
use crate::scaling::resource_usage::{ResourceUsage, UsageDelta};

pub(crate) type Figure = fn(&UsageDelta) -> f64;

/// The counters of all nodes at the beginning of a measurement.
pub(crate) struct Start(Vec<(Role, ResourceUsage)>);

pub(crate) struct Used(Vec<(Role, UsageDelta)>);

impl Start {
    pub(crate) async fn now(cluster: &Cluster) -> Result<Self, Error> {
        let mut nodes = Vec::new();
        for node in &cluster.nodes {
            nodes.push((node.role, ResourceUsage::of(&[node]).await?));
        }
        Ok(Self(nodes))
    }

    /// The cluster must have the same nodes as at the beginning.
    pub(crate) async fn end(self, cluster: &Cluster) -> Result<Used, Error> {
        let nodes = Self::now(cluster).await?.0.into_iter().zip(self.0);
        let used = nodes.map(|((role, now), (_, before))| (role, now.since(&before)));
        Ok(Used(used.collect()))
    }
}

impl Used {
    /// `combine` is [`Self::total`] or [`Self::highest`].
    pub(crate) fn of_shard_nodes(&self, combine: fn(&Self, Role, Figure) -> f64) -> Work {
        Work {
            commands: combine(self, Role::Shard, |node| node.commands),
            log_bytes: combine(self, Role::Shard, |node| node.log_bytes),
            replication_bytes: combine(self, Role::Shard, |node| node.link_bytes),
        }
    }

    /// One value for each node with this role.
    pub(crate) fn each(&self, role: Role, what: Figure) -> Vec<f64> {
        let nodes = self.0.iter().filter(|(of_node, _)| *of_node == role);
        nodes.map(|(_, used)| what(used)).collect()
    }

    pub(crate) fn total(&self, role: Role, what: Figure) -> f64 {
        self.each(role, what).into_iter().sum()
    }

    pub(crate) fn highest(&self, role: Role, what: Figure) -> f64 {
        self.each(role, what).into_iter().fold(0.0, f64::max)
    }
}
