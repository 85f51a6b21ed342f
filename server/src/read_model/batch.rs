//! Consecutive facts of a group that are written together.
//!
//! Inserts into the database are slow. A batch has one line per key, and is written in the order of its keys, so that
//! each page is loaded once.

use std::collections::BTreeMap;

use catalogue::feed::FeedLine;
use ledger::{OrderId, ShardId};

use super::holds::{self, Holds};
use super::{histories, lists};

/// Lines per write. Between writes the writer checks whether it may go on.
const STEP_LINES: usize = 64;

/// Keys and values.
pub type Lines = BTreeMap<Vec<u8>, Vec<u8>>;

/// Lines that the database writes all or none of.
pub fn atomic(lines: Lines) -> sled::Batch {
    let mut batch = sled::Batch::default();
    for (key, value) in lines {
        batch.insert(key, value);
    }
    batch
}

pub struct Batch {
    /// Number of the last fact that was added.
    pub added: u64,
    /// Number of the last fact that belongs to it.
    pub last: u64,
    pub lines: Lines,
    /// Applied after the lines are written, so that an order that is sold never misses from its list.
    pub holds: holds::Changes,
    /// See [`holds::are_stored`].
    pub stores_holds: bool,
}

impl Batch {
    /// An empty batch for the facts after number `after`.
    pub fn new(after: u64, last: u64, stores_holds: bool) -> Self {
        Self {
            added: after,
            last,
            lines: Lines::new(),
            holds: holds::Changes::new(),
            stores_holds,
        }
    }

    pub fn add(&mut self, group: ShardId, line: &FeedLine, holds: &Holds, is_renewable: impl Fn(OrderId) -> bool) {
        lists::put(self, holds, group, line, is_renewable);
        histories::put(&mut self.lines, group, line);
        self.added = line.number;
    }

    /// Removes the lines of the next write.
    pub fn take_step(&mut self) -> Lines {
        let lines = std::iter::from_fn(|| self.lines.pop_first());
        lines.take(STEP_LINES).collect()
    }
}
