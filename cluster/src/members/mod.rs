//! The nodes of the cluster and the desired placement of its Raft groups (ADR 0101).
//!
//! A core node has a replica of every group, as a voter or as a learner, so that it can read locally. A shard node
//! follows the system group, and has only the shards in which it votes. Operators set a node's *state*. The *placement*
//! names the desired voters and the preferred leader of each group. The placement reconciler changes the groups until
//! their actual membership matches it.

mod codec;
mod registry;
mod zones;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

pub use registry::Registry;
pub use zones::Zones;

/// Nodes per cluster, without removed ones.
pub const NODES_MAX: usize = 64;
/// Voters per group.
pub const REPLICATION_MAX: u8 = 9;
pub const ZONE_BYTES_MAX: usize = 64;
pub const ADDRESS_BYTES_MAX: usize = 256;

/// The state that operators requested for a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeState {
    /// The node may vote and lead.
    #[default]
    Member,
    /// The node keeps its replicas but must not vote or lead.
    Draining,
    /// The node is being removed from the cluster. This cannot be undone.
    Leaving,
}

/// Which replicas a node has. It never changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NodeRole {
    #[default]
    Core,
    Shard,
}

impl NodeRole {
    /// As in the setting `role`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Core => "core",
            Self::Shard => "shard",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeRecord {
    /// `host:port` of the node's listener for other nodes.
    pub peer: String,
    /// Failure domain: nodes of a zone may fail together. Empty: unknown.
    pub zone: String,
    pub state: NodeState,
    pub role: NodeRole,
}

/// Desired placement of one group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupPlacement {
    pub voters: BTreeSet<u64>,
    /// The preferred leader; `None` if any voter may lead.
    pub leader: Option<u64>,
}

/// Shards that are being added. Events cannot use them yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NewShards {
    /// The number of the first one. The last one is the placement's last group.
    pub first: u32,
    /// Their first voters, with their addresses.
    pub founders: BTreeMap<u64, String>,
}

/// Desired placement of every group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    /// Incremented by every change; 0 until the first placement is set.
    pub version: u64,
    /// Voters per group.
    pub replication: u8,
    /// Also the shards that are being added.
    pub groups: BTreeMap<u32, GroupPlacement>,
    /// `None` unless shards are being added.
    pub new_shards: Option<NewShards>,
    /// Groups and shard nodes that are no desired voters of them any more, but may still be members. Their replicas
    /// stay open.
    pub retiring: BTreeSet<(u32, u64)>,
}

impl Placement {
    /// The nodes that vote in any shard.
    pub fn shard_voters(&self) -> BTreeSet<u64> {
        let shards = self.groups.iter().filter(|(group, _)| **group != crate::SYSTEM_GROUP);
        shards.flat_map(|(_, it)| it.voters.iter().copied()).collect()
    }

    /// The highest number of a group; 0 before the first placement.
    pub fn last_group(&self) -> u32 {
        self.groups.keys().next_back().copied().unwrap_or(0)
    }

    /// The numbers of the shards that are being added.
    pub fn new_shards(&self) -> Option<RangeInclusive<u32>> {
        Some(self.new_shards.as_ref()?.first..=self.last_group())
    }

    /// Whether the node is a desired voter or preferred leader of any group.
    pub fn includes(&self, node: u64) -> bool {
        let mut groups = self.groups.values();
        groups.any(|group| group.voters.contains(&node) || group.leader == Some(node))
    }
}
