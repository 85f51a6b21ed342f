//! Goal: a reader of the feed gets every fact of its scope once and no other, and is told when its cursor cannot be
//! served.

mod facts;
mod waiting;

use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

use axum::body::Body;
use catalogue::backend::Backend;
use catalogue::{KeyRole, text};
use ledger::ShardId;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::order_id;
use test_server::server::{Answer, SHARDS, example, request};

use crate::access::key;

fn string(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

async fn get(server: &TestServer, query: &str, token: &str) -> Answer {
    server.get(&format!("/api/v1/feed?{query}"), token).await
}

async fn facts(server: &TestServer, query: &str, token: &str) -> Vec<Value> {
    let page = get(server, query, token).await.expect(200);
    page["facts"].as_array().expect("facts").clone()
}

/// One member of each fact.
fn column(facts: &[Value], name: &str) -> Vec<String> {
    facts.iter().map(|fact| string(&fact[name])).collect()
}

/// The cursor at the end of the feed.
async fn now(server: &TestServer, token: &str) -> String {
    let page = get(server, "cursor=now&wait=30", token).await.expect(200);
    assert_eq!(page["facts"], json!([]));
    string(&page["next"])
}

/// Returns the order's id.
async fn reserve(server: &TestServer, event: &str, seats: &[&str]) -> String {
    let buyer = server.token(seats[0], "buyer").await;
    order_id(&server.reserve(event, &buyer, seats).await)
}

#[tokio::test]
async fn a_correction_is_a_fact_without_personal_data() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let order = order_id(&server.buy_as(&event, "ann", ["A-2-1"]).await);
    let corrections = || facts(&server, "types=order_corrected", &olga);
    assert!(corrections().await.is_empty());
    let path = format!("/api/v1/organizer/orders/{order}/names");
    let names = json!({"names": ["Ben Orr"]});
    server.patch(&path, &olga, names).await.expect(204);
    let facts = corrections().await;
    assert_eq!(column(&facts, "order_id"), [order]);
    assert!(!facts[0].to_string().contains("Ben Orr"), "{}", facts[0]);
}

#[tokio::test]
async fn callers_get_the_facts_of_their_house_or_event_and_operators_get_all() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let otto = server.token("otto", "organizer").await;
    let operator = server.token("opal", "operator").await;
    let gala = server.event(|_| ()).await;
    let ball = server.event(|event| event["name"] = json!("Ball")).await;
    let mut fair = example();
    fair["name"] = json!("Fair");
    let fair = server.post("/api/v1/events", &otto, fair).await;
    let fair = string(&fair.expect(201)["event_id"]);
    server.open_sale(&fair, &otto).await;
    for event in [&gala, &ball, &fair] {
        reserve(&server, event, &["A-2-1"]).await;
    }
    let reader = key(&server, KeyRole::ReadOnly, 1, |_| ()).await.text();
    let only_gala = text::parse_event(&gala);
    let bound = key(&server, KeyRole::ReadOnly, 2, |key| key.event = only_gala);
    let bound = bound.await.text();

    let of_ball = format!("event_id={ball}");
    for (token, query, expected) in [
        (&olga, "", vec![&gala, &ball]),
        (&olga, of_ball.as_str(), vec![&ball]),
        (&otto, "", vec![&fair]),
        (&operator, "", vec![&gala, &ball, &fair]),
        (&reader, "", vec![&gala, &ball, &fair]),
        (&bound, "", vec![&gala]),
    ] {
        let facts = facts(&server, query, token).await;
        let events = column(&facts, "event_id");
        assert_eq!(BTreeSet::from_iter(&events), BTreeSet::from_iter(expected));
        assert!(column(&facts, "type").contains(&"seats_held".to_owned()));
    }
    for token in [&otto, &bound] {
        get(&server, &of_ball, token).await.refused(403, "FORBIDDEN");
    }

    let created = facts(&server, "types=event_created", &olga).await;
    let house = string(&created[0]["event"]["house_id"]);
    let of_house = async |token: &str| {
        let request = request("GET", "/api/v1/feed?types=event_created", token);
        let request = request.header("usher-house", &house).body(Body::empty());
        server.send(request.expect("a request")).await
    };
    assert_eq!(of_house(&operator).await.expect(200)["facts"], json!(created));
    of_house(&otto).await.refused(404, "HOUSE_UNKNOWN");
}

#[tokio::test]
async fn pages_of_any_size_have_every_fact_once_and_filters_select_from_them() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    server.buy_as(&event, "ann", ["A-2-1", "C-2-1"]).await;
    server.buy_as(&event, "ben", ["B-left-2-1"]).await;
    server.backend.freeze();
    let all = facts(&server, "limit=1000", &olga).await;
    assert!(all.len() > 16, "{all:?}");
    assert_eq!(BTreeSet::from_iter(column(&all, "id")).len(), all.len());
    for limit in [1, 7] {
        let (mut paged, mut query) = (Vec::new(), format!("limit={limit}"));
        loop {
            let page = get(&server, &query, &olga).await.expect(200);
            let facts = page["facts"].as_array().expect("facts");
            assert!(facts.len() <= limit);
            paged.extend(facts.iter().cloned());
            query = format!("limit={limit}&cursor={}", string(&page["next"]));
            if page["has_more"] == false {
                break;
            }
        }
        assert_eq!(paged, all);
        assert!(facts(&server, &query, &olga).await.is_empty());
    }
    let mut expected = all;
    expected.retain(|fact| fact["type"] == "order_paid" || fact["type"] == "event_created");
    assert_eq!(expected.len(), 3);
    let filtered = facts(&server, "types=order_paid,event_created", &olga).await;
    assert_eq!(filtered, expected);
    for query in [
        "types=",
        "types=event_installed",
        "limit=0",
        "limit=1001",
        "wait=31",
        "from=1",
    ] {
        get(&server, query, &olga).await.refused(400, "QUERY_INVALID");
    }
}

