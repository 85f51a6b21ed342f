//! Goal: at an event on several shards most orders are local, and limits and changes of tickets are as exact as in one
//! shard.
//! Method: three equal sections in three shards.

use std::collections::BTreeSet;
use std::time::Duration;

use catalogue::backend::Backend;
use catalogue::backend::SaleBackend;
use catalogue::version::{NEWEST, TRANSACTIONS};
use catalogue::{CatalogueCommand, EventRecord, text};
use cluster::members::{GroupPlacement, NodeRecord, NodeRole, NodeState};
use cluster::route::registrar;
use futures::future::join_all;
use ledger::ShardId;
use ledger::events::EventPlan;
use ledger::limits::BUYERS_PER_INSTRUMENT_MAX;
use ledger::quotas::Claimant;
use serde_json::{Value, json};
use test_server::server::{Answer, SHARDS};
use test_server::{Placement, TestServer};

use crate::after_sale::ticket;
use crate::box_office::ORDERS;
use crate::history_index::Index;

const RESERVE: &str = "/api/v1/seats/reserve";
const SECTIONS: [&str; 3] = ["A", "B", "C"];
const BEN: &str = "ben@example.org";

/// A person may have `max` tickets, and can return them.
async fn event(server: &TestServer, max: u16) -> (String, EventPlan) {
    let section = |name| json!({"name": name, "rows": 2, "seats_per_row": 9, "price": 1000});
    let event = server.event(|event| {
        event["sections"] = json!(SECTIONS.map(section));
        (event["max_per_order"], event["max_per_buyer"]) = (json!(max), json!(max));
        event["about"] = json!({"after_sale": {"returns": {"kept": 0}}});
    });
    let event = event.await;
    let plan = plan(server, &event);
    assert_eq!(plan.shards().len(), SECTIONS.len());
    (event, plan)
}

fn plan(server: &TestServer, event: &str) -> EventPlan {
    let id = text::parse_event(event).expect("an id");
    server.backend.event(id).expect("the event").plan.clone()
}

fn seat(event: &str, section: &str, number: usize) -> Value {
    json!({"event_id": event, "seat_ids": [format!("{section}-2-{number}")]})
}

fn id(order: &Value) -> &str {
    order["order_id"].as_str().expect("an id")
}

fn home(order: &Value) -> ShardId {
    text::parse_order(id(order)).expect("an id").home()
}

fn buyer(server: &TestServer, order: &Value) -> Claimant {
    let id = text::parse_order(id(order)).expect("an id");
    server.backend.read_ledger(id.home(), |ledger| {
        Claimant::Person(ledger.order(id).expect("the order").buyer)
    })
}

/// Buys seats and offers their tickets to Ben. Returns the path of the order, and the tickets.
async fn offered(server: &TestServer, event: &str, giver: &str, seats: &[&str]) -> (String, Vec<String>) {
    let (order, tickets) = server.buy(event, giver, seats).await;
    let offer = json!({"ticket_ids": tickets, "email": BEN});
    server.post("/api/v1/ticket-offers", giver, offer).await.expect(204);
    (order, tickets)
}

async fn accept(server: &TestServer, ben: &str, tickets: &[String]) -> Answer {
    let tickets: Value = tickets.iter().map(|id| json!({"ticket_id": id})).collect();
    server
        .post("/api/v1/ticket-offers/accept", ben, json!({"tickets": tickets}))
        .await
}

#[tokio::test]
async fn the_first_order_chooses_the_home_and_a_repeated_request_finds_it() {
    let server = TestServer::start().await;
    let ann = server.token("ann", "buyer").await;
    let (other, _) = event(&server, 4).await;
    let order = server.post(RESERVE, &ann, seat(&other, "A", 1)).await;
    let person = buyer(&server, &order.expect(201));
    for is_lagging in [false, true] {
        let (event, plan) = event(&server, 4).await;
        let registrar = registrar(&plan, person);
        let sections = SECTIONS.into_iter().zip(&plan.sections);
        let others: Vec<_> = sections.filter(|(_, it)| it.shard != registrar).collect();
        if is_lagging {
            server.backend.lag(registrar, 0);
        }
        let reserve = |key, section| server.keyed(RESERVE, &ann, key, seat(&event, section, 1));
        let first = reserve("first", others[0].0).await.expect(201);
        let second = reserve("second", others[1].0).await.expect(201);
        assert_eq!([home(&first), home(&second)], [others[0].1.shard; 2]);
        assert_eq!(id(&reserve("first", others[0].0).await.expect(201)), id(&first));
        assert_eq!(id(&reserve("second", others[1].0).await.expect(201)), id(&second));
        let reused = reserve("first", others[1].0).await;
        reused.refused(422, "IDEMPOTENCY_KEY_REUSED");
    }
}

