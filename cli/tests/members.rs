//! Goal: a cluster grows from three nodes to five and shrinks to four while buyers reserve seats, and no
//! granted reservation is lost.
//!
//! Method: real processes, the commands of an operator, and buyers who continue all the time. After status
//! 503 or without a response a buyer repeats the request with the same idempotency key. At the end every
//! buyer reads their orders, and `usher verify` compares the replicas.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use http_client::{Pool, Request, bearer};
use serde_json::{Value, json};
use support::{USHER, call, succeed, usher};
use workload::client::{ClusterClient, open_event};
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);

/// Runs a command that must be refused for this reason.
async fn refuse(args: &[&str], reason: &str) {
    let (code, text) = usher(args).await;
    assert!(code == 1 && text.contains(reason), "{code} {text}");
}

async fn members(admin: &str) -> Value {
    let address: SocketAddr = admin.parse().expect("an address");
    let (status, members) = call(address, &Request::get("/admin/members")).await;
    assert_eq!(status, 200, "{members}");
    members
}

/// A numeric field of every node, by id.
fn counts(members: &Value, field: &str) -> Vec<(u64, u64)> {
    let nodes = members["nodes"].as_array().expect("nodes");
    let count = |node: &Value| (node["id"].as_u64().unwrap(), node[field].as_u64().unwrap());
    nodes.iter().map(count).collect()
}

/// A node that joined. Dropping it kills the process.
struct JoinedNode {
    child: Child,
    http: SocketAddr,
    admin: SocketAddr,
}

