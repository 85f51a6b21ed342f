use std::collections::{BTreeMap, BTreeSet};

use super::{NodeRecord, NodeState, Placement};

/// The nodes of the cluster, the ids of removed nodes, and the placement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Registry {
    pub nodes: BTreeMap<u64, NodeRecord>,
    pub removed: BTreeSet<u64>,
    pub placement: Placement,
}

impl Registry {
    pub fn from_parts(
        nodes: BTreeMap<u64, NodeRecord>,
        removed: BTreeSet<u64>,
        placement: Placement,
    ) -> Self {
        Self {
            nodes,
            removed,
            placement,
        }
    }

    pub fn node(&self, node: u64) -> Option<&NodeRecord> {
        self.nodes.get(&node)
    }

    /// All nodes in the order of their ids.
    pub fn nodes(&self) -> impl Iterator<Item = (u64, &NodeRecord)> {
        self.nodes.iter().map(|(node, record)| (*node, record))
    }

    /// Ids of removed nodes. They are never reused.
    pub fn removed(&self) -> &BTreeSet<u64> {
        &self.removed
    }

    pub fn placement(&self) -> &Placement {
        &self.placement
    }

    /// Nodes that may vote.
    pub fn members(&self) -> BTreeSet<u64> {
        let members = self.nodes.iter();
        let members = members.filter(|(_, record)| record.state == NodeState::Member);
        members.map(|(node, _)| *node).collect()
    }

    /// `None` if the node does not belong to the cluster.
    pub fn state(&self, node: u64) -> Option<NodeState> {
        Some(self.nodes.get(&node)?.state)
    }
}
