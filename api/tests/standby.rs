//! Goal: whoever waits longest for tickets of a sold-out event gets those that become free, and nobody gets them by
//! reloading the page.
//! Method: the leader's look at the lists is taken step by step.

use std::sync::atomic::Ordering;
use std::time::Duration;

use after_sale::standby::process_standby_list;
use back_office::events::timed_release::release_due;
use catalogue::backend::Backend;
use catalogue::backend::SaleBackend;
use catalogue::text;
use ledger::{EventId, ShardId};
use serde_json::{Value, json};
use test_server::server::SHARDS;
use test_server::{Placement, TestServer, in_both_placements};

const RESERVE: &str = "/api/v1/seats/reserve";
const TRIES: u32 = 1_000;

/// One row of four seats, of which a person can have two.
async fn event(server: &TestServer) -> String {
    let change = |event: &mut Value| {
        event["max_per_order"] = json!(2);
        event["max_per_buyer"] = json!(2);
        event["sections"] = json!([{"name": "A", "rows": 1, "seats_per_row": 4, "price": 5000}]);
    };
    server.placed_event(change).await
}

fn id(event: &str) -> EventId {
    text::parse_event(event).expect("an id")
}

fn standby(event: &str) -> String {
    format!("/api/v1/events/{event}/standby")
}

async fn join(server: &TestServer, who: &str, event: &str, count: u8) -> Value {
    let token = server.token(who, "buyer").await;
    let wish = json!({"count": count, "together": true});
    let joined = server.post(&standby(event), &token, wish).await;
    joined.expect(201)
}

/// What somebody waits for; null if they are on no list.
async fn entry(server: &TestServer, who: &str) -> Value {
    let token = server.token(who, "buyer").await;
    let own = server.get("/api/v1/standby", &token).await.expect(200);
    own["entries"][0].clone()
}

async fn figures(server: &TestServer, event: &str) -> Value {
    let olga = server.token("olga", "organizer").await;
    let path = format!("{}/figures", standby(event));
    server.get(&path, &olga).await.expect(200)
}

