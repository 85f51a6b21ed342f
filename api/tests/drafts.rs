//! Goal: an organizer writes an event down, nobody else sees it, two who edit it do not overwrite each other, and
//! publishing it twice gives one event.

use charts::halls::Example;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{example, with_json};

const DRAFTS: &str = "/api/v1/drafts";
const EVENTS: &str = "/api/v1/events";

fn text<'a>(answer: &'a Value, field: &str) -> &'a str {
    answer[field].as_str().expect("a text")
}

async fn save(server: &TestServer, path: &str, token: &str, body: Value) -> test_server::server::Answer {
    server.send(with_json("PATCH", path, token, &body)).await
}

#[tokio::test]
async fn a_draft_is_private_and_becomes_one_event() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let begin = json!({"event": {"name": "Antigone"}});
    let begun = server.keyed(DRAFTS, &olga, "k1", begin.clone()).await;
    let begun = begun.expect(201);
    let again = server.keyed(DRAFTS, &olga, "k1", begin).await.expect(201);
    assert_eq!(begun["draft_id"], again["draft_id"]);
    let other = server.keyed(DRAFTS, &olga, "k1", json!({})).await;
    other.refused(422, "IDEMPOTENCY_KEY_REUSED");
    let path = format!("{DRAFTS}/{}", text(&begun, "draft_id"));

    let otto = server.token("otto", "organizer").await;
    server.get(&path, &otto).await.refused(404, "DRAFT_UNKNOWN");
    server.delete(&path, &otto).await.refused(404, "DRAFT_UNKNOWN");
    let theirs = server.get(DRAFTS, &otto).await.expect(200);
    assert_eq!(theirs["drafts"], json!([]));
    let oscar = server.token("oscar", "operator").await;
    server.get(&path, &oscar).await.expect(200);

    // Two people have read the same revision.
    let one = json!({"revision": 1, "event": example()});
    let saved = save(&server, &path, &olga, one).await.expect(200);
    assert_eq!(saved["revision"], 2);
    let two = json!({"revision": 1, "event": {"name": "Elektra"}});
    let refused = save(&server, &path, &olga, two).await;
    refused.refused(409, "DRAFT_CHANGED");
    let listed = server.get(DRAFTS, &olga).await.expect(200);
    assert_eq!(listed["drafts"][0]["name"], "Gala");

    // A check says what the event would be, and creates none.
    let (key, event) = (text(&saved, "publish_key"), saved["event"].clone());
    let check = format!("{EVENTS}?check=true");
    let checked = server.keyed(&check, &olga, key, event.clone()).await;
    let checked = checked.expect(200);
    let none = server.get("/api/v1/organizer/events", &olga).await;
    assert_eq!(none.expect(200)["events"], json!([]));
    let made = server.keyed(EVENTS, &olga, key, event.clone()).await;
    let made = made.expect(201);
    let again = server.keyed(EVENTS, &olga, key, event).await.expect(201);
    assert_eq!(made["event_id"], again["event_id"]);
    let shown = server.get(&format!("{EVENTS}/{}", text(&made, "event_id")), "").await;
    assert_eq!(shown.expect(200), checked);

    let old = format!("{path}?revision=1");
    server.delete(&old, &olga).await.refused(409, "DRAFT_CHANGED");
    assert_eq!(server.delete(&path, &olga).await.status, 204);
    server.get(&path, &olga).await.refused(404, "DRAFT_UNKNOWN");

    let own = server.get("/api/v1/organizer/events?order=start", &olga).await;
    assert_eq!(own.expect(200)["events"][0]["event_id"], made["event_id"]);
    let theirs = server.get("/api/v1/organizer/events", &otto).await;
    assert_eq!(theirs.expect(200)["events"], json!([]));
    let all = server.get("/api/v1/organizer/events", &oscar).await;
    assert_eq!(all.expect(200)["events"].as_array().map(Vec::len), Some(1));
}

