//! Goal: finished events are archived on request or after their period, stay readable, and return when they change.
//!
//! Method: the archive's worker runs over the ledgers of the test server.

mod across;
mod buyer_lists;
mod reads;
mod reports;

use std::time::Duration;

use catalogue::archive::ArchiveStatus;
use catalogue::backend::{Shards, read_catalogue};
use catalogue::{Capacity, Catalogue, CatalogueCommand, text, version};
use serde_json::{Value, json};
use test_server::server::{SHARDS, example};
use test_server::{LocalBackend, TestServer};

use crate::after_sale::{becomes, ticket};

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;

fn status(server: &TestServer, event: &str) -> ArchiveStatus {
    let event = text::parse_event(event).expect("an id");
    read_catalogue(&*server.backend, |it| it.archive().status(event))
}

async fn until(is_done: impl Fn() -> bool) {
    for _ in 0..1_000 {
        if is_done() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("it did not happen");
}

/// The event takes place from 10 to 11 minutes from now.
fn soon(server: &TestServer, event: &mut Value) {
    let minutes = |count: u64| text::time(server.backend.now().plus_ms(count * MINUTE_MS));
    event["opens_at"] = json!(minutes(1));
    event["about"] = json!({"starts_at": minutes(10), "ends_at": minutes(11)});
}

fn ids(list: &Value) -> Vec<&str> {
    let events = list["events"].as_array().expect("a list").iter();
    let ids = events.map(|event| event["event_id"].as_str().expect("an id"));
    ids.collect()
}

#[tokio::test]
async fn only_its_house_archives_an_event_and_a_refusal_states_the_reason() {
    let server = TestServer::start().await;
    server.run_archive();
    let event = server.event(|event| soon(&server, event)).await;
    let path = |rest: &str| format!("/api/v1/events/{event}/{rest}");
    let (olga, ann) = (
        server.token("olga", "organizer").await,
        server.token("ann", "buyer").await,
    );
    let reason = async || {
        let refused = server.post(&path("archive"), &olga, Value::Null).await;
        refused.refused(409, "EVENT_IN_USE")["detail"].clone()
    };
    assert_eq!(reason().await, "close the sale first");
    let close = json!({"action": "close"});
    server.patch(&path("sale"), &olga, close).await.expect(200);
    assert_eq!(reason().await, "the event is not over");
    server.backend.advance(12 * MINUTE_MS);

    let stranger = server.token("stranger", "organizer").await;
    let reader = crate::access::key(&server, catalogue::KeyRole::ReadOnly, 1, |_| ());
    let reader = reader.await.text();
    let refuses_others = async |action: &str| {
        for other in [&stranger, &ann, &reader] {
            let refused = server.post(&path(action), other, Value::Null).await;
            refused.refused(403, "FORBIDDEN");
        }
    };
    refuses_others("archive").await;
    for _ in 0..2 {
        let archived = server.post(&path("archive"), &olga, Value::Null).await;
        assert_eq!(archived.expect(200)["status"], "archived");
    }
    refuses_others("restore").await;
    for rest in ["archive", "refunds"] {
        let refused = server.get(&path(rest), &stranger).await;
        refused.refused(403, "FORBIDDEN");
    }
    let shown = server.get(&path("archive"), &reader).await.expect(200);
    assert!(shown["archived_at"].is_string());
    let restored = server.post(&path("restore"), &olga, Value::Null).await;
    assert_eq!(restored.expect(200)["status"], "live");
    let (_, catalogue, _) = server.backend.copy();
    let records = catalogue.audit_log().records();
    let actions: Vec<&str> = records.map(|it| &*it.entry.action).collect();
    assert!(actions.ends_with(&["event.archive", "event.restore"]), "{actions:?}");
}

/// Regression: a slice kept the version at which it was archived, and refused the commands of later ones with
/// `VersionOld`.
#[tokio::test]
async fn an_archived_event_decides_by_the_present_cluster_version() {
    let backend = LocalBackend::at_version(SHARDS, version::PREVIOUS);
    let server = TestServer::with_backend(backend, |_| ()).await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&event, &ann, ["A-1-2"]).await;
    server.archive(&event).await;
    let id = text::parse_event(&event).expect("an id");
    let archived = server.context.backend.archived_event(id).expect("archived");
    let before = server.get(&order, &ann).await.expect(200);
    for version in [version::PREVIOUS, version::NEWEST] {
        server.backend.upgrade(version);
        let view = server.context.in_archive(&archived).await.expect("a file");
        for shard in (1..=SHARDS).map(ledger::ShardId) {
            let found = view.read(shard, |slice, _| slice.version());
            assert_eq!(found.expect("a slice"), version);
        }
    }
    server.restore(&event).await;
    assert_eq!(server.get(&order, &ann).await.expect(200), before);
}

