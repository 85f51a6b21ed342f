//! Bounds the staleness of reads from a local replica.
//!
//! ```text
//!   replica   request ──────────────────╮            ╭── has applied `index`
//!   leader      ┄┄ last quorum answer ──┴── answer ──╯
//!                  ╰── confirmed_ago ───╯   with `index`
//! ```
//!
//! A message from a leader alone proves nothing: it may have been in transit for a minute, from a leader that
//! was replaced long ago. So each replica asks its leader for the commit index, once per heartbeat interval.
//! The leader adds how long ago it sent the message that a quorum last answered (`confirmed_ago`). Up to that
//! moment no other leader can have committed entries. So a replica that has applied the index shows
//! everything that was committed up to the time of its request minus `confirmed_ago`. Both are durations on
//! one clock each; the clocks of the two nodes are never compared.
//!
//! A replica that is not read asks rarely, because most groups are idle most of the time.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use prost::Message;

use crate::client::Client;
use crate::group::Group;
use crate::transport::peer;
use crate::transport::wire::{self, DecodeError, Kind};

/// The clocks of two nodes may drift apart by one part in this many.
const DRIFT_DIVISOR: u64 = 1_000;
/// Number of heartbeat intervals for which a replica asks in each one after it was read.
const INTERVALS_AFTER_READ: u32 = 16;
/// A replica that is not read asks once in this many intervals.
const IDLE_INTERVALS: u32 = 8;

/// The time up to which a replica shows everything that was committed.
#[derive(Default)]
pub(crate) struct Freshness {
    /// In ms of the monotonic clock; 0 when it is unknown.
    as_of_ms: AtomicU64,
    /// Whether the replica was read since the last request to the leader.
    read: AtomicBool,
    /// The last commit index that a leader has reported.
    awaited: AtomicU64,
}

impl Freshness {
    /// Records that the replica shows everything that was committed up to `as_of`.
    pub(crate) fn confirm(&self, as_of: Duration) {
        let as_of_ms = as_of.as_millis() as u64;
        self.as_of_ms.fetch_max(as_of_ms, Ordering::Relaxed);
    }

    pub(crate) fn is_known(&self) -> bool {
        self.as_of_ms.load(Ordering::Relaxed) > 0
    }

    pub(crate) fn awaited(&self) -> u64 {
        self.awaited.load(Ordering::Relaxed)
    }

    pub(crate) fn note_read(&self) {
        self.read.store(true, Ordering::Relaxed);
    }

    /// Upper bound of the staleness, in ms; `u64::MAX` while it is unknown, as after a start.
    pub(crate) fn staleness_ms(&self, now: Duration) -> u64 {
        match self.as_of_ms.load(Ordering::Relaxed) {
            0 => u64::MAX,
            as_of_ms => {
                let age_ms = (now.as_millis() as u64).saturating_sub(as_of_ms);
                age_ms + age_ms / DRIFT_DIVISOR + 1
            }
        }
    }
}

/// A leader's commit index, with the time of its last confirmation by a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ConfirmedCommit {
    pub(crate) index: u64,
    /// Time since the leader sent the message that a quorum last answered.
    pub(crate) confirmed_ago: Duration,
}

impl ConfirmedCommit {
    pub(crate) fn encode(self) -> Bytes {
        wire::encode(&peer::FreshnessReply {
            index: self.index,
            // Rounded up, because it is an upper bound.
            doubt_ms: self.confirmed_ago.as_millis() as u64 + 1,
        })
    }

    fn decode(bytes: Bytes) -> Result<Self, DecodeError> {
        let reply = peer::FreshnessReply::decode(bytes)?;
        Ok(Self {
            index: reply.index,
            confirmed_ago: Duration::from_millis(reply.doubt_ms),
        })
    }
}

/// Keeps the freshness of a replica up to date, until the task is dropped.
pub(crate) async fn run(client: Client, group: Arc<Group>) {
    let interval = Duration::from_millis(client.context.config.heartbeat_ms);
    let mut schedule = Schedule::default();
    loop {
        if !schedule.is_due(group.freshness.read.swap(false, Ordering::Relaxed)) {
            client.wait_for_round(interval).await;
            continue;
        }
        let asked = client.now();
        // The bound counts from the request, so it holds however long the replica needs to apply the index.
        if let Some(commit) = ask_leader(&client, &group).await {
            let freshness = &group.freshness;
            freshness.awaited.store(commit.index, Ordering::Relaxed);
            if group.wait_applied(commit.index).await {
                freshness.confirm(asked.saturating_sub(commit.confirmed_ago));
            }
        }
        client.wait_for_round(interval).await;
    }
}

/// Decides in which heartbeat intervals a replica asks its leader.
#[derive(Default)]
struct Schedule {
    interval: u32,
    /// Intervals left in which it asks because it was read.
    busy: u32,
}

impl Schedule {
    fn is_due(&mut self, read: bool) -> bool {
        self.interval = self.interval.wrapping_add(1);
        self.busy = if read {
            INTERVALS_AFTER_READ
        } else {
            self.busy.saturating_sub(1)
        };
        self.busy > 0 || self.interval.is_multiple_of(IDLE_INTERVALS)
    }
}

async fn ask_leader(client: &Client, group: &Group) -> Option<ConfirmedCommit> {
    let config = &client.context.config;
    let leader = group.leader.borrow().node?;
    if leader == config.node_id {
        return group.confirmed_commit().ok();
    }
    let timeout = Duration::from_millis(config.election_min_ms);
    let link = client.link(group, leader)?;
    let answer = link.call(group.id, Kind::Freshness, Bytes::new(), timeout);
    ConfirmedCommit::decode(answer.await.ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(ms: u64) -> Duration {
        Duration::from_millis(ms)
    }

    #[test]
    fn the_staleness_grows_until_a_newer_confirmation() {
        let freshness = Freshness::default();
        assert_eq!(freshness.staleness_ms(ms(5_000)), u64::MAX, "unknown");
        freshness.confirm(ms(4_000));
        assert_eq!(freshness.staleness_ms(ms(4_000)), 1);
        assert_eq!(freshness.staleness_ms(ms(9_000)), 5_006, "with the drift of the clocks");
        freshness.confirm(ms(3_000));
        assert_eq!(
            freshness.staleness_ms(ms(4_000)),
            1,
            "an older confirmation changes nothing"
        );
        freshness.confirm(ms(8_000));
        assert_eq!(freshness.staleness_ms(ms(9_000)), 1_002);
    }

    #[test]
    fn a_replica_asks_in_every_interval_after_it_was_read_and_rarely_otherwise() {
        let mut schedule = Schedule::default();
        let idle = (0..80).filter(|_| schedule.is_due(false)).count();
        assert_eq!(idle, 10);
        assert!(schedule.is_due(true));
        let busy = (0..15).filter(|_| schedule.is_due(false)).count();
        assert_eq!(busy, 15);
        let idle = (0..80).filter(|_| schedule.is_due(false)).count();
        assert_eq!(idle, 10);
    }

    #[test]
    fn encoding_never_shortens_the_time_since_the_confirmation() {
        let sent = ConfirmedCommit {
            index: 7,
            confirmed_ago: Duration::from_micros(1_999),
        };
        let received = ConfirmedCommit::decode(sent.encode()).unwrap();
        assert_eq!(received.index, 7);
        assert!(received.confirmed_ago >= sent.confirmed_ago);
    }
}
