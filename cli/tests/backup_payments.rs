//! Goal: after a restore no buyer is charged twice, and none gets seats for money that was returned, whatever
//! the old cluster did after the backup's cut.
//!
//! Method: of four orders, one is paid before the cut, one has a payment in doubt at the cut, one is paid
//! after it, and one is paid and refunded after it. In the new cluster the same buyer pays for all four
//! again.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::{Duration, Instant};

use http_client::{Request, bearer};
use ops::backup::ErasedPeople;
use ops::backup::create::create;
use ops::backup::reconcile::reconcile;
use ops::backup::restore::restore;
use ops::verify::online::{fetch, verify_nodes};
use serde_json::{Value, json};
use server::admin::{LossView, ReconcileOptions};
use server::config::Payments;
use support::call;
use support::in_process::{APPLY, TestCluster, TestProvider, configs, open_event, successor_configs};
use support::purchases::TestBuyer;
use workload::client::requests::TicketLimits;
use workload::client::{ClusterClient, open_event};

use crate::backup_people::sign_in;
use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);

/// Two seats in two shards.
fn seats(row: u32) -> Value {
    json!([format!("S0-{row}-1"), format!("S5-{row}-1")])
}

/// A buyer or organizer with one token for both clusters.
struct User {
    bearer: String,
}

impl User {
    async fn buyer(cluster: &TestCluster) -> Self {
        let apis = ClusterClient::new(&cluster.http_addresses(), 1);
        let token = open_event::token(&apis, "loyal-buyer", "buyer").await;
        Self {
            bearer: bearer(&token.unwrap()),
        }
    }

    async fn post(&self, cluster: &TestCluster, path: &str, body: &Value) -> (u16, Value) {
        let body = body.to_string();
        let request = Request::post(path, body.as_bytes()).with_headers(&self.bearer);
        call(cluster.http_addresses()[0], &request).await
    }

    fn at(&self, cluster: &TestCluster) -> TestBuyer {
        TestBuyer::new(cluster.http_addresses()[0], &self.bearer)
    }

    async fn get(&self, cluster: &TestCluster, path: &str) -> Value {
        let request = Request::get(path).with_headers(&self.bearer);
        let (status, answer) = call(cluster.http_addresses()[0], &request).await;
        assert_eq!(status, 200, "{answer}");
        answer
    }

    /// Buys two tickets, and returns the order and the number of its receipt.
    async fn buy_with_receipt(&self, cluster: &TestCluster, event: &str, row: u32) -> (String, String) {
        let order = self.at(cluster).buy(event, seats(row)).await;
        cluster.await_nothing_outstanding().await;
        let number = self.receipt_number(cluster, &order).await;
        (order, number)
    }

    async fn receipt_number(&self, cluster: &TestCluster, order: &str) -> String {
        let path = format!("/api/v1/orders/{order}/receipts");
        let receipts = self.get(cluster, &path).await;
        receipts["receipts"][0]["number"].as_str().unwrap().to_owned()
    }

    /// Repeats the request until the refund is made.
    async fn refund(&self, cluster: &TestCluster, order: &str, body: &Value) {
        let (path, start) = (format!("/api/v1/orders/{order}/refund"), Instant::now());
        loop {
            let (status, answer) = self.post(cluster, &path, body).await;
            if status < 300 {
                return cluster.await_nothing_outstanding().await;
            }
            assert!(status == 503 && start.elapsed() < TIMEOUT, "{status} {answer}");
        }
    }
}

