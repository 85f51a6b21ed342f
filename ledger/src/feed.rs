//! The change feed: gapless numbering of a ledger's [`Change`]s, and their buffer for a consumer (P12).
//!
//! How many changes were ever recorded is replicated state: equal on all replicas, and kept by snapshots. The
//! changes themselves are not state. They are buffered only after a call of
//! [`Ledger::keep_changes`](crate::Ledger::keep_changes).
//!
//! `seats/` collects its changes in a list of its own while it works. The methods here take that list over
//! first, so that all changes stay in the order in which they happened.

use crate::change::Change;

#[derive(Clone, Debug, Default)]
pub(crate) struct Feed {
    /// Number of the last change ever recorded.
    recorded: u64,
    /// The latest changes that were not taken yet; empty unless `buffering`.
    buffer: Vec<Change>,
    buffering: bool,
}

/// A saved position in the change feed. [`Feed::roll_back`] discards all changes that were recorded after it. It is
/// unrelated to the checkpoints at which replicas hash their state.
#[derive(Clone, Copy)]
pub(crate) struct Checkpoint {
    recorded: u64,
    buffered: usize,
}

impl Feed {
    /// The feed of a ledger restored from a snapshot.
    pub(crate) fn restored(recorded: u64) -> Self {
        Self {
            recorded,
            ..Self::default()
        }
    }

    pub(crate) fn recorded(&self) -> u64 {
        self.recorded
    }

    pub(crate) fn set_buffering(&mut self, buffering: bool) {
        self.buffering = buffering;
        if !buffering {
            self.buffer = Vec::new();
        }
    }

    pub(crate) fn drain(&mut self) -> std::vec::Drain<'_, Change> {
        self.buffer.drain(..)
    }

    /// Appends the changes in `seat_changes` to the feed, followed by `change`, and empties `seat_changes`.
    pub(crate) fn record(&mut self, seat_changes: &mut Vec<Change>, change: Change) {
        seat_changes.push(change);
        self.record_all(seat_changes);
    }

    /// Records the pending `seat_changes` and empties the list.
    #[inline]
    pub(crate) fn record_all(&mut self, seat_changes: &mut Vec<Change>) {
        self.recorded += seat_changes.len() as u64;
        if self.buffering {
            self.buffer.append(seat_changes);
        } else {
            seat_changes.clear();
        }
    }

    #[inline]
    pub(crate) fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            recorded: self.recorded,
            buffered: self.buffer.len(),
        }
    }

    /// Discards the changes that were recorded in the feed after the saved feed position `checkpoint`. Also empties
    /// `seat_changes`, the list of changes that were not recorded yet.
    pub(crate) fn roll_back(&mut self, checkpoint: Checkpoint, seat_changes: &mut Vec<Change>) {
        seat_changes.clear();
        self.recorded = checkpoint.recorded;
        self.buffer.truncate(checkpoint.buffered);
    }
}
