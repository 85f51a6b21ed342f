//! Goal: on SIGTERM a node transfers its leaderships and exits with 0 within seconds, although clients keep
//! connections open.
//!
//! Method: real processes. A stream of seat changes and an idle connection stay open while the node stops.

#![allow(
    clippy::zombie_processes,
    reason = "the process exits with its parent (--exit-with-parent)"
)]

use crate::support;

use std::io::{Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use http_client::{Connection, Request};
use serde_json::{Value, json};
use support::{USHER, call};
use workload::client::open_event;
use workload::local_cluster::{Cluster, Plan};

const TIMEOUT: Duration = Duration::from_secs(10);

/// Three nodes. The test starts the first one itself, to get its exit code.
struct ThreeNodes {
    dir: tempfile::TempDir,
    cluster: Cluster,
}

impl ThreeNodes {
    async fn start() -> (Self, Child) {
        let dir = tempfile::tempdir().expect("a directory");
        let plan = Plan::new(3, 2, dir.path());
        let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
        cluster.write_configs().expect("files");
        for index in 1..3 {
            cluster.start_node(index).expect("a node");
        }
        let mut nodes = Self { dir, cluster };
        let first = nodes.start_first();
        let ready = nodes.cluster.initialize().await;
        ready.expect("all nodes are ready");
        (nodes, first)
    }

    fn start_first(&self) -> Child {
        let log = std::fs::File::create(self.dir.path().join("first.log")).expect("a log");
        Command::new(USHER)
            .args(["start", "--exit-with-parent", "--config"])
            .arg(self.dir.path().join("node-1.toml"))
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(log)
            .spawn()
            .expect("usher starts")
    }

    /// Sends a request to the admin listener of the second node, and returns the status.
    async fn post(&self, path: &str, body: &Value) -> u16 {
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes());
        call(self.cluster.admin_addresses()[1], &request).await.0
    }

    /// The leader of each group, as the second node knows it; 0 if there is none.
    async fn leaders(&self) -> Vec<u64> {
        let request = Request::get("/admin/status");
        let (_, status) = call(self.cluster.admin_addresses()[1], &request).await;
        let groups = status["groups"].as_array().expect("groups").iter();
        groups.map(|group| group["leader"].as_u64().unwrap_or(0)).collect()
    }

    async fn await_leaders(&self, timeout: Duration, expected: impl Fn(&[u64]) -> bool) {
        let start = Instant::now();
        loop {
            let leaders = self.leaders().await;
            if expected(&leaders) {
                return;
            }
            assert!(start.elapsed() < timeout, "{leaders:?}");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

/// Sends SIGTERM and waits for the exit.
async fn stop(process: &mut Child) -> ExitStatus {
    let start = Instant::now();
    let kill = Command::new("kill").arg(process.id().to_string()).status();
    assert!(kill.expect("kill runs").success());
    loop {
        if let Some(exit) = process.try_wait().expect("its status") {
            eprintln!("exited after {:?}", start.elapsed());
            return exit;
        }
        assert!(start.elapsed() < TIMEOUT, "it waits for open connections");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_stopping_node_transfers_its_leaderships_and_does_not_wait_for_open_connections() {
    let (nodes, mut first) = ThreeNodes::start().await;
    let event = json!({
        "name": "Last call", "venue": "Here", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 8, "queue": null, "spread": 2,
        "sections": [{ "name": "A", "rows": 10, "seats_per_row": 10, "price": 1_000 }],
    });
    let opened = open_event::create(&nodes.cluster.http_addresses(), &event)
        .await
        .expect("an event");
    for group in 0..3 {
        let to_first = json!({ "group": group, "to": 1 });
        nodes.post("/admin/move-leader", &to_first).await;
    }
    nodes.await_leaders(TIMEOUT, |now| now == [1, 1, 1]).await;

    let api = nodes.cluster.http_addresses()[0];
    let mut stream = TcpStream::connect(api).expect("a connection");
    write!(
        stream,
        "GET /api/v1/events/{}/seats HTTP/1.1\r\nHost: x\r\nAccept: text/event-stream\r\n\r\n",
        opened.id
    )
    .expect("sent");
    let mut begin = [0; 12];
    stream.read_exact(&mut begin).expect("an answer");
    assert_eq!(&begin, b"HTTP/1.1 200");
    let mut idle = Connection::new(api);
    let livez = idle.call(&Request::get("/livez"), TIMEOUT).await.expect("an answer");
    assert_eq!(livez.status, 200);

    let exit = stop(&mut first).await;
    assert!(exit.success(), "{exit}");
    let log = std::fs::read_to_string(nodes.dir.path().join("first.log")).expect("its log");
    assert!(!log.contains("were aborted"), "{log}");
    let leaders = nodes.leaders().await;
    assert!(
        leaders.iter().all(|leader| [2, 3].contains(leader)),
        "all leaderships were transferred before the exit: {leaders:?}"
    );
}

/// Without this, a rolling restart moves all leaderships to the nodes that are restarted first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restarted_node_becomes_leader_of_its_group_again() {
    let (nodes, mut first) = ThreeNodes::start().await;
    let is_spread = |now: &[u64]| {
        let mut now = now.to_vec();
        now.sort_unstable();
        now == [1, 2, 3]
    };
    let start = Instant::now();
    while nodes.post("/admin/rebalance", &json!({})).await != 200 {
        assert!(start.elapsed() < TIMEOUT, "the members are not registered");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    nodes.await_leaders(TIMEOUT, is_spread).await;
    let before = nodes.leaders().await;

    let exit = stop(&mut first).await;
    assert!(exit.success(), "{exit}");
    let leaders = nodes.leaders().await;
    assert!(!leaders.contains(&1), "{leaders:?}");
    let _first = nodes.start_first();
    nodes.await_leaders(Duration::from_secs(40), |now| now == before).await;
}
