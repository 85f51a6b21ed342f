//! Goal: a report of the payment provider about an archived order is recorded if it is new, and otherwise changes and
//! refunds nothing.

use std::sync::atomic::Ordering;
use std::time::Duration;

use catalogue::archive::ArchiveStatus;
use catalogue::backend::Shards;
use catalogue::text;
use ledger::payments::PaymentStep;
use ledger::{Command, OrderId};
use payments::{AttemptName, payment_key};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::CLUSTER;

use super::{status, until};
use crate::refunds::Paid;

/// A report about the payment of an order. It is written while the order is live.
fn report(paid: &Paid<'_>, kind: &str) -> Value {
    json!({"type": kind, "order": paid.id, "key": paid.key(), "reference": paid.key(), "amount": paid.price, "currency": "EUR"})
}

fn chargeback(paid: &Paid<'_>) -> Value {
    let mut report = report(paid, "charged_back");
    report["dispute"] = json!("dp_1");
    report["disputed"] = json!(paid.price);
    report["reason"] = json!("general");
    report
}

fn whole_refund(paid: &Paid<'_>) -> Value {
    let mut report = report(paid, "refunded");
    report["payment_key"] = json!(paid.key());
    report["refunded"] = json!(paid.price);
    report
}

/// Sends a report twice: the first restores the event, and the second leaves it in the archive.
async fn restores_once(server: &TestServer, paid: &Paid<'_>, report: &Value) {
    server.archive(&paid.event).await;
    paid.webhook(report).await.expect(200);
    assert_eq!(status(server, &paid.event), ArchiveStatus::Live);
    server.archive(&paid.event).await;
    paid.webhook(report).await.expect(200);
    assert_eq!(status(server, &paid.event), ArchiveStatus::Archived);
}

#[tokio::test]
async fn replayed_reports_refund_nothing_and_only_an_unknown_order_is_refunded() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    let replays = ["authorized", "captured"].map(|kind| report(&paid, kind));
    server.archive(&paid.event).await;
    let home = paid.order.home();
    let attempts = || {
        let count = |ledger: &ledger::Ledger| ledger.attempts_after(None, 10).len();
        server.backend.read_ledger(home, count)
    };
    for replay in &replays {
        paid.webhook(replay).await.expect(200);
    }

    let order = OrderId(paid.order.0 ^ 1);
    let attempt = AttemptName {
        number: 1,
        opened_s: u32::try_from(server.now_s()).expect("a time of this century"),
    };
    let key = payment_key(CLUSTER, order, PaymentStep::Authorize, attempt);
    let unknown = json!({"type": "captured", "order": text::id(order.0), "key": key, "reference": "lost"});
    let unindexed = &server.backend.archive_is_unindexed;
    unindexed.store(true, Ordering::SeqCst);
    for report in replays.iter().chain([&unknown]) {
        paid.webhook(report).await.refused(503, "NOT_READY");
    }
    unindexed.store(false, Ordering::SeqCst);
    assert_eq!((attempts(), paid.has_refund_calls()), (0, false));
    assert_eq!(status(&server, &paid.event), ArchiveStatus::Archived);

    // The return of the payment stays due while the provider cannot be reached.
    *server.gateway.down.lock().expect("no panics") = true;
    paid.webhook(&unknown).await.expect(200);
    let due = server.backend.read_ledger(home, |it| it.payments_due_count());
    assert_eq!(due, 1);
    assert_eq!(status(&server, &paid.event), ArchiveStatus::Archived);
}

#[tokio::test]
async fn a_chargeback_restores_the_event() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    restores_once(&server, &paid, &chargeback(&paid)).await;
    let money = paid.shown().await["money"].clone();
    assert_eq!(money["charged_back"]["amount"], paid.price);
    assert_eq!((paid.alarms().await, paid.has_refund_calls()), (1, false));
}

#[tokio::test]
async fn a_refund_in_the_dashboard_restores_the_event() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    restores_once(&server, &paid, &whole_refund(&paid)).await;
    assert_eq!(paid.shown().await["status"], "refunded");
}

#[tokio::test]
async fn a_failed_refund_restores_the_event() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    paid.refund(Value::Null).await.expect(202);
    paid.until(|refunds| refunds["refunded"] == 1).await;
    let calls = server.gateway.refund_calls.lock().expect("no panics").clone();
    server.archive(&paid.event).await;
    let failed = json!({"type": "refund_failed", "order": paid.id, "key": calls[0].0, "reference": "pay",
        "reason": "lost_or_stolen_card"});
    paid.webhook(&failed).await.expect(200);
    assert_eq!(status(&server, &paid.event), ArchiveStatus::Live);
    assert_eq!(paid.refunds().await["failed"], 1);
}

#[tokio::test]
async fn a_report_that_meets_a_seal_or_a_lagging_replica_is_sent_again() {
    let server = TestServer::start().await;
    let paid = Paid::new(&server, &["Full"]).await;
    let (home, report) = (paid.order.home(), chargeback(&paid));
    let event = text::parse_event(&paid.event).expect("an id");
    let backend = &server.backend;
    until(|| backend.read_ledger(home, |it| it.seal_obstacle(event, true).is_none())).await;
    let propose = async |command: Command| {
        let committed = backend.propose(home, command, Duration::from_secs(1)).await;
        committed.expect("a leader").outcome.expect("accepted");
    };
    let (seal, ignores_mail) = (1, true);
    propose(Command::SealEvent {
        event,
        seal,
        ignores_mail,
    })
    .await;
    paid.webhook(&report).await.refused(503, "NOT_READY");

    // The leader drops the event, and this replica still has the order.
    let late = self::report(&paid, "cancelled");
    backend.lag(home, 0);
    propose(Command::DropEvent { event, seal }).await;
    for report in [&report, &late] {
        assert_eq!(paid.webhook(report).await.status, 503, "{report}");
    }
}
