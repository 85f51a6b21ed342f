//! Refused plans, warnings, and the places where a phase must not count as an event.

use serde_json::{Value, json};

use super::{Tour, id};
use crate::support::server::{SHARDS, example};
use crate::support::{LocalBackend, TestServer};

#[tokio::test]
async fn a_bad_phase_or_night_is_refused_with_its_cause_and_changes_nothing() {
    let tour = Tour::new().await;
    let first = json!({"name": "Fans", "ends_at": tour.in_hours(1), "share_percent": 60, "access": "shared_code", "code": "FANS"});
    tour.phase(first).await;
    let paul = tour.server.token("paul", "organizer").await;
    let foreign = tour
        .server
        .post("/api/v1/events", &paul, example())
        .await
        .expect(201);
    tour.server.backend.freeze();
    let mut before = tour.server.backend.copy();
    let ballot = json!({"closes_at": tour.in_hours(3), "winners": 5});
    for (fields, field, cause) in [
        (
            json!({"share_percent": 41}),
            "share_percent",
            json!({"code": "shares_above_capacity", "left_percent": 40}),
        ),
        (
            json!({"opens_at": tour.in_hours(300)}),
            "opens_at",
            json!({"code": "phase_after_event"}),
        ),
        (
            json!({"opens_at": "2020-01-01T00:00:00Z"}),
            "opens_at",
            json!({"code": "time_in_past"}),
        ),
        (
            json!({"opens_at": tour.in_hours(2), "ends_at": tour.in_hours(1)}),
            "ends_at",
            json!({"code": "sale_ends_before_opening"}),
        ),
        (
            json!({"ballot": ballot}),
            "closes_at",
            json!({"code": "registration_closes_after_opening"}),
        ),
        (
            json!({"access": "shared_code", "code": "fans"}),
            "code",
            json!({"code": "code_of_other_phase", "phase": "Fans"}),
        ),
        (
            json!({"access": "generated_codes"}),
            "codes",
            json!({"code": "missing", "name": "codes"}),
        ),
        (
            json!({"access": "member_numbers", "verify_at_turn": true}),
            "verify_at_turn",
            Value::Null,
        ),
    ] {
        let problem = tour
            .create_phase(fields)
            .await
            .refused(422, "FIELD_INVALID");
        assert_eq!(
            (&problem["field"], &problem["cause"]),
            (&json!(field), &cause)
        );
    }
    let moved = tour
        .change_phase(1, json!({"opens_at": tour.in_hours(1)}))
        .await;
    assert_eq!(moved.json()["cause"]["code"], "time_has_passed");
    for (field, value, cause) in [
        ("currency", json!("GBP"), "night_in_other_currency"),
        (
            "night_of",
            foreign["event_id"].clone(),
            "night_of_other_house",
        ),
        (
            "sections",
            json!([{"name": "Floor", "capacity": 9, "price": 1}]),
            "too_few_sections",
        ),
    ] {
        let problem = tour
            .create_night(|it| it[field] = value)
            .await
            .refused(422, "FIELD_INVALID");
        assert_eq!(problem["cause"]["code"], cause);
    }
    assert_eq!(
        tour.server.get(&tour.phases_path(), &paul).await.status,
        403
    );
    assert!(tour.server.backend.unchanged_since(&mut before));
}

#[tokio::test]
async fn the_timeline_warns_and_a_phase_is_no_event() {
    let tour = Tour::new().await;
    let request = json!({"name": "All", "opens_at": tour.in_hours(1), "ends_at": tour.in_hours(3), "admit_per_minute": 60});
    let path = tour.phases_path();
    let create = async || {
        tour.server
            .keyed(&path, &tour.olga, "one", request.clone())
            .await
            .expect(201)
    };
    let phase = id(&create().await, "phase_id");
    assert_eq!(create().await["phase_id"], phase);
    tour.phase(json!({"opens_at": tour.in_hours(2), "access": "listed_codes"}))
        .await;
    let phases = &tour.timeline().await["phases"];
    assert_eq!(
        phases[0]["warnings"],
        json!([{"code": "overlaps", "number": 2}])
    );
    let warnings = phases[1]["warnings"].as_array().expect("warnings").iter();
    let warnings: Vec<_> = warnings.map(|it| &it["code"]).collect();
    assert_eq!(
        warnings,
        ["overlaps", "no_seats", "no_list", "delays_general_sale"]
    );

    let listed = tour.server.get("/api/v1/events", "").await.expect(200);
    assert_eq!(listed["events"].as_array().map(Vec::len), Some(2));
    tour.server
        .get(&format!("/api/v1/events/{phase}"), "")
        .await
        .refused(404, "EVENT_UNKNOWN");
    let shown = tour
        .server
        .get(&format!("/api/v1/events/{phase}/tour"), "")
        .await
        .expect(200);
    assert_eq!(
        (
            &shown["nights"][1]["own_sale_at"],
            &shown["phases"][0]["available"][1]["seats"]
        ),
        (&Value::Null, &json!(60))
    );

    let ann = tour.server.token("ann", "buyer").await;
    tour.join(&phase, &ann, "").await.expect(200);
    tour.server
        .delete(&format!("{path}/1"), &tour.olga)
        .await
        .refused(409, "EVENT_IN_USE");
    tour.server
        .delete(&format!("{path}/2"), &tour.olga)
        .await
        .expect(204);
    assert_eq!(
        tour.timeline().await["nights"][1]["own_sale_at"],
        tour.server
            .get(&format!("/api/v1/events/{}", tour.nights[1]), "")
            .await
            .json()["opens_at"]
    );
    for _ in 2..=8 {
        tour.phase(json!({})).await;
    }
    tour.create_phase(json!({}))
        .await
        .refused(409, "TRANSITION_ILLEGAL");
}

#[tokio::test]
async fn tours_wait_for_the_end_of_an_upgrade() {
    let server = TestServer::with_backend(LocalBackend::at_version(SHARDS, 5), |_| ()).await;
    let (nights, olga) = (
        vec![server.event(|_| ()).await],
        server.token("olga", "organizer").await,
    );
    let tour = Tour {
        server,
        olga,
        nights,
    };
    assert_eq!(tour.create_phase(json!({})).await.error(), "NOT_READY");
    assert_eq!(tour.create_night(|_| ()).await.error(), "NOT_READY");
    tour.server.backend.upgrade(6);
    let phase = tour.phase(json!({})).await;
    tour.admitted(&phase, "ann", "")
        .await
        .buy(0, &["A-1-2"])
        .await;
}