#[tokio::test]
async fn a_draft_need_not_be_finished_but_has_no_field_that_an_event_cannot_have() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    for (event, field) in [
        (json!({"titel": "Antigone"}), "event.titel"),
        (json!({"prices": {"A": -5}}), "event.prices.A"),
        (json!({"about": {"starts_at": 5}}), "event.about.starts_at"),
    ] {
        let refused = server.post(DRAFTS, &olga, json!({ "event": event })).await;
        let refused = refused.refused(422, "FIELD_INVALID");
        assert_eq!(refused["field"], field);
    }
    let list = server.post(DRAFTS, &olga, json!({"event": []})).await;
    list.refused(400, "BODY_INVALID");
    let large = "a".repeat(300 << 10);
    let refused = server.post(DRAFTS, &olga, json!({"event": {"name": large}}));
    refused.await.refused(413, "BODY_TOO_LARGE");
    let unfinished = json!({"event": {"about": {"town": "Bern"}}});
    server.post(DRAFTS, &olga, unfinished).await.expect(201);
    let check = format!("{EVENTS}?check=true");
    let missing = server.post(&check, &olga, json!({"name": "A"})).await;
    missing.refused(400, "BODY_INVALID");
}

/// Whether two events differ in their dates only.
fn without_dates(event: &Value) -> Value {
    let mut event = event.clone();
    for field in ["event_id", "slug", "production_id", "opens_at", "about", "sale"] {
        event[field] = Value::Null;
    }
    event
}

#[tokio::test]
async fn a_copy_has_the_same_hall_and_prices_and_its_times_move_along() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let plan = serde_json::to_value(Example::Theatre.chart()).expect("plain data");
    let chart = server.post("/api/v1/charts", &olga, plan).await.expect(201);
    let mut in_hall = example();
    in_hall.as_object_mut().expect("an object").remove("sections");
    in_hall["chart"] = chart["chart_id"].clone();
    in_hall["ticket_types"] = json!([{"name": "Adults"}, {"name": "Companions", "companion": true}]);
    let categories = chart["categories"].as_array().expect("categories").iter();
    let prices = categories.enumerate().map(|(at, category)| {
        let key = text(category, "key").to_owned();
        (key, json!([5_000 - 100 * at, 0]))
    });
    in_hall["prices"] = Value::Object(prices.collect());
    in_hall["held_back"] = json!([{"block": "Stalls", "row": "A"}]);
    let about = json!({
        "starts_at": "2027-10-30T17:30:00Z", "doors_at": "2027-10-30T16:45:00Z", "time_zone": "Europe/Berlin",
        "doors": [{"name": "Door 2", "from": "2027-10-30T17:00:00Z"}],
    });
    for mut event in [in_hall, example()] {
        event["about"] = about.clone();
        let made = server.post(EVENTS, &olga, event).await.expect(201);
        let id = text(&made, "event_id");
        // Clocks go back in the night after the first evening.
        let copy = json!({"copy_of": id, "starts_at": "2027-10-31T18:30:00Z"});
        let copy = server.post(DRAFTS, &olga, copy).await.expect(201);
        let event = copy["event"].clone();
        assert_eq!(event["about"]["doors_at"], "2027-10-31T17:45:00.000Z");
        assert_eq!(event["about"]["doors"][0]["from"], "2027-10-31T18:00:00.000Z");
        let again = server.post(EVENTS, &olga, event).await.expect(201);
        let show = async |id| server.get(&format!("{EVENTS}/{id}"), "").await.expect(200);
        let (first, second) = (show(id).await, show(text(&again, "event_id")).await);
        assert_eq!(without_dates(&first), without_dates(&second));
        assert_ne!(first["slug"], second["slug"]);
        assert!(first["counts"]["blocked"].as_u64() > Some(0));
        let seats = async |id| {
            let seats = server.get(&format!("{EVENTS}/{id}/seats"), "").await;
            seats.expect(200)["sections"].clone()
        };
        assert_eq!(seats(id).await, seats(text(&again, "event_id")).await);

        let opens_at = json!("2027-09-01T08:00:00.000Z");
        let together = json!({"copy_of": id, "starts_at": "2027-10-31T18:30:00Z", "opens_at": opens_at});
        let together = server.post(DRAFTS, &olga, together).await.expect(201);
        assert_eq!(together["event"]["opens_at"], opens_at);
        let wrong = json!({"copy_of": id, "starts_at": "2027-10-31T18:30:00Z", "opens_at": "soon"});
        let refused = server.post(DRAFTS, &olga, wrong).await;
        refused.refused(422, "FIELD_INVALID");

        let otto = server.token("otto", "organizer").await;
        let foreign = json!({"copy_of": id, "starts_at": "2027-10-31T18:30:00Z"});
        let refused = server.post(DRAFTS, &otto, foreign).await;
        refused.refused(403, "FORBIDDEN");
    }
}
