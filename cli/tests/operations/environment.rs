//! The cluster and the working directory in which the documented commands run.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

use http_client::{Pool, Request, bearer};
use serde_json::{Value, json};
use workload::client::ClusterClient;
use workload::client::open_event;
use workload::local_cluster::{Cluster, Plan};

const USHER: &str = env!("CARGO_BIN_EXE_usher");
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
const READY_TIMEOUT: Duration = Duration::from_secs(60);
/// The admin listener in the document's commands.
const DOCUMENTED_ADMIN: &str = "127.0.0.1:8091";

pub struct Environment {
    pub cluster: Cluster,
    pub dir: tempfile::TempDir,
}

impl Environment {
    /// A cluster with this number of nodes, all of which are ready.
    pub async fn ready(nodes: u64) -> Self {
        let mut environment = Self::started(nodes);
        environment.cluster.initialize().await.expect("all nodes are ready");
        environment.run("usher cluster watch").await;
        environment
    }

    /// Running nodes that are not initialized.
    pub fn started(nodes: u64) -> Self {
        let mut environment = Self::not_started(nodes);
        for index in 0..environment.cluster.nodes.len() {
            environment.cluster.start_node(index).expect("a node");
        }
        environment
    }

    /// Configuration files for this number of nodes, none of which is started.
    pub fn not_started(nodes: u64) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let plan = Plan::new(nodes, 2, dir.path());
        let cluster = Cluster::prepare(&plan, USHER.into()).expect("ports and a provider");
        cluster.write_configs().expect("files");
        Self { cluster, dir }
    }

    /// Kills all nodes, but not the payment provider.
    pub fn kill_all(&mut self) {
        let all: Vec<usize> = (0..self.cluster.nodes.len()).collect();
        self.cluster.kill_nodes(&all);
    }

    /// Replaces a created configuration file by that of node 1, as if an operator had filled it in.
    pub fn fill_in(&self, name: &str) {
        let created = self.dir.path().join(name);
        assert!(created.metadata().is_ok_and(|file| file.len() > 0), "{name}");
        std::fs::copy(self.dir.path().join("node-1.toml"), created).expect("a file");
    }

    /// Waits until all nodes pass a probe.
    pub async fn await_all(&self, probe: &str) {
        for address in self.cluster.http_addresses() {
            let (pool, start) = (Pool::new(address, 1), Instant::now());
            loop {
                let answer = pool.call(&Request::get(probe), REQUEST_TIMEOUT).await;
                match answer {
                    Ok(answer) if answer.status == 200 => break,
                    other => assert!(start.elapsed() < READY_TIMEOUT, "{probe}: {other:?}"),
                }
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        }
    }

    /// Runs a command that must succeed.
    pub async fn run(&self, command: &str) {
        let command = self.with_addresses(command);
        let (dir, line) = (self.dir.path().to_owned(), command.clone());
        let output = tokio::task::spawn_blocking(move || shell(&dir, &line));
        let output = output.await.expect("no panic");
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8_lossy(&text);
        eprintln!("$ {command}\n{text}");
        let status = output.status;
        assert!(status.success(), "{command}: {status}\n{text}");
    }

    /// Replaces the documented addresses.
    fn with_addresses(&self, command: &str) -> String {
        let admins = self.cluster.admin_addresses();
        let mut command = command.replace(DOCUMENTED_ADMIN, &admins[0].to_string());
        for (number, admin) in admins.iter().enumerate() {
            let node = number + 1;
            for host in [format!("HOST{node}:8091"), format!("n{node}.example:8091")] {
                command = command.replace(&host, &admin.to_string());
            }
        }
        let mut with_admin = ["usher cluster", "usher init"].iter();
        let uses_admin = with_admin.any(|prefix| command.starts_with(prefix));
        if uses_admin && !command.contains("--admin") {
            command = format!("{command} --admin {}", admins[0]);
        }
        command
    }

    /// Sends a request to the admin listener of the first node.
    pub async fn get(&self, path: &str) -> Value {
        let pool = Pool::new(self.cluster.nodes[0].admin, 1);
        let answer = pool.call(&Request::get(path), REQUEST_TIMEOUT).await;
        answer.expect("an answer").json().expect("JSON")
    }

    /// A numeric field of every node, by id.
    pub async fn node_counts(&self, field: &str) -> Vec<(u64, u64)> {
        let members = self.get("/admin/members").await;
        let nodes = members["nodes"].as_array().expect("nodes").iter();
        let count = |node: &Value| Some((node["id"].as_u64()?, node[field].as_u64()?));
        nodes.map(|node| count(node).expect("a number")).collect()
    }

    /// Creates an event and holds two of its seats.
    pub async fn hold_two_seats(&self) {
        let apis = self.cluster.http_addresses();
        let event = json!({
            "name": "Hamlet", "venue": "Globe", "opens_at": "2020-01-01T00:00:00Z",
            "currency": "EUR", "hold_seconds": 600, "max_per_order": 8, "max_per_buyer": 8,
            "queue": null,
            "sections": [{"name": "S", "rows": 4, "seats_per_row": 10, "price": 1_000}],
        });
        let opened = open_event::create(&apis, &event).await.expect("an event");
        let all_apis = ClusterClient::new(&apis, 1);
        let token = open_event::token(&all_apis, "ann", "buyer").await.expect("a token");
        let headers = format!("{}Idempotency-Key: one\r\n", bearer(&token));
        let body = json!({"event_id": opened.id, "best_available": {"count": 2}}).to_string();
        let request = Request::post("/api/v1/seats/reserve", body.as_bytes());
        let request = request.with_headers(&headers);
        let pool = Pool::new(self.cluster.http_addresses()[0], 1);
        for _ in 0..100 {
            let answer = pool.call(&request, REQUEST_TIMEOUT).await;
            if answer.is_ok_and(|answer| answer.status == 201) {
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("no reservation was granted");
    }
}

/// Runs a line in a shell in which `usher` is the program under test.
fn shell(dir: &Path, line: &str) -> std::process::Output {
    let program = PathBuf::from(USHER);
    let dir_of_program = program.parent().expect("a directory");
    let path = std::env::var("PATH").unwrap_or_default();
    let shell = Command::new("sh")
        .args(["-c", line])
        .current_dir(dir)
        .env("PATH", format!("{}:{path}", dir_of_program.display()))
        .output();
    shell.expect("there is a shell")
}