impl Drop for JoinedNode {
    fn drop(&mut self) {
        // Fails if the process has exited already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Starts a node that joins through the member `contact`. Its configuration is that of node 1 with `change`
/// applied.
fn join(dir: &Path, id: u64, contact: u64, change: impl FnOnce(&mut toml::Table)) -> JoinedNode {
    let addresses = [(); 3].map(|()| free_address().expect("a free port"));
    let text = std::fs::read_to_string(dir.join("node-1.toml")).expect("node 1's file");
    let mut config: toml::Table = text.parse().expect("TOML");
    let data = dir.join(format!("node-{id}"));
    std::fs::create_dir_all(&data).expect("a directory");
    config.insert("node_id".into(), toml::Value::Integer(id as i64));
    config.insert("data_dir".into(), data.display().to_string().into());
    for (name, address) in ["http", "peer", "admin"].iter().zip(&addresses) {
        config.insert((*name).into(), address.to_string().into());
    }
    let peers = config["peers"].as_array().expect("peers").clone();
    let known = peers
        .into_iter()
        .find(|peer| peer["id"].as_integer() == Some(contact as i64));
    let mut me = toml::Table::new();
    me.insert("id".into(), toml::Value::Integer(id as i64));
    me.insert("addr".into(), addresses[1].to_string().into());
    let peers = vec![known.expect("the contact is a member"), me.into()];
    config.insert("peers".into(), peers.into());
    change(&mut config);
    let file = dir.join(format!("node-{id}.toml"));
    std::fs::write(&file, config.to_string()).expect("a file");
    let log = std::fs::File::create(dir.join(format!("node-{id}.log"))).expect("a log");
    let child = Command::new(USHER)
        .args(["start", "--join", "--exit-with-parent", "--config"])
        .arg(&file)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(log)
        .spawn();
    JoinedNode {
        child: child.expect("usher starts"),
        http: addresses[0],
        admin: addresses[2],
    }
}

/// Reserves seats until stopped. Returns every granted order with its buyer's headers.
async fn reserve_until_stopped(
    apis: Vec<SocketAddr>,
    event: String,
    buyer: u64,
    stop: Arc<AtomicBool>,
) -> Vec<(String, String)> {
    let all_apis = ClusterClient::new(&apis, 1);
    let pools: Vec<Pool> = apis.iter().map(|api| Pool::new(*api, 1)).collect();
    let mut granted = Vec::new();
    for number in 0_usize.. {
        if stop.load(Ordering::SeqCst) {
            break;
        }
        let subject = format!("buyer-{buyer}-{number}");
        let Ok(token) = open_event::token(&all_apis, &subject, "buyer").await else {
            continue;
        };
        let headers = format!("{}Idempotency-Key: {subject}\r\n", bearer(&token));
        let body = json!({ "event_id": event, "best_available": { "count": 2 } }).to_string();
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes());
        let request = request.with_headers(&headers);
        // The same request, to one node after the other, until the response is final.
        for attempt in 0_usize.. {
            let answer = pools[(number + attempt) % pools.len()].call(&request, TIMEOUT).await;
            match answer {
                Ok(answer) if matches!(answer.status, 200 | 201) => {
                    let order: Value = serde_json::from_slice(&answer.body).expect("an order");
                    let order = order["order_id"].as_str().expect("its id").to_owned();
                    granted.push((order, headers.clone()));
                    break;
                }
                Ok(answer) if matches!(answer.status, 409 | 429 | 500 | 503 | 504) && attempt < 200 => {}
                Err(_) if attempt < 200 => {}
                other => panic!("{subject}: {other:?}"),
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    granted
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_grows_to_five_nodes_and_shrinks_to_four_while_buyers_reserve() {
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(3, 2, dir.path());
    let started = Cluster::start_program(&plan, USHER.into()).await;
    let mut cluster = started.expect("all nodes are ready");
    let apis = cluster.http_addresses();
    let admins: Vec<String> = cluster.admin_addresses().iter().map(ToString::to_string).collect();
    succeed(&["cluster", "watch", "--admin", &admins[1]]).await;

    let sections: Vec<Value> = (0..4)
        .map(|number| json!({ "name": format!("S{number}"), "rows": 100, "seats_per_row": 100, "price": 1_000 }))
        .collect();
    let event = json!({
        "name": "Moving house",
        "venue": "Here and there",
        "opens_at": "2020-01-01T00:00:00Z",
        "currency": "EUR",
        "hold_seconds": 600,
        "max_per_order": 8,
        "max_per_buyer": 8,
        "queue": null,
        "spread": 2,
        "sections": sections,
    });
    let opened = open_event::create(&apis, &event).await.expect("an event");
    let stop = Arc::new(AtomicBool::new(false));
    // Node 1 is removed later, so buyers use the other two.
    let buyers: Vec<_> = (0..4)
        .map(|buyer| {
            tokio::spawn(reserve_until_stopped(
                apis[1..].to_vec(),
                opened.id.clone(),
                buyer,
                stop.clone(),
            ))
        })
        .collect();

    // Two more nodes, each of which finds the cluster through one member.
    let mut joined_nodes = [join(dir.path(), 4, 1, |_| {}), join(dir.path(), 5, 2, |_| {})];
    for _ in 0..200 {
        if counts(&members(&admins[2]).await, "replicas").len() == 5 {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    succeed(&["cluster", "watch", "--admin", &admins[2]]).await;
    // The new nodes may receive the complete list of members later than the others.
    for node in &joined_nodes {
        for _ in 0..200 {
            // Refused until the node has received the catalogue.
            let (_, seen) = call(node.admin, &Request::get("/admin/members")).await;
            if seen["nodes"].as_array().is_some_and(|nodes| nodes.len() == 5) {
                break;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
    let joined = members(&joined_nodes[1].admin.to_string()).await;
    assert_eq!(counts(&joined, "replicas"), [(1, 3), (2, 3), (3, 3), (4, 3), (5, 3)]);
    assert_eq!(counts(&joined, "votes"), [(1, 3), (2, 3), (3, 3), (4, 0), (5, 0)]);

    // A dry run shows the steps and changes nothing.
    let admin4 = joined_nodes[0].admin.to_string();
    let planned = succeed(&["cluster", "rebalance", "--dry-run", "--admin", &admin4]).await;
    assert!(planned.contains("vote"), "{planned}");
    assert_eq!(counts(&members(&admins[0]).await, "votes"), counts(&joined, "votes"));
    succeed(&["cluster", "rebalance", "--wait", "--timeout", "120", "--admin", &admin4]).await;
    let balanced = members(&admins[0]).await;
    let votes = counts(&balanced, "votes");
    assert_eq!(votes.iter().map(|(_, votes)| votes).sum::<u64>(), 9, "{votes:?}");
    assert!(votes.iter().all(|(_, votes)| (1..=2).contains(votes)), "{votes:?}");
    assert!(
        counts(&balanced, "leads").iter().all(|(_, leads)| *leads <= 1),
        "{balanced}"
    );

    // Node 1 is drained, is no longer ready for load balancers, and is removed.
    succeed(&[
        "cluster",
        "drain",
        "1",
        "--wait",
        "--timeout",
        "120",
        "--admin",
        &admins[1],
    ])
    .await;
    let drained = members(&admins[1]).await;
    assert_eq!(counts(&drained, "votes")[0], (1, 0));
    assert_eq!(counts(&drained, "leads")[0], (1, 0));
    let ready = Pool::new(apis[0], 1);
    let ready = ready.call(&Request::get("/readyz"), TIMEOUT).await.expect("an answer");
    assert_eq!(ready.status, 503);
    succeed(&[
        "cluster",
        "remove",
        "1",
        "--wait",
        "--timeout",
        "120",
        "--admin",
        &admins[1],
    ])
    .await;
    cluster.kill_node(0);
    let left = members(&admins[1]).await;
    assert_eq!(left["gone"], json!([1]));
    assert_eq!(counts(&left, "replicas"), [(2, 3), (3, 3), (4, 3), (5, 3)]);

    // Invalid changes are refused with the reason.
    for (command, reason) in [
        ("cluster add 1 --peer 127.0.0.1:9", "NODE_WAS_REMOVED"),
        ("cluster rebalance --replicas 5", "TOO_FEW_NODES"),
        ("cluster remove 77", "NODE_UNKNOWN"),
        ("cluster drain 77", "the members are [2, 3, 4, 5]"),
        ("cluster set-address 2 127.0.0.1:1", "is running"),
    ] {
        let mut args: Vec<&str> = command.split(' ').collect();
        args.extend(["--admin", &admins[1]]);
        refuse(&args, reason).await;
    }
    let mut foreign = join(dir.path(), 6, 2, |config| {
        config.insert("cluster_id".into(), "0190b1a0-0000-7000-8000-00000000000f".into());
    });
    // Not with `wait`, which closes standard input and so stops the node.
    let mut exit = None;
    for _ in 0..200 {
        exit = foreign.child.try_wait().expect("its status");
        if exit.is_some() {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let exit = exit.expect("a node of another cluster exits");
    let log = std::fs::read_to_string(dir.path().join("node-6.log")).expect("its log");
    assert!(!exit.success() && log.contains("another cluster"), "{log}");

    stop.store(true, Ordering::SeqCst);
    let mut orders = 0;
    let last = Pool::new(joined_nodes[1].http, 1);
    for buyer in buyers {
        for (order, headers) in buyer.await.expect("a buyer") {
            let path = format!("/api/v1/orders/{order}?consistency=linearizable");
            let request = Request::get(&path).with_headers(&headers);
            let answer = last.call(&request, TIMEOUT).await.expect("an answer");
            let body = String::from_utf8_lossy(&answer.body).into_owned();
            assert_eq!(answer.status, 200, "{order}: {body}");
            assert!(body.contains("held"), "{order}: {body}");
            orders += 1;
        }
    }
    assert!(orders > 20, "too few reservations: {orders}");
    eprintln!("{orders} reservations were granted");
    let (two, three, five) = (&admins[1], &admins[2], joined_nodes[1].admin.to_string());
    succeed(&["verify", two, three, &admin4, &five]).await;
    for node in &mut joined_nodes {
        let exit = node.child.try_wait().expect("its status");
        assert_eq!(exit, None, "it still runs");
    }
}

/// Whether node 1 has only its replica of the system group left, and nothing but files blocks its removal.
fn awaits_only_files(members: &Value) -> bool {
    let is_only_reason = members["blocked"][0]["group"].is_null() && members["blocked"][1].is_null();
    is_only_reason && counts(members, "replicas")[0] == (1, 1)
}

/// Node 1 dies with the only copy of a picture, so its removal has to wait for a decision.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_fetches_files_and_a_removal_waits_for_those_that_no_node_has() {
    const PICTURE: &[u8] = include_bytes!("../../sim-tests/src/workload/dot.png");
    let dir = tempfile::tempdir().expect("a directory");
    let started = Cluster::start_program(&Plan::new(3, 1, dir.path()), USHER.into()).await;
    let mut cluster = started.expect("all nodes are ready");
    let (apis, admin) = (cluster.http_addresses(), cluster.admin_addresses()[1].to_string());
    succeed(&["cluster", "watch", "--admin", &admin]).await;
    let token = open_event::token(&ClusterClient::new(&apis, 1), "olga", "organizer").await;
    let headers = bearer(&token.expect("a token"));
    let upload = Request::post("/api/v1/pictures", PICTURE).with_headers(&headers);
    let (status, answer) = call(apis[0], &upload).await;
    assert_eq!(status, 201, "{answer}");
    let id = answer["picture_id"].as_str().expect("an id");

    let _joined = join(dir.path(), 4, 2, |_| {});
    let copies = [2, 3, 4].map(|node| {
        dir.path()
            .join(format!("node-{node}/documents/{}", id.replace('-', "")))
    });
    let await_copies = async || {
        for _ in 0..600 {
            if copies.iter().all(|copy| copy.exists()) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("the file was not fetched");
    };
    await_copies().await;
    succeed(&["cluster", "watch", "--admin", &admin]).await;
    let abandon = ["cluster", "remove", "1", "--abandon-files", "--wait", "--admin", &admin];
    refuse(&abandon, "PLAN_BLOCKED").await;

    cluster.kill_node(0);
    for copy in &copies {
        std::fs::remove_file(copy).expect("it exists");
    }
    let path = format!("/api/v1/pictures/{id}");
    assert_eq!(call(apis[1], &Request::get(&path)).await.0, 503);
    let remove = ["cluster", "remove", "1", "--anyway", "--admin", &admin];
    let (mut is_recorded, mut seen) = (false, Value::Null);
    for _ in 0..600 {
        // Refused until the groups of node 1 have new leaders.
        is_recorded = is_recorded || usher(&remove).await.0 == 0;
        seen = members(&admin).await;
        if is_recorded && seen["steps"] == json!([]) && awaits_only_files(&seen) {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let reason = seen["blocked"][0]["reason"].as_str().unwrap_or_default();
    assert!(reason.contains("no node that answers has 1 of them"), "{seen}");
    succeed(&abandon).await;
    assert_eq!(members(&admin).await["gone"], json!([1]));

    assert_eq!(call(apis[1], &upload).await.0, 201);
    await_copies().await;
    assert_eq!(call(apis[2], &Request::get(&path)).await.0, 200);
    cluster.stop().await;
}
