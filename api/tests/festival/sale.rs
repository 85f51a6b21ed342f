//! Online reservations: tiers, shared capacities, the waiting room, extras, ticket types and questions.

use futures::future::join_all;
use ledger::ShardId;
use serde_json::{Value, json};
use test_server::server::SHARDS;

use super::Festival;
use crate::tours::id;

const RESERVE: &str = "/api/v1/seats/reserve";

#[tokio::test]
async fn tiers_are_exact_in_a_rush_and_a_refusal_names_the_next_one() {
    let mut festival = Festival::new().await;
    let mut buyers = Vec::new();
    for number in 0..8 {
        buyers.push(festival.buyer(&format!("fan{number}")).await);
    }
    let answers = join_all(buyers.iter().map(|it| festival.reserve(it, &[("Weekend", 1)]))).await;
    let (held, refused): (Vec<_>, Vec<_>) = answers.into_iter().partition(|it| it.status == 201);
    assert_eq!((held.len(), refused.len()), (3, 5));
    let seat = held[0].json()["seats"][0].take();
    assert_eq!(
        [&seat["price"], &seat["area"], &seat["kind"]],
        [&json!(9_900), &json!("Weekend"), &json!("ticket")]
    );
    for answer in refused {
        let problem = answer.refused(409, "NOT_ENOUGH_SEATS");
        assert_eq!(problem["section"], "Weekend");
        assert_eq!(
            problem["next_tier"],
            json!({"section": "Weekend – Regular", "price": 12_900})
        );
    }

    // Friday has 7 places left, for day tickets and passes together.
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    festival.buy(&ann, &[("Friday", 5)]).await;
    assert_eq!(
        [
            festival.remaining("Weekend – Late").await,
            festival.remaining("Saturday").await
        ],
        [2, 7]
    );
    for places in [
        &[("Weekend – Regular", 3)][..],
        &[("Weekend – Regular", 2), ("Friday", 1)],
    ] {
        let problem = festival.reserve(&ben, places).await.refused(409, "NOT_ENOUGH_SEATS");
        assert_eq!(
            (&problem["section"], &problem["next_tier"]),
            (&json!("Weekend – Regular"), &Value::Null)
        );
    }

    festival.advance_hours(49).await;
    festival.wait_for_remaining("Friday", 5).await;
    let ben = festival.buyer("ben").await;
    let ended = festival.reserve(&ben, &[("Weekend – Regular", 1)]).await;
    assert_eq!(ended.refused(409, "AREA_NOT_ON_SALE")["next_tier"]["price"], 14_900);
}

#[tokio::test]
async fn best_available_takes_the_current_tier_of_a_public_ticket() {
    let mut festival = Festival::with(|it| {
        it["areas"].as_array_mut().expect("areas").drain(..2);
    })
    .await;
    let best = json!({"event_id": festival.event, "best_available": {"count": 2}});
    let ann = festival.buyer("ann").await;
    let mut orders = Vec::new();
    for key in ["first", "second", "first"] {
        orders.push(
            festival
                .server
                .keyed(RESERVE, &ann, key, best.clone())
                .await
                .expect(201),
        );
    }
    assert_eq!(
        [0, 1].map(|at| orders[at]["seats"][0]["price"].clone()),
        [9_900, 12_900]
    );
    assert_eq!(orders[2], orders[0]);
    festival.advance_hours(49).await;
    let best = json!({"event_id": festival.event, "best_available": {"count": 4}});
    let late = festival.server.post(RESERVE, &festival.buyer("ben").await, best).await;
    assert_eq!(late.expect(201)["seats"][0]["section"], "Weekend – Late");
}

