//! Simulates a plan to its end without changing anything. The command line uses it for `--dry-run`, the admin
//! API to refuse changes that could not be completed.

use super::next_steps::next_steps;
use super::observation::{GroupObservation, GroupObservations, ReadinessLimits, ReplicaObservation};
use super::step::{Blocked, Step};
use crate::members::{NewShards, NodeRecord, Registry};

/// A dry run stops after so many steps. No cluster needs as many.
const STEPS_MAX: usize = 100_000;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DryRun {
    /// The steps, in an order in which each is safe.
    pub steps: Vec<Step>,
    /// What would still be blocked after the last step.
    pub blocked: Vec<Blocked>,
}

/// Plans all steps to the desired placement, assuming that every step succeeds and every new replica catches
/// up.
pub fn dry_run(mut registry: Registry, mut observed: GroupObservations, limits: ReadinessLimits) -> DryRun {
    let placement = registry.placement();
    if let Some((groups, new)) = placement.new_shards().zip(placement.new_shards.as_ref()) {
        for group in groups {
            observed.entry(group).or_insert_with(|| founded(new));
        }
    }
    let mut steps = Vec::new();
    loop {
        let plan = next_steps(&registry, &observed, limits);
        let next = plan.steps.into_iter().next();
        let Some(step) = next.filter(|_| steps.len() < STEPS_MAX) else {
            let blocked = plan.blocked;
            return DryRun { steps, blocked };
        };
        apply_step(&mut registry, &mut observed, &step);
        steps.push(step);
    }
}

/// A shard that its founders have just initialized.
fn founded(new: &NewShards) -> Option<GroupObservation> {
    let replica = |(node, peer): (&u64, &String)| {
        let replica = ReplicaObservation {
            peer: peer.clone(),
            matched: 0,
            heard_ms: Some(0),
        };
        (*node, replica)
    };
    Some(GroupObservation {
        leader: *new.founders.keys().next()?,
        configs: vec![new.founders.keys().copied().collect()],
        settled: true,
        last_log: 0,
        replicas: new.founders.iter().map(replica).collect(),
    })
}

/// Changes the registry and the observations as if the step had succeeded.
pub fn apply_step(registry: &mut Registry, observed: &mut GroupObservations, step: &Step) {
    match step {
        Step::RegisterNode { node, peer } => {
            let record = NodeRecord {
                peer: peer.clone(),
                ..NodeRecord::default()
            };
            registry.nodes.insert(*node, record);
        }
        Step::SetPlacement {
            replication, groups, ..
        } => registry.replace_placement(*replication, groups.iter().cloned().collect()),
        Step::FinishNodeRemoval { node } => registry.finish_removal(*node),
        Step::ReleaseReplica { group, node } => {
            registry.placement.retiring.remove(&(*group, *node));
        }
        Step::FinishNewShards { .. } => registry.placement.new_shards = None,
        Step::AddLearner { group, node, peer } => change(observed, *group, |observed| {
            let replica = ReplicaObservation {
                peer: peer.clone(),
                matched: observed.last_log,
                heard_ms: Some(0),
            };
            observed.replicas.insert(*node, replica);
        }),
        Step::ChangeVoters { group, voters } | Step::FinishVoterChange { group, voters } => {
            change(observed, *group, |observed| {
                observed.configs = vec![voters.clone()];
            });
        }
        Step::TransferLeader { group, to } => change(observed, *group, |observed| {
            let former = observed.replicas.entry(observed.leader).or_default();
            (former.matched, former.heard_ms) = (observed.last_log, Some(0));
            observed.leader = *to;
        }),
        Step::RemoveLearner { group, node } => change(observed, *group, |observed| {
            observed.replicas.remove(node);
        }),
    }
}

fn change(observed: &mut GroupObservations, group: u32, change: impl FnOnce(&mut GroupObservation)) {
    if let Some(Some(observed)) = observed.get_mut(&group) {
        change(observed);
    }
}
