//! Goal: a buyer can order as many tickets as the organizer allows, in every way of choosing them, and no more.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use test_server::{Placement, in_both_placements};

const RESERVE: &str = "/api/v1/seats/reserve";

in_both_placements!(a_teacher_reaches_the_limit_per_order);
async fn a_teacher_reaches_the_limit_per_order(placement: Placement) {
    let server = placement.server().await;
    let change = |event: &mut Value| {
        event["max_per_order"] = json!(40);
        event["max_per_buyer"] = json!(100);
        event["sections"] = json!([
            {"name": "A", "rows": 10, "seats_per_row": 20, "price": 500},
            {"name": "Yard", "capacity": 200, "price": 500},
        ]);
    };
    let event = server.placed_event(change).await;
    let teacher = server.token("teacher", "buyer").await;
    let seats = |count: u32| Vec::from_iter((0..count).map(|at| format!("A-{}-{}", at / 20 + 1, at % 20 + 1)));
    let ways = |count: u32| {
        [
            json!({"general_admission": [{"section": "Yard", "count": count}]}),
            json!({"seat_ids": seats(count)}),
            json!({"best_available": {"count": count}}),
            json!({"best_available": {"count": count, "except": seats(3)}}),
        ]
    };
    let reserve = async |mut want: Value, replaces: &Value| {
        want["event_id"] = json!(event);
        want["replaces"] = replaces.clone();
        server.post(RESERVE, &teacher, want).await
    };
    let mut held = Value::Null;
    for want in ways(41) {
        reserve(want, &held).await.refused(422, "TOO_MANY_SEATS");
    }
    for (want, entries) in ways(40).into_iter().zip([1, 40, 40, 40]) {
        let order = reserve(want, &held).await.expect(201);
        assert_eq!(order["price"]["amount"], 40 * 500);
        let seats = order["seats"].as_array().expect("a list");
        let distinct: BTreeSet<String> = seats.iter().map(Value::to_string).collect();
        assert_eq!(distinct.len(), entries, "{order}");
        held = order["order_id"].clone();
    }
}
