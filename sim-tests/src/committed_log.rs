//! The committed log as the replicas have applied it: which node applied which entry at what time, the leader's
//! outcomes, and digests of the state. It is recorded by an entry observer in every node.
//!
//! Properties that can be checked only while a run is going on are checked here by [`Safety`]. All others are
//! checked on the complete log at the end.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use raft_node::entry_observer::{AppliedEntry, RestoredState, StoredPromises};
use raft_node::machine::Stamp;

use crate::checker::raft_safety::Safety;

/// A digest visits the whole state, so only every eighth entry has one.
const DIGEST_EVERY: u64 = 8;

#[derive(Clone, Debug, Default)]
pub struct Logged {
    pub term: u64,
    /// Stamp and commands; `None` for entries of openraft itself.
    pub batch: Option<(Stamp, Vec<Bytes>)>,
    /// The leader's outcomes, once they have been sent to a caller.
    pub outcomes: Option<Vec<Bytes>>,
    /// The state's digest after the entry, if one was computed.
    pub digest: Option<[u8; 32]>,
    /// Time when the leader proposed the entry, if it was observed.
    pub proposed_at: Option<Duration>,
    /// Time when the first replica applied the entry.
    pub applied_at: Duration,
}

/// A group's entries by log index.
pub type GroupLog = BTreeMap<u64, Logged>;

/// The log of all groups.
pub struct CommittedLog {
    elapsed: Box<dyn Fn() -> Duration + Send + Sync>,
    inner: Mutex<Inner>,
}

#[derive(Default)]
struct Inner {
    groups: BTreeMap<u32, GroupLog>,
    /// By the random bytes of the entry's stamp, which identify it before it has an index.
    proposed: BTreeMap<[u8; 32], Duration>,
    /// The first digest that was seen, by group and index.
    digests: BTreeMap<(u32, u64), [u8; 32]>,
    safety: Safety,
    replica_differences: Vec<String>,
    quarantines: Vec<(usize, u32, u64)>,
}

impl CommittedLog {
    /// An empty log. `elapsed` returns the time since the beginning of the run.
    pub fn new(elapsed: impl Fn() -> Duration + Send + Sync + 'static) -> Self {
        Self {
            elapsed: Box::new(elapsed),
            inner: Mutex::default(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("noting does not panic")
    }

    /// A leader has proposed an entry.
    pub fn proposed(&self, draw: [u8; 32]) {
        let now = (self.elapsed)();
        self.lock().proposed.insert(draw, now);
    }

    /// A node has become leader.
    pub fn leader_elected(&self, node: usize, group: u32, term: u64) {
        self.lock().safety.leader_elected(node, group, term);
    }

    pub fn closed(&self, node: usize, group: u32, stored: StoredPromises) {
        self.lock().safety.closed(node, group, stored);
    }

    pub fn opening(&self, node: usize, group: u32, stored: StoredPromises) {
        self.lock().safety.opening(node, group, stored);
    }

    pub fn quarantined(&self, node: usize, group: u32, checkpoint: u64) {
        self.lock().quarantines.push((node, group, checkpoint));
    }

    /// Node, group and checkpoint of each replica that was quarantined.
    pub fn quarantines(&self) -> Vec<(usize, u32, u64)> {
        self.lock().quarantines.clone()
    }

    /// A replica has started from a snapshot or empty.
    pub fn restored(&self, node: usize, restored: RestoredState<'_>) {
        let mut inner = self.lock();
        let RestoredState {
            group, index, at_start, ..
        } = restored;
        inner.safety.started_at(node, group, index, at_start);
        if index > 0 {
            inner.compare(node, group, index, (restored.digest)());
        }
    }

    /// A replica has applied an entry.
    pub fn replicated(&self, node: usize, applied: AppliedEntry<'_>) {
        let now = (self.elapsed)();
        let mut inner = self.lock();
        let AppliedEntry { group, index, term, .. } = applied;
        let batch = applied.entry.map(|entry| (entry.stamp, entry.commands.to_vec()));
        let proposed_at = batch
            .as_ref()
            .and_then(|(stamp, _)| inner.proposed.get(&stamp.draw).copied());
        inner.safety.applied(node, group, index, term);
        let log = inner.groups.entry(group).or_default();
        let outcomes = (!applied.outcomes.is_empty()).then(|| applied.outcomes.to_vec());
        let changed = match log.get_mut(&index) {
            Some(known) => {
                if known.outcomes.is_none() && applied.entry.is_some_and(|entry| entry.awaited) {
                    known.outcomes = outcomes;
                }
                known.term != term || known.batch != batch
            }
            None => {
                let awaited = applied.entry.is_some_and(|entry| entry.awaited);
                let logged = Logged {
                    term,
                    batch,
                    outcomes: outcomes.filter(|_| awaited),
                    digest: None,
                    proposed_at,
                    applied_at: now,
                };
                log.insert(index, logged);
                false
            }
        };
        if changed {
            inner.safety.differs(node, group, index);
        }
        if index.is_multiple_of(DIGEST_EVERY) {
            inner.compare(node, group, index, (applied.digest)());
        }
    }

    /// A group's log as far as any replica has applied it.
    pub fn log(&self, group: u32) -> GroupLog {
        let inner = self.lock();
        let mut log = inner.groups.get(&group).cloned().unwrap_or_default();
        for ((of, index), digest) in &inner.digests {
            if let Some(logged) = log.get_mut(index).filter(|_| *of == group) {
                logged.digest = Some(*digest);
            }
        }
        log
    }

    /// Violations of Raft's safety properties.
    pub fn raft_violations(&self) -> Vec<String> {
        self.lock().safety.broken.clone()
    }

    /// Starts the comparison of replicas anew, after a state was corrupted on purpose.
    pub fn forget_digests(&self) {
        let mut inner = self.lock();
        inner.digests.clear();
        inner.replica_differences.clear();
    }

    /// Differences between replicas at the same index.
    pub fn replica_differences(&self) -> Vec<String> {
        self.lock().replica_differences.clone()
    }
}

impl Inner {
    fn compare(&mut self, node: usize, group: u32, index: u64, digest: [u8; 32]) {
        let known = *self.digests.entry((group, index)).or_insert(digest);
        if known != digest {
            self.replica_differences.push(format!(
                "group {group}: node {} is at {:02x}{:02x} after entry {index}, another was at {:02x}{:02x}",
                node + 1,
                digest[0],
                digest[1],
                known[0],
                known[1]
            ));
        }
    }
}
