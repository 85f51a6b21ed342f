//! Goal: when two of three nodes are lost for good, the third one makes a new cluster: it has everything that
//! this node had, the sale continues, and nodes of the old cluster cannot join.
//!
//! Method: real processes, and the commands of docs/operators/lost-majority.md. The two nodes are killed when the third
//! one has all entries, so nothing may be lost. `recover_truncated_logs.rs` tests recovery with missing
//! entries.

use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use http_client::Request;
use serde_json::{Value, json};
use support::purchases::{TestBuyer, best};
use support::{PICTURE, USHER, call, usher};
use workload::client::open_event;
use workload::local_cluster::{Cluster, Plan};

use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A node that this test starts itself. Dropping it kills the process.
struct Node(Child);

impl Drop for Node {
    fn drop(&mut self) {
        // Fails if the process has exited already.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn start(config: &Path) -> Node {
    let log = std::fs::File::create(config.with_extension("log")).expect("a log");
    let child = Command::new(USHER)
        .args(["start", "--exit-with-parent", "--config"])
        .arg(config)
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(log)
        .spawn();
    Node(child.expect("usher starts"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_of_three_nodes_makes_a_new_cluster_from_its_data() {
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(3, 2, dir.path());
    let started = Cluster::start_program(&plan, USHER.into()).await;
    let mut cluster = started.expect("all nodes are ready");
    let apis = cluster.http_addresses();
    let sections: Vec<Value> = (0..4)
        .map(|number| json!({ "name": format!("S{number}"), "rows": 10, "seats_per_row": 20, "price": 1_000 }))
        .collect();
    let event = json!({
        "name": "The last one", "venue": "Here", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 8, "queue": null, "spread": 2,
        "sections": sections,
    });
    let opened = open_event::create(&apis, &event).await.expect("an event");
    let mut orders = Vec::new();
    for number in 0..12 {
        let buyer = TestBuyer::sign_in(apis[number % 3], &format!("early-{number}")).await;
        orders.push((buyer.buy(&opened.id, best(2)).await, buyer.bearer));
    }

    let headers = format!("{}Content-Type: image/png\r\n", opened.organizer_header);
    let upload = Request::post("/api/v1/pictures", PICTURE).with_headers(&headers);
    let (status, picture) = call(apis[0], &upload).await;
    assert_eq!(status, 201, "{picture}");

    // Refused while the node runs, and while a majority survives.
    let file = |name: &str| dir.path().join(name).display().to_string();
    let (config_1, data_2) = (file("node-1.toml"), cluster.nodes[1].dir.display().to_string());
    let (code, text) = usher(&["recover", "--config", &config_1, "--dry-run"]).await;
    assert!(code == 1 && text.contains("in use by process"), "{code} {text}");
    // Until all nodes have all entries, and know that they are committed.
    tokio::time::sleep(Duration::from_secs(2)).await;
    cluster.kill_nodes(&[1, 2]);
    cluster.kill_node(0);
    let (code, text) = usher(&["recover", "--config", &config_1, "--also", &data_2, "--dry-run"]).await;
    assert!(
        code == 1 && text.contains("are a majority of every group"),
        "{code} {text}"
    );
    std::fs::remove_dir_all(&data_2).expect("node 2 loses its disk");

    // A dry run changes nothing, and the cluster's id has to be typed.
    let (code, text) = usher(&["recover", "--config", &config_1, "--dry-run"]).await;
    assert!(code == 0 && text.contains("WHAT MAY BE LOST"), "{code} {text}");
    let confirm = "--i-accept-that-answers-may-be-lost";
    let other = "0190b1a0-0000-7000-8000-00000000000f";
    let (code, text) = usher(&["recover", "--config", &config_1, confirm, other]).await;
    assert!(code == 2 && text.contains("Type it to confirm"), "{code} {text}");
    let data = cluster.nodes[0].dir.clone();
    let old_data = data.join("before-recovery");
    assert!(data.join("wal").exists() && !old_data.exists(), "nothing was changed");

    let text = std::fs::read_to_string(&config_1).expect("node 1's file");
    let mut old: toml::Table = text.parse().expect("TOML");
    let cluster_id = old["cluster_id"].as_str().expect("an id").to_owned();
    // A scheduled backup has recorded an erasure that this node's log lacks.
    let erased = json!([{"person_id": other, "erased_at": jiff::Timestamp::now().to_string()}]);
    let store = dir.path().join("backups");
    std::fs::create_dir_all(&store).expect("a directory");
    let list = store.join(format!("erased_{cluster_id}_{cluster_id}.json"));
    std::fs::write(list, erased.to_string()).expect("a file");
    let backup = toml::Table::from_iter([("to".to_owned(), file("backups").into())]);
    old.insert("backup".to_owned(), backup.into());
    std::fs::write(&config_1, toml::to_string(&old).expect("TOML")).expect("a file");
    let (code, text) = usher(&["recover", "--config", &config_1, confirm, &cluster_id]).await;
    assert!(code == 0 && text.contains("CLOSED"), "{text}");
    assert!(old_data.join("wal").exists() && data.join("recovery.json").exists());
    let (code, text) = usher(&["recover", "--config", &config_1, confirm, &cluster_id]).await;
    assert!(code == 2, "a second recovery is refused: {text}");

    let new_config = file("node-1.recovered.toml");
    let (code, text) = usher(&["backup", "reconcile", "--config", &new_config]).await;
    assert_eq!(code, 0, "nothing was lost, so no payments are left: {text}");
    let (code, text) = usher(&["backup", "reconcile", "--config", &new_config, "--apply"]).await;
    assert_eq!(code, 0, "{text}");
    let node = start(Path::new(&new_config));
    let start_time = Instant::now();
    loop {
        let (status, body) = call(apis[0], &Request::get("/readyz")).await;
        if status == 200 {
            break;
        }
        assert!(start_time.elapsed() < TIMEOUT, "{status} {body}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }

    // A node of the old cluster comes back. Meanwhile no order is lost, and the sale continues.
    let old_node_3 = start(&dir.path().join("node-3.toml"));
    for (order, headers) in &orders {
        let path = format!("/api/v1/orders/{order}?consistency=linearizable");
        let (status, body) = call(apis[0], &Request::get(&path).with_headers(headers)).await;
        assert_eq!((status, &body["status"]), (200, &json!("paid")), "{body}");
    }
    let picture = picture["picture_id"].as_str().expect("its id");
    let path = format!("/api/v1/pictures/{picture}");
    assert_eq!(call(apis[0], &Request::get(&path)).await.0, 200);
    for number in 0..4 {
        let buyer = TestBuyer::sign_in(apis[0], &format!("late-{number}")).await;
        buyer.buy(&opened.id, best(2)).await;
    }
    let admin = cluster.nodes[0].admin;
    let (_, listed) = call(admin, &Request::get("/admin/erased")).await;
    assert_eq!(listed[0]["person_id"], other, "{listed}");
    let (_, status) = call(admin, &Request::get("/admin/status")).await;
    assert_ne!(status["cluster_id"], json!(cluster_id));
    for group in status["groups"].as_array().expect("groups") {
        assert_eq!((&group["voters"], &group["leader"]), (&json!([1]), &json!(1)));
    }
    let start_time = Instant::now();
    let not_ready = loop {
        let (status, body) = call(apis[2], &Request::get("/readyz")).await;
        assert_ne!(status, 200, "{body}");
        if status == 503 || start_time.elapsed() > TIMEOUT {
            break body;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    };
    let missing = not_ready["missing"].to_string();
    assert!(missing.contains("leader") || missing.contains("fresh"), "{not_ready}");
    drop(old_node_3);
    drop(node);
    let mut code = 1;
    for _ in 0..100 {
        let text;
        (code, text) = usher(&["verify", &data.display().to_string()]).await;
        if code == 0 || !text.contains("in use") {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    assert_eq!(code, 0, "no promise was broken");
}
