//! Goal: a cluster grows by shard nodes and shards while it sells, and the operators' commands know the roles.
//!
//! Method: real processes, and the commands of the manual. The simulator covers crashes during the moves.

use std::collections::BTreeSet;
use std::time::Duration;

use http_client::Request;
use ops::backup::restore::restore;
use ops::verify::online::fetch;
use server::config::Role;
use workload::client::requests::TicketLimits;
use workload::client::{Buyer, open_event, requests};
use workload::local_cluster::{Cluster, Node, Plan, Roles};

use crate::support::in_process::{TestCluster, configs};
use crate::support::{USHER, call, eventually, succeed, usher};

const TIMEOUT: Duration = Duration::from_secs(60);

async fn create_event(cluster: &Cluster) -> String {
    let sections = vec![requests::seated_section("A".to_owned(), 10, 10, 1_000)];
    let event = requests::event(
        "Gala",
        "Hall",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 100,
        },
        sections,
    );
    let opened = open_event::submit(&cluster.http_addresses(), &event).await;
    opened.unwrap().id
}

async fn buy_for_each(cluster: &Cluster, events: &[String]) {
    for event in events {
        let nodes = cluster.http_addresses();
        let mut buyer = Buyer::sign_in(&nodes, "anna", event).await.unwrap();
        let order = eventually(async || {
            let answer = buyer.reserve_best(2).await;
            answer.order().ok_or(answer.json().to_string())
        });
        let order = order.await;
        assert_eq!(buyer.pay(&order, "pm_ok").await.json()["status"], "paid");
    }
}

async fn shards_of(node: &Node) -> BTreeSet<u32> {
    let groups = fetch::status(node.admin, TIMEOUT).await.unwrap().groups;
    let groups = groups.into_iter().map(|group| group.group);
    groups.filter(|group| *group != 0).collect()
}

/// Waits until every shard node has this number of shards.
async fn await_shards_per_node(cluster: &Cluster, count: usize) {
    for node in cluster.with_role(Role::Shard) {
        eventually(async || {
            let shards = shards_of(node).await;
            let found = format!("{} has {shards:?}", node.name());
            (shards.len() == count).then_some(()).ok_or(found)
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_selling_cluster_gets_shard_nodes_and_shards_and_is_verified_and_restored() {
    let dir = tempfile::tempdir().unwrap();
    let plan = Plan::new(3, 2, dir.path().join("cluster"));
    let mut cluster = Cluster::start_program(&plan, USHER.into()).await.unwrap();
    let core = cluster.nodes[0].admin.to_string();
    let mut events = vec![create_event(&cluster).await, create_event(&cluster).await];
    buy_for_each(&cluster, &events).await;

    let roles = Roles {
        shard_nodes: 3,
        fronts: 1,
    };
    cluster.add_roles(roles).await.unwrap();
    await_shards_per_node(&cluster, 2).await;
    buy_for_each(&cluster, &events).await;

    let add_shards = ["cluster", "add-shards", "--admin", &core, "--to"];
    let (code, text) = usher(&[&add_shards[..], &["1"]].concat()).await;
    assert_ne!(code, 0, "{text}");
    succeed(&[&add_shards[..], &["4"]].concat()).await;
    let has_four = cluster.await_members("adding shards", |members| members.shards == 4);
    has_four.await.unwrap();
    events.extend([create_event(&cluster).await, create_event(&cluster).await]);
    buy_for_each(&cluster, &events).await;
    for shard in fetch::replica(cluster.nodes[0].admin).await.unwrap().groups {
        assert_eq!(shard.sections.len(), 1, "one event in shard {}", shard.shard);
    }

    // Three replicas of four shards on four nodes.
    let newest = cluster.add_node(Role::Shard).await.unwrap();
    assert!(shards_of(&cluster.nodes[newest]).await.is_empty());
    let steps = succeed(&["cluster", "rebalance", "--dry-run", "--admin", &core]).await;
    assert!(steps.contains("node 8"), "{steps}");
    cluster.rebalance().await.unwrap();
    await_shards_per_node(&cluster, 3).await;
    cluster.kill_node(3);
    cluster.start_node(3).unwrap();
    cluster.await_all_ready(TIMEOUT).await.unwrap();
    await_shards_per_node(&cluster, 3).await;
    // The closed replicas are opened again.
    cluster.remove_member(newest).await.unwrap();
    await_shards_per_node(&cluster, 4).await;
    buy_for_each(&cluster, &events).await;

    let shard_node = &cluster.nodes[3];
    let (status, refusal) = call(shard_node.http, &Request::get("/api/v1/events")).await;
    let is_explained = refusal.to_string().contains("this is a shard node");
    assert!(status == 503 && is_explained, "{status} {refusal}");
    let only_shard_node = shard_node.admin.to_string();
    let (code, text) = usher(&["verify", &only_shard_node]).await;
    assert!(code != 0 && text.contains("core node"), "{text}");

    // The front and the shard nodes come first.
    let all = cluster.remaining().into_iter().rev();
    let all: Vec<String> = all.map(|it| cluster.nodes[it].admin.to_string()).collect();
    let listed = all.join(",");
    let status = succeed(&["cluster", "status", "--admin", &listed]).await;
    for name in ["front (", "shard node 4 (", "node 1 ("] {
        assert!(status.lines().any(|it| it.starts_with(name)), "{status}");
    }
    let top = succeed(&["top", "--once", "--admin", &listed]).await;
    assert!(top.contains("-  front") && top.contains("4  shard"), "{top}");
    let checked = succeed(&["cluster", "check", "--admin", &core]).await;
    assert!(checked.contains("group 4: 6 replicas are equal"), "{checked}");
    let provider = cluster.provider.address.to_string();
    let mut verify = vec!["verify", "--provider", &provider];
    verify.extend(all.iter().map(String::as_str));
    let verified = succeed(&verify).await;
    assert!(
        verified.contains("4 groups have equal replicas on 6 nodes"),
        "{verified}"
    );
    assert!(verified.contains("12 orders are paid"), "{verified}");

    let backup = dir.path().join("backup");
    let to = backup.to_str().unwrap();
    succeed(&["backup", "create", "--to", to, "--admin", &listed]).await;
    let mut restored = configs(&dir.path().join("restored"), 1, cluster.provider.address);
    let (_, status) = call(cluster.nodes[0].admin, &Request::get("/admin/status")).await;
    restored[0].lineage = Some(status["cluster_id"].as_str().unwrap().parse().unwrap());
    restored[0].secret = None;
    restore(&backup, &restored, None, None, &[]).await.unwrap();
    let restored = TestCluster::start(restored).await;
    restored.await_ready().await;
    let replica = fetch::replica(restored.configs[0].admin).await.unwrap();
    let orders = replica.groups.iter().flat_map(|shard| &shard.orders);
    assert_eq!(orders.filter(|order| order.is_paid()).count(), 12);
    restored.stop().await;

    crate::lost_voters::run(&mut cluster, &events[0], dir.path()).await;
}
