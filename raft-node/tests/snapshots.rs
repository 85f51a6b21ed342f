//! Goal: a new replica catches up over a slow link, a stalled transfer is repeated, and a damaged snapshot is
//! noticed and replaced.
//!
//! Method: a leader with a large snapshot and a purged log, and a learner behind a proxy that limits the rate of
//! each connection.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use raft_node::platform::Platform;
use raft_node::storage::StorageError;
use raft_node::types::SnapshotMeta;
use raft_node::{Machine, Node, StartError};
use test_disks::sim_disk::SimDisk;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::time::{Instant, sleep, sleep_until};
use toy::{Adjust, Cluster, Toy, commit, eventually, free_addresses};

use crate::{storage_support, toy};

const MIB: u64 = 1 << 20;
const SOON: Duration = Duration::from_secs(60);

/// The link to the learner.
struct Link {
    bytes_per_second: u64,
    /// Whether the first transfer stops after 1 MiB, with its connection open.
    stalls: bool,
    /// Connections that have carried more than 1 MiB, which only snapshots do.
    transfers: AtomicU64,
}

impl Link {
    fn new(bytes_per_second: u64, stalls: bool) -> Arc<Self> {
        Arc::new(Self {
            bytes_per_second,
            stalls,
            transfers: AtomicU64::new(0),
        })
    }

    fn transfers(&self) -> u64 {
        self.transfers.load(Ordering::SeqCst)
    }

    /// Starts node 2, and adds it as a learner at the address of a proxy.
    async fn add_learner(self: &Arc<Self>, cluster: &mut Cluster) {
        cluster.open(2).await;
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap().to_string();
        let (link, target) = (self.clone(), cluster.peers[&2].clone());
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(link.clone().forward(stream, target.clone()));
            }
        });
        let client = cluster.client(1);
        client.add_learner(0, 2, address, SOON).await.unwrap();
    }

    async fn forward(self: Arc<Self>, inbound: TcpStream, target: String) -> std::io::Result<()> {
        let outbound = TcpStream::connect(target).await?;
        inbound.set_nodelay(true)?;
        outbound.set_nodelay(true)?;
        let (mut requests, mut to_sender) = inbound.into_split();
        let (mut answers, mut to_receiver) = outbound.into_split();
        tokio::spawn(async move { tokio::io::copy(&mut answers, &mut to_sender).await });
        let (began, mut total, mut buffer) = (Instant::now(), 0, vec![0; 1 << 18]);
        loop {
            let count = requests.read(&mut buffer).await?;
            if count == 0 {
                return Ok(());
            }
            to_receiver.write_all(&buffer[..count]).await?;
            let was_small = total <= MIB;
            total += count as u64;
            if was_small && total > MIB {
                let earlier = self.transfers.fetch_add(1, Ordering::SeqCst);
                if self.stalls && earlier == 0 {
                    std::future::pending::<()>().await;
                }
            }
            sleep_until(began + Duration::from_millis(total * 1_000 / self.bytes_per_second)).await;
        }
    }
}

/// Node 1 alone, with a snapshot of `mib` MiB and an empty log. It replaces that snapshot after 20 entries.
async fn leader_with_snapshot(mib: u64, timeout_ms: u64) -> Cluster {
    let adjust: Adjust = Arc::new(move |config| {
        let me = config.node_id;
        config.peers.retain(|node, _| *node <= me);
        config.snapshot_timeout_ms = timeout_ms;
        (config.snapshot_every_entries, config.keep_log_entries) = (4, 0);
    });
    let mut cluster = Cluster::prepare(2, vec![0], adjust, Vec::new());
    cluster.open(1).await;
    let node = &cluster.nodes[&1];
    node.initialize().await.unwrap();
    let index = commit(&node.client(), 0, &format!("filler:{mib}")).await;
    while node.status()[0].snapshot_index < index {
        node.rewrite_snapshot(0).await.unwrap();
    }
    node.purge_log(0).await.unwrap();
    let is_purged = || node.backup_entries(0, index, index, 1).is_err();
    eventually("a purged log", || is_purged().then_some(())).await;
    cluster
}

fn snapshot_files(cluster: &Cluster, node: u64) -> Vec<PathBuf> {
    let files = std::fs::read_dir(cluster.directory(node).join("snapshots")).unwrap();
    files.map(|file| file.unwrap().path()).collect()
}

/// Flips a bit in the middle of node 1's snapshot.
async fn damage_snapshot(cluster: &Cluster) {
    let only = || Some(snapshot_files(cluster, 1)).filter(|files| files.len() == 1);
    let path = eventually("one snapshot", only).await.remove(0);
    let mut bytes = std::fs::read(&path).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    std::fs::write(path, bytes).unwrap();
}

