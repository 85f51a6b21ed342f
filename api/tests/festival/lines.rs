//! Changes of an order edit its lines: each keeps its product, type and price unless the request names it.

use serde_json::{Value, json};
use test_server::server::Answer;

use super::Festival;
use crate::box_office::ORDERS;
use crate::houses::{invite, name, organizer};
use crate::tours::id;

impl Festival {
    /// A counter order that is held for a day, with a type for each place.
    async fn held(&self, places: &[(&str, u8)], types: &[&str]) -> Value {
        let mut want = self.want(places);
        want["until"] = json!(self.at_hour(24));
        let order = self.server.post(ORDERS, &self.olga, want).await.expect(201);
        if !types.is_empty() {
            self.set_types(&self.olga, &order, types).await.expect(200);
        }
        order
    }

    async fn group(&self, section: &str, tickets: Value) -> Value {
        let request = json!({"name": "School", "until": self.at_hour(24), "sections": [section], "tickets": tickets});
        let path = self.path("/reservations");
        self.server.post(&path, &self.olga, request).await.expect(201)
    }

    async fn edit(&self, clerk: &str, order: &Value, change: Value) -> Answer {
        let path = format!("{ORDERS}/{}/reservation", id(order, "order_id"));
        self.server.post(&path, clerk, change).await
    }

    /// Count, section, type and price of an order's lines.
    async fn lines(&self, order: &Value) -> String {
        let path = format!("/api/v1/orders/{}", id(order, "order_id"));
        let order = self.server.get(&path, &self.olga).await.expect(200);
        let lines = order["seats"].as_array().expect("seats").iter().map(|it| {
            let (section, kind) = (id(it, "section"), id(it, "ticket_type"));
            format!("{} {section} {kind} {}", it["count"], it["price"])
        });
        lines.collect::<Vec<_>>().join(", ")
    }

    async fn other_date(&self, change: impl FnOnce(&mut Value)) -> String {
        id(&self.create(change).await.expect(201), "event_id")
    }
}

#[tokio::test]
async fn extras_stay_extras_through_every_change_of_a_reservation() {
    let festival = Festival::new().await;
    let olga = &festival.olga;
    let places = [("Friday", 2), ("Parking", 1), ("Donation", 4)];
    let mut order = festival.held(&places, &[]).await;
    let other = festival.other_date(|_| ()).await;
    let without_parking = festival.other_date(|it| it["areas"][6]["name"] = json!("Shuttle"));
    let larger_steps = festival.other_date(|it| it["areas"][7]["tiers"][0]["price"] = json!(1000));
    let refusals = [
        (json!({"event_id": larger_steps.await}), "SECTION_UNKNOWN"),
        (json!({"sections": ["Camping"]}), "FIELD_INVALID"),
        (json!({"tickets": [{"count": 60}]}), "TOO_MANY_SEATS"),
        (json!({"event_id": without_parking.await}), "SECTION_UNKNOWN"),
    ];
    for (change, error) in refusals {
        assert_eq!(festival.edit(olga, &order, change).await.error(), error);
    }
    for (change, tickets) in [
        (json!({"sections": ["Saturday"]}), "2 Saturday Adult 6000"),
        (json!({"tickets": [{"count": 3}]}), "3 Saturday Adult 6000"),
        (json!({"tickets": [{"count": 1}]}), "1 Saturday Adult 6000"),
        (json!({"event_id": other}), "1 Saturday Adult 6000"),
    ] {
        order = festival.edit(olga, &order, change).await.expect(200);
        let expected = format!("{tickets}, 1 Parking Adult 1000, 4 Donation Adult 500");
        assert_eq!(festival.lines(&order).await, expected);
    }
    assert_eq!(order["tickets"][0]["count"], 1);
    assert_eq!(order["extras"][1], json!({"section": "Donation", "count": 4}));
    let alone = festival.edit(olga, &order, json!({"without_extras": true}));
    assert_eq!(festival.lines(&alone.await.expect(200)).await, "1 Saturday Adult 6000");

    let parking = festival.held(&[("Parking", 2)], &[]).await;
    let ticket = festival.edit(olga, &parking, json!({"sections": ["Friday"]}));
    ticket.await.refused(422, "FIELD_INVALID");
    let extras = festival.held(&[("Parking", 1), ("Camping", 1)], &[]).await;
    let merged = festival.edit(olga, &extras, json!({"sections": ["Camping"]}));
    merged.await.refused(422, "FIELD_INVALID");
}

