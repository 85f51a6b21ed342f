//! Goal: an exchange gives the buyer exactly one of two tickets, posts only the difference, and keeps their claim to
//! real money.
//!
//! Method: Ann buys two seats at €50 online. The second date has seats at €60 and €30, and children pay €20 at both.

mod cancellations;
pub mod dates;
mod losses;
mod unpaid;

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use self::dates::{ANN, Dates, date, order_id};
use crate::after_sale::{event, mail_to, ticket};
use crate::box_office::ORDERS;

in_both_placements!(only_the_difference_moves_and_the_new_tickets_can_be_refunded);
async fn only_the_difference_moves_and_the_new_tickets_can_be_refunded(placement: Placement) {
    let dates = Dates::new(placement.server().await).await;
    let Dates {
        server, olga, order, ..
    } = &dates;
    let names = json!({"names": ["Ann Berg", "Tom Berg"]});
    assert_eq!(
        server
            .patch(&format!("{ORDERS}/{order}/names"), olga, names)
            .await
            .status,
        204
    );

    let company = json!({"company": "Berg Boats", "address": "Quay 1", "postcode": "24103", "town": "Lindhaven", "country": "DE"});
    server
        .patch(&format!("/api/v1/orders/{order}/invoice-address"), olga, company)
        .await
        .expect(200);

    let dearer = dates.request(1, "A-1-3", 11_000);
    let new = dates.exchange(&dearer).await;
    assert_eq!(dates.exchange(&dearer).await, new, "a repetition");
    dates
        .send(&dates.request(1, "A-1-4", 6_000))
        .await
        .refused(404, "TICKET_UNKNOWN");
    assert_eq!(ticket(server, &dates.tickets[1], &dates.ann).await["status"], "void");
    assert_eq!(dates.money(&new, "paid").await, 6_000);
    assert_eq!(
        dates.get(&format!("orders/{new}/answers")).await["tickets"][0]["name"],
        "Tom Berg"
    );
    assert_eq!(dates.get("organizer/takings").await["takings"][0]["taken"], 1_000);
    let receipts = dates.get(&format!("orders/{new}/receipts")).await;
    assert!(receipts.to_string().contains("Berg Boats"), "{receipts}");
    let mail = mail_to(server, ANN, "Exchanged:").await;
    assert!(mail.contains("€50 from this order"), "{mail}");
    assert!(!mail.contains("refund"), "{mail}");

    let shown = format!("orders/{order}");
    assert_eq!(dates.get(&shown).await["exchanged"], Value::Null);
    dates.exchange(&dates.request(0, "B-1-1", 3_000)).await;
    assert_eq!(dates.get(&shown).await["exchanged"], true);
    let found = dates.get(&format!("organizer/orders?text={order}")).await;
    assert_eq!(found["orders"][0]["exchanged"], true);
    let list = dates
        .get(&format!("organizer/lists/orders?events={}", dates.first))
        .await;
    assert!(list.to_string().contains("\"exchanged\""), "{list}");
    assert_eq!(dates.money(order, "exchanged").await, 8_000);
    assert_eq!(dates.money(order, "returned").await, 10_000);

    // The cash is handed back. The online part is owed, because the request alone transfers nothing.
    for (query, status) in [("?check=true", 200), ("", 202)] {
        let refund = format!("/api/v1/orders/{new}/refund{query}");
        let parts = json!([
            {"method": "cash", "state": "paid_out", "amount": {"amount": 1_000, "currency": "EUR"}},
            {"method": "online", "state": "owed", "amount": {"amount": 5_000, "currency": "EUR"}},
        ]);
        assert_eq!(
            server.post(&refund, olga, json!({})).await.expect(status)["parts"],
            parts
        );
    }
    mail_to(server, ANN, "The organizer owes you €50").await;
    let payout = json!({"amount": {"amount": 5_000}});
    let paid = server
        .post(&format!("{ORDERS}/{new}/payout"), olga, payout)
        .await
        .expect(200);
    assert_eq!(paid["parts"][0]["method"], "transfer");
    assert_eq!(dates.money(&new, "paid_out").await, 6_000);
    assert_eq!(dates.get(&format!("orders/{new}")).await["exchanged"], Value::Null);
}

