//! A model cluster that holds the actual state of every group and checks each step of a plan against safety
//! rules of its own, independent of the planner's.

#![allow(dead_code)] // Each test uses a part of this module.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::version::ROLES;
use catalogue::{Catalogue, CatalogueCommand, CatalogueRejection};
use cluster::members::{NodeRecord, NodeRole, NodeState, Registry};
use cluster::plan::{
    GroupObservation, GroupObservations, ReadinessLimits, ReplicaObservation, Step, apply_step, balance, next_steps,
    with_shards,
};
use proptest::prelude::*;

pub const LIMITS: ReadinessLimits = ReadinessLimits {
    lag_entries_max: 100,
    silence_ms_max: 1_000,
};
/// Length of every group's log.
const LOG: u64 = 1_000;

/// Something that happens between two observations.
#[derive(Clone, Debug)]
pub enum Action {
    /// A node starts to respond, or stops.
    SetUp(u64, bool),
    /// The replica of a group on a node lacks this many entries.
    SetLag(u32, u64, u64),
    /// A step of the plan, chosen by index, is carried out. With `true`, a change of voters is interrupted.
    Step(usize, bool),
    /// Another voter of a group becomes its leader.
    Elect(u32, usize),
    /// Operators request a change.
    Add(u64, usize, NodeRole),
    AddShard,
    Drain(u64),
    Undrain(u64),
    Remove(u64),
    Rebalance(u8),
    /// A placement arrives that was computed from a version so many changes ago.
    OutdatedPlacement(u64),
}

#[derive(Clone, Debug)]
pub struct ModelCluster {
    catalogue: Catalogue,
    /// The actual state of every group.
    pub groups: GroupObservations,
    up: BTreeSet<u64>,
}

pub fn peer(node: u64) -> String {
    format!("node-{node}:8090")
}

pub fn zone(number: usize) -> String {
    ["", "a", "b", "c"][number % 4].to_owned()
}

impl ModelCluster {
    /// A cluster whose groups have members that are not in the registry yet.
    pub fn new(voters: &[BTreeSet<u64>]) -> Self {
        let mut catalogue = Catalogue::default().at_version(ROLES);
        let shards = u16::try_from(voters.len() - 1).unwrap();
        let fixed = catalogue.apply(&CatalogueCommand::FixShards { shards });
        fixed.expect("a valid number of shards");
        let groups = (0..).zip(voters.iter().map(|voters| Some(group_of(voters))));
        Self {
            catalogue,
            groups: groups.collect(),
            up: (1..=9).collect(),
        }
    }

    fn shards(&self) -> u16 {
        self.catalogue.router().unwrap().count()
    }

    /// What the leaders that are up report.
    pub fn observe(&self) -> GroupObservations {
        let groups = self.groups.iter().map(|(group, actual)| {
            let mut observed = actual.clone().unwrap();
            for (node, replica) in &mut observed.replicas {
                let up = self.up.contains(node);
                replica.heard_ms = if up { Some(5) } else { Some(60_000) };
            }
            let leader_is_up = self.up.contains(&observed.leader);
            (*group, leader_is_up.then_some(observed))
        });
        groups.collect()
    }

    fn group(&self, group: u32) -> &GroupObservation {
        self.groups[&group].as_ref().unwrap()
    }

    fn group_mut(&mut self, group: u32) -> &mut GroupObservation {
        self.groups.get_mut(&group).unwrap().as_mut().unwrap()
    }

    pub fn registry(&self) -> &Registry {
        self.catalogue.registry()
    }

    fn is_ready(&self, group: u32, node: u64) -> bool {
        let actual = self.group(group);
        let caught_up = actual
            .replicas
            .get(&node)
            .is_some_and(|replica| replica.matched + LIMITS.lag_entries_max >= LOG);
        self.up.contains(&node) && (caught_up || node == actual.leader)
    }

    fn has_majority(&self, group: u32, config: &BTreeSet<u64>) -> bool {
        let ready = config.iter().filter(|node| self.is_ready(group, **node));
        ready.count() > config.len() / 2
    }

