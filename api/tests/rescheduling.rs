//! Goal: when an event moves, none of its times stays behind, and times that the organizer chooses are kept.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, ticket};

/// An evening in Berlin's winter time. Returns its id.
async fn evening(server: &TestServer) -> String {
    let about = json!({
        "time_zone": "Europe/Berlin", "starts_at": "2031-02-20T18:30:00Z", "doors_at": "2031-02-20T17:30:00Z",
        "ends_at": "2031-02-20T21:00:00Z", "sale_ends_at": "2031-02-20T17:00:00Z",
        "doors": [{"name": "Side", "from": "2031-02-20T18:00:00Z", "until": "2031-02-20T19:15:00Z"}],
        "after_sale": {
            "resale": {"kept": 0}, "returns": {"kept": 0}, "ends_at": "2031-02-20T18:00:00Z", "returns_end_at": "2031-02-19T11:00:00Z",
        },
    });
    event(server, |event| event["about"] = about).await
}

/// Changes the event, and returns its `about`.
async fn change(server: &TestServer, event: &str, about: Value) -> Value {
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}");
    let change = json!({ "about": about });
    server.patch(&path, &olga, change).await.expect(200);
    server.get(&path, "").await.expect(200)["about"].clone()
}

/// Month, day and time in UTC of everything but the beginning.
fn times(about: &Value) -> String {
    let (door, rules) = (&about["doors"][0], &about["after_sale"]);
    let all = [
        &about["doors_at"],
        &about["ends_at"],
        &about["sale_ends_at"],
        &door["from"],
        &door["until"],
        &rules["ends_at"],
        &rules["returns_end_at"],
    ];
    all.map(|at| &at.as_str().expect("a time")[5..16]).join(" ")
}

#[tokio::test]
async fn times_keep_their_distance_by_the_clock_of_the_venue() {
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let start = async |at: &str| change(&server, &event, json!({ "starts_at": at })).await;
    assert_eq!(
        times(&start("2031-02-20T19:00:00Z").await),
        "02-20T17:30 02-20T21:00 02-20T17:00 02-20T18:00 02-20T19:15 02-20T18:00 02-19T11:00",
        "a short delay"
    );
    assert_eq!(
        times(&start("2031-02-20T20:00:00Z").await),
        "02-20T18:30 02-20T22:00 02-20T18:00 02-20T19:00 02-20T20:15 02-20T19:00 02-19T12:00",
        "the side door would close before the beginning"
    );
    assert_eq!(
        times(&start("2031-07-20T19:00:00Z").await),
        "07-20T17:30 07-20T21:00 07-20T17:00 07-20T18:00 07-20T19:15 07-20T18:00 07-19T11:00",
        "into summer time"
    );
    let about = start("2031-07-10T19:00:00Z").await;
    assert_eq!(
        times(&about),
        "07-10T17:30 07-10T21:00 07-10T17:00 07-10T18:00 07-10T19:15 07-10T18:00 07-09T11:00",
        "brought forward"
    );
    let mut rules = about["after_sale"].clone();
    rules["returns_end_at"] = json!("2031-08-01T00:00:00Z");
    let chosen = json!({
        "starts_at": "2031-08-10T19:00:00Z", "doors_at": "2031-08-10T16:00:00Z", "sale_ends_at": about["sale_ends_at"],
        "doors": about["doors"], "after_sale": rules,
    });
    assert_eq!(
        times(&change(&server, &event, chosen).await),
        "08-10T16:00 08-10T21:00 07-10T17:00 08-10T18:00 08-10T19:15 08-10T18:00 08-01T00:00",
        "chosen times"
    );
}

in_both_placements!(a_resale_ticket_is_for_sale_until_the_new_day);
async fn a_resale_ticket_is_for_sale_until_the_new_day(placement: Placement) {
    let server = placement.server().await;
    let event = evening(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (_, ids) = server.buy(&event, &ann, ["A-2-1", "A-2-2"]).await;
    let listing = json!({"ticket_ids": ids, "refund": {"amount": 10_000}});
    let listed = server.post("/api/v1/resales", &ann, listing).await;
    listed.expect(204);
    let ben = server.token("ben", "buyer").await;
    let want = json!({"event_id": event, "seat_ids": ["A-2-2"]});
    let held = server.post("/api/v1/seats/reserve", &ben, want).await;
    held.expect(201);
    let olga = server.token("olga", "organizer").await;
    let live = server.get(&format!("/api/v1/events/{event}/live"), &olga).await;
    let counts = live.expect(200)["counts"].take();
    let taken = ["sold", "held"].map(|it| counts[it].as_u64());
    assert_eq!(taken, [Some(2), Some(0)], "listed tickets are still sold");
    assert_eq!(counts["available"], 37, "of 40 seats, one is blocked");
    for day in ["2031-03-05", "2031-02-01"] {
        let about = json!({ "starts_at": format!("{day}T18:30:00Z") });
        change(&server, &event, about).await;
        for id in &ids {
            let shown = ticket(&server, id, &ann).await;
            assert_eq!(shown["resale"]["until"], format!("{day}T16:30:00.000Z"));
        }
    }
}

#[tokio::test]
async fn a_repair_that_has_lost_a_postponement_moves_the_listings_again() {
    let server = TestServer::start().await;
    let event = evening(&server).await;
    let ann = server.token("ann", "buyer").await;
    let (_, ids) = server.buy(&event, &ann, ["A-2-1", "A-2-2"]).await;
    let listing = json!({"ticket_ids": ids, "refund": {"amount": 10_000}});
    let listed = server.post("/api/v1/resales", &ann, listing).await;
    listed.expect(204);
    let copies = server.backend.copy().0;
    change(&server, &event, json!({"starts_at": "2031-03-05T18:30:00Z"})).await;

    server.backend.close_copies_for_repair(&copies);
    let bank = back_office::bank_statements::Comparison(server.context.clone());
    let repaired = Box::pin(::after_sale::restore::repair_shards(&server.context, &bank)).await;
    repaired.expect("the shards agree");
    for id in &ids {
        let shown = ticket(&server, id, &ann).await;
        assert_eq!(shown["resale"]["until"], "2031-03-05T16:30:00.000Z");
    }
}
