//! Protobuf declarations of nodes and placements: see [`proto::wire`].

use proto::{messages, numbers};

use super::{GroupPlacement, NodeRecord, NodeRole, NodeState};

numbers! {
    NodeState { Member = 0, Draining = 1, Leaving = 2 }
    NodeRole { Core = 0, Shard = 1 }
}

// The messages also have the id of the node and the number of the group.
messages! {
    NodeRecord = NodeRecord { peer, zone, state, role }
    GroupPlacement = DesiredPlacement { voters, leader }
}
