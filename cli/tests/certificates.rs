//! Goal: nodes with certificates accept only clients with a valid certificate, each within its role; and
//! authority and certificates can be replaced during a sale without a failed request.
//!
//! Method: real processes, with the commands and settings that operators use: `usher cert`, `[tls]`,
//! `--tls-...`.

use crate::support;

use std::io::Read;
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use http_client::{Pool, Request, Target, bearer};
use raft_node::front::FrontClient;
use raft_node::platform::Platform;
use raft_node::platform::tls::{Tls, TlsFiles};
use raft_node::{Directory, NodeConfig};
use serde_json::json;
use support::front_process::FrontProcess;
use support::{USHER, eventually};
use workload::client::requests::TicketLimits;
use workload::client::{Buyer, ClusterClient, open_event, requests};
use workload::local_cluster::{Cluster, Plan};

const TIMEOUT: Duration = Duration::from_secs(60);
/// Nodes check every five seconds whether a certificate file was replaced.
const RELOAD_TIME: Duration = Duration::from_secs(11);

/// A cluster of three nodes with certificates.
struct TlsCluster {
    cluster: Cluster,
    root: tempfile::TempDir,
    cluster_id: String,
}

impl TlsCluster {
    async fn start() -> Self {
        let root = tempfile::tempdir().unwrap();
        let plan = Plan::new(3, 1, root.path().join("cluster"));
        let cluster = Cluster::prepare(&plan, USHER.into()).unwrap();
        cluster.write_configs().unwrap();
        let mut tls_cluster = Self {
            cluster_id: String::new(),
            root,
            cluster,
        };
        let config = tls_cluster.config(1);
        let line = config.lines().find(|line| line.starts_with("cluster_id"));
        tls_cluster.cluster_id = line.unwrap().split('"').nth(1).unwrap().to_owned();
        tls_cluster.create_certificates("first", &tls_cluster.cluster_id);
        tls_cluster.install_certificates("first", &["first"]);
        for node in 1..=3 {
            let installed = tls_cluster.installed(node);
            let tls = format!(
                "\n[tls]\nca = {:?}\ncert = {:?}\nkey = {:?}\n",
                installed.join("ca.pem"),
                installed.join("cert.pem"),
                installed.join("key.pem")
            );
            let path = tls_cluster.config_path(node);
            std::fs::write(path, tls_cluster.config(node) + &tls).unwrap();
            tls_cluster.cluster.start_node(node - 1).unwrap();
        }
        for index in 0..3 {
            let alive = tls_cluster.cluster.await_probe(index, "/livez", "alive", TIMEOUT);
            alive.await.unwrap();
        }
        let output = tls_cluster.run_as("first", "anna", 1, &["init"]);
        assert!(output.status.success(), "{output:?}");
        tls_cluster.cluster.await_all_ready(TIMEOUT).await.unwrap();
        tls_cluster
    }

    fn config_path(&self, node: usize) -> PathBuf {
        self.root.path().join(format!("cluster/node-{node}.toml"))
    }

    fn config(&self, node: usize) -> String {
        std::fs::read_to_string(self.config_path(node)).unwrap()
    }

    /// Directory of the certificate files that a node uses.
    fn installed(&self, node: usize) -> PathBuf {
        self.root.path().join(format!("installed-{node}"))
    }

    /// Directory of an authority and of the certificates that it signed.
    fn certs(&self, authority: &str) -> PathBuf {
        self.root.path().join(authority)
    }

    /// Creates an authority, and certificates for all nodes and fronts, for the operator anna and the reader
    /// prometheus.
    fn create_certificates(&self, authority: &str, cluster_id: &str) {
        let create = |args: &str| {
            let mut command = Command::new(USHER);
            command.arg("cert").args(args.split_whitespace());
            command.arg("--dir").arg(self.certs(authority));
            let output = command.output().unwrap();
            assert!(output.status.success(), "{args}: {output:?}");
        };
        create("create-ca");
        for node in 1..=3 {
            create(&format!(
                "create-node --cluster-id {cluster_id} --node {node} --host 127.0.0.1"
            ));
        }
        create(&format!("create-front --cluster-id {cluster_id} --host 127.0.0.1"));
        for (role, name) in [("operator", "anna"), ("reader", "prometheus")] {
            create(&format!(
                "create-client --cluster-id {cluster_id} --role {role} --name {name}"
            ));
        }
    }

