//! Goal: `usher doctor` names each problem with its remedy, changes nothing, and prints no secret.
//!
//! Method: a node before its start, before `usher init` and afterwards; and settings in which everything else is wrong.

use std::fs;
use std::path::Path;

use axum::Router;
use axum::http::header;
use tokio::net::TcpListener;
use workload::local_cluster::ports::free_address;
use workload::local_cluster::{Cluster, Plan};

use crate::support::{USHER, eventually, usher};

/// The exit code and the output.
async fn doctor(flag: &str, path: &Path) -> (i32, String) {
    let (code, said) = usher(&["doctor", flag, path.to_str().expect("UTF-8")]).await;
    let is_problem = |line: &&str| {
        ["not checked ", "warning ", "FAILED "]
            .iter()
            .any(|it| line.starts_with(it))
    };
    for line in said.lines().filter(is_problem) {
        assert!(line.contains(". To do: "), "{line}");
    }
    (code, said)
}

/// Whether a line has this level and subject, and contains `text`.
fn has(said: &str, [level, subject, text]: [&str; 3]) -> bool {
    let matches = |line: &str| line.split_whitespace().take(2).eq([level, subject]);
    said.lines().any(|line| matches(line) && line.contains(text))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_fails_until_it_is_started_and_initialized() {
    let dir = tempfile::tempdir().expect("a directory");
    let plan = Plan::new(1, 1, dir.path());
    let mut cluster = Cluster::prepare(&plan, USHER.into()).expect("a cluster");
    cluster.write_configs().expect("files");
    let settings = dir.path().join("node-1.toml");

    let (code, said) = doctor("--config", &settings).await;
    assert_eq!(code, 1);
    assert!(has(&said, ["FAILED", "node", "it has never run"]));
    assert!(said.contains("\nnot checked problems ") && said.contains("\nnot checked clock "));

    cluster.start_node(0).expect("a node");
    eventually(async || {
        let (code, said) = doctor("--config", &settings).await;
        let is_named = has(&said, ["FAILED", "cluster", "run `usher init` once"]);
        (code == 1 && is_named).then_some(()).ok_or(said)
    })
    .await;

    cluster.initialize().await.expect("the node is ready");
    let (code, said) = doctor("--config", &settings).await;
    assert_eq!(code, 0);
    for line in [
        ["ok", "settings", "valid"],
        ["ok", "node", "is ready"],
        ["ok", "dns", "leads to this shop"],
        ["ok", "payments", "sandbox"],
        ["warning", "backups", "are off"],
    ] {
        assert!(has(&said, line), "{line:?}");
    }

    // Keys that the node has not started with. Nothing listens at the provider's address.
    let (key, url) = (dir.path().join("key"), free_address().expect("a port"));
    fs::write(&key, "sk_test_1").expect("a file");
    let stripe = format!(
        "gateway = 'stripe'\nurl = 'http://{url}'\npublishable_key = 'pk_test_1'\nsecret_key_file = {key:?}\nwebhook_secret = 'whsec_12345678'"
    );
    let mut changed: toml::Table = fs::read_to_string(&settings).expect("a file").parse().expect("TOML");
    changed.insert("payments".to_owned(), toml::Value::Table(stripe.parse().expect("TOML")));
    fs::write(&settings, changed.to_string()).expect("a file");
    let (_, said) = doctor("--config", &settings).await;
    assert!(has(&said, ["FAILED", "payments", "To do: restart it"]));
    assert!(has(&said, ["warning", "payments", "is in test mode"]));
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_problem_of_a_stopped_node_is_named() {
    const CLUSTER: &str = "0190b1a0-0000-7000-8000-000000000001";
    /// The largest valid one.
    const RESERVE_MIB: u64 = 1 << 20;
    const PASSWORD: &str = "correct-horse";
    let dir = tempfile::tempdir().expect("a directory");
    let (code, said) = doctor("--dir", &dir.path().join("missing")).await;
    assert!(code == 1 && has(&said, ["FAILED", "settings", "no shop"]));

    // Another site at the shop's address, which is also a beacon with a clock in the past.
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let other = listener.local_addr().expect("its address");
    let page = async || ([(header::DATE, "Wed, 01 Jan 2020 00:00:00 GMT")], "Welcome");
    tokio::spawn(axum::serve(listener, Router::new().fallback(page)).into_future());

    let mut expired = rcgen::CertificateParams::new(["localhost".to_owned()]).expect("a name");
    expired.not_after = rcgen::date_time_ymd(2020, 1, 1);
    let key = rcgen::KeyPair::generate().expect("a key");
    let certificate = expired.self_signed(&key).expect("a certificate");
    let write = |name: &str, text: &str| fs::write(dir.path().join(name), text).expect("written");
    write("cert.pem", &certificate.pem());
    write("key.pem", &key.serialize_pem());
    let backup = format!("backups/{CLUSTER}_20200101T000000Z-n1_full");
    fs::create_dir_all(dir.path().join(&backup)).expect("a directory");
    write(&format!("{backup}/manifest.json.sha256"), "");
    let future = backup.replace("_20200101T", "_29990101T");
    fs::create_dir(dir.path().join(future)).expect("a directory");

    let [http, peer, admin, smtp] = [(); 4].map(|()| free_address().expect("a port"));
    let (root, secret) = (dir.path().display(), "5e".repeat(32));
    let settings = format!(
        r#"
        cluster_id = "{CLUSTER}"
        secret = "{secret}"
        node_id = 1
        data_dir = "{root}/data"
        http = "{http}"
        peer = "{peer}"
        admin = "{admin}"
        peers = [{{ id = 1, addr = "{peer}" }}]
        public_url = "http://{other}"
        beacon_urls = ["http://{other}"]
        payments = {{ gateway = "none" }}
        health = {{ keep_free_mib = {RESERVE_MIB} }}
        backup = {{ to = "{root}/backups" }}
        https = {{ cert = "{root}/cert.pem", key = "{root}/key.pem" }}
        mail = {{ smtp = "smtp://shop:{PASSWORD}@{smtp}", from = "tickets@example.org" }}
        "#
    );
    write("node.toml", &settings);

    let (code, said) = doctor("--config", &dir.path().join("node.toml")).await;
    assert_eq!(code, 1);
    for line in [
        ["FAILED", "node", "is not running"],
        ["FAILED", "dns", "leads to another site"],
        ["FAILED", "certificate", "cert.pem: has expired"],
        ["FAILED", "clock", "days ahead of 127.0.0.1"],
        ["warning", "backups", "days old"],
        ["FAILED", "backups", "the newest one cannot be restored"],
        ["warning", "backups", "in the future, from 2999-01-01"],
        ["warning", "backups", "on the same disk"],
        ["warning", "payments", "no provider"],
        ["FAILED", "mail", "connection: "],
    ] {
        assert!(has(&said, line), "{line:?}");
    }
    let space = rustix::fs::statvfs(dir.path()).expect("a file system");
    let is_short = (space.f_bavail * space.f_frsize) >> 20 < RESERVE_MIB;
    assert_eq!(
        has(&said, ["FAILED", "disk", "less than health.keep_free_mib"]),
        is_short
    );
    assert!(!said.contains(&secret) && !said.contains(PASSWORD));
    assert!(!dir.path().join("data").exists());
}
