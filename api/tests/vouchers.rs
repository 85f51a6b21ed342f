//! Goal: a code takes off exactly what the organizer has promised, and counts exactly as often, however many people use
//! it at once.

use std::sync::Arc;

use futures::future::join_all;
use serde_json::{Value, json};
use test_server::server::{Answer, example};
use test_server::{Placement, TestServer, in_both_placements};

const RESERVE: &str = "/api/v1/seats/reserve";

/// Rows of ten seats for 50.00 and 25.00. Seats 1 to 4 of the first row are held back.
async fn event(server: &TestServer, change: impl FnOnce(&mut Value)) -> String {
    let whole = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Child"}]);
        event["sections"] = json!([
            {"name": "A", "rows": 5, "seats_per_row": 10, "price": 5000, "type_prices": [2500],
                "blocked": ["A-1-1", "A-1-2", "A-1-3", "A-1-4"]},
            {"name": "Floor", "capacity": 50, "price": 2000, "type_prices": [2000]},
        ]);
        change(event);
    };
    server.placed_event(whole).await
}

async fn voucher(server: &TestServer, event: &str, request: Value) -> Value {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, request).await.expect(201)
}

fn order_path(order: &Value) -> String {
    let id = order["order_id"].as_str().expect("an id");
    format!("/api/v1/orders/{id}")
}

