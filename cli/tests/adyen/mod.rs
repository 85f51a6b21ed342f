//! Goal: a promoter takes payments with Adyen, and the books agree with its settlement reports, also after a restore.
//!
//! Method: a node and the stand-in of Adyen (`test-adyen`), which sends each webhook twice and in the wrong order. The
//! live service is not contacted.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use http_client::Request;
use ops::backup::create::create;
use ops::backup::restore::restore;
use serde_json::{Value, json};
use server::config::{Config, Payments};
use support::in_process::{TestCluster, TestProvider, configs, open_event, successor_configs};
use support::{browser, call, eventually, succeed, usher};
use test_adyen::{API_KEY, Account, HMAC_KEY, Server, Webhooks};
use workload::client::open_event::token;
use workload::client::{Buyer, ClusterClient};
use workload::local_cluster::ports::free_address;

use crate::support;

/// The stand-in, and the settings of an account at it, whose files are in `dir`.
async fn start_adyen(dir: &Path) -> (Server, Payments) {
    let webhooks = Webhooks {
        backwards: true,
        twice: true,
    };
    let adyen = Server::start(Account::new("OperaECOM"), webhooks, Arc::default()).await;
    let file = |name: &str, text: &str| {
        std::fs::write(dir.join(name), format!("{text}\n")).expect("it can be written");
        Some(dir.join(name))
    };
    let settings = Payments {
        gateway: "adyen".to_owned(),
        secret_key_file: file("key", API_KEY),
        webhook_secret: None,
        webhook_secret_file: file("hmac", HMAC_KEY),
        merchant_account: Some("OperaECOM".to_owned()),
        methods: Some(vec!["scheme".to_owned(), "ideal".to_owned()]),
        report_url: Some(adyen.url()),
        report_delay_hours: Some(0),
        ..Payments::sandbox(adyen.url(), "")
    };
    (adyen, settings)
}

fn send_webhooks(adyen: &Server, config: &Config, name: &str) {
    adyen.send_webhooks_to(&format!("http://{}/webhooks/payments/{name}", config.http));
}

fn balances(adyen: &Server) -> Vec<u64> {
    let account = adyen.account();
    account.payments().iter().map(|it| it.balance()).collect()
}

