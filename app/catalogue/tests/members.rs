//! Goal: commands about nodes are rejected for the documented reasons, and a repeated command gets the same
//! answer. Method: commands and their expected outcomes in order, each also encoded and decoded.

use std::collections::BTreeSet;

use bytes::Bytes;
use catalogue::CatalogueAcceptance::{NodeUpdated, PlacementSet};
use catalogue::CatalogueCommand::{
    AddNode, DrainNode, FinishNodeRemoval, FixShards, RemoveNode, SetPlacement, UndrainNode,
};
use catalogue::codec::{decode_command, decode_outcome, encode_command, encode_outcome, restore, save};
use catalogue::version::OLDEST;
use catalogue::{Catalogue, CatalogueAcceptance, CatalogueCommand, CatalogueRejection};
use cluster::members::{GroupPlacement, NodeRecord, NodeRole, NodeState};

fn add(node: u64, peer: &str, zone: &str) -> CatalogueCommand {
    let record = NodeRecord {
        peer: peer.to_owned(),
        zone: zone.to_owned(),
        state: NodeState::Member,
        role: NodeRole::Core,
    };
    AddNode {
        node,
        record,
        shards: 2,
        supports: OLDEST,
    }
}

pub fn place(expected: u64, voters: &[u64]) -> CatalogueCommand {
    let placement = GroupPlacement {
        voters: voters.iter().copied().collect(),
        leader: voters.first().copied(),
    };
    SetPlacement {
        expected,
        replication: voters.len() as u8,
        groups: (0..=2).map(|group| (group, placement.clone())).collect(),
    }
}

/// A cluster with three members and three voters per group.
pub fn cluster() -> Catalogue {
    let mut catalogue = Catalogue::default();
    let commands = [
        FixShards { shards: 2 },
        add(1, "a:1", ""),
        add(2, "b:1", ""),
        add(3, "c:1", ""),
        place(0, &[1, 2, 3]),
    ];
    for command in commands {
        catalogue.apply(&command).expect("a valid command");
    }
    catalogue
}

#[test]
fn a_restored_cluster_drops_the_nodes_of_the_cluster_that_was_backed_up() {
    let mut catalogue = cluster();
    let set_origin = CatalogueCommand::SetOriginCluster { origin_cluster_id: 7 };
    for _ in 0..2 {
        // The second time: the cluster that was backed up had itself been restored.
        catalogue.apply(&add(9, "old:1", "")).expect("a valid command");
        let outcome = catalogue.apply(&set_origin);
        assert_eq!(outcome, Ok(CatalogueAcceptance::OriginClusterSet));
        assert_eq!(catalogue.registry().nodes().count(), 0);
        assert_eq!(catalogue.registry().placement().version, 0);
    }
    assert_eq!(catalogue.origin_cluster_id(), Some(7));
    let other = CatalogueCommand::SetOriginCluster { origin_cluster_id: 8 };
    assert_eq!(catalogue.apply(&other), Err(CatalogueRejection::OriginClusterIsFixed));
    assert_eq!(restore(&save(&catalogue)).expect("parts that it saved"), catalogue);
    for command in [set_origin, other] {
        let bytes = encode_command(&command);
        assert_eq!(decode_command(&bytes), Ok(command));
    }
    for outcome in [
        Ok(CatalogueAcceptance::OriginClusterSet),
        Err(CatalogueRejection::OriginClusterIsFixed),
    ] {
        assert_eq!(decode_outcome(&encode_outcome(&outcome)), Ok(outcome));
    }
}

