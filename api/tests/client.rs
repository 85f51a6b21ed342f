//! The typed client against the recorded answers of the previous release, and against answers that are written without
//! a type.

use std::path::Path;

use api_types::client::{Call, Refusal, calls};
use api_types::events::{SeatMap, SeatMapAnswer};
use api_types::orders::RefundRequest;
use api_types::reserve::ReserveRequest;
use http::StatusCode;
use serde_json::{Value, json};
use test_server::TestServer;

/// A file of the previous release, which is the only one whose interfaces are recorded.
fn released(file: &str) -> String {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../cli/releases");
    let releases = std::fs::read_dir(releases).expect("the recorded releases");
    let mut releases = releases.map(|entry| entry.expect("an entry").path());
    let previous = releases.find(|release| release.join("interfaces").is_dir());
    std::fs::read_to_string(previous.expect("a release").join(file)).expect("a recorded file")
}

fn read<T, Q>(call: Call<T, Q>, body: &Value) -> Result<(), Refusal> {
    call.answer(StatusCode::OK, &body.to_string().into()).map(drop)
}

#[test]
fn the_load_generator_reads_the_answers_of_the_previous_release() {
    let mut count = 0;
    for line in released("answers.jsonl").lines() {
        let answer: Value = serde_json::from_str(line).expect("JSON");
        let (target, body) = (answer["path"].as_str().expect("a path"), &answer["body"]);
        if answer["listener"] != "http" || answer["status"] != 200 {
            continue;
        }
        let path = target.split('?').next().expect("a first part");
        let segments: Vec<_> = path.split('/').skip(3).collect();
        let result = match segments[..] {
            ["events"] => read(calls::events_list(), body),
            ["events", id] => read(calls::event_show(id), body),
            ["events", id, "queue"] => read(calls::queue_document(id), body),
            ["events", id, "seats"] => read(calls::seats(id).answered_with::<SeatMap>(), body),
            ["orders", id] => read(calls::order_show(id), body),
            ["queue", "status"] => {
                // Recordings leave out this field, which changes with time.
                let mut body = body.clone();
                body["poll_after_ms"] = 0.into();
                read(calls::queue_status(), &body)
            }
            ["tickets", id] => read(calls::ticket_show(id), body),
            _ => continue,
        };
        assert!(result.is_ok(), "{target}: {result:?}");
        count += 1;
    }
    assert!(count >= 7, "only {count} answers");
}

/// Older releases refuse members that they do not know.
#[test]
fn requests_of_the_load_generator_leave_out_defaults() {
    let reservation = json!({"event_id": "e", "best_available": {"count": 2}});
    let typed: ReserveRequest = serde_json::from_value(reservation.clone()).expect("a request");
    assert_eq!(json!(typed), reservation);
    assert_eq!(json!(RefundRequest::default()), json!({}));
}

#[tokio::test]
async fn the_seat_map_has_exactly_the_members_of_its_schema() {
    let server = TestServer::start().await;
    let event = server.event(|_| ()).await;
    let path = format!("/api/v1/events/{event}/seats");
    let map = server.get(&path, "").await.expect(200);
    let typed: SeatMapAnswer = serde_json::from_value(map.clone()).expect("a seat map");
    assert_eq!(json!(typed), map);

    let document: Value = serde_json::from_str(include_str!("../openapi.json")).expect("JSON");
    let answer = &document["paths"]["/api/v1/events/{id}/seats"]["get"]["responses"]["200"];
    let schema = &answer["content"]["application/json"]["schema"];
    assert_eq!(schema["$ref"], "#/components/schemas/SeatMapAnswer");
}
