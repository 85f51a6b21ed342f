//! Crashes between two steps of an order.
//!
//! ```text
//!    plan (from the seed):  order ─► step, time, whose leader, how
//!    leader's proposer ──proposed──► log, quorum ──► leader's state machine ──applied──► answers
//!                           │ after a few ms                 │ at once
//!                           └── killed: "appended"           └── killed: "applied"
//! ```
//!
//! Random kills rarely hit the interval between two entries that are a millisecond apart. Here the plan names
//! the interval, a [`raft_node::entry_observer::EntryObserver`] in each node recognizes it, and the node is killed
//! synchronously: its tasks do not run again, so it sends nothing further.
//!
//! *appended*: after the leader has proposed the entry and before it has applied it. How far the entry was
//! replicated by then depends on the delay. *applied*: after the leader has applied the entry and before anyone
//! was answered; a quorum has the entry.
//!
//! The victim is the leader of the step's own shard, or of the other one. Every order of such a run spans two or three
//! shards.

pub mod cross_shard_buyers;
pub(crate) mod due;
pub mod message_log;
pub mod messages;
pub mod planned_crash;
pub mod step;
