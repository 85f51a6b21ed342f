//! Goal: the time of a named block releases the seats that it has then and no others, its names follow the event to
//! other dates, and buyers never read them. Method: the leader's job is called step by step.

use back_office::events::timed_release::release_due;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

const DAY_S: u64 = 24 * 3_600;

/// An event in ten days with two rows, A and B, of six seats. `A-1-1` is blocked without a name.
struct Show {
    server: TestServer,
    id: String,
    created_s: u64,
}

impl Show {
    async fn new(server: TestServer) -> Self {
        let created_s = server.now_s();
        let starts_at = text::time(Timestamp((created_s + 10 * DAY_S) * 1_000));
        let change = |event: &mut Value| {
            event["opens_at"] = json!("2020-01-01T00:00:00Z");
            event["about"] = json!({ "starts_at": starts_at });
            event["sections"] = json!([
                {"name": "A", "rows": 1, "seats_per_row": 6, "price": 5000, "blocked": ["A-1-1"]},
                {"name": "B", "rows": 1, "seats_per_row": 6, "price": 3000},
            ]);
        };
        let id = server.placed_event(change).await;
        Self { server, id, created_s }
    }

    fn after(&self, seconds: u64) -> String {
        text::time(Timestamp((self.created_s + seconds) * 1_000))
    }

    async fn patch(&self, rest: &str, change: Value) -> Answer {
        let olga = self.server.token("olga", "organizer").await;
        let path = format!("/api/v1/events/{}{rest}", self.id);
        self.server.patch(&path, &olga, change).await
    }

    async fn seats(&self, change: Value) {
        self.patch("/seats", change).await.expect(200);
    }

    async fn blocks(&self, event: &str) -> Value {
        let olga = self.server.token("olga", "organizer").await;
        let path = format!("/api/v1/events/{event}/blocks");
        self.server.get(&path, &olga).await.expect(200)["blocks"].clone()
    }

    /// Lets the time pass, runs the job, and returns the states of both rows.
    async fn states_after(&self, seconds: u64) -> String {
        self.server.backend.advance(seconds * 1_000);
        let event = text::parse_event(&self.id).expect("an id");
        let released = release_due(&self.server.context, event).await;
        released.expect("the cluster works");
        let path = format!("/api/v1/events/{}/seats?consistency=linearizable", self.id);
        let map = self.server.get(&path, "").await.expect(200);
        let rows = [0, 1].map(|at| map["sections"][at]["states"].as_str().expect("states"));
        rows.join(" ")
    }
}

