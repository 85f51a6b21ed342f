//! Goal: a panic of a state machine halts its group only, also after a restart. The group goes on with a
//! corrected release, or after an operator has skipped the entry, and its replicas stay equal.
//!
//! Method: nodes in one process with real sockets, as in `three_nodes.rs`. The state machines of the nodes in
//! [`Cluster::defective`] panic after they have applied [`toy::POISON`].

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use raft_node::backup::{LogEntry, OfflineReplica, SurvivingData};
use raft_node::platform::Platform;
use raft_node::{AdminError, Machine, Node, ProposeError, ReadError, Skip};
use toy::{Cluster, POISON, Toy, commit, eventually};

use crate::toy;

const SOON: Duration = Duration::from_secs(60);
const SKIP: Skip = Skip {
    dry_run: false,
    accept_loss: false,
};
const DRY_RUN: Skip = Skip { dry_run: true, ..SKIP };

/// Three nodes whose group 1 has halted, with the entry and the digest before it.
async fn halted_cluster(with_snapshot: bool) -> (Cluster, u64, [u8; 32]) {
    let mut cluster = Cluster::prepare(3, vec![0, 1], Arc::new(|_| {}), Vec::new());
    cluster.defective.extend([1, 2, 3]);
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    commit(&cluster.client(1), 1, "in the snapshot").await;
    if with_snapshot {
        for node in cluster.nodes.values() {
            node.build_snapshot(1).await.unwrap();
        }
    }
    commit(&cluster.client(1), 1, "in the log").await;
    let (_, digest) = cluster.converge(1).await.digest.unwrap();
    let poisoned = cluster.client(1).propose(1, POISON.into(), SOON).await;
    assert_eq!(poisoned, Err(ProposeError::OutcomeUnknown));
    let entry = await_halt(&cluster, 1).await;
    for node in 2..=3 {
        assert_eq!(await_halt(&cluster, node).await, entry);
    }
    (cluster, entry, digest)
}

async fn await_halt(cluster: &Cluster, node: u64) -> u64 {
    let halt = || cluster.status(node, 1).halt.filter(|halt| halt.has_state);
    eventually("a halt", halt).await.index
}

async fn restart(cluster: &mut Cluster, node: u64, is_corrected: bool) {
    cluster.nodes[&node].shutdown().await;
    cluster.kill(node);
    if is_corrected {
        cluster.defective.remove(&node);
    }
    cluster.open(node).await;
}

