//! Goal: a ticket scans as unpaid exactly while a bank or the provider's dashboard has left no money for it, also after
//! an exchange.

use catalogue::text;
use sale::payment_notices::carry_losses;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use super::dates::{Dates, order_id};
use crate::after_sale::ticket;

impl Dates {
    /// The result of the scan with this number.
    async fn scan(&self, event: &str, id: &str, number: u128, offline: bool) -> Value {
        let code = ticket(&self.server, id, &self.ann).await["code"].take();
        let at = text::time(self.server.context.backend.now());
        let scan = json!({"scan_id": text::id(number), "code": code, "at": at, "offline": offline});
        let request = json!({"event_id": event, "door": "North", "scans": [scan]});
        let answer = self.server.post("/api/v1/gate/scans", &self.olga, request).await;
        answer.expect(200)["results"][0]["result"].take()
    }

    /// The number of unpaid tickets that scanners learn with the changes.
    async fn unpaid(&self, event: &str) -> usize {
        let id = text::parse_event(event).expect("an id");
        let shard = self.server.context.event(id).expect("the event").plan.sections[0].shard;
        let changes = self
            .get(&format!("gate/changes?event_id={event}&after={shard}-1"))
            .await;
        changes["unpaid"].as_array().map_or(0, Vec::len)
    }

    async fn carry_losses(&self) {
        let order = text::parse_order(&self.order).expect("an id");
        carry_losses(&self.server.context, order)
            .await
            .expect("all shards have leaders");
    }
}

in_both_placements!(charged_back_tickets_are_unpaid_until_the_dispute_is_won);
async fn charged_back_tickets_are_unpaid_until_the_dispute_is_won(placement: Placement) {
    let dates = Dates::new(placement.server().await).await;
    let (first, second) = (&dates.first, &dates.second);
    let new = order_id(dates.seat(&dates.order, second, &["A-1-2"]).await, 200);
    let (kept, exchanged) = (&dates.tickets[1], &dates.tickets_of(&new).await[0]);
    dates.charge_back().await;
    dates.carry_losses().await;
    assert_eq!([dates.unpaid(first).await, dates.unpaid(second).await], [1, 1]);
    assert_eq!(dates.scan(second, exchanged, 1, false).await, "unpaid");
    assert_eq!(dates.scan(first, kept, 2, false).await, "unpaid");
    // The steward admits one of them anyway.
    assert_eq!(dates.scan(first, kept, 3, true).await, "admitted");
    assert_eq!(dates.scan(first, kept, 4, false).await, "already_in");

    dates.server.win_dispute(&dates.order).await;
    dates.carry_losses().await;
    assert_eq!(dates.unpaid(second).await, 0);
    assert_eq!(dates.scan(second, exchanged, 5, false).await, "admitted");
}

#[tokio::test]
async fn goodwill_and_a_partial_chargeback_leave_tickets_paid() {
    let dates = Dates::new(TestServer::start().await).await;
    dates.server.charge_back(&dates.order, 9_999).await;
    assert_eq!(dates.scan(&dates.first, &dates.tickets[0], 1, false).await, "admitted");

    let dates = Dates::new(TestServer::start().await).await;
    let path = format!("/api/v1/orders/{}/refund", dates.order);
    let request = test_server::server::request("POST", &path, &dates.olga)
        .header("content-type", "application/json")
        .header("idempotency-key", "goodwill-of-everything");
    let all = json!({"amount": {"amount": 10_000}}).to_string();
    dates
        .server
        .send(request.body(all.into()).expect("a request"))
        .await
        .expect(202);
    assert_eq!(dates.scan(&dates.first, &dates.tickets[0], 1, false).await, "admitted");
}
