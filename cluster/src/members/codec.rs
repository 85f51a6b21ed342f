//! Protobuf declarations of nodes and placements: see [`proto::wire`].

use proto::{messages, numbers};

use super::{GroupPlacement, NodeRecord, NodeState};

numbers! {
    NodeState { Member = 0, Draining = 1, Leaving = 2 }
}

// The messages also have the id of the node and the number of the group.
messages! {
    NodeRecord = NodeRecord { peer, zone, state }
    GroupPlacement = DesiredPlacement { voters, leader }
}