/// Buys two tickets with a promo code that covers one, which is then refunded. Buys another ticket and returns it for
/// credit. Returns that last order.
async fn refund_promo_ticket_and_take_credit(cluster: &TestCluster, buyer: &User, organizer: &User) -> String {
    let sections = json!([{"name": "A", "rows": 1, "seats_per_row": 10, "price": 5_000}]);
    let mut event = open_event::event_on_sale(
        "Play",
        "Hall",
        600,
        TicketLimits {
            per_order: 4,
            per_buyer: 10,
        },
        sections,
    );
    let after_sale = json!({"returns": {"kept": 0, "as_credit": true}});
    event["about"] = json!({"starts_at": "2999-01-01T19:00:00Z", "after_sale": after_sale});
    let addresses = cluster.http_addresses();
    let event = open_event::create(&addresses, &event).await.unwrap().id;
    let code = json!({"name": "Guest", "code": "GUEST", "discount": {"share": 5_000}, "tickets_each": 1});
    let path = format!("/api/v1/events/{event}/vouchers");
    let (status, answer) = organizer.post(cluster, &path, &code).await;
    assert_eq!(status, 201, "{answer}");
    // Returns the order and its first ticket. The shard learns of the event and the code a moment later.
    let buy = async |want: Value| {
        let order = buyer.at(cluster).buy(&event, want).await;
        cluster.await_nothing_outstanding().await;
        let paid = buyer.get(cluster, &format!("/api/v1/orders/{order}")).await;
        (order, paid["ticket_ids"][0].clone())
    };
    let want = json!({"seat_ids": ["A-1-1", "A-1-2"], "voucher": "GUEST"});
    let (order, ticket) = buy(want).await;
    let tickets = json!({"ticket_ids": [ticket]});
    organizer.refund(cluster, &order, &tickets).await;
    let (order, ticket) = buy(json!(["A-1-3"])).await;
    let for_credit = json!({"ticket_ids": [ticket], "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    let (status, answer) = buyer.post(cluster, "/api/v1/returns", &for_credit).await;
    assert_eq!(status, 202, "{answer}");
    cluster.await_nothing_outstanding().await;
    order
}

/// A named account at a sandbox provider. Its secret is a file in `dir`.
fn account(dir: &Path, name: &str, provider: &TestProvider, houses: &[&str]) -> Payments {
    let secret = dir.join(format!("{name}-secret"));
    std::fs::write(&secret, format!("whsec_of_the_account_{name}")).unwrap();
    Payments {
        name: Some(name.to_owned()),
        houses: houses.iter().map(ToString::to_string).collect(),
        webhook_secret: None,
        webhook_secret_file: Some(secret),
        ..Payments::sandbox(format!("http://{}", provider.address), "")
    }
}

async fn warnings(cluster: &TestCluster) -> String {
    let (_, status) = call(cluster.admin_addresses()[0], &Request::get("/admin/status")).await;
    status["health"]["warnings"].to_string()
}

async fn await_warning_gone(cluster: &TestCluster, text: &str) {
    support::eventually(async || {
        let warnings = warnings(cluster).await;
        (!warnings.contains(text)).then_some(()).ok_or(warnings)
    })
    .await;
}

fn orders_of(items: &[LossView]) -> BTreeSet<&String> {
    items.iter().map(|it| &it.order).collect()
}

/// The orders whose money the provider keeps.
async fn charged_orders(provider: &TestProvider) -> BTreeSet<String> {
    let payments = fetch::payments(provider.address).await.unwrap();
    let charges = payments.into_iter().filter(|it| it.is_charge());
    charges.map(|it| it.order).collect()
}

async fn set_provider_delay(provider: &TestProvider, delay_ms: u64) {
    let body = json!({ "delay_ms": delay_ms }).to_string();
    let request = Request {
        method: "PUT",
        ..Request::post("/v1/faults", body.as_bytes())
    };
    assert_eq!(call(provider.address, &request).await.0, 200);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn payments_in_progress_at_the_cut_or_after_it_are_repeated_with_the_same_keys() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let old = TestCluster::start_new(old).await;
    let opened = open_event(&old).await;
    let buyer = User::buyer(&old).await;
    let mut orders = Vec::new();
    for row in 1..=4 {
        orders.push(buyer.at(&old).reserve(&opened.id, seats(row)).await);
    }
    let [paid_before, in_doubt, paid_after, refunded] = &orders[..] else {
        panic!("four orders")
    };
    buyer.at(&old).pay(paid_before).await;
    let ticket_keys = Request::get("/.well-known/usher-ticket-keys.json");
    let (_, old_keys) = call(old.http_addresses()[0], &ticket_keys).await;

    set_provider_delay(&provider, 15_000).await;
    let (status, _) = buyer.at(&old).try_pay(in_doubt).await;
    assert_eq!(status, 202, "in doubt");
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    set_provider_delay(&provider, 0).await;
    buyer.at(&old).pay(paid_after).await;
    buyer.at(&old).pay(refunded).await;
    buyer.at(&old).pay(in_doubt).await;
    let organizer = User {
        bearer: opened.organizer_header,
    };
    let path = format!("/api/v1/orders/{refunded}/refund");
    assert_eq!(organizer.post(&old, &path, &json!({})).await.0, 202);
    old.await_nothing_outstanding().await;
    let payments = fetch::payments(provider.address).await.unwrap();
    let charges = payments.iter().filter(|payment| payment.is_charge());
    assert_eq!(charges.count(), 3);
    let old_config = old.configs[0].clone();
    old.stop().await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    restore(&dir, &new, None, None, &[]).await.unwrap();
    let found = reconcile(&new[0], APPLY).await.unwrap();
    assert_eq!(orders_of(&found.payments), BTreeSet::from([paid_after]));
    assert_eq!(orders_of(&found.others), BTreeSet::from([in_doubt]));
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    new.await_nothing_outstanding().await;
    let (_, new_keys) = call(new.http_addresses()[0], &ticket_keys).await;
    assert_eq!(old_keys, new_keys, "old tickets remain valid");
    for order in &orders {
        buyer.at(&new).pay(order).await;
    }
    new.await_nothing_outstanding().await;
    let payments = fetch::payments(provider.address).await.unwrap();
    for order in &orders {
        let payments = payments.iter().filter(|payment| payment.order == *order);
        let (charges, others): (Vec<_>, Vec<_>) = payments.partition(|payment| payment.is_charge());
        assert_eq!(charges.len(), 1, "{order}: {charges:?} {others:?}");
        assert_eq!(
            others.len(),
            usize::from(order == refunded || order == paid_after),
            "{order}: {others:?}"
        );
    }
    let report = verify_nodes(&new.admin_addresses(), Some(provider.address), TIMEOUT).await;
    let report = report.unwrap();
    assert!(!report.is_broken(), "{:?}", report.lines());
    new.stop().await;
}

/// After the cut, one ticket of an order is refunded, another order is charged back, and three are sold, of which one
/// was reserved before. In the new cluster the refunded ticket is void, and the other one is refunded at once. Money
/// that has become credit before the cut stays at the provider.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_cluster_returns_no_money_twice_and_repeats_no_receipt_number() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = configs(&root.path().join("old"), 1, provider.address);
    let old = TestCluster::start_new(old).await;
    let opened = open_event(&old).await;
    let buyer = User::buyer(&old).await;
    let organizer = User {
        bearer: opened.organizer_header,
    };
    let (refunded, first_number) = buyer.buy_with_receipt(&old, &opened.id, 1).await;
    let (disputed, _) = buyer.buy_with_receipt(&old, &opened.id, 2).await;
    let order = buyer.get(&old, &format!("/api/v1/orders/{refunded}")).await;
    let ticket = |at: usize| json!({"ticket_ids": [order["ticket_ids"][at]]});
    let payment_of = async |order: &str| {
        let payments = fetch::payments(provider.address).await.unwrap();
        payments.into_iter().find(|it| it.order == order).unwrap()
    };
    let dir = root.path().join("backup");
    let credited = refund_promo_ticket_and_take_credit(&old, &buyer, &organizer).await;
    let session = sign_in(&old, "ann@example.org").await;
    let ann = User {
        bearer: bearer(session["token"].as_str().unwrap()),
    };
    let reserved = ann.at(&old).reserve(&opened.id, seats(5)).await;
    let created = create(&dir, &old.admin_names(), None).await.unwrap();
    assert_eq!(created.manifest.violations, []);

    ann.at(&old).pay(&reserved).await;
    organizer.refund(&old, &refunded, &ticket(0)).await;
    let (lost, lost_number) = buyer.buy_with_receipt(&old, &opened.id, 3).await;
    let (unknown, _) = ann.buy_with_receipt(&old, &opened.id, 6).await;
    let old_config = old.configs[0].clone();
    old.stop().await;
    let path = format!("/v1/payments/{}/dispute", payment_of(&disputed).await.id);
    let dispute = Request::post(&path, b"{}").with_headers("Idempotency-Key: dispute\r\n");
    assert_eq!(call(provider.address, &dispute).await.0, 200);
    // The series of a document follows from its second.
    tokio::time::sleep(Duration::from_secs(1)).await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    let erased = ErasedPeople::read(Path::new("none")).unwrap();
    restore(&dir, &new, None, Some(&erased), &[]).await.unwrap();
    let found = reconcile(&new[0], APPLY).await.unwrap();
    assert_eq!(orders_of(&found.others), BTreeSet::from([&refunded, &disputed]));
    let listed = found.payments.iter().map(|it| (&it.order, it.email.as_deref()));
    let told = Some("ann@example.org");
    let expected = [(&reserved, told), (&unknown, told), (&lost, None)];
    assert_eq!(listed.collect::<BTreeSet<_>>(), BTreeSet::from(expected));

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    organizer.refund(&new, &refunded, &ticket(1)).await;
    assert_eq!(payment_of(&refunded).await.refunded_amount, 2_000);
    assert_eq!(payment_of(&lost).await.refunded_amount, 2_000);
    assert_eq!(payment_of(&credited).await.refunded_amount, 0);
    let credit = buyer.get(&new, "/api/v1/credit").await;
    assert_eq!(credit["credit"][0]["balance"]["amount"], 5_000);
    support::eventually(async || {
        let (_, mails) = call(new.http_addresses()[0], &Request::get("/dev/mails")).await;
        let mut notices = mails["mails"].as_array().unwrap().clone();
        notices.retain(|mail| {
            mail["subject"]
                .as_str()
                .unwrap()
                .starts_with("Your order was cancelled: ")
        });
        let is_right = |mail: &Value| mail["to"] == "ann@example.org" && mail["text"].as_str().unwrap().contains("€20");
        let has_event = notices
            .iter()
            .any(|mail| mail["subject"] == "Your order was cancelled: Rush");
        let is_told = notices.len() == 2 && notices.iter().all(is_right) && has_event;
        is_told.then_some(()).ok_or(mails.to_string())
    })
    .await;
    assert_eq!(buyer.receipt_number(&new, &refunded).await, first_number);
    let (_, number) = buyer.buy_with_receipt(&new, &opened.id, 4).await;
    assert_eq!(number.split('-').count(), 4, "{number} after {lost_number}");
    let admin = &new.admin_names()[0];
    support::succeed(&["payments", "reconcile", "--admin", admin]).await;
    let report = verify_nodes(&new.admin_addresses(), Some(provider.address), TIMEOUT).await;
    let report = report.unwrap();
    assert!(!report.is_broken(), "{:?}", report.lines());
    new.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_operator_can_allow_refunds_when_the_provider_does_not_list_its_payments() {
    let root = tempfile::tempdir().unwrap();
    // A provider that never answers.
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let provider = silent.local_addr().unwrap();
    let old = TestCluster::start_new(configs(&root.path().join("old"), 1, provider)).await;
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    let new = successor_configs(&root.path().join("new"), 1, &old.configs[0], provider);
    old.stop().await;
    restore(&dir, &new, None, None, &[]).await.unwrap();
    let new = TestCluster::start(new).await;
    new.await_ready().await;

    let show = async |path: &str| call(new.admin_addresses()[0], &Request::get(path)).await.1;
    let is_waiting = async || {
        let status = show("/admin/status").await;
        let warnings = status["health"]["warnings"].to_string();
        warnings.contains("refunds wait")
    };
    let admin = &new.admin_names()[0];
    let skip = ["backup", "skip-reconciliation", "--admin", admin];
    let (code, text) = support::usher(&skip).await;
    assert!(code != 0 && text.contains("a second time"), "{text}");
    assert!(is_waiting().await);
    let confirmed = [&skip[..], &["--accept-double-refunds"]].concat();
    assert!(support::succeed(&confirmed).await.contains("WARNING"));
    assert!(!is_waiting().await);
    let trail = show("/admin/trail").await.to_string();
    assert!(trail.contains("cluster.skip_reconciliation"), "{trail}");
    new.stop().await;
}

/// The account `opera` returns as `city-opera`, and has a second name as well.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_payment_of_a_paid_order_is_kept_under_any_account_name() {
    let root = tempfile::tempdir().unwrap();
    let (default, opera) = (TestProvider::start().await, TestProvider::start().await);
    let mut config = configs(&root.path().join("old"), 1, default.address).remove(0);
    config.payments.accounts = vec![account(root.path(), "opera", &opera, &["*"])];
    let old = TestCluster::start_new(vec![config.clone()]).await;
    let (opened, buyer) = (open_event(&old).await, User::buyer(&old).await);
    let (event, bearer) = (opened.id, opened.organizer_header);
    let (kept, _) = buyer.buy_with_receipt(&old, &event, 1).await;
    let (refunded, _) = buyer.buy_with_receipt(&old, &event, 3).await;
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    let (lost, _) = buyer.buy_with_receipt(&old, &event, 2).await;
    let organizer = User { bearer };
    organizer.refund(&old, &refunded, &json!({})).await;
    old.stop().await;

    let mut new = successor_configs(&root.path().join("new"), 1, &config, default.address);
    new[0].payments.accounts = vec![
        account(root.path(), "city-opera", &opera, &["*"]),
        account(root.path(), "twin", &opera, &[]),
    ];
    new[0].payments.removed_accounts = vec!["opera".to_owned()];
    restore(&dir, &new, None, None, &[]).await.unwrap();
    let found = reconcile(&new[0], APPLY).await.unwrap();
    assert_eq!(Vec::from_iter(found.payments.iter().map(|it| &it.order)), [&lost]);
    assert_eq!(orders_of(&found.others), BTreeSet::from([&refunded]));

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    await_warning_gone(&new, "is closed").await;
    await_warning_gone(&new, "refunds wait").await;
    support::succeed(&["backup", "reconcile", "--admin", &new.admin_names()[0], "--apply"]).await;
    new.await_nothing_outstanding().await;
    assert_eq!(charged_orders(&opera).await, BTreeSet::from([kept]));
    let order = buyer.get(&new, &format!("/api/v1/orders/{refunded}")).await;
    assert_eq!(order["status"], "refunded");
    new.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cluster_that_is_started_before_its_reconciliation_is_closed_and_returns_money_on_command() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = TestCluster::start_new(configs(&root.path().join("old"), 1, provider.address)).await;
    let (event, buyer) = (open_event(&old).await.id, User::buyer(&old).await);
    let (before, _) = buyer.buy_with_receipt(&old, &event, 1).await;
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    let (lost, _) = buyer.buy_with_receipt(&old, &event, 2).await;
    let mut new = successor_configs(&root.path().join("new"), 1, &old.configs[0], provider.address);
    old.stop().await;
    // The provider of the lost payment is now an account that no house uses, like one that was used only after the
    // backup.
    let usual = TestProvider::start().await;
    new[0].payments.url = Some(format!("http://{}", usual.address));
    new[0].payments.accounts = vec![account(root.path(), "spare", &provider, &[])];
    restore(&dir, &new, None, None, &[]).await.unwrap();
    // A list alone is no command.
    reconcile(&new[0], ReconcileOptions::default()).await.unwrap();

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    await_warning_gone(&new, "refunds wait").await;
    assert!(warnings(&new).await.contains("is closed"));
    let metrics = support::metrics(new.admin_addresses()[0]).await;
    assert_eq!(metrics.sum("usher_lost_payments_held", &[]), 1.0);
    let admin = &new.admin_names()[0];
    let (code, text) = support::usher(&["backup", "reconcile", "--admin", admin]).await;
    assert!(code == 1 && text.contains(&lost) && !text.contains(&before), "{text}");
    assert!(charged_orders(&provider).await.contains(&lost));

    support::succeed(&["backup", "reconcile", "--admin", admin, "--apply"]).await;
    let (after, _) = buyer.buy_with_receipt(&new, &event, 3).await;
    let text = support::succeed(&["backup", "reconcile", "--admin", admin]).await;
    assert!(text.contains("0 payments of lost orders"), "{text}");
    assert_eq!(charged_orders(&provider).await, BTreeSet::from([before]));
    assert_eq!(charged_orders(&usual).await, BTreeSet::from([after]));
    assert!(!warnings(&new).await.contains("is closed"));
    new.stop().await;
}

/// The backup of a running shop is restored as a test, with that shop's public address.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_copy_is_not_resumed_while_the_old_shop_answers_or_after_it_has_sold() {
    let root = tempfile::tempdir().unwrap();
    let provider = TestProvider::start().await;
    let old = TestCluster::start_new(configs(&root.path().join("old"), 1, provider.address)).await;
    let (event, buyer) = (open_event(&old).await.id, User::buyer(&old).await);
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    let mut new = successor_configs(&root.path().join("new"), 1, &old.configs[0], provider.address);
    new[0].public_url = Some(format!("http://{}", old.http_addresses()[0]));
    restore(&dir, &new, None, None, &[]).await.unwrap();
    let refusal = async || reconcile(&new[0], APPLY).await.unwrap_err().to_string();
    assert!(refusal().await.contains("it answers at http://127.0.0.1"));
    let (sold, _) = buyer.buy_with_receipt(&old, &event, 1).await;
    old.stop().await;
    assert!(refusal().await.contains("has begun payments since the restore"));

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let admin = &new.admin_names()[0];
    let apply = ["backup", "reconcile", "--admin", admin, "--apply"];
    let (code, text) = support::usher(&apply).await;
    assert!(code != 0 && text.contains("--force"), "{text}");
    assert_eq!(charged_orders(&provider).await, BTreeSet::from([sold]));
    support::succeed(&[&apply[..], &["--force"]].concat()).await;
    new.await_nothing_outstanding().await;
    assert_eq!(charged_orders(&provider).await, BTreeSet::new());
    new.stop().await;
}

