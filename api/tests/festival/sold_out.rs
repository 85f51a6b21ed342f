//! Sold-out days and their waiting list, and events that sell only by code.

use after_sale::standby::process_standby_list;
use catalogue::text;
use serde_json::{Value, json};
use test_server::server::Answer;

use super::{Festival, with_returns};

/// Friday and Saturday have two places each.
async fn small() -> Festival {
    Festival::with(|it| {
        with_returns(it);
        (0..2).for_each(|day| it["days"][day]["capacity"] = json!(2));
    })
    .await
}

async fn join(festival: &Festival, buyer: &str, categories: &[&str]) -> Answer {
    let wish = json!({"count": 1, "categories": categories});
    let path = festival.path("/standby");
    festival.server.post(&path, buyer, wish).await
}

/// Runs the job of the list, and waits until the shard knows which sections are kept.
async fn process(festival: &Festival) {
    let context = &festival.server.context;
    let event = text::parse_event(&festival.event).expect("an id");
    let processed = process_standby_list(context, event).await;
    processed.expect("the cluster works");
    let version = festival.view().await["version"].as_u64();
    base::events::wait_until_installed(context, event, version.expect("a version")).await;
}

async fn status(festival: &Festival, buyer: &str) -> Value {
    let entries = festival.server.get("/api/v1/standby", buyer).await;
    entries.expect(200)["entries"][0]["status"].take()
}

#[tokio::test]
async fn a_request_for_a_pass_keeps_only_the_day_that_it_lacks() {
    let festival = small().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let cem = festival.buyer("cem").await;
    let (_, tickets) = festival.buy(&ann, &[("Friday", 2), ("Saturday", 2)]).await;
    join(&festival, &ben, &["Weekend"]).await.expect(201);
    process(&festival).await;

    let mut days = festival.view().await["days"].take();
    days[1]["capacity"] = json!(52);
    festival.change(json!({"days": days})).await.expect(200);
    // The first pass waits until the shard has the new capacity.
    process(&festival).await;
    process(&festival).await;
    festival.buy(&cem, &[("Saturday", 1)]).await;
    assert_eq!(status(&festival, &ben).await, "waiting");

    festival.give_back(&ann, &tickets[..1], 5_000).await.expect(202);
    festival.wait_for_remaining("Crew", 1).await;
    let outside = festival.reserve(&cem, &[("Friday", 1)]).await;
    outside.refused(409, "NOT_ENOUGH_SEATS");
    process(&festival).await;
    assert_eq!(status(&festival, &ben).await, "offered");
}

#[tokio::test]
async fn places_in_a_new_tier_or_area_go_to_the_list_first() {
    let festival = small().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    festival.buy(&ann, &[("Friday", 2)]).await;
    join(&festival, &ben, &["Friday"]).await.expect(201);
    process(&festival).await;

    let mut days = festival.view().await["days"].take();
    days[0]["capacity"] = json!(3);
    let tiers = json!([{"name": "First", "price": 9900, "quantity": 2}, {"name": "Final", "price": 12_000}]);
    let areas = json!([
        {"name": "Friday", "days": ["Friday"], "tiers": tiers},
        {"name": "Late entry", "days": ["Friday"], "tiers": [{"price": 3000}]},
    ]);
    let change = json!({"days": days, "areas": areas});
    festival.change(change).await.expect(200);
    for section in ["Friday – Final", "Late entry"] {
        let outside = festival.reserve(&ann, &[(section, 1)]).await;
        outside.refused(409, "NOT_ENOUGH_SEATS");
    }
    process(&festival).await;
    assert_eq!(status(&festival, &ben).await, "offered");
}

#[tokio::test]
async fn a_request_that_gets_no_offer_leaves_the_days_on_sale() {
    for (wanted, count) in [("Weekend", 3), ("Friday", 5)] {
        let festival = small().await;
        let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
        festival.buy(&ann, &[("Friday", 2), ("Saturday", 2)]).await;
        let (path, wish) = (
            festival.path("/standby"),
            json!({"count": count, "categories": [wanted]}),
        );
        festival.server.post(&path, &ben, wish).await.expect(201);
        process(&festival).await;

        let mut days = festival.view().await["days"].take();
        (0..2).for_each(|day| days[day]["capacity"] = json!(4));
        festival.change(json!({"days": days})).await.expect(200);
        process(&festival).await;
        process(&festival).await;
        assert_eq!(status(&festival, &ben).await, "waiting");
        festival.buy(&ann, &[("Friday", 1), ("Saturday", 1)]).await;
    }
}

