//! Commands that change several shards, all or none: two-phase commit through the outboxes (ADR 0105).
//!
//! ```text
//! coordinator                                    other shards
//! runs the command; it asks for steps ─Prepare─► check each step, and lock or hold what it needs
//! runs it again with the answers     ◄─Prepared─
//! that run decides                   ──Finish──► carry the steps out, or undo their preparation
//! ```
//!
//! A handler makes its own checks, calls `Ledger::ask` for what other shards own, calls `Ledger::commit_steps`, and
//! then changes this shard. Without such steps both calls do nothing, so one handler serves every placement. The
//! coordinator locks nothing: its last run checks everything again.
//!
//! Nothing waits for a lock, so there are no deadlocks. A conflict is the rejection `Busy`, after which the proposer
//! tries again.

mod coordinator;
mod locks;
mod participant;
mod state;

pub(crate) use state::{Lock, Transactions};

pub use crate::transaction_records::{AskedStep, Decided, Pending, Prepared};
