//! Goal: a node whose disk is full, whose clock is wrong or whose data was lost does no harm to its cluster,
//! and a full disk and a wrong clock need no restart once they are corrected.
//!
//! Method: three nodes with real sockets, on simulated disks with quotas and with adjustable clocks.

use crate::toy;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use raft_node::health::Cause;
use raft_node::platform::{Clock, Platform};
use raft_node::storage::{SpaceLevel, StorageOptions};
use raft_node::{ProposeError, Role};
use test_disks::sim_disk::{CrashMode, SimDisk};
use toy::{Cluster, commit, eventually};

/// Something without progress for this time is reported as stuck; after four times as long, its node ends.
const STUCK_AFTER: Duration = Duration::from_millis(1_500);

/// An initialized cluster of three nodes on simulated disks.
async fn on_simulated_disks(
    storage: StorageOptions,
    keep_free_bytes: Option<u64>,
) -> (Cluster, BTreeMap<u64, SimDisk>) {
    let adjust: toy::Adjust = Arc::new(move |config| {
        if let Some(keep) = keep_free_bytes {
            config.keep_free_bytes = keep;
        }
        config.stuck_after_ms = STUCK_AFTER.as_millis() as u64;
    });
    let mut cluster = Cluster::prepare(3, vec![1], adjust, Vec::new());
    let disks: BTreeMap<u64, SimDisk> = (1..=3).map(|node| (node, SimDisk::new(node))).collect();
    let disk_of = disks.clone();
    cluster.adjust_platform = Arc::new(move |node, platform: &mut Platform| {
        platform.disk = disk_of[&node].mount();
    });
    cluster.storage = storage;
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    cluster.leader(1).await;
    (cluster, disks)
}

fn leave_free(disk: &SimDisk, bytes: u64) {
    disk.set_quota(Some(disk.used_bytes() + bytes));
}

