//! Transfers, resale, returns and the waiting list.

use after_sale::standby::process_standby_list;
use catalogue::text;
use locale::Language;
use locale::format::LocalTime;
use serde_json::{Value, json};
use test_server::server::Answer;

use super::{Festival, with_returns};
use crate::after_sale::mail_to;
use crate::tours::{HOUR_MS, id};

async fn offer(festival: &Festival, holder: &str, ticket: &str, to: &str) -> Answer {
    let offer = json!({"ticket_ids": [ticket], "email": format!("{to}@example.org")});
    festival.server.post("/api/v1/ticket-offers", holder, offer).await
}

async fn transfer(festival: &Festival, holder: &str, ticket: &str, to: &str) {
    offer(festival, holder, ticket, to).await.expect(204);
    let (recipient, accept) = (festival.buyer(to).await, json!({"tickets": [{"ticket_id": ticket}]}));
    festival
        .server
        .post("/api/v1/ticket-offers/accept", &recipient, accept)
        .await
        .expect(204);
}

#[tokio::test]
async fn a_pass_is_transferred_until_its_first_entry_and_extras_separately() {
    let mut festival = Festival::new().await;
    let (ann, ben) = (festival.buyer("ann").await, festival.buyer("ben").await);
    let (_, tickets) = festival
        .buy(&ann, &[("Weekend", 3), ("Parking", 1), ("Donation", 1)])
        .await;
    let cem = festival.buyer("cem").await;
    let (_, saturday) = festival.buy(&cem, &[("Saturday", 6)]).await;
    offer(&festival, &cem, &saturday[0], "dan").await.expect(204);
    let mail = mail_to(&festival.server, "dan@example.org", "Lakeside").await;
    let names = |hour: u64| {
        let start = LocalTime::new(festival.began.plus_ms(hour * HOUR_MS), "Europe/Berlin");
        mail.contains(&start.short_with_year(Language::EN))
    };
    assert_eq!([100, 124].map(names), [false, true], "{mail}");
    transfer(&festival, &ann, &tickets[3], "cem").await;
    offer(&festival, &ann, &tickets[4], "ben")
        .await
        .refused(422, "FIELD_INVALID");
    transfer(&festival, &ann, &tickets[0], "ben").await;
    festival.buy(&ben, &[("Camping", 1)]).await;

    festival.advance_hours(101).await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let pass = server
        .get(&format!("/api/v1/tickets/{}", tickets[1]), &ann)
        .await
        .expect(200);
    let scan =
        json!({"scan_id": "00000000-0000-7000-8000-000000000001", "code": pass["code"], "at": festival.at_hour(101)});
    let scans = json!({"event_id": festival.event, "door": "North", "scans": [scan]});
    let scanned = server
        .post("/api/v1/gate/scans", &server.token("gate", "gate").await, scans)
        .await;
    assert_eq!(scanned.expect(200)["results"][0]["result"], "admitted");
    offer(&festival, &ann, &tickets[1], "ben")
        .await
        .refused(409, "TICKET_USED");
    transfer(&festival, &ann, &tickets[2], "ben").await;
}

#[tokio::test]
async fn tickets_in_pools_and_extras_are_returned_instead_of_resold() {
    let festival = Festival::with(with_returns).await;
    let (server, ann) = (&festival.server, festival.buyer("ann").await);
    let (_, tickets) = festival.buy(&ann, &[("Weekend", 3), ("Parking", 1)]).await;
    for (ticket, price) in [(&tickets[0], 9_900), (&tickets[3], 1_000)] {
        let view = server.get(&format!("/api/v1/tickets/{ticket}"), &ann).await.expect(200);
        assert_eq!(
            (&view["resale_refund"], &view["refund"]["amount"]),
            (&Value::Null, &json!(price))
        );
        let listing = json!({"ticket_ids": [ticket], "refund": {"amount": price}});
        let problem = server
            .post("/api/v1/resales", &ann, listing)
            .await
            .refused(409, "RETURNS_ENDED");
        assert!(id(&problem, "detail").ends_with("Return this ticket instead"));
    }

    let (_, camping) = festival.buy(&ann, &[("Camping", 1)]).await;
    festival
        .give_back(&ann, &tickets[..3], 29_700)
        .await
        .refused(409, "EXTRAS_REMAIN");
    assert_eq!(festival.remaining("Weekend").await, 0);
    festival.give_back(&ann, &tickets[..2], 19_800).await.expect(202);
    festival.wait_for_remaining("Weekend", 2).await;
    assert_eq!(
        [festival.remaining("Friday").await, festival.remaining("Saturday").await],
        [9, 9]
    );
    assert_eq!(festival.view().await["sections"][2]["available"], 2);
    festival.give_back(&ann, &camping, 1_500).await.expect(202);
    festival.give_back(&ann, &tickets[2..3], 9_900).await.expect(202);
}

