//! Placement and membership: which shard owns a section, which shard decides a buyer's orders, and which nodes vote in
//! which Raft group.
//!
//! This crate computes decisions and never carries them out. It has no I/O, no clock and no randomness. The `catalogue`
//! crate replicates the registry of nodes.

pub mod members;
pub mod plan;
pub mod route;
pub mod sharding;

/// The Raft group that replicates the catalogue. Groups from 1 on are the ledger's shards.
pub const SYSTEM_GROUP: u32 = 0;
