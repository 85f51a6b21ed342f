//! Goal: each thing that breaks appears on the home page, in the doctor and in one email, and disappears after its
//! remedy.
//!
//! Method: a process on a small disk of its own, a node with the stand-in of Stripe, and a cluster of three. The clocks
//! of nodes in this process are advanced to the time at which an email is due.

mod observer;

use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use http_client::{Request, bearer};
use serde_json::{Value, json};
use server::config::HttpsFiles;
use test_stripe::WebhookEndpoint;
use workload::client::ClusterClient;
use workload::client::open_event::token;
use workload::local_cluster::{Cluster, Plan};

use self::observer::{Mailbox, Observer, Patient, REFUSAL};
use crate::differing_replicas::corrupt;
use crate::full_disk::{fill_disk, free_disk, unshare_options, with_small_disk};
use crate::stripe::{GOOD, Reserved, SECRET_KEY, WEBHOOK_SECRET, card, start_stripe, stripe_configs};
use crate::support::in_process::{TestCluster, TestProvider, await_ready, configs, open_event};
use crate::support::{USHER, call, eventually, metrics};

/// A test card of Stripe's documentation.
const REFUND_FAILS: &str = "4000000000005126";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failing_backups_and_a_full_disk_are_reported_until_their_remedies() {
    let Some(options) = unshare_options() else {
        return test_programs::skip("needs to mount a file system");
    };
    let (dir, mailbox) = (tempfile::tempdir().unwrap(), Mailbox::start().await);
    let (dir, backups) = (dir.path(), dir.path().join("backups"));
    // A file is in the way of the directory.
    fs::write(&backups, "").unwrap();
    fs::write(dir.join("key"), "ab".repeat(32)).unwrap();
    let settings = [
        format!("mail.smtp=smtp://{}", mailbox.address),
        "mail.from=tickets@example.org".to_owned(),
        format!("backup.to={}", backups.display()),
        format!("backup.key_file={}", dir.join("key").display()),
        "backup.every_s=2".to_owned(),
    ];
    let mut cluster = Cluster::prepare(&Plan::new(1, 1, dir), USHER.into()).unwrap();
    cluster.write_configs().unwrap();
    let process = &mut cluster.nodes[0];
    process.program = Some(with_small_disk(options, dir, &process.dir));
    let (http, admin) = (process.http, process.admin);
    let arguments = settings.map(|it| ["--set".to_owned(), it]).concat();
    cluster.start_node_with(0, &arguments).unwrap();
    cluster.initialize().await.unwrap();
    let observer = Observer::new(http, admin, mailbox).await;
    let settings = dir.join("node-1.toml").display().to_string();
    let node = Patient { admin, settings };

    let failing = observer.appears(&node, "backup_failing", "").await;
    observer.is_mailed(&failing, &[], 0).await;
    fs::remove_file(&backups).unwrap();
    observer.disappears(&node, &failing, 1).await;

    fill_disk(&cluster, 0);
    let full = observer.appears(&node, "disk_full", "").await;
    observer.is_mailed(&full, &[], 0).await;
    free_disk(&cluster, 0);
    observer.disappears(&node, &full, 1).await;
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refused_emails_webhooks_and_keys_and_held_money_are_reported_until_their_remedies() {
    let (dir, mailbox) = (tempfile::tempdir().unwrap(), Mailbox::start().await);
    let ahead_ms = Arc::new(AtomicU64::new(0));
    let stripe = start_stripe(&ahead_ms).await;
    let mut nodes = stripe_configs(dir.path(), 1, &stripe);
    nodes[0].mail = Some(mailbox.settings());
    let (http, node) = (nodes[0].http, Patient::of(&nodes[0], dir.path()));
    let url = format!("http://{http}/webhooks/payments/stripe");
    let sign_with = |secret| stripe.account().webhook_endpoints = vec![WebhookEndpoint::new(&url, secret)];
    let cluster = TestCluster::start_new_ahead(nodes.clone(), ahead_ms.clone()).await;
    let observer = Observer::new(http, node.admin, mailbox.clone()).await;
    let event = open_event(&cluster).await.id;
    let operator = token(&ClusterClient::new(&[http], 1), "otto", "operator").await;
    let operator = bearer(&operator.unwrap());
    let post = async |path: &str, headers: &str, body: Value| {
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes()).with_headers(headers);
        let (status, answer) = call(http, &request).await;
        assert!((200..300).contains(&status), "{path}: {answer}");
    };
    let buy = async |name, number| {
        let mut reserved = Reserved::by(&cluster, name, &event).await;
        let (status, answer) = reserved.pay(&card(&stripe, number)).await;
        assert_eq!(status, 200, "{answer}");
        reserved.order
    };

    sign_with("whsec_rolled");
    buy("ann", GOOD).await;
    let webhooks = observer.appears(&node, "webhook_signatures", "not valid").await;
    let refused = metrics(node.admin)
        .await
        .sum("usher_api_payment_webhooks_refused_total", &[]);
    assert!(refused > 0.0);
    observer.is_mailed(&webhooks, &[&ahead_ms], 5_000).await;
    sign_with(WEBHOOK_SECRET);
    let order = buy("ben", REFUND_FAILS).await;
    observer.disappears(&node, &webhooks, 1).await;

    let refund = format!("/api/v1/orders/{order}/refund");
    post(&refund, &operator, json!({})).await;
    // The first failure is retried after a minute.
    for refunds in 1..=2 {
        eventually(async || {
            let is_made = stripe.account().refunds().len() == refunds;
            ahead_ms.fetch_add(if is_made { 0 } else { 500 }, Ordering::Relaxed);
            is_made.then_some(()).ok_or("no refund".to_owned())
        })
        .await;
        stripe.account().settle_refunds();
    }
    let held = observer.appears(&node, "money_held", &order).await;
    observer.is_mailed(&held, &[&ahead_ms], 5_000).await;
    post(&refund, &operator, json!({"paid_otherwise": true})).await;
    observer.disappears(&node, &held, 1).await;

    mailbox.is_refusing.store(true, Ordering::Relaxed);
    for name in ["cem", "dora", "emil"] {
        let email = format!("{name}@example.net");
        post("/api/v1/signin/codes", "", json!({"email": email})).await;
    }
    let mail = observer.appears(&node, "mail_refused", &REFUSAL[4..]).await;
    mailbox.is_refusing.store(false, Ordering::Relaxed);
    observer.disappears(&node, &mail, 0).await;

    // A start brings the hourly check forward.
    stripe.account().expire_key(SECRET_KEY);
    cluster.stop().await;
    let cluster = TestCluster::start_ahead(nodes.clone(), ahead_ms.clone()).await;
    let keys = observer.appears(&node, "payment_keys", "api_key_expired").await;
    observer.is_mailed(&keys, &[&ahead_ms], 5_000).await;
    let rights = ["payment_intent_write", "connected_account_read"];
    stripe.account().add_restricted_key("rk_test_new", &rights);
    fs::write(dir.path().join("stripe-key"), "rk_test_new").unwrap();
    cluster.stop().await;
    let cluster = TestCluster::start_ahead(nodes, ahead_ms).await;
    observer.disappears(&node, &keys, 1).await;
    cluster.stop().await;
}

