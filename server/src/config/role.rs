//! The setting `role`: core node, shard node or front.

use cluster::members::NodeRole;
use serde::{Deserialize, Serialize};

/// What a node keeps and serves (ADR 0100, ADR 0101).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    #[default]
    Core,
    Shard,
    Front,
}

impl From<NodeRole> for Role {
    fn from(role: NodeRole) -> Self {
        match role {
            NodeRole::Core => Self::Core,
            NodeRole::Shard => Self::Shard,
        }
    }
}

impl Role {
    pub fn name(self) -> &'static str {
        self.of_member().map_or("front", NodeRole::name)
    }

    /// `None` for a front, which is no member of the cluster.
    pub fn of_member(self) -> Option<NodeRole> {
        match self {
            Self::Core => Some(NodeRole::Core),
            Self::Shard => Some(NodeRole::Shard),
            Self::Front => None,
        }
    }
}
