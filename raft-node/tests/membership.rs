//! Goal: every node can read and change the membership of a group, a conditional change is refused after
//! another change, and a node is never mistaken for another one at the same address.
//!
//! Method: nodes in one process with real sockets, as in `three_nodes.rs`.

use crate::toy;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raft_node::{AdminError, BootstrapError, GroupDescription, ProposeError, Role, VoterChange};
use toy::{Adjust, Cluster, commit, eventually};

const SOON: Duration = Duration::from_secs(60);

/// Nodes above `first` have only node 1 and themselves configured, and the others do not have them
/// configured.
fn joiners_above(first: u64) -> Adjust {
    Arc::new(move |config| {
        let me = config.node_id;
        config.peers.retain(|node, _| {
            if me > first {
                *node == me || *node == 1
            } else {
                *node <= first
            }
        });
    })
}

async fn three_nodes_and_an_address() -> (Cluster, String) {
    let mut cluster = Cluster::prepare(4, vec![0], joiners_above(3), Vec::new());
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    commit(&cluster.client(1), 0, "three").await;
    let address = cluster.peers[&4].clone();
    (cluster, address)
}

async fn described(cluster: &Cluster, by: u64) -> GroupDescription {
    cluster.client(by).describe(0, SOON).await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_membership_is_described_by_the_leader_and_changed_conditionally() {
    let (mut cluster, address) = three_nodes_and_an_address().await;
    cluster.open(4).await;
    let client = cluster.client(2);
    client.add_learner(0, 4, address, SOON).await.unwrap();

    // Every member can ask, also the newest one, and receives the leader's description.
    let leader = cluster.leader(0).await;
    eventually("the learner knows who leads", || {
        cluster.status(4, 0).leader.filter(|known| *known == leader)
    })
    .await;
    let mut seen = GroupDescription::default();
    for _ in 0..100 {
        seen = described(&cluster, 4).await;
        let caught_up = seen.replicas[&4].matched == seen.last_log_index;
        if caught_up && seen.settled && seen.replicas[&4].heard.is_some() {
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert_eq!(seen.leader, Some(leader));
    assert_eq!(seen.configs, [BTreeSet::from([1, 2, 3])]);
    assert!(seen.settled, "{seen:?}");
    assert_eq!(seen.replicas[&4].matched, seen.last_log_index, "{seen:?}");
    assert!(
        seen.replicas.values().all(|replica| replica.heard.is_some()),
        "{seen:?}"
    );

    // A change that was decided on an older membership is refused.
    let removed = *[1, 2, 3].iter().find(|node| **node != leader).unwrap();
    let voters: BTreeSet<u64> = (1..=4).filter(|node| *node != removed).collect();
    let change = |expected| VoterChange {
        voters: voters.clone(),
        retain: true,
        expected: Some(expected),
    };
    let old = seen.membership_index - 1;
    let refused = client.change_voters(0, change(old), SOON).await;
    assert!(matches!(refused, Err(AdminError::Refused(_))), "{refused:?}");
    assert_eq!(described(&cluster, 1).await.configs, [BTreeSet::from([1, 2, 3])]);
    let now = seen.membership_index;
    client.change_voters(0, change(now), SOON).await.unwrap();
    let seen = described(&cluster, 1).await;
    assert_eq!(seen.configs, [voters]);
    assert!(
        seen.replicas.contains_key(&removed),
        "a former voter stays as a learner"
    );

    // Voters cannot be removed this way. A learner can, and a repeated request is harmless.
    let refused = client.remove_learner(0, leader, SOON).await;
    assert!(matches!(refused, Err(AdminError::Refused(_))), "{refused:?}");
    client.remove_learner(0, removed, SOON).await.unwrap();
    client.remove_learner(0, removed, SOON).await.unwrap();
    assert!(!described(&cluster, 1).await.replicas.contains_key(&removed));
    commit(&cluster.client(4), 0, "through the new member").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_outside_the_group_reaches_the_leader_through_any_member_and_never_another_cluster() {
    let (mut cluster, _) = three_nodes_and_an_address().await;
    // Node 1 does not lead, and answers with the leader and its address.
    for _ in 0..40 {
        if cluster.leader(0).await == 2 {
            break;
        }
        let moved = cluster.client(1).transfer_leadership(0, 2, SOON).await;
        if moved.is_err() {
            tokio::time::sleep(Duration::from_millis(250)).await;
        }
    }
    cluster.open(4).await;
    let outsider = cluster.client(4);
    let hello = Bytes::from("hello");
    let alone = outsider.propose(0, hello.clone(), Duration::from_secs(1)).await;
    assert_eq!(alone, Err(ProposeError::NoLeader));
    // Found by the simulator (seeds 2, 29 and 59): the leader of the system group may not be a member of
    // every shard yet. It knew no leader there, and so could never become a member.
    let seen = outsider.describe(0, SOON).await.unwrap();
    assert!(seen.leader.is_some() && !seen.replicas.contains_key(&4), "{seen:?}");
    let committed = outsider.propose_via_any_member(0, hello, SOON).await.unwrap();
    eventually("a member has applied it", || {
        (cluster.status(1, 0).applied >= committed.index).then_some(())
    })
    .await;

    let theirs = cluster.peers[&1].clone();
    let mut foreign = Cluster::prepare(2, vec![0], Arc::new(|c| c.cluster_id = 78), Vec::new());
    foreign.peers.insert(1, theirs);
    foreign.open(2).await;
    let asked = foreign.client(2);
    let asked = asked.propose_via_any_member(0, Bytes::from("let me in"), SOON);
    assert_eq!(asked.await, Err(BootstrapError::AnotherCluster { node: 1 }));
}

/// The address of a node that has left may be given to a new one. A node that missed both changes must not
/// take the new node's vote for the old one's. Here one node has the addresses of four.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_does_not_vote_for_another_one_that_had_its_address() {
    let mut cluster = Cluster::prepare(5, vec![0], Arc::new(|_| {}), Vec::new());
    let shared = cluster.peers[&2].clone();
    for node in 3..=5 {
        cluster.peers.insert(node, shared.clone());
    }
    cluster.open(1).await;
    cluster.open(2).await;
    // The node does not answer for the others even when the initialization asks which members are reachable.
    let refused = cluster.nodes[&1].initialize().await.unwrap_err();
    assert!(refused.to_string().contains("nodes [3, 4, 5]"), "{refused}");
    for node in [1, 2] {
        assert_ne!(cluster.status(node, 0).role, Role::Leader, "two of five");
    }
}