    /// The safety rules of this model.
    pub fn check_safety(&self, step: &Step) -> Result<(), String> {
        let require = |holds: bool, rule: &str| {
            if holds {
                Ok(())
            } else {
                Err(format!("{step:?}: {rule}: {self:?}"))
            }
        };
        let has_quorum = |group: &u32| {
            let mut configs = self.group(*group).configs.iter();
            configs.all(|config| self.has_majority(*group, config))
        };
        let registry = self.registry();
        match step {
            Step::RegisterNode { node, .. } => require(
                !registry.removed().contains(node),
                "a removed node is not registered again",
            ),
            Step::SetPlacement { groups, .. } => {
                require(groups.len() == self.groups.len(), "a placement contains every group")
            }
            Step::ReleaseReplica { group, node } => require(
                !self.group(*group).replicas.contains_key(node),
                "only a replica that has left its group is closed",
            ),
            Step::FinishNewShards { shards } => {
                require(usize::from(*shards) + 1 == self.groups.len(), "all added shards exist")
            }
            Step::AddLearner { group, node, .. } => {
                let state = registry.state(*node);
                require(has_quorum(group), "the group has a quorum")?;
                require(
                    state.is_some_and(|state| state != NodeState::Leaving),
                    "a leaving node gets no replica",
                )
            }
            Step::ChangeVoters { group, voters } => {
                let actual = self.group(*group);
                require(actual.configs.len() == 1, "one change at a time")?;
                require(!voters.is_empty(), "a group has voters")?;
                require(has_quorum(group), "the old voters have a majority")?;
                require(self.has_majority(*group, voters), "the new voters have a majority")?;
                let mut added = voters.difference(&actual.configs[0]);
                require(
                    added.all(|node| self.is_ready(*group, *node)),
                    "no node gets a vote before it has the log",
                )?;
                require(
                    voters.contains(&actual.leader),
                    "a leader is replaced before it loses its vote",
                )
            }
            Step::FinishVoterChange { group, voters } => {
                let actual = self.group(*group);
                require(actual.configs.len() == 2, "there is a change to finish")?;
                require(
                    actual.configs[1] == *voters,
                    "the change ends with the voters it began with",
                )?;
                require(has_quorum(group), "both configurations have a majority")
            }
            Step::TransferLeader { group, to } => {
                let actual = self.group(*group);
                let votes = actual.configs.len() == 1 && actual.configs[0].contains(to);
                require(votes, "only voters lead")?;
                require(self.is_ready(*group, *to), "the new leader is ready")
            }
            Step::RemoveLearner { group, node } => {
                let actual = self.group(*group);
                require(has_quorum(group), "the group has a quorum")?;
                require(!actual.voters().contains(node), "voters are not removed")?;
                require(actual.leader != *node, "leaders are not removed")?;
                let mut shards = self.groups.iter().filter(|(other, _)| **other != 0);
                let in_a_shard = shards.any(|(_, shard)| {
                    let shard = shard.as_ref().unwrap();
                    shard.replicas.contains_key(node)
                });
                require(*group != 0 || !in_a_shard, "a node leaves the system group last")?;
                let state = registry.state(*node);
                require(
                    matches!(state, None | Some(NodeState::Leaving)) || (*group != 0 && registry.is_shard_node(*node)),
                    "a core node that stays keeps its replicas",
                )
            }
            Step::FinishNodeRemoval { node } => {
                let mut groups = self.groups.values().flatten();
                let in_no_group = groups.all(|group| !group.replicas.contains_key(node));
                require(in_no_group, "the node is in no group")?;
                require(
                    !registry.placement().includes(*node),
                    "the node is not part of the placement",
                )
            }
        }
    }

    pub fn apply(&mut self, step: &Step, interrupted: bool) {
        let command = match step.clone() {
            Step::RegisterNode { node, peer } => Some(add(node, peer, String::new(), NodeRole::Core, self.shards())),
            Step::SetPlacement {
                expected,
                replication,
                groups,
            } => Some(CatalogueCommand::SetPlacement {
                expected,
                replication,
                groups,
            }),
            Step::FinishNodeRemoval { node } => Some(CatalogueCommand::FinishNodeRemoval { node }),
            Step::FinishNewShards { shards } => Some(CatalogueCommand::FinishNewShards { shards }),
            Step::ReleaseReplica { group, node } => Some(CatalogueCommand::ReleaseReplica {
                expected: self.registry().placement().version,
                group,
                node,
            }),
            Step::ChangeVoters { group, voters } if interrupted => {
                self.group_mut(group).configs.push(voters);
                return;
            }
            _ => None,
        };
        match command {
            Some(command) => {
                let outcome = self.catalogue.apply(&command);
                outcome.unwrap_or_else(|error| panic!("{command:?}: {error}: {self:?}"));
            }
            None => {
                let mut registry = self.registry().clone();
                apply_step(&mut registry, &mut self.groups, step);
            }
        }
    }

