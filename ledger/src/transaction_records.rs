//! The records of transactions across shards (see [`crate::transactions`]).

use std::collections::BTreeSet;

use crate::command::Command;
use crate::ids::{ShardId, Timestamp};
use crate::outcome::Outcome;
use crate::step::{Answer, Grant, Step};

/// A command of this shard that waits for other shards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Pending {
    /// Number of the transaction, counted by this shard from 1.
    pub number: u64,
    pub command: Command,
    /// When the transaction is aborted if it is still undecided.
    pub deadline: Timestamp,
    pub steps: Vec<AskedStep>,
}

impl Pending {
    pub(crate) fn shards(&self) -> BTreeSet<ShardId> {
        self.steps.iter().map(|asked| asked.shard).collect()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AskedStep {
    pub shard: ShardId,
    pub step: Step,
    pub answer: Option<Answer>,
}

/// A step of a cross-shard transaction that this shard has prepared. It is kept until the coordinating shard commits or
/// aborts the transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Prepared {
    pub coordinator: ShardId,
    pub transaction: u64,
    /// Index of the step in its transaction.
    pub index: u32,
    pub step: Step,
    pub grant: Grant,
}

/// A finished transaction that this shard has coordinated. The record is kept for a while, so that the server that
/// submitted the command can read the outcome.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Decided {
    pub number: u64,
    pub at: Timestamp,
    pub outcome: Outcome,
    /// The shards that were asked to prepare their part of this cross-shard transaction.
    pub shards: BTreeSet<ShardId>,
}
