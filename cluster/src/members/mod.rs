//! The nodes of the cluster and the desired placement of its Raft groups (ADR 0009).
//!
//! Every node has a replica of every group, as a voter or as a learner, so that every API server can read
//! locally. Operators set a node's *state*. The *placement* names the desired voters and the preferred leader
//! of each group. The placement reconciler changes the groups until their actual membership matches it.

mod codec;
mod registry;
mod zones;

use std::collections::{BTreeMap, BTreeSet};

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

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeRecord {
    /// `host:port` of the node's listener for other nodes.
    pub peer: String,
    /// Failure domain: nodes of a zone may fail together. Empty: unknown.
    pub zone: String,
    pub state: NodeState,
}

/// Desired placement of one group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupPlacement {
    pub voters: BTreeSet<u64>,
    /// The preferred leader; `None` if any voter may lead.
    pub leader: Option<u64>,
}

/// Desired placement of every group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placement {
    /// Incremented by every change; 0 until the first placement is set.
    pub version: u64,
    /// Voters per group.
    pub replication: u8,
    pub groups: BTreeMap<u32, GroupPlacement>,
}

impl Placement {
    /// Whether the node is a desired voter or preferred leader of any group.
    pub fn includes(&self, node: u64) -> bool {
        let mut groups = self.groups.values();
        groups.any(|group| group.voters.contains(&node) || group.leader == Some(node))
    }
}
