//! A shop is restored from a backup. Its admin sees what was lost, decides about orders and resumes it; all others see
//! only that it is closed.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use after_sale::restore::{ReportWait, reconcile};
use base::config::old_shop::OldShop;
use futures::future::BoxFuture;
use ledger::Timestamp;
use payments::{GatewayAnswer, NamedAccount};
use serde_json::json;
use test_server::server::SHARDS;
use test_server::{Backup, LocalBackend, ScriptedGateway, TestServer, order_id};

use crate::browser::Browser;
use crate::organizer::organizer;
use crate::{shop, theatre};

const API: &str = "/api/v1/organizer/restore";
const RESUME: &str = "This is the real shop: resume";
const STRIP: &str = "this shop was restored from a backup";

/// What outlasts the shop's machine: the payment provider, and the address of the old shop while that runs.
#[derive(Default)]
struct Outside {
    provider: Arc<ScriptedGateway>,
    old_address: Mutex<Option<String>>,
}

impl OldShop for Outside {
    fn restored_at(&self) -> Option<Timestamp> {
        None
    }

    fn answers_at(&self) -> BoxFuture<'_, Option<String>> {
        Box::pin(async { self.old_address.lock().expect("no panics").clone() })
    }
}

struct World {
    server: TestServer,
    outside: Arc<Outside>,
    event: String,
}

async fn start(backend: Arc<LocalBackend>, outside: &Arc<Outside>) -> TestServer {
    let account = NamedAccount {
        name: "main".to_owned(),
        gateway: outside.provider.clone(),
        fallback: None,
        houses: vec![None],
    };
    let server = TestServer::with_accounts(backend, None, vec![account], |config| {
        config.old_shop = Some(outside.clone());
    });
    server.await
}

impl World {
    async fn new() -> Self {
        let outside = Arc::default();
        let server = start(LocalBackend::new(SHARDS), &outside).await;
        let event = theatre(&server).await;
        Self { server, outside, event }
    }

    /// Returns the id of the order. The provider lists all payments with the time of the last one.
    async fn buy(&self, buyer: &str, seats: &[&str]) -> String {
        let now = self.server.state.backend.now();
        *self.outside.provider.lists_at.lock().expect("no panics") = Some(now);
        let (order, _) = self.server.buy(&self.event, buyer, seats).await;
        order_id(&order).to_owned()
    }

    async fn buy_as(&self, name: &str, seats: &[&str]) -> String {
        self.buy(&self.server.token(name, "buyer").await, seats).await
    }

    /// Takes a backup, and lets four minutes pass.
    fn back_up(&self) -> Backup {
        let backup = self.server.backend.back_up();
        self.server.backend.advance(4 * 60_000);
        backup
    }

    async fn restore(&mut self, backup: &Backup) {
        let backend = self.server.backend.clone();
        self.server.stop();
        backend.restore_backup(backup);
        self.server = start(backend, &self.outside).await;
    }

    /// What the leader does after a restore.
    async fn read_provider(&self) {
        let mut wait = ReportWait::default();
        let read = Box::pin(reconcile(&self.server.context, &mut wait)).await;
        assert_eq!(read.expect("the provider answers"), None);
    }

    /// The number of all calls to refund, once the payment workers have had time for them.
    async fn refund_calls(&self) -> usize {
        tokio::time::sleep(Duration::from_secs(3)).await;
        let calls = self.outside.provider.refund_calls.lock();
        calls.expect("no panics").len()
    }

    /// What the provider has refunded of an order.
    fn refunded(&self, order: &str) -> u64 {
        let refunds = self.outside.provider.refunds_of(order);
        refunds.iter().map(|it| it.amount).sum()
    }
}

