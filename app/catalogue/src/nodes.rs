//! Commands about nodes: registration, and the state that operators request. A rejected command changes nothing, and
//! its text tells the operator what to do instead.

use cluster::SYSTEM_GROUP;
use cluster::members::{ADDRESS_BYTES_MAX, NODES_MAX, NodeRecord, NodeRole, NodeState, ZONE_BYTES_MAX};

use super::commands::{CatalogueAcceptance, CatalogueOutcome, CatalogueRejection};
use super::{Catalogue, version};

impl Catalogue {
    /// Whether such a node can belong to this cluster.
    fn check_node(&self, node: u64, record: &NodeRecord, shards: u16, supports: u16) -> Result<(), CatalogueRejection> {
        if supports < self.version() {
            return Err(CatalogueRejection::NodeTooOld {
                version: self.version(),
            });
        }
        let router = self.router().ok_or(CatalogueRejection::NoShards)?;
        if !is_valid(node, record) {
            return Err(CatalogueRejection::NodeInvalid);
        }
        let is_possible = match record.role {
            NodeRole::Shard => true,
            NodeRole::Core if self.version() < version::ROLES => shards == router.count(),
            NodeRole::Core => (1..=router.count()).contains(&shards),
        };
        if !is_possible {
            let shards = router.count();
            return Err(CatalogueRejection::ShardsAreFixed { shards });
        }
        if self.registry.removed.contains(&node) {
            return Err(CatalogueRejection::NodeWasRemoved);
        }
        Ok(())
    }

    pub(super) fn add_node(&mut self, node: u64, record: &NodeRecord, shards: u16, supports: u16) -> CatalogueOutcome {
        self.check_node(node, record, shards, supports)?;
        if let Some(known) = self.registry.nodes.get_mut(&node) {
            if known.peer != record.peer {
                return Err(CatalogueRejection::NodeIdTaken);
            }
            if known.role != record.role {
                return Err(CatalogueRejection::RoleDiffers);
            }
            if known.zone.is_empty() {
                known.zone.clone_from(&record.zone);
            }
            return if record.zone.is_empty() || known.zone == record.zone {
                Ok(CatalogueAcceptance::NodeUpdated { node })
            } else {
                Err(CatalogueRejection::NodeIdTaken)
            };
        }
        let mut others = self.registry.nodes.iter();
        if let Some((&node, _)) = others.find(|(_, other)| other.peer == record.peer) {
            return Err(CatalogueRejection::AddressTaken { node });
        }
        if self.registry.nodes.len() >= NODES_MAX {
            return Err(CatalogueRejection::NodesMax);
        }
        let record = NodeRecord {
            state: NodeState::Member,
            ..record.clone()
        };
        self.registry.nodes.insert(node, record);
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }

    pub(super) fn claim_node(
        &mut self,
        node: u64,
        record: &NodeRecord,
        shards: u16,
        supports: u16,
    ) -> CatalogueOutcome {
        self.check_node(node, record, shards, supports)?;
        let registry = &mut self.registry;
        // Before the first placement, a founder may vote without being registered.
        if registry.placement.version == 0 {
            return Err(CatalogueRejection::NotPlaced);
        }
        if let Some(known) = registry.node(node) {
            return Err(if known.peer == record.peer {
                CatalogueRejection::AddressTaken { node }
            } else {
                CatalogueRejection::NodeIdTaken
            });
        }
        if registry.nodes.len() >= NODES_MAX {
            return Err(CatalogueRejection::NodesMax);
        }
        let mut record = NodeRecord {
            state: NodeState::Member,
            ..record.clone()
        };
        let mut staying = registry
            .nodes
            .iter_mut()
            .filter(|(_, it)| it.state != NodeState::Leaving);
        let Some((&lost, known)) = staying.find(|(_, it)| it.peer == record.peer) else {
            registry.nodes.insert(node, record);
            return Ok(CatalogueAcceptance::NodeUpdated { node });
        };
        if known.role != record.role {
            return Err(CatalogueRejection::RoleDiffers);
        }
        if record.zone.is_empty() {
            record.zone.clone_from(&known.zone);
        }
        record.state = std::mem::replace(&mut known.state, NodeState::Leaving);
        registry.nodes.insert(node, record);
        let mut groups = registry.placement.groups.clone();
        for group in groups.values_mut() {
            if group.voters.remove(&lost) {
                group.voters.insert(node);
            }
            if group.leader == Some(lost) {
                group.leader = Some(node);
            }
        }
        registry.replace_placement(registry.placement.replication, groups);
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }

