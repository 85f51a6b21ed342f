use std::collections::{BTreeMap, BTreeSet};

use super::{GroupPlacement, NodeRecord, NodeRole, NodeState, Placement};
use crate::SYSTEM_GROUP;

/// The nodes of the cluster, the ids of removed nodes, and the placement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Registry {
    pub nodes: BTreeMap<u64, NodeRecord>,
    pub removed: BTreeSet<u64>,
    pub placement: Placement,
}

impl Registry {
    pub fn from_parts(nodes: BTreeMap<u64, NodeRecord>, removed: BTreeSet<u64>, placement: Placement) -> Self {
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

    /// Nodes that may vote in this group. Only core nodes vote in the system group, whose leader reads every shard.
    pub fn candidates(&self, group: u32) -> BTreeSet<u64> {
        let mut members = self.members();
        members.retain(|node| group != SYSTEM_GROUP || !self.is_shard_node(*node));
        members
    }

    /// Ids of the nodes that keep every group.
    pub fn core_nodes(&self) -> impl Iterator<Item = u64> {
        let nodes = self.nodes.keys().copied();
        nodes.filter(|node| !self.is_shard_node(*node))
    }

    pub fn is_shard_node(&self, node: u64) -> bool {
        let record = self.nodes.get(&node);
        record.is_some_and(|record| record.role == NodeRole::Shard)
    }

    /// Whether a node should be a member of a group, unless it is leaving the cluster.
    pub fn belongs_to(&self, node: u64, group: u32) -> bool {
        let desired = self.placement.groups.get(&group);
        group == SYSTEM_GROUP
            || !self.is_shard_node(node)
            || desired.is_some_and(|desired| desired.voters.contains(&node))
    }

    /// The groups of the placement whose replicas a node has to keep open.
    pub fn open_groups(&self, node: u64) -> BTreeSet<u32> {
        let is_retiring = |group| self.placement.retiring.contains(&(group, node));
        let groups = self.placement.groups.keys().copied();
        let open = groups.filter(|group| self.belongs_to(node, *group) || is_retiring(*group));
        open.collect()
    }

    /// Replaces the desired voters and leaders, and raises the placement's version. Shard nodes that lose a vote begin
    /// to retire.
    pub fn replace_placement(&mut self, replication: u8, groups: BTreeMap<u32, GroupPlacement>) {
        let before = std::mem::replace(&mut self.placement.groups, groups);
        let mut retiring = std::mem::take(&mut self.placement.retiring);
        for (group, desired) in before {
            retiring.extend(desired.voters.into_iter().map(|node| (group, node)));
        }
        retiring.retain(|(group, node)| !self.belongs_to(*node, *group));
        self.placement.retiring = retiring;
        self.placement.replication = replication;
        self.placement.version += 1;
    }

    /// Completes the removal of a node that is in no group any more.
    pub fn finish_removal(&mut self, node: u64) {
        self.nodes.remove(&node);
        self.removed.insert(node);
        let retiring = &mut self.placement.retiring;
        retiring.retain(|(_, retiring)| *retiring != node);
    }

    /// `None` if the node does not belong to the cluster.
    pub fn state(&self, node: u64) -> Option<NodeState> {
        Some(self.nodes.get(&node)?.state)
    }
}
