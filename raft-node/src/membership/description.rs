//! The members of a group, in the view of one of its replicas.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use openraft::ServerState;

use crate::group::Group;
use crate::halt::Halt;
use crate::transport::peer;
use crate::transport::wire::{Reason, Refused};

/// The members and the leader of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GroupDescription {
    pub leader: Option<u64>,
    pub term: u64,
    /// The sets of voters: one, or two (the old and the new one) during joint consensus.
    pub configs: Vec<BTreeSet<u64>>,
    /// All members: voters and learners.
    pub replicas: BTreeMap<u64, ReplicaState>,
    /// Whether the latest membership is committed.
    pub settled: bool,
    /// Index of the entry with the latest membership.
    pub membership_index: u64,
    pub last_log_index: u64,
    pub last_log_term: u64,
    /// The newest version of the state machines' commands that the answering node supports.
    pub supports: u32,
    /// The release of the answering node; empty from releases before 0.2.
    pub release: String,
    /// Index of the last entry that the answering replica has applied.
    pub applied: u64,
    /// Index of the entry that has panicked on the answering replica.
    pub halted_at: Option<u64>,
    /// See [`Halt::is_unanswered`](crate::Halt::is_unanswered).
    pub is_unanswered: bool,
    /// Whether the answering replica has stopped because its state differs.
    pub is_quarantined: bool,
    /// Whether the answering replica has caught up with a leader since its start. Otherwise a power cut can have taken
    /// entries that it had applied.
    pub has_caught_up: bool,
    /// Facts of the feed that the answering replica still has to fetch.
    pub missing_facts: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReplicaState {
    pub address: String,
    /// Index up to which the replica's log is known to match the leader's; 0 unless the leader answers.
    pub matched: u64,
    /// Time since the replica last answered the leader; `None` if it has not answered in this term.
    pub heard: Option<Duration>,
}

/// Describes the group in the view of this replica. Refuses when it does not lead, unless `any_replica` may
/// answer.
pub(super) fn describe(group: &Group, any_replica: bool) -> Result<peer::Description, Refused> {
    let metrics = group.metrics();
    let me = *group.raft.node_id();
    let leads = metrics.state == ServerState::Leader && metrics.vote.committed;
    if !leads && !any_replica {
        return Err(Refused::new(Reason::NotLeader).with_leader(metrics.current_leader));
    }
    let last = metrics.last_log_index.unwrap_or(0);
    let matched = metrics.replication.unwrap_or_default();
    let heard = metrics.heartbeat.unwrap_or_default();
    let stored = &metrics.membership_config;
    let membership = stored.membership();
    let replicas = membership.nodes().map(|(node, known)| {
        let is_me = *node == me;
        let index = matched.get(node).cloned().flatten();
        let answered = heard.get(node).copied().flatten();
        let ago_ms = answered.map(|at| at.into_inner().elapsed().as_millis() as u64);
        peer::ReplicaState {
            member: Some(peer::Member {
                node: *node,
                address: known.addr.clone(),
                at_once: false,
            }),
            matched: if is_me { last } else { index.map_or(0, |id| id.index()) },
            heard_ms_plus_one: if is_me { 1 } else { ago_ms.map_or(0, |ms| ms + 1) },
        }
    });
    let configs = membership.get_joint_config().iter().map(|voters| {
        let nodes = voters.iter().copied().collect();
        peer::VoterSet {
            nodes,
            ..peer::VoterSet::default()
        }
    });
    let halt = group.halted();
    Ok(peer::Description {
        leader: metrics.current_leader.unwrap_or(0),
        term: metrics.vote.leader_id.term,
        configs: configs.collect(),
        replicas: replicas.collect(),
        settled: stored.log_id() == metrics.committed_membership_config.log_id(),
        membership_index: stored.log_id().map_or(0, |id| id.index()),
        last_log_index: last,
        last_log_term: group.log.last_id().map_or(0, |last| last.term),
        supports: group.config.supports,
        release: group.config.release.clone(),
        halted_at: halt.as_ref().and_then(Halt::panicked_at).unwrap_or(0),
        is_quarantined: group.checks.is_quarantined(),
        has_caught_up: group.freshness.is_known(),
        missing_facts: group.feed.status().missing,
        is_unanswered: halt.is_some_and(|halt| halt.is_unanswered),
    })
}

impl GroupDescription {
    pub(super) fn from_wire(wire: peer::Description, applied: u64) -> Self {
        let configs = wire.configs.into_iter();
        let configs = configs.map(|config| config.nodes.into_iter().collect());
        let replicas = wire.replicas.into_iter().filter_map(|replica| {
            let member = replica.member?;
            let heard = replica.heard_ms_plus_one.checked_sub(1);
            let state = ReplicaState {
                address: member.address,
                matched: replica.matched,
                heard: heard.map(Duration::from_millis),
            };
            Some((member.node, state))
        });
        Self {
            leader: (wire.leader != 0).then_some(wire.leader),
            term: wire.term,
            configs: configs.collect(),
            replicas: replicas.collect(),
            settled: wire.settled,
            membership_index: wire.membership_index,
            last_log_index: wire.last_log_index,
            last_log_term: wire.last_log_term,
            supports: wire.supports.max(1),
            release: wire.release,
            applied,
            halted_at: (wire.halted_at != 0).then_some(wire.halted_at),
            is_unanswered: wire.is_unanswered,
            is_quarantined: wire.is_quarantined,
            has_caught_up: wire.has_caught_up,
            missing_facts: wire.missing_facts,
        }
    }
}