    pub(super) fn set_node_address(&mut self, node: u64, peer: &str) -> CatalogueOutcome {
        let known = self.registry.node(node).ok_or(CatalogueRejection::NodeUnknown)?;
        let record = NodeRecord {
            peer: peer.to_owned(),
            ..known.clone()
        };
        if !is_valid(node, &record) {
            return Err(CatalogueRejection::NodeInvalid);
        }
        let mut others = self.registry.nodes.iter().filter(|(other, _)| **other != node);
        if let Some((&node, _)) = others.find(|(_, other)| other.peer == peer) {
            return Err(CatalogueRejection::AddressTaken { node });
        }
        self.registry.nodes.insert(node, record);
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }

    pub(super) fn drain_node(&mut self, node: u64) -> CatalogueOutcome {
        match self.registry.state(node) {
            None => Err(CatalogueRejection::NodeUnknown),
            // A node that is being removed is drained first anyway.
            Some(NodeState::Draining | NodeState::Leaving) => Ok(CatalogueAcceptance::NodeUpdated { node }),
            Some(NodeState::Member) => self.withdraw_member(node, NodeState::Draining),
        }
    }

    pub(super) fn undrain_node(&mut self, node: u64) -> CatalogueOutcome {
        match self.registry.state(node) {
            Some(NodeState::Leaving) => Err(CatalogueRejection::NodeIsLeaving),
            _ => self.set_state(node, NodeState::Member),
        }
    }

    pub(super) fn remove_node(&mut self, node: u64) -> CatalogueOutcome {
        if self.registry.removed.contains(&node) {
            return Ok(CatalogueAcceptance::NodeUpdated { node });
        }
        match self.registry.state(node) {
            Some(NodeState::Member) => self.withdraw_member(node, NodeState::Leaving),
            _ => self.set_state(node, NodeState::Leaving),
        }
    }

    pub(super) fn finish_node_removal(&mut self, node: u64) -> CatalogueOutcome {
        if self.registry.removed.contains(&node) {
            return Ok(CatalogueAcceptance::NodeUpdated { node });
        }
        let state = self.registry.state(node);
        let state = state.ok_or(CatalogueRejection::NodeUnknown)?;
        if state != NodeState::Leaving || self.registry.placement.includes(node) {
            return Err(CatalogueRejection::NotDrained);
        }
        self.registry.finish_removal(node);
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }

    /// Changes the state of a member to one that may not vote, if enough core nodes remain for every group.
    fn withdraw_member(&mut self, node: u64, state: NodeState) -> CatalogueOutcome {
        let placement = &self.registry.placement;
        if placement.version == 0 {
            return Err(CatalogueRejection::NotPlaced);
        }
        let mut remaining = self.registry.candidates(SYSTEM_GROUP);
        remaining.remove(&node);
        if remaining.len() < usize::from(placement.replication) {
            let replication = placement.replication.into();
            return Err(CatalogueRejection::TooFewNodes { replication });
        }
        self.set_state(node, state)
    }

    fn set_state(&mut self, node: u64, state: NodeState) -> CatalogueOutcome {
        let known = self.registry.nodes.get_mut(&node);
        known.ok_or(CatalogueRejection::NodeUnknown)?.state = state;
        Ok(CatalogueAcceptance::NodeUpdated { node })
    }
}

fn is_valid(node: u64, record: &NodeRecord) -> bool {
    let has_host_and_port = record
        .peer
        .rsplit_once(':')
        .is_some_and(|(host, port)| !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0));
    node > 0 && has_host_and_port && record.peer.len() <= ADDRESS_BYTES_MAX && record.zone.len() <= ZONE_BYTES_MAX
}
