//! Examples of commands and state about shard nodes and added shards.

use bytes::Bytes;
use catalogue::codec::{restore, save};
use catalogue::{Catalogue, CatalogueCommand, version};
use cluster::members::{GroupPlacement, NodeRecord, NodeRole};

fn add_node(node: u64, role: NodeRole) -> CatalogueCommand {
    CatalogueCommand::AddNode {
        node,
        record: NodeRecord {
            peer: format!("node{node}:1"),
            role,
            ..NodeRecord::default()
        },
        shards: 1,
        supports: version::ROLES,
    }
}

/// Each group with one voter.
fn groups(voters: &[u64]) -> Vec<(u32, GroupPlacement)> {
    let group = |node: &u64| GroupPlacement {
        voters: [*node].into(),
        leader: None,
    };
    (0..).zip(voters.iter().map(group)).collect()
}

/// After the first four, shard 2 is being added, and node 602 has left shard 1.
pub fn commands() -> [CatalogueCommand; 6] {
    [
        add_node(601, NodeRole::Core),
        add_node(602, NodeRole::Shard),
        CatalogueCommand::SetPlacement {
            expected: 0,
            replication: 1,
            groups: groups(&[601, 602]),
        },
        CatalogueCommand::AddShards {
            expected: 1,
            replication: 1,
            groups: groups(&[601, 601, 602]),
        },
        CatalogueCommand::ReleaseReplica {
            expected: 2,
            group: 1,
            node: 602,
        },
        CatalogueCommand::FinishNewShards { shards: 2 },
    ]
}

pub fn replacements() -> [CatalogueCommand; 2] {
    let (node, peer) = (1_601, "node601:1".to_owned());
    [
        CatalogueCommand::ClaimNode {
            node,
            record: NodeRecord {
                peer: peer.clone(),
                ..NodeRecord::default()
            },
            shards: 2,
            supports: version::NODES_REPLACED,
        },
        CatalogueCommand::SetNodeAddress { node, peer },
    ]
}

pub fn parts() -> Vec<Bytes> {
    let mut catalogue = Catalogue::default().at_version(version::ROLES);
    let fix = CatalogueCommand::FixShards { shards: 1 };
    for command in std::iter::once(&fix).chain(&commands()[..4]) {
        catalogue.apply(command).expect("it is valid");
    }
    let placement = catalogue.registry().placement();
    assert!(placement.new_shards.is_some() && !placement.retiring.is_empty());
    let parts = save(&catalogue);
    assert_eq!(restore(&parts), Ok(catalogue));
    parts
}
