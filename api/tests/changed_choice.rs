//! Goal: people who change their mind have one order, and never lose their seats because others are gone.
//!
//! Method: reservations that replace earlier ones, within the person's limit and beyond it, in one shard and in
//! several. Also the rule that no single seat is left, which the choice follows at some events.

use catalogue::{EventRecord, text};
use ledger::ShardId;
use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements, order_id};

const RESERVE: &str = "/api/v1/seats/reserve";

/// One section. A person may have `max` seats.
async fn small_event(server: &TestServer, max: u16) -> String {
    let change = |event: &mut Value| {
        event["max_per_buyer"] = json!(max);
        event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 6, "price": 5000}]);
    };
    server.placed_event(change).await
}

fn id(order: &Value) -> String {
    order["order_id"].as_str().expect("an id").to_owned()
}

fn seats(order: &Value) -> Vec<&str> {
    let seats = order["seats"].as_array().expect("seats").iter();
    seats.filter_map(|seat| seat["seat_id"].as_str()).collect()
}

async fn status(server: &TestServer, person: &str, order: &str) -> Value {
    let path = format!("/api/v1/orders/{order}");
    server.get(&path, person).await.expect(200)["status"].clone()
}

/// Waits for the seats of an order, which other shards report a moment after they hold them.
async fn with_seats(server: &TestServer, person: &str, order: &str) -> Value {
    let path = format!("/api/v1/orders/{order}");
    loop {
        let shown = server.get(&path, person).await.expect(200);
        if !seats(&shown).is_empty() {
            return shown;
        }
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
}

fn home(order: &str) -> ShardId {
    text::parse_order(order).expect("an id").home()
}

/// Sections A and B have six seats each, in two shards, and a person may have five. Ben buys B-1-1, and then takes over
/// Ann's order of A-1-3 and A-1-4. That order stays in Ann's home, so its replacement takes two commands. Returns the
/// event and the order's id.
async fn order_in_another_home(server: &TestServer, ben: &str, window_s: u32) -> (String, String) {
    let section = |name: &str| json!({"name": name, "rows": 1, "seats_per_row": 6, "price": 5000});
    let change = |event: &mut Value| {
        event["spread"] = json!(2);
        event["max_per_buyer"] = json!(5);
        event["release_window_seconds"] = json!(window_s);
        event["sections"] = json!([section("A"), section("B")]);
    };
    let event = server.event(change).await;
    let (own, _) = server.buy(&event, ben, ["B-1-1"]).await;
    let ann = server.token("ann", "buyer").await;
    let path = server.reserve(&event, &ann, ["A-1-3", "A-1-4"]).await + "/buyer";
    let given = server.post(&path, &ann, json!({"token": ben})).await;
    let given = id(&given.expect(200));
    assert_ne!(home(&given), home(&order_id(&own)));
    // Ben's home now counts these seats towards his limit.
    while server.backend.deliver() {}
    (event, given)
}

in_both_placements!(three_seats_instead_of_two_are_one_order);
async fn three_seats_instead_of_two_are_one_order(placement: Placement) {
    let server = placement.server().await;
    let ann = server.token("ann", "buyer").await;
    // Once the person may have both orders for a moment, and once not.
    for max in [12, 3] {
        let event = small_event(&server, max).await;
        let want = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2"]});
        let two = id(&server.post(RESERVE, &ann, want).await.expect(201));
        let more = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2", "A-1-3"], "replaces": two});
        let three = server.keyed(RESERVE, &ann, "more", more.clone()).await;
        let three = three.expect(201);
        assert_eq!(seats(&three), ["A-1-1", "A-1-2", "A-1-3"]);
        assert_eq!(status(&server, &ann, &two).await, "cancelled");
        let again = server.keyed(RESERVE, &ann, "more", more).await.expect(201);
        assert_eq!(id(&again), id(&three), "a repeated request");
        // The same seats are the same order.
        let same = json!({"event_id": event, "seat_ids": ["A-1-3", "A-1-2", "A-1-1"], "replaces": id(&three)});
        let same = server.post(RESERVE, &ann, same).await.expect(201);
        assert_eq!(id(&same), id(&three));
        let best = json!({"event_id": event, "best_available": {"count": 2}, "replaces": id(&three)});
        let best = server.post(RESERVE, &ann, best).await.expect(201);
        assert_eq!(seats(&best).len(), 2);
        assert_eq!(status(&server, &ann, &id(&three)).await, "cancelled");
    }
}

#[tokio::test]
async fn seats_of_several_shards_are_exchanged_too() {
    // Events of earlier releases have no claimed homes.
    let forms: [fn(&mut EventRecord); 2] = [|_| (), |it| it.plan.rules.claimed_homes = false];
    for form in forms {
        let server = TestServer::start().await;
        server.backend.store_events_as(form);
        let ann = server.token("ann", "buyer").await;
        let event = server.event(|event| event["max_per_buyer"] = json!(4)).await;
        let want = json!({
            "event_id": event, "seat_ids": ["A-1-5", "B-left-1-5", "C-1-5"],
            "general_admission": [{"section": "Floor", "count": 1}],
        });
        let first = id(&server.post(RESERVE, &ann, want).await.expect(201));
        let want = json!({"event_id": event, "seat_ids": ["A-1-5", "B-left-1-5", "C-1-5", "C-1-6"], "replaces": first});
        let second = server.post(RESERVE, &ann, want).await.expect(201);
        assert_eq!(seats(&second).len(), 4);
        assert_eq!(status(&server, &ann, &first).await, "cancelled");
    }
}

in_both_placements!(nobody_loses_seats_because_others_are_gone);
async fn nobody_loses_seats_because_others_are_gone(placement: Placement) {
    let server = placement.server().await;
    let (ann, ben) = (server.token("ann", "buyer").await, server.token("ben", "buyer").await);
    for max in [12, 3] {
        let event = small_event(&server, max).await;
        let taken = json!({"event_id": event, "seat_ids": ["A-1-4"]});
        server.post(RESERVE, &ben, taken).await.expect(201);
        let want = json!({"event_id": event, "seat_ids": ["A-1-2", "A-1-3"]});
        let two = id(&server.post(RESERVE, &ann, want).await.expect(201));
        for seats in [&["A-1-3", "A-1-4"][..], &["A-1-4", "A-1-5"]] {
            let want = json!({"event_id": event, "seat_ids": seats, "replaces": two});
            let refused = server.post(RESERVE, &ann, want).await;
            let refused = refused.refused(409, "SEAT_TAKEN");
            assert_eq!(refused["seat_id"], "A-1-4");
            let left = match refused["order_id"].as_str() {
                // The person may not have four seats, so the first ones were given back and reserved again.
                Some(again) => status(&server, &ann, again).await,
                None => status(&server, &ann, &two).await,
            };
            assert_eq!(left, "pending");
        }
    }
}

/// Two seats are to be replaced by four, which there are not.
#[tokio::test]
async fn an_order_whose_replacement_is_refused_keeps_its_seats() {
    for shards in [1, 2] {
        two_seats_for_four(shards).await;
    }
}

async fn two_seats_for_four(shards: u8) {
    let server = TestServer::start().await;
    let ann = server.token("ann", "buyer").await;
    let section = |name: &str| json!({"name": name, "rows": 1, "seats_per_row": 6, "price": 5000});
    let change = |event: &mut Value| {
        event["spread"] = json!(shards);
        event["max_per_buyer"] = json!(4);
        event["sections"] = json!([section("A"), section("B")]);
    };
    let event = server.event(change).await;
    let best = |count: u8| json!({"event_id": event, "best_available": {"count": count}});
    let two = server.post(RESERVE, &ann, best(2)).await.expect(201);
    for (person, count) in [("ben", 4), ("eva", 4), ("tom", 1)] {
        let person = server.token(person, "buyer").await;
        server.post(RESERVE, &person, best(count)).await.expect(201);
    }
    let mut four = best(4);
    four["replaces"] = two["order_id"].clone();
    // With a key all shards are asked, also those that seem to be full.
    let refused = server.keyed(RESERVE, &ann, "four", four).await;
    refused.refused(409, "NOT_ENOUGH_SEATS");
    let kept = with_seats(&server, &ann, &id(&two)).await;
    assert_eq!(kept["status"], "pending");
    assert_eq!(seats(&kept), seats(&two));
}

/// Four seats beside the two would exceed the limit, so the two are released first. Only three are available then.
#[tokio::test]
async fn seats_of_another_home_that_were_released_in_vain_are_reserved_again() {
    let server = TestServer::start().await;
    let ben = server.token("ben", "buyer").await;
    let (event, two) = order_in_another_home(&server, &ben, 0).await;
    for (person, section, numbers) in [("eva", "A", &[1, 2, 5][..]), ("tom", "B", &[2, 3, 4, 5, 6])] {
        let person = server.token(person, "buyer").await;
        let wanted = Vec::from_iter(numbers.iter().map(|it| format!("{section}-1-{it}")));
        server.reserve(&event, &person, wanted).await;
    }
    let four = json!({"event_id": event, "best_available": {"count": 4}, "replaces": two});
    // With a key all shards are asked, also those that seem to be full.
    let refused = server.keyed(RESERVE, &ben, "four", four).await;
    let again = id(&refused.refused(409, "NOT_ENOUGH_SEATS"));
    assert_eq!(status(&server, &ben, &two).await, "cancelled");
    let again = with_seats(&server, &ben, &again).await;
    assert_eq!(again["status"], "pending");
    assert_eq!(seats(&again), ["A-1-3", "A-1-4"]);
}

in_both_placements!(other_seats_are_found_until_there_are_none);
async fn other_seats_are_found_until_there_are_none(placement: Placement) {
    let server = placement.server().await;
    let ann = server.token("ann", "buyer").await;
    let event = small_event(&server, 4).await;
    let mut seen: Vec<String> = Vec::new();
    let mut last = None;
    // Twelve seats are six pairs.
    for number in 0..6 {
        let best = json!({"count": 2, "except": seen});
        let want = json!({"event_id": event, "best_available": best, "replaces": last});
        let key = format!("others {number}");
        let found = server.keyed(RESERVE, &ann, &key, want.clone()).await;
        let found = found.expect(201);
        let again = server.keyed(RESERVE, &ann, &key, want).await.expect(201);
        assert_eq!(seats(&found), seats(&again), "a repeated request");
        for seat in seats(&found) {
            assert!(!seen.iter().any(|known| known == seat), "{seat} again");
            seen.push(seat.to_owned());
        }
        last = Some(id(&found));
    }
    let best = json!({"count": 2, "except": seen});
    let want = json!({"event_id": event, "best_available": best, "replaces": last});
    let refused = server.post(RESERVE, &ann, want).await;
    refused.refused(409, "NOT_ENOUGH_SEATS");
    let kept = status(&server, &ann, &last.expect("an order")).await;
    assert_eq!(kept, "pending");
    let best = json!({"count": 2, "except": ["A-9-9"]});
    let refused = server.post(RESERVE, &ann, json!({"event_id": event, "best_available": best}));
    let refused = refused.await.refused(422, "SEAT_UNKNOWN");
    assert_eq!(refused["field"], "best_available.except[0]");
}

in_both_placements!(an_order_is_replaced_only_by_its_buyer_and_only_before_the_payment);
async fn an_order_is_replaced_only_by_its_buyer_and_only_before_the_payment(placement: Placement) {
    let server = placement.server().await;
    let (ann, ben) = (server.token("ann", "buyer").await, server.token("ben", "buyer").await);
    let (event, other) = (small_event(&server, 12).await, small_event(&server, 12).await);
    let best =
        |event: &str, replaces: &str| json!({"event_id": event, "best_available": {"count": 1}, "replaces": replaces});
    let want = json!({"event_id": event, "best_available": {"count": 1}});
    let order = id(&server.post(RESERVE, &ann, want).await.expect(201));
    for (person, event, replaced) in [(&ben, &event, &*order), (&ann, &other, &*order), (&ann, &event, "x")] {
        let refused = server.post(RESERVE, person, best(event, replaced)).await;
        assert_eq!(refused.refused(404, "ORDER_UNKNOWN")["field"], "replaces");
    }
    let path = format!("/api/v1/orders/{order}");
    server.pay(&path, &ann).await.expect(200);
    // Tickets are not given back for other seats.
    server.post(RESERVE, &ann, best(&event, &order)).await.expect(201);
    assert_eq!(status(&server, &ann, &order).await, "paid");
}

in_both_placements!(where_seats_return_later_people_keep_what_they_want_again);
/// The usual case: an event with a waiting room.
async fn where_seats_return_later_people_keep_what_they_want_again(placement: Placement) {
    let server = placement.server().await;
    let (ann, ben) = (server.token("ann", "buyer").await, server.token("ben", "buyer").await);
    let change = |event: &mut Value| {
        event["max_per_buyer"] = json!(3);
        event["release_window_seconds"] = json!(600);
        event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 6, "price": 5000}]);
    };
    let event = server.placed_event(change).await;
    let want = |seats: &[&str]| json!({"event_id": event, "seat_ids": seats});
    let two = server.post(RESERVE, &ann, want(&["A-1-1", "A-1-2"])).await;
    let two = id(&two.expect(201));
    let mut more = want(&["A-1-2", "A-1-3", "A-1-4"]);
    more["replaces"] = json!(two);
    let three = server.post(RESERVE, &ann, more).await.expect(201);
    assert_eq!(seats(&three), ["A-1-2", "A-1-3", "A-1-4"]);
    assert_eq!(status(&server, &ann, &two).await, "cancelled");
    // Nobody can be told when the seat that was left is free.
    let left = server.post(RESERVE, &ben, want(&["A-1-1"])).await;
    left.refused(409, "SEAT_TAKEN");
    let taken = server.post(RESERVE, &ben, want(&["A-1-5"])).await;
    taken.expect(201);
    let mut gone = want(&["A-1-4", "A-1-5"]);
    gone["replaces"] = three["order_id"].clone();
    let refused = server.post(RESERVE, &ann, gone).await;
    assert_eq!(refused.refused(409, "SEAT_TAKEN")["seat_id"], "A-1-5");
    let kept = format!("/api/v1/orders/{}", id(&three));
    let kept = server.get(&kept, &ann).await.expect(200);
    assert_eq!((seats(&kept), &kept["status"]), (seats(&three), &json!("pending")));
}