    /// # Errors
    /// The safety rule that the plan breaks.
    pub fn perform(&mut self, action: &Action) -> Result<(), String> {
        match *action {
            Action::SetUp(node, true) => drop(self.up.insert(node)),
            Action::SetUp(node, false) => drop(self.up.remove(&node)),
            Action::SetLag(group, node, lag) => {
                let group = group % self.groups.len() as u32;
                if let Some(replica) = self.group_mut(group).replicas.get_mut(&node) {
                    replica.matched = LOG - lag;
                }
            }
            Action::Elect(group, index) => {
                let group = group % self.groups.len() as u32;
                let voters = self.group(group).voters().into_iter();
                let ready: Vec<u64> = voters.filter(|node| self.is_ready(group, *node)).collect();
                if !ready.is_empty() {
                    self.group_mut(group).leader = ready[index % ready.len()];
                }
            }
            Action::Step(index, interrupted) => {
                let plan = next_steps(self.registry(), &self.observe(), LIMITS);
                for step in &plan.steps {
                    self.check_safety(step)?;
                }
                if !plan.steps.is_empty() {
                    let step = plan.steps[index % plan.steps.len()].clone();
                    self.apply(&step, interrupted);
                }
            }
            Action::Add(node, zone_number, role) => {
                self.request(add(node, peer(node), zone(zone_number), role, self.shards()));
            }
            Action::AddShard => self.add_shard(),
            Action::Drain(node) => self.request(CatalogueCommand::DrainNode { node }),
            Action::Undrain(node) => self.request(CatalogueCommand::UndrainNode { node }),
            Action::Remove(node) => self.request(CatalogueCommand::RemoveNode { node }),
            Action::Rebalance(replication) => self.rebalance(replication),
            Action::OutdatedPlacement(versions) => self.propose_outdated_placement(versions)?,
        }
        self.check_open_replicas()
    }

    /// A shard node closes the replicas that the placement does not name, and their groups must not count on them.
    fn check_open_replicas(&self) -> Result<(), String> {
        let registry = self.registry();
        for (group, actual) in &self.groups {
            let nodes = actual.iter().flat_map(|actual| actual.replicas.keys());
            let mut nodes = nodes.filter(|node| *group != 0 && registry.is_shard_node(**node));
            if let Some(node) = nodes.find(|node| !registry.open_groups(**node).contains(group)) {
                return Err(format!("node {node} has closed group {group}: {self:?}"));
            }
        }
        Ok(())
    }

    /// The founders initialize the shard at once.
    fn add_shard(&mut self) {
        let placement = self.registry().placement();
        let Ok(groups) = with_shards(self.registry(), self.shards() + 1) else {
            return;
        };
        self.request(CatalogueCommand::AddShards {
            expected: placement.version,
            replication: placement.replication,
            groups: groups.into_iter().collect(),
        });
        if let Some(new) = self.registry().placement().new_shards.clone() {
            let founders = new.founders.into_keys().collect();
            let group = self.groups.entry(new.first);
            group.or_insert_with(|| Some(group_of(&founders)));
        }
    }

    /// Most random requests are rejected, and a rejected one changes nothing.
    fn request(&mut self, command: CatalogueCommand) {
        let _ = self.catalogue.apply(&command);
    }

    fn rebalance(&mut self, replication: u8) {
        let placement = self.registry().placement().clone();
        if placement.version == 0 {
            return;
        }
        let load = BTreeMap::from([(1, 50), (2, 7)]);
        let balanced = balance(self.registry(), replication, &placement.groups, &load);
        if let Ok(groups) = balanced {
            let command = CatalogueCommand::SetPlacement {
                expected: placement.version,
                replication,
                groups: groups.into_iter().collect(),
            };
            let outcome = self.catalogue.apply(&command);
            outcome.expect("a balanced placement is valid");
        }
    }

