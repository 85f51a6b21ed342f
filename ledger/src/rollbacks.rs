//! A shard's record of its rollbacks, which are restores of the cluster and repairs of the shard. A rollback loses log
//! entries whose results may already be known outside the shard, such as issued ticket codes and published changes of
//! the feed.

use crate::ids::{ShardId, Timestamp};
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::shard_generation;
use crate::state::Ledger;
use crate::table::fingerprint_of;
use crate::version;

/// Number of series (ranges of ticket code revisions) by which a shard advances when it is restored from a backup.
///
/// No ticket code may be issued twice, so the shard must skip every series that it may have used since the backup.
/// These are the backup's own series and, if the shard was repaired after the backup, the next series.
const SERIES_PER_RESTORE: u64 = 2;

impl Ledger {
    /// Handles [`Command::RecordRollback`](crate::Command::RecordRollback): prepares a ledger from a backup for a new
    /// cluster.
    pub(crate) fn record_rollback(&mut self, mark: u32, now: Timestamp) -> Outcome {
        if self.version < version::ROLLBACKS {
            return Err(Rejection::VersionOld);
        }
        self.begin_code_series();
        self.begin_mark(mark);
        // A shard that awaits its repair does this when it opens.
        if self.closed_since.is_none() {
            self.abandon_failed_refunds(now);
        }
        Ok(Acceptance::Acknowledged)
    }

    /// Chooses the number that identifies a new restore or repair (its mark), and records that number in the waiting
    /// rooms. `seed` makes the marks differ when two restores or repairs start from the same state.
    pub(crate) fn begin_mark(&mut self, seed: u32) {
        if self.version < version::ROLLBACKS {
            return;
        }
        let previous = self.rollbacks.mark;
        // Adding 1 to 65,534 to the previous mark, modulo 65,535, gives one that is neither the same nor 0.
        let marks = u64::from(u16::MAX);
        let step = fingerprint_of(&(previous, seed)) % (marks - 1);
        self.rollbacks.mark = ((u64::from(previous) + step) % marks + 1) as u16;
        self.roll_back_waiting_rooms(self.rollbacks.mark);
    }

    /// The number that identifies the shard's latest restore or repair; `None` if there was none.
    pub(crate) fn rollback_mark(&self) -> Option<u16> {
        Some(self.rollbacks.mark).filter(|mark| *mark != 0)
    }

    /// Whether a restore or repair may have lost records of people who joined a waiting room in the shard `room_shard`.
    /// A buyer whose record was lost can join again, and may then have two queue passes with different indexes.
    pub(crate) fn may_have_lost_passes(&self, room_shard: ShardId) -> bool {
        // Messages are numbered by the sum of both shards' generations.
        let is_repaired = shard_generation::of(self.inboxes.last(room_shard)) > 0;
        self.version >= version::ROLLBACKS && (is_repaired || self.rollback_mark().is_some())
    }

    /// Moves a ledger that was restored from a backup to an unused range of ticket code revisions. The restore loses
    /// the ticket transfers made after the backup, but their recipients still have the codes. Without a new range, a
    /// later transfer could issue one of those codes again.
    pub fn begin_code_series(&mut self) {
        if self.version >= version::ROLLBACKS {
            let skipped = &mut self.rollbacks.skipped_series;
            *skipped = skipped.saturating_add(SERIES_PER_RESTORE);
        }
    }

    /// The number of the range (series) of revisions in which tickets now get new codes. It forms the high bits of a
    /// revision, and each restore or repair raises it.
    pub fn code_series(&self) -> u8 {
        let skipped = self.rollbacks.skipped_series;
        let series = skipped.saturating_add(self.generation().into());
        series.min(shard_generation::MAX.into()) as u8
    }

    /// Records the number of the feed's last change when a repair of the shard begins. The repair starts from a copy
    /// that may lack the newest changes. The recorded number is used later to recognize those lost changes.
    pub(crate) fn record_last_fact(&mut self) {
        if self.version >= version::ROLLBACKS {
            let last = self.feed_sequence();
            self.rollbacks.last_facts.push(last);
        }
    }

    /// Whether the feed's change with this number was lost in a repair. A repair continues from a copy of the shard
    /// that may lag, so a replica that was ahead of that copy can still report lost changes.
    pub fn has_lost_fact(&self, number: u64) -> bool {
        let mut last_facts = self.rollbacks.last_facts.iter();
        last_facts.any(|last| shard_generation::of(*last) == shard_generation::of(number) && *last < number)
    }
}