#[tokio::test(flavor = "multi_thread")]
async fn three_hundred_people_use_a_code_for_a_hundred_tickets_in_one_shard() {
    crowd_with_one_code(Placement::OneShard).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn three_hundred_people_use_a_code_for_a_hundred_tickets_in_several_shards() {
    crowd_with_one_code(Placement::SeveralShards).await;
}

/// Repeats a request until it is decided. With hundreds at once, some take longer than their deadline.
async fn decided(server: &TestServer, path: &str, person: &str, body: Value) -> Answer {
    for _ in 0..100 {
        let answer = server.keyed(path, person, path, body.clone()).await;
        let is_late = ["ORDER_NOT_HELD_YET", "OUTCOME_UNKNOWN", "NO_LEADER"].contains(&&*answer.error());
        if answer.status != 202 && !is_late {
            return answer;
        }
    }
    panic!("{path} is not decided");
}

async fn crowd_with_one_code(placement: Placement) {
    const SECTIONS: [&str; 3] = ["A", "B", "C"];
    let server = Arc::new(placement.server().await);
    let event = event(&server, |event| {
        event["max_per_buyer"] = json!(1);
        let section =
            |name| json!({"name": name, "rows": 10, "seats_per_row": 10, "price": 5000, "type_prices": [2500]});
        event["sections"] = json!(SECTIONS.map(section));
    })
    .await;
    let request = json!({"name": "Poster", "code": "Sommer 27", "discount": {"share": 2000}, "tickets": 100});
    voucher(&server, &event, request).await;
    let person = |number: usize| {
        let (server, event) = (server.clone(), event.clone());
        tokio::spawn(async move {
            let person = server.token(&format!("person-{number}"), "buyer").await;
            let (section, seat) = (SECTIONS[number % 3], number / 3);
            let seat = format!("{section}-{}-{}", 1 + seat / 10, 1 + seat % 10);
            let mut want = json!({"event_id": event, "seat_ids": [seat]});
            // One half comes with a link, the other types the code when they pay.
            let is_typed = number.is_multiple_of(2);
            if !is_typed {
                want["voucher"] = json!("SOMMER-27");
            }
            let order = decided(&server, RESERVE, &person, want).await.expect(201);
            let own = order_path(&order);
            if is_typed {
                let code = json!({"code": " sommer27 "});
                let used = decided(&server, &format!("{own}/voucher"), &person, code).await;
                if used.status != 200 {
                    assert_eq!(used.refused(409, "VOUCHER_USED_UP")["left"], 0);
                }
            }
            let shown = server.get(&own, &person).await.expect(200)["price"].clone();
            let pay = json!({"payment_method": "pm_ok", "price": {"amount": shown["amount"]}});
            let path = format!("{own}/pay");
            let paid = decided(&server, &path, &person, pay).await.expect(200);
            assert_eq!(paid["status"], "paid");
            shown["amount"].as_u64().expect("an amount")
        })
    };
    let paid = join_all((0..300).map(person)).await;
    let paid: Vec<u64> = paid.into_iter().map(|paid| paid.expect("no panic")).collect();
    let with_code = paid.iter().filter(|paid| **paid == 4_000).count();
    let without = paid.iter().filter(|paid| **paid == 5_000).count();
    assert_eq!((with_code, without), (100, 200));
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/vouchers");
    let list = server.get(&path, &olga).await.expect(200);
    assert_eq!(list["vouchers"][0]["used"], 100);
}

in_both_placements!(the_price_follows_the_code_the_ticket_type_and_the_seats_for_which_it_counts);
async fn the_price_follows_the_code_the_ticket_type_and_the_seats_for_which_it_counts(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let request =
        json!({"name": "Stalls", "code": "STALLS", "discount": {"amount": 1000}, "categories": ["A"], "tickets": 3});
    voucher(&server, &event, request).await;
    let ann = server.token("ann", "buyer").await;
    let want = json!({
        "event_id": event, "seat_ids": ["A-2-1", "A-2-2"], "general_admission": [{"section": "Floor", "count": 1}],
        "voucher": "stalls",
    });
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    assert_eq!(order["price"]["amount"], 2 * 4_000 + 2_000);
    assert_eq!(order["seats"][0]["discount"], 1_000);
    let own = order_path(&order);
    let types = json!({"types": ["Child", "Full", "Full"]});
    let typed = server.post(&format!("{own}/ticket-types"), &ann, types).await;
    let typed = typed.expect(200);
    assert_eq!(typed["price"]["amount"], 1_500 + 4_000 + 2_000);
    assert_eq!(
        typed["voucher"],
        json!({"code": "STALLS", "discount": 2_000, "tickets": 2, "required": false})
    );

    // One is left for Ben, who wants two.
    let ben = server.token("ben", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-3-1", "A-3-2"]});
    let order = server.post(RESERVE, &ben, want).await.expect(201);
    let path = format!("{}/voucher", order_path(&order));
    let used = server.post(&path, &ben, json!({"code": "STALLS"})).await;
    let used = used.expect(200);
    assert_eq!(
        (&used["price"]["amount"], &used["voucher"]["tickets"]),
        (&json!(9_000), &json!(1))
    );
    // Ann gives hers back for others.
    let removed = server
        .post(&format!("{own}/voucher"), &ann, json!({"code": null}))
        .await;
    assert_eq!(removed.expect(200)["price"]["amount"], 2_500 + 5_000 + 2_000);
    server.backend.deliver();
    let floor = json!({"event_id": event, "general_admission": [{"section": "Floor", "count": 1}]});
    let cleo = server.token("cleo", "buyer").await;
    let order = server.post(RESERVE, &cleo, floor).await.expect(201);
    let path = format!("{}/voucher", order_path(&order));
    let refused = server.post(&path, &cleo, json!({"code": "STALLS"})).await;
    refused.refused(409, "VOUCHER_NOT_FOR_SEATS");
    let refused = server.post(&path, &cleo, json!({"code": "STALLZ"})).await;
    assert_eq!(refused.refused(404, "VOUCHER_UNKNOWN")["field"], "code");
}

#[tokio::test]
async fn a_hall_that_sells_only_by_code_is_sold_out_with_its_last_seat() {
    let (server, seats) = (Placement::OneShard.server().await, ["A-1-1", "A-1-2"]);
    let event = event(&server, |event| {
        event["sections"] = json!([
            {"name": "A", "rows": 1, "seats_per_row": 2, "price": 5000, "type_prices": [2500], "blocked": seats},
        ]);
    })
    .await;
    let request = json!({"name": "Guests", "code": "GUESTS", "seats": seats});
    voucher(&server, &event, request).await;
    for (name, seat, sale) in [("ann", seats[0], "open"), ("ben", seats[1], "sold_out")] {
        let buyer = server.token(name, "buyer").await;
        let want = json!({"event_id": event, "seat_ids": [seat], "voucher": "GUESTS"});
        let order = server.post(RESERVE, &buyer, want).await.expect(201);
        let (path, card) = (order_path(&order), json!({"payment_method": "pm_ok"}));
        let paid = server.post(&format!("{path}/pay"), &buyer, card).await;
        assert_eq!(paid.expect(200)["status"], "paid");
        let view = server.get(&format!("/api/v1/events/{event}"), "").await;
        assert_eq!(view.expect(200)["sale"], sale);
    }
}

in_both_placements!(single_codes_open_the_seats_that_are_kept_for_a_sponsor);
async fn single_codes_open_the_seats_that_are_kept_for_a_sponsor(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let request = json!({
        "name": "Sponsor", "single_codes": 3, "discount": {"price": 0}, "tickets_each": 2,
        "seats": ["A-1-1", "A-1-2", "A-1-3", "A-1-4"],
    });
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/vouchers");
    let made = server.keyed(&path, &olga, "sponsor", request.clone()).await.expect(201);
    let again = server.keyed(&path, &olga, "sponsor", request).await.expect(201);
    assert_eq!(made, again, "a repeated request");
    let codes = format!("{path}/{}/codes", made["number"]);
    let list = server.get(&codes, &olga).await.expect(200);
    let list = list["codes"].as_array().expect("codes").clone();
    assert_eq!(list.len(), 3);
    let code = list[0]["code"].clone();

    let ann = server.token("ann", "buyer").await;
    let shown = format!("/api/v1/events/{event}/voucher?code={}", code.as_str().expect("a code"));
    let shown = server.get(&shown, "").await.expect(200);
    assert_eq!(shown["seats"].as_array().map(Vec::len), Some(4));
    let kept = json!({"event_id": event, "seat_ids": ["A-1-1"]});
    server.post(RESERVE, &ann, kept).await.refused(409, "SEAT_TAKEN");
    let best = json!({"event_id": event, "best_available": {"count": 2}, "voucher": code});
    let order = server.post(RESERVE, &ann, best.clone()).await.expect(201);
    assert_eq!(order["price"]["amount"], 0);
    let seat = order["seats"][0]["seat_id"].as_str().expect("a seat");
    assert!(seat.starts_with("A-1-"), "{seat}");
    let paid = server
        .post(&format!("{}/pay", order_path(&order)), &ann, json!({}))
        .await;
    assert_eq!(paid.expect(200)["status"], "paid");
    // The code is used up, and the next one opens the other two seats.
    let named = json!({"event_id": event, "seat_ids": ["A-1-1", "A-1-2", "A-1-3", "A-1-4"], "voucher": code});
    let refused = server.post(RESERVE, &ann, named).await;
    assert!(
        ["VOUCHER_USED_UP", "SEAT_TAKEN"].contains(&&*refused.error()),
        "{refused:?}"
    );
    let ben = server.token("ben", "buyer").await;
    let best = json!({"event_id": event, "best_available": {"count": 2}, "voucher": list[1]["code"]});
    let order = server.post(RESERVE, &ben, best).await.expect(201);
    assert_eq!(order["price"]["amount"], 0);
    // Whoever gives such a seat back does not give it to everybody.
    let hold = format!("{}/hold", order_path(&order));
    server.delete(&hold, &ben).await.expect(200);
    server.backend.deliver();
    let map = server.get(&format!("/api/v1/events/{event}/seats?section=A"), "").await;
    let states = map.expect(200)["sections"][0]["states"].as_str().expect("states")[..4].to_owned();
    assert_eq!(states.matches('B').count(), 2, "{states}");
    assert_eq!(states.matches('S').count(), 2, "{states}");
}

in_both_placements!(whoever_has_a_code_can_buy_before_the_sale_opens_and_without_the_waiting_room);
async fn whoever_has_a_code_can_buy_before_the_sale_opens_and_without_the_waiting_room(placement: Placement) {
    let server = placement.server().await;
    let olga = server.token("olga", "organizer").await;
    let mut request = example();
    placement.apply(&mut request);
    request["opens_at"] = json!("2999-01-01T00:00:00Z");
    request["queue"] = json!({"admit_per_minute": 60});
    let created = server.post("/api/v1/events", &olga, request).await.expect(201);
    let event = created["event_id"].as_str().expect("an id");
    let early = json!({
        "name": "Members", "code": "MEMBERS", "opens_at": "2020-01-01T00:00:00Z", "tickets": 3, "tickets_each": 2,
    });
    voucher(&server, event, early).await;
    let ann = server.token("ann", "buyer").await;
    let want = |count: u8, code: Value| json!({"event_id": event, "best_available": {"count": count}, "voucher": code});
    let refused = server.post(RESERVE, &ann, want(1, Value::Null)).await;
    refused.refused(403, "PASS_REQUIRED");
    let refused = server.post(RESERVE, &ann, want(3, json!("MEMBERS"))).await;
    assert_eq!(refused.refused(409, "VOUCHER_USED_UP")["left"], 2);
    let order = server.post(RESERVE, &ann, want(2, json!("members"))).await.expect(201);
    assert_eq!(order["price"]["amount"], 18_000);
    let ben = server.token("ben", "buyer").await;
    let refused = server.post(RESERVE, &ben, want(2, json!("MEMBERS"))).await;
    assert_eq!(refused.refused(409, "VOUCHER_USED_UP")["left"], 1);
    server.post(RESERVE, &ben, want(1, json!("MEMBERS"))).await.expect(201);
}

in_both_placements!(what_is_wrong_with_a_voucher_is_said_at_its_field);
async fn what_is_wrong_with_a_voucher_is_said_at_its_field(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/vouchers");
    let good = json!({"name": "Poster", "code": "POSTER", "discount": {"share": 2000}});
    server.post(&path, &olga, good.clone()).await.expect(201);
    for (field, change) in [
        ("name", json!({"name": ""})),
        ("name", json!({"name": "a\nb"})),
        ("code", json!({"code": "po-ster"})),
        ("code", json!({"code": "A-B-C"})),
        ("code", json!({"code": "OTHER", "single_codes": 5})),
        ("single_codes", json!({"code": null, "single_codes": 100_001})),
        (
            "discount.share",
            json!({"code": "OTHER", "discount": {"share": 10_001}}),
        ),
        (
            "discount.share",
            json!({"code": "OTHER", "discount": {"share": 1, "price": 1}}),
        ),
        ("discount", json!({"code": "OTHER", "discount": {}})),
        ("categories[0]", json!({"code": "OTHER", "categories": ["Z"]})),
        ("seats[0]", json!({"code": "OTHER", "seats": ["A-3-1"]})),
        ("seats[0]", json!({"code": "OTHER", "seats": ["Floor-1-1"]})),
        ("ends_at", json!({"code": "OTHER", "ends_at": "2020-01-01T00:00:00Z"})),
        ("tickets", json!({"code": "OTHER", "tickets": 0})),
    ] {
        let mut request = good.clone();
        for (name, value) in change.as_object().expect("fields") {
            request[name] = value.clone();
        }
        let refused = server.post(&path, &olga, request).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    // A voucher that has ended is refused, and orders that have used it keep their price.
    let ann = server.token("ann", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-1"], "voucher": "POSTER"});
    let order = server.post(RESERVE, &ann, want).await.expect(201);
    let end = json!({"ends_at": "2020-01-01T00:00:00Z"});
    server.patch(&format!("{path}/1"), &olga, end).await.expect(200);
    let shown = server.get(&order_path(&order), &ann).await.expect(200);
    assert_eq!(shown["price"]["amount"], 4_000);
    let refused = server
        .get(&format!("/api/v1/events/{event}/voucher?code=poster"), "")
        .await;
    refused.refused(409, "VOUCHER_OVER");
}
