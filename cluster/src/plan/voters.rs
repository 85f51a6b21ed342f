//! Assigns voters to groups. An even spread over zones comes first, then shard nodes instead of core nodes, then an
//! equal number of votes per node, then as few changes as possible.

use std::collections::{BTreeMap, BTreeSet};

use crate::SYSTEM_GROUP;
use crate::members::{GroupPlacement, Registry, Zones};

/// The cluster has fewer core nodes that may vote than each group needs voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "each group needs {replication} voters, and only {members} nodes may vote; \
     add a core node, or request fewer replicas"
)]
pub struct Unplaceable {
    pub members: usize,
    pub replication: u8,
}

/// The voters of all groups while they are being changed.
pub(super) struct VoterAssignment {
    zones: Zones,
    members: BTreeSet<u64>,
    /// Those members that may vote in the system group.
    cores: BTreeSet<u64>,
    replication: usize,
    groups: BTreeMap<u32, GroupPlacement>,
    /// Number of groups in which each member votes.
    votes: BTreeMap<u64, usize>,
}

impl VoterAssignment {
    /// Starts from `base`, without voters that are no members.
    pub(super) fn new(
        registry: &Registry,
        replication: u8,
        base: &BTreeMap<u32, GroupPlacement>,
    ) -> Result<Self, Unplaceable> {
        let members = registry.members();
        let cores = registry.candidates(SYSTEM_GROUP);
        if replication == 0 || cores.len() < usize::from(replication) {
            let members = cores.len();
            return Err(Unplaceable { members, replication });
        }
        let groups = base.iter().map(|(group, placement)| {
            let voters = placement.voters.intersection(&members).copied().collect();
            let leader = placement.leader;
            (*group, GroupPlacement { voters, leader })
        });
        let groups: BTreeMap<u32, GroupPlacement> = groups.collect();
        let votes = members.iter().map(|member| {
            let groups = groups.values();
            let votes = groups.filter(|group| group.voters.contains(member));
            (*member, votes.count())
        });
        Ok(Self {
            zones: Zones::of(registry),
            votes: votes.collect(),
            replication: replication.into(),
            members,
            cores,
            groups,
        })
    }

    pub(super) fn into_groups(self) -> BTreeMap<u32, GroupPlacement> {
        self.groups
    }

    /// Adds or removes voters until every group has the requested number.
    pub(super) fn fill(&mut self) {
        let groups: Vec<u32> = self.groups.keys().copied().collect();
        for group in groups {
            while self.voters(group).len() < self.replication {
                let voters = self.voters(group);
                let others = self.candidates(group).difference(voters).copied();
                let best = others.min_by_key(|node| {
                    let cost = self.cost(&with(voters, *node));
                    (cost, self.votes[node], *node)
                });
                let best = best.expect("there are at least as many members as voters");
                self.add(group, best);
            }
            while self.voters(group).len() > self.replication {
                let voters = self.voters(group);
                let leader = self.groups[&group].leader;
                let worst = voters.iter().copied().min_by_key(|node| {
                    let cost = self.cost(&without(voters, *node));
                    let most_votes_first = usize::MAX - self.votes[node];
                    (cost, leader == Some(*node), most_votes_first, *node)
                });
                let worst = worst.expect("the group has more voters than requested");
                self.remove(group, worst);
            }
        }
    }

    /// Replaces voters until no replacement lowers a group's [cost](Self::cost).
    pub(super) fn improve_groups(&mut self) {
        let groups: Vec<u32> = self.groups.keys().copied().collect();
        for group in groups {
            loop {
                let voters = self.voters(group);
                let cost = self.cost(voters);
                let leader = self.groups[&group].leader;
                let candidates = self.candidates(group);
                let pairs = voters.iter().copied().flat_map(|old| {
                    let others = candidates.difference(voters).copied();
                    others.map(move |new| (old, new))
                });
                let best = pairs.min_by_key(|(old, new)| {
                    let cost = self.cost_after(group, *old, *new);
                    (cost, leader == Some(*old), self.votes[new], *old, *new)
                });
                match best {
                    Some((old, new)) if self.cost_after(group, old, new) < cost => {
                        self.replace(group, old, new);
                    }
                    _ => break,
                }
            }
        }
    }

    /// Replaces voters until no replacement makes the nodes' numbers of votes more equal without a higher
    /// cost. Each replacement lowers the sum of the squared numbers, so the loop ends.
    pub(super) fn balance_votes(&mut self) {
        while let Some((group, old, new)) = self.balancing_replacement() {
            self.replace(group, old, new);
        }
    }

    /// A group in which a node with fewer votes can replace one that has at least two more.
    fn balancing_replacement(&self) -> Option<(u32, u64, u64)> {
        let mut nodes: Vec<u64> = self.members.iter().copied().collect();
        nodes.sort_by_key(|node| (self.votes[node], *node));
        for &old in nodes.iter().rev() {
            for &new in &nodes {
                if self.votes[&old] < self.votes[&new] + 2 {
                    break;
                }
                let groups = self.groups.iter();
                let movable = groups.filter(|(group, placement)| {
                    let voters = &placement.voters;
                    voters.contains(&old)
                        && !voters.contains(&new)
                        && self.candidates(**group).contains(&new)
                        && self.cost_after(**group, old, new) <= self.cost(voters)
                });
                let best = movable.min_by_key(|(group, placement)| (placement.leader == Some(old), **group));
                if let Some((&group, _)) = best {
                    return Some((group, old, new));
                }
            }
        }
        None
    }

    fn candidates(&self, group: u32) -> &BTreeSet<u64> {
        match group {
            SYSTEM_GROUP => &self.cores,
            _ => &self.members,
        }
    }

    /// The skew over zones, and the number of core nodes. Lower is better.
    fn cost(&self, voters: &BTreeSet<u64>) -> (u64, usize) {
        let cores = voters.intersection(&self.cores).count();
        (self.zones.skew(voters), cores)
    }

    fn cost_after(&self, group: u32, old: u64, new: u64) -> (u64, usize) {
        let voters = without(self.voters(group), old);
        self.cost(&with(&voters, new))
    }

    fn voters(&self, group: u32) -> &BTreeSet<u64> {
        &self.groups[&group].voters
    }

    fn replace(&mut self, group: u32, old: u64, new: u64) {
        self.remove(group, old);
        self.add(group, new);
    }

    fn add(&mut self, group: u32, node: u64) {
        let placement = self.groups.entry(group).or_default();
        placement.voters.insert(node);
        *self.votes.entry(node).or_default() += 1;
    }

    fn remove(&mut self, group: u32, node: u64) {
        let placement = self.groups.entry(group).or_default();
        placement.voters.remove(&node);
        *self.votes.entry(node).or_default() -= 1;
    }
}

fn with(voters: &BTreeSet<u64>, node: u64) -> BTreeSet<u64> {
    let mut voters = voters.clone();
    voters.insert(node);
    voters
}

fn without(voters: &BTreeSet<u64>, node: u64) -> BTreeSet<u64> {
    let mut voters = voters.clone();
    voters.remove(&node);
    voters
}
