//! Invalid requests to waiting rooms.

use catalogue::text;
use ledger::queue::beacon::test_value;

use super::*;

#[rustfmt::skip] // one case a line
pub fn cases(world: &World) -> Vec<Case> {
    let join = |query: &str, who: &str| {
        let path = format!("/api/v1/queue/join{query}");
        request("POST", &path, who)
            .body(Body::empty())
            .expect("a request")
    };
    let draw = |event: &str| format!("/api/v1/events/{event}/queue/draw");
    let submit = |event: &str, body: Value| with_json("POST", &draw(event), "", &body);
    let value = text::hex(&test_value(1));
    let get = |path: &str, token: &str| {
        request("GET", path, token)
            .body(Body::empty())
            .expect("a request")
    };
    let ann = &world.ann;
    let here = format!("?event_id={}", world.queued);
    let mut forged = world.queue_token.clone();
    forged.replace_range(50..51, if &forged[50..51] == "A" { "B" } else { "A" });
    let (status, proof) = ("/api/v1/queue/status", "/api/v1/queue/proof");
    vec![
        Case("join without token", join(&here, ""), 401, "UNAUTHENTICATED", ""),
        Case("join as organizer", join(&here, &world.olga), 403, "FORBIDDEN", ""),
        Case("join as gate", join(&here, &world.gus), 403, "FORBIDDEN", ""),
        Case("join without event", join("", ann), 400, "QUERY_INVALID", "event_id"),
        Case("join unknown", join(&format!("?event_id={NIL}"), ann), 404, "EVENT_UNKNOWN", ""),
        Case("join with malformed id", join("?event_id=x", ann), 404, "EVENT_UNKNOWN", "event_id"),
        Case("join twice in one query", join(&format!("{here}&event_id=x"), ann), 400, "QUERY_INVALID", "event_id"),
        Case("join with unknown parameter", join(&format!("{here}&vip=1"), ann), 400, "QUERY_INVALID", "vip"),
        Case("join an event without waiting room", join(&format!("?event_id={}", world.event), ann), 409, "QUEUE_NONE", ""),
        Case("status without token", get(status, ""), 401, "UNAUTHENTICATED", ""),
        Case("status with an identity", get(status, ann), 401, "UNAUTHENTICATED", ""),
        Case("status forged", get(status, &forged), 401, "UNAUTHENTICATED", ""),
        Case("status truncated", get(status, &world.queue_token[..40]), 401, "UNAUTHENTICATED", ""),
        Case("proof without token", get(proof, ""), 401, "UNAUTHENTICATED", ""),
        Case("proof forged", get(proof, &forged), 401, "UNAUTHENTICATED", ""),
        Case("identity from a queue token", get("/api/v1/orders/x", &world.queue_token), 401, "UNAUTHENTICATED", ""),
        Case("document of unknown event", get(&format!("/api/v1/events/{NIL}/queue"), ""), 404, "EVENT_UNKNOWN", ""),
        Case("document without waiting room", get(&format!("/api/v1/events/{}/queue", world.event), ""), 409, "QUEUE_NONE", ""),
        Case("draw file without waiting room", get(&draw(&world.event), ""), 409, "QUEUE_NONE", ""),
        Case("draw value for an unknown event", submit(NIL, json!({"round": 1, "signature": value})), 404, "EVENT_UNKNOWN", ""),
        Case("draw value without waiting room", submit(&world.event, json!({"round": 1, "signature": value})), 409, "QUEUE_NONE", ""),
        Case("draw value without round", submit(&world.queued, json!({"signature": value})), 400, "BODY_INVALID", "round"),
        Case("draw value short", submit(&world.queued, json!({"round": 1, "signature": "b75c"})), 422, "FIELD_INVALID", "signature"),
        Case("draw value forged", submit(&world.queued, json!({"round": 2, "signature": value})), 422, "BEACON_VALUE_WRONG", "signature"),
        Case("draw value of another round", submit(&world.queued, json!({"round": 1, "signature": value})), 422, "BEACON_VALUE_WRONG", ""),
        Case("event unknown", get(&format!("/api/v1/events/{NIL}"), ""), 404, "EVENT_UNKNOWN", ""),
        Case("event with malformed id", get("/api/v1/events/gala", ""), 404, "EVENT_UNKNOWN", ""),
        Case("seats of unknown event", get(&format!("/api/v1/events/{NIL}/seats"), ""), 404, "EVENT_UNKNOWN", ""),
        Case("seats of unknown section", get(&format!("/api/v1/events/{}/seats?section=Z", world.event), ""), 422, "SECTION_UNKNOWN", "section"),
        Case("map of several sections", get(&format!("/api/v1/events/{}/seats?sections=%5B%22A%22%5D", world.event), ""), 400, "QUERY_INVALID", "sections"),
        Case("map with a snapshot", get(&format!("/api/v1/events/{}/seats?snapshot=true", world.event), ""), 400, "QUERY_INVALID", "snapshot"),
        Case("seats consistency", get(&format!("/api/v1/events/{}/seats?consistency=", world.event), ""), 400, "QUERY_INVALID", "consistency"),
        Case("seats query unknown", get(&format!("/api/v1/events/{}/seats?row=1", world.event), ""), 400, "QUERY_INVALID", "row"),
    ]
}