#[tokio::test]
async fn the_waiting_list_gets_a_shared_place_once_in_the_cheapest_open_tier() {
    let festival = Festival::with(|it| {
        with_returns(it);
        (0..3).for_each(|day| it["days"][day]["capacity"] = json!(4));
        it["areas"][4]["days"] = json!(["Friday"]);
    })
    .await;
    festival
        .add_voucher(json!({"name": "Friends", "code": "FRIENDS", "categories": ["Guests"]}))
        .await
        .expect(201);
    let server = &festival.server;
    let [ann, ben, cem, dan] = [
        festival.buyer("ann").await,
        festival.buyer("ben").await,
        festival.buyer("cem").await,
        festival.buyer("dan").await,
    ];
    let (_, tickets) = festival.buy(&ann, &[("Weekend", 3), ("Weekend – Late", 1)]).await;
    let path = festival.path("/standby");
    let list = server.get(&path, "").await.expect(200);
    assert_eq!(
        (&list["open"], &list["categories"]),
        (&json!(true), &json!(["Friday", "Saturday", "Weekend"]))
    );
    for area in ["Camping", "Guests", "Crew"] {
        server
            .post(&path, &ben, json!({"count": 1, "categories": [area]}))
            .await
            .refused(422, "FIELD_INVALID");
    }
    for buyer in [&ben, &cem] {
        server
            .post(&path, buyer, json!({"count": 1, "categories": ["Weekend"]}))
            .await
            .expect(201);
    }
    let event = text::parse_event(&festival.event).expect("an id");
    base::events::wait_until_installed(
        &server.context,
        event,
        festival.view().await["version"].as_u64().expect("a version"),
    )
    .await;
    festival.give_back(&ann, &tickets[3..], 14_900).await.expect(202);
    festival.wait_for_remaining("Crew", 1).await;
    let counts = festival.view().await["counts"].take();
    assert_eq!([&counts["available"], &counts["sold"]], [0, 3]);
    // Friday and Saturday, or one pass.
    assert!(
        counts["held"].as_u64().is_some_and(|it| (1..=2).contains(&it)),
        "{counts}"
    );
    for area in ["Friday", "Weekend – Regular", "Guests"] {
        let places = [(area, 1)];
        let outside = festival.reserve_with(&dan, &places, json!({"voucher": "FRIENDS"}));
        outside.await.refused(409, "NOT_ENOUGH_SEATS");
    }
    festival.buy(&dan, &[("Parking", 1)]).await;

    process_standby_list(&server.context, event)
        .await
        .expect("the cluster works");
    let entry = async |buyer: &str| server.get("/api/v1/standby", buyer).await.expect(200)["entries"][0].take();
    let (first, second) = (entry(&ben).await, entry(&cem).await);
    assert_eq!([&first["status"], &second["status"]], ["offered", "waiting"]);
    let order = server
        .get(&format!("/api/v1/orders/{}", id(&first, "order_id")), &ben)
        .await;
    assert_eq!(order.expect(200)["seats"][0]["section"], "Weekend – Regular");
    festival.pay(&ben, &id(&first, "order_id")).await.expect(200);
}