#[tokio::test]
async fn best_available_prefers_the_home_among_equal_seats() {
    let server = TestServer::start().await;
    let ann = server.token("ann", "buyer").await;
    for section in SECTIONS {
        let (event, _) = event(&server, 4).await;
        server.post(RESERVE, &ann, seat(&event, section, 1)).await.expect(201);
        let best = json!({"event_id": event, "best_available": {"count": 1}});
        let order = server.post(RESERVE, &ann, best).await.expect(201);
        assert_eq!(order["seats"][0]["seat_id"], format!("{section}-1-5"));
    }
}

#[tokio::test]
async fn an_earlier_event_keeps_hashed_homes_and_gains_the_features_with_the_upgrade() {
    let server = TestServer::start().await;
    let hashed = |it: &mut EventRecord| {
        (it.plan.rules.claimed_homes, it.plan.rules.counts_mailboxes) = (false, false);
    };
    server.backend.store_events_as(hashed);
    let (event, plan) = event(&server, 4).await;
    let (ann, olga) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let (order, tickets) = server.buy(&event, &ann, ["A-1-1"]).await;
    let keyed = || server.keyed(RESERVE, &ann, "k", seat(&event, "C", 9));
    let before = keyed().await.expect(201);
    while server.backend.deliver() {}
    server.backend.replay_at(TRANSACTIONS - 1);
    server.backend.upgrade(NEWEST);

    let own = format!("/api/v1/events/{event}");
    let moving = order.replace("/orders/", "/organizer/orders/") + "/move";
    let code = json!({"name": "Poster", "code": "POSTER", "discount": {"share": 2000}});
    let guests = json!({"guests": [{"name": "Noor"}], "seat_ids": ["C-1-1"]});
    let moved = json!({"tickets": [{"ticket_id": tickets[0], "seat_id": "B-1-1"}]});
    let resale = json!({"about": {"after_sale": {"resale": {"kept": 0}}}});
    let wish = json!({"count": 1});
    let [others @ .., waiting_list] = [
        server.post(&format!("{own}/vouchers"), &olga, code).await,
        server.post(ORDERS, &olga, seat(&event, "B", 9)).await,
        server.keyed(&format!("{own}/guest-list"), &olga, "k", guests).await,
        server.post(&moving, &olga, moved).await,
        server.patch(&own, &olga, resale).await,
        server.post(&format!("{own}/standby"), &ann, wish).await,
    ];
    assert!(others.iter().all(|it| it.status.is_success()), "{others:?}");
    waiting_list.refused(409, "NOT_SOLD_OUT");
    assert_eq!(id(&keyed().await.expect(201)), id(&before));
    let mut homes = BTreeSet::new();
    for number in 1..=9 {
        let token = server.token(&format!("buyer {number}"), "buyer").await;
        let mut want = seat(&event, "A", number);
        want["voucher"] = json!("POSTER");
        let order = server.post(RESERVE, &token, want).await.expect(201);
        assert_eq!(order["price"]["amount"], 800);
        assert_eq!(home(&order), registrar(&plan, buyer(&server, &order)));
        homes.insert(home(&order));
    }
    assert!(homes.len() > 1);
}