fn has_poison(entries: &[LogEntry]) -> bool {
    let mut replica = OfflineReplica::empty(Toy::default());
    for entry in entries {
        replica.apply(entry).unwrap();
    }
    let parts = replica.machine().save();
    parts.iter().any(|part| part.ends_with(POISON.as_bytes()))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_panic_halts_one_group_until_all_replicas_skip_its_entry() {
    let (mut cluster, entry, digest) = halted_cluster(true).await;
    let client = cluster.client(1);
    let refused = client.propose(1, Bytes::from("refused"), SOON).await;
    assert_eq!(refused, Err(ProposeError::Halted));
    commit(&client, 0, "the other group goes on").await;

    cluster.nodes[&3].shutdown().await;
    cluster.kill(3);
    let unconfirmed = client.skip_entry(1, entry, SKIP, SOON).await;
    assert!(
        matches!(unconfirmed, Err(AdminError::Refused(_))),
        "node 3 may have applied it"
    );
    cluster.open(3).await;
    for node in 1..=3 {
        assert_eq!(await_halt(&cluster, node).await, entry);
        cluster.nodes[&node].build_snapshot(1).await.unwrap();
        let status = cluster.status(node, 1);
        assert_eq!(status.digest, Some((entry - 1, digest)), "nothing is half-changed");
        assert!(status.halt.unwrap().reason.contains(POISON));
    }
    let another = client.skip_entry(1, entry - 1, SKIP, SOON).await;
    assert!(
        matches!(another, Err(AdminError::Refused(_))),
        "that one was acknowledged"
    );
    // The link to the restarted node needs a moment.
    while client.read_index(1, SOON).await != Ok(entry - 1) {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(client.skip_entry(1, entry, DRY_RUN, SOON).await, Ok(None));
    for node in 1..=3 {
        assert!(
            cluster.status(node, 1).snapshot_index < entry,
            "the log keeps the entry"
        );
    }
    client.skip_entry(1, entry, SKIP, SOON).await.unwrap();
    eventually("the end of the halt", || {
        cluster.status(1, 1).halt.is_none().then_some(())
    })
    .await;
    assert!(commit(&client, 1, "in the log").await < entry, "it is kept");
    let again = client.skip_entry(1, entry, SKIP, SOON).await;
    assert!(matches!(again, Err(AdminError::Refused(_))));

    // A corrected release does not apply the entry either.
    restart(&mut cluster, 2, true).await;
    commit(&client, 1, "afterwards").await;
    cluster.converge(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_corrected_release_applies_the_entry_node_by_node() {
    let (mut cluster, entry, _) = halted_cluster(false).await;
    let saved = cluster.nodes[&1].backup_entries(1, 0, u64::MAX, usize::MAX);
    assert!(!has_poison(&saved.unwrap()), "a backup ends before the entry");

    restart(&mut cluster, 1, true).await;
    commit(&cluster.client(1), 1, "the corrected node leads").await;
    let skipped = cluster.client(2).skip_entry(1, entry, SKIP, SOON).await;
    assert!(matches!(skipped, Err(AdminError::Refused(_))), "it would lose a change");
    restart(&mut cluster, 2, true).await;
    let is_left_behind = || cluster.status(3, 1).halt.filter(|halt| halt.is_left_behind);
    eventually("a majority that goes on", is_left_behind).await;
    restart(&mut cluster, 3, true).await;
    assert_eq!(commit(&cluster.client(3), 1, POISON).await, entry);
    cluster.converge(1).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_acknowledged_entry_that_panics_after_an_upgrade_is_not_skipped() {
    for nodes in [1, 3] {
        let mut cluster = Cluster::prepare(nodes, vec![1], Arc::new(|_| {}), Vec::new());
        for node in 1..=nodes {
            cluster.open(node).await;
        }
        cluster.nodes[&1].initialize().await.unwrap();
        let entry = commit(&cluster.client(1), 1, POISON).await;
        let later = commit(&cluster.client(1), 1, "acknowledged").await;
        cluster.converge(1).await;
        for node in (1..=nodes).rev() {
            cluster.defective.insert(node);
            restart(&mut cluster, node, false).await;
        }
        for node in 1..=nodes {
            assert_eq!(await_halt(&cluster, node).await, entry);
        }
        let client = cluster.client(1);
        let overruled = Skip {
            accept_loss: true,
            ..DRY_RUN
        };
        // The links between the restarted nodes need a moment.
        while client.skip_entry(1, entry, overruled, SOON).await.is_err() {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        let skipped = client.skip_entry(1, entry, SKIP, SOON).await;
        assert!(matches!(skipped, Err(AdminError::Refused(_))), "{skipped:?}");
        let read = client.read_index(1, SOON).await;
        assert_eq!(read, Err(ReadError::Halted), "the state is not current");

        for node in 1..=nodes {
            restart(&mut cluster, node, true).await;
        }
        assert_eq!(commit(&cluster.client(1), 1, "acknowledged").await, later);
    }
}

/// A node that stops before it has written the snapshot behind the marker has the skipped entry in its log.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_replay_applies_a_skipped_entry() {
    let mut cluster = Cluster::prepare(1, vec![1], Arc::new(|_| {}), Vec::new());
    cluster.defective.insert(1);
    cluster.open(1).await;
    cluster.nodes[&1].initialize().await.unwrap();
    let client = cluster.client(1);
    let kept = commit(&client, 1, "kept").await;
    let poisoned = client.propose(1, POISON.into(), SOON).await;
    assert_eq!(poisoned, Err(ProposeError::OutcomeUnknown));
    let entry = await_halt(&cluster, 1).await;
    let delay = cluster.snapshot_delay.clone().lock_owned().await;
    client.skip_entry(1, entry, SKIP, SOON).await.unwrap();
    let later = commit(&client, 1, "later").await;
    let saved = cluster.nodes[&1].backup_entries(1, 0, u64::MAX, usize::MAX);
    let saved = saved.unwrap();
    assert!(saved.len() as u64 > later && !has_poison(&saved), "in a backup");
    cluster.nodes[&1].shutdown().await;
    // The copy has no snapshot, whenever the old node ends.
    let (stopped, copy) = (cluster.directory(1), cluster.directory(2));
    copy_directory(&stopped, &copy);
    drop(delay);

    let data = SurvivingData::open(Platform::os(&copy).unwrap()).await.unwrap();
    let group = data.group(1).await.unwrap();
    assert!(
        group.snapshot.is_none() && !has_poison(&group.entries),
        "for verify and recover"
    );
    data.close().await;

    let machine: Box<dyn Machine> = Box::new(Toy::default());
    let platform = Platform::os(&copy).unwrap();
    let corrected = Node::start(cluster.config(1), platform, [(1, machine)].into());
    let corrected = corrected.await.unwrap();
    let runs = || corrected.status().into_iter().find(|group| group.applied >= later);
    eventually("the replay", runs).await;
    let client = corrected.client();
    assert_eq!(commit(&client, 1, "kept").await, kept);
    assert_eq!(commit(&client, 1, "later").await, later);
    assert!(commit(&client, 1, POISON).await > later, "with a corrected release");
}

fn copy_directory(from: &Path, to: &Path) {
    std::fs::create_dir(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_directory(&entry.path(), &target);
        } else {
            std::fs::copy(entry.path(), target).unwrap();
        }
    }
}
