//! Goal: after an exchange, a cancelled date refunds the original online payment exactly once, and only a failed refund
//! is a debt.
//!
//! Method: the tests take the steps of the leader's task one by one.

use std::time::Duration;

use catalogue::text;
use ledger::{Command, Money, OrderId};
use sale::cancelled_exchange;
use sale::payment_notices::read_payment;
use serde_json::json;
use test_server::{Placement, TestServer, in_both_placements};

use super::dates::{ANN, Dates, date, order_id};
use crate::after_sale::{event, mail_to};

impl Dates {
    /// Cancels `event`, and voids the tickets of its `order`.
    async fn cancel(&self, event: &str, order: &str) -> OrderId {
        let (path, cancel) = (format!("/api/v1/events/{event}/sale"), json!({"action": "cancel"}));
        self.server.patch(&path, &self.olga, cancel).await.expect(200);
        let (context, order) = (&self.server.context, text::parse_order(order).expect("an id"));
        cancelled_exchange::suspend(context, order).await.expect("a leader");
        let (command, deadline) = (Command::StartRefund { order }, Duration::from_secs(5));
        let voided = context.backend.propose(order.home(), command, deadline).await;
        voided.expect("a leader").outcome.expect("a paid order");
        order
    }

    /// The second call is that of a new leader, whose replica still shows the order as waiting.
    async fn refund_cancelled(&self, order: OrderId) {
        let waiting = || {
            self.server
                .backend
                .read_ledger(order.home(), cancelled_exchange::waiting)
        };
        assert_eq!(waiting(), [order]);
        for _ in 0..2 {
            let refunded = cancelled_exchange::refund(&self.server.context, order).await;
            refunded.expect("all shards have leaders");
        }
        assert_eq!(waiting(), []);
    }

    /// The amounts that the provider has refunded of the first order, once there is one.
    async fn provider_refunds(&self) -> Vec<u64> {
        for _ in 0..1_000 {
            let refunds = self.server.gateway.refunds_of(&self.order);
            if !refunds.is_empty() {
                return refunds.iter().map(|it| it.amount).collect();
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        panic!("nothing was refunded");
    }

    async fn owed(&self, order: &str) -> u64 {
        self.money(order, "owed").await.as_u64().unwrap_or(0)
    }
}

in_both_placements!(a_cancellation_refunds_the_first_payment_of_a_chain);
async fn a_cancellation_refunds_the_first_payment_of_a_chain(placement: Placement) {
    let dates = Dates::new(placement.server().await).await;
    let third = date(&dates.server, 5_000, "EUR").await;
    // Both tickets move to the second date, and one of them moves on.
    let second = order_id(dates.seat(&dates.order, &dates.second, &["A-1-2", "A-1-3"]).await, 200);
    let last = order_id(dates.seat(&second, &third, &["A-1-2"]).await, 200);

    let id = dates.cancel(&third, &last).await;
    let payout = json!({"amount": {"amount": 5_000}, "despite_dispute": true});
    dates
        .post(&last, "payout", &payout)
        .await
        .refused(409, "PAYMENT_SUSPENDED");
    dates.refund_cancelled(id).await;
    assert_eq!(dates.provider_refunds().await, [5_000]);
    for order in [&dates.order, &second, &last] {
        assert_eq!(dates.owed(order).await, 0);
    }
    let mail = mail_to(&dates.server, ANN, "original payment method").await;
    assert!(mail.contains("€50") && !mail.contains("owes"), "{mail}");

    // The other ticket has kept all of its money.
    dates.refund(&second).await;
    assert_eq!(dates.owed(&second).await, 5_000);
}

#[tokio::test]
async fn an_archived_order_is_refunded_and_a_surcharge_stays_a_debt() {
    let mut dates = Dates::new(TestServer::start().await).await;
    // An event without a date can be archived at once.
    dates.first = event(&dates.server, |it| it["about"] = json!({})).await;
    let seats = ["A-1-2", "A-1-3"];
    let (path, tickets) = dates.server.buy(&dates.first, &dates.ann, seats).await;
    (dates.order, dates.tickets) = (test_server::order_id(&path), tickets);
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    dates.server.archive(&dates.first).await;
    let id = dates.cancel(&dates.second, &new).await;
    dates.refund_cancelled(id).await;
    assert_eq!(dates.provider_refunds().await, [5_000]);
    assert_eq!(dates.owed(&new).await, 1_000);

    // After a failure, only the first order has that claim.
    let (gateway, first) = (&dates.server.gateway, text::parse_order(&dates.order).expect("an id"));
    let key = gateway.refunds_of(&dates.order).remove(0).key;
    gateway.fail_refund(&dates.order, &key, "expired_or_canceled_card");
    read_payment(&dates.server.context, first)
        .await
        .expect("the provider answers");
    let money = dates
        .server
        .backend
        .read_ledger(first.home(), |it| it.money_of(it.order(first).expect("restored")));
    assert_eq!(money.stuck, Money(5_000));
    assert_eq!(dates.owed(&new).await, 1_000);
}

#[tokio::test]
async fn a_cancellation_does_not_refund_what_the_bank_has_taken() {
    let dates = Dates::new(TestServer::start().await).await;
    let new = order_id(dates.seat(&dates.order, &dates.second, &["A-1-2", "A-1-3"]).await, 200);
    // The loss has not reached the new order yet.
    dates.charge_back().await;
    let id = dates.cancel(&dates.second, &new).await;
    dates.refund_cancelled(id).await;
    assert_eq!(dates.money(&new, "charged_back").await, 10_000);
    assert_eq!(dates.owed(&new).await, 0);
    let pending = dates.money(&dates.order, "pending").await;
    assert_eq!(pending.as_u64().unwrap_or(0), 0);
    assert!(dates.server.gateway.refunds_of(&dates.order).is_empty());
}