/// Closes a report, and compares it with the journal.
async fn reconcile(adyen: &Server, cluster: &TestCluster) -> String {
    cluster.await_nothing_outstanding().await;
    adyen.account().pay_out();
    succeed(&["payments", "reconcile", "--admin", &cluster.admin_names()[0]]).await
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_buyer_pays_on_the_hosted_page_of_a_named_account() {
    let packages = "playwright-core@1.66.1 axe-core@4.14.2";
    let Some((packages, chromium)) = browser(packages).await else {
        return;
    };
    let dir = tempfile::tempdir().expect("a directory");
    let ((adyen, account), sandbox) = (start_adyen(dir.path()).await, TestProvider::start().await);
    let mut config = configs(dir.path(), 1, sandbox.address).remove(0);
    config.payments.accounts.push(Payments {
        name: Some("eu".to_owned()),
        houses: vec!["*".to_owned()],
        ..account
    });
    send_webhooks(&adyen, &config, "eu");
    let cluster = TestCluster::start_new(vec![config.clone()]).await;
    let event = open_event(&cluster).await;
    let client = ClusterClient::new(&cluster.http_addresses(), 1);
    let settings = json!({
        "shop": format!("http://{}", config.http),
        "chromium": chromium,
        "event": event.id,
        "token": token(&client, "ann", "buyer").await.expect("a token"),
    });
    let script = packages.join("adyen-hosted.mjs");
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/adyen/hosted.mjs");
    std::fs::copy(source, &script).expect("the build directory can be written");
    let mut node = Command::new("node");
    node.arg(script).arg(settings.to_string());
    let run = tokio::task::spawn_blocking(move || node.status());
    let status = run.await.expect("no panic").expect("node starts");
    assert!(status.success(), "a check failed");
    let text = reconcile(&adyen, &cluster).await;
    assert!(text.contains("2 payments of this cluster"), "{text}");
    assert_eq!(balances(&adyen), [2_000, 2_000]);
    cluster.stop().await;

    // As `usher start` does.
    server::payment_accounts::remember(&config).expect("it can be written");
    let without_account = format!(
        r#"
        cluster_id = "{}"
        node_id = 1
        data_dir = "{}"
        http = "{}"
        peer = "127.0.0.1:8090"
        admin = "127.0.0.1:8091"
        dev = true
        peers = [{{ id = 1, addr = "127.0.0.1:8090" }}]
        [payments]
        gateway = "sandbox"
        url = "http://{}"
        webhook_secret = "whsec_0123456789abcdef"
        "#,
        config.cluster_id,
        config.data_dir.display(),
        free_address().expect("a free port"),
        sandbox.address,
    );
    let (url, files) = (adyen.url(), dir.path().display());
    let account = format!(
        r#"
        [[payments.accounts]]
        name = "eu"
        gateway = "adyen"
        url = "{url}"
        report_url = "{url}"
        merchant_account = "OperaECOM"
        secret_key_file = "{files}/key"
        webhook_secret_file = "{files}/hmac"
        "#
    );
    let path = format!("{files}/usher.toml");
    for (more, expected_code, words) in [
        (&*account, 0, "eu at adyen: buyers can pay"),
        (&account.replace("OperaECOM", "Opera"), 1, "Invalid Merchant Account"),
        ("", 2, "the account `eu` at adyen is missing"),
        ("removed_accounts = ['eu']", 0, "sandbox: buyers can pay"),
    ] {
        std::fs::write(&path, format!("{without_account}{more}")).expect("it can be written");
        let (code, text) = usher(&["payments", "check", "--config", &path]).await;
        assert!(code == expected_code && text.contains(words), "{code}: {text}");
    }
}

/// Buys two seats at €10 by card, and returns the paid order.
async fn buy(adyen: &Server, cluster: &TestCluster, name: &str, event: &str) -> Value {
    let buyer = Buyer::sign_in(&cluster.http_addresses(), name, event).await;
    let mut buyer = buyer.expect("a token");
    let order = buyer.reserve_best(2).await.order().expect("seats");
    let opened = buyer.pay(&order, "ignored").await.json();
    let page = opened["action"]["url"].as_str().expect("a page");
    adyen.account().pay(page, "visa").expect("it is open");
    let paid = eventually(async || {
        let shown = buyer.get(&format!("/api/v1/orders/{order}")).await.json();
        if shown["status"] == "paid" {
            Ok(shown)
        } else {
            Err(shown.to_string())
        }
    });
    let paid = paid.await;
    cluster.await_nothing_outstanding().await;
    paid
}

/// The webhooks of the disputes are lost, so only the report has them.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_reconciliation_compares_raw_sums_and_fails_without_a_report() {
    let root = tempfile::tempdir().expect("a directory");
    let (adyen, account) = start_adyen(root.path()).await;
    let mut config = configs(root.path(), 1, adyen.address).remove(0);
    config.payments = account;
    send_webhooks(&adyen, &config, "adyen");
    let cluster = TestCluster::start_new(vec![config.clone()]).await;
    let event = open_event(&cluster).await;
    let paid = buy(&adyen, &cluster, "ann", &event.id).await;
    let order = paid["order_id"].as_str().expect("an id");
    let payment = adyen.account().payments()[0].reference.clone();
    let admin = cluster.admin_names().remove(0);
    let expect = async |expected_code, words: &str| {
        let (code, text) = usher(&["payments", "reconcile", "--admin", &admin]).await;
        assert!(code == expected_code && text.contains(words), "{code}: {text}");
    };
    expect(1, "payments.first_report").await;

    send_webhooks(&adyen, &config, "nowhere");
    adyen.account().reverse_settlement(&payment).unwrap();
    adyen.account().pay_out();
    expect(0, &format!("order {order}, {payment}: waiting")).await;
    adyen.account().settle_again(&payment).unwrap();
    adyen.account().open_dispute(&payment, 2_000).unwrap();
    let duplicate = adyen.account().open_dispute(&payment, 2_000).unwrap();
    adyen.account().reverse_dispute(&duplicate).unwrap();
    adyen.account().pay_out();
    expect(1, "keeps €0; the order's postings are worth €20").await;

    // No webhook has made the capture doubtful, so an operator cannot decide it.
    let decide = ["payments", "decide", order, &payment, "--outcome", "failed"];
    let (code, text) = usher(&[&decide[..], &["--admin", &admin]].concat()).await;
    assert!(code != 0 && text.contains("waits for a decision"), "{text}");
    cluster.stop().await;
}