#[tokio::test]
async fn a_refused_exchange_changes_nothing_and_a_later_chargeback_is_shown() {
    let dates = Dates::new(TestServer::start().await).await;
    let server = &dates.server;
    let new = dates.exchange(&dates.request(0, "A-1-2", 11_000)).await;
    let valid = dates.request(1, "A-1-3", 6_000);
    let in_dollars = date(server, 6_000, "USD").await;
    let seat = |seat: &str, kind: &str| json!([{"ticket_id": dates.tickets[1], "seat_id": seat, "ticket_type": kind}]);
    for (field, value, error) in [
        ("price", json!({"amount": 5_000}), "PRICE_CHANGED"),
        ("method", Value::Null, "FIELD_INVALID"),
        ("event_id", json!(in_dollars), "FIELD_INVALID"),
        ("tickets", seat("A-1-2", "Adults"), "SEAT_TAKEN"),
        ("tickets", seat("A-1-3", "Pupils"), "FIELD_INVALID"),
    ] {
        let mut request = valid.clone();
        request[field] = value;
        assert_eq!(dates.send(&request).await.error(), error, "{request}");
    }
    let (path, stranger) = (
        format!("{ORDERS}/{}/move", dates.order),
        server.token("otto", "organizer").await,
    );
    server
        .post(&path, &stranger, valid.clone())
        .await
        .refused(404, "ORDER_UNKNOWN");

    dates.charge_back().await;
    assert_eq!(dates.send(&valid).await.error(), "PAYMENT_DISPUTED");
    assert_eq!(ticket(server, &dates.tickets[1], &dates.ann).await["status"], "valid");
    assert_eq!(
        dates.get(&format!("organizer/orders/{new}/history")).await["disputed_origin"],
        dates.order
    );
}

#[tokio::test]
async fn charged_back_money_is_not_returned_again_after_the_longest_chain_of_exchanges() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, ann) = (&dates.server, &dates.ann);
    let other = date(server, 6_000, "EUR").await;
    let mut last = dates.order.clone();
    for event in [&other, &dates.second].repeat(8) {
        last = order_id(dates.seat(&last, event, &["A-1-2"]).await, 200);
    }
    let refused = dates.seat(&last, &other, &["A-1-2"]).await;
    assert_eq!(refused.refused(422, "FIELD_INVALID")["max"], 16);

    let tickets = dates.tickets_of(&last).await;
    let stated = ticket(server, &tickets[0], ann).await;
    dates.charge_back().await;
    for (path, field) in [("/api/v1/returns", "refund"), ("/api/v1/resales", "resale_refund")] {
        let request = json!({"ticket_ids": tickets, "refund": stated[field]});
        assert_eq!(server.post(path, ann, request).await.error(), "RETURNS_ENDED");
    }
    // The check of the listing has carried the chargeback through all exchanges.
    dates.refund(&last).await;
    let payout = json!({"amount": {"amount": 5_000}, "despite_dispute": true});
    let refused = dates.post(&last, "payout", &payout).await;
    refused.refused(409, "NOTHING_OWED");
    assert_eq!(dates.money(&last, "charged_back").await, 5_000);
}

#[tokio::test]
async fn a_ticket_gets_another_type_on_its_seat() {
    let dates = Dates::new(Placement::OneShard.server().await).await;
    let request = json!({
        "tickets": [{"ticket_id": dates.tickets[0], "seat_id": "A-1-2", "ticket_type": "Children"}], "price": {"amount": 7_000},
    });
    for _ in 0..2 {
        dates.send(&request).await.expect(200);
    }
    assert_eq!(dates.money(&dates.order, "returned").await, 3_000);
    mail_to(&dates.server, ANN, "(Adults) → ").await;
}

