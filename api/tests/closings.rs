//! Goal: each payment is in exactly one closing of the person who has taken it, and a closing stays as it is.

use std::time::Duration;

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::box_office::{ORDERS, event};

const CLOSINGS: &str = "/api/v1/organizer/closings";

/// Sells a seat for 50.00, and returns the path of the order.
pub async fn sell(server: &TestServer, clerk: &str, event: &str, seat: &str, way: &str) -> String {
    let want = json!({"event_id": event, "seat_ids": [seat]});
    let order = server.post(ORDERS, clerk, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let pay = format!("{ORDERS}/{id}/pay");
    let paid = server.post(&pay, clerk, json!({ "method": way })).await;
    paid.expect(200);
    format!("/api/v1/orders/{id}")
}

async fn open(server: &TestServer, clerk: &str) -> Value {
    let list = server.get(CLOSINGS, clerk).await.expect(200);
    list["open"][0].clone()
}

/// Waits until the sums of the open till are these: method, taken, returned, payments.
pub async fn is_open(server: &TestServer, clerk: &str, expected: Value) {
    let sums = |till: &Value| {
        let sums = till["sums"].as_array().expect("a list").iter();
        let sums = sums.map(|sum| json!([sum["method"], sum["taken"], sum["returned"], sum["payments"]]));
        Value::Array(sums.collect())
    };
    for _ in 0..1_000 {
        if sums(&open(server, clerk).await) == expected {
            return;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    assert_eq!(sums(&open(server, clerk).await), expected);
}

in_both_placements!(a_closing_has_what_was_taken_since_the_last_one);
async fn a_closing_has_what_was_taken_since_the_last_one(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let first = sell(&server, &olga, &event, "A-1-1", "cash").await;
    sell(&server, &olga, &event, "A-1-2", "card").await;
    is_open(&server, &olga, json!([["cash", 5_000, 0, 1], ["card", 5_000, 0, 1]])).await;
    let seen = open(&server, &olga).await["seen"].clone();
    let close = json!({
        "till": "Till 1", "currency": "EUR", "opening": 20_000, "counted": 24_500, "terminal": 5_000,
        "remark": "Perhaps wrong change", "seen": seen,
    });
    let closed = server.keyed(CLOSINGS, &olga, "evening", close.clone()).await;
    let closed = closed.expect(201);
    assert_eq!((&closed["number"], &closed["till"]), (&json!(1), &json!("Till 1")));
    let [cash, card] = [0, 1].map(|at| closed["sums"][at].clone());
    let of = |sum: &Value| ["method", "expected", "counted", "difference"].map(|name| sum[name].clone());
    assert_eq!(of(&cash), [json!("cash"), json!(25_000), json!(24_500), json!(-500)]);
    assert_eq!(of(&card), [json!("card"), json!(5_000), json!(5_000), json!(0)]);
    let again = server.keyed(CLOSINGS, &olga, "evening", close.clone()).await;
    assert_eq!(again.expect(201), closed, "a second click");
    is_open(&server, &olga, json!([])).await;

    // What follows counts in the next one, also the refund of an earlier sale.
    sell(&server, &olga, &event, "A-2-1", "cash").await;
    server
        .post(&format!("{first}/refund"), &olga, json!({}))
        .await
        .expect(202);
    is_open(&server, &olga, json!([["cash", 5_000, 5_000, 1]])).await;
    let old = server.post(CLOSINGS, &olga, close).await;
    old.refused(409, "TAKINGS_CHANGED");
    let next = json!({"till": "Till 1", "currency": "EUR", "opening": 24_500, "counted": 24_500});
    let next = server.post(CLOSINGS, &olga, next).await.expect(201);
    assert_eq!(
        (&next["number"], &next["sums"][0]["difference"]),
        (&json!(2), &json!(0))
    );
    let list = server.get(CLOSINGS, &olga).await.expect(200);
    assert_eq!(list["closings"], json!([next, closed]));
    assert_eq!(list["open"][0]["left"], 24_500);
    let older = server.get(&format!("{CLOSINGS}?before=2"), &olga).await;
    assert_eq!(older.expect(200)["closings"], json!([closed]));

    let file = server.get(&format!("{CLOSINGS}?format=en"), &olga).await;
    assert_eq!(file.status, 200);
    let text = String::from_utf8_lossy(&file.bytes).into_owned();
    assert_eq!(text.lines().count(), 4, "{text}");
    assert!(text.contains("Perhaps wrong change"), "{text}");
}

in_both_placements!(tills_of_others_stay_open_and_wrong_numbers_are_refused);
async fn tills_of_others_stay_open_and_wrong_numbers_are_refused(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    sell(&server, &olga, &event, "A-1-1", "cash").await;
    let otto = server.token("otto", "organizer").await;
    let close = json!({"till": "1", "currency": "EUR", "opening": 0, "counted": 0});
    let other = server.post(CLOSINGS, &otto, close.clone()).await.expect(201);
    assert_eq!((&other["number"], &other["sums"][0]["taken"]), (&json!(1), &json!(0)));
    is_open(&server, &olga, json!([["cash", 5_000, 0, 1]])).await;
    let list = server.get(CLOSINGS, &olga).await.expect(200);
    assert_eq!(list["closings"], json!([]), "another house");
    let ann = server.token("ann", "buyer").await;
    let refused = server.post(CLOSINGS, &ann, close.clone()).await;
    assert_eq!(refused.status, 403);
    for (field, value) in [
        ("till", json!("")),
        ("currency", json!("euro")),
        ("counted", json!(9_000_000_000_000u64)),
        ("remark", json!("x".repeat(1_001))),
    ] {
        let mut request = close.clone();
        request[field] = value;
        let refused = server.post(CLOSINGS, &olga, request).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
}

in_both_placements!(a_refunded_payment_counts_on_the_day_on_which_it_was_taken);
/// A refund has replaced the time of the payment by that of the reservation.
async fn a_refunded_payment_counts_on_the_day_on_which_it_was_taken(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let until = i64::try_from(server.now_s() + 20 * 86_400).expect("a time");
    let until = jiff::Timestamp::from_second(until).expect("a time");
    let want = json!({"event_id": event, "seat_ids": ["A-1-1"], "until": until.to_string()});
    let order = server.post(ORDERS, &olga, want).await.expect(201);
    let id = order["order_id"].as_str().expect("an id");
    let day = 86_400_000;
    server.backend.advance(5 * day);
    let olga = server.token("olga", "organizer").await;
    let paid_on = server.now_s();
    let pay = format!("{ORDERS}/{id}/pay");
    let cash = json!({"method": "cash"});
    server.post(&pay, &olga, cash).await.expect(200);
    server.backend.advance(5 * day);
    let olga = server.token("olga", "organizer").await;
    let refund = format!("/api/v1/orders/{id}/refund");
    server.post(&refund, &olga, json!({})).await.expect(202);
    is_open(&server, &olga, json!([["cash", 5_000, 5_000, 1]])).await;
    let taken = async |from: u64, to: u64| {
        let [since, until] = [from, to].map(|at| {
            let at = jiff::Timestamp::from_second(at as i64).expect("a time");
            at.to_string()
        });
        let path = format!("/api/v1/organizer/takings?since={since}&until={until}");
        let found = server.get(&path, &olga).await.expect(200);
        found["takings"][0]["taken"].as_u64()
    };
    assert_eq!(taken(paid_on - 86_400, paid_on + 86_400).await, Some(5_000));
    assert_eq!(taken(paid_on - 6 * 86_400, paid_on - 86_400).await, None);
}

#[tokio::test]
async fn closings_after_a_restore_have_a_series_and_earlier_ones_stay() {
    let server = TestServer::start().await;
    let event = event(&server).await;
    let olga = server.token("olga", "organizer").await;
    let close = async |seat: &str| {
        sell(&server, &olga, &event, seat, "cash").await;
        is_open(&server, &olga, json!([["cash", 5_000, 0, 1]])).await;
        let counted = json!({"till": "Till 1", "currency": "EUR", "opening": 0, "counted": 5_000});
        server.post(CLOSINGS, &olga, counted).await.expect(201)
    };
    let before = close("A-1-1").await;
    server.backend.record_restore();
    let after = close("A-1-2").await;
    assert_eq!(before["series"], Value::Null);
    assert_eq!(after["series"].as_str().map(str::len), Some(4), "{after}");
    let list = server.get(CLOSINGS, &olga).await.expect(200);
    assert_eq!(list["closings"], json!([after, before]));
}
