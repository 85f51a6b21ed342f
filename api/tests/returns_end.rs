//! Goal: no ticket is returned after the event, unless the organizer has allowed it.
//!
//! Method: events whose doors open in 1 hour, which begin in 2 and end in 4, and a clock that the test moves.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::server::Answer;
use test_server::{Placement, TestServer, in_both_placements};

use crate::after_sale::{event, ticket};

const HOUR_MS: u64 = 3_600_000;

fn in_hours(server: &TestServer, hours: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + hours * HOUR_MS))
}

/// Returns the event's path, and two tickets of Ann.
async fn tickets(server: &TestServer, rules: Value) -> (String, Vec<String>) {
    let about = json!({
        "doors_at": in_hours(server, 1), "starts_at": in_hours(server, 2), "ends_at": in_hours(server, 4), "after_sale": rules,
    });
    let event = event(server, |event| event["about"] = about).await;
    let ann = server.token("ann", "buyer").await;
    let (_, tickets) = server.buy(&event, &ann, ["A-2-1", "A-2-2"]).await;
    (format!("/api/v1/events/{event}"), tickets)
}

async fn give_back(server: &TestServer, ticket: &str) -> Answer {
    let ann = server.token("ann", "buyer").await;
    let request = json!({"ticket_ids": [ticket], "refund": {"amount": 5000}});
    server.post("/api/v1/returns", &ann, request).await
}

in_both_placements!(returns_end_when_the_doors_open_under_every_law);
async fn returns_end_when_the_doors_open_under_every_law(placement: Placement) {
    for law in [None, Some("GB"), Some("CA-QC"), Some("US")] {
        let server = placement.server().await;
        let (path, ids) = tickets(&server, json!({"returns": {"kept": 0}, "law": law})).await;
        let shown = server.get(&path, "").await.expect(200);
        assert_eq!(shown["returns_until"], shown["about"]["doors_at"]);
        give_back(&server, &ids[0]).await.expect(202);
        server.backend.advance(HOUR_MS);
        let ann = server.token("ann", "buyer").await;
        assert_eq!(ticket(&server, &ids[1], &ann).await["refund"], Value::Null);
        let late = give_back(&server, &ids[1]).await;
        assert_eq!(late.error(), "RETURNS_ENDED");
        assert_eq!(ticket(&server, &ids[1], &ann).await["status"], "valid");
        // A repeated request gets the answer of the first one.
        give_back(&server, &ids[0]).await.expect(202);
    }
}

in_both_placements!(an_organizer_allows_returns_until_a_later_time);
async fn an_organizer_allows_returns_until_a_later_time(placement: Placement) {
    for (field, law) in [("returns_end_at", "US"), ("ends_at", "GB")] {
        let server = placement.server().await;
        let rules = json!({"returns": {"kept": 0}, "law": law, field: in_hours(&server, 6)});
        let (_, ids) = tickets(&server, rules).await;
        server.backend.advance(5 * HOUR_MS);
        give_back(&server, &ids[0]).await.expect(202);
        server.backend.advance(HOUR_MS);
        assert_eq!(give_back(&server, &ids[1]).await.error(), "RETURNS_ENDED");
    }
}

in_both_placements!(an_order_keeps_the_deadline_of_its_purchase_which_moves_with_the_event);
async fn an_order_keeps_the_deadline_of_its_purchase_which_moves_with_the_event(placement: Placement) {
    for field in ["returns_end_at", "ends_at"] {
        let server = placement.server().await;
        let rules = |end: &str| json!({"returns": {"kept": 0}, field: end});
        let [start, shorter] = [50, 49].map(|hours| in_hours(&server, hours));
        let (path, ids) = tickets(&server, rules(&in_hours(&server, 6))).await;
        let olga = server.token("olga", "organizer").await;
        server.backend.advance(2_000);
        // The event is postponed by 48 hours. Returns end after 49 hours for new orders, and after 54 for Ann's.
        let change = json!({"about": {"starts_at": start, "after_sale": rules(&shorter)}});
        server.patch(&path, &olga, change).await.expect(200);
        server.backend.advance(2_000);
        let event = path.trim_start_matches("/api/v1/events/");
        let ann = server.token("ann", "buyer").await;
        let (_, later) = server.buy(event, &ann, ["A-2-3", "A-2-4"]).await;

        server.backend.advance(53 * HOUR_MS);
        assert_eq!(give_back(&server, &later[0]).await.error(), "RETURNS_ENDED");
        let ann = server.token("ann", "buyer").await;
        let shown = ticket(&server, &ids[0], &ann).await;
        assert_eq!(shown["refund"]["amount"], 5000);
        give_back(&server, &ids[0]).await.expect(202);
        server.backend.advance(HOUR_MS);
        assert_eq!(give_back(&server, &ids[1]).await.error(), "RETURNS_ENDED");
    }
}

#[tokio::test]
async fn returns_of_an_earlier_event_end_with_it() {
    let server = TestServer::start().await;
    let backend = &server.backend;
    backend.store_events_as(|it| it.details.returns_end_with_doors = false);
    let (_, ids) = tickets(&server, json!({"returns": {"kept": 0}})).await;
    backend.advance(3 * HOUR_MS);
    give_back(&server, &ids[0]).await.expect(202);
    backend.advance(HOUR_MS);
    assert_eq!(give_back(&server, &ids[1]).await.error(), "RETURNS_ENDED");
}