#[tokio::test(start_paused = true)]
async fn an_admin_sees_the_losses_decides_one_order_resumes_and_decides_the_other_later() {
    let mut world = World::new().await;
    let refunded = world.buy_as("ann", &["Stalls-1-1", "Stalls-1-2"]).await;
    let owed = world.buy_as("ben", &["Circle-1-1"]).await;
    let reason = "charge_not_refundable".into();
    let provider = world.outside.provider.clone();
    *provider.refunds.lock().expect("no panics") = vec![GatewayAnswer::Refused { reason }];
    let token = world.server.token("olga", "organizer").await;
    let refund = format!("/api/v1/orders/{owed}/refund");
    world.server.post(&refund, &token, json!({})).await.expect(202);
    assert_eq!(world.refund_calls().await, 1);
    let whole = world.buy_as("dora", &["Circle-2-1", "Circle-2-2"]).await;
    let carl = world.server.sign_in("carl@example.org").await;
    let backup = world.back_up();
    let lost = world.buy(&carl, &["Stalls-3-1"]).await;
    let refund = format!("/api/v1/orders/{whole}/refund");
    world.server.post(&refund, &token, json!({})).await.expect(202);
    assert_eq!(world.refund_calls().await, 2);
    provider.refund_in_dashboard(&refunded, 6_800);
    world.restore(&backup).await;
    world.read_provider().await;

    let mut olga = organizer(&world.server, "olga").await;
    let page = olga.open("/organizer").await;
    assert!(page.html.contains("until you resume it"));
    page.has("4 minutes of sales were lost");
    page.has("Payment carl@example.org €68 We refund it. The order is lost");
    page.has("€85 We record it. 2 tickets become invalid");
    page.has("€68 Your decision, below");
    page.has("2 items need a decision");
    page.has("which ticket was refunded? €68 of €136 went back for The Night Ferry.");
    page.has("Neither: both stay valid");
    page.has("has the buyer got the €42.50 in another way?");
    page.has("1 lost order is refunded €68 1 buyer gets an email");
    page.has("Orders without a decision stay on hold");
    let empty = olga.press(&page, "Save decisions", &[]).await;
    empty.has("Select at least one answer.");
    let tickets = format!("tickets-{refunded}");
    let both = [(&*tickets, "1"), (&*tickets, "none")];
    let refused = olga.press(&page, RESUME, &both).await;
    refused.has("Nothing was saved.");
    assert!(refused.html.contains("value=\"1\" checked"));
    assert_eq!(world.refund_calls().await, 2);

    let resumed = olga.press(&page, RESUME, &[(&tickets, "1")]).await;
    resumed.has("The shop is open again");
    assert!(!resumed.html.contains(STRIP));
    assert_eq!(world.refund_calls().await, 3);
    assert_eq!(world.refunded(&lost), 6_800);
    let order = format!("/api/v1/orders/{refunded}");
    let order = world.server.get(&order, &token).await.expect(200);
    assert_eq!(order["seats"].as_array().expect("seats").len(), 1, "{order}");
    assert_eq!(order["seats"][0]["seat_id"], "Stalls-1-1");
    let again = olga.press(&page, "Save decisions", &[(&tickets, "0")]).await;
    again.has("has already been decided");

    let home = olga.open("/organizer").await;
    let page = olga.click(&home, "1 item needs a decision").await;
    page.has_not(RESUME);
    let paid = format!("paid-{owed}");
    let page = olga.press(&page, "Save decisions", &[(&paid, "yes")]).await;
    page.has("Nothing needs a decision");
    olga.open("/organizer").await.has_not("a decision");
    let debts = world.server.get("/api/v1/organizer/debts", &token).await;
    assert_eq!(debts.expect(200)["debts"], json!([]));
    assert_eq!(world.refund_calls().await, 3);
    assert_eq!(world.refunded(&refunded), 6_800);
    assert_eq!(world.refunded(&owed), 0);
    let records = world.server.context.backend.audit_records(&owed);
    let decided = records.iter().filter(|it| it.entry.action == "order.decide_restore");
    let about: Vec<_> = decided.map(|it| it.entry.about.clone()).collect();
    assert_eq!(about, [format!("{owed}: paid out")]);
}