/// Seats that are released before the new order is opened would be available to others first, so the buyer would lose
/// them.
#[tokio::test]
async fn where_seats_return_later_an_order_of_another_home_is_not_ended_first() {
    let server = TestServer::start().await;
    let ben = server.token("ben", "buyer").await;
    let (event, two) = order_in_another_home(&server, &ben, 20).await;
    let want = |seats: &[&str]| json!({"seat_ids": seats, "replaces": two});
    // The first choice needs a seat of the order, and the second exceeds the limit together with it.
    for seats in [&["A-1-4", "A-1-5"][..], &["B-1-2", "B-1-3", "B-1-4"]] {
        let refused = server.try_reserve(&event, &ben, want(seats)).await;
        refused.refused(409, "ORDER_NOT_REPLACEABLE");
        assert_eq!(status(&server, &ben, &two).await, "pending");
    }
    server.reserve(&event, &ben, want(&["A-1-5", "A-1-6"])).await;
    assert_eq!(status(&server, &ben, &two).await, "cancelled");
}

in_both_placements!(an_event_can_ask_that_no_single_seat_is_left);
async fn an_event_can_ask_that_no_single_seat_is_left(placement: Placement) {
    let server = placement.server().await;
    let ann = server.token("ann", "buyer").await;
    let event = small_event(&server, 12).await;
    let want = |seats: &[&str]| json!({"event_id": event, "seat_ids": seats});
    let alone = server.post(RESERVE, &ann, want(&["A-1-2", "A-1-3"])).await;
    let alone = id(&alone.expect(201));
    let hold = format!("/api/v1/orders/{alone}/hold");
    server.delete(&hold, &ann).await.expect(200);
    server.backend.deliver();

    let organizer = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let change = json!({"about": {"no_single_seats": true}});
    let request = test_server::server::with_json("PATCH", &path, &organizer, &change);
    server.send(request).await.expect(200);
    let shown = server.get(&path, "").await.expect(200);
    assert_eq!(shown["about"]["no_single_seats"], true);
    let refused = server.post(RESERVE, &ann, want(&["A-1-2", "A-1-3"])).await;
    let refused = refused.refused(409, "SINGLE_SEAT_LEFT");
    assert_eq!(refused["seat_id"], "A-1-1");
    assert_eq!(refused["available_alternatives"], json!(["A-1-1", "A-1-2"]));
    let order = server.post(RESERVE, &ann, want(&["A-1-1", "A-1-2"])).await;
    let order = id(&order.expect(201));
    // The seats of the order that changes count as free.
    let mut next = want(&["A-1-2", "A-1-3"]);
    next["replaces"] = json!(order);
    let refused = server.post(RESERVE, &ann, next).await;
    assert_eq!(refused.refused(409, "SINGLE_SEAT_LEFT")["seat_id"], "A-1-1");
}