#[tokio::test]
async fn a_ticket_keeps_its_day_when_another_one_is_removed() {
    let festival = Festival::new().await;
    let places = [("Friday", 2), ("Saturday", 1)];
    let order = festival.held(&places, &["Adult", "Child", "Adult"]).await;
    let more = festival.edit(&festival.olga, &order, json!({"tickets": [{"count": 4}]}));
    assert_eq!(more.await.refused(422, "FIELD_INVALID")["reason"], "mixed");
    let adults = json!({"tickets": [{"ticket_type": "Adult", "count": 2}]});
    let order = festival.edit(&festival.olga, &order, adults).await.expect(200);
    assert_eq!(
        festival.lines(&order).await,
        "1 Friday Adult 5000, 1 Saturday Adult 6000"
    );
}

#[tokio::test]
async fn a_renewal_has_the_agreed_tier_or_is_refused_with_the_new_price() {
    let mut festival = Festival::new().await;
    let early = festival.group("Weekend", json!([{"count": 2}])).await;
    let regular = festival.group("Weekend", json!([{"count": 2}])).await;
    // The second tier has ended, and another customer takes the places of the first.
    festival.advance_hours(49).await;
    festival.wait_for_remaining("Weekend", 3).await;
    let (server, olga) = (&festival.server, &festival.olga);
    let taken = server.post(ORDERS, olga, festival.want(&[("Weekend", 2)]));
    taken.await.expect(201);

    let mut renewal = json!({"until": festival.at_hour(60)});
    let renewed = festival.edit(olga, &regular, renewal.clone()).await;
    assert_eq!(renewed.expect(200)["price"]["amount"], 2 * 12_900);
    let refused = festival.edit(olga, &early, renewal.clone()).await;
    assert_eq!(refused.refused(409, "SEAT_TAKEN")["next_tier"]["price"], 14_900);
    renewal["sections"] = json!(["Weekend"]);
    let renewed = festival.edit(olga, &early, renewal).await;
    assert_eq!(renewed.expect(200)["price"]["amount"], 2 * 14_900);
}

#[tokio::test]
async fn a_waived_difference_does_not_make_a_ticket_complimentary() {
    let without_adults = |it: &mut Value| it["ticket_types"][1] = json!({"name": "Child"});
    let festival = Festival::with(without_adults).await;
    let (server, olga) = (&festival.server, &festival.olga);
    let other = festival.other_date(|it| {
        without_adults(it);
        it["areas"][0]["tiers"][0]["type_prices"]["Child"] = json!(1500);
    });
    let other = other.await;
    for (complimentary, as_adult) in [(false, 3500), (true, 0)] {
        let tickets = json!([{"ticket_type": "Child", "count": 1, "complimentary": complimentary}]);
        let order = id(&festival.group("Friday", tickets).await, "order_id");
        let path = format!("{ORDERS}/{order}/pay");
        let paid = server.post(&path, olga, json!({"method": "cash"})).await;
        let ticket = json!({"ticket_id": paid.expect(200)["ticket_ids"][0], "section": "Friday"});
        let request = json!({"event_id": other, "tickets": [ticket]});
        let path = format!("{ORDERS}/{order}/move");
        let new = id(&server.post(&path, olga, request).await.expect(200), "order_id");

        let shown = server.get(&format!("/api/v1/orders/{new}"), olga).await;
        let ticket =
            json!({"ticket_id": shown.expect(200)["ticket_ids"][0], "section": "Friday", "ticket_type": "Adult"});
        let path = format!("{ORDERS}/{new}/move?check=true");
        let checked = server.post(&path, olga, json!({"tickets": [ticket]})).await;
        assert_eq!(checked.expect(200)["after"]["amount"], as_adult);
    }
}

