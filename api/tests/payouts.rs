//! Goal: each part of a refund goes back the way it came and only once, money of tills is owed until a clerk pays it
//! out, and a payout counts in that clerk's till.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::event;
use crate::box_office::ORDERS;
use crate::closings::{is_open, sell};
use crate::houses::{invite, name, organizer};

const DEBTS: &str = "/api/v1/organizer/debts";

fn euros(amount: u64) -> Value {
    json!({"amount": amount, "currency": "EUR"})
}

fn part(method: &str, amount: u64, state: &str) -> Value {
    json!({"method": method, "amount": euros(amount), "state": state})
}

/// The path of a box office route for the order at `order`.
fn at_office(order: &str, action: &str) -> String {
    let order = order.replace("/orders/", "/organizer/orders/");
    format!("{order}/{action}")
}

/// Tokens of the organizer and of a clerk of her house.
async fn colleagues(server: &TestServer) -> (String, String) {
    let olga = server.token("olga", "organizer").await;
    name(server, &olga, "Old Theatre").await;
    invite(server, &olga, "sue@example.org", "box_office").await;
    (olga, organizer(server, "sue@example.org").await)
}

in_both_placements!(cash_is_owed_until_a_clerk_pays_it_from_their_own_till);
async fn cash_is_owed_until_a_clerk_pays_it_from_their_own_till(placement: Placement) {
    let server = placement.server().await;
    let (olga, sue) = colleagues(&server).await;
    let event = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let (order, tickets) = server.buy(&event, &ann, ["B-1-1", "B-1-2"]).await;
    let better = json!({
        "tickets": [{"ticket_id": tickets[0], "seat_id": "A-1-2"}], "price": euros(8_000), "method": "cash",
    });
    server.post(&at_office(&order, "move"), &olga, better).await.expect(200);
    let shown = server.get(&order, &ann).await.expect(200);
    let mut ids = shown["ticket_ids"].as_array().expect("tickets").iter();
    let moved = ids.find(|id| **id != tickets[1]).expect("the new ticket");

    let (refund, check) = (format!("{order}/refund"), format!("{order}/refund?check=true"));
    let online = part("online", 3_000, "pending");
    let checked = server.post(&check, &olga, json!({"ticket_ids": [moved]})).await;
    let paid_out = part("cash", 2_000, "paid_out");
    assert_eq!(checked.expect(200)["parts"], json!([online, paid_out]));
    let later = json!({"ticket_ids": [moved], "pay_out": false});
    let owed = json!([online, part("cash", 2_000, "owed")]);
    let checked = server.post(&check, &olga, later.clone()).await;
    assert_eq!(checked.expect(200)["parts"], owed);
    let unchanged = server.get(&order, &ann).await.expect(200);
    assert_eq!(unchanged["ticket_ids"], shown["ticket_ids"]);
    for _ in 0..2 {
        let refunded = server.keyed(&refund, &olga, "later", later.clone()).await;
        assert_eq!(refunded.expect(202)["parts"], owed);
    }
    is_open(&server, &olga, json!([["cash", 2_000, 0, 1]])).await;

    let list = server.get(DEBTS, &sue).await.expect(200);
    assert_eq!(list["totals"], json!([euros(2_000)]));
    let debt = ["customer", "amount", "methods"].map(|field| list["debts"][0][field].clone());
    assert_eq!(debt, [json!("ann@example.org"), euros(2_000), json!(["cash"])]);
    let otto = server.token("otto", "organizer").await;
    assert_eq!(server.get(DEBTS, &otto).await.expect(200)["debts"], json!([]));

    let (payout, all) = (at_office(&order, "payout"), json!({"amount": euros(2_000)}));
    server
        .post(&payout, &otto, all.clone())
        .await
        .refused(404, "ORDER_UNKNOWN");
    let other = server.post(&payout, &sue, json!({"amount": euros(5_000)})).await;
    assert_eq!(other.refused(409, "PRICE_CHANGED")["price"], euros(2_000));
    for _ in 0..2 {
        let paid = server.keyed(&payout, &sue, "once", all.clone()).await;
        assert_eq!(paid.expect(200)["parts"], json!([paid_out]));
    }
    server.post(&payout, &olga, all).await.refused(409, "NOTHING_OWED");
    assert_eq!(server.get(DEBTS, &sue).await.expect(200)["debts"], json!([]));
    is_open(&server, &sue, json!([["cash", 0, 2_000, 0]])).await;
    let history = server.get(&at_office(&order, "history"), &olga).await.expect(200);
    let entries = history["history"].as_array().expect("a list").iter();
    let entries = entries.filter(|it| it["type"] == "refund_owed" || it["method"] == "cash");
    let entries: Vec<Value> = entries.map(|it| json!([it["type"], it["price"]["amount"]])).collect();
    let expected = json!([["paid", 2_000], ["refund_owed", 2_000], ["refunded", 2_000]]);
    assert_eq!(json!(entries), expected);

    // A clerk's refund is its payout, and so is a move to a cheaper seat.
    let sold = sell(&server, &olga, &event, "A-2-1", "cash").await;
    let ticket = server.get(&sold, &olga).await.expect(200)["ticket_ids"][0].clone();
    let cheaper = json!({"tickets": [{"ticket_id": ticket, "seat_id": "B-2-1"}], "price": euros(3_000)});
    server.post(&at_office(&sold, "move"), &sue, cheaper).await.expect(200);
    is_open(&server, &sue, json!([["cash", 0, 4_000, 0]])).await;
    let refunded = server.post(&format!("{sold}/refund"), &sue, json!({})).await;
    assert_eq!(refunded.expect(202)["parts"], json!([part("cash", 3_000, "paid_out")]));
    is_open(&server, &sue, json!([["cash", 0, 7_000, 0]])).await;
    is_open(&server, &olga, json!([["cash", 7_000, 0, 2]])).await;
}