/// The leader goes on during the transfer, for more entries than lead to a snapshot and a purge.
async fn catch_up(mib: u64, seconds: u64, timeout_ms: u64) {
    let mut cluster = leader_with_snapshot(mib, timeout_ms).await;
    let link = Link::new(mib * MIB / seconds, false);
    link.add_learner(&mut cluster).await;
    eventually("a transfer", || (link.transfers() > 0).then_some(())).await;
    let mut last = 0;
    for number in 0..30 {
        last = commit(&cluster.client(1), 0, &format!("meanwhile {number}")).await;
    }
    let mut applied = cluster.nodes[&2].applied(0).unwrap();
    let caught_up = applied.until(|at| at.index >= last);
    let caught_up = tokio::time::timeout(Duration::from_secs(2 * seconds) + SOON, caught_up).await;
    assert!(caught_up.unwrap().is_some());
    cluster.converge(0).await;
    assert_eq!(link.transfers(), 1, "no transfer was repeated");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_transfer_that_makes_progress_outlasts_the_timeout_and_the_leader_keeps_its_log() {
    catch_up(30, 6, 4_000).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "takes five minutes and 4 GiB of disk space"]
#[allow(clippy::print_stdout, reason = "a measurement")]
async fn a_new_replica_catches_up_with_1_gib_over_a_link_that_needs_five_minutes() {
    let began = Instant::now();
    catch_up(1_024, 300, 60_000).await;
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let peak = peak.and_then(|peak| peak.split_whitespace().next());
    let peak_mib = peak.unwrap().parse::<u64>().unwrap() >> 10;
    println!("{:.0?}; peak memory of both nodes: {peak_mib} MiB", began.elapsed());
    assert!(peak_mib < 256);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stalled_transfer_is_given_up_by_both_ends_and_repeated() {
    // More than the buffers of a connection take.
    let mut cluster = leader_with_snapshot(16, 1_500).await;
    let link = Link::new(1_000 * MIB, true);
    link.add_learner(&mut cluster).await;
    cluster.converge(0).await;
    assert!(link.transfers() >= 2);
    let is_clean = || snapshot_files(&cluster, 2).len() == 1;
    eventually("no temporary file", || is_clean().then_some(())).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_snapshot_that_turns_out_damaged_while_it_is_sent_is_replaced() {
    let mut cluster = leader_with_snapshot(6, 60_000).await;
    damage_snapshot(&cluster).await;
    Link::new(1_000 * MIB, false).add_learner(&mut cluster).await;
    commit(&cluster.client(1), 0, "the leader goes on").await;
    cluster.converge(0).await;
    assert_eq!(cluster.status(1, 0).stopped, None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_rewrites_a_snapshot_without_a_new_entry_and_refuses_to_start_from_a_damaged_one() {
    let mut cluster = leader_with_snapshot(6, 60_000).await;
    let before = cluster.status(1, 0);
    damage_snapshot(&cluster).await;
    cluster.nodes[&1].rewrite_snapshot(0).await.unwrap();
    assert_eq!(cluster.status(1, 0).snapshot_index, before.snapshot_index);
    cluster.nodes.remove(&1).unwrap().shutdown().await;
    cluster.open(1).await;
    assert!(cluster.status(1, 0).applied >= before.applied);

    cluster.nodes.remove(&1).unwrap().shutdown().await;
    damage_snapshot(&cluster).await;
    let mut config = cluster.config(1);
    config.listen = free_addresses(1)[&1].parse().unwrap();
    for _ in 0..200 {
        let platform = Platform::os(&cluster.directory(1)).unwrap();
        let machine: Box<dyn Machine> = Box::new(Toy::default());
        let started = Node::start(config.clone(), platform, [(0, machine)].into()).await;
        match started.err() {
            Some(StartError::Storage(StorageError::Damaged { .. })) => return,
            Some(StartError::Storage(StorageError::InUse { .. })) => {
                sleep(Duration::from_millis(50)).await;
            }
            other => panic!("{other:?}"),
        }
    }
    panic!("the directory stays locked");
}

#[tokio::test]
async fn parts_of_any_size_are_read_back_and_damage_in_each_is_found() {
    let disk = SimDisk::new(1);
    let storage = storage_support::open(&disk).await.unwrap();
    let (_, snapshots) = storage.group(1);
    snapshots.verify().await.expect("there is none");
    // Within a block, across two blocks, and so long that it is verified before it is read.
    let sizes = [0, 5, 1 << 20, 10 << 20, 7];
    let parts = sizes.map(|size| Bytes::from(vec![size as u8 ^ 3; size]));
    let meta = SnapshotMeta::default();
    snapshots.save(&meta, parts.to_vec()).await.unwrap();
    assert!(snapshots.load().await.unwrap().unwrap().snapshot == parts);

    let mut paths = disk.paths().into_iter();
    let path = paths.find(|path| path.ends_with(".snap")).unwrap();
    let length = disk.read(&path).unwrap().len();
    for at in [20, 1 << 19, 5 << 20, length - 1] {
        disk.flip_bit(&path, at, 0);
        let error = snapshots.verify().await.unwrap_err();
        assert!(matches!(error, StorageError::Damaged { .. }), "{error}");
        snapshots.save(&meta, parts.to_vec()).await.unwrap();
        snapshots.verify().await.unwrap();
    }
}