#[tokio::test]
async fn the_waiting_room_counts_public_tickets_once_and_other_orders_need_no_pass() {
    let festival = Festival::with(|it| {
        it["queue"] = json!({"admit_per_minute": 60_000});
        (0..3).for_each(|day| it["days"][day]["capacity"] = json!(3));
    })
    .await;
    let server = &festival.server;
    let room_becomes = async |field: &str, value: Value| {
        for _ in 0..500 {
            if server.get(&festival.path("/queue"), "").await.json()[field] == value {
                return;
            }
            server.backend.advance(200);
            tokio::time::sleep(std::time::Duration::from_millis(4)).await;
        }
        panic!("{}", server.get(&festival.path("/queue"), "").await.json());
    };
    // Three on Friday and three on Saturday.
    room_becomes("available", json!(6)).await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    festival
        .reserve(&ann, &[("Weekend", 3), ("Parking", 1)])
        .await
        .refused(403, "PASS_REQUIRED");
    let pass = json!({"queue_token": server.admitted(&festival.event, &ann).await});
    let order = festival.reserve_with(&ann, &[("Weekend", 3)], pass).await.expect(201);
    festival.pay(&ann, &id(&order, "order_id")).await.expect(200);
    room_becomes("state", json!("sold_out")).await;
    festival.buy(&ann, &[("Camping", 1)]).await;

    let code = |code: &str, areas: &[&str]| json!({"name": code, "code": code, "categories": areas});
    festival
        .add_voucher(code("USELESS", &["Friday"]))
        .await
        .refused(422, "FIELD_INVALID");
    festival.add_voucher(code("FRIENDS", &["Guests"])).await.expect(201);
    let offer = server.get(&festival.path("/voucher?code=FRIENDS"), "").await;
    assert_eq!(offer.expect(200)["unlocks"], json!(["Guests"]));
    let order = festival.reserve_with(&ben, &[("Guests", 2), ("Camping", 1)], json!({"voucher": "FRIENDS"}));
    let order = order.await.expect(201);
    festival
        .post_to(&ben, &order, "voucher", json!({}))
        .await
        .refused(409, "VOUCHER_NEEDED");
    festival.pay(&ben, &id(&order, "order_id")).await.expect(200);
}

#[tokio::test]
async fn extras_have_their_own_limits_and_can_need_a_ticket() {
    let festival = Festival::with(super::with_returns).await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let alone = festival.reserve(&ann, &[("Camping", 1)]).await;
    assert_eq!(alone.refused(409, "EXTRA_NEEDS_TICKET")["area"], "Camping");
    let many = festival.reserve(&ann, &[("Friday", 1), ("Camping", 3)]).await;
    assert_eq!(many.refused(422, "TOO_MANY_SEATS")["max"], 2);
    let unpaid = festival
        .reserve(&ann, &[("Friday", 6), ("Parking", 2)])
        .await
        .expect(201);
    festival
        .reserve(&ann, &[("Camping", 1)])
        .await
        .refused(409, "EXTRA_NEEDS_TICKET");
    let paid = festival.pay(&ann, &id(&unpaid, "order_id")).await.expect(200);

    let camping = festival.want(&[("Camping", 2)]);
    let order = server.keyed(RESERVE, &ann, "tent", camping.clone()).await.expect(201);
    festival
        .reserve(&ann, &[("Camping", 1)])
        .await
        .refused(403, "ALLOWANCE_EXCEEDED");
    let tickets: Vec<String> = serde_json::from_value(paid["ticket_ids"].clone()).expect("ids");
    festival.give_back(&ann, &tickets[..6], 30_000).await.expect(202);
    assert_eq!(server.keyed(RESERVE, &ann, "tent", camping).await.expect(201), order);
    festival
        .pay(&ann, &id(&order, "order_id"))
        .await
        .refused(409, "EXTRA_NEEDS_TICKET");

    let ben = festival.buyer("ben").await;
    let answers = join_all((0..4).map(|_| festival.reserve(&ben, &[("Parking", 9)]))).await;
    let held = answers.iter().filter(|it| it.status == 201).count() as u64;
    assert!(held <= 1, "{held} unpaid orders");
    assert_eq!(festival.remaining("Parking").await, 18 - 9 * held);
}