#[tokio::test]
async fn a_cursor_that_cannot_be_served_is_refused_with_the_place_to_continue() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let old = now(&server, &olga).await;
    let (mark, numbers) = old.split_once('_').expect("numbers");
    for (cursor, error) in [
        (String::new(), "CURSOR_INVALID"),
        ("%00%F0%9F%8E%AB".to_owned(), "CURSOR_INVALID"),
        (format!("{mark}_1_999999"), "CURSOR_INVALID"),
        (format!("{old}_1"), "CURSOR_INVALID"),
        (format!("{:016}_{numbers}", 0), "CURSOR_FOREIGN"),
    ] {
        let answer = get(&server, &format!("cursor={cursor}"), &olga).await;
        answer.refused(400, error);
    }

    server.buy_as(&event, "ann", ["A-2-1", "C-2-1"]).await;
    for shard in (1..=SHARDS).map(ShardId) {
        let end = server.backend.feed_range(shard).end;
        server.backend.expire_facts(shard, end);
    }
    let later = reserve(&server, &event, &["A-3-1"]).await;
    let gone = get(&server, &format!("cursor={old}"), &olga).await;
    let resume = string(&gone.refused(410, "FEED_GONE")["cursor"]);
    for query in [format!("&cursor={resume}"), String::new()] {
        let opened = facts(&server, &format!("types=order_opened{query}"), &olga).await;
        assert_eq!(column(&opened, "order_id"), [later.as_str()]);
    }

    let restored = TestServer::with_config(|config| config.present_cluster = "new".to_owned());
    let restored = restored.await;
    let olga = restored.token("olga", "organizer").await;
    let rewound = get(&restored, &format!("cursor={old}"), &olga).await;
    let resume = string(&rewound.refused(410, "FEED_REWOUND")["cursor"]);
    let resumed = get(&restored, &format!("cursor={resume}"), &olga).await;
    resumed.expect(200);
}

/// A node that had not yet applied the addition of a shard refused its ids and cursors for good.
#[tokio::test]
async fn a_shard_is_unknown_only_after_the_catalogue_has_caught_up() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let query = format!("cursor={}_1", now(&server, &olga).await);
    let is_disconnected = &server.backend.catalogue_is_disconnected;
    is_disconnected.store(true, Ordering::SeqCst);
    get(&server, &query, &olga).await.refused(503, "NOT_READY");
    is_disconnected.store(false, Ordering::SeqCst);
    let answer = get(&server, &query, &olga).await;
    answer.refused(400, "CURSOR_INVALID");
}

#[tokio::test]
async fn a_fact_is_not_skipped_while_the_catalogue_lacks_its_event() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    let query = format!("types=order_opened&cursor={}", now(&server, &olga).await);
    let order = reserve(&server, &event, &["A-2-1"]).await;
    let is_disconnected = &server.backend.catalogue_is_disconnected;
    is_disconnected.store(true, Ordering::SeqCst);
    get(&server, &query, &olga).await.refused(503, "NOT_READY");
    is_disconnected.store(false, Ordering::SeqCst);
    let opened = facts(&server, &query, &olga).await;
    assert_eq!(column(&opened, "order_id"), [order]);
}

#[tokio::test]
async fn the_feed_of_a_shard_is_read_by_number_from_the_oldest_kept_change_on() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let event = server.event(|_| ()).await;
    server.event(|event| event["name"] = json!("Ball")).await;
    let order = reserve(&server, &event, &["A-1-2"]).await;
    server.backend.freeze();
    let path = format!("/api/v1/events/{event}/feed");
    let read = async |query: &str| server.get(&format!("{path}?{query}"), &olga).await;

    let mut all = Vec::new();
    for shard in 1..=SHARDS {
        let page = read(&format!("shard={shard}")).await.expect(200);
        assert_eq!((&page["first"], &page["rebuilt"]), (&json!(1), &json!(false)));
        assert_eq!(page["next"], page["end"]);
        assert_eq!(page["facts"][0]["type"], "event_installed");
        all.extend(page["facts"].as_array().expect("facts").iter().cloned());
    }
    assert!(column(&all, "event_id").iter().all(|id| *id == event));
    let held = all.iter().find(|fact| fact["type"] == "seats_held");
    let held = held.expect("the seat is held");
    assert_eq!((&held["seats"], &held["order_id"]), (&json!(["A-1-2"]), &json!(order)));

    server.backend.expire_facts(ShardId(1), 2);
    let page = read("shard=1&from=1&limit=1").await.expect(200);
    let position = json!([page["first"], page["next"], page["rebuilt"]]);
    assert_eq!(position, json!([2, 3, true]));
    read("shard=1&from=2").await.expect(200);
    server.backend.expire_facts(ShardId(1), 3);
    let gone = read("shard=1&from=2").await.refused(410, "FEED_GONE");
    assert_eq!(gone["first"], 3);
    let page = read("shard=1&from=999").await.expect(200);
    assert_eq!((&page["facts"], &page["next"]), (&json!([]), &page["end"]));

    for (name, role) in [("ann", "buyer"), ("otto", "organizer")] {
        let token = server.token(name, role).await;
        let answer = server.get(&format!("{path}?shard=1"), &token).await;
        answer.refused(403, "FORBIDDEN");
    }
    for query in [
        "",
        "shard=0",
        "shard=99",
        "shard=1&limit=0",
        "shard=1&limit=1001",
        "shard=1&x=1",
    ] {
        read(query).await.refused(400, "QUERY_INVALID");
    }
}
