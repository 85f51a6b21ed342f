//! Detection of roster entries that were lost in a rollback: a restore of the cluster, or a repair of the shard (ADR
//! 0030).
//!
//! A rollback loses the newest roster entries, and later joins reuse their indexes. To tell old and new entries apart,
//! each rollback has an id, its *mark*. The queue token of every later entry contains that mark. A read-only copy of
//! the waiting room can thus recognize the token of a lost entry, although it has no roster.

use probes::planted;

use super::claims::Entry;
use super::waiting_room::WaitingRoom;

/// The record of one restore or repair of a waiting room: its id, and how many roster entries have survived it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rollback {
    /// Identifies the rollback; never 0. Two restores of one backup have different marks.
    pub mark: u16,
    /// The number of entries that the waiting room's roster still had after the restore or repair.
    pub entries: u64,
    /// Number of late verifications that have survived the rollback. A verification is late if the buyer verified their
    /// email address only after the waiting room had skipped their position; see [`Entry::late`].
    pub late: u64,
}

impl WaitingRoom {
    /// Records that a restore or repair has happened, and how many roster entries have survived it. Queue tokens of the
    /// lost entries can then be recognized. `mark` identifies the restore or repair.
    pub(crate) fn roll_back(&mut self, mark: u16) {
        self.rollbacks.push(Rollback {
            mark,
            entries: self.roster.len(),
            late: self.admission.calls.late,
        });
    }

    /// Whether a restore or repair has lost this roster entry, which a join had returned earlier. A replica that has
    /// not yet applied the latest rollback cannot detect its losses.
    pub fn has_lost(&self, entry: Entry) -> bool {
        self.entry(entry.index, entry.late) != entry && !planted!(LostEntryAdmits)
    }

    /// Builds the [`Entry`] that a queue token contains for the buyer at the roster position `index`. `late` is set if
    /// the buyer has verified their email address after admission had skipped them.
    ///
    /// The entry's `mark` identifies the last restore or repair before the buyer joined. If `late` is set, it
    /// identifies the last one before the verification.
    pub(super) fn entry(&self, index: u64, late: Option<u32>) -> Entry {
        let is_earlier = |it: &&Rollback| it.entries <= index || late.is_some_and(|late| it.late <= u64::from(late));
        let rollback = self.rollbacks.iter().rfind(is_earlier);
        let mark = rollback.map_or(0, |it| it.mark);
        Entry { index, late, mark }
    }
}
