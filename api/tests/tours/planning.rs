//! Refused plans, warnings, and the places where a phase must not count as an event.

use serde_json::{Value, json};
use test_server::server::example;

use super::{Tour, id};

#[tokio::test]
async fn a_bad_phase_or_night_is_refused_with_its_cause_and_changes_nothing() {
    let tour = Tour::new().await;
    let first = json!({"name": "Fans", "ends_at": tour.in_hours(1), "share_percent": 60, "access": "shared_code", "code": "FANS"});
    tour.phase(first).await;
    let paul = tour.server.token("paul", "organizer").await;
    let foreign = tour.server.post("/api/v1/events", &paul, example()).await.expect(201);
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
        let problem = tour.create_phase(fields).await.refused(422, "FIELD_INVALID");
        assert_eq!((&problem["field"], &problem["cause"]), (&json!(field), &cause));
    }
    let moved = tour.change_phase(1, json!({"opens_at": tour.in_hours(1)})).await;
    assert_eq!(moved.json()["cause"]["code"], "time_has_passed");
    for (field, value, cause) in [
        ("currency", json!("GBP"), "night_in_other_currency"),
        ("night_of", foreign["event_id"].clone(), "night_of_other_house"),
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
    assert_eq!(tour.server.get(&tour.phases_path(), &paul).await.status, 403);
    assert!(tour.server.backend.unchanged_since(&mut before));
}

#[tokio::test]
async fn the_timeline_warns_and_a_phase_is_no_event() {
    let tour = Tour::new().await;
    let request =
        json!({"name": "All", "opens_at": tour.in_hours(1), "ends_at": tour.in_hours(3), "admit_per_minute": 60});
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
    assert_eq!(phases[0]["warnings"], json!([{"code": "overlaps", "number": 2}]));
    let warnings = phases[1]["warnings"].as_array().expect("warnings").iter();
    let warnings: Vec<_> = warnings.map(|it| &it["code"]).collect();
    assert_eq!(warnings, ["overlaps", "no_seats", "no_list", "delays_general_sale"]);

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
    tour.server.delete(&format!("{path}/2"), &tour.olga).await.expect(204);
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
    tour.create_phase(json!({})).await.refused(409, "TRANSITION_ILLEGAL");
}

#[tokio::test]
async fn a_share_counts_also_after_a_phase_without_one() {
    let tour = Tour::new().await;
    tour.phase(json!({"ends_at": tour.in_hours(1)})).await;
    tour.phase(json!({"opens_at": tour.in_hours(1), "share_percent": 30}))
        .await;
    let phases = &tour.timeline().await["phases"];
    assert_eq!([0, 1].map(|it| &phases[it]["ceiling_percent"]), [100, 30]);
}

#[tokio::test]
async fn a_turn_ends_with_its_phase() {
    let tour = Tour::new().await;
    let ends_at = catalogue::text::time(ledger::Timestamp((tour.server.now_s() + 300) * 1_000));
    let phase = tour.phase(json!({"ends_at": ends_at})).await;
    let ann = tour.admitted(&phase, "ann", "").await;
    let status = tour.server.get("/api/v1/queue/status", &ann.pass).await;
    assert_eq!(status.expect(200)["admitted_until"], ends_at);
}

#[tokio::test]
async fn closing_a_presale_early_does_not_start_the_general_sale() {
    for has_end in [true, false] {
        let tour = Tour::with(|night| night["opens_at"] = json!("2020-01-01T00:00:00Z")).await;
        let end = json!(has_end.then(|| tour.in_hours(48)));
        tour.phase(json!({"access": "shared_code", "code": "FANS", "ends_at": end}))
            .await;
        let stranger = tour.server.sign_in("stranger@example.org").await;
        let reserve = || {
            tour.server
                .try_reserve(&tour.nights[1], &stranger, json!({"seat_ids": ["A-1-1"]}))
        };
        for _ in 0..2 {
            tour.change_phase(1, json!({"action": "close"})).await.expect(200);
            assert_eq!(tour.timeline().await["nights"][1]["own_sale_at"], end);
            assert_eq!(reserve().await.json()["error"], "PASS_REQUIRED");
        }
        tour.change_phase(1, json!({"action": "start_sale"})).await.expect(200);
        assert!(reserve().await.status.is_success());
    }
}

#[tokio::test]
async fn a_night_that_was_paused_in_a_presale_keeps_its_own_start_of_sale() {
    let tour = Tour::new().await;
    tour.phase(json!({})).await;
    tour.change_sale(0, "pause").await;
    tour.change_phase(1, json!({"action": "close"})).await.expect(200);
    tour.change_sale(0, "resume").await;
    assert_eq!(tour.timeline().await["nights"][0]["sale"], "scheduled");
}

#[tokio::test]
async fn a_member_of_one_night_cannot_change_the_limit_of_all() {
    let tour = Tour::new().await;
    let server = &tour.server;
    crate::houses::name(server, &tour.olga, "Tours").await;
    let invitation = json!({"email": "max@example.org", "role": "sale", "events": tour.nights[..1]});
    server
        .post("/api/v1/house/members", &tour.olga, invitation)
        .await
        .expect(201);
    let max = crate::houses::organizer(server, "max@example.org").await;
    let night = format!("/api/v1/events/{}", tour.nights[0]);
    let change = async |limit| {
        server
            .patch(&night, &max, json!({"max_per_buyer": limit, "max_per_order": 3}))
            .await
    };
    change(500).await.refused(403, "ROLE_MISSING");
    change(4).await.expect(200);
}

#[tokio::test]
async fn an_operator_pauses_a_phase_and_sets_its_rate() {
    let tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    let change = json!({"action": "pause", "admit_per_minute": 7});
    let request = serde_json::from_value(change.clone()).expect("a request");
    let entry = |action: &str, about| catalogue::AuditEntry {
        id: 1,
        actor: catalogue::Actor::Unproven,
        request: String::new(),
        action: action.to_owned(),
        about,
    };
    let changed = back_office::phases::operator::change_sale(&tour.server.context, &phase, &request, entry);
    assert_eq!(changed.await.expect("a phase").sale, "paused");
    assert_eq!(tour.timeline().await["phases"][0]["admit_per_minute"], 7);
    let by_organizer = format!("/api/v1/events/{phase}/sale");
    tour.server
        .patch(&by_organizer, &tour.olga, change)
        .await
        .refused(404, "EVENT_UNKNOWN");
}
