//! Areas and extras together with promo codes, credit, chargebacks, phases and several shards.

use catalogue::text;
use serde_json::{Value, json};

use super::Festival;
use crate::after_sale::becomes;
use crate::tours::id;

#[tokio::test]
async fn a_promo_code_reduces_the_tier_and_reaches_extras_and_hidden_areas_only_by_name() {
    let festival = Festival::new().await;
    for (code, areas) in [("EVERYTHING", json!([])), ("NAMED", json!(["Guests", "Parking"]))] {
        let voucher = json!({"name": code, "code": code, "discount": {"share": 1000}, "categories": areas});
        festival.add_voucher(voucher).await.expect(201);
    }
    let ann = festival.buyer("ann").await;
    let reserve = async |ticket: &str, code: Value| {
        festival
            .reserve_with(&ann, &[(ticket, 1), ("Parking", 1)], json!({"voucher": code}))
            .await
    };
    let prices = |order: Value| [0, 1].map(|at| order["seats"][at]["price"].clone());
    assert_eq!(
        prices(reserve("Weekend – Regular", json!("EVERYTHING")).await.expect(201)),
        [11_610, 1_000]
    );
    assert_eq!(
        prices(reserve("Guests", json!("NAMED")).await.expect(201)),
        [1_800, 900]
    );
    for (area, code) in [
        ("Guests", Value::Null),
        ("Guests", json!("EVERYTHING")),
        ("Crew", json!("NAMED")),
    ] {
        assert_eq!(
            reserve(area, code).await.refused(409, "AREA_NOT_ON_SALE")["section"],
            area
        );
    }
}

#[tokio::test]
async fn credit_pays_for_tickets_and_extras_but_not_for_donations() {
    let festival =
        Festival::with(|it| it["about"]["after_sale"] = json!({"returns": {"kept": 0, "as_credit": true}})).await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let (order, tickets) = festival.buy(&ann, &[("Weekend", 1)]).await;
    let request = json!({"ticket_ids": tickets, "refund": {"amount": 0}, "refund_credit": {"amount": 9_900}});
    server.post("/api/v1/returns", &ann, request).await.expect(202);
    becomes(server, &format!("/api/v1/orders/{order}"), &ann, "refunded").await;

    let order = festival.reserve(&ann, &[("Friday", 1)]).await.expect(201);
    let spent = festival.post_to(&ann, &order, "credit", json!({"spend": true})).await;
    assert_eq!(spent.expect(200)["price"]["amount"], 0);
    let places = [("Friday", 1), ("Parking", 1), ("Donation", 2)];
    let added = festival.reserve_with(&ann, &places, json!({"replaces": order["order_id"]}));
    let added = added.await.expect(201);
    assert_eq!(
        (&added["seats"][1]["credit"], &added["price"]["amount"]),
        (&json!(1_000), &json!(1_000))
    );
}

#[tokio::test]
async fn a_chargeback_has_the_same_effect_on_passes_and_extras_as_on_seats() {
    let festival = Festival::new().await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let (order, tickets) = festival.buy(&ann, &[("Weekend", 1), ("Camping", 1)]).await;
    server.charge_back(&order, 11_400).await;
    let view = server
        .get(&format!("/api/v1/orders/{order}"), &festival.olga)
        .await
        .expect(200);
    assert_eq!(view["money"]["charged_back"]["amount"], 11_400);
    for ticket in tickets {
        assert_eq!(
            server.get(&format!("/api/v1/tickets/{ticket}"), &ann).await.expect(200)["status"],
            "valid"
        );
    }
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Camping").await],
        [9, 7]
    );
}

#[tokio::test]
async fn a_phase_sells_its_share_of_each_day_and_extras_have_none() {
    let festival = Festival::with(|it| it["days"][0]["capacity"] = json!(20)).await;
    let server = &festival.server;
    let phase =
        json!({"name": "Presale", "opens_at": festival.at_hour(0), "admit_per_minute": 60_000, "share_percent": 50});
    let phase = id(
        &server
            .post(&festival.path("/phases"), &festival.olga, phase)
            .await
            .expect(201),
        "phase_id",
    );
    let tour = server.get(&festival.path("/tour"), "").await.expect(200);
    assert_eq!(tour["phases"][0]["available"][0]["seats"], 10 + 5);
    let ann = festival.buyer("ann").await;
    let pass = json!({"queue_token": server.admitted(&phase, &ann).await});
    let reserve = async |places: &[(&str, u8)]| festival.reserve_with(&ann, places, pass.clone()).await;
    let early = reserve(&[("Weekend", 4)]).await.refused(409, "NOT_ENOUGH_SEATS");
    assert_eq!(early["next_tier"]["section"], "Weekend – Regular");
    let all = reserve(&[("Weekend – Regular", 6)])
        .await
        .refused(409, "PHASE_SHARE_SOLD");
    assert_eq!(all["next_tier"], Value::Null);
    reserve(&[("Weekend – Regular", 5), ("Parking", 16)]).await.expect(201);
}

#[tokio::test]
async fn areas_that_are_added_to_a_spread_event_keep_homes_and_limits() {
    let mut festival = Festival::planned().await;
    festival.event = festival.server.event(|it| it["max_per_buyer"] = json!(8)).await;
    let mut buyers = Vec::new();
    for (number, seat) in ["A-2-1", "B-left-1-1", "C-1-1", "A-2-2", "B-left-1-2", "C-1-2"]
        .into_iter()
        .enumerate()
    {
        let buyer = festival.buyer(&format!("fan{number}")).await;
        let order = festival
            .reserve_with(&buyer, &[], json!({"seat_ids": [seat]}))
            .await
            .expect(201);
        festival.pay(&buyer, &id(&order, "order_id")).await.expect(200);
        buyers.push((buyer, order));
    }
    let request = festival.request();
    let areas = [0, 2, 5].map(|at| {
        let mut area = request["areas"][at].clone();
        for tier in area["tiers"].as_array_mut().expect("tiers") {
            tier["type_prices"] = json!({});
        }
        area
    });
    festival
        .change(json!({"days": request["days"], "areas": areas}))
        .await
        .expect(200);
    let home = |order: &Value| text::parse_order(&id(order, "order_id")).expect("an id").home();
    assert!(buyers.iter().any(|it| home(&it.1) != home(&buyers[0].1)));
    for (buyer, first) in &buyers {
        festival
            .reserve(buyer, &[("Friday", 8)])
            .await
            .refused(403, "ALLOWANCE_EXCEEDED");
        for places in [("Camping", 1), ("Weekend – Late", 1)] {
            let order = festival.reserve(buyer, &[places]).await.expect(201);
            assert_eq!(home(&order), home(first));
            festival.pay(buyer, &id(&order, "order_id")).await.expect(200);
        }
    }
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Camping").await],
        [4, 2]
    );
}