#[tokio::test]
async fn the_limit_of_a_person_counts_bought_and_received_tickets_of_all_shards() {
    let server = TestServer::start().await;
    let ben = server.sign_in(BEN).await;
    for has_bought in [true, false] {
        let (event, _) = event(&server, 2).await;
        if has_bought {
            server.buy(&event, &ben, ["A-1-9", "B-1-9"]).await;
        }
        let mut offers = Vec::new();
        for section in SECTIONS {
            let giver = server.sign_in(&format!("{section}.{has_bought}@example.org")).await;
            offers.push(offered(&server, &event, &giver, &[&format!("{section}-1-1")]).await.1);
        }
        let answers = join_all(offers.iter().map(|it| accept(&server, &ben, it))).await;
        let refused = answers.iter().filter(|it| it.status != 204);
        let errors: Vec<_> = refused.map(Answer::error).collect();
        assert_eq!(errors, vec!["ALLOWANCE_EXCEEDED"; if has_bought { 3 } else { 1 }]);
        for section in SECTIONS {
            let more = server.post(RESERVE, &ben, seat(&event, section, 1)).await;
            more.refused(403, "ALLOWANCE_EXCEEDED");
        }
    }
}

#[tokio::test]
async fn the_limit_of_a_card_counts_simultaneous_payments_in_all_shards() {
    let server = TestServer::start().await;
    let (event, _) = event(&server, 1).await;
    let max = BUYERS_PER_INSTRUMENT_MAX as usize;
    let pay = async |number: usize| {
        let token = server.token(&format!("buyer {number}"), "buyer").await;
        let want = seat(&event, SECTIONS[number % 3], 1 + number / 3);
        let order = server.reserve(&event, &token, want).await;
        server.pay_with(&order, &token, "pm_card_one").await
    };
    let answers = join_all((0..3 * max).map(&pay)).await;
    let refused = answers.iter().filter(|it| !it.status.is_success());
    let errors: Vec<_> = refused.map(Answer::error).collect();
    assert_eq!(errors, vec!["CARD_LIMIT_EXCEEDED"; 2 * max]);
}

#[tokio::test]
async fn tickets_of_several_shards_are_accepted_all_or_none() {
    let server = TestServer::start().await;
    let (event, _) = event(&server, 3).await;
    let (ann, ben) = (server.sign_in("ann@example.org").await, server.sign_in(BEN).await);
    let own = server.post(RESERVE, &ben, seat(&event, "B", 1)).await;
    let hold = format!("/api/v1/orders/{}/hold", id(&own.expect(201)));
    let (_, tickets) = offered(&server, &event, &ann, &["A-1-1", "B-1-1", "C-1-1"]).await;
    let refused = accept(&server, &ben, &tickets).await;
    let refused = refused.refused(403, "ALLOWANCE_EXCEEDED");
    for id in &tickets {
        assert_eq!(ticket(&server, id, &ann).await["status"], "valid");
    }
    server.delete(&hold, &ben).await.expect(200);
    accept(&server, &ben, &tickets).await.expect(204);
    for id in &tickets {
        assert_eq!(ticket(&server, id, &ben).await["status"], "valid");
    }
    assert_eq!(refused["left"], 2);
}

/// The return begins one step of the scheduler later in each round. Each step delivers the messages between shards.
#[tokio::test]
async fn a_ticket_is_either_returned_or_transferred() {
    let server = Placement::SeveralShards.server().await;
    let (event, _) = event(&server, 9).await;
    let (ann, ben) = (server.sign_in("ann@example.org").await, server.sign_in(BEN).await);
    let wait = async |steps| {
        for _ in 0..steps {
            tokio::task::yield_now().await;
            server.backend.deliver();
        }
    };
    let mut outcomes = BTreeSet::new();
    for round in 0..9 {
        let (order, tickets) = offered(&server, &event, &ann, &[&format!("A-1-{}", round + 1)]).await;
        assert_ne!(
            home(&server.get(&order, &ann).await.expect(200)),
            text::parse_ticket(&tickets[0]).expect("an id").shard()
        );
        let returning = async {
            wait(round).await;
            let back = json!({"ticket_ids": tickets, "refund": {"amount": 1000}});
            server.post("/api/v1/returns", &ann, back).await
        };
        let (returned, accepted) = tokio::join!(returning, accept(&server, &ben, &tickets));
        let (status, refund) = match (returned.status.as_u16(), accepted.status.as_u16()) {
            (202, 404 | 409) => ("void", 1000),
            (404 | 409, 204) => ("passed_on", 0),
            _ => panic!("round {round}: {returned:?}, {accepted:?}"),
        };
        assert_eq!(ticket(&server, &tickets[0], &ann).await["status"], status);
        let order = server.get(&order, &ann).await.expect(200);
        assert_eq!(order["money"]["returned"]["amount"].as_u64().unwrap_or(0), refund);
        outcomes.insert(status);
    }
    assert_eq!(outcomes.len(), 2, "{outcomes:?}");
}

