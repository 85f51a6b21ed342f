//! This node's replica of one group.

use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, MutexGuard, Weak};
use std::time::Duration;

use openraft::error::{LinearizableReadError, RaftError};
use openraft::{ReadPolicy, ServerState};
use probes::planted;

use crate::applier::{Applied, Raft, Replica, index_of};
use crate::check_state::Checks;
use crate::config::NodeConfig;
use crate::failover::EndedLease;
use crate::feed::Feed;
use crate::freshness::{ConfirmedCommit, Freshness};
use crate::halt::Halt;
use crate::proposal_queue::ProposalQueue;
use crate::snapshot_transfers::Transfers;
use crate::stamper::Stamper;
use crate::storage::{LogStore, SnapshotStore};
use crate::transport::wire::{Reason, Refused};
use crate::types::RaftMetrics;
use crate::watch;

/// The leader of a group, in the view of this node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Leader {
    /// `None` while no leader is known.
    pub node: Option<u64>,
    pub term: u64,
}

pub(crate) struct Group {
    pub(crate) id: u32,
    pub(crate) config: Arc<NodeConfig>,
    pub(crate) raft: Raft,
    pub(crate) replica: Replica,
    pub(crate) applied: watch::Receiver<Applied>,
    pub(crate) halt: watch::Sender<Option<Halt>>,
    pub(crate) checks: Arc<Checks>,
    /// Term plus named entry of the last skip marker that this node has proposed.
    pub(crate) skip_attempt: AtomicU64,
    pub(crate) leader: watch::Receiver<Leader>,
    pub(crate) ended_lease: EndedLease,
    pub(crate) proposals: Arc<ProposalQueue>,
    pub(crate) freshness: Freshness,
    pub(crate) log: LogStore,
    pub(crate) snapshots: SnapshotStore,
    pub(crate) transfers: Arc<Transfers>,
    /// Shared by all groups of the node, and held while one builds a snapshot.
    pub(crate) snapshot_turn: Arc<tokio::sync::Mutex<()>>,
    pub(crate) feed: Feed,
    /// Alive while this node leads.
    pub(crate) stamper: Mutex<Weak<Stamper>>,
}

impl Group {
    /// The entry at which this replica has halted; `None` while it applies entries.
    pub(crate) fn halted(&self) -> Option<Halt> {
        self.halt.borrow().clone()
    }

    /// The read index (Raft dissertation, section 6.4): a replica that has applied it shows everything that
    /// was acknowledged before this call. Only the leader can answer, after a quorum has confirmed its
    /// leadership.
    pub(crate) async fn read_index(&self) -> Result<u64, Refused> {
        let leads = self.leader.borrow().node == Some(*self.raft.node_id());
        if leads && planted!(ReadWithoutQuorum) {
            return Ok(self.applied.borrow().index);
        }
        match self.raft.get_read_linearizer(ReadPolicy::ReadIndex).await {
            Ok(linearizer) => Ok(linearizer.read_log_id().index()),
            Err(RaftError::APIError(LinearizableReadError::ForwardToLeader(to))) => {
                Err(Refused::new(Reason::NotLeader).with_leader(to.leader_id))
            }
            Err(RaftError::APIError(LinearizableReadError::QuorumNotEnough(_))) => {
                probes::reached(probes::Mark::ReadRefused);
                Err(Refused::new(Reason::NotLeader))
            }
            Err(RaftError::Fatal(fatal)) => Err(Refused::new(Reason::Stopped).with_text(fatal)),
        }
    }

    /// The commit index that a quorum last confirmed. Only the leader can answer; it sends no messages for
    /// it.
    pub(crate) fn confirmed_commit(&self) -> Result<ConfirmedCommit, Refused> {
        let metrics = self.raft.metrics();
        let seen = metrics.borrow();
        let own = seen.state == ServerState::Leader && seen.vote.committed;
        let term = seen.vote.leader_id.term;
        let committed = seen.local_committed.as_ref();
        // The commit index of a new leader covers its predecessors' only once it has committed an entry of
        // its own term.
        if !own || committed.is_none_or(|last| last.committed_leader_id().term != term) {
            return Err(Refused::new(Reason::NotLeader).with_leader(seen.current_leader));
        }
        let mut voters = seen.membership_config.membership().voter_ids();
        let alone = voters.all(|voter| voter == *self.raft.node_id());
        let confirmed_ago = match seen.last_quorum_acked {
            _ if alone => Duration::ZERO,
            Some(acked) => acked.into_inner().elapsed(),
            None => return Err(Refused::new(Reason::NotLeader)),
        };
        Ok(ConfirmedCommit {
            index: index_of(&seen.local_committed),
            confirmed_ago,
        })
    }

    /// Waits until this replica has applied `index`. Returns false when it stopped first.
    pub(crate) async fn wait_applied(&self, index: u64) -> bool {
        if self.applied.borrow().index >= index {
            return true;
        }
        let mut applied = self.applied.clone();
        applied.until(|at| at.index >= index).await.is_some()
    }

    /// Waits until the known leader differs from `seen`, for at most `wait_max`.
    pub(crate) async fn wait_leader_change(&self, seen: Leader, wait_max: Duration) {
        let mut leader = self.leader.clone();
        let change = leader.eventually(|now| *now != seen);
        let _ = tokio::time::timeout(wait_max, change).await;
    }

    pub(crate) fn set_stamper(&self, stamper: &Arc<Stamper>) {
        *self.stamper() = Arc::downgrade(stamper);
    }

    /// The time that the next entry would be stamped with; `None` unless this node leads.
    pub(crate) fn next_stamp_ms(&self) -> Option<u64> {
        let stamper = self.stamper().upgrade()?;
        Some(stamper.now_ms())
    }

    fn stamper(&self) -> MutexGuard<'_, Weak<Stamper>> {
        self.stamper.lock().expect("nothing panics with this lock")
    }

    pub(crate) fn metrics(&self) -> RaftMetrics {
        self.raft.metrics().borrow().clone()
    }
}
