//! Decides when the next append to a peer is sent.
//!
//! *Voters: the commit index travels with the next entries.* When a leader commits an entry, openraft sends
//! the new commit index to the followers at once, in an append of its own. Under load the next entries follow
//! within the same millisecond and carry the same index. So after an append the next one waits until the log
//! has grown, or for [`VOTER_DELAY_MAX`]. Followers apply entries later by at most that time; no caller's
//! answer depends on it.
//!
//! *Learners: entries are sent together.* No commit waits for a learner, and each append costs it a sync, a
//! frame each way and a dozen wake-ups. So a learner receives the entries of [`LEARNER_INTERVAL`] in one
//! append. The appends of all groups are sent at the same moments, and so share frames and syncs. A learner
//! that is behind by a full append receives entries without delay until it has caught up.

use std::collections::BTreeSet;
use std::pin::Pin;
use std::time::Duration;

use tokio::time::{Instant, Sleep, sleep_until};

use crate::cadence::next_round;
use crate::watch;

/// Longest delay of a new commit index. Far below the staleness that a follower states for its reads, far
/// above the time between two entries of a busy leader.
const VOTER_DELAY_MAX: Duration = Duration::from_millis(5);
/// Time between two appends to a learner that has caught up.
const LEARNER_INTERVAL: Duration = Duration::from_millis(20);

/// Paces the appends of one replication session.
pub(super) struct AppendPacer {
    target: u64,
    /// Index of the last entry in the leader's log.
    appended: watch::Receiver<u64>,
    /// Voters of the group; empty while they are unknown.
    voters: watch::Receiver<BTreeSet<u64>>,
    /// Entries of a full append.
    entries_max: u64,
    /// Appends to learners are sent every [`LEARNER_INTERVAL`] from here on.
    epoch: Instant,
    next: Option<NextAppend>,
}

/// Sent when the log has grown past `sent_when_past`, or at the `deadline`.
struct NextAppend {
    sent_when_past: u64,
    deadline: Pin<Box<Sleep>>,
}

impl AppendPacer {
    /// Sessions with the same `epoch` send to learners at the same moments.
    pub(super) fn new(
        target: u64,
        appended: watch::Receiver<u64>,
        voters: watch::Receiver<BTreeSet<u64>>,
        entries_max: u64,
        epoch: Instant,
    ) -> Self {
        Self {
            target,
            appended,
            voters,
            entries_max,
            epoch,
            next: None,
        }
    }

    /// Records that an append with entries up to `last` was sent.
    pub(super) fn sent(&mut self, last: u64) {
        let now = Instant::now();
        let (more, deadline) = if self.target_votes() {
            (0, now + VOTER_DELAY_MAX)
        } else {
            (self.entries_max - 1, next_round(self.epoch, LEARNER_INTERVAL, now))
        };
        self.next = Some(NextAppend {
            sent_when_past: last + more,
            deadline: Box::pin(sleep_until(deadline)),
        });
    }

    /// Returns when the next append may be sent. Cancel-safe.
    pub(super) async fn ready(&mut self) {
        let Some(next) = &mut self.next else {
            return;
        };
        let past = next.sent_when_past;
        let grown = self.appended.until(|last| *last > past);
        tokio::select! {
            biased;
            // Also when the log was closed: then openraft ends the session.
            _ = grown => {}
            () = &mut next.deadline => {}
        }
        self.next = None;
    }

    fn target_votes(&self) -> bool {
        let voters = self.voters.borrow();
        voters.is_empty() || voters.contains(&self.target)
    }
}

#[cfg(test)]
mod tests {
    use std::future::Future;
    use std::task::{Context, Poll, Waker};

    use super::*;

    fn is_ready(pacer: &mut AppendPacer) -> bool {
        let mut ready = std::pin::pin!(pacer.ready());
        let polled = ready.as_mut().poll(&mut Context::from_waker(Waker::noop()));
        polled == Poll::Ready(())
    }

    #[tokio::test]
    async fn a_commit_index_waits_for_entries_but_not_for_long() {
        let (log, appended) = watch::channel(7);
        let (_voters, voters) = watch::channel(BTreeSet::from([2]));
        let mut pacer = AppendPacer::new(2, appended, voters, 64, Instant::now());
        assert!(is_ready(&mut pacer), "a session's first append never waits");
        pacer.sent(7);
        assert!(!is_ready(&mut pacer));
        log.publish(8);
        assert!(is_ready(&mut pacer), "the log has grown");
        assert!(is_ready(&mut pacer), "nothing was sent since");
        pacer.sent(8);
        assert!(!is_ready(&mut pacer));
        tokio::time::sleep(VOTER_DELAY_MAX * 2).await;
        assert!(is_ready(&mut pacer), "without entries, after the delay");
        pacer.sent(6);
        assert!(is_ready(&mut pacer), "the rest of a split append follows at once");
    }

    #[tokio::test]
    async fn a_learner_receives_entries_together_unless_it_is_behind_and_a_voter_at_once() {
        let (log, appended) = watch::channel(7);
        let (known, voters) = watch::channel(BTreeSet::from([1, 3]));
        let mut pacer = AppendPacer::new(2, appended, voters, 64, Instant::now());
        pacer.sent(7);
        log.publish(70);
        assert!(!is_ready(&mut pacer), "63 entries are no full append");
        tokio::time::sleep(LEARNER_INTERVAL * 2).await;
        assert!(is_ready(&mut pacer), "they are sent after the interval");
        pacer.sent(70);
        log.publish(134);
        assert!(is_ready(&mut pacer), "a full append does not wait");

        known.publish(BTreeSet::from([1, 2, 3]));
        pacer.sent(134);
        log.publish(135);
        assert!(is_ready(&mut pacer), "the target has become a voter");
    }
}
