//! Goal: nodes whose data does not fit their cluster, because it is missing or was restored from another state, take no
//! part in it.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raft_node::backup::{LogPosition, RestoredGroup, write_restored_directory};
use raft_node::platform::Platform;
use raft_node::storage::{ORIGIN_FILE, Origin};
use raft_node::{InitializeError, LostMajority};

use crate::toy::{Cluster, commit, eventually};

const SOON: Duration = Duration::from_secs(20);
const RESTORED_INDEX: u64 = 9;

/// Restores a node of the voters 1 to 3. Different backups have different states at the same log position.
async fn restore(cluster: &Cluster, node: u64, backup: u64) {
    let platform = Platform::os(&cluster.directory(node)).unwrap();
    let origin = Origin {
        id: backup,
        source: format!("backup {backup}"),
    };
    origin.write(&*platform.disk).await.unwrap();
    let group = RestoredGroup {
        group: 0,
        last: LogPosition {
            term: 1,
            index: RESTORED_INDEX,
        },
        parts: vec![Bytes::from(format!("1 seat {backup}"))],
        feed_end: 1,
        facts: Vec::new(),
        is_lost: false,
    };
    let mut voters = cluster.peers.clone();
    voters.remove(&4);
    write_restored_directory(platform, 77, node, &voters, vec![group])
        .await
        .unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_that_were_restored_from_different_backups_refuse_each_other() {
    let mut cluster = Cluster::prepare(4, vec![0], Arc::new(|_| {}), Vec::new());
    for (node, backup) in [(1, 7), (2, 7), (3, 8)] {
        restore(&cluster, node, backup).await;
    }
    let names_both = |text: &str| text.contains("backup 7") && text.contains("backup 8");

    // They would be a majority.
    cluster.open(1).await;
    cluster.open(3).await;
    for (node, other) in [(1, 3), (3, 1)] {
        let conflict = eventually("a conflict", || cluster.client(node).origin_conflict(other)).await;
        assert!(names_both(&conflict), "{conflict}");
    }
    let proposed = cluster
        .client(1)
        .propose(0, Bytes::from("early"), Duration::from_secs(2))
        .await;
    assert!(proposed.is_err(), "{proposed:?}");

    cluster.open(2).await;
    commit(&cluster.client(1), 0, "sold").await;
    for _ in 0..2 {
        let failure = tokio::time::timeout(SOON, cluster.nodes[&3].failed()).await.unwrap();
        assert!(names_both(&failure.reason), "{}", failure.reason);
        assert_eq!(cluster.status(3, 0).last_log_index, RESTORED_INDEX);
        cluster.kill(3);
        cluster.open(3).await;
    }
    cluster.kill(3);

    // An empty node joins, and refuses the other state from then on.
    cluster.open(4).await;
    cluster.nodes[&4].client().entrance().await;
    cluster
        .client(1)
        .add_learner(0, 4, cluster.peers[&4].clone(), SOON)
        .await
        .unwrap();
    cluster.converge(0).await;
    let origin = |node| std::fs::read(cluster.directory(node).join(ORIGIN_FILE)).unwrap();
    assert_eq!(origin(4), origin(1));

    // A node that an earlier release has restored from the right backup has no such file.
    std::fs::remove_dir_all(cluster.directory(3)).unwrap();
    restore(&cluster, 3, 7).await;
    std::fs::remove_file(cluster.directory(3).join(ORIGIN_FILE)).unwrap();
    cluster.open(3).await;
    cluster.converge(0).await;
    eventually("the end of the conflict", || {
        cluster.client(1).origin_conflict(3).is_none().then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_empty_nodes_neither_initialize_their_cluster_again_nor_count_as_voters() {
    let mut cluster = Cluster::start(3, vec![0], Arc::new(|config| config.claims_id = true)).await;
    commit(&cluster.client(1), 0, "sold").await;
    cluster.converge(0).await;
    let left = cluster.leader(0).await;
    eventually("a confirmed leader", || {
        cluster.status(left, 0).leads_majority.then_some(())
    })
    .await;
    let emptied: Vec<u64> = (1..=3).filter(|node| *node != left).collect();
    emptied.iter().for_each(|node| cluster.kill(*node));
    for &node in &emptied {
        let disk = cluster.directory(node);
        std::fs::rename(&disk, disk.with_extension("away")).unwrap();
        cluster.open(node).await;
    }

    // At once, and when the node knows that it needs a new id.
    let empty = &cluster.nodes[&emptied[0]];
    assert_eq!(empty.initialize().await, Err(InitializeError::ClusterExists));
    empty.client().entrance().await;
    assert_eq!(empty.initialize().await, Err(InitializeError::ClusterExists));
    assert!(cluster.status(emptied[0], 0).voters.is_empty());

    let lost = LostMajority {
        group: 0,
        missing: emptied.iter().copied().collect(),
    };
    eventually("a leader without a majority", || {
        let is_named = cluster.nodes[&left].lost_majorities() == [lost.clone()];
        (is_named && !cluster.status(left, 0).leads_majority).then_some(())
    })
    .await;
    assert_eq!(empty.client().groups_needing_former_data().await, Some(vec![0]));
}