#[test]
fn a_node_is_added_votes_is_removed_and_its_id_is_never_reused() {
    let mut catalogue = cluster();
    let steps = [
        (add(4, "d:1", "north"), Ok(NodeUpdated { node: 4 })),
        (add(4, "d:1", "north"), Ok(NodeUpdated { node: 4 })),
        (add(1, "a:1", "south"), Ok(NodeUpdated { node: 1 })),
        (add(1, "a:1", "west"), Err(CatalogueRejection::NodeIdTaken)),
        (place(1, &[2, 3, 4]), Ok(PlacementSet { version: 2 })),
        (place(1, &[2, 3, 4]), Ok(PlacementSet { version: 2 })),
        (
            place(1, &[1, 3, 4]),
            Err(CatalogueRejection::PlacementConflict { version: 2 }),
        ),
        (FinishNodeRemoval { node: 1 }, Err(CatalogueRejection::NotDrained)),
        (RemoveNode { node: 1 }, Ok(NodeUpdated { node: 1 })),
        (RemoveNode { node: 1 }, Ok(NodeUpdated { node: 1 })),
        (UndrainNode { node: 1 }, Err(CatalogueRejection::NodeIsLeaving)),
        (place(2, &[1, 2, 3]), Err(CatalogueRejection::PlacementInvalid)),
        (
            RemoveNode { node: 2 },
            Err(CatalogueRejection::TooFewNodes { replication: 3 }),
        ),
        (
            DrainNode { node: 2 },
            Err(CatalogueRejection::TooFewNodes { replication: 3 }),
        ),
        (add(5, "a:1", ""), Err(CatalogueRejection::AddressTaken { node: 1 })),
        (FinishNodeRemoval { node: 1 }, Ok(NodeUpdated { node: 1 })),
        (FinishNodeRemoval { node: 1 }, Ok(NodeUpdated { node: 1 })),
        (add(1, "a:1", ""), Err(CatalogueRejection::NodeWasRemoved)),
        (add(5, "a:1", ""), Ok(NodeUpdated { node: 5 })),
        (DrainNode { node: 3 }, Ok(NodeUpdated { node: 3 })),
        (UndrainNode { node: 3 }, Ok(NodeUpdated { node: 3 })),
    ];
    for (number, (command, outcome)) in steps.into_iter().enumerate() {
        let before = catalogue.clone();
        assert_eq!(catalogue.apply(&command), outcome, "{number}: {command:?}");
        assert!(
            outcome.is_ok() || catalogue == before,
            "{number}: a rejection changes nothing"
        );
        let bytes = encode_command(&command);
        assert_eq!(decode_command(&bytes), Ok(command), "{number}");
        assert_eq!(decode_outcome(&encode_outcome(&outcome)), Ok(outcome), "{number}");
        assert_eq!(restore(&save(&catalogue)).as_ref(), Ok(&catalogue), "{number}");
    }
}

#[test]
fn invalid_commands_are_rejected_with_the_reason() {
    let mut catalogue = cluster();
    let other_shards = AddNode {
        node: 4,
        record: NodeRecord {
            peer: "d:1".to_owned(),
            ..NodeRecord::default()
        },
        shards: 8,
        supports: OLDEST,
    };
    let long = "z".repeat(65);
    let cases = [
        (add(0, "d:1", ""), CatalogueRejection::NodeInvalid),
        (add(4, "d", ""), CatalogueRejection::NodeInvalid),
        (add(4, ":1", ""), CatalogueRejection::NodeInvalid),
        (add(4, "d:0", ""), CatalogueRejection::NodeInvalid),
        (add(4, "d:1", &long), CatalogueRejection::NodeInvalid),
        (other_shards, CatalogueRejection::ShardsAreFixed { shards: 2 }),
        (add(1, "d:1", ""), CatalogueRejection::NodeIdTaken),
        (add(4, "b:1", ""), CatalogueRejection::AddressTaken { node: 2 }),
        (DrainNode { node: 9 }, CatalogueRejection::NodeUnknown),
        (UndrainNode { node: 9 }, CatalogueRejection::NodeUnknown),
        (RemoveNode { node: 9 }, CatalogueRejection::NodeUnknown),
        (FinishNodeRemoval { node: 9 }, CatalogueRejection::NodeUnknown),
        (place(1, &[]), CatalogueRejection::PlacementInvalid),
        (place(1, &[1, 2, 9]), CatalogueRejection::PlacementInvalid),
        (place(0, &[1]), CatalogueRejection::PlacementConflict { version: 1 }),
    ];
    for (command, reason) in cases {
        assert_eq!(catalogue.apply(&command), Err(reason), "{command:?}");
    }
    assert_eq!(catalogue, cluster());
    let missing_group = SetPlacement {
        expected: 1,
        replication: 1,
        groups: vec![(0, GroupPlacement::default())],
    };
    assert_eq!(
        catalogue.apply(&missing_group),
        Err(CatalogueRejection::PlacementInvalid)
    );
    assert_eq!(
        Catalogue::default().apply(&add(1, "a:1", "")),
        Err(CatalogueRejection::NoShards)
    );
}

