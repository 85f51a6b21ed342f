//! Goal: a promoter takes payments with Stripe, and the books of provider, ledger and accounting agree.
//!
//! Method: three nodes and the stand-in of Stripe (`test-stripe`), which refuses what the pinned version of Stripe's
//! API refuses, and sends each webhook twice and in the wrong order. One buyer confirms the payment with the bank, one
//! is declined first, one closes the bank's page; then a single ticket is refunded. In a browser, a stand-in replaces
//! Stripe.js. The live service is not contacted.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use http_client::{Request, bearer};
use serde_json::{Value, json};
use server::config::{Config, Payments};
use support::in_process::{TestCluster, TestProvider, configs, open_event};
use support::{browser, call, usher};
use test_stripe::{Account, STRIPE_JS, Server, WebhookEndpoint, Webhooks};
use workload::client::open_event::token;
use workload::client::{Buyer, ClusterClient};
use workload::local_cluster::ports::free_address;

use crate::support;

mod later;

const TIMEOUT: Duration = Duration::from_secs(60);
pub const SECRET_KEY: &str = "sk_test_planted";
const PUBLISHABLE_KEY: &str = "pk_test_planted";
pub const WEBHOOK_SECRET: &str = "whsec_planted";
/// Longer than a buyer has to confirm a payment.
const BUYER_IS_LATE_MS: u64 = 11 * 60_000;

/// Test cards of Stripe's documentation.
pub const GOOD: &str = "4242424242424242";
const DECLINED: &str = "4000000000000341";
const CONFIRMED: &str = "4000002500003155";

pub async fn start_stripe(ahead_ms: &Arc<AtomicU64>) -> Server {
    let account = Account::new(SECRET_KEY, PUBLISHABLE_KEY);
    let webhooks = Webhooks {
        backwards: true,
        twice: true,
    };
    Server::start(account, webhooks, ahead_ms.clone()).await
}

/// What the buyer's browser gets for a card.
pub fn card(stripe: &Server, number: &str) -> String {
    stripe.account().token_of(number)
}

/// The states of all payments.
fn payments(stripe: &Server) -> Vec<&'static str> {
    let account = stripe.account();
    let mut states: Vec<_> = account.intents().iter().map(|it| it.status).collect();
    states.sort_unstable();
    states
}

/// Two seats that a person has reserved.
pub struct Reserved {
    buyer: Buyer,
    pub order: String,
}

impl Reserved {
    pub async fn by(cluster: &TestCluster, name: &str, event: &str) -> Self {
        let buyer = Buyer::sign_in(&cluster.http_addresses(), name, event).await;
        let mut buyer = buyer.expect("a token");
        let granted = buyer.reserve_best(2).await;
        let order = granted.order();
        let order = order.unwrap_or_else(|| panic!("{}", granted.json()));
        Self { buyer, order }
    }

    pub async fn pay(&mut self, method: &str) -> (u16, Value) {
        let answer = self.buyer.pay(&self.order, method).await;
        (answer.status, answer.json())
    }

    /// The buyer returns from the bank.
    async fn resume(&mut self) -> (u16, Value) {
        let path = format!("/api/v1/orders/{}/pay/resume", self.order);
        let answer = self.buyer.post(&path, &json!({})).await;
        (answer.status, answer.json())
    }

