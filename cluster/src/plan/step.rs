//! The steps of a plan, and the reasons that prevent one.

use std::collections::BTreeSet;
use std::fmt;

use crate::SYSTEM_GROUP;
use crate::members::GroupPlacement;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Registers a node that is already a member of a group.
    RegisterNode {
        node: u64,
        peer: String,
    },
    /// Replaces the placement if it is still at version `expected`.
    SetPlacement {
        expected: u64,
        /// Voters per group.
        replication: u8,
        groups: Vec<(u32, GroupPlacement)>,
    },
    /// Gives a node a replica of a group, without a vote.
    AddLearner {
        group: u32,
        node: u64,
        peer: String,
    },
    /// Replaces the voters of a group. Former voters keep their replicas as learners.
    ChangeVoters {
        group: u32,
        voters: BTreeSet<u64>,
    },
    /// Leaves a joint configuration in which an interrupted change of voters left the group.
    FinishVoterChange {
        group: u32,
        voters: BTreeSet<u64>,
    },
    TransferLeader {
        group: u32,
        to: u64,
    },
    /// Removes a node's replica from a group.
    RemoveLearner {
        group: u32,
        node: u64,
    },
    /// Lets a shard node close its replica of a group that it has left.
    ReleaseReplica {
        group: u32,
        node: u64,
    },
    /// Lets events use the shards that were added, up to the number `shards`.
    FinishNewShards {
        shards: u16,
    },
    /// Removes a node from the registry after it has left every group.
    FinishNodeRemoval {
        node: u64,
    },
}

impl Step {
    /// Whether the step changes a group's leader or voters, which can delay the requests of its clients.
    #[must_use]
    pub fn affects_clients(&self) -> bool {
        match self {
            Self::ChangeVoters { .. } | Self::FinishVoterChange { .. } | Self::TransferLeader { .. } => true,
            Self::RegisterNode { .. }
            | Self::SetPlacement { .. }
            | Self::AddLearner { .. }
            | Self::RemoveLearner { .. }
            | Self::ReleaseReplica { .. }
            | Self::FinishNewShards { .. }
            | Self::FinishNodeRemoval { .. } => false,
        }
    }
}

/// Why a step has to wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The group has no leader, or the leader did not respond.
    NoLeader,
    /// The previous change of the group's members is not committed yet.
    MembershipUncommitted,
    /// Too few of the present voters are ready.
    NoQuorum { missing: BTreeSet<u64> },
    /// Too few of the desired voters are ready.
    NoNewQuorum { missing: BTreeSet<u64> },
    /// A desired voter does not respond.
    NotResponding { node: u64 },
    /// A desired voter lacks log entries.
    Behind { node: u64, entries: u64 },
    /// The desired voters are spread less evenly over zones than the present ones, although a more even choice
    /// exists.
    ZonesUneven,
    /// The preferred leader does not respond or lacks log entries.
    LeaderNotReady { node: u64 },
    /// Fewer nodes may vote than each group needs voters.
    TooFewMembers { members: usize, replication: u8 },
    /// The remaining nodes have too few copies of files that a leaving node may have. No node that answers has
    /// `unavailable` of them.
    FilesMissing {
        node: u64,
        files: usize,
        unavailable: usize,
    },
    /// Remaining members are still fetching facts of the feed, which a leaving node may have.
    FactsMissing { node: u64, fetching: BTreeSet<u64> },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blocked {
    /// `None` if the reason concerns all groups.
    pub group: Option<u32>,
    pub reason: Reason,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// At most one step per group. Each is safe independently of the others.
    pub steps: Vec<Step>,
    pub blocked: Vec<Blocked>,
}

impl Plan {
    /// Whether the groups match the desired placement.
    pub fn is_finished(&self) -> bool {
        self.steps.is_empty() && self.blocked.is_empty()
    }
}