in_both_placements!(a_block_releases_only_the_seats_that_it_has_at_its_time);
async fn a_block_releases_only_the_seats_that_it_has_at_its_time(placement: Placement) {
    let show = Show::new(placement.server().await).await;
    let (server, id, time) = (&show.server, &show.id, show.after(200));
    let seats = [
        "A-1-1", "A-1-2", "A-1-3", "A-1-4", "A-1-5", "A-1-6", "B-1-1", "B-1-2", "B-1-3",
    ];
    let press = json!({"block": seats, "name": "Press", "release_at": time});
    let first = show.patch("/seats", press.clone()).await.expect(200);
    assert_eq!(show.patch("/seats", press).await.expect(200), first);
    show.seats(json!({"block": ["B-1-4"], "name": " press "})).await;
    show.seats(json!({"block": ["A-1-2"], "name": "Artist"})).await;
    show.seats(json!({"block": ["A-1-3"]})).await;
    // A correction puts B-1-3 on sale, and the next one blocks it without a name.
    for blocked in [
        &["B-1-1", "B-1-2", "B-1-4"][..],
        &["B-1-1", "B-1-2", "B-1-3", "B-1-4"][..],
    ] {
        let correction = json!({"sections": [{"name": "B", "blocked": blocked}]});
        show.patch("", correction).await.expect(200);
    }
    let olga = server.token("olga", "organizer").await;
    let office = "/api/v1/organizer/orders";
    for (seat, is_paid) in [("A-1-4", true), ("B-1-1", false)] {
        let sale = json!({"event_id": id, "seat_ids": [seat], "until": show.after(DAY_S)});
        let order = server.post(office, &olga, sale).await.expect(201);
        let pay = format!("{office}/{}/pay", order["order_id"].as_str().expect("an id"));
        if is_paid {
            server.post(&pay, &olga, json!({"method": "cash"})).await.expect(200);
        }
    }
    let artist = json!({"name": "Artist", "seats": ["A-1-2"]});
    let seats = ["A-1-4", "A-1-5", "A-1-6", "B-1-1", "B-1-2", "B-1-4"];
    let press = json!({"name": "Press", "seats": seats, "release_at": time});
    assert_eq!(show.blocks(id).await, json!([artist, press]));
    for rest in ["", "/seats"] {
        let public = server.get(&format!("/api/v1/events/{id}{rest}"), "").await;
        assert!(!public.expect(200).to_string().contains("Press"));
    }

    assert_eq!(show.states_after(100).await, "BBBSBB HBBBAA");
    assert_eq!(show.states_after(100).await, "BBBSAA HABAAA");
    assert_eq!(show.blocks(id).await, json!([artist]));

    // A later block of the same name does not inherit the time, and a time can be removed.
    let again = json!({"block": ["A-1-1", "A-1-5"], "name": "Press", "include_unnamed": true});
    show.seats(again).await;
    show.seats(json!({"name": "Artist", "release_at": show.after(400)}))
        .await;
    show.seats(json!({"name": "Artist", "release_at": ""})).await;
    assert_eq!(show.states_after(300).await, "BBBSBA HABAAA");
    show.seats(json!({"name": "Press", "release_all": true})).await;
    assert_eq!(show.states_after(0).await, "ABBSAA HABAAA");
}

#[tokio::test]
async fn blocks_follow_copies_and_postponements_and_bad_requests_change_nothing() {
    let show = Show::new(TestServer::start().await).await;
    let block = |days: u64| json!([{"name": "Press", "seats": ["B-1-1"], "release_at": show.after(days * DAY_S)}]);
    let time = show.after(9 * DAY_S);
    show.seats(json!({"block": ["B-1-1"], "name": "Press", "release_at": time}))
        .await;
    for (field, change) in [
        ("name", json!({"block": ["B-1-2"], "name": " "})),
        ("name", json!({"block": ["B-1-2"], "name": "n".repeat(61)})),
        ("name", json!({"block": ["B-1-2"], "release_at": time})),
        ("name", json!({"name": "Artist", "release_all": true})),
        ("name", json!({"name": "Artist", "release_at": time})),
        ("include_unnamed", json!({"block": ["A-1-1"], "name": "Press"})),
        (
            "release_all",
            json!({"block": ["B-1-2"], "name": "Press", "release_all": true}),
        ),
        ("release_at", json!({"name": "Press", "release_at": "Friday"})),
        (
            "release_at",
            json!({"name": "Press", "release_at": "2020-01-01T00:00:00Z"}),
        ),
        (
            "release_at",
            json!({"name": "Press", "release_at": show.after(12 * DAY_S)}),
        ),
    ] {
        let refused = show.patch("/seats", change).await;
        assert_eq!(refused.refused(422, "FIELD_INVALID")["field"], field);
    }
    assert_eq!(show.blocks(&show.id).await, block(9));

    let olga = show.server.token("olga", "organizer").await;
    let series = json!({"dates": [show.after(20 * DAY_S)], "publish": true});
    let path = format!("/api/v1/events/{}/series", show.id);
    let copies = show.server.post(&path, &olga, series).await.expect(200);
    let copy = copies["dates"][0]["event_id"].as_str().expect("an id");
    assert_eq!(show.blocks(copy).await, block(19));
    let postponed = json!({"about": {"starts_at": show.after(15 * DAY_S)}});
    show.patch("", postponed).await.expect(200);
    assert_eq!(show.blocks(&show.id).await, block(14));

    show.patch("/sale", json!({"action": "cancel"})).await.expect(200);
    show.states_after(14 * DAY_S).await;
    assert_eq!(show.blocks(&show.id).await, block(14));
}