#[tokio::test(start_paused = true)]
async fn resuming_is_refused_while_the_old_shop_answers_and_after_the_list_has_changed() {
    let mut world = World::new().await;
    let backup = world.back_up();
    let mut lost = Vec::new();
    for number in 0..26 {
        let seat = format!("Stalls-{}-{}", 1 + number / 8, 1 + number % 8);
        lost.push(world.buy_as(&format!("buyer{number}"), &[&seat]).await);
    }
    world.restore(&backup).await;
    let address = "https://old.example".to_owned();
    *world.outside.old_address.lock().expect("no panics") = Some(address);

    let mut olga = organizer(&world.server, "olga").await;
    let first = olga.open("/organizer").await;
    first.has("26 lost orders are refunded €1,768");
    first.has_not("Override and resume");
    first.has("Next page");
    let second = olga.open("/organizer/restore?page=2").await;
    second.has("Page 2 of 2");
    let rows = [&first, &second].map(|it| it.text().matches("No email address").count());
    assert_eq!(rows, [25, 1]);
    let page = olga.press(&second, RESUME, &[]).await;
    page.has("the old shop still answers at https://old.example");
    let older = [("fingerprint", "0000000000000001")];
    let changed = olga.press(&page, "Override and resume", &older).await;
    changed.has("The list has changed");
    changed.has("26 lost orders are refunded");
    assert_eq!(world.refund_calls().await, 0);

    let page = olga.press(&page, "Override and resume", &[]).await;
    page.has("The shop is open again");
    assert_eq!(world.refund_calls().await, 26);
    assert!(lost.iter().all(|order| world.refunded(order) == 6_800));
}

#[tokio::test(start_paused = true)]
async fn without_the_provider_the_page_claims_nothing_and_resuming_leaves_the_sale_paused() {
    let mut world = World::new().await;
    world.buy_as("ann", &["Stalls-1-1"]).await;
    let backup = world.back_up();
    world.restore(&backup).await;
    let mut olga = organizer(&world.server, "olga").await;
    let page = olga.open("/organizer").await;
    page.has("No payments were lost");

    *world.outside.provider.down.lock().expect("no panics") = true;
    let page = olga.press(&page, RESUME, &[]).await;
    page.has("The losses are not known yet");
    page.has("Sandbox does not answer");
    page.has("because a payment provider did not answer");
    page.has_not(RESUME);
    assert!(
        page.html
            .contains("class=\"main\" href=\"/organizer/restore\">Try again")
    );
    let page = olga.press(&page, "Resume anyway", &[]).await;
    page.has("The shop is open again");
    let event = format!("/api/v1/events/{}", world.event);
    assert_eq!(world.server.get(&event, "").await.expect(200)["sale"], "paused");
}

#[tokio::test(start_paused = true)]
async fn with_several_houses_only_operators_see_the_losses_and_buyers_see_that_it_is_closed() {
    let mut world = World::new().await;
    let mut otto = organizer(&world.server, "otto").await;
    let house = otto.open("/organizer/house").await;
    otto.press(&house, "Save", &[("name", "Barn")]).await;
    let carl = world.server.sign_in("carl@example.org").await;
    let backup = world.back_up();
    let lost = world.buy(&carl, &["Stalls-3-1"]).await;
    world.restore(&backup).await;
    let server = &world.server;

    for name in ["olga", "otto"] {
        let mut admin = organizer(server, name).await;
        let home = admin.open("/organizer").await;
        assert!(home.html.contains(STRIP) && home.html.contains("until its admin resumes it"));
        home.has_not("carl@example.org");
        assert_eq!(admin.open("/organizer/restore").await.status, 403);
        let token = server.token(name, "organizer").await;
        let (decide, resume) = (format!("{API}/decisions/{lost}"), format!("{API}/resume"));
        let answers = [
            server.get(API, &token).await,
            server.post(&decide, &token, json!({"answer": "paid_out"})).await,
            server.post(&resume, &token, json!({"force": true})).await,
        ];
        for answer in answers {
            answer.refused(403, "ROLE_MISSING");
        }
    }
    let mut buyer = Browser::new(shop(server, None));
    let event = format!("/e/{}", world.event);
    let page = buyer.open(&event).await;
    assert_eq!(page.status, 503);
    page.has("The shop will be back soon");
    assert!(!page.html.contains(STRIP));

    let token = server.token("oskar", "operator").await;
    let mut operator = Browser::new(shop(server, None));
    operator.cookies.insert("usher_organizer".to_owned(), token.clone());
    operator.open("/organizer").await.has("carl@example.org");
    let resume = format!("{API}/resume");
    let invalid = server.post(&resume, &token, json!({"fingerprint": "?"})).await;
    assert_eq!(invalid.json()["field"], "fingerprint");
    let list = server.get(API, &token).await.expect(200);
    let seen = json!({"fingerprint": list["losses"]["fingerprint"]});
    assert_eq!(server.post(&resume, &token, seen).await.status, 204);
    assert_eq!(server.get(API, &token).await.expect(200)["losses"], json!(null));
    buyer.open(&event).await.has("The Night Ferry");
}
