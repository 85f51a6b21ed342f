//! Replicates deterministic state machines ([`Machine`]): consensus, storage and transport. Commands are
//! bytes to this crate; it contains no rules of ticketing.
//!
//! ```text
//!  Client::propose ─► ProposalQueue ─► Proposer ═══ openraft log ═══► Applier ─► Machine::apply
//!        ▲                             adds time and    │             a pure function
//!        │                             randomness       ▼
//!   other nodes ◄── transport (one stream per peer)  write-ahead log (one fsync for many groups) ─► Disk
//! ```
//!
//! The wall clock, randomness and files are only reached through [`platform`]. All openraft types stay inside
//! this crate.

mod admission;
pub mod applier;
pub mod backup;
mod batch_window;
pub mod blobs;
mod cadence;
mod check;
mod check_state;
pub mod client;
pub mod config;
mod context;
pub mod entry_observer;
mod entry_pipeline;
pub mod error;
mod failover;
pub mod feed;
mod freshness;
pub mod front;
mod front_requests;
pub mod generation;
mod group;
mod group_host;
mod groups;
mod halt;
mod halt_survey;
pub mod health;
mod health_exchange;
mod initialize;
pub mod leader;
mod leadership_transfer;
pub mod link_faults;
mod log_limit;
pub mod machine;
mod majority;
mod membership;
mod new_generation;
pub mod node;
pub mod node_id;
mod open_groups;
mod origin;
mod pace;
mod peer_dialer;
mod peer_service;
pub mod platform;
mod proposal_queue;
mod proposer;
mod remote_groups;
mod replacement;
pub mod replay;
mod replica_requests;
pub mod runtime;
pub mod scrub;
mod skip_marker;
mod snapshot_file;
mod snapshot_transfers;
mod stamper;
pub mod status;
pub mod storage;
mod tasks;
mod traced_request;
pub mod transport;
pub mod types;
pub mod watch;
mod watchdog;

pub use admission::Entrance;
pub use applier::Applied;
pub use check::{CheckReport, Finding, ReplicaReport};
pub use client::Client;
pub use config::NodeConfig;
pub use error::{AdminError, Failure, InitializeError, OpenError, ProposeError, ReadError, StartError};
pub use group::Leader;
pub use halt::{Halt, Quarantine};
pub use health::Health;
pub use leader::{LeaderTask, Leadership};
pub use machine::{Entry, Machine, RestoreError, Stamp, UnsupportedEntry};
pub use majority::LostMajority;
pub use membership::{BootstrapError, GroupDescription, ReplicaState, Skip, VoterChange};
pub use new_generation::Founding;
pub use node::Node;
pub use proposal_queue::Committed;
pub use remote_groups::Directory;
pub use replacement::Succession;
pub use status::{GroupStatus, Role};