#[tokio::test]
async fn an_archived_event_leaves_memory_a_minute_after_it_was_read() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let (order, _) = server.buy(&event, &ann, ["A-1-2"]).await;
    server.archive(&event).await;
    let (archives, before) = (&server.context.archives, tokio::time::Instant::now());
    let shown = server.get(&order, &ann).await.expect(200);
    assert_eq!(archives.expire(before + Duration::from_secs(59)), 1);
    assert_eq!(archives.expire(before + Duration::from_secs(3_600)), 0);
    assert_eq!(server.get(&order, &ann).await.expect(200), shown);
}

#[tokio::test]
async fn an_open_reservation_keeps_an_event_live() {
    let server = TestServer::start().await;
    let event = crate::box_office::event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"]});
    let reserved = server.post(crate::box_office::ORDERS, &olga, want).await;
    reserved.expect(201);
    let path = |rest: &str| format!("/api/v1/events/{event}/{rest}");
    let close = json!({"action": "close"});
    server.patch(&path("sale"), &olga, close).await.expect(200);
    let refused = server.post(&path("archive"), &olga, Value::Null).await;
    let refused = refused.refused(409, "EVENT_IN_USE");
    assert_eq!(refused["detail"], "seats are still reserved");
    assert_eq!(refused["obstacle"], "reservation");
}

#[tokio::test]
async fn buyers_restore_nothing_and_a_late_refund_restores_an_event_on_several_shards() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let ann = server.token("ann", "buyer").await;
    let seats = ["A-1-2", "B-left-1-1", "C-1-1"];
    let (order, tickets) = server.buy(&event, &ann, &seats).await;
    server.archive(&event).await;

    let want = json!({"event_id": event, "seat_ids": ["A-1-3"]});
    let reserved = server.post("/api/v1/seats/reserve", &ann, want).await;
    assert_eq!(reserved.error(), "SALE_CLOSED");
    let join = format!("/api/v1/queue/join?event_id={event}");
    let joined = server.post(&join, &ann, Value::Null).await;
    assert_eq!(joined.error(), "SALE_CLOSED");
    let path = |rest: &str| format!("{order}/{rest}");
    let mailed = server.post(&path("mail"), &ann, Value::Null).await;
    mailed.refused(409, "EVENT_ARCHIVED");
    let renew = format!("/api/v1/tickets/{}/renew", tickets[0]);
    let renewed = server.post(&renew, &ann, json!({"revision": 0})).await;
    renewed.refused(409, "EVENT_ARCHIVED");
    let method = json!({"payment_method": "pm_ok"});
    let paid = server.post(&path("pay"), &ann, method).await;
    assert_eq!(paid.expect(200)["status"], "paid");
    let released = server.delete(&path("hold"), &ann).await;
    assert_eq!(released.status, 409);
    let offered = json!({ "ticket_ids": tickets });
    let withdraw = "/api/v1/ticket-offers/withdraw";
    let withdrawn = server.post(withdraw, &ann, offered).await;
    assert_ne!(withdrawn.error(), "TICKET_UNKNOWN");
    assert_eq!(status(&server, &event), ArchiveStatus::Archived);

    let olga = server.token("olga", "organizer").await;
    let setups = format!("/api/v1/events/{event}/gate/setups");
    let set_up = server.post(&setups, &olga, json!({"door": "South"})).await;
    set_up.refused(409, "EVENT_ARCHIVED");
    let refunded = server.post(&path("refund"), &olga, json!({})).await;
    refunded.expect(202);
    assert_eq!(status(&server, &event), ArchiveStatus::Live);
    becomes(&server, &order, &ann, "refunded").await;
    server.archive(&event).await;
    for id in &tickets {
        assert_eq!(ticket(&server, id, &ann).await["status"], "void");
    }
}

