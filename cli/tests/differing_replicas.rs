//! Goal (P14): the commands of docs/operators/differing-replicas.md find replicas that differ, and resume a group
//! without a majority.
//!
//! Method: the snapshots of stopped nodes are changed: of the system group on one node, and of a shard on two.

use std::time::Duration;

use catalogue::{Actor, AuditEntry, CatalogueCommand};
use http_client::{Connection, Request};
use ledger::{Command, ShardId};
use raft_node::platform::Platform;
use raft_node::storage::{Storage, StorageOptions};
use raft_node::{Entry, Machine, Stamp};
use server::config::Config;
use server::machines::{LedgerMachine, SystemMachine};

use crate::support::in_process::{TestCluster, TestProvider, await_ready, configs, open_event};
use crate::support::{call, succeed, usher};

/// Headings in docs/operators/differing-replicas.md.
pub const CHECK: &str = "Compare the replicas";
pub const TRUST: &str = "Resume a group without a majority";
/// Only detects that something hangs.
const TIMEOUT: Duration = Duration::from_secs(60);

/// Applies commands that are not in the log to a node's snapshot.
pub async fn corrupt(config: &Config, group: u32, count: usize) {
    let platform = Platform::os(&config.data_dir).unwrap();
    let (cluster, options) = (config.cluster_id.as_u128(), StorageOptions::default());
    let storage = Storage::open(platform, cluster, config.node_id, options);
    let storage = storage.await.unwrap();
    let (_, snapshots) = storage.group(group);
    let snapshot = snapshots.load().await.unwrap().expect("a snapshot");
    let (mut machine, command): (Box<dyn Machine>, _) = match group {
        0 => {
            let by = AuditEntry {
                id: 1,
                actor: Actor::CommandLine,
                request: "stray".to_owned(),
                action: "stray".to_owned(),
                about: String::new(),
            };
            let note = CatalogueCommand::AddAuditEntry;
            let command = catalogue::codec::encode_audited(Some(&by), &note);
            (Box::new(SystemMachine::default()), command)
        }
        _ => {
            let (machine, _) = LedgerMachine::new(ShardId(group as u16));
            (Box::new(machine), proto::encode_command(&Command::Tick))
        }
    };
    machine.restore(snapshot.snapshot).unwrap();
    let entry = Entry {
        index: snapshot.meta.last_log_id.expect("an entry").index,
        term: 1,
        stamp: Stamp {
            at_ms: machine.stamped_ms(),
            draw: [0; 32],
        },
        commands: &vec![command; count],
        awaited: false,
    };
    machine.apply(entry).unwrap();
    snapshots.save(&snapshot.meta, machine.save()).await.unwrap();
    storage.close().await;
}

/// Runs the manual's command for shard 1 and a node.
async fn follow(heading: &str, node: &Config) -> (i32, String) {
    let command = crate::operations::commands(heading).remove(0);
    let command = command.replace("10.0.0.1:8091", &node.admin.to_string());
    let command = command.replace("--group 3 --node 2", "--group 1 --node 1");
    usher(&command.split(' ').skip(1).collect::<Vec<_>>()).await
}

/// Waits until a node's status has a text, and returns the exit code.
async fn await_status(node: &Config, text: &str) -> i32 {
    let (admin, mut last) = (node.admin.to_string(), String::new());
    let found = tokio::time::timeout(TIMEOUT, async {
        loop {
            let code;
            (code, last) = usher(&["cluster", "status", "--admin", &admin]).await;
            if last.contains(text) {
                return code;
            }
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    });
    found.await.unwrap_or_else(|_| panic!("{text}\n{last}"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn differing_replicas_are_rebuilt_by_a_majority_or_by_the_operators_choice() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let mut nodes = configs(root.path(), 3, provider.address);
    for node in &mut nodes {
        (node.shards, node.raft.snapshot_every_entries) = (1, 2);
        node.raft.check_every_s = 0;
    }
    let cluster = TestCluster::start_new(nodes.clone()).await;
    open_event(&cluster).await;
    let has_snapshots = async {
        for (node, group) in [(2, 0), (1, 1), (2, 1)] {
            let request = Request::get("/admin/status");
            while call(nodes[node].admin, &request).await.1["groups"][group]["snapshot"] == 0 {
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    };
    tokio::time::timeout(TIMEOUT, has_snapshots).await.unwrap();
    cluster.stop().await;
    // From here on no log is purged, so that no leader's snapshot replaces a changed one.
    for node in &mut nodes {
        node.raft.snapshot_every_entries = 20_000;
    }
    let cluster = TestCluster::start(nodes.clone()).await;
    cluster.await_ready().await;
    let (code, refusal) = follow(TRUST, &nodes[0]).await;
    assert!(code == 1 && refusal.contains("no replica waits"), "{refusal}");
    cluster.stop().await;
    corrupt(&nodes[2], 0, 1).await;
    corrupt(&nodes[1], 1, 1).await;
    corrupt(&nodes[2], 1, 2).await;

    // One at a time, because a test cluster asserts that its nodes are equal.
    let mut running = Vec::new();
    for node in &nodes {
        running.push(TestCluster::start(vec![node.clone()]).await);
    }
    await_ready(&nodes, TIMEOUT).await;
    let (code, report) = follow(CHECK, &nodes[0]).await;
    let count = |text| report.matches(text).count();
    let found = ["equal to the", "DIFFERS from the majority", "no majority is equal"].map(count);
    assert_eq!((code, found), (1, [2, 1, 3]), "{report}");
    await_status(&nodes[2], "replica of group 0 differed at entry").await;
    for node in &nodes {
        assert_eq!(
            await_status(node, "WARNING: group 1 has halted: its replicas differ").await,
            1
        );
    }
    let mut connection = Connection::new(nodes[2].admin);
    let reply = connection.call(&Request::get("/metrics"), TIMEOUT).await;
    let metrics = String::from_utf8_lossy(reply.unwrap().body).into_owned();
    for (line, is_there) in [
        ("usher_raft_quarantined{group=\"0\"} 0\n", true),
        ("usher_raft_quarantined{group=\"1\"} 1\n", true),
        ("usher_raft_equal_entry{group=\"1\"} 0\n", true),
        ("usher_raft_halted_entry{group=\"1\"} 0\n", true),
        ("usher_raft_differing_entry{group=\"0\"} 0\n", false),
    ] {
        assert_eq!(metrics.contains(line), is_there, "{line}{metrics}");
    }

    let (code, said) = follow(TRUST, &nodes[1]).await;
    assert_eq!(code, 0, "{said}");
    for node in &nodes {
        await_status(node, "replica of group 1 differed at entry").await;
    }
    let (code, report) = follow(CHECK, &nodes[2]).await;
    assert!(
        code == 0 && report.contains("group 1: 3 replicas are equal"),
        "{report}"
    );
    let (_, audit_log) = call(nodes[1].admin, &Request::get("/admin/trail")).await;
    assert!(audit_log.to_string().contains("replica.trust"), "{audit_log}");
    let unknown = [
        "cluster",
        "check",
        "--group",
        "9",
        "--admin",
        &nodes[0].admin.to_string(),
    ];
    let (code, refusal) = usher(&unknown).await;
    assert!(code == 1 && refusal.contains("GROUP_UNKNOWN"), "{refusal}");
    succeed(&["cluster", "status", "--admin", &nodes[2].admin.to_string()]).await;
    futures::future::join_all(running.into_iter().map(TestCluster::stop)).await;
}
