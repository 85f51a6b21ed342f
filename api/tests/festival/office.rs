//! The counter, reservations, guest lists, moves and exchanges.

use serde_json::{Value, json};

use super::Festival;
use crate::box_office::ORDERS;
use crate::tours::id;

#[tokio::test]
async fn the_box_office_sells_the_present_tier_of_every_area_that_is_not_closed() {
    let festival = Festival::new().await;
    let (server, olga) = (&festival.server, &festival.olga);
    let counter = async |places: &[(&str, u8)]| server.post(ORDERS, olga, festival.want(places)).await;
    let first = counter(&[("Weekend", 2), ("Crew", 1), ("Guests", 1)]).await.expect(201);
    assert_eq!(first["price"]["amount"], 2 * 9_900 + 2_000);
    assert_eq!(
        counter(&[("Weekend", 2)]).await.expect(201)["seats"][0]["section"],
        "Weekend – Regular"
    );
    counter(&[("Camping", 1)]).await.expect(201);
    let child = counter(&[("Friday", 1)]).await.expect(201);
    festival
        .set_types(olga, &child, &["Child"])
        .await
        .refused(409, "ADULT_NEEDED");

    let tickets = |adults: u8, children: u8| json!([{"ticket_type": "Adult", "count": adults}, {"ticket_type": "Child", "count": children}]);
    let reserve = async |area: &str, tickets: Value| {
        let request = json!({"name": "School", "until": festival.at_hour(24), "sections": [area], "tickets": tickets});
        server.post(&festival.path("/reservations"), olga, request).await
    };
    reserve("Saturday", tickets(0, 1)).await.refused(409, "ADULT_NEEDED");
    reserve("Crew", tickets(1, 1)).await.refused(422, "FIELD_INVALID");
    let group = reserve("Weekend", tickets(1, 0)).await.expect(201);
    let resize = async |group: &Value, tickets: Value| {
        let path = format!("{ORDERS}/{}/reservation", id(group, "order_id"));
        server.post(&path, olga, json!({"tickets": tickets})).await
    };
    let group = resize(&group, tickets(2, 0)).await.expect(200);
    assert_eq!(group["price"]["amount"], 9_900 + 12_900);

    let mut weekend = festival.request()["areas"][2].take();
    weekend["audience"] = json!("closed");
    festival.change(json!({"areas": [weekend]})).await.expect(200);
    counter(&[("Weekend – Late", 1)]).await.refused(409, "AREA_NOT_ON_SALE");
    resize(&group, tickets(3, 0)).await.refused(409, "AREA_NOT_ON_SALE");
    assert_eq!(
        resize(&group, tickets(1, 1)).await.expect(200)["price"]["amount"],
        9_900
    );

    let guests = json!({"guests": [{"name": "Sound engineer"}], "sections": ["Weekend", "Crew"]});
    let issued = server
        .post(&festival.path("/guest-list"), olga, guests)
        .await
        .expect(200);
    assert_eq!(issued["orders"][0]["order"]["seats"][0]["area"], "Crew", "{issued}");
}

#[tokio::test]
async fn the_box_office_changes_extras_without_releasing_seats_or_their_tier() {
    let seats = json!([{"name": "Stand", "rows": 1, "seats_per_row": 2, "price": 7000, "type_prices": [0]}]);
    let festival = Festival::with(|event| event["sections"] = seats).await;
    let counter = async |places: &[(&str, u8)], fields: Value| {
        let mut want = festival.want(places);
        for (field, value) in fields.as_object().expect("fields") {
            want[field] = value.clone();
        }
        festival.server.post(ORDERS, &festival.olga, want).await
    };
    let instead_of = |order: &Value| json!({"replaces": order["order_id"], "seat_ids": ["Stand-1-1", "Stand-1-2"]});
    let best = json!({"best_available": {"count": 2}});
    let first = counter(&[("Weekend", 2)], best).await.expect(201);
    assert_eq!(first["price"]["amount"], 2 * 7_000 + 2 * 9_900);

    // The order's own places count as free, so the third pass is the last one of the first tier.
    let more = counter(&[("Weekend", 3), ("Camping", 1)], instead_of(&first));
    let more = more.await.expect(201);
    assert_eq!(more["price"]["amount"], 2 * 7_000 + 3 * 9_900 + 1_500);
    counter(&[("Weekend", 3), ("Camping", 9)], instead_of(&more))
        .await
        .refused(409, "NOT_ENOUGH_SEATS");
    let fewer = counter(&[("Weekend", 3)], instead_of(&more));
    let fewer = fewer.await.expect(201);
    assert_eq!(fewer["price"]["amount"], 2 * 7_000 + 3 * 9_900);
    assert_eq!(festival.view().await["counts"]["held"], 5);
}

#[tokio::test]
async fn a_move_or_exchange_takes_the_present_tier_and_leaves_extras_alone() {
    let festival = Festival::with(|it| it["days"][0]["capacity"] = json!(5)).await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    festival.buy(&festival.buyer("ben").await, &[("Weekend", 3)]).await;
    let (order, tickets) = festival
        .buy(&ann, &[("Friday", 2), ("Saturday", 1), ("Parking", 1)])
        .await;
    let moved = async |query: &str, ticket: usize, section: &str, fields: Value| {
        let mut request = fields;
        request["tickets"] = json!([{"ticket_id": tickets[ticket], "section": section}]);
        server
            .post(&format!("{ORDERS}/{order}/move{query}"), &festival.olga, request)
            .await
    };
    // Friday is full, so only a ticket that gives a place back can become a pass.
    moved("", 2, "Weekend", json!({}))
        .await
        .refused(409, "NOT_ENOUGH_SEATS");
    let upgrade = json!({"price": {"amount": 17_000 + 7_900}, "method": "cash"});
    for _ in 0..2 {
        moved("", 0, "Weekend", upgrade.clone()).await.expect(200);
    }
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Saturday").await],
        [0, 5]
    );

    let other = id(&festival.create(|_| ()).await.expect(201), "event_id");
    for (ticket, section) in [(3, "Camping"), (3, "Saturday"), (1, "Parking")] {
        for fields in [json!({}), json!({"event_id": other})] {
            let problem = moved("", ticket, section, fields).await.refused(422, "FIELD_INVALID");
            assert!(id(&problem, "detail").ends_with("Refund it and sell it again"));
        }
    }
    let exchange = moved("?check=true", 1, "Weekend – Late", json!({"event_id": other})).await;
    assert_eq!(exchange.expect(200)["after"]["amount"], 24_900 + 9_900 - 5_000);
}
