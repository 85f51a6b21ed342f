//! The last adult's ticket leaves its holder only together with the children's tickets, whichever steps the holder
//! takes.

use futures::FutureExt;
use serde_json::{Value, json};
use test_server::server::Answer;

use super::{Festival, with_returns};
use crate::box_office::ORDERS;
use crate::tours::id;

/// Ann has two tickets for adults, and then one for a child. They can be resold.
struct Family {
    festival: Festival,
    ann: String,
    order: String,
    tickets: Vec<String>,
}

impl Family {
    async fn new() -> Self {
        let festival = Festival::with(|it| {
            with_returns(it);
            let tiers = json!([{"price": 5000, "type_prices": {"Child": 1000}}]);
            it["areas"] = json!([{"name": "Lawn", "capacity": 10, "tiers": tiers}]);
        });
        let festival = festival.await;
        let ann = festival.buyer("ann").await;
        let order = festival.reserve(&ann, &[("Lawn", 3)]).await.expect(201);
        let types = festival.set_types(&ann, &order, &["Adult", "Adult", "Child"]);
        types.await.expect(200);
        let order = id(&order, "order_id");
        let mut paid = festival.pay(&ann, &order).await.expect(200);
        let tickets = serde_json::from_value(paid["ticket_ids"].take()).expect("ids");
        Self {
            festival,
            ann,
            order,
            tickets,
        }
    }

    /// Sends Ann's request with the tickets that have these indexes.
    async fn post(&self, route: &str, tickets: &[usize], mut request: Value) -> Answer {
        request["ticket_ids"] = tickets.iter().map(|it| json!(self.tickets[*it])).collect();
        let path = format!("/api/v1/{route}");
        self.festival.server.post(&path, &self.ann, request).await
    }

    async fn offer(&self, tickets: &[usize]) -> Answer {
        let request = json!({"email": "ben@example.org"});
        self.post("ticket-offers", tickets, request).await
    }

    async fn give_up(&self, route: &str, tickets: &[usize], amount: u64) -> Answer {
        self.post(route, tickets, json!({"refund": {"amount": amount}})).await
    }

    async fn accept(&self, tickets: &[usize]) -> Answer {
        let tickets = tickets.iter().map(|it| json!({"ticket_id": self.tickets[*it]}));
        let request = json!({"tickets": tickets.collect::<Value>()});
        let (server, ben) = (&self.festival.server, self.festival.buyer("ben").await);
        server.post("/api/v1/ticket-offers/accept", &ben, request).await
    }
}

#[track_caller]
fn assert_refused(answer: Answer) {
    assert_eq!(answer.refused(409, "ADULT_NEEDED")["ticket_type"], "Child");
}

#[tokio::test]
async fn the_last_adults_ticket_is_transferred_only_with_the_childs() {
    let family = Family::new().await;
    assert_refused(family.offer(&[0, 1]).await);
    family.offer(&[0]).await.expect(204);
    assert_refused(family.offer(&[1]).await);
    assert_refused(family.give_up("resales", &[1], 5_000).await);
    assert_refused(family.give_up("returns", &[1], 5_000).await);

    family.offer(&[2]).await.expect(204);
    family.offer(&[1]).await.expect(204);
    assert_refused(family.accept(&[0, 1]).await);
    assert_refused(family.give_up("returns", &[0, 1], 10_000).await);
    family.accept(&[0, 1, 2]).await.expect(204);
}

#[tokio::test]
async fn the_last_adults_ticket_follows_a_childs_ticket_that_was_transferred_alone() {
    let family = Family::new().await;
    family.offer(&[2]).await.expect(204);
    family.accept(&[2]).await.expect(204);
    assert_refused(family.give_up("returns", &[0, 1], 10_000).await);
    assert_refused(family.give_up("resales", &[0, 1], 10_000).await);
    let other = json!({"email": "cem@example.org"});
    assert_refused(family.post("ticket-offers", &[0, 1], other).await);

    family.offer(&[0, 1]).await.expect(204);
    family.accept(&[0]).await.expect(204);
    family.give_up("returns", &[1], 5_000).await.expect(202);
}

#[tokio::test]
async fn of_two_simultaneous_requests_for_the_adults_tickets_one_is_refused() {
    for (route, status) in [("returns", 202), ("resales", 204)] {
        let family = Family::new().await;
        let (one, other) = (family.give_up(route, &[0], 5_000), family.give_up(route, &[1], 5_000));
        let (one, other) = futures::future::join(one, other).await;
        let (accepted, refused) = if one.status == status {
            (one, other)
        } else {
            (other, one)
        };
        accepted.expect(status);
        assert_refused(refused);
    }
}

#[tokio::test]
async fn a_clerks_change_and_a_listing_do_not_both_take_an_adults_ticket() {
    let family = Family::new().await;
    let (server, olga) = (&family.festival.server, &family.festival.olga);
    let path = format!("{ORDERS}/{}/move", family.order);
    let ticket = json!({"ticket_id": family.tickets[1], "section": "Lawn", "ticket_type": "Child"});
    let moved = server.post(&path, olga, json!({"tickets": [ticket]}));
    let (listed, moved) = futures::future::join(family.give_up("resales", &[0], 5_000), moved).await;
    if listed.status == 204 {
        assert_refused(moved);
    } else {
        moved.expect(200);
        assert_refused(listed);
    }
}

#[tokio::test]
async fn a_request_whose_client_disconnects_does_not_block_the_next_one() {
    let family = Family::new().await;
    // The request is dropped while it waits for its first proposal.
    assert!(family.give_up("returns", &[0], 5_000).now_or_never().is_none());
    family.give_up("returns", &[0], 5_000).await.expect(202);
}

/// A listed ticket still admits, and the adult's listing could sell first.
#[tokio::test]
async fn the_last_adults_ticket_is_not_listed_while_the_childs_is_valid() {
    let family = Family::new().await;
    assert_refused(family.give_up("resales", &[0, 1], 10_000).await);
    assert_refused(family.give_up("resales", &[0, 1, 2], 11_000).await);
    family.give_up("resales", &[2], 1_000).await.expect(204);
    assert_refused(family.offer(&[0, 1]).await);
    assert_refused(family.give_up("returns", &[0, 1], 10_000).await);

    family.give_up("resales", &[0], 5_000).await.expect(204);
    assert_refused(family.give_up("resales", &[1], 5_000).await);
    assert_refused(family.give_up("returns", &[1], 5_000).await);
}