#[tokio::test]
async fn a_change_of_buyer_keeps_the_limit_of_unpaid_extras() {
    let festival = Festival::with(|it| it["areas"][6]["max_per_order"] = json!(2)).await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let to_ben = json!({"token": ben});
    let first = festival.reserve(&ann, &[("Parking", 2)]).await.expect(201);
    festival
        .post_to(&ann, &first, "buyer", to_ben.clone())
        .await
        .expect(200);
    let second = festival.reserve(&ann, &[("Parking", 1)]).await.expect(201);
    let refused = festival.post_to(&ann, &second, "buyer", to_ben).await;
    refused.refused(403, "ALLOWANCE_EXCEEDED");
    festival.pay(&ann, &id(&second, "order_id")).await.expect(200);
}

#[tokio::test]
async fn adding_an_extra_keeps_the_seats_types_prices_and_promo_code_of_a_presale() {
    let mut festival = Festival::planned().await;
    let created = festival.create(|it| {
        let parking = it["areas"][6].take();
        (it["days"], it["areas"], it["spread"]) = (json!([]), json!([parking]), json!(3));
        let section = |name| json!({"name": name, "rows": 1, "seats_per_row": 3, "price": 5000, "type_prices": [1000]});
        it["sections"] = json!(["A", "B", "C"].map(section));
        it["about"]["no_single_seats"] = json!(true);
        it["ticket_types"][1]["only_for"] = json!(["A", "B"]);
    });
    festival.event = id(&created.await.expect(201), "event_id");
    let voucher = json!({"name": "Fans", "code": "FANS", "discount": {"amount": 500}, "opens_at": festival.at_hour(0)});
    festival.add_voucher(voucher).await.expect(201);
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let best = |section: &str| json!({"best_available": {"count": 2, "sections": [section]}, "voucher": "FANS"});
    let elsewhere = festival.reserve_with(&ben, &[], best("C")).await.expect(201);
    festival
        .set_types(&ben, &elsewhere, &["Adult", "Child"])
        .await
        .refused(422, "FIELD_INVALID");

    let order = festival.reserve_with(&ann, &[], best("B")).await.expect(201);
    let typed = festival.set_types(&ann, &order, &["Adult", "Child"]).await.expect(200);
    let dearer = json!({"sections": [{"name": "B", "price": 8000, "type_prices": [2000]}]});
    festival.change(dearer).await.expect(200);
    let seats = [0, 1].map(|at| typed["seats"][at]["seat_id"].clone());
    let instead = json!({"seat_ids": seats, "replaces": order["order_id"]});
    let added = festival
        .reserve_with(&ann, &[("Parking", 1)], instead)
        .await
        .expect(201);
    assert_eq!(
        [&added["seats"][0], &added["seats"][1]],
        [&typed["seats"][0], &typed["seats"][1]]
    );
    assert_eq!(added["price"]["amount"], 4_500 + 500 + 1_000);
    festival
        .set_types(&ann, &added, &["Adult", "Adult", "Child"])
        .await
        .refused(422, "FIELD_INVALID");
    festival.pay(&ann, &id(&added, "order_id")).await.expect(200);
}

#[tokio::test]
async fn replacing_an_order_keeps_neither_a_closed_area_for_longer_nor_an_old_price_for_more_extras() {
    let festival = Festival::new().await;
    let ann = festival.buyer("ann").await;
    let places = |parking| [("Friday", 1), ("Parking", parking)];
    let first = festival.reserve(&ann, &places(1)).await.expect(201);
    let mut areas = festival.request()["areas"].take();
    areas[0]["audience"] = json!("closed");
    areas[6]["tiers"][0]["price"] = json!(4_000);
    let change = json!({"areas": [areas[0], areas[6]]});
    festival.change(change).await.expect(200);

    let instead = json!({"replaces": first["order_id"]});
    let second = festival.reserve_with(&ann, &places(3), instead).await.expect(201);
    assert_eq!(second["price"]["amount"], 5_000 + 3 * 4_000);
    assert_eq!(second["held_until"], first["held_until"]);
}