/// A kept day would count as sold out, and its waiting list would be a way around the waiting room.
#[tokio::test]
async fn an_offer_does_not_keep_a_day_that_has_other_places() {
    let festival = Festival::with(|it| {
        with_returns(it);
        it["areas"][1] = json!({"name": "VIP", "days": ["Friday"], "capacity": 1, "tiers": [{"price": 9000}]});
    })
    .await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let (_, tickets) = festival.buy(&ann, &[("VIP", 1)]).await;
    join(&festival, &ben, &["VIP"]).await.expect(201);
    process(&festival).await;
    festival.give_back(&ann, &tickets, 9_000).await.expect(202);
    festival.wait_for_remaining("Friday", 10).await;
    process(&festival).await;
    assert_eq!(status(&festival, &ben).await, "offered");
    join(&festival, &ann, &["Friday"]).await.refused(409, "NOT_SOLD_OUT");
    festival.buy(&ann, &[("Friday", 1)]).await;
}

#[tokio::test]
async fn buyers_wait_for_a_sold_out_day_but_not_for_one_that_is_on_sale() {
    let festival = small().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let list = async || festival.server.get(&festival.path("/standby"), "").await.expect(200);
    festival.reserve(&ben, &[("Saturday", 2)]).await.expect(201);
    assert_eq!(list().await["open"], false, "reserved is not sold");
    let (_, tickets) = festival.buy(&ann, &[("Friday", 2)]).await;
    let shown = list().await;
    assert_eq!(
        (&shown["open"], &shown["categories"]),
        (&json!(true), &json!(["Friday", "Weekend"]))
    );
    for wanted in [&[][..], &["Saturday"], &["Friday", "Saturday"]] {
        join(&festival, &ben, wanted).await.refused(409, "NOT_SOLD_OUT");
    }
    join(&festival, &ben, &["Friday"]).await.expect(201);
    process(&festival).await;
    festival.give_back(&ann, &tickets[..1], 5_000).await.expect(202);
    for _ in 0..1_000 {
        process(&festival).await;
        if status(&festival, &ben).await == "offered" {
            break;
        }
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    assert_eq!(status(&festival, &ben).await, "offered");
}

#[tokio::test]
async fn a_changed_request_gets_no_tickets_that_are_on_sale() {
    let festival = small().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    festival.buy(&ann, &[("Friday", 2)]).await;
    join(&festival, &ben, &["Friday"]).await.expect(201);
    join(&festival, &ben, &["Saturday"]).await.refused(409, "NOT_SOLD_OUT");
    join(&festival, &ben, &["Friday", "Weekend"]).await.expect(201);
    process(&festival).await;
    festival.buy(&ann, &[("Saturday", 2)]).await;
}

#[tokio::test]
async fn an_event_that_sells_by_code_is_sold_out_with_its_last_ticket() {
    let festival = Festival::with(|it| it["areas"] = json!([it["areas"][3], it["areas"][4]])).await;
    let voucher = json!({"name": "Friends", "code": "FRIENDS", "categories": ["Guests"]});
    festival.add_voucher(voucher).await.expect(201);
    for (name, sale) in [("ann", "open"), ("ben", "sold_out")] {
        let buyer = festival.buyer(name).await;
        let order = festival.reserve_with(&buyer, &[("Guests", 2)], json!({"voucher": "FRIENDS"}));
        let order = crate::tours::id(&order.await.expect(201), "order_id");
        festival.pay(&buyer, &order).await.expect(200);
        assert_eq!(festival.view().await["sale"], sale);
        join(&festival, &buyer, &[]).await.refused(409, "NOT_SOLD_OUT");
    }
}
