//! Encoding of the placement, in commands and in snapshots.

use cluster::members::{GroupPlacement, NewShards, Placement};
use proto::wire::Wire;
use proto::{DecodeError, v1};

type Groups = Vec<(u32, GroupPlacement)>;

/// A command's new placement, and the version that it replaces.
pub(super) fn encode_change(expected: u64, replication: u8, groups: &[(u32, GroupPlacement)]) -> v1::Placement {
    let groups = groups.iter().map(|(group, desired)| (group, desired));
    v1::Placement {
        version: expected,
        replication: replication.encode(),
        groups: groups.map(with_number).collect(),
        ..v1::Placement::default()
    }
}

/// Returns the groups in the order in which they were encoded.
pub(super) fn decode_change(wire: v1::Placement) -> Result<(u64, u8, Groups), DecodeError> {
    let replication = Wire::decode(wire.replication, "Placement.replication")?;
    let groups = wire.groups.into_iter();
    let groups = groups.map(|wire| Ok((wire.group, Wire::decode(wire, "Placement.groups")?)));
    let groups = groups.collect::<Result<_, DecodeError>>()?;
    Ok((wire.version, replication, groups))
}

pub(super) fn encode_placement(placement: &Placement) -> v1::Placement {
    let Placement {
        version,
        replication,
        groups,
        new_shards,
        retiring,
    } = placement;
    let founder = |(node, peer): (&u64, &String)| v1::NodeRecord {
        node: *node,
        peer: peer.clone(),
        ..v1::NodeRecord::default()
    };
    let retiring = retiring.iter().map(|&(group, node)| v1::RetiringReplica {
        group,
        node,
        version: 0,
    });
    v1::Placement {
        version: *version,
        replication: replication.encode(),
        groups: groups.iter().map(with_number).collect(),
        new_shards: new_shards.as_ref().map(|new| v1::NewShards {
            first: new.first,
            founders: new.founders.iter().map(founder).collect(),
        }),
        retiring: retiring.collect(),
    }
}

pub(super) fn decode_placement(mut wire: v1::Placement) -> Result<Placement, DecodeError> {
    let new_shards = wire.new_shards.take().map(|new| {
        let founders = new.founders.into_iter();
        NewShards {
            first: new.first,
            founders: founders.map(|node| (node.node, node.peer)).collect(),
        }
    });
    let retiring = wire.retiring.iter().map(|it| (it.group, it.node)).collect();
    let (version, replication, groups) = decode_change(wire)?;
    Ok(Placement {
        version,
        replication,
        groups: groups.into_iter().collect(),
        new_shards,
        retiring,
    })
}

fn with_number((group, placement): (&u32, &GroupPlacement)) -> v1::DesiredPlacement {
    v1::DesiredPlacement {
        group: *group,
        ..placement.encode()
    }
}