/// After the cut, two more orders are paid, and a ticket of the first and of the second order is refunded. Adyen does
/// not send these webhooks again.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_restore_refunds_wait_for_the_report_and_a_lost_payment_is_returned_on_command() {
    let root = tempfile::tempdir().expect("a directory");
    let (adyen, account) = start_adyen(root.path()).await;
    let mut old = configs(&root.path().join("old"), 1, adyen.address).remove(0);
    old.payments = account.clone();
    send_webhooks(&adyen, &old, "adyen");
    let cluster = TestCluster::start_new(vec![old.clone()]).await;
    let event = open_event(&cluster).await;
    let kept = buy(&adyen, &cluster, "ann", &event.id).await;
    let backup = root.path().join("backup");
    create(&backup, &cluster.admin_names(), None).await.unwrap();
    let refund = async |config: &Config, order: &Value, ticket: usize| {
        let path = format!("/api/v1/orders/{}/refund", order["order_id"].as_str().unwrap());
        let body = json!({"ticket_ids": [order["ticket_ids"][ticket]]}).to_string();
        let request = Request::post(&path, body.as_bytes()).with_headers(&event.organizer_header);
        call(config.http, &request).await
    };
    assert_eq!(refund(&old, &kept, 0).await.0, 202);
    let lost = buy(&adyen, &cluster, "ben", &event.id).await;
    assert_eq!(refund(&old, &lost, 0).await.0, 202);
    buy(&adyen, &cluster, "cem", &event.id).await;
    cluster.stop().await;
    assert_eq!(balances(&adyen), [1_000, 1_000, 2_000]);

    let mut new = successor_configs(&root.path().join("new"), 1, &old, adyen.address);
    new[0].payments = account;
    restore(&backup, &new, None, None, &[]).await.unwrap();
    send_webhooks(&adyen, &new[0], "adyen");
    let cluster = TestCluster::start(new.clone()).await;
    cluster.await_ready().await;
    let (status, answer) = refund(&new[0], &kept, 1).await;
    assert_eq!(status, 503, "{answer}");
    adyen.account().pay_out();
    let admin = new[0].admin.to_string();
    let mut command = vec!["backup", "reconcile", "--admin", &admin];
    let (code, text) = usher(&command).await;
    assert!(code == 1 && text.contains("2 payments of lost orders"), "{text}");
    assert_eq!(balances(&adyen), [1_000, 1_000, 2_000]);
    command.push("--apply");
    succeed(&command).await;
    // The refund in the report was for the first ticket.
    let path = format!(
        "/api/v1/organizer/restore/decisions/{}",
        kept["order_id"].as_str().unwrap()
    );
    let body = json!({"answer": "refunded_tickets", "indexes": [0]}).to_string();
    eventually(async || {
        adyen.account().pay_out();
        let request = Request::post(&path, body.as_bytes()).with_headers(&event.organizer_header);
        match call(new[0].http, &request).await {
            (204, _) => Ok(()),
            (status, answer) => Err(format!("{status} {answer}")),
        }
    })
    .await;
    eventually(async || match refund(&new[0], &kept, 1).await {
        (200 | 202, _) => Ok(()),
        (status, answer) => Err(format!("{status} {answer}")),
    })
    .await;
    eventually(async || match &balances(&adyen)[..] {
        [0, 0, 0] => Ok(()),
        other => Err(format!("{other:?}")),
    })
    .await;
    reconcile(&adyen, &cluster).await;
    assert_eq!(balances(&adyen), [0, 0, 0]);
    cluster.stop().await;
}
