//! Goal: when shard nodes or core nodes are lost, the commands name what is missing, backups go on, disks that return
//! are used, and a recovery reads the nodes that still run.
//!
//! Method: the last part of the story in `shard_nodes.rs`, whose nodes 4 to 6 have all votes of the shards.

use std::fs;
use std::path::{Path, PathBuf};

use ops::backup::manifest::Manifest;
use ops::backup::scheduled::{self, Job};
use server::config::{BackupSettings, Config};
use workload::local_cluster::Cluster;

use crate::support::purchases::{TestBuyer, best};
use crate::support::{eventually, metrics, succeed, usher};

pub async fn run(cluster: &mut Cluster, event: &str, dir: &Path) {
    two_shard_nodes_start_without_their_disks(cluster, event, dir).await;
    a_disk_returns_after_its_node_was_replaced(cluster).await;
    crate::lost_shard::run(cluster, event).await;
    a_core_node_that_was_down_recovers_the_orders_of_the_shard_nodes(cluster, event).await;
}

fn config_file(cluster: &Cluster, index: usize) -> String {
    cluster.nodes[index].dir.with_extension("toml").display().to_string()
}

fn disk(cluster: &Cluster, index: usize) -> PathBuf {
    cluster.nodes[index].dir.with_extension("disk")
}

fn start_without_disk(cluster: &mut Cluster, index: usize) {
    fs::rename(&cluster.nodes[index].dir, disk(cluster, index)).unwrap();
    cluster.start_node_with(index, &["--replace".to_owned()]).unwrap();
}

fn return_disk(cluster: &mut Cluster, index: usize) {
    cluster.kill_node(index);
    fs::remove_dir_all(&cluster.nodes[index].dir).unwrap();
    fs::rename(disk(cluster, index), &cluster.nodes[index].dir).unwrap();
}

async fn two_shard_nodes_start_without_their_disks(cluster: &mut Cluster, event: &str, dir: &Path) {
    let core = cluster.nodes[0].admin.to_string();
    cluster.kill_nodes(&[3, 4]);
    [3, 4].into_iter().for_each(|index| start_without_disk(cluster, index));

    eventually(async || {
        let log = fs::read_to_string(cluster.nodes[3].dir.with_extension("log")).unwrap();
        log.contains("no majority without this node's data")
            .then_some(())
            .ok_or(log)
    })
    .await;
    let (code, status) = usher(&["cluster", "status", "--admin", &core]).await;
    let warning = status
        .lines()
        .find(|line| line.contains("WARNING: shard 2 has no majority"));
    let is_helpful = |line: &str| line.contains(": 4, 5.") && line.contains("repair-shard --shard 1,2,3,4");
    assert!(code == 1 && warning.is_some_and(is_helpful), "{status}");
    eventually(async || {
        let leads = metrics(cluster.nodes[5].admin).await.sum("usher_raft_leads", &[]);
        (leads == 0.0).then_some(()).ok_or(format!("it leads {leads} groups"))
    })
    .await;

    let marked = dir.join("marked").display().to_string();
    let created = succeed(&["backup", "create", "--to", &marked, "--admin", &core]).await;
    assert!(created.contains("WARNING: shard 2 had no majority"), "{created}");
    let config = Config::load(Path::new(&config_file(cluster, 0))).unwrap();
    let job = Job {
        settings: BackupSettings {
            to: Some(dir.join("scheduled").display().to_string()),
            ..BackupSettings::default()
        },
        cluster: config.cluster_id,
        lineage: config.cluster_id,
        founding: None,
        node: 1,
        source: core.clone(),
        now_s: jiff::Timestamp::now().as_second(),
        due_after_s: 1,
        ..Job::default()
    };
    let report = scheduled::run(&job).await;
    assert_eq!((report.warning, report.lost_shards), (None, vec![1, 2, 3, 4]));

    for index in [3, 4] {
        return_disk(cluster, index);
        cluster.start_node(index).unwrap();
    }
    let berta = TestBuyer::sign_in(cluster.nodes[0].http, "berta").await;
    berta.buy(event, best(1)).await;
    let is_unchanged = |members: &server::admin::MembersView| members.nodes.iter().map(|node| node.id).eq(1..=6);
    cluster.await_members("the disks' return", is_unchanged).await.unwrap();
    let later = dir.join("later");
    succeed(&[
        "backup",
        "create",
        "--to",
        later.to_str().unwrap(),
        "--since",
        &marked,
        "--admin",
        &core,
    ])
    .await;
    let (later, _) = Manifest::read(&later).unwrap();
    assert!(later.previous.is_none() && later.lost_shards.is_empty(), "{later:?}");
}

async fn a_disk_returns_after_its_node_was_replaced(cluster: &mut Cluster) {
    cluster.kill_node(3);
    start_without_disk(cluster, 3);
    let replaced = cluster.await_members("the replacement", |members| members.gone.contains(&4));
    replaced.await.unwrap();

    return_disk(cluster, 3);
    let (code, text) = usher(&["start", "--config", &config_file(cluster, 3)]).await;
    assert!(code == 1 && text.contains("node 4 was replaced by node 1004"), "{text}");
    cluster.start_node_with(3, &["--replace".to_owned()]).unwrap();
    let is_back = |members: &server::admin::MembersView| {
        members.gone.contains(&1_004) && members.nodes.iter().any(|node| node.id == 2_004 && node.votes == 4)
    };
    cluster.await_members("the second replacement", is_back).await.unwrap();
}

async fn a_core_node_that_was_down_recovers_the_orders_of_the_shard_nodes(cluster: &mut Cluster, event: &str) {
    cluster.kill_node(0);
    let carla = TestBuyer::sign_in(cluster.nodes[1].http, "carla").await;
    carla.buy(event, best(1)).await;
    let config = config_file(cluster, 0);
    let (code, text) = usher(&["recover", "--config", &config, "--dry-run"]).await;
    assert!(code == 1 && text.contains("a majority of every group"), "{text}");

    cluster.kill_nodes(&[1, 2]);
    let id = Config::load(Path::new(&config)).unwrap().cluster_id.to_string();
    let recover = [
        "recover",
        "--config",
        &config,
        "--i-accept-that-answers-may-be-lost",
        &id,
    ];
    let (code, text) = usher(&[&recover[..], &["--write", "/dev/null/new.toml"]].concat()).await;
    assert!(code == 2 && text.contains("Nothing was changed"), "{text}");
    let text = succeed(&recover).await;
    for expected in [
        "nodes {5, 6, 2004} still run",
        "NOT READ: node 2 at",
        "the changes of groups [0] ",
        "ACCESS",
    ] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
    let new = config.replace(".toml", ".recovered.toml");
    let text = succeed(&["backup", "reconcile", "--config", &new]).await;
    assert!(text.contains("0 payments of lost orders"), "{text}");
}