/// The providers of the fallback `reserve` and of the unused account `spare` are down after the restore.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refund_waits_only_for_the_account_at_which_its_order_was_paid() {
    let root = tempfile::tempdir().unwrap();
    let (provider, down) = (TestProvider::start().await, TestProvider::start().await);
    let mut config = configs(&root.path().join("old"), 1, provider.address).remove(0);
    let named = ["reserve", "spare"].map(|name| account(root.path(), name, &down, &[]));
    config.payments.accounts = named.into();
    config.payments.fallback = Some("reserve".to_owned());
    let old = TestCluster::start_new(vec![config.clone()]).await;
    let (opened, buyer) = (open_event(&old).await, User::buyer(&old).await);
    let clerk = User {
        bearer: opened.organizer_header,
    };
    let mut online = Vec::new();
    for (row, account) in [(1, "default"), (2, "reserve")] {
        let order = buyer.at(&old).reserve(&opened.id, seats(row)).await;
        let pay = json!({"payment_method": "pm_ok", "account": account});
        let (status, answer) = buyer.post(&old, &format!("/api/v1/orders/{order}/pay"), &pay).await;
        assert!(status < 300, "{status} {answer}");
        online.push(order);
    }
    let want = json!({"event_id": opened.id, "seat_ids": ["S0-3-1"]});
    let (_, sale) = clerk.post(&old, "/api/v1/organizer/orders", &want).await;
    let cash = sale["order_id"].as_str().expect("a reservation");
    let path = format!("/api/v1/organizer/orders/{cash}/pay");
    let (status, answer) = clerk.post(&old, &path, &json!({"method": "cash"})).await;
    assert!(status < 300, "{status} {answer}");
    old.await_nothing_outstanding().await;
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    old.stop().await;
    drop(down);

    let mut new = successor_configs(&root.path().join("new"), 1, &config, provider.address);
    new[0].payments = config.payments;
    restore(&dir, &new, None, None, &[]).await.unwrap();
    let refused = reconcile(&new[0], APPLY).await.unwrap_err().to_string();
    assert!(refused.contains("does not answer"), "{refused}");
    let forced = ReconcileOptions { force: true, ..APPLY };
    let found = reconcile(&new[0], forced).await.unwrap();
    assert_eq!(Vec::from_iter(found.unread_accounts.keys()), ["reserve", "spare"]);
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    await_warning_gone(&new, "is closed").await;
    clerk.refund(&new, cash, &json!({})).await;
    clerk.refund(&new, &online[0], &json!({})).await;
    let path = format!("/api/v1/orders/{}/refund", online[1]);
    let (status, claim) = clerk.post(&new, &path, &json!({})).await;
    assert_eq!((status, &claim["parts"][0]["state"]), (202, &json!("pending")));
    let warnings = warnings(&new).await;
    assert!(warnings.contains("(accounts: reserve)"), "{warnings}");
    new.stop().await;
}
