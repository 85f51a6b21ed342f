//! Goal: events about refunds wait for cluster version 8, and none counts again that release 0.6 has recorded.

use std::time::Duration;

use catalogue::backend::Shards;
use catalogue::text;
use ledger::payments::DisputeStatus;
use ledger::{Command, Money, version};
use payments::{Dispute, refunded_sum};
use test_adyen::Event;
use test_server::LocalBackend;
use test_server::server::{CLUSTER, SHARDS};

use super::{Sale, alarms};

/// The hash that release 0.6 stores for the success of a refund with the id `OLD`.
const OLD_REPORT: u64 = 0x65ed_e40a_e9c5_ea07;

#[tokio::test]
async fn refunds_wait_for_the_upgrade_and_those_of_the_previous_release_count_once() {
    let backend = LocalBackend::at_version(SHARDS, version::REFUND_FACTS - 1);
    let sale = Sale::with(backend.clone(), CLUSTER).await;
    let (ann, payment) = sale.buy(1, "ideal").await;
    let order = text::parse_order(&ann.id).unwrap();
    let recorded = Command::RecordReturned {
        order,
        attempt: 1,
        opened_s: None,
        total: Money(2_000),
        failures: 0,
        carried: Vec::new(),
        report: OLD_REPORT,
    };
    let recorded = backend.propose(order.home(), recorded, Duration::from_secs(5));
    recorded.await.unwrap().outcome.expect("a paid order");

    let refund = sale.account().refund_in_customer_area(&payment, 2_000);
    refund.unwrap();
    let new = sale.last_events(1).remove(0);
    let old = Event {
        reference: "OLD".to_owned(),
        ..new.clone()
    };
    let before = alarms(&sale.server).await;
    sale.send(&[new, old.clone()]).await;
    assert_eq!((sale.stored(), alarms(&sale.server).await), (2, before));
    assert_eq!(ann.refunds().await, [2_000, 0, 0]);

    backend.upgrade(version::NEWEST);
    sale.empty_inbox().await;
    assert_eq!(ann.refunds().await, [4_000, 0, 0]);
    let code = "REFUNDED_REVERSED";
    sale.send(&[Event { code, ..old.clone() }, old]).await;
    assert_eq!(ann.refunds().await, [2_000, 0, 0]);
}

#[tokio::test]
async fn a_repetition_that_the_previous_release_has_posted_as_a_dispute_counts_once() {
    let backend = LocalBackend::at_version(SHARDS, version::REFUND_FACTS - 1);
    let sale = Sale::with(backend.clone(), CLUSTER).await;
    let (ann, payment) = sale.buy(1, "ideal").await;
    let order = text::parse_order(&ann.id).unwrap();
    let refund = sale.account().refund_in_customer_area(&payment, 2_000);
    let refund = refund.unwrap();
    sale.account().fail_refund(&refund).unwrap();
    sale.account().repeat_refund(&refund).unwrap();
    let posted = Dispute {
        id: format!("{refund}#twice0"),
        status: DisputeStatus::ChargedBack,
        amount: Money(2_000),
        reason: String::new(),
    };
    let posted = posted.command(order, 1, None, 0, Vec::new());
    let posted = backend.propose(order.home(), posted, Duration::from_secs(5));
    posted.await.unwrap().outcome.expect("a paid order");

    backend.upgrade(version::NEWEST);
    sale.send_all().await;
    sale.restore().await;
    assert_eq!(ann.read(refunded_sum), Money(2_000));
    sale.account().reverse_refund(&refund).unwrap();
    sale.send_all().await;
    assert_eq!(ann.read(refunded_sum), Money::ZERO);
}