    /// Installs certificates signed by one authority, and the list of trusted authorities, on all nodes.
    fn install_certificates(&self, signer: &str, trusted: &[&str]) {
        for node in 1..=3 {
            let dir = self.installed(node);
            std::fs::create_dir_all(&dir).unwrap();
            let read = |authority: &str, file: &str| std::fs::read_to_string(self.certs(authority).join(file)).unwrap();
            let ca: String = trusted.iter().map(|name| read(name, "ca.pem")).collect();
            replace(&dir.join("ca.pem"), &ca);
            replace(&dir.join("key.pem"), &read(signer, &format!("node-{node}.key")));
            replace(&dir.join("cert.pem"), &read(signer, &format!("node-{node}.pem")));
        }
    }

    /// Runs a command against one node, with the certificate of this user that the authority signed.
    fn run_as(&self, authority: &str, user: &str, node: usize, args: &[&str]) -> Output {
        let certs = self.certs(authority);
        let mut command = Command::new(USHER);
        command
            .args(args)
            .args(["--admin", &self.cluster.nodes[node - 1].admin.to_string()])
            .arg("--tls-ca")
            .arg(certs.join("ca.pem"))
            .arg("--tls-cert")
            .arg(certs.join(format!("{user}.pem")))
            .arg("--tls-key")
            .arg(certs.join(format!("{user}.key")));
        command.output().unwrap()
    }

    /// The metrics of the first node, read with this user's certificate.
    async fn metrics_as(&self, user: &str) -> String {
        let certs = self.certs("first");
        let files = TlsFiles {
            ca: certs.join("ca.pem"),
            cert: certs.join(format!("{user}.pem")),
            key: certs.join(format!("{user}.key")),
        };
        let tls = Tls::load_client(files, &["http/1.1"]).unwrap().client();
        let admin = self.cluster.nodes[0].admin;
        let node = Pool::new(Target::with_tls(admin, admin.ip().into(), tls), 1);
        let answer = node.call(&Request::get("/metrics"), TIMEOUT).await.unwrap();
        String::from_utf8_lossy(&answer.body).into_owned()
    }
}

/// Replaces a file atomically.
fn replace(path: &Path, text: &str) {
    let new = path.with_extension("new");
    std::fs::write(&new, text).unwrap();
    std::fs::rename(new, path).unwrap();
}

fn error_of(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Checks that a listener closes a connection without TLS, and does not answer the request.
fn check_plain_connection_refused(address: SocketAddr, request: &[u8]) {
    use std::io::Write;
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(TIMEOUT)).unwrap();
    stream.write_all(request).unwrap();
    let mut answer = Vec::new();
    // The connection may also be reset.
    let _ = stream.read_to_end(&mut answer);
    assert!(answer.len() < 16, "at most a TLS alert: {answer:?}");
}

