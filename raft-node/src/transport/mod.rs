//! The connections between nodes: one long-lived stream of frames per ordered pair of nodes, which carries
//! the messages of all groups, and a separate stream for each snapshot.
//!
//! ```text
//!  Network (openraft) ─┐                              ┌─► Raft of the group
//!  Client (forwarding) ┼─► Link ══ frames ══► service ┼─► ProposalQueue of the group
//!  membership          ┘    ▲══════ answers ═════╝    └─► membership
//! ```
//!
//! Payloads are encoded here and not by the generated service, because the simulator passes messages on
//! without encoding them and would never find a mistake there. The service is [`crate::peer_service`]. A
//! frame names its cluster, its group, both nodes and the run of the requesting process; one that is not
//! meant for the receiver is refused. Every call has a deadline, because a network may be silent for longer
//! than any caller waits.

pub(crate) mod append_pacing;
pub(crate) mod frame_queue;
pub(crate) mod link;
pub(crate) mod network;
pub(crate) mod origins;
pub(crate) mod responder;
pub(crate) mod snapshot;
pub(crate) mod sockets;
pub mod traffic;
pub(crate) mod wire;

/// The generated messages and service.
#[allow(missing_docs, clippy::all)]
pub(crate) mod peer {
    tonic::include_proto!("usher.peer.v1");
}