    /// The placement has to be rejected, because it was computed without the changes made since.
    fn propose_outdated_placement(&mut self, versions: u64) -> Result<(), String> {
        let placement = self.registry().placement().clone();
        let Some(expected) = placement.version.checked_sub(versions) else {
            return Ok(());
        };
        // The content has to differ: a repetition of the newest placement is accepted.
        let mut groups = placement.groups;
        for group in groups.values_mut() {
            group.leader = match group.leader {
                Some(_) => None,
                None => group.voters.first().copied(),
            };
        }
        let command = CatalogueCommand::SetPlacement {
            expected,
            replication: placement.replication,
            groups: groups.into_iter().collect(),
        };
        match self.catalogue.apply(&command) {
            Err(CatalogueRejection::PlacementConflict { .. }) => Ok(()),
            other => Err(format!("{versions} versions late: {other:?}: {self:?}")),
        }
    }

    /// Brings all nodes up to date and carries out the plan, which has to end.
    pub fn settle(&mut self) -> Result<(), String> {
        self.up = (1..=9).collect();
        for _ in 0..2_000 {
            for group in self.groups.values_mut().flatten() {
                for replica in group.replicas.values_mut() {
                    replica.matched = LOG;
                }
            }
            let plan = next_steps(self.registry(), &self.observe(), LIMITS);
            let Some(step) = plan.steps.first() else {
                return if plan.is_finished() {
                    Ok(())
                } else {
                    Err(format!("{:?}: {self:?}", plan.blocked))
                };
            };
            self.check_safety(step)?;
            self.apply(step, false);
            self.check_open_replicas()?;
        }
        Err(format!("the plan does not end: {self:?}"))
    }
}

fn group_of(voters: &BTreeSet<u64>) -> GroupObservation {
    GroupObservation {
        leader: *voters.first().unwrap(),
        configs: vec![voters.clone()],
        settled: true,
        last_log: LOG,
        replicas: voters.iter().map(|node| (*node, replica(*node))).collect(),
    }
}

fn replica(node: u64) -> ReplicaObservation {
    ReplicaObservation {
        peer: peer(node),
        matched: LOG,
        heard_ms: Some(5),
    }
}

fn add(node: u64, peer: String, zone: String, role: NodeRole, shards: u16) -> CatalogueCommand {
    let record = NodeRecord {
        peer,
        zone,
        state: NodeState::Member,
        role,
    };
    CatalogueCommand::AddNode {
        node,
        record,
        shards,
        supports: ROLES,
    }
}

pub fn action() -> impl Strategy<Value = Action> {
    let node = || 1..=9_u64;
    prop_oneof![
        12 => (any::<usize>(), prop::bool::weighted(0.2))
            .prop_map(|(index, interrupted)| Action::Step(index, interrupted)),
        3 => (node(), any::<bool>()).prop_map(|(node, up)| Action::SetUp(node, up)),
        2 => (0..5_u32, node(), 0..LOG)
            .prop_map(|(group, node, lag)| Action::SetLag(group, node, lag)),
        2 => (0..5_u32, any::<usize>()).prop_map(|(group, index)| Action::Elect(group, index)),
        2 => (node(), 0..4_usize).prop_map(|(node, zone)| Action::Add(node, zone, NodeRole::Core)),
        // Nodes that may be in a group already are core nodes.
        2 => (6..=9_u64, 0..4_usize).prop_map(|(node, zone)| Action::Add(node, zone, NodeRole::Shard)),
        1 => Just(Action::AddShard),
        1 => node().prop_map(Action::Drain),
        1 => node().prop_map(Action::Undrain),
        1 => node().prop_map(Action::Remove),
        1 => (1..=5_u8).prop_map(Action::Rebalance),
        1 => (1..=3_u64).prop_map(Action::OutdatedPlacement),
    ]
}

/// The voters of the system group and of one to four shards.
pub fn voters_by_group() -> impl Strategy<Value = Vec<BTreeSet<u64>>> {
    prop::collection::vec(prop::collection::btree_set(1..=5_u64, 1..=5), 2..=5)
}