/// Writes a certificate that expires at the beginning of a year.
fn write_certificate(dir: &Path, year: i32) -> HttpsFiles {
    let mut params = rcgen::CertificateParams::new(["localhost".to_owned()]).unwrap();
    params.not_after = rcgen::date_time_ymd(year, 1, 1);
    let key_pair = rcgen::KeyPair::generate().unwrap();
    let (cert, key) = (dir.join("shop.pem"), dir.join("shop.key"));
    fs::write(&cert, params.self_signed(&key_pair).unwrap().pem()).unwrap();
    fs::write(&key, key_pair.serialize_pem()).unwrap();
    HttpsFiles { cert, key }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replicas_a_clock_and_a_certificate_of_another_node_are_reported_until_their_remedies() {
    const STEP_MS: u64 = 4 * 60_000;
    let (dir, mailbox) = (tempfile::tempdir().unwrap(), Mailbox::start().await);
    let provider = TestProvider::start().await;
    let mut nodes = configs(dir.path(), 3, provider.address);
    for node in &mut nodes {
        (node.shards, node.raft.snapshot_every_entries) = (1, 2);
        (node.raft.check_every_s, node.mail) = (0, Some(mailbox.settings()));
    }
    let [first, third] = [0, 2].map(|index| Patient::of(&nodes[index], dir.path()));
    let cluster = TestCluster::start_new(nodes.clone()).await;
    let observer = Observer::new(nodes[0].http, first.admin, mailbox).await;
    open_event(&cluster).await;
    eventually(async || {
        let (_, status) = call(third.admin, &Request::get("/admin/status")).await;
        let has_snapshot = status["groups"][1]["snapshot"].as_u64() > Some(0);
        has_snapshot.then_some(()).ok_or(status.to_string())
    })
    .await;
    cluster.stop().await;
    // From here on no log is purged, so that no leader's snapshot replaces the changed one.
    for node in &mut nodes {
        node.raft.snapshot_every_entries = 20_000;
    }
    corrupt(&nodes[2], 1, 1).await;

    let (ahead_ms, own_ms) = (Arc::new(AtomicU64::new(0)), Arc::new(AtomicU64::new(0)));
    let clocks = [&*ahead_ms, &*own_ms];
    let two = TestCluster::start_ahead(nodes[..2].to_vec(), ahead_ms.clone()).await;
    let one = TestCluster::start_ahead(nodes[2..].to_vec(), own_ms.clone()).await;
    await_ready(&nodes, Duration::from_secs(60)).await;
    // The doctor compares the replicas.
    first.doctor().await;
    let differs = observer.appears(&third, "replica_differs", "serves again").await;
    observer.is_mailed(&differs, &clocks, 5_000).await;
    fs::remove_dir_all(nodes[2].data_dir.join("evidence")).unwrap();
    observer.disappears(&third, &differs, 1).await;

    one.stop().await;
    let missing = observer.appears(&first, "replica_missing", "node 3").await;
    observer.is_mailed(&missing, &clocks, STEP_MS).await;
    nodes[2].https = Some(write_certificate(dir.path(), 2020));
    own_ms.fetch_add(2_000, Ordering::Relaxed);
    let one = TestCluster::start_ahead(nodes[2..].to_vec(), own_ms.clone()).await;
    observer.disappears(&first, &missing, 1).await;

    let certificate = observer.appears(&third, "certificate", "shop.pem expired").await;
    let clock = observer.appears(&first, "clock", "node 3").await;
    observer.is_mailed(&clock, &clocks, STEP_MS).await;
    observer.is_mailed(&certificate, &[], 0).await;
    write_certificate(dir.path(), 2999);
    ahead_ms.fetch_add(2_000, Ordering::Relaxed);
    observer.disappears(&third, &certificate, 1).await;
    observer.disappears(&first, &clock, 1).await;
    tokio::join!(one.stop(), two.stop());
}