#[tokio::test]
async fn credit_outlives_its_event_and_an_archived_event_can_be_copied() {
    let server = TestServer::start().await;
    let event = server.event(|event| {
        soon(&server, event);
        event["spread"] = json!(1);
        event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
    });
    let event = event.await;
    let (ann, olga) = (
        server.token("ann", "buyer").await,
        server.token("olga", "organizer").await,
    );
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2"]).await;
    let for_credit = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 9_000}});
    server.post("/api/v1/returns", &ann, for_credit).await.expect(202);
    becomes(&server, &order, &ann, "refunded").await;
    let before = server.get("/api/v1/credit", &ann).await.expect(200);
    assert_eq!(before["credit"][0]["balance"]["amount"], 9_000);
    server.backend.advance(12 * MINUTE_MS);
    server.archive(&event).await;
    assert_eq!(server.get("/api/v1/credit", &ann).await.expect(200), before);

    let series = json!({"dates": ["2031-01-01T19:00:00Z"], "publish": true});
    let path = format!("/api/v1/events/{event}/series");
    let copied = server.post(&path, &olga, series).await.expect(200);
    assert!(copied["dates"][0]["event_id"].is_string(), "{copied}");
    assert_eq!(status(&server, &event), ArchiveStatus::Archived);

    let withdraw = json!({"credit": {"action": "withdraw", "amount": {"amount": 1_000}}});
    server
        .keyed(&format!("{order}/refund"), &olga, "withdraw", withdraw)
        .await
        .expect(202);
    let after = server.get("/api/v1/credit", &ann).await.expect(200);
    assert_eq!(after["credit"][0]["balance"]["amount"], 8_000);
}

#[tokio::test]
async fn archived_events_have_a_list_of_their_own_with_pages() {
    let server = TestServer::start().await;
    let mut events = Vec::new();
    for name in ["First", "Second", "Third", "Live"] {
        server.backend.advance(1_000);
        events.push(server.event(|event| event["name"] = json!(name)).await);
    }
    for event in &events[..3] {
        server.archive(event).await;
    }
    let olga = server.token("olga", "organizer").await;
    for live in ["/api/v1/events", "/api/v1/organizer/events"] {
        assert_eq!(ids(&server.get(live, &olga).await.expect(200)), [&events[3]]);
    }
    let list = async |query: &str, caller: &str| {
        let path = format!("/api/v1/organizer/archived-events?{query}");
        server.get(&path, caller).await.expect(200)
    };
    let first = list("limit=2", &olga).await;
    assert_eq!(ids(&first), [&events[2], &events[1]]);
    assert_eq!(first["next"], events[1]);
    assert_eq!(ids(&list("search=thi", &olga).await), [&events[2]]);
    server.restore(&events[1]).await;
    let second = list(&format!("limit=2&after={}", events[1]), &olga).await;
    assert_eq!(ids(&second), [&events[0]]);
    assert!(second["next"].is_null());
    let stranger = server.token("stranger", "organizer").await;
    assert!(ids(&list("limit=2", &stranger).await).is_empty());
}

#[tokio::test]
async fn the_default_period_applies_to_new_clusters_only() {
    let cases = [
        (true, None, true),
        (true, Some(0), false),
        (false, None, false),
        (false, Some(90), true),
    ];
    for (is_new, after_days, is_archived) in cases {
        let (mut catalogue, to) = (Catalogue::default(), version::NEWEST);
        if is_new {
            let raised = catalogue.apply(&CatalogueCommand::RaiseVersion { to });
            raised.expect("a new cluster");
        }
        let backend = LocalBackend::with_catalogue(catalogue, SHARDS, to);
        let server = TestServer::with_backend(backend, |it| it.archive.after_days = after_days);
        let server = server.await;
        let event = server.event(|event| soon(&server, event)).await;
        server.backend.advance(89 * DAY_MS);
        server.run_archive();
        tokio::time::sleep(Duration::from_millis(120)).await;
        assert_eq!(status(&server, &event), ArchiveStatus::Live);
        server.backend.advance(2 * DAY_MS);
        if is_archived {
            until(|| status(&server, &event) == ArchiveStatus::Archived).await;
        } else {
            tokio::time::sleep(Duration::from_millis(120)).await;
            assert_eq!(status(&server, &event), ArchiveStatus::Live);
        }
    }
}

#[tokio::test]
async fn caps_count_live_events_only() {
    let capacity = Capacity {
        events: 3,
        ..Capacity::default()
    };
    let catalogue = Catalogue::default().with_capacity(capacity);
    let backend = LocalBackend::with_catalogue(catalogue, SHARDS, version::NEWEST);
    let server = TestServer::with_backend(backend, |_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let first = server.event(|_| ()).await;
    let create = async || server.post("/api/v1/events", &olga, example()).await;
    for _ in 0..2 {
        create().await;
    }
    assert_eq!(create().await.status, 409);
    server.archive(&first).await;
    create().await.expect(201);
}
