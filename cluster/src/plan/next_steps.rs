//! Determines what can be done now: at most one step per group.

use std::collections::{BTreeMap, BTreeSet};

use super::group::GroupPlanner;
use super::observation::{GroupObservation, GroupObservations, ReadinessLimits};
use super::step::{Blocked, Plan, Reason, Step};
use super::target::{current_placement, repair};
use super::voters::Unplaceable;
use crate::SYSTEM_GROUP;
use crate::members::{GroupPlacement, NodeState, Registry, Zones};

/// The next steps from the observed state towards the placement. `observed` must contain every group.
pub fn next_steps(registry: &Registry, observed: &GroupObservations, limits: ReadinessLimits) -> Plan {
    let register = register_members(registry, observed);
    if !register.is_empty() {
        return Plan {
            steps: register,
            blocked: Vec::new(),
        };
    }
    if let Some(plan) = update_placement(registry, observed) {
        return plan;
    }
    let zones = Zones::of(registry);
    let leaving = registry.nodes();
    let leaving = leaving.filter(|(_, record)| record.state == NodeState::Leaving);
    let leaving: BTreeSet<u64> = leaving.map(|(node, _)| node).collect();
    // A leaving node loses its replica of the system group last, because that replica tells the node about
    // its removal.
    let in_shards = leaving
        .iter()
        .copied()
        .filter(|node| may_be_in_a_shard(observed, *node))
        .collect();
    // The tasks of the system group's leader read all shards, so it hands over before it loses a replica.
    let system = observed.get(&SYSTEM_GROUP).into_iter().flatten();
    let system_leader = system.map(|it| it.leader).collect();
    let mut plan = Plan::default();
    for (&group, observed) in observed {
        let step = match observed {
            None => Err(Reason::NoLeader),
            Some(observed) => GroupPlanner {
                registry,
                zones: &zones,
                limits,
                group,
                observed,
                retained: match group {
                    SYSTEM_GROUP => &in_shards,
                    _ => &system_leader,
                },
            }
            .next_step(),
        };
        match step {
            Ok(step) => plan.steps.extend(step),
            Err(reason) => plan.blocked.push(Blocked {
                group: Some(group),
                reason,
            }),
        }
    }
    // First, so that the new shards are usable while their voters still move.
    if let Some(step) = finish_new_shards(registry, observed, limits) {
        plan.steps.insert(0, step);
    }
    let is_in_no_group = |node: &u64| {
        observed.values().all(|observed| {
            let observed = observed.as_ref();
            observed.is_some_and(|observed| !observed.replicas.contains_key(node))
        })
    };
    let removed = leaving.into_iter().filter(is_in_no_group);
    let finish = removed.map(|node| Step::FinishNodeRemoval { node });
    plan.steps.extend(finish);
    // The reconciler runs on the leader of the system group, so it transfers that leadership last.
    plan.steps
        .sort_by_key(|step| matches!(step, Step::TransferLeader { group, .. } if *group == SYSTEM_GROUP));
    plan
}

/// Added shards become usable when every core node that answers can read them.
fn finish_new_shards(registry: &Registry, observed: &GroupObservations, limits: ReadinessLimits) -> Option<Step> {
    let placement = registry.placement();
    let system = observed.get(&SYSTEM_GROUP)?.as_ref()?;
    let is_reader =
        |node: &u64| registry.state(*node) != Some(NodeState::Leaving) && system.is_responsive(*node, limits);
    let readers: Vec<u64> = registry.core_nodes().filter(is_reader).collect();
    let is_readable = |group: u32| {
        let observed = observed.get(&group).and_then(Option::as_ref);
        observed.is_some_and(|seen| readers.iter().all(|node| seen.is_ready(*node, limits)))
    };
    let shards = u16::try_from(placement.last_group()).ok()?;
    let mut added = placement.new_shards()?;
    added.all(is_readable).then_some(Step::FinishNewShards { shards })
}

/// Whether a node has a replica of a ledger shard. A shard that could not be observed may have one.
fn may_be_in_a_shard(observed: &GroupObservations, node: u64) -> bool {
    observed.iter().any(|(group, observed)| {
        let observed = observed.as_ref();
        *group != SYSTEM_GROUP && observed.is_none_or(|observed| observed.replicas.contains_key(&node))
    })
}

/// Registers nodes that are members of a group but not in the registry, as in a new or restored cluster.
fn register_members(registry: &Registry, observed: &GroupObservations) -> Vec<Step> {
    let mut unregistered: BTreeMap<u64, &str> = BTreeMap::new();
    let groups = observed.values().flatten();
    for (node, replica) in groups.flat_map(|observed| &observed.replicas) {
        if registry.node(*node).is_none() && !registry.removed().contains(node) {
            unregistered.insert(*node, &replica.peer);
        }
    }
    let steps = unregistered.into_iter().map(|(node, peer)| Step::RegisterNode {
        node,
        peer: peer.to_owned(),
    });
    steps.collect()
}

/// Sets the first placement, or replaces one that can no longer be carried out. `None` if the placement can
/// stay.
fn update_placement(registry: &Registry, observed: &GroupObservations) -> Option<Plan> {
    let placement = registry.placement();
    let blocked = |group, reason| Plan {
        steps: Vec::new(),
        blocked: vec![Blocked { group, reason }],
    };
    let (replication, base) = if placement.version == 0 {
        let unobserved = observed.iter().find(|(_, observed)| observed.is_none());
        if let Some((&group, _)) = unobserved {
            return Some(blocked(Some(group), Reason::NoLeader));
        }
        let voters = observed.values().flatten().map(GroupObservation::voters);
        let most = voters.map(|voters| voters.len()).max().unwrap_or(1);
        (u8::try_from(most).unwrap_or(1), current_placement(observed))
    } else {
        (placement.replication, outdated_placement(registry, observed)?)
    };
    match repair(registry, replication, &base) {
        Ok(groups) if groups == placement.groups => None,
        Ok(groups) => Some(Plan {
            steps: vec![Step::SetPlacement {
                expected: placement.version,
                replication,
                groups: groups.into_iter().collect(),
            }],
            blocked: Vec::new(),
        }),
        Err(Unplaceable { members, replication }) => {
            let reason = Reason::TooFewMembers { members, replication };
            Some(blocked(None, reason))
        }
    }
}

/// The starting point of a new placement if the present one can no longer be carried out; `None` if it can.
///
/// A placement is outdated if it includes nodes that may not vote, or if new nodes or zones became known
/// since and it would spread a group's voters less evenly than they are now.
fn outdated_placement(registry: &Registry, observed: &GroupObservations) -> Option<BTreeMap<u32, GroupPlacement>> {
    let (members, zones) = (registry.members(), Zones::of(registry));
    let mut base = registry.placement().groups.clone();
    let mut groups = base.values();
    let mut outdated = groups.any(|desired| !desired.voters.is_subset(&members));
    for (group, desired) in &mut base {
        let Some(Some(observed)) = observed.get(group) else {
            continue;
        };
        let Some(voters) = observed.configs.last() else {
            continue;
        };
        let candidates = registry.candidates(*group);
        if *voters != desired.voters && zones.worsens_skew(voters, &desired.voters, &candidates) {
            desired.voters.clone_from(voters);
            outdated = true;
        }
    }
    outdated.then_some(base)
}