impl Blocked {
    /// What the operator can do about it.
    pub fn remedy(&self) -> String {
        match &self.reason {
            Reason::NoLeader => {
                "wait for an election, or start the nodes that are down: a majority is needed".to_owned()
            }
            Reason::MembershipUncommitted => "wait until a majority has stored it".to_owned(),
            Reason::NoQuorum { missing } | Reason::NoNewQuorum { missing } => {
                let nodes = Nodes(missing);
                format!("start {nodes}, or wait until they have caught up")
            }
            Reason::NotResponding { node } => {
                format!("start node {node} and check that its address can be reached, or drain it")
            }
            Reason::Behind { .. } => "wait until the log has been sent to it".to_owned(),
            Reason::ZonesUneven => "rebalance, so that the placement uses every zone".to_owned(),
            Reason::LeaderNotReady { node } => {
                format!("wait for node {node}, or rebalance if it will not return")
            }
            Reason::TooFewMembers { .. } => "add a node, or rebalance with fewer replicas".to_owned(),
            Reason::FilesMissing { unavailable: 0, .. } | Reason::FactsMissing { .. } => {
                "wait until they have fetched them, and check that they run and have disk space".to_owned()
            }
            Reason::FilesMissing { node, .. } => format!(
                "start node {node}, or copy the files from its disk or a backup; `usher cluster remove {node} --abandon-files` gives them up"
            ),
        }
    }
}

impl fmt::Display for Blocked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(group) = self.group {
            write!(f, "{}: ", Group(group))?;
        }
        match &self.reason {
            Reason::NoLeader => f.write_str("no leader answers"),
            Reason::MembershipUncommitted => f.write_str("a change of its members is not committed yet"),
            Reason::NoQuorum { missing } => write!(
                f,
                "too few of its voters answer and are caught up; {} missing",
                Nodes(missing)
            ),
            Reason::NoNewQuorum { missing } => {
                write!(f, "the change would cost its quorum; {} missing", Nodes(missing))
            }
            Reason::NotResponding { node } => write!(f, "node {node} has not answered lately"),
            Reason::Behind { node, entries } => {
                write!(f, "node {node} still lacks {entries} entries")
            }
            Reason::ZonesUneven => f.write_str("the change would put more voters into one zone than necessary"),
            Reason::LeaderNotReady { node } => {
                write!(f, "node {node} is to lead it and is not ready")
            }
            Reason::TooFewMembers { members, replication } => write!(
                f,
                "each group needs {replication} voters, and only {members} nodes may vote"
            ),
            Reason::FactsMissing { node, fetching } => write!(
                f,
                "node {node} cannot leave while facts of the feed are being fetched by {}",
                Nodes(fetching)
            ),
            Reason::FilesMissing {
                node,
                files,
                unavailable,
            } => {
                write!(
                    f,
                    "node {node} cannot leave while the other nodes lack copies of {files} files"
                )?;
                match unavailable {
                    0 => Ok(()),
                    _ => write!(f, "; no node that answers has {unavailable} of them"),
                }
            }
        }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RegisterNode { node, peer } => write!(f, "register node {node} at {peer}"),
            Self::SetPlacement { replication, .. } => {
                write!(f, "set the placement, with {replication} voters per group")
            }
            Self::AddLearner { group, node, .. } => {
                write!(f, "{}: add a replica on node {node}", Group(*group))
            }
            Self::ChangeVoters { group, voters } => {
                write!(f, "{}: change the voters to {}", Group(*group), Nodes(voters))
            }
            Self::FinishVoterChange { group, voters } => write!(
                f,
                "{}: finish the interrupted change of voters to {}",
                Group(*group),
                Nodes(voters)
            ),
            Self::TransferLeader { group, to } => {
                write!(f, "{}: transfer the leadership to node {to}", Group(*group))
            }
            Self::RemoveLearner { group, node } => {
                write!(f, "{}: remove the replica on node {node}", Group(*group))
            }
            Self::ReleaseReplica { group, node } => {
                write!(f, "{}: close the replica on node {node}", Group(*group))
            }
            Self::FinishNewShards { shards } => {
                write!(f, "let new events use all {shards} shards")
            }
            Self::FinishNodeRemoval { node } => {
                write!(f, "remove node {node} from the registry")
            }
        }
    }
}

struct Group(u32);

impl fmt::Display for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            SYSTEM_GROUP => f.write_str("system group"),
            shard => write!(f, "shard {shard}"),
        }
    }
}

struct Nodes<'a>(&'a BTreeSet<u64>);

impl fmt::Display for Nodes<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.0.len() == 1 { "node" } else { "nodes" })?;
        for (index, node) in self.0.iter().enumerate() {
            write!(f, "{} {node}", if index == 0 { "" } else { "," })?;
        }
        Ok(())
    }
}