#[tokio::test]
async fn a_cashier_cannot_make_complimentary_tickets_worth_more() {
    let festival = Festival::with(|it| it["ticket_types"][1] = json!({"name": "Child"})).await;
    let (server, olga) = (&festival.server, &festival.olga);
    name(server, olga, "Lakeside").await;
    invite(server, olga, "cleo@example.org", "cashier").await;
    let cleo = organizer(server, "cleo@example.org").await;
    let free = |kind: &str| json!({"ticket_type": kind, "count": 1, "complimentary": true});
    let order = festival.group("Saturday", json!([free("Adult"), free("Child")])).await;
    for change in [
        json!({"event_id": festival.other_date(|_| ()).await}),
        json!({"sections": ["Weekend"]}),
        json!({"tickets": [free("Adult"), free("Adult")]}),
    ] {
        let refused = festival.edit(&cleo, &order, change).await;
        refused.refused(403, "ROLE_MISSING");
    }
    let adults = festival.set_types(&cleo, &order, &["Adult", "Adult"]).await;
    adults.refused(403, "ROLE_MISSING");

    // The form sends complimentary tickets without their types.
    let tickets = json!([{"count": 1}, {"count": 2, "complimentary": true}]);
    let cheaper = json!({"sections": ["Friday"], "tickets": tickets});
    let changed = festival.edit(&cleo, &order, cheaper).await.expect(200);
    let paying = json!({"ticket_type": "Adult", "count": 1, "complimentary": false});
    assert_eq!(changed["tickets"], json!([paying, free("Adult"), free("Child")]));
}

#[tokio::test]
async fn a_hold_gets_the_ticket_types_that_it_names_or_is_not_made() {
    let festival = Festival::new().await;
    let ann = festival.buyer("ann").await;
    let children = |place: &str, kind: &str, count: u8| json!({"ticket_types": [{"place": place, "ticket_type": kind, "count": count}]});
    let places = [("Friday", 2), ("Parking", 1)];
    for (types, error) in [
        (children("Friday", "Child", 2), "ADULT_NEEDED"),
        (children("Friday", "Child", 3), "FIELD_INVALID"),
        (children("Friday", "Child", 0), "FIELD_INVALID"),
        (children("Friday", "Dog", 1), "FIELD_INVALID"),
        (children("Saturday", "Child", 1), "FIELD_INVALID"),
        (children("Parking", "Child", 1), "FIELD_INVALID"),
    ] {
        assert_eq!(festival.reserve_with(&ann, &places, types).await.error(), error);
    }
    assert_eq!(festival.view().await["counts"]["held"], 0);

    let mut want = festival.want(&places);
    want["ticket_types"] = children("Friday", "Child", 1)["ticket_types"].take();
    let send = || {
        festival
            .server
            .keyed("/api/v1/seats/reserve", &ann, "key", want.clone())
    };
    let order = send().await.expect(201);
    assert_eq!(order["price"]["amount"], 6_000);
    assert_eq!(send().await.expect(201), order);
    let ordinary = json!({"replaces": order["order_id"], "ticket_types": []});
    let order = festival.reserve_with(&ann, &places, ordinary).await;
    assert_eq!(order.expect(201)["price"]["amount"], 11_000);
}

#[tokio::test]
async fn tickets_keep_their_types_and_promo_code_when_the_counter_adds_an_extra() {
    let festival = Festival::new().await;
    let order = festival.held(&[("Friday", 2)], &["Adult", "Child"]).await;
    let voucher = json!({"name": "Friends", "code": "FRIENDS", "discount": {"amount": 2000}});
    festival.add_voucher(voucher).await.expect(201);
    let code = festival.post_to(&festival.olga, &order, "voucher", json!({"code": "FRIENDS"}));
    code.await.expect(200);
    let mut want = festival.want(&[("Friday", 2), ("Parking", 1)]);
    want["replaces"] = order["order_id"].clone();
    let order = festival.server.post(ORDERS, &festival.olga, want).await;
    assert_eq!(order.expect(201)["price"]["amount"], 3_000 + 1_000);
}