/// Commits a command through node 1, repeating it after every error.
async fn commit_eventually(cluster: &Cluster, command: &'static [u8]) {
    let client = cluster.client(1);
    let committed = async {
        let propose = || client.propose(1, Bytes::from_static(command), Duration::from_secs(1));
        while propose().await.is_err() {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), committed).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_leader_whose_disk_is_full_transfers_its_leadership_and_may_lead_again_once_there_is_space() {
    let (cluster, disks) = on_simulated_disks(StorageOptions::default(), None).await;
    let full = cluster.leader(1).await;
    let other = full % 3 + 1;
    commit(&cluster.client(other), 1, "1 before").await;
    // The disk has some 32 MiB: less than the 2 % that should stay free, and much more than a quarter of
    // that.
    leave_free(&disks[&full], 400_000);
    eventually("another leader", || {
        let status = cluster.status(other, 1);
        status.leader.filter(|leader| *leader != full)
    })
    .await;
    let space = cluster.nodes[&full].health().disk_space();
    assert_eq!(space.level(), SpaceLevel::Short);
    assert!(cluster.nodes[&other].has_disk_space(), "the leader has space");
    commit(&cluster.client(full), 1, "2 meanwhile").await;
    // By then all nodes have exchanged health reports.
    tokio::time::sleep(Duration::from_secs(3)).await;
    let back = cluster.nodes[&other].transfer_leadership(1, full).await;
    let back = back.unwrap_err().to_string();
    assert!(back.contains("its disk is full"), "{back}");

    disks[&full].set_quota(None);
    eventually("space", || (space.level() == SpaceLevel::Ample).then_some(())).await;
    eventually("it may lead again", || {
        cluster.nodes[&full].health().unfit().is_none().then_some(())
    })
    .await;
    cluster.converge(1).await;
}

/// A placement may prefer the stopping node as the leader. The leadership was then transferred back to it
/// while it waited for its last requests.
#[tokio::test(flavor = "multi_thread")]
async fn no_leadership_is_transferred_to_a_node_that_stops() {
    let (cluster, _) = on_simulated_disks(StorageOptions::default(), None).await;
    let stopping = cluster.leader(1).await;
    let other = stopping % 3 + 1;
    commit(&cluster.client(other), 1, "1 before").await;
    // By then all nodes have exchanged health reports.
    tokio::time::sleep(Duration::from_secs(2)).await;
    cluster.nodes[&stopping].transfer_all_leaderships().await;
    let target = eventually("another leader", || {
        let status = cluster.status(other, 1);
        status.leader.filter(|leader| *leader != stopping)
    })
    .await;
    let back = cluster.nodes[&target].transfer_leadership(1, stopping).await;
    let back = back.unwrap_err().to_string();
    assert!(back.contains("it is being stopped"), "{back}");
    commit(&cluster.client(stopping), 1, "2 while it stops").await;
    let between = cluster.nodes[&other]
        .transfer_leadership(1, 6 - stopping - target)
        .await;
    between.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_are_refused_while_no_disk_has_space_and_accepted_afterwards() {
    let (cluster, disks) = on_simulated_disks(StorageOptions::default(), None).await;
    commit(&cluster.client(1), 1, "1 before").await;
    disks.values().for_each(|disk| leave_free(disk, 2_000));
    let refused = async {
        loop {
            let command = Bytes::from_static(b"2 meanwhile");
            let proposed = cluster.client(1).propose(1, command, Duration::from_secs(1)).await;
            if proposed == Err(ProposeError::DiskFull) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), refused).await.unwrap();
    // The refusal comes from the leader itself, and its peers learn of its disk from its next health report. Before
    // that report, the leadership may also have moved to a node whose disk seemed to have space.
    eventually("no node offers space", || {
        let mut nodes = cluster.nodes.values();
        nodes.all(|node| !node.has_disk_space()).then_some(())
    })
    .await;
    let read = cluster.client(2).read_index(1, Duration::from_secs(5)).await;
    assert!(read.is_ok(), "reads go on: {read:?}");

    disks.values().for_each(|disk| disk.set_quota(None));
    eventually("space", || cluster.nodes[&1].has_disk_space().then_some(())).await;
    commit_eventually(&cluster, b"3 after").await;
    cluster.converge(1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn writes_wait_while_the_disks_are_completely_full_and_no_node_ends() {
    let small = StorageOptions {
        segment_bytes: 4_096,
        segments_before_rewrite: 4,
        ..StorageOptions::default()
    };
    // Nothing is kept free, so that writes fail.
    let (cluster, disks) = on_simulated_disks(small, Some(0)).await;
    disks.values().for_each(|disk| leave_free(disk, 6_000));
    let mut number = 0;
    let disks_full = async {
        loop {
            number += 1;
            let command = Bytes::from(format!("{number} {}", "x".repeat(300)));
            // Refused, or unknown: the outcome does not matter here.
            let _ = cluster.client(1).propose(1, command, Duration::from_millis(500)).await;
            let spaces = cluster.nodes.values().map(|node| node.health().disk_space());
            let (waits, scarce) = spaces.fold((0, 0), |(waits, scarce), space| {
                let is_scarce = usize::from(space.level() == SpaceLevel::Scarce);
                (waits + usize::from(space.waiting_writes() > 0), scarce + is_scarce)
            });
            if waits >= 2 && scarce >= 2 {
                return;
            }
        }
    };
    tokio::time::timeout(Duration::from_secs(60), disks_full)
        .await
        .expect("the disks are full");
    tokio::time::sleep(Duration::from_secs(2)).await;
    for node in cluster.nodes.values() {
        let status = &node.status()[0];
        assert_ne!(status.role, Role::Stopped, "{:?}", status.stopped);
    }

    disks.values().for_each(|disk| disk.set_quota(None));
    eventually("nothing waits", || {
        let mut nodes = cluster.nodes.values();
        nodes
            .all(|node| node.health().disk_space().level() == SpaceLevel::Ample)
            .then_some(())
    })
    .await;
    commit_eventually(&cluster, b"9999999 after").await;
    cluster.converge(1).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_whose_disk_hangs_is_reported_as_stuck_and_ends_and_the_others_continue() {
    let (mut cluster, disks) = on_simulated_disks(StorageOptions::default(), None).await;
    cluster.nodes[&1].start_election(1).await.unwrap();
    eventually("node 1 leads", || {
        (cluster.status(2, 1).leader == Some(1)).then_some(())
    })
    .await;
    disks[&1].hang_syncs(true);
    // A disk that hangs for a short time has no consequences.
    let _ = cluster
        .client(2)
        .propose(1, Bytes::from_static(b"1 meanwhile"), Duration::from_secs(1))
        .await;
    disks[&1].hang_syncs(false);
    eventually("it makes progress", || {
        cluster.nodes[&1].health().stuck().is_empty().then_some(())
    })
    .await;
    commit_eventually(&cluster, b"2 after").await;

    disks[&1].hang_syncs(true);
    // One command is enough, because no write of this node completes.
    let _ = cluster
        .client(1)
        .propose(1, Bytes::from_static(b"3 meanwhile"), Duration::from_secs(1))
        .await;
    let stuck = eventually("it is reported as stuck", || {
        let stuck = cluster.nodes[&1].health().stuck();
        stuck.into_iter().find(|stuck| stuck.group.is_none())
    })
    .await;
    assert_eq!(stuck.cause, Cause::Log);
    let failure = tokio::time::timeout(Duration::from_secs(30), cluster.nodes[&1].failed())
        .await
        .expect("it ends");
    assert!(failure.stuck && failure.group.is_none(), "{failure:?}");
    for other in [2, 3] {
        assert!(cluster.nodes[&other].health().stuck().is_empty());
    }

    // Like an exit of the process with code 4: no file is closed, and the restarted node has a disk that
    // works.
    cluster.kill(1);
    let _ = disks[&1].crash(CrashMode::LoseUnsynced);
    disks[&1].hang_syncs(false);
    commit(&cluster.client(2), 1, "4 without it").await;
    cluster.open(1).await;
    cluster.converge(1).await;
}

/// A clock with an adjustable offset.
struct OffsetClock {
    clock: Arc<dyn Clock>,
    ahead_ms: Arc<AtomicI64>,
}

impl Clock for OffsetClock {
    fn now_ms(&self) -> u64 {
        let ahead_ms = self.ahead_ms.load(Ordering::SeqCst);
        self.clock.now_ms().saturating_add_signed(ahead_ms)
    }

    fn monotonic(&self) -> Duration {
        self.clock.monotonic()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_whose_clock_is_wrong_transfers_its_leadership_and_recovers_when_the_clock_is_corrected() {
    let mut cluster = Cluster::prepare(3, vec![1], Arc::new(|_| {}), Vec::new());
    let ahead_ms = Arc::new(AtomicI64::new(0));
    let offset = ahead_ms.clone();
    cluster.adjust_platform = Arc::new(move |node, platform: &mut Platform| {
        if node == 1 {
            platform.clock = Arc::new(OffsetClock {
                clock: platform.clock.clone(),
                ahead_ms: offset.clone(),
            });
        }
    });
    for node in 1..=3 {
        cluster.open(node).await;
    }
    cluster.nodes[&1].initialize().await.unwrap();
    cluster.leader(1).await;
    cluster.nodes[&1].start_election(1).await.unwrap();
    eventually("node 1 leads", || {
        (cluster.status(2, 1).leader == Some(1)).then_some(())
    })
    .await;

    ahead_ms.store(-60_000, Ordering::SeqCst);
    eventually("another leader", || {
        cluster.status(2, 1).leader.filter(|leader| *leader != 1)
    })
    .await;
    assert!(cluster.nodes[&1].health().clock_is_far());
    assert!(!cluster.nodes[&2].health().clock_is_far(), "most peers agree with it");
    let seen = eventually("an answer", || {
        let clocks = cluster.nodes[&2].health().clocks();
        clocks.get(&1).copied().filter(|clock| clock.ahead_ms < -30_000)
    })
    .await;
    assert!(
        (seen.ahead_ms + 60_000).unsigned_abs() <= seen.error_ms + 50,
        "{seen:?}"
    );

    ahead_ms.store(0, Ordering::SeqCst);
    eventually("it agrees again", || {
        (!cluster.nodes[&1].health().clock_is_far()).then_some(())
    })
    .await;
    commit(&cluster.client(1), 1, "1 after").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_voter_that_lost_its_data_ends_instead_of_taking_part() {
    let mut cluster = Cluster::start(3, vec![0, 1], Arc::new(|_| {})).await;
    for number in 1..=20 {
        commit(&cluster.client(1), 1, &format!("{number} sold")).await;
    }
    cluster.kill(3);
    let lost = cluster.directory(3);
    for _ in 0..200 {
        if std::fs::remove_dir_all(&lost).is_ok() {
            break;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    cluster.open(3).await;
    let failure = tokio::time::timeout(Duration::from_secs(20), cluster.nodes[&3].failed()).await;
    let failure = failure.expect("it ends");
    assert!(failure.reason.contains("node 3 votes in this cluster"), "{failure:?}");
    let status = cluster.status(3, 1);
    assert_eq!(
        (status.term, status.last_log_index),
        (0, 0),
        "it neither voted nor accepted entries"
    );
    commit(&cluster.client(1), 1, "21 sold").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_majority_can_initialize_a_cluster_and_absent_members_are_admitted_later() {
    let mut cluster = Cluster::prepare(3, vec![0], Arc::new(|_| {}), Vec::new());
    cluster.open(1).await;
    let refused = cluster.nodes[&1].initialize().await.unwrap_err();
    assert!(refused.to_string().contains("nodes [2, 3] do not answer"), "{refused}");
    assert_eq!(cluster.status(1, 0).voters.len(), 0, "nothing was changed");
    cluster.open(2).await;
    cluster.nodes[&1].initialize().await.unwrap();
    commit(&cluster.client(1), 0, "1 two of three").await;
    let mark = |cluster: &Cluster, node: u64| {
        let path = cluster.directory(node).join("admitted");
        std::fs::read_to_string(path).unwrap_or_default()
    };
    assert_eq!(
        (mark(&cluster, 1), mark(&cluster, 2)),
        ("admitted\nabsent 3\n".into(), "admitted\n".into())
    );
    cluster.open(3).await;
    cluster.converge(0).await;
    eventually("the absent member was admitted", || {
        (mark(&cluster, 1) == "admitted\n").then_some(())
    })
    .await;
    assert_eq!(mark(&cluster, 3), "admitted\n");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_idle_leader_passes_its_groups_on_or_else_refuses_commands() {
    let cluster = Cluster::start(3, vec![0, 1], Arc::new(|_| ())).await;
    let idle = cluster.leader(1).await;
    cluster.nodes[&idle].set_idle(true);
    eventually("another leader", || {
        cluster.status(idle, 1).leader.filter(|it| *it != idle)
    })
    .await;
    let client = cluster.client(idle);
    commit(&client, 1, "1 elsewhere").await;

    cluster.nodes.values().for_each(|node| node.set_idle(true));
    let command = Bytes::from_static(b"2 refused");
    let refused = client.propose(1, command, Duration::from_secs(1)).await;
    // The deadline can end during an attempt, whose outcome is then unknown.
    assert!(refused.is_err(), "{refused:?}");
    commit(&client, 0, "1 in the first group").await;

    cluster.nodes.values().for_each(|node| node.set_idle(false));
    let afterwards = commit(&client, 1, "3 afterwards").await;
    let first_applied = commit(&client, 1, "2 refused").await;
    assert!(first_applied > afterwards, "the refused command was applied");
}