#[tokio::test]
async fn a_promo_code_applies_anew_to_another_ticket_type() {
    let dates = Dates::new(TestServer::start().await).await;
    let (server, event, ann) = (&dates.server, &dates.second, &dates.ann);
    // The prices as a child, and then as an adult again.
    for (code, seat, discount, prices) in [
        ("HALF", "A-2-1", json!({"share": 5_000}), [1_000, 3_000]),
        ("LESS", "A-2-2", json!({"amount": 2_500}), [0, 3_500]),
        ("FLAT", "A-2-3", json!({"price": 1_500}), [1_500, 1_500]),
    ] {
        let voucher = json!({"name": code, "code": code, "discount": discount});
        let path = format!("/api/v1/events/{event}/vouchers");
        server.post(&path, &dates.olga, voucher).await.expect(201);
        let want = json!({"event_id": event, "seat_ids": [seat]});
        let order = order_id(server.post("/api/v1/seats/reserve", ann, want).await, 201);
        for (step, body) in [
            ("voucher", json!({"code": code})),
            ("pay", json!({"payment_method": "pm_ok"})),
        ] {
            let path = format!("/api/v1/orders/{order}/{step}");
            server.post(&path, ann, body).await.expect(200);
        }
        for (kind, price) in ["Children", "Adults"].into_iter().zip(prices) {
            let id = dates.tickets_of(&order).await.remove(0);
            let ticket = json!({"ticket_id": id, "seat_id": seat, "ticket_type": kind});
            let request = json!({"tickets": [ticket], "price": {"amount": price}, "method": "cash"});
            dates.post(&order, "move", &request).await.expect(200);
        }
    }
}

#[tokio::test]
async fn money_of_several_methods_leaves_no_till_without_a_separate_payout() {
    let dates = Dates::new(TestServer::start().await).await;
    for (method, seat, state) in [("cash", "A-2-1", "paid_out"), ("card", "A-2-2", "owed")] {
        let want = json!({"tickets": [{"count": 1}], "seat_ids": [seat]});
        let old = dates.sell_for_cash(&dates.first, want).await;
        let ticket = json!({"ticket_id": dates.tickets_of(&old).await[0], "seat_id": seat});
        let request =
            json!({"event_id": dates.second, "tickets": [ticket], "price": {"amount": 6_000}, "method": method});
        let second = order_id(dates.post(&old, "move", &request).await, 200);
        let third = order_id(dates.seat(&second, &dates.first, &[seat]).await, 200);
        let part = dates.refund(&third).await["parts"][0].take();
        assert_eq!(part["state"], state, "a surcharge by {method}");
        assert_eq!(part["amount"]["amount"], 6_000);
    }
}

in_both_placements!(a_class_is_exchanged_and_reseated_as_one_order);
async fn a_class_is_exchanged_and_reseated_as_one_order(placement: Placement) {
    let dates = Dates::new(placement.server().await).await;
    let hall = |event: &mut Value| {
        event["sections"] = json!([
            {"name": "A", "rows": 1, "seats_per_row": 30, "price": 900},
            {"name": "Floor", "capacity": 30, "price": 900},
        ]);
    };
    let (first, second) = (event(&dates.server, hall).await, event(&dates.server, hall).await);
    let row = |from: u8| Vec::from_iter((from..from + 28).map(|seat| format!("A-1-{seat}")));
    let want = json!({"tickets": [{"count": 28}], "seat_ids": row(1)});
    let old = dates.sell_for_cash(&first, want).await;
    let new = order_id(dates.seat(&old, &second, &row(1)).await, 200);
    dates.seat(&new, &second, &row(3)).await.expect(200);

    let refused = dates.seat(&new, &second, &row(1)).await;
    assert_eq!(refused.refused(422, "TOO_MANY_SEATS")["left"], 8);
    let refused = dates.seat(&new, &first, &["A-1-1"; 2]).await;
    assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], "tickets[1].seat_id");

    let last = order_id(dates.seat(&new, &first, &["Floor"; 28]).await, 200);
    dates.seat(&last, &first, &row(1)).await.expect(200);
    assert_eq!(dates.tickets_of(&last).await.len(), 28);
    assert_eq!(dates.money(&last, "paid").await, 28 * 900);
}
