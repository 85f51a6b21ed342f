//! Goal: a returned ticket can become credit, which pays once, at all events of its organizer and at no other.

use payments::ProviderState;
use serde_json::{Value, json};
use test_server::order_id;
use test_server::server::example;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{becomes, event, ticket};

/// The caller's balances.
async fn credit(server: &TestServer, buyer: &str) -> Vec<Value> {
    let list = server.get("/api/v1/credit", buyer).await.expect(200);
    let list = list["credit"].as_array().expect("a list").iter();
    list.map(|own| own["balance"]["amount"].clone()).collect()
}

/// Returns the price that is left.
async fn spend(server: &TestServer, order: &str, buyer: &str, spend: bool) -> Value {
    let spent = server
        .post(&format!("{order}/credit"), buyer, json!({ "spend": spend }))
        .await;
    spent.expect(200)["price"]["amount"].clone()
}

in_both_placements!(a_returned_ticket_pays_for_other_events_of_its_organizer);
async fn a_returned_ticket_pays_for_other_events_of_its_organizer(placement: Placement) {
    let server = placement.server().await;
    let first = event(&server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 1000, "as_credit": true}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&first, &ann, ["A-1-2"]).await;
    let shown = ticket(&server, &tickets[0], &ann).await;
    assert_eq!(
        [&shown["refund"]["amount"], &shown["refund_credit"]["amount"]],
        [0, 4_500]
    );
    let for_money = json!({"ticket_ids": tickets, "refund": {"amount": 4_500}});
    let refused = server.post("/api/v1/returns", &ann, for_money).await;
    refused.refused(409, "PRICE_CHANGED");
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 4_500}});
    for _ in 0..2 {
        server
            .post("/api/v1/returns", &ann, for_credit.clone())
            .await
            .expect(202);
    }
    becomes(&server, &order, &ann, "refunded").await;
    assert_eq!(credit(&server, &ann).await, [4_500]);
    assert_eq!(server.gateway.count(ProviderState::Refunded), 0, "the money stays");

    let (stranger, mut theirs) = (server.token("stranger", "organizer").await, example());
    theirs["sections"] = json!([{"name": "A", "rows": 1, "seats_per_row": 2, "price": 700}]);
    let theirs = server.post("/api/v1/events", &stranger, theirs).await.expect(201);
    let theirs = theirs["event_id"].as_str().expect("an id");
    server.open_sale(theirs, &stranger).await;
    let elsewhere = server.reserve(theirs, &ann, ["A-1-1"]).await;
    assert_eq!(spend(&server, &elsewhere, &ann, true).await, 700);

    // The credit follows her from shard to shard, and comes back from each order that she gives up.
    let home = |order: &str| catalogue::text::parse_order(order.rsplit('/').next()?).map(|id| id.home());
    let mut homes = vec![home(&order)];
    while homes.iter().all(|known| *known == homes[0]) {
        let other = event(&server, |event| event["name"] = json!(homes.len().to_string())).await;
        let order = server.reserve(&other, &ann, ["A-2-1"]).await;
        assert_eq!(spend(&server, &order, &ann, true).await, 500);
        assert!(credit(&server, &ann).await.is_empty());
        server.delete(&format!("{order}/hold"), &ann).await.expect(200);
        assert_eq!(credit(&server, &ann).await, [4_500]);
        homes.push(home(&order));
    }

    let (cheap, dear) = (
        server.reserve(&first, &ann, ["B-1-1"]).await,
        server.reserve(&first, &ann, ["A-2-2"]).await,
    );
    assert_eq!(spend(&server, &dear, &ann, true).await, 500);
    assert_eq!(spend(&server, &dear, &ann, false).await, 5_000);
    assert_eq!(spend(&server, &cheap, &ann, true).await, 0);
    assert_eq!(spend(&server, &dear, &ann, true).await, 3_500);
    let method = json!({"payment_method": "pm_ok", "price": {"amount": 3_500}});
    server.post(&format!("{dear}/pay"), &ann, method).await.expect(200);
    server.post(&format!("{cheap}/pay"), &ann, json!({})).await.expect(200);
    assert!(credit(&server, &ann).await.is_empty());

    let olga = server.token("olga", "organizer").await;
    server
        .post(&format!("{dear}/refund"), &olga, json!({}))
        .await
        .expect(202);
    becomes(&server, &dear, &ann, "refunded").await;
    let refunded = server.get(&dear, &ann).await.expect(200);
    assert_eq!(refunded["money"]["returned"]["amount"], 3_500);
    assert_eq!(credit(&server, &ann).await, [1_500]);
}