#[tokio::test]
async fn a_child_needs_an_adult_on_each_day_until_the_end() {
    let festival = Festival::with(super::with_returns).await;
    let ann = festival.buyer("ann").await;
    let order = festival
        .reserve(&ann, &[("Friday", 1), ("Weekend", 1)])
        .await
        .expect(201);
    let alone = festival.set_types(&ann, &order, &["Adult", "Child"]).await;
    assert_eq!(alone.refused(409, "ADULT_NEEDED")["ticket_type"], "Child");
    festival.set_types(&ann, &order, &["Child", "Adult"]).await.expect(200);
    let mut paid = festival.pay(&ann, &id(&order, "order_id")).await.expect(200);
    let tickets: Vec<String> = serde_json::from_value(paid["ticket_ids"].take()).expect("ids");

    let later = festival
        .reserve(&ann, &[("Saturday", 1), ("Weekend – Late", 1)])
        .await
        .expect(201);
    festival
        .set_types(&ann, &later, &["Adult", "Child"])
        .await
        .refused(422, "FIELD_INVALID");
    let later = festival.reserve_with(&ann, &[("Saturday", 1)], json!({"replaces": later["order_id"]}));
    let later = later.await.expect(201);
    festival.set_types(&ann, &later, &["Child"]).await.expect(200);
    festival
        .give_back(&ann, &tickets[1..], 9_900)
        .await
        .refused(409, "ADULT_NEEDED");
    festival.give_back(&ann, &tickets, 9_900).await.expect(202);
    festival
        .pay(&ann, &id(&later, "order_id"))
        .await
        .refused(409, "ADULT_NEEDED");
}

#[tokio::test]
async fn questions_are_asked_for_their_areas_and_a_date_is_checked() {
    let festival = Festival::with(|it| {
        it["about"]["questions"] = json!([
            {"id": "00000001", "kind": "date", "text": "Date of birth"},
            {"id": "00000002", "kind": "text", "text": "Number plate", "areas": ["Parking"]},
            {"id": "00000003", "kind": "consent", "text": "Camping rules", "areas": ["Camping"], "per_order": true},
        ]);
    })
    .await;
    let ann = festival.buyer("ann").await;
    let order = festival
        .reserve(&ann, &[("Friday", 1), ("Parking", 1), ("Donation", 1)])
        .await;
    let order = id(&order.expect(201), "order_id");
    let path = format!("/api/v1/orders/{order}/answers");
    let answer = async |ticket: Value, parking: Value| {
        festival
            .server
            .patch(&path, &ann, json!({"tickets": [ticket, parking, {}]}))
            .await
    };
    for date in ["2001-02-30", "20010203", "3.2.2001", "2001-02-03T10:00"] {
        answer(json!({"00000001": date}), json!({}))
            .await
            .refused(422, "FIELD_INVALID");
    }
    answer(json!({"00000002": "B-US 1"}), json!({}))
        .await
        .refused(422, "FIELD_INVALID");
    let view = answer(json!({"00000001": "2001-02-03"}), json!({})).await.expect(200);
    let not_asked = [0, 1, 2].map(|at| view["tickets"][at]["not_asked"].clone());
    assert_eq!(
        json!(not_asked),
        json!([["00000002"], ["00000001"], ["00000001", "00000002"]])
    );
    assert_eq!(view["order_questions"], Value::Null);
    festival.pay(&ann, &order).await.refused(422, "ANSWERS_MISSING");
    answer(json!({}), json!({"00000002": "B-US 1"})).await.expect(200);
    festival.pay(&ann, &order).await.expect(200);
}

