//! Goal: a release never applies what it cannot decode. At an entry of a newer release it stops, and it
//! refuses to start on a data directory that requires a newer one.
//!
//! Method: nodes in one process with real sockets, as in `three_nodes.rs`. Their state machine cannot decode
//! [`toy::NEWER`].

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raft_node::platform::Platform;
use raft_node::storage::StorageError;
use raft_node::{Machine, Node, NodeConfig, StartError};
use toy::{Adjust, Cluster, NEWER, Toy, commit};

use crate::toy;

const SOON: Duration = Duration::from_secs(60);

fn defaults() -> Adjust {
    Arc::new(|_| {})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replica_stops_at_an_entry_that_it_cannot_decode_and_reports_why() {
    let cluster = Cluster::start(1, vec![0], defaults()).await;
    commit(&cluster.client(1), 0, "before").await;
    let before = cluster.converge(0).await;
    let client = cluster.client(1);
    let newer = client.propose(0, Bytes::from(NEWER), SOON).await;
    assert!(newer.is_err(), "its outcome is unknown");
    let failure = cluster.nodes[&1].failed().await;
    assert!(failure.reason.contains(NEWER), "{failure:?}");
    let after = cluster.status(1, 0);
    assert_eq!(after.digest, before.digest, "the entry was not applied");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_node_reports_the_version_it_supports_also_when_it_does_not_lead() {
    let adjust: Adjust = Arc::new(|config| {
        config.supports = 10 + config.node_id as u32;
        config.release = format!("{}.0", config.node_id);
    });
    let cluster = Cluster::start(3, vec![0], adjust).await;
    commit(&cluster.client(1), 0, "something").await;
    let client = cluster.client(2);
    for node in 1..=3_u64 {
        let described = client.describe_replica(node, 0, SOON).await.unwrap();
        assert_eq!(described.supports, 10 + node as u32);
        assert_eq!(described.release, format!("{node}.0"));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_data_directory_that_requires_a_newer_release_is_refused_and_not_changed() {
    let adjust: Adjust = Arc::new(|config| config.supports = 3);
    let mut cluster = Cluster::start(1, vec![0], adjust).await;
    let first = commit(&cluster.client(1), 0, "kept").await;
    cluster.nodes[&1].require_version(3).await.unwrap();
    // The required version never decreases.
    cluster.nodes[&1].require_version(2).await.unwrap();
    cluster.nodes[&1].shutdown().await;
    cluster.kill(1);

    let start = |supports| {
        let platform = Platform::os(&cluster.directory(1)).unwrap();
        let machine: Box<dyn Machine> = Box::new(Toy::default());
        let config = NodeConfig {
            supports,
            ..cluster.config(1)
        };
        Node::start(config, platform, BTreeMap::from([(0, machine)]))
    };
    match start(2).await.err() {
        Some(StartError::Storage(StorageError::NewerCluster { needs, supports })) => {
            assert_eq!((needs, supports), (3, 2));
        }
        other => panic!("{other:?}"),
    }
    cluster.open(1).await;
    // The state machine answers with the index at which it first applied the command.
    assert_eq!(commit(&cluster.client(1), 0, "kept").await, first);
}
