//! Goal: whatever the groups look like and whichever nodes are up, every step of a plan is safe, plans end,
//! and the desired placement is reached once all nodes are up.
//!
//! Method: a model cluster (`model/`) that holds the actual state of every group. Its own safety rules check
//! each step of the plan. The step is then carried out completely, or partly (an interrupted change of
//! voters), or not at all. Between steps nodes start, stop and fall behind, and operators request changes.

use std::collections::{BTreeMap, BTreeSet};

use cluster::members::{GroupPlacement, NodeRecord, NodeRole, NodeState, Placement, Registry, Zones};
use cluster::plan::{Step, balance, dry_run, next_steps};
use proptest::prelude::*;

use crate::model::{Action, LIMITS, ModelCluster, action, peer, voters_by_group, zone};

fn is_even(counts: impl Iterator<Item = usize>) -> bool {
    let counts: Vec<usize> = counts.collect();
    counts.iter().max().unwrap() - counts.iter().min().unwrap() <= 1
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_500, ..ProptestConfig::default() })]

    #[test]
    fn every_step_is_safe_whatever_happens_and_plans_end(
        voters in voters_by_group(),
        actions in prop::collection::vec(action(), 0..120),
    ) {
        let mut cluster = ModelCluster::new(&voters);
        for action in &actions {
            cluster.perform(action).map_err(TestCaseError::fail)?;
        }
        cluster.settle().map_err(TestCaseError::fail)?;

        let registry = cluster.registry();
        let placement = registry.placement();
        for (group, actual) in &cluster.groups {
            let actual = actual.as_ref().unwrap();
            prop_assert_eq!(actual.configs.len(), 1);
            prop_assert_eq!(actual.configs[0].len(), usize::from(placement.replication));
            prop_assert_eq!(&actual.configs[0], &placement.groups[group].voters);
            let keeps = |node: &u64| {
                *group == 0 || !registry.is_shard_node(*node) || actual.configs[0].contains(node)
            };
            let nodes: BTreeSet<u64> = registry.nodes().map(|(node, _)| node).filter(keeps).collect();
            let replicas: BTreeSet<u64> = actual.replicas.keys().copied().collect();
            prop_assert_eq!(&replicas, &nodes, "only shard nodes lack replicas");
            for voter in &actual.configs[0] {
                prop_assert_eq!(registry.state(*voter), Some(NodeState::Member));
            }
        }
        prop_assert!(placement.retiring.is_empty() && placement.new_shards.is_none());
        prop_assert!(registry.nodes().all(|(_, record)| record.state != NodeState::Leaving));
    }

    #[test]
    fn a_dry_run_ends_in_the_same_state_as_the_cluster(
        voters in voters_by_group(),
        removed in 1..=5_u64,
        role in prop::sample::select(&[NodeRole::Core, NodeRole::Shard]),
    ) {
        let mut cluster = ModelCluster::new(&voters);
        cluster.settle().map_err(TestCaseError::fail)?;
        cluster.perform(&Action::Add(6, 0, role)).map_err(TestCaseError::fail)?;
        cluster.perform(&Action::Remove(removed)).map_err(TestCaseError::fail)?;
        let planned = dry_run(cluster.registry().clone(), cluster.observe(), LIMITS);
        prop_assert!(planned.blocked.is_empty());
        for step in &planned.steps {
            cluster.check_safety(step).map_err(TestCaseError::fail)?;
            if let Step::RemoveLearner { node, .. } = step {
                let system = cluster.groups[&0].as_ref().unwrap();
                prop_assert_ne!(*node, system.leader, "it reads all shards");
            }
            cluster.apply(step, false);
        }
        let plan = next_steps(cluster.registry(), &cluster.observe(), LIMITS);
        prop_assert!(plan.is_finished());
    }

    #[test]
    fn a_balanced_placement_is_even_over_nodes_and_zones_and_stays_as_it_is(
        voters in prop::collection::vec(prop::collection::btree_set(1..=6_u64, 1..=6), 2..=12),
        zone_count in 1..=3_u64,
        replication in 1..=5_u8,
    ) {
        // Six nodes in one, two or three zones of equal size.
        let nodes = (1..=6).map(|node| {
            let record = NodeRecord {
                peer: peer(node),
                zone: zone(1 + (node % zone_count) as usize),
                state: NodeState::Member,
                role: NodeRole::Core,
            };
            (node, record)
        });
        let registry = Registry::from_parts(nodes.collect(), BTreeSet::new(), Placement::default());
        let groups = voters.into_iter().map(|voters| GroupPlacement { voters, leader: None });
        let base: BTreeMap<u32, GroupPlacement> = (0..).zip(groups).collect();
        let load = BTreeMap::from([(1, 100), (3, 90)]);
        let groups = balance(&registry, replication, &base, &load).unwrap();

        let zones = Zones::of(&registry);
        let best = zones.skew_min(&registry.members(), replication.into());
        for group in groups.values() {
            prop_assert_eq!(group.voters.len(), usize::from(replication));
            prop_assert_eq!(zones.skew(&group.voters), best);
            prop_assert!(group.voters.contains(&group.leader.unwrap()));
        }
        let votes = |node: &u64| groups.values().filter(|g| g.voters.contains(node)).count();
        let leads = |node: &u64| groups.values().filter(|g| g.leader == Some(*node)).count();
        // If the zones cannot have the same number of voters, the additional one may be in any of them.
        if zone_count == 1 || u64::from(replication) % zone_count == 0 {
            prop_assert!(is_even((1..=6).map(|node| votes(&node))));
            prop_assert!(is_even((1..=6).map(|node| leads(&node))));
        }
        let again = balance(&registry, replication, &groups, &load).unwrap();
        prop_assert_eq!(again, groups, "a balanced placement does not change");
    }
}