#[tokio::test]
async fn spent_credit_covers_a_chargeback_of_refunded_money_until_it_is_won() {
    let server = TestServer::start().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (_, tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    let returned = server.post("/api/v1/returns", &ann, for_credit).await;
    returned.expect(202);

    let order = server.reserve(&event, &ann, ["A-2-1", "A-2-2"]).await;
    assert_eq!(spend(&server, &order, &ann, true).await, 5_000);
    let method = json!({"payment_method": "pm_ok", "price": {"amount": 5_000}});
    let paid = server.post(&format!("{order}/pay"), &ann, method).await;
    paid.expect(200);

    // The card's money goes back, and the bank takes a part of it a second time.
    let (olga, path) = (server.token("olga", "organizer").await, format!("{order}/refund"));
    let by_card = server.get(&order, &ann).await.expect(200)["ticket_ids"][1].take();
    let refund = json!({"ticket_ids": [by_card]});
    server.post(&path, &olga, refund).await.expect(202);
    // A chargeback would replace a refund that is not made yet.
    let is_made = async {
        while !server.get(&order, &ann).await.expect(200)["money"]["pending"].is_null() {
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
    };
    let waited = tokio::time::timeout(std::time::Duration::from_secs(10), is_made).await;
    waited.expect("the refund is made");
    server.charge_back(&order_id(&order), 3_000).await;
    server.post(&path, &olga, json!({})).await.expect(202);
    assert_eq!(credit(&server, &ann).await, [2_000]);

    server.win_dispute(&order_id(&order)).await;
    assert_eq!(credit(&server, &ann).await, [5_000]);
}

in_both_placements!(credit_is_frozen_while_its_payment_is_charged_back);
async fn credit_is_frozen_while_its_payment_is_charged_back(placement: Placement) {
    let server = placement.server().await;
    let past = event(&server, |event| {
        event["about"] = json!({"after_sale": {"returns": {"kept": 0, "as_credit": true}}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let (first, tickets) = server.buy(&past, &ann, ["A-1-2"]).await;
    let back = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    server.post("/api/v1/returns", &ann, back).await.expect(202);
    let next = event(&server, |event| {
        event["ticket_types"] = json!([{"name": "Adults"}, {"name": "Students"}]);
        for section in 0..2 {
            event["sections"][section]["type_prices"] = json!([4_000]);
        }
    })
    .await;
    let order = server.reserve(&next, &ann, ["A-2-1"]).await;
    assert_eq!(spend(&server, &order, &ann, true).await, 0);

    // The bank takes a part after she has applied the credit.
    let first = first.rsplit('/').next().expect("an id");
    server.charge_back(first, 3_000).await;
    let paid = server.post(&format!("{order}/pay"), &ann, json!({})).await;
    assert_eq!(paid.refused(409, "PRICE_CHANGED")["price"]["amount"], 3_000);
    assert!(credit(&server, &ann).await.is_empty());
    let (path, types) = (format!("{order}/ticket-types"), json!({"types": ["Students"]}));
    let repriced = server.post(&path, &ann, types).await.expect(200);
    assert_eq!(repriced["price"]["amount"], 2_000);

    server.archive(&past).await;
    assert_eq!(spend(&server, &order, &ann, false).await, 4_000);
    assert_eq!(credit(&server, &ann).await, [2_000]);
    assert_eq!(spend(&server, &order, &ann, true).await, 2_000);

    server.restore(&past).await;
    server.win_dispute(first).await;
    assert_eq!(spend(&server, &order, &ann, true).await, 0);
    assert_eq!(credit(&server, &ann).await, [1_000]);
}

/// Both buyers' credit stems from an archived event. The repair loses that one of them has moved it to another shard.
#[tokio::test]
async fn a_repair_lists_doubled_credit_although_its_order_is_archived() {
    let server = TestServer::start().await;
    let past = event(&server, |event| {
        event["about"] = json!({"after_sale": {"returns": {"kept": 1000, "as_credit": true}}});
    })
    .await;
    let home = |order: &str| {
        let id = order.rsplit('/').next().and_then(catalogue::text::parse_order);
        id.expect("the path of an order").home()
    };
    let mut buyers = Vec::new();
    for (email, seat) in [("ann@example.org", "A-1-2"), ("bob@example.org", "A-1-3")] {
        let buyer = server.sign_in(email).await;
        let (order, tickets) = server.buy(&past, &buyer, [seat]).await;
        let back = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 4_500}});
        server.post("/api/v1/returns", &buyer, back).await.expect(202);
        becomes(&server, &order, &buyer, "refunded").await;
        buyers.push((buyer, home(&order)));
    }
    server.archive(&past).await;
    let (ann, lost) = buyers.remove(0);
    let order = loop {
        let other = event(&server, |_| ()).await;
        let order = server.reserve(&other, &ann, ["A-2-1"]).await;
        if home(&order) != lost {
            break order;
        }
    };
    let copy = server.backend.read_ledger(lost, ledger::Ledger::clone);
    assert_eq!(spend(&server, &order, &ann, true).await, 500);
    while server.backend.deliver() {}

    let mut copies = server.backend.copy().0;
    copies[usize::from(lost.0) - 1] = copy;
    server.repair_from(&copies).await;
    let findings = server.backend.copy().1.repairs().findings.clone();
    assert!(
        matches!(&findings[..], [only] if only.ends_with("by €45")),
        "{findings:?}"
    );
}
