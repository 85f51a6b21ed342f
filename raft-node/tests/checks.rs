//! Goal (P14): a replica that differs is found, stops serving and is rebuilt. Without a majority the group halts, also
//! over a restart, until an operator chooses a replica. Replicas of different releases raise no alarm.
//!
//! Method: nodes in one process with real sockets, as in `three_nodes.rs`. The simulator has the cases with voters that
//! are down.

use std::sync::Arc;
use std::time::Duration;

use raft_node::backup::ExportError;
use raft_node::feed::FeedError;
use raft_node::{AdminError, Finding, ProposeError, Quarantine, ReadError};
use toy::{Cluster, commit, eventually};

use crate::toy;

const SOON: Duration = Duration::from_secs(60);

async fn findings(cluster: &Cluster) -> Vec<Finding> {
    let report = cluster.client(1).check(0, SOON).await.unwrap();
    report.replicas.values().map(|it| it.finding).collect()
}

async fn await_applied(cluster: &Cluster) {
    let index = cluster.client(1).read_index(0, SOON).await.unwrap();
    for node in 1..=3 {
        cluster.client(node).wait_applied(0, index, SOON).await.unwrap();
    }
}

async fn await_rebuilt(cluster: &Cluster, node: u64) {
    eventually("a rebuilt replica", || {
        let status = cluster.status(node, 0);
        status.differed_at.filter(|_| status.halt.is_none())
    })
    .await;
}

async fn assert_equal(cluster: &Cluster) {
    cluster.converge(0).await;
    assert_eq!(findings(cluster).await, [Finding::Equal; 3]);
    let feed = cluster.feed(1, 0).await;
    for node in 2..=3 {
        assert_eq!(cluster.feed(node, 0).await, feed, "node {node}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_leader_that_differs_is_found_by_the_periodic_check_and_rebuilt() {
    let cluster = Cluster::start(3, vec![0], Arc::new(|it| it.check_every_ms = 1_000)).await;
    commit(&cluster.client(1), 0, "before").await;
    let leader = cluster.leader(0).await;
    let (other, term) = (leader % 3 + 1, cluster.status(leader, 0).term);
    eventually("a check", || (cluster.status(leader, 0).equal_at > 0).then_some(())).await;
    commit(&cluster.client(other), 0, &format!("stray:{leader}")).await;
    await_rebuilt(&cluster, leader).await;
    commit(&cluster.client(other), 0, "after").await;
    assert!(cluster.status(other, 0).term > term, "it has handed over");
    assert_eq!(cluster.status(other, 0).differed_at, None);
    assert_equal(&cluster).await;

    let evidence = cluster.directory(leader).join("evidence");
    let index = cluster.status(leader, 0).differed_at.unwrap();
    let memory = std::fs::read(evidence.join(format!("00000000-{index:016x}.memory.snap")));
    assert!(String::from_utf8_lossy(&memory.unwrap()).contains(&format!("of node {leader}")));
    std::fs::remove_dir_all(evidence).unwrap();
    let has_ended = || cluster.status(leader, 0).differed_at.is_none().then_some(());
    eventually("the end of the alarm", has_ended).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_majority_a_group_halts_until_an_operator_chooses_a_replica() {
    let mut cluster = Cluster::start(3, vec![0], Arc::new(|_| {})).await;
    let client = cluster.client(1);
    commit(&client, 0, "stray:23").await;
    let needless = client.trust_replica(0, 1, SOON).await;
    assert!(matches!(needless, Err(AdminError::Refused(_))));
    await_applied(&cluster).await;
    cluster.nodes[&3].rewrite_snapshot(0).await.unwrap();
    assert_eq!(findings(&cluster).await, [Finding::NoMajority; 3]);
    let stage = |cluster: &Cluster, node| cluster.status(node, 0).halt?.quarantine;
    for node in 1..=3 {
        let stage = eventually("a quarantine", || stage(&cluster, node)).await;
        assert_eq!(stage, Quarantine::NoMajority);
    }
    cluster.kill(3);
    cluster.open(3).await;
    assert_eq!(stage(&cluster, 3), Some(Quarantine::NoMajority));
    let (third, node) = (cluster.client(3), &cluster.nodes[&3]);
    let refused = third.propose(0, "refused".into(), SOON).await;
    assert_eq!(refused, Err(ProposeError::Halted));
    assert_eq!(third.read_index(0, SOON).await, Err(ReadError::Halted));
    let facts = node.feed(0).unwrap().read(1, 1).await;
    assert_eq!(facts, Err(FeedError::Unavailable));
    let backup = node.backup_snapshot(0).await;
    assert!(matches!(backup, Err(ExportError::Quarantined(0))));

    client.trust_replica(0, 1, SOON).await.unwrap();
    for node in 1..=3 {
        await_rebuilt(&cluster, node).await;
    }
    commit(&third, 0, "after").await;
    assert_equal(&cluster).await;
    cluster.kill(3);
    cluster.open(3).await;
    assert_eq!(stage(&cluster, 3), None);
    cluster.converge(0).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_of_another_release_is_not_compared() {
    let adjust: toy::Adjust = Arc::new(|config| config.release = (config.node_id / 3).to_string());
    let cluster = Cluster::start(3, vec![0], adjust).await;
    commit(&cluster.client(1), 0, "stray:3").await;
    await_applied(&cluster).await;
    // The second checkpoint is appended after the leader's verdict about the first.
    for _ in 0..2 {
        let expected = [Finding::Equal, Finding::Equal, Finding::NotCompared];
        assert_eq!(findings(&cluster).await, expected);
    }
    assert_eq!(cluster.status(3, 0).differed_at, None);
}