/// These bytes are in logs and snapshots, so the encoding must never change.
#[test]
fn the_encoding_of_nodes_is_stable_and_older_snapshots_are_restored() {
    let hex = |bytes: Bytes| -> String { bytes.iter().map(|b| format!("{b:02x}")).collect() };
    let golden = [
        (add(4, "d:1", "n"), "2a0e0a0a08041203643a311a016e1002"),
        (DrainNode { node: 4 }, "3004"),
        (UndrainNode { node: 4 }, "3804"),
        (RemoveNode { node: 4 }, "4004"),
        (FinishNodeRemoval { node: 4 }, "4804"),
    ];
    for (command, bytes) in golden {
        assert_eq!(hex(encode_command(&command)), bytes, "{command:?}");
    }
    let mut old = Catalogue::default();
    old.apply(&FixShards { shards: 2 }).expect("shards");
    let parts = save(&old);
    assert_eq!(
        parts.len(),
        1,
        "a catalogue without nodes is saved as by older releases"
    );
    let read = restore(&parts).expect("an older snapshot");
    assert!(read.registry().members().is_empty());
    let kinds: BTreeSet<String> = save(&cluster()).into_iter().map(hex).collect();
    assert!(
        kinds.contains("22070801120361 3a31".replace(' ', "").as_str()),
        "{kinds:?}"
    );
}

#[test]
fn an_id_is_claimed_once_and_takes_the_place_of_the_member_at_its_address() {
    let claim = |node, peer: &str| CatalogueCommand::ClaimNode {
        node,
        record: NodeRecord {
            peer: peer.to_owned(),
            ..NodeRecord::default()
        },
        shards: 2,
        supports: u16::MAX,
    };
    let move_to = |node, peer: &str| CatalogueCommand::SetNodeAddress {
        node,
        peer: peer.to_owned(),
    };
    let mut catalogue = cluster().at_version(catalogue::version::NODES_REPLACED);
    for (command, outcome) in [
        (claim(1, "a:1"), Err(CatalogueRejection::AddressTaken { node: 1 })),
        (claim(1, "x:1"), Err(CatalogueRejection::NodeIdTaken)),
        (claim(1_001, "a:1"), Ok(NodeUpdated { node: 1_001 })),
        (
            claim(1_001, "a:1"),
            Err(CatalogueRejection::AddressTaken { node: 1_001 }),
        ),
        (claim(2_001, "a:1"), Ok(NodeUpdated { node: 2_001 })),
        (FinishNodeRemoval { node: 1 }, Ok(NodeUpdated { node: 1 })),
        (claim(1, "a:1"), Err(CatalogueRejection::NodeWasRemoved)),
        (move_to(2, "c:1"), Err(CatalogueRejection::AddressTaken { node: 3 })),
        (move_to(2, "x"), Err(CatalogueRejection::NodeInvalid)),
        (move_to(2, "x:1"), Ok(NodeUpdated { node: 2 })),
        (claim(4, "b:1"), Ok(NodeUpdated { node: 4 })),
    ] {
        assert_eq!(catalogue.apply(&command), outcome, "{command:?}");
    }
    assert_eq!(catalogue.registry().members(), [2, 3, 4, 2_001].into());
    for group in catalogue.registry().placement().groups.values() {
        assert_eq!((&group.voters, group.leader), (&[2, 3, 2_001].into(), Some(2_001)));
    }
    assert_eq!(restore(&save(&catalogue)), Ok(catalogue));
}