/// Lets the leader look at the list until somebody's entry has this status.
async fn becomes(server: &TestServer, who: &str, event: &str, status: &str) -> Value {
    for _ in 0..TRIES {
        process_standby_list(&server.context, id(event))
            .await
            .expect("the cluster works");
        let entry = entry(server, who).await;
        if entry["status"] == status {
            return entry;
        }
        // Seats that were reserved are free again at a random moment.
        server.backend.advance(1_000);
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("{who}: {}", entry(server, who).await);
}

/// Waits until the shard follows the newest rules of the event.
async fn installed(server: &TestServer, event: &str) {
    for _ in 0..TRIES {
        if server.backend.installed_everywhere(id(event)) {
            return;
        }
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("the event is not installed");
}

fn free_seats(server: &TestServer, event: &str) -> u32 {
    let free = |shard| {
        let event = id(event);
        server
            .backend
            .read_ledger(ShardId(shard), |ledger| ledger.counts(event).available)
    };
    (1..=SHARDS).map(free).sum()
}

/// Returns the money of an order, and waits until its seats are free.
async fn refund(server: &TestServer, event: &str, order: &str) {
    let before = free_seats(server, event);
    let olga = server.token("olga", "organizer").await;
    let refunded = server.post(&format!("{order}/refund"), &olga, json!({})).await;
    refunded.expect(202);
    for _ in 0..TRIES {
        let shown = server.get(order, &olga).await.expect(200);
        if free_seats(server, event) > before && shown["status"] == "refunded" {
            return;
        }
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("no seat has become free");
}

in_both_placements!(returned_tickets_go_to_the_next_in_line_and_not_to_whoever_reloads_the_page);
async fn returned_tickets_go_to_the_next_in_line_and_not_to_whoever_reloads_the_page(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    let cem = server.token("cem", "buyer").await;
    let wish = json!({"count": 2, "together": true});
    let early = server.post(&standby(&event), &cem, wish).await;
    early.refused(409, "NOT_SOLD_OUT");
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    let shown = server.get(&standby(&event), "").await.expect(200);
    assert_eq!((&shown["open"], &shown["max"]), (&json!(true), &json!(2)));

    let joined = join(&server, "cem", &event, 2).await;
    assert_eq!(joined["status"], "waiting");
    join(&server, "dan", &event, 1).await;
    // From another phone, and with another wish.
    join(&server, "cem", &event, 1).await;
    let again = join(&server, "cem", &event, 2).await;
    assert_eq!(again["joined_at"], joined["joined_at"]);
    let place = entry(&server, "cem").await;
    assert_eq!((&place["place_from"], &place["place_to"]), (&json!(1), &json!(1)));
    let place = entry(&server, "dan").await;
    assert_eq!((&place["place_from"], &place["place_to"]), (&json!(1), &json!(2)));

    installed(&server, &event).await;
    refund(&server, &event, &order).await;
    let eva = server.token("eva", "buyer").await;
    for want in [
        json!({"event_id": event, "seat_ids": ["A-1-1"]}),
        json!({"event_id": event, "best_available": {"count": 1}}),
    ] {
        let refused = server.post(RESERVE, &eva, want).await;
        refused.refused(409, "NOT_ENOUGH_SEATS");
    }
    let shown = server.get(&format!("/api/v1/events/{event}"), "").await;
    let shown = shown.expect(200);
    assert_eq!(shown["sale"], "sold_out");
    let map = server
        .get(&format!("/api/v1/events/{event}/seats"), "")
        .await
        .expect(200);
    assert_eq!(map["sections"][0]["states"], "HHSS");
    assert_eq!(shown["counts"]["available"], 0);

    let offer = becomes(&server, "cem", &event, "offered").await;
    assert_eq!(entry(&server, "dan").await["status"], "waiting");
    let olga = server.token("olga", "organizer").await;
    for (from, count, until) in [(1, 2, &offer["until"]), (2, 1, &Value::Null)] {
        let path = format!("{}/figures?list_from={from}", standby(&event));
        let first = &server.get(&path, &olga).await.expect(200)["list"][0];
        let shown = json!([first["position"], first["count"], first["offered_until"]]);
        assert_eq!(shown, json!([from, count, until]));
    }
    let order = format!("/api/v1/orders/{}", offer["order_id"].as_str().expect("an id"));
    let shown = server.get(&order, &cem).await.expect(200);
    assert_eq!(shown["held_until"], offer["until"]);
    assert_eq!(shown["seats"].as_array().map(Vec::len), Some(2));
    let cem = server.token("cem", "buyer").await;
    assert_eq!(server.pay(&order, &cem).await.expect(200)["status"], "paid");
    process_standby_list(&server.context, id(&event))
        .await
        .expect("the cluster works");
    assert_eq!(entry(&server, "cem").await, Value::Null);
    let figures = figures(&server, &event).await;
    assert_eq!(
        (&figures["people"], &figures["offers"], &figures["sold"]),
        (&json!(1), &json!(1), &json!(2))
    );
}

in_both_placements!(seats_that_somebody_declines_or_does_not_pay_go_to_the_next_one_and_then_to_everybody);
async fn seats_that_somebody_declines_or_does_not_pay_go_to_the_next_one_and_then_to_everybody(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    for who in ["cem", "dan"] {
        join(&server, who, &event, 2).await;
    }
    refund(&server, &event, &order).await;
    let offer = becomes(&server, "cem", &event, "offered").await;
    let cem = server.token("cem", "buyer").await;
    let order = offer["order_id"].as_str().expect("an id");
    let declined = server.delete(&format!("/api/v1/orders/{order}/hold"), &cem).await;
    declined.expect(200);
    becomes(&server, "dan", &event, "offered").await;
    assert_eq!(entry(&server, "cem").await, Value::Null);

    server.backend.advance(13 * 3_600_000);
    let eva = server.token("eva", "buyer").await;
    for _ in 0..TRIES {
        process_standby_list(&server.context, id(&event))
            .await
            .expect("the cluster works");
        let want = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2"]});
        if server.post(RESERVE, &eva, want).await.status == 201 {
            assert_eq!(entry(&server, "dan").await, Value::Null);
            return;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("nobody waits, and the seats are not for sale");
}

in_both_placements!(an_offer_that_a_leader_has_begun_is_finished_by_the_next_one);
/// The new leader finds that an offer was begun, and does not know whether its order was opened.
async fn an_offer_that_a_leader_has_begun_is_finished_by_the_next_one(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    for who in ["cem", "dan"] {
        join(&server, who, &event, 2).await;
    }
    refund(&server, &event, &order).await;
    server.backend.loses_next_proposal.store(true, Ordering::SeqCst);
    let stopped = process_standby_list(&server.context, id(&event)).await;
    assert!(stopped.is_err(), "the order was not opened");
    assert_eq!(entry(&server, "cem").await["status"], "waiting");
    becomes(&server, "cem", &event, "offered").await;
    let figures = figures(&server, &event).await;
    assert_eq!((&figures["offers"], &figures["offered"]), (&json!(1), &json!(1)));
    assert_eq!(entry(&server, "dan").await["status"], "waiting");
}

in_both_placements!(two_leaders_at_once_offer_the_seats_to_one_person);
/// For a moment, an old leader and a new one can do the same.
async fn two_leaders_at_once_offer_the_seats_to_one_person(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    for who in ["cem", "dan", "eva"] {
        join(&server, who, &event, 2).await;
    }
    refund(&server, &event, &order).await;
    for _ in 0..20 {
        let look = || process_standby_list(&server.context, id(&event));
        // Whichever comes second may find the list changed, and looks again.
        let (first, second) = tokio::join!(look(), look());
        let refused = [first, second].into_iter().filter_map(Result::err);
        assert!(refused.count() < 2, "somebody wins");
    }
    let found = figures(&server, &event).await;
    assert_eq!(
        (&found["offers"], &found["offered"], &found["people"]),
        (&json!(1), &json!(1), &json!(2))
    );
    let record = server.backend.event(id(&event)).expect("the event");
    let counts = server
        .backend
        .read_ledger(record.plan.sections[0].shard, |ledger| ledger.counts(id(&event)));
    assert_eq!((counts.available, counts.held, counts.sold), (0, 2, 2));
}

in_both_placements!(whoever_leaves_gives_the_reserved_seats_back_and_a_cancelled_event_has_no_list);
async fn whoever_leaves_gives_the_reserved_seats_back_and_a_cancelled_event_has_no_list(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    for who in ["cem", "dan", "eva"] {
        join(&server, who, &event, 2).await;
    }
    refund(&server, &event, &order).await;
    becomes(&server, "cem", &event, "offered").await;
    let cem = server.token("cem", "buyer").await;
    for _ in 0..2 {
        let left = server.delete(&standby(&event), &cem).await;
        assert_eq!(left.status, 204);
    }
    assert_eq!(entry(&server, "cem").await, Value::Null);
    becomes(&server, "dan", &event, "offered").await;

    let olga = server.token("olga", "organizer").await;
    let cancel = json!({"action": "cancel"});
    let sale = format!("/api/v1/events/{event}/sale");
    server.patch(&sale, &olga, cancel).await.expect(200);
    process_standby_list(&server.context, id(&event))
        .await
        .expect("the cluster works");
    assert_eq!(entry(&server, "eva").await, Value::Null);
    let late = server.post(&standby(&event), &cem, json!({"count": 1})).await;
    late.refused(409, "STANDBY_CLOSED");
}

in_both_placements!(whoever_has_waited_in_vain_gets_one_mail);
async fn whoever_has_waited_in_vain_gets_one_mail(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    let cem = server.sign_in("cem@example.org").await;
    let joined = server.post(&standby(&event), &cem, json!({"count": 1})).await;
    joined.expect(201);
    let olga = server.token("olga", "organizer").await;
    let sale = format!("/api/v1/events/{event}/sale");
    let cancel = json!({"action": "cancel"});
    server.patch(&sale, &olga, cancel).await.expect(200);
    for _ in 0..2 {
        let looked = process_standby_list(&server.context, id(&event)).await;
        looked.expect("the cluster works");
    }
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mails = mails["mails"].as_array().expect("a list").iter();
    let told = mails.filter(|mail| mail["subject"].to_string().contains("Waiting list closed"));
    let told: Vec<&Value> = told.collect();
    assert_eq!(told.len(), 1, "{told:?}");
    assert_eq!(told[0]["to"], "cem@example.org");
}

in_both_placements!(the_mail_about_an_offer_names_seats_place_and_price);
async fn the_mail_about_an_offer_names_seats_place_and_price(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    let cem = server.sign_in("cem@example.org").await;
    let wish = json!({"count": 2, "together": true});
    let joined = server.post(&standby(&event), &cem, wish).await;
    joined.expect(201);
    refund(&server, &event, &order).await;
    for _ in 0..TRIES {
        let looked = process_standby_list(&server.context, id(&event)).await;
        looked.expect("the cluster works");
        let mails = server.get("/dev/mails", "").await.expect(200);
        let mut mails = mails["mails"].as_array().expect("a list").iter();
        let offer = mails.find(|mail| mail["subject"].to_string().contains("2 tickets for Gala"));
        if let Some(offer) = offer {
            let text = offer["text"].as_str().expect("a text");
            let facts = "Opera\n\nA, Row 1, Seat 1; A, Row 1, Seat 2\n€100\n";
            assert!(text.contains(facts), "{text}");
            return;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(Duration::from_millis(2)).await;
    }
    panic!("nobody has told Cem");
}

in_both_placements!(the_organizer_sets_the_rules_and_bad_input_changes_nothing);
async fn the_organizer_sets_the_rules_and_bad_input_changes_nothing(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    let path = standby(&event);
    let cem = server.token("cem", "buyer").await;
    for (field, wish) in [
        ("count", json!({"count": 0})),
        ("count", json!({"count": 3})),
        ("accessible", json!({"count": 1, "accessible": true})),
        ("categories[0]", json!({"count": 1, "categories": ["Z"]})),
        ("categories[1]", json!({"count": 1, "categories": ["A", "A"]})),
    ] {
        let refused = server.post(&path, &cem, wish).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let ann = server.token("ann", "buyer").await;
    let more = server.post(&path, &ann, json!({"count": 1})).await;
    more.refused(403, "ALLOWANCE_EXCEEDED");

    let olga = server.token("olga", "organizer").await;
    for field in ["offer_minutes", "closes_minutes_before"] {
        let refused = server.patch(&path, &olga, json!({ field: 100_000 })).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    let otto = server.token("otto", "organizer").await;
    let closed = json!({"closed": true});
    let foreign = server.patch(&path, &otto, closed.clone()).await;
    foreign.refused(403, "FORBIDDEN");
    let changed = server.patch(&path, &olga, closed).await.expect(200);
    assert_eq!(changed["closed"], true);
    let late = server.post(&path, &cem, json!({"count": 1})).await;
    late.refused(409, "STANDBY_CLOSED");
    let open = json!({"closed": false, "offer_minutes": 60});
    let changed = server.patch(&path, &olga, open).await.expect(200);
    assert_eq!(changed["offer_minutes"], 60);
    join(&server, "cem", &event, 1).await;
    assert_eq!(figures(&server, &event).await["possible"], true);
}

#[tokio::test]
async fn refunded_seats_of_a_cancelled_event_are_not_shown_as_reserved_for_the_list() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let order = server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    join(&server, "cem", &event, 2).await;
    let processed = process_standby_list(&server.context, id(&event)).await;
    processed.expect("the cluster works");
    refund(&server, &event, &order).await;
    let olga = server.token("olga", "organizer").await;
    let held = async || {
        let own = server.get("/api/v1/organizer/events", &olga).await;
        own.expect(200)["events"][0]["counts"]["held"].take()
    };
    assert_eq!(held().await, 2);
    let sale = format!("/api/v1/events/{event}/sale");
    let cancel = json!({"action": "cancel"});
    server.patch(&sale, &olga, cancel).await.expect(200);
    assert_eq!(held().await, 0);
}

#[tokio::test]
async fn seats_that_are_released_at_their_time_go_to_the_list() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let time = text::time(ledger::Timestamp((server.now_s() + 100) * 1_000));
    let press = json!({"block": ["A-1-3", "A-1-4"], "name": "Press", "release_at": time});
    let seats = format!("/api/v1/events/{event}/seats");
    server.patch(&seats, &olga, press).await.expect(200);
    server.buy_as(&event, "ann", ["A-1-1", "A-1-2"]).await;
    join(&server, "cem", &event, 2).await;
    becomes(&server, "cem", &event, "waiting").await;
    installed(&server, &event).await;

    server.backend.advance(100_000);
    let released = release_due(&server.context, id(&event)).await;
    released.expect("the cluster works");
    assert_eq!(free_seats(&server, &event), 2);
    let dan = server.token("dan", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-3"]});
    let refused = server.post(RESERVE, &dan, want).await;
    refused.refused(409, "NOT_ENOUGH_SEATS");
    becomes(&server, "cem", &event, "offered").await;
}

#[tokio::test]
async fn without_a_payment_provider_no_seat_is_offered_or_listed() {
    let server = TestServer::start().await;
    let event = crate::after_sale::event(&server, |event| {
        event["about"]["after_sale"] = json!({"resale": {"kept": 0}});
        event["sections"] = json!([{"name": "A", "rows": 1, "seats_per_row": 2, "price": 5000}]);
    })
    .await;
    let ann = server.token("ann", "buyer").await;
    let (_, ids) = server.buy(&event, &ann, ["A-1-1"]).await;
    let order = server.buy_as(&event, "bob", ["A-1-2"]).await;
    join(&server, "cem", &event, 1).await;
    *server.gateway.is_unavailable.lock().expect("no panics") = true;

    let ticket = crate::after_sale::ticket(&server, &ids[0], &ann).await;
    assert_eq!(ticket["resale_refund"], Value::Null);
    let listing = json!({"ticket_ids": ids, "refund": {"amount": 5000}});
    let listed = server.post("/api/v1/resales", &ann, listing).await;
    listed.refused(409, "RETURNS_ENDED");

    let shown = server.get(&standby(&event), "").await.expect(200);
    assert_eq!(shown["open"], false);
    let dan = server.token("dan", "buyer").await;
    let joined = server.post(&standby(&event), &dan, json!({"count": 1})).await;
    joined.refused(409, "STANDBY_CLOSED");
    refund(&server, &event, &order).await;
    becomes(&server, "cem", &event, "closed").await;
    installed(&server, &event).await;
    let want = json!({"event_id": event, "seat_ids": ["A-1-2"]});
    server.post(RESERVE, &dan, want).await.expect(201);
}

#[tokio::test]
async fn a_mailbox_has_one_entry_and_one_limit_on_the_list() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let holder = server.sign_in("ann+1@example.org").await;
    server.buy(&event, &holder, ["A-1-1", "A-1-2"]).await;
    server.buy_as(&event, "bob", ["A-1-3", "A-1-4"]).await;
    let join = async |name: &str| {
        let token = server.sign_in(&format!("{name}@example.org")).await;
        let wish = json!({"count": 1, "together": true});
        server.post(&standby(&event), &token, wish).await
    };
    join("ann+2").await.refused(403, "ALLOWANCE_EXCEEDED");
    join("cem+1").await.expect(201);
    for name in ["cem", "cem+2"] {
        join(name).await.refused(409, "MAILBOX_JOINED");
    }
    assert_eq!(figures(&server, &event).await["people"], 1);
}
