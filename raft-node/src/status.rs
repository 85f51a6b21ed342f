//! The status of a replica, as operators and metrics see it.

use std::collections::BTreeSet;
use std::time::Duration;

use openraft::ServerState;

use crate::applier::index_of;
use crate::generation::NO_LEADER;
use crate::group::Group;
use crate::halt::Halt;

/// The role of a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    Candidate,
    Learner,
    /// Consensus has stopped; the process should exit.
    Stopped,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupStatus {
    pub group: u32,
    pub term: u64,
    /// `None` while no leader is known.
    pub leader: Option<u64>,
    pub role: Role,
    /// Whether this node leads, and a majority has answered it lately. A leader keeps its role without followers.
    pub leads_majority: bool,
    pub last_log_index: u64,
    /// Payload bytes of the log, which is in memory.
    pub log_bytes: u64,
    /// The commit index in the view of this replica.
    pub committed: u64,
    /// Index of the last applied entry.
    pub applied: u64,
    /// Index of the last entry in the newest snapshot; 0 without one.
    pub snapshot_index: u64,
    pub voters: BTreeSet<u64>,
    pub learners: BTreeSet<u64>,
    /// The index and digest of the state; `None` unless requested, because it reads all of the state.
    pub digest: Option<(u64, [u8; 32])>,
    /// Why consensus has stopped; `None` while it runs.
    pub stopped: Option<String>,
    /// Why the replica applies no entries; `None` while it does.
    pub halt: Option<Halt>,
    /// Index of the newest checkpoint at which the state was equal to the majority's; 0 if there was none since the
    /// start.
    pub equal_at: u64,
    /// Index of the checkpoint at which the state has differed, while the replica is quarantined or has the evidence.
    pub differed_at: Option<u64>,
}

impl GroupStatus {
    pub(crate) fn of(group: &Group) -> Self {
        let metrics = group.metrics();
        let stopped = metrics.running_state.as_ref().err().map(ToString::to_string);
        let role = match metrics.state {
            _ if stopped.is_some() => Role::Stopped,
            ServerState::Leader => Role::Leader,
            ServerState::Follower => Role::Follower,
            ServerState::Candidate => Role::Candidate,
            ServerState::Learner => Role::Learner,
            ServerState::Shutdown => Role::Stopped,
        };
        let membership = metrics.membership_config.membership();
        let (confirmed, lease) = (
            group.confirmed_commit(),
            Duration::from_millis(group.config.election_max_ms),
        );
        Self {
            group: group.id,
            term: metrics.current_term,
            leader: metrics.current_leader.filter(|node| *node != NO_LEADER),
            role,
            leads_majority: role == Role::Leader && confirmed.is_ok_and(|it| it.confirmed_ago <= lease * 2),
            last_log_index: metrics.last_log_index.unwrap_or(0),
            log_bytes: group.log.bytes(),
            committed: index_of(&metrics.local_committed),
            applied: group.applied.borrow().index,
            snapshot_index: index_of(&metrics.snapshot),
            voters: membership.voter_ids().collect(),
            learners: membership.non_write_voter_ids().collect(),
            digest: None,
            stopped,
            halt: group.halted(),
            equal_at: group.checks.equal_at(),
            differed_at: group.checks.differed_at(),
        }
    }

    pub(crate) fn with_digest(group: &Group) -> Self {
        Self {
            digest: Some(group.replica.digest()),
            ..Self::of(group)
        }
    }
}