#[tokio::test]
async fn a_received_ticket_keeps_its_name_and_its_history_in_another_shard() {
    let server = TestServer::start().await;
    Index::install(&server);
    let (event, _) = event(&server, 2).await;
    let (ann, ben) = (server.sign_in("ann@example.org").await, server.sign_in(BEN).await);
    let olga = server.token("olga", "organizer").await;
    server.buy(&event, &ann, ["A-1-1"]).await;
    let (order, tickets) = offered(&server, &event, &ann, &["B-1-1"]).await;
    server.backend.advance(60_000);
    accept(&server, &ben, &tickets).await.expect(204);
    let office = order.replace("/orders/", "/organizer/orders/");
    let names = json!({"names": ["Ben Holm"]});
    server.patch(&format!("{office}/names"), &olga, names).await.expect(204);
    server.backend.advance(60_000);
    let moved = json!({"tickets": [{"ticket_id": tickets[0], "seat_id": "C-1-1"}]});
    server.post(&format!("{office}/move"), &olga, moved).await.expect(200);

    let answers = server.get(&format!("{order}/answers"), &olga).await;
    assert_eq!(answers.expect(200)["tickets"][0]["name"], "Ben Holm");
    let order = server.get(&order, &olga).await.expect(200);
    let new = order["ticket_ids"][0].as_str().expect("an id");
    let history = server
        .get(&format!("/api/v1/tickets/{new}/history"), &ben)
        .await
        .expect(200);
    let entries = history["history"].as_array().expect("a list").iter();
    let kinds: Vec<_> = entries.map(|entry| &entry["type"]).collect();
    assert_eq!(kinds, ["bought", "passed_on", "moved"]);
}

#[tokio::test]
async fn the_default_number_of_shards_follows_the_capacity_and_the_nodes() {
    let server = TestServer::start().await;
    let nodes = [1, 2].map(|node| CatalogueCommand::AddNode {
        node,
        record: NodeRecord {
            peer: format!("node{node}.example:7000"),
            zone: String::new(),
            state: NodeState::Member,
            role: NodeRole::Core,
        },
        shards: SHARDS,
        supports: NEWEST,
    });
    let group = |group: u32| {
        let voters = BTreeSet::from([1 + u64::from(group % 2)]);
        (group, GroupPlacement { voters, leader: None })
    };
    let placement = CatalogueCommand::SetPlacement {
        expected: 0,
        replication: 1,
        groups: (0..=SHARDS.into()).map(group).collect(),
    };
    for command in nodes.into_iter().chain([placement]) {
        let changed = server.backend.propose_own_change(command, Duration::from_secs(1));
        changed.await.expect("in this process").outcome.expect("valid");
    }
    for (capacity, shards) in [(7_996, 1), (8_000, 2), (200_000, 2), (200_004, 3)] {
        let section = |name| json!({"name": name, "capacity": capacity / 4, "price": 1000});
        let event = server.event(|event| {
            event["spread"] = Value::Null;
            event["sections"] = json!(["A", "B", "C", "D"].map(section));
        });
        assert_eq!(plan(&server, &event.await).shards().len(), shards, "{capacity}");
    }
}