in_both_placements!(fees_amounts_and_credit_are_refunded_once_and_within_their_limits);
async fn fees_amounts_and_credit_are_refunded_once_and_within_their_limits(placement: Placement) {
    let server = placement.server().await;
    let event = event(&server, |event| {
        event["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}});
    })
    .await;
    let ann = server.sign_in("ann@example.org").await;
    let olga = server.token("olga", "organizer").await;
    let (order, tickets) = server.buy(&event, &ann, ["A-1-2", "A-1-3"]).await;
    let (credited, for_credit) = server.buy(&event, &ann, ["A-2-1"]).await;
    let given = json!({"ticket_ids": for_credit, "refund": {"amount": 0}, "refund_credit": {"amount": 5_000}});
    server.post("/api/v1/returns", &ann, given).await.expect(202);

    let fee = |amount| json!({"ticket_ids": [tickets[0]], "fee": euros(amount)});
    let amount = |amount| json!({"amount": euros(amount)});
    let credit = |action: &str, amount| json!({"credit": {"action": action, "amount": euros(amount)}});
    let online = |amount| json!([part("online", amount, "pending")]);
    for (key, order, too_high, max, request, parts) in [
        ("fee", &order, fee(5_001), 5_000, fee(500), online(4_500)),
        ("amount", &order, amount(5_501), 5_500, amount(700), online(700)),
        (
            "pay",
            &credited,
            credit("pay_out", 5_001),
            5_000,
            credit("pay_out", 2_000),
            online(2_000),
        ),
        (
            "keep",
            &credited,
            credit("withdraw", 3_001),
            3_000,
            credit("withdraw", 1_000),
            Value::Null,
        ),
    ] {
        let path = format!("{order}/refund");
        if key != "fee" {
            let without_key = server.post(&path, &olga, request.clone()).await;
            without_key.refused(400, "IDEMPOTENCY_KEY_INVALID");
        }
        let refused = server.keyed(&path, &olga, key, too_high).await;
        assert_eq!(refused.refused(422, "AMOUNT_TOO_HIGH")["max"], max, "{key}");
        for _ in 0..2 {
            let refunded = server.keyed(&path, &olga, key, request.clone()).await;
            assert_eq!(refunded.expect(202)["parts"], parts, "{key}");
        }
    }
    let shown = server.get(&order, &ann).await.expect(200);
    assert_eq!(shown["money"]["returned"], euros(5_200));
    assert_eq!(shown["ticket_ids"], json!([tickets[1]]));
    let left = server.get("/api/v1/credit", &ann).await.expect(200);
    assert_eq!(left["credit"][0]["balance"], euros(2_000));

    for request in [
        amount(0),
        json!({"amount": {"amount": 100, "currency": "USD"}}),
        json!({"amount": euros(100), "ticket_ids": [tickets[1]]}),
    ] {
        let refused = server.post(&format!("{order}/refund"), &olga, request).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "amount");
    }
}

in_both_placements!(no_money_is_recorded_for_an_order_that_another_payment_has_paid);
/// The clerk was told that the order was paid, took the cash, and no till had it.
async fn no_money_is_recorded_for_an_order_that_another_payment_has_paid(placement: Placement) {
    let server = placement.server().await;
    let (olga, sue) = colleagues(&server).await;
    let event = event(&server, |_| ()).await;
    let ann = server.sign_in("ann@example.org").await;
    let cash = json!({"method": "cash"});
    for (seat, method) in [("A-1-2", "pm_ok"), ("A-1-3", "pm_3ds")] {
        let want = json!({"event_id": event, "seat_ids": [seat], "email": "ann@example.org"});
        let reserved = server.post(ORDERS, &olga, want).await.expect(201);
        let order = format!("/api/v1/orders/{}", reserved["order_id"].as_str().expect("an id"));
        let online = json!({"payment_method": method});
        let paid = server.post(&format!("{order}/pay"), &ann, online).await;
        assert!(paid.status.is_success(), "{paid:?}");
        let refused = server.post(&at_office(&order, "pay"), &olga, cash.clone()).await;
        refused.refused(409, "ORDER_IN_PAYMENT");
    }
    let pay = at_office(&sell(&server, &olga, &event, "A-2-1", "cash").await, "pay");
    server.post(&pay, &olga, cash.clone()).await.expect(200);
    for (clerk, request) in [(&sue, cash), (&olga, json!({"method": "card"}))] {
        server.post(&pay, clerk, request).await.refused(409, "ORDER_IN_PAYMENT");
    }
    is_open(&server, &olga, json!([["cash", 5_000, 0, 1]])).await;
}
