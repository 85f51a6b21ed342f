//! Goal: after a restore no buyer is charged twice, and none gets seats for money that was returned, whatever
//! the old cluster did after the backup's cut.
//!
//! Method: of four orders, one is paid before the cut, one has a payment in doubt at the cut, one is paid
//! after it, and one is paid and refunded after it. In the new cluster the same buyer pays for all four
//! again, without a reconciliation.

use std::time::{Duration, Instant};

use http_client::{Request, bearer};
use ops::backup::create::create;
use ops::backup::reconcile::{Resolution, reconcile};
use ops::backup::restore::restore;
use ops::verify::online::{fetch, verify_nodes};
use serde_json::{Value, json};
use support::call;
use support::in_process::{TestCluster, TestProvider, configs, open_event, successor_configs};
use workload::client::{ClusterClient, open_event};

use crate::support;

const TIMEOUT: Duration = Duration::from_secs(60);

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

    async fn reserve(&self, cluster: &TestCluster, event: &str, row: u32) -> String {
        let seats = [format!("S0-{row}-1"), format!("S5-{row}-1")];
        let body = json!({"event_id": event, "seat_ids": seats});
        let (status, answer) = self.post(cluster, "/api/v1/seats/reserve", &body).await;
        assert_eq!(status, 201, "{answer}");
        answer["order_id"].as_str().unwrap().to_owned()
    }

    async fn try_pay(&self, cluster: &TestCluster, order: &str) -> (u16, Value) {
        let path = format!("/api/v1/orders/{order}/pay");
        let body = json!({"payment_method": "pm_ok"});
        self.post(cluster, &path, &body).await
    }

    async fn get(&self, cluster: &TestCluster, path: &str) -> Value {
        let request = Request::get(path).with_headers(&self.bearer);
        let (status, answer) = call(cluster.http_addresses()[0], &request).await;
        assert_eq!(status, 200, "{answer}");
        answer
    }

    /// Buys two tickets, and returns the order and the number of its receipt.
    async fn buy(&self, cluster: &TestCluster, event: &str, row: u32) -> (String, String) {
        let order = self.reserve(cluster, event, row).await;
        self.pay(cluster, &order).await;
        cluster.await_nothing_outstanding().await;
        let number = self.receipt_number(cluster, &order).await;
        (order, number)
    }

    async fn receipt_number(&self, cluster: &TestCluster, order: &str) -> String {
        let path = format!("/api/v1/orders/{order}/receipts");
        let receipts = self.get(cluster, &path).await;
        receipts["receipts"][0]["number"]
            .as_str()
            .unwrap()
            .to_owned()
    }

    /// Repeats the request until the refund is made.
    async fn refund(&self, cluster: &TestCluster, order: &str, body: &Value) {
        let (path, start) = (format!("/api/v1/orders/{order}/refund"), Instant::now());
        loop {
            let (status, answer) = self.post(cluster, &path, body).await;
            if status < 300 {
                return cluster.await_nothing_outstanding().await;
            }
            assert!(
                status == 503 && start.elapsed() < TIMEOUT,
                "{status} {answer}"
            );
        }
    }

    /// Repeats the request until the order is paid.
    async fn pay(&self, cluster: &TestCluster, order: &str) {
        let start = Instant::now();
        loop {
            let (status, answer) = self.try_pay(cluster, order).await;
            if status == 200 {
                return;
            }
            assert!(start.elapsed() < 2 * TIMEOUT, "{status} {answer}");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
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
        orders.push(buyer.reserve(&old, &opened.id, row).await);
    }
    let [paid_before, in_doubt, paid_after, refunded] = &orders[..] else {
        panic!("four orders")
    };
    buyer.pay(&old, paid_before).await;
    let ticket_keys = Request::get("/.well-known/usher-ticket-keys.json");
    let (_, old_keys) = call(old.http_addresses()[0], &ticket_keys).await;

    set_provider_delay(&provider, 15_000).await;
    let (status, _) = buyer.try_pay(&old, in_doubt).await;
    assert_eq!(status, 202, "in doubt");
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();
    set_provider_delay(&provider, 0).await;
    buyer.pay(&old, paid_after).await;
    buyer.pay(&old, refunded).await;
    buyer.pay(&old, in_doubt).await;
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
    restore(&dir, &new, None, None).await.unwrap();
    let new = TestCluster::start(new).await;
    new.await_ready().await;
    let (_, new_keys) = call(new.http_addresses()[0], &ticket_keys).await;
    assert_eq!(old_keys, new_keys, "old tickets remain valid");
    for order in &orders {
        buyer.pay(&new, order).await;
    }
    new.await_nothing_outstanding().await;
    let payments = fetch::payments(provider.address).await.unwrap();
    for order in &orders {
        let payments = payments.iter().filter(|payment| payment.order == *order);
        let (charges, others): (Vec<_>, Vec<_>) = payments.partition(|payment| payment.is_charge());
        assert_eq!(charges.len(), 1, "{order}: {charges:?} {others:?}");
        assert_eq!(
            others.len(),
            usize::from(order == refunded),
            "{order}: {others:?}"
        );
    }
    let report = verify_nodes(&new.admin_addresses(), Some(provider.address), TIMEOUT).await;
    let report = report.unwrap();
    assert!(!report.is_broken(), "{:?}", report.lines());
    new.stop().await;
}