    /// The order, as soon as it has this status.
    async fn await_status(&mut self, status: &str) -> Value {
        let path = format!("/api/v1/orders/{}", self.order);
        let start = Instant::now();
        loop {
            let order = self.buyer.get(&path).await.json();
            if order["status"] == status {
                return order;
            }
            assert!(start.elapsed() < TIMEOUT, "not {status}: {order}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
}

/// Settings of nodes that take payments with `stripe`.
pub fn stripe_configs(dir: &Path, nodes: u64, stripe: &Server) -> Vec<Config> {
    let key_file = dir.join("stripe-key");
    std::fs::write(&key_file, format!("{SECRET_KEY}\n")).expect("it can be written");
    let mut configs = configs(dir, nodes, stripe.address);
    for config in &mut configs {
        config.payments = Payments {
            gateway: "stripe".to_owned(),
            secret_key_file: Some(key_file.clone()),
            publishable_key: Some(PUBLISHABLE_KEY.to_owned()),
            ..Payments::sandbox(stripe.url(), WEBHOOK_SECRET)
        };
    }
    configs
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn card_data_goes_from_the_checkout_page_to_the_provider_only() {
    let packages = "playwright-core@1.66.1 axe-core@4.14.2";
    let Some((packages, chromium)) = browser(packages).await else {
        return;
    };
    let stripe = start_stripe(&Arc::default()).await;
    let dir = tempfile::tempdir().expect("a directory");
    let mut configs = stripe_configs(dir.path(), 1, &stripe);
    let methods = ["card", "ideal"].map(str::to_owned).to_vec();
    stripe.account().methods = methods.clone();
    configs[0].payments.methods = Some(methods);
    let cluster = TestCluster::start_new(configs).await;
    let event = open_event(&cluster).await;
    let client = ClusterClient::new(&cluster.http_addresses(), 1);
    let settings = json!({
        "shop": format!("http://{}", cluster.http_addresses()[0]),
        "stripe": stripe.url(),
        "stripeJs": STRIPE_JS,
        "chromium": chromium,
        "event": event.id,
        "token": token(&client, "ann", "buyer").await.expect("a token"),
    });
    let script = packages.join("stripe-form.mjs");
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stripe/form.mjs");
    std::fs::copy(source, &script).expect("the build directory can be written");
    let mut node = Command::new("node");
    node.arg(script).arg(settings.to_string());
    let run = tokio::task::spawn_blocking(move || node.status());
    let status = run.await.expect("no panic").expect("node starts");
    assert!(status.success(), "a check failed");
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn buyers_pay_with_stripe_and_all_books_agree() {
    let ahead_ms = Arc::new(AtomicU64::new(0));
    let stripe = start_stripe(&ahead_ms).await;
    let dir = tempfile::tempdir().expect("a directory");
    let configs = stripe_configs(dir.path(), 3, &stripe);
    let cluster = TestCluster::start_new_ahead(configs, ahead_ms.clone()).await;
    let webhooks = format!("http://{}/webhooks/payments/stripe", cluster.http_addresses()[1]);
    let endpoint = WebhookEndpoint::new(webhooks, WEBHOOK_SECRET);
    stripe.account().webhook_endpoints.push(endpoint);
    let event = open_event(&cluster).await;

    let client = ClusterClient::new(&cluster.http_addresses(), 1);
    let operator = token(&client, "box office", "operator").await;
    let headers = bearer(&operator.expect("a token"));
    let seller = json!({"name": "Rush Ltd", "address": "Quay 1", "postcode": "24103", "town": "Kiel", "country": "DE", "vat_id": "DE123456789"});
    let tax = json!({"about": {"tax": {"seller": seller, "rates": [{"rate": 1_900}]}}}).to_string();
    let path = format!("/api/v1/events/{}", event.id);
    let request = Request {
        method: "PATCH",
        ..Request::post(&path, tax.as_bytes()).with_headers(&headers)
    };
    let (status, answer) = call(cluster.http_addresses()[0], &request).await;
    assert_eq!(status, 200, "{answer}");

    // The bank asks the buyer.
    let mut ann = Reserved::by(&cluster, "ann", &event.id).await;
    let (status, answer) = ann.pay(&card(&stripe, CONFIRMED)).await;
    assert_eq!((status, &answer["status"]), (202, &json!("action_required")));
    let url = answer["action"]["url"].as_str().expect("an address");
    let (page, secret) = url.split_once('#').expect("a secret that no server sees");
    assert!(page.ends_with(&format!("/o/{}/bank", ann.order)), "{page}");
    let (status, answer) = ann.resume().await;
    assert_eq!((status, &answer["status"]), (202, &json!("action_required")));
    let confirmed = stripe.account().answer_bank(secret, true);
    confirmed.expect("the payment waits for its buyer");
    ann.resume().await;
    let paid = ann.await_status("paid").await;

    // The first card is declined.
    let mut ben = Reserved::by(&cluster, "ben", &event.id).await;
    let (status, answer) = ben.pay(&card(&stripe, DECLINED)).await;
    assert_eq!((status, &answer["error"]), (402, &json!("PAYMENT_DECLINED")));
    let (status, answer) = ben.pay(&card(&stripe, GOOD)).await;
    assert_eq!((status, &answer["status"]), (200, &json!("paid")), "{answer}");

    // This buyer closes the bank's page and never comes back.
    let mut cem = Reserved::by(&cluster, "cem", &event.id).await;
    let (status, answer) = cem.pay(&card(&stripe, CONFIRMED)).await;
    assert_eq!((status, &answer["status"]), (202, &json!("action_required")));
    ahead_ms.fetch_add(BUYER_IS_LATE_MS, Ordering::Relaxed);
    let start = Instant::now();
    let expected = ["canceled", "requires_payment_method", "succeeded", "succeeded"];
    while payments(&stripe) != expected {
        assert!(start.elapsed() < TIMEOUT, "{:?}", payments(&stripe));
        tokio::time::sleep(Duration::from_millis(100)).await;
    }

    // One of Ann's tickets is refunded.
    let refund = json!({"ticket_ids": [paid["ticket_ids"][0]]}).to_string();
    let path = format!("/api/v1/orders/{}/refund", ann.order);
    let request = Request::post(&path, refund.as_bytes()).with_headers(&headers);
    let (status, answer) = call(cluster.http_addresses()[0], &request).await;
    assert_eq!(status, 202, "{answer}");
    cluster.await_nothing_outstanding().await;
    let left = ann.await_status("paid").await;
    assert_eq!(left["price"]["amount"], 1_000);
    assert_eq!(left["ticket_ids"].as_array().map(Vec::len), Some(1));

    let admin = cluster.admin_names()[0].clone();
    let (code, text) = usher(&["payments", "reconcile", "--admin", &admin]).await;
    assert_eq!(code, 0, "{text}");
    assert!(text.contains("4 payments of this cluster"), "{text}");
    let export = ["payments", "export", "--admin", &admin, "--event", &event.id];
    let (code, journal) = usher(&export).await;
    assert_eq!(code, 0, "{journal}");
    check_journal(&journal);
    cluster.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_promoter_learns_before_the_sale_what_would_stop_it() {
    let stripe = start_stripe(&Arc::default()).await;
    let webhook = WebhookEndpoint::new("https://tickets.example/webhooks/payments/stripe", "");
    stripe.account().webhook_endpoints.push(webhook);
    let dir = tempfile::tempdir().expect("a directory");
    let (key, settings) = (dir.path().join("key"), dir.path().join("usher.toml"));
    let text = format!(
        r#"
        cluster_id = "0190b1a0-0000-7000-8000-000000000001"
        node_id = 1
        data_dir = "data"
        http = "{}"
        peer = "127.0.0.1:8090"
        admin = "127.0.0.1:8091"
        dev = true
        public_url = "https://tickets.example"
        peers = [{{ id = 1, addr = "127.0.0.1:8090" }}]
        [payments]
        gateway = "stripe"
        url = "{}"
        secret_key_file = "{}"
        publishable_key = "{PUBLISHABLE_KEY}"
        webhook_secret = "whsec_0123456789abcdef"
        "#,
        free_address().expect("a free port"),
        stripe.url(),
        key.display(),
    );
    std::fs::write(&key, SECRET_KEY).expect("it can be written");
    std::fs::write(&settings, text).expect("it can be written");
    let settings = settings.display().to_string();
    let check = ["payments", "check", "--config", &settings];
    let (code, text) = usher(&check).await;
    assert!(code == 0 && text.contains("buyers can pay"), "{code}: {text}");

    stripe.account().webhook_endpoints.clear();
    let (code, text) = usher(&check).await;
    assert!(code == 1 && text.contains("WRONG        webhook"), "{code}: {text}");
    let currency = [&check[..], &["--currency", "XYZ"]].concat();
    let (code, text) = usher(&currency).await;
    assert!(code == 1 && text.contains("XYZ"), "{code}: {text}");
    let mixed = ["--set", "payments.publishable_key=pk_live_1"];
    let (code, text) = usher(&[&check[..], &mixed].concat()).await;
    let is_named = text.contains("payments.publishable_key");
    assert!(code == 2 && is_named, "{code}: {text}");

    let sandbox = TestProvider::start().await;
    let url = format!("payments.url=http://{}", sandbox.address);
    let other = ["--set", "payments.gateway=sandbox", "--set", &url];
    let (code, text) = usher(&[&check[..], &other].concat()).await;
    assert!(code == 0 && text.contains("sandbox answers"), "{code}: {text}");
}

/// Two orders of 20.00 were sold, and a ticket of 10.00 was returned.
fn check_journal(journal: &str) {
    let lines = journal.lines().filter(|line| line.ends_with(",EUR"));
    let mut accounts = std::collections::BTreeMap::<&str, i64>::new();
    for line in lines {
        let fields: Vec<&str> = line.split(',').collect();
        let number = |at: usize| fields[at].parse::<i64>().expect("a number");
        *accounts.entry(fields[4]).or_default() += number(5) - number(6);
    }
    assert_eq!(accounts.values().sum::<i64>(), 0, "{accounts:?}");
    // 1.5 % and 0.25 for each of both payments, which stay with Stripe.
    assert_eq!(accounts["provider_fees"], 2 * 55);
    assert_eq!(accounts["provider"], 3_000 - 2 * 55);
    // The correction reverses 319 - 160, so that the remaining ticket keeps the tax of 10.00.
    assert_eq!(accounts["tax"], -(319 + 160));
}
