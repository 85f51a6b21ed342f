//! JSON views of members and of changes to them.

use cluster::SYSTEM_GROUP;
use cluster::members::NodeState;
use cluster::plan::{Blocked, DryRun, GroupObservation};
use serde::{Deserialize, Serialize};

use crate::admin::Admin;
use crate::config::Role;
use crate::membership::ClusterObservation;

/// Response of `GET /admin/members`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MembersView {
    /// The node that responds.
    pub node_id: u64,
    /// Whether that node is not a member of the system group, because it has not joined yet or has left. Its
    /// view of the other nodes may then be outdated.
    #[serde(default)]
    pub outside: bool,
    /// Version of the desired placement; 0 until the members are registered.
    pub placement: u64,
    /// Desired number of voters per group.
    pub replicas: u8,
    /// Number of shards that events can use.
    pub shards: u16,
    pub nodes: Vec<NodeView>,
    /// Ids of removed nodes, which can never be used again.
    pub gone: Vec<u64>,
    pub groups: Vec<GroupPlacementView>,
    /// Whether the placement is as desired.
    pub settled: bool,
    /// The remaining steps, in order.
    pub steps: Vec<String>,
    pub blocked: Vec<BlockedView>,
    /// The last step that the placement reconciler has applied. It runs only on the leader of the system
    /// group.
    pub did: Option<String>,
    /// The last step that failed, and why.
    pub failed: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct NodeView {
    pub id: u64,
    /// `host:port` for the other nodes.
    pub peer: String,
    pub zone: String,
    /// `core` or `shard`.
    pub role: Role,
    /// `member`, `draining` or `leaving`.
    pub state: String,
    /// Number of groups of which it has a replica.
    pub replicas: usize,
    /// Number of groups in which it votes.
    pub votes: usize,
    /// Number of groups that it leads.
    pub leads: usize,
    /// Missing log entries, in the group in which it lacks most.
    pub lag: u64,
    /// Time since it last answered each of its leaders; the longest of them. Absent if it has not answered
    /// one of them at all.
    pub heard_ms: Option<u64>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct GroupPlacementView {
    /// 0 is the system group; the others are shards.
    pub group: u32,
    /// Absent if no leader answers.
    pub leader: Option<u64>,
    pub voters: Vec<u64>,
    pub learners: Vec<u64>,
    /// Whether a change of voters is in progress (joint consensus).
    pub changing: bool,
    /// Voters in the desired placement.
    pub wanted_voters: Vec<u64>,
    /// Preferred leader in the desired placement.
    pub wanted_leader: Option<u64>,
}

/// Why a step cannot be applied now.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct BlockedView {
    /// Absent if it concerns all groups.
    pub group: Option<u32>,
    pub reason: String,
    /// What an operator can do about it.
    pub remedy: String,
}

/// The consequences of a change.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChangeView {
    /// Whether the change was recorded; false for a dry run.
    pub done: bool,
    /// The steps that it needs, in order.
    pub steps: Vec<String>,
    pub blocked: Vec<BlockedView>,
}

impl ChangeView {
    pub(super) fn of(steps: &DryRun, done: bool) -> Self {
        Self {
            done,
            steps: steps.steps.iter().map(ToString::to_string).collect(),
            blocked: steps.blocked.iter().map(BlockedView::of).collect(),
        }
    }
}

impl BlockedView {
    fn of(blocked: &Blocked) -> Self {
        Self {
            group: blocked.group,
            reason: blocked.to_string(),
            remedy: blocked.remedy(),
        }
    }
}

impl MembersView {
    pub(in crate::admin) fn of(admin: &Admin, observed: &ClusterObservation, remaining: &DryRun) -> Self {
        let ChangeView { steps, blocked, .. } = ChangeView::of(remaining, false);
        let last_steps = admin.reconciler.last_steps();
        let registry = &observed.registry;
        let placement = registry.placement();
        let nodes = registry.nodes().map(|(id, record)| {
            let groups = || observed.groups.values().flatten();
            let member = |seen: &&GroupObservation| seen.replicas.contains_key(&id);
            let heard = groups().filter(member).map(|seen| {
                if seen.leader == id {
                    Some(0)
                } else {
                    seen.replicas.get(&id)?.heard_ms
                }
            });
            let heard: Option<Vec<u64>> = heard.collect();
            let state = match record.state {
                NodeState::Member => "member",
                NodeState::Draining => "draining",
                NodeState::Leaving => "leaving",
            };
            NodeView {
                id,
                peer: record.peer.clone(),
                zone: record.zone.clone(),
                role: record.role.into(),
                state: state.to_owned(),
                replicas: groups().filter(member).count(),
                votes: groups().filter(|seen| seen.voters().contains(&id)).count(),
                leads: groups().filter(|seen| seen.leader == id).count(),
                lag: groups().filter(member).map(|seen| seen.lag(id)).max().unwrap_or(0),
                heard_ms: heard.and_then(|heard| heard.into_iter().max()),
            }
        });
        let groups = observed.groups.iter().map(|(&group, seen)| {
            let desired = placement.groups.get(&group);
            let seen = seen.as_ref();
            GroupPlacementView {
                group,
                leader: seen.map(|seen| seen.leader),
                voters: seen.map_or(Vec::new(), |seen| seen.voters().into_iter().collect()),
                learners: seen.map_or(Vec::new(), |seen| seen.learners().collect()),
                changing: seen.is_some_and(|seen| seen.configs.len() > 1),
                wanted_voters: desired.map_or(Vec::new(), |desired| desired.voters.iter().copied().collect()),
                wanted_leader: desired.and_then(|desired| desired.leader),
            }
        });
        let system = observed.groups.get(&SYSTEM_GROUP).and_then(Option::as_ref);
        Self {
            node_id: admin.config.node_id,
            outside: system.is_some_and(|seen| !seen.replicas.contains_key(&admin.config.node_id)),
            placement: placement.version,
            replicas: placement.replication,
            shards: observed.shards,
            nodes: nodes.collect(),
            gone: registry.removed().iter().copied().collect(),
            groups: groups.collect(),
            settled: placement.version > 0 && steps.is_empty() && blocked.is_empty(),
            steps,
            blocked,
            did: last_steps.succeeded,
            failed: last_steps.failed,
        }
    }
}