#[tokio::test]
async fn the_giver_gets_no_code_of_a_ticket_that_is_moved_to_a_lagging_shard() {
    let server = TestServer::start().await;
    let (event, plan) = event(&server, 2).await;
    let ann = server.sign_in("ann@example.org").await;
    let ben = server.sign_in(BEN).await;
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = offered(&server, &event, &ann, &["A-1-1"]).await;
    accept(&server, &ben, &tickets).await.expect(204);
    let pdf = format!("{order}/tickets.pdf");
    let before = server.get(&pdf, &ann).await.status;
    assert!(before.is_client_error(), "{before}");

    let lag = server.backend.lag_later(plan.sections[2].shard, 0);
    let moving = order.replace("/orders/", "/organizer/orders/") + "/move";
    let moved = json!({"tickets": [{"ticket_id": tickets[0], "seat_id": "C-1-1"}]});
    server.post(&moving, &olga, moved).await.expect(200);
    lag();
    server.get(&pdf, &ann).await.refused(503, "NOT_READY");
    server.backend.has_caught_up(plan.sections[2].shard);
    assert_eq!(server.get(&pdf, &ann).await.status, before);
}

#[tokio::test]
async fn a_lagging_home_does_not_make_the_refund_of_a_ticket_seem_wrong() {
    let server = TestServer::start().await;
    let (event, plan) = event(&server, 2).await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let resale = json!({"about": {"after_sale": {"resale": {"kept": 0}}}});
    server
        .patch(&format!("/api/v1/events/{event}"), &olga, resale)
        .await
        .expect(200);
    server.buy(&event, &ann, ["A-1-1"]).await;
    let home = plan.sections[0].shard;
    let lag = server.backend.lag_later(home, 0);
    let (_, tickets) = server.buy(&event, &ann, ["B-1-1"]).await;
    lag();

    let listing = json!({"ticket_ids": tickets, "refund": {"amount": 1000}});
    let resell = || server.post("/api/v1/resales", &ann, listing.clone());
    resell().await.expect(503);
    server.backend.has_caught_up(home);
    resell().await.expect(204);
}

#[tokio::test]
async fn an_order_from_another_home_is_replaced_with_its_promo_code() {
    let server = TestServer::start().await;
    let (event, _) = event(&server, 4).await;
    let ann = server.token("ann", "buyer").await;
    let ben = server.sign_in(BEN).await;
    let olga = server.token("olga", "organizer").await;
    let code = json!({"name": "Poster", "code": "POSTER", "tickets_each": 1, "discount": {"share": 2000}});
    let codes = format!("/api/v1/events/{event}/vouchers");
    server.post(&codes, &olga, code).await.expect(201);
    server.buy(&event, &ben, ["B-1-1"]).await;
    let mut want = seat(&event, "C", 1);
    want["voucher"] = json!("POSTER");
    let earlier = server.post(RESERVE, &ann, want).await.expect(201);
    let path = format!("/api/v1/orders/{}/buyer", id(&earlier));
    let earlier = server.post(&path, &ann, json!({"token": ben})).await.expect(200);

    let mut want = seat(&event, "C", 5);
    want["replaces"] = json!(id(&earlier));
    let order = server.post(RESERVE, &ben, want).await.expect(201);
    assert_ne!(home(&order), home(&earlier));
    assert_eq!(order["price"]["amount"], 800);
}

#[tokio::test]
async fn a_repeated_replacement_states_the_price_with_the_inherited_promo_code() {
    let server = TestServer::start().await;
    let (event, _) = event(&server, 4).await;
    let ann = server.token("ann", "buyer").await;
    let olga = server.token("olga", "organizer").await;
    let code = json!({"name": "Poster", "code": "POSTER", "discount": {"share": 2000}});
    let codes = format!("/api/v1/events/{event}/vouchers");
    server.post(&codes, &olga, code).await.expect(201);
    let mut want = seat(&event, "A", 1);
    want["voucher"] = json!("POSTER");
    let mut order = server.post(RESERVE, &ann, want).await.expect(201);
    for section in ["A", "B"] {
        let mut want = seat(&event, section, 5);
        want["replaces"] = json!(id(&order));
        let replace = || server.keyed(RESERVE, &ann, section, want.clone());
        order = replace().await.expect(201);
        assert_eq!(order["price"]["amount"], 800);
        assert_eq!(replace().await.expect(201), order);
    }
}