#[tokio::test]
async fn a_question_for_a_ticket_type_follows_the_type_of_each_ticket() {
    let questions = |kind: &str| {
        json!([
            {"id": "00000001", "kind": "date", "text": "Date of birth", "ticket_types": [kind]},
            {"id": "00000002", "kind": "text", "text": "Guardian", "ticket_types": [kind], "per_order": true},
        ])
    };
    let festival = Festival::with(|it| it["about"]["questions"] = questions("Child")).await;
    let unknown = json!({"about": {"questions": questions("Senior")}});
    let problem = festival.change(unknown).await.refused(422, "FIELD_INVALID");
    assert_eq!(problem["field"], "about.questions[0].ticket_types");

    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let order = festival.reserve(&ann, &[("Friday", 3)]).await;
    let order = id(&order.expect(201), "order_id");
    let path = format!("/api/v1/orders/{order}/answers");
    let with_types = async |types: [&str; 3]| {
        let target = format!("/api/v1/orders/{order}/ticket-types");
        let changed = server.post(&target, &ann, json!({"types": types})).await;
        changed.expect(200);
        server.get(&path, &ann).await.expect(200)
    };
    let view = with_types(["Adult"; 3]).await;
    assert_eq!(view["complete"], true);
    assert_eq!(view["order_questions"], Value::Null);

    let view = with_types(["Adult", "Child", "Child"]).await;
    let not_asked = [0, 1, 2].map(|at| view["tickets"][at]["not_asked"].clone());
    assert_eq!(json!(not_asked), json!([["00000001"], null, null]));
    festival.pay(&ann, &order).await.refused(422, "ANSWERS_MISSING");
    let (first, second) = (json!({"00000001": "2020-01-02"}), json!({"00000001": "2021-03-04"}));
    let for_adult = json!({"tickets": [first, {}, {}]});
    let refused = server.patch(&path, &ann, for_adult).await;
    refused.refused(422, "FIELD_INVALID");
    let all = json!({"tickets": [{}, first, second], "order": {"00000002": "Ann"}});
    server.patch(&path, &ann, all).await.expect(200);

    // The answer for a type that the ticket no longer has appears nowhere.
    let view = with_types(["Adult", "Child", "Adult"]).await;
    let answers = [1, 2].map(|at| view["tickets"][at]["answers"].clone());
    assert_eq!(json!(answers), json!([first, {}]));
    festival.pay(&ann, &order).await.expect(200);
    let list = format!("/api/v1/organizer/lists/answers?events={}", festival.event);
    let list = server.get(&list, &festival.olga).await.expect(200);
    let list = list["lines"].to_string();
    assert!(list.contains("2020-01-02") && !list.contains("2021-03-04"), "{list}");
}

#[tokio::test]
async fn a_plain_reservation_and_one_with_a_pass_and_extras_take_one_command() {
    let festival = Festival::new().await;
    let server = &festival.server;
    let plain = server.event(|it| it["spread"] = json!(1)).await;
    let plain = json!({"event_id": plain, "general_admission": [{"section": "Floor", "count": 1}]});
    let entries = || (1..=SHARDS).map(|it| server.backend.entries(ShardId(it))).sum::<u64>();
    for want in [plain, festival.want(&[("Weekend", 1), ("Camping", 1)])] {
        let mut commands = Vec::new();
        for name in ["ann", "ben", "cem"] {
            let buyer = festival.buyer(name).await;
            let before = entries();
            server.post(RESERVE, &buyer, want.clone()).await.expect(201);
            commands.push(entries() - before);
        }
        // Ticks are entries too.
        assert_eq!(commands.iter().min(), Some(&1), "{commands:?}");
    }
}

#[tokio::test]
async fn the_forecast_counts_each_days_places_once_and_no_extras() {
    let festival = Festival::new().await;
    let path = festival.path("/readiness");
    let ready = festival.server.get(&path, &festival.olga).await.expect(200);
    let live = festival.path("/live");
    let live = festival.server.get(&live, &festival.olga).await.expect(200);
    let available = &live["counts"]["available"];
    assert_eq!(&ready["forecast"]["tickets"], available);
    assert!(available.as_u64().is_some_and(|it| (10..=30).contains(&it)));
}