/// A front sells with its certificate, which permits no other command. No other certificate permits what a front does.
async fn check_front(tls_cluster: &TlsCluster) {
    let files = |user: &str| {
        let certs = tls_cluster.certs("first");
        TlsFiles {
            ca: certs.join("ca.pem"),
            cert: certs.join(format!("{user}.pem")),
            key: certs.join(format!("{user}.key")),
        }
    };
    let TlsFiles { ca, cert, key } = files("front");
    let settings = format!("[tls]\nca = {ca:?}\ncert = {cert:?}\nkey = {key:?}");
    let front = FrontProcess::start(&tls_cluster.config_path(1), &settings);
    front.await_readiness(200, "").await;
    let sections = vec![requests::standing_section("Floor".to_owned(), 9, 100)];
    let event = requests::event(
        "Gala",
        "Hall",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 4,
        },
        sections,
    );
    let event = open_event::submit(&[front.http], &event).await.unwrap().id;
    let mut buyer = Buyer::sign_in(&[front.http], "ben", &event).await.unwrap();
    assert_eq!(buyer.reserve_best(1).await.status, 201);
    let output = tls_cluster.run_as("first", "front", 1, &["cluster", "status"]);
    assert!(error_of(&output).contains("ROLE_MISSING"), "{output:?}");

    let client = |user: &str| {
        let nodes = tls_cluster.cluster.nodes.iter();
        let peers = nodes.map(|node| (node.id, node.peer.to_string())).collect();
        let id = uuid::Uuid::parse_str(&tls_cluster.cluster_id).unwrap();
        let mut config = NodeConfig::new(id.as_u128(), 0, front.http, peers, Vec::new());
        config.tls = Some(Arc::new(Tls::load_client(files(user), &["h2"]).unwrap()));
        let directory = Directory {
            addresses: config.peers.clone(),
            replicas: [(1, vec![1, 2, 3])].into(),
        };
        let client = FrontClient::new(config, Platform::os_clock(), &*Platform::os_entropy());
        client.set_directory(directory);
        client
    };
    let propose = async |client: &FrontClient, command: &ledger::Command| {
        let command = proto::encode_command(command);
        client.propose(1, command, Duration::from_secs(1)).await
    };
    let join = ledger::Command::JoinQueue {
        event: ledger::EventId(7),
        buyers: vec![ledger::BuyerId(7)],
        mailboxes: Vec::new(),
    };
    let [as_front, as_operator] = ["front", "anna"].map(client);
    eventually(async || propose(&as_front, &join).await.map_err(|it| it.to_string())).await;
    assert!(propose(&as_front, &ledger::Command::ResetClock).await.is_err());
    assert!(propose(&as_operator, &join).await.is_err());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_clients_with_a_certificate_of_the_cluster_are_accepted_each_within_its_role() {
    let tls_cluster = TlsCluster::start().await;
    let status = ["cluster", "status"];
    for user in ["anna", "prometheus"] {
        let output = tls_cluster.run_as("first", user, 2, &status);
        assert!(output.status.success(), "{user}: {output:?}");
    }
    // A reader cannot change anything.
    let output = tls_cluster.run_as("first", "prometheus", 1, &["init"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(error_of(&output).contains("ROLE_MISSING"), "{}", error_of(&output));
    // The audit log has the name in the certificate, and the expiry of certificates is a metric.
    let output = tls_cluster.run_as("first", "prometheus", 1, &["audit-log"]);
    let init = "cluster.init      1 shards  by certificate anna (operator)";
    assert!(String::from_utf8_lossy(&output.stdout).contains(init), "{output:?}");
    let metrics = tls_cluster.metrics_as("prometheus").await;
    let expiries = metrics
        .lines()
        .filter(|line| line.starts_with("usher_certificate_expires_seconds{"));
    assert_eq!(expiries.count(), 2, "{metrics}");
    // Certificates of nodes and of other clusters have no role.
    let output = tls_cluster.run_as("first", "node-2", 1, &status);
    assert!(error_of(&output).contains("ROLE_MISSING"), "{}", error_of(&output));
    let other = uuid::Uuid::from_u128(7).to_string();
    let mut command = Command::new(USHER);
    let args = format!("cert create-client --cluster-id {other} --role operator --name eve --dir");
    command.args(args.split_whitespace()).arg(tls_cluster.certs("first"));
    assert!(command.output().unwrap().status.success());
    let output = tls_cluster.run_as("first", "eve", 1, &status);
    assert!(error_of(&output).contains("ROLE_MISSING"), "{}", error_of(&output));
    check_front(&tls_cluster).await;
    // Neither side accepts a certificate that another authority signed.
    tls_cluster.create_certificates("other", &tls_cluster.cluster_id);
    let output = tls_cluster.run_as("other", "anna", 1, &status);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    std::fs::copy(
        tls_cluster.certs("first").join("ca.pem"),
        tls_cluster.certs("other").join("ca.pem"),
    )
    .unwrap();
    let output = tls_cluster.run_as("other", "anna", 1, &status);
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    // Connections without a certificate are refused by both listeners.
    let admin = tls_cluster.cluster.nodes[0].admin.to_string();
    let mut command = Command::new(USHER);
    let output = command.args(["cluster", "status", "--admin", &admin]).output().unwrap();
    assert_eq!(output.status.code(), Some(3), "{output:?}");
    check_plain_connection_refused(
        tls_cluster.cluster.nodes[0].admin,
        b"GET /admin/status HTTP/1.1\r\n\r\n",
    );
    check_plain_connection_refused(tls_cluster.cluster.nodes[0].peer, b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    tls_cluster.cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_does_not_start_with_the_certificate_of_another() {
    let mut tls_cluster = TlsCluster::start().await;
    tls_cluster.cluster.kill_node(2);
    for file in ["cert.pem", "key.pem"] {
        std::fs::copy(tls_cluster.installed(1).join(file), tls_cluster.installed(3).join(file)).unwrap();
    }
    let config = tls_cluster.config_path(3);
    let output = Command::new(USHER).args(["start", "--config"]).arg(config).output();
    let output = output.unwrap();
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    assert!(
        error_of(&output).contains("not a valid certificate of `node-3."),
        "{}",
        error_of(&output)
    );
    tls_cluster.cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn authority_and_certificates_can_be_replaced_during_a_sale() {
    let mut tls_cluster = TlsCluster::start().await;
    let apis = tls_cluster.cluster.http_addresses();
    let event = json!({
        "name": "Exchange", "venue": "Here", "opens_at": "2020-01-01T00:00:00Z", "currency": "EUR",
        "hold_seconds": 600, "max_per_order": 4, "max_per_buyer": 65_535, "queue": null,
        "sections": [{"name": "Floor", "capacity": 100_000, "price": 1_000}],
    });
    let opened = open_event::create(&apis, &event).await.unwrap();
    let token = open_event::token(&ClusterClient::new(&apis, 1), "buyer-1", "buyer")
        .await
        .unwrap();
    let (stop, granted) = (Arc::new(AtomicBool::new(false)), Arc::new(AtomicU64::new(0)));
    let buyers = apis.iter().enumerate().map(|(number, api)| {
        let pool = Pool::new(*api, 1);
        let body = json!({
            "event_id": opened.id, "general_admission": [{"section": "Floor", "count": 1}],
        });
        let (body, authorization) = (body.to_string(), bearer(&token));
        let (stop, granted) = (stop.clone(), granted.clone());
        tokio::spawn(async move {
            let mut failures = Vec::new();
            for turn in 0.. {
                if stop.load(Ordering::Relaxed) {
                    break;
                }
                let headers = format!("{authorization}Idempotency-Key: {number}-{turn}\r\n");
                let path = "/api/v1/seats/reserve";
                let request = Request::post(path, body.as_bytes()).with_headers(&headers);
                match pool.call(&request, TIMEOUT).await {
                    Ok(answer) if answer.status == 201 => {
                        granted.fetch_add(1, Ordering::Relaxed);
                    }
                    Ok(answer) => failures.push(format!("{}: {}", answer.status, answer.problem())),
                    Err(error) => failures.push(error.to_string()),
                }
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
            failures
        })
    });
    let buyers: Vec<_> = buyers.collect();

    tls_cluster.create_certificates("second", &tls_cluster.cluster_id);
    let status = ["cluster", "status"];
    // All nodes complete each step before the next one begins.
    tls_cluster.install_certificates("first", &["first", "second"]);
    tokio::time::sleep(RELOAD_TIME).await;
    tls_cluster.install_certificates("second", &["first", "second"]);
    tokio::time::sleep(RELOAD_TIME).await;
    tls_cluster.install_certificates("second", &["second"]);
    tokio::time::sleep(RELOAD_TIME).await;
    // Certificates of the first authority are no longer accepted.
    assert!(tls_cluster.run_as("second", "anna", 1, &status).status.success());
    assert_eq!(tls_cluster.run_as("first", "anna", 1, &status).status.code(), Some(3));
    stop.store(true, Ordering::Relaxed);
    for buyer in buyers {
        assert_eq!(buyer.await.unwrap(), Vec::<String>::new());
    }
    assert!(granted.load(Ordering::Relaxed) > 100, "{granted:?}");

    // New connections between the nodes use the new certificates.
    tls_cluster.cluster.kill_nodes(&[0, 1, 2]);
    for index in 0..3 {
        tls_cluster.cluster.start_node(index).unwrap();
    }
    tls_cluster.cluster.await_all_ready(TIMEOUT).await.unwrap();
    tls_cluster.cluster.stop().await;
}