/// After the cut, one ticket of an order is refunded, another order is charged back, and a third one is sold. In the new cluster the
/// other ticket of the first order is refunded at once, under another key.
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
    let (refunded, first_number) = buyer.buy(&old, &opened.id, 1).await;
    let (disputed, _) = buyer.buy(&old, &opened.id, 2).await;
    let order = buyer.get(&old, &format!("/api/v1/orders/{refunded}")).await;
    let ticket = |at: usize| json!({"ticket_ids": [order["ticket_ids"][at]]});
    let payment_of = async |order: &str| {
        let payments = fetch::payments(provider.address).await.unwrap();
        payments.into_iter().find(|it| it.order == order).unwrap()
    };
    let dir = root.path().join("backup");
    create(&dir, &old.admin_names(), None).await.unwrap();

    organizer.refund(&old, &refunded, &ticket(0)).await;
    let (lost, lost_number) = buyer.buy(&old, &opened.id, 3).await;
    let old_config = old.configs[0].clone();
    old.stop().await;
    let path = format!("/v1/payments/{}/dispute", payment_of(&disputed).await.id);
    let dispute = Request::post(&path, b"{}").with_headers("Idempotency-Key: dispute\r\n");
    assert_eq!(call(provider.address, &dispute).await.0, 200);
    // The series of a document follows from its second.
    tokio::time::sleep(Duration::from_secs(1)).await;

    let new = successor_configs(&root.path().join("new"), 1, &old_config, provider.address);
    restore(&dir, &new, None, None).await.unwrap();
    let found = reconcile(&new[0], true).await.unwrap();
    let resolution = |order: &str| {
        let mut mismatches = found.mismatches.iter();
        let found = mismatches.find(|(payment, _)| payment.order == order);
        found.unwrap().1.clone()
    };
    assert!(matches!(resolution(&refunded), Resolution::Review(_)));
    assert_eq!(resolution(&disputed), Resolution::Post);
    assert_eq!(resolution(&lost), Resolution::Undone);
    let listed: Vec<_> = found.lost.iter().map(|it| &it.order).collect();
    assert_eq!(listed, [&lost]);

    let new = TestCluster::start(new).await;
    new.await_ready().await;
    organizer.refund(&new, &refunded, &ticket(1)).await;
    assert_eq!(payment_of(&refunded).await.refunded_amount, 1_000);
    assert_eq!(buyer.receipt_number(&new, &refunded).await, first_number);
    let (_, number) = buyer.buy(&new, &opened.id, 4).await;
    assert_eq!(number.split('-').count(), 4, "{number} after {lost_number}");
    let admin = &new.admin_names()[0];
    support::succeed(&["payments", "reconcile", "--admin", admin]).await;
    let report = verify_nodes(&new.admin_addresses(), Some(provider.address), TIMEOUT).await;
    let report = report.unwrap();
    assert!(!report.is_broken(), "{:?}", report.lines());
    new.stop().await;
}
