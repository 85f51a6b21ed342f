//! Pauses and messages, as the people in the waiting room of a tour with several shards see them.

use ledger::limits::PASS_DURATION_MS;
use serde_json::{Value, json};

use super::Tour;
use crate::history_index::{Index, fill_audit_log};

const STATUS: &str = "/api/v1/queue/status";

async fn change_tour(tour: &Tour, action: &str) {
    let path = format!("/api/v1/events/{}/tour/sale", tour.nights[0]);
    let request = json!({"action": action});
    let answer = tour.server.patch(&path, &tour.olga, request).await;
    assert_eq!(answer.status, 204);
}

/// Resuming stopped a night that was opened early and reopened one that was paused on its own. A night opened during
/// the pause.
#[tokio::test]
async fn resuming_a_tour_returns_each_night_to_its_state_before_the_pause() {
    let mut tour = Tour::new().await;
    let sales = async |tour: &Tour| {
        let timeline = tour.timeline().await;
        [0, 1].map(|night| timeline["nights"][night]["sale"].clone())
    };
    tour.change_sale(0, "open").await;
    change_tour(&tour, "pause").await;
    change_tour(&tour, "resume").await;
    assert_eq!(sales(&tour).await, ["open", "scheduled"]);

    change_tour(&tour, "pause").await;
    tour.advance_hours(101).await;
    assert_eq!(sales(&tour).await, ["paused", "paused"]);
    change_tour(&tour, "resume").await;
    assert_eq!(sales(&tour).await, ["open", "open"]);

    tour.change_sale(1, "pause").await;
    for action in ["pause", "resume", "resume"] {
        change_tour(&tour, action).await;
    }
    assert_eq!(sales(&tour).await, ["open", "paused"]);
    tour.change_sale(0, "pause").await;
    change_tour(&tour, "resume").await;
    assert_eq!(sales(&tour).await, ["open", "open"]);
}

#[tokio::test]
async fn resuming_a_tour_ends_no_old_pause_of_a_night_while_the_read_model_fails() {
    let tour = Tour::new().await;
    for (night, action) in [(0, "open"), (1, "open"), (1, "pause")] {
        tour.change_sale(night, action).await;
    }
    fill_audit_log(&tour.server).await;
    change_tour(&tour, "pause").await;
    let path = format!("/api/v1/events/{}/tour/sale", tour.nights[0]);
    let resume = json!({"action": "resume"});
    let answer = tour.server.patch(&path, &tour.olga, resume).await;
    assert_eq!(answer.status, 503);

    let index = Index::install(&tour.server);
    index.catch_up(&tour.server, catalogue::backend::SYSTEM).await;
    change_tour(&tour, "resume").await;
    let timeline = tour.timeline().await;
    assert_eq!([0, 1].map(|it| &timeline["nights"][it]["sale"]), ["open", "paused"]);
}

#[tokio::test]
async fn a_night_that_is_added_during_the_pause_of_a_tour_waits_for_its_end() {
    let tour = Tour::new().await;
    tour.phase(json!({})).await;
    let sale = async |night: usize| tour.timeline().await["nights"][night]["sale"].clone();
    change_tour(&tour, "pause").await;
    tour.create_night(|_| ()).await.expect(201);
    assert_eq!(sale(2).await, "paused");
    change_tour(&tour, "resume").await;
    assert_ne!(sale(0).await, "paused");
    assert_eq!(sale(2).await, sale(0).await);
}

#[tokio::test]
async fn the_opening_of_a_night_can_be_delayed_while_its_tour_is_paused() {
    let mut tour = Tour::new().await;
    change_tour(&tour, "pause").await;
    let path = format!("/api/v1/events/{}", tour.nights[1]);
    let later = json!({"opens_at": tour.in_hours(150)});
    tour.server.patch(&path, &tour.olga, later).await.expect(200);
    tour.advance_hours(101).await;
    change_tour(&tour, "resume").await;
    let timeline = tour.timeline().await;
    assert_eq!([0, 1].map(|it| &timeline["nights"][it]["sale"]), ["open", "scheduled"]);
}

/// The phase went on admitting, although its only night was paused. The nights' sales end in 200 and 224 hours.
#[tokio::test]
async fn a_phase_is_paused_when_the_sale_of_its_last_unpaused_night_ends() {
    let mut tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    let queue = format!("/api/v1/events/{phase}/queue");
    tour.admitted(&phase, "ann", "").await;
    tour.change_sale(1, "pause").await;
    let is_selling = |it: &Value| it["state"] == "open" && it["available"] == 60;
    tour.wait_for(&queue, "", is_selling).await;
    // No earlier report remains due.
    tour.advance_hours(1).await;
    tour.wait_for(&queue, "", is_selling).await;
    tour.advance_hours(200).await;
    tour.wait_for(&queue, "", |it| it["state"] == "paused").await;
    tour.change_sale(1, "resume").await;
    tour.wait_for(&queue, "", is_selling).await;
}

/// A pause used up the turns of those who were admitted. Ann has reserved before the pause, so her home shard has her
/// turn too.
#[tokio::test]
async fn a_turn_outlasts_every_kind_of_pause_and_then_ends() {
    let mut tour = Tour::new().await;
    let phase = tour.phase(json!({})).await;
    let queue = format!("/api/v1/events/{phase}/queue");
    let ann = tour.admitted(&phase, "ann", "").await;
    ann.buy(0, &["A-1-1"]).await;
    let pass = ann.pass.clone();
    let stop = json!({"admit_per_minute": 0});
    tour.change_phase(1, stop).await.expect(200);
    let ben = tour.server.sign_in("ben@example.org").await;
    tour.join(&phase, &ben, "").await.expect(200);

    let reserve = async |tour: &Tour, seat: &str| {
        let ann = tour.server.sign_in("ann@example.org").await;
        let want = json!({"queue_token": pass, "seat_ids": [seat]});
        tour.server.try_reserve(&tour.nights[1], &ann, want).await
    };
    for kind in ["phase", "nights", "tour"] {
        let change = async |tour: &Tour, action: &str| {
            let request = json!({"action": action});
            match kind {
                "phase" => _ = tour.change_phase(1, request).await.expect(200),
                "nights" => {
                    tour.change_sale(0, action).await;
                    tour.change_sale(1, action).await;
                }
                _ => change_tour(tour, action).await,
            }
        };
        change(&tour, "pause").await;
        tour.advance_hours(1).await;
        let is_paused = |it: &Value| it["sale"]["is_paused"] == true && it["available"] == 119;
        let document = tour.wait_for(&queue, "", is_paused).await;
        assert_eq!(document["sale"]["has_tickets"], true, "{kind}");
        let status = tour.server.get(STATUS, &pass).await.expect(200);
        assert_eq!(status["status"], "admitted", "{kind}");
        assert_eq!(status["sale"], document["sale"], "{kind}");
        change(&tour, "resume").await;
        tour.wait_for(&queue, "", |it| it["state"] == "open").await;
    }
    reserve(&tour, "B-1-1").await.expect(201);

    // The other night sells, so this pause stops no clock.
    tour.change_sale(0, "pause").await;
    tour.server.backend.advance(PASS_DURATION_MS);
    reserve(&tour, "B-1-2").await.refused(403, "PASS_EXPIRED");
    tour.advance_hours(0).await;
    tour.change_sale(1, "pause").await;
    tour.advance_hours(1).await;
    tour.change_sale(1, "resume").await;
    let status = tour.server.get(STATUS, &pass).await.expect(200);
    assert_eq!(status["status"], "expired", "a pause renews no turn");
}

/// Turns ended while the only night with tickets was paused. Here the other night sells out during the pause.
#[tokio::test]
async fn a_turn_outlasts_the_pause_of_the_last_night_with_tickets() {
    let section = |name| json!({"name": name, "rows": 1, "seats_per_row": 1, "price": 5000});
    let mut tour = Tour::with(|night| night["sections"] = json!(["A", "B", "C"].map(section))).await;
    let phase = tour.phase(json!({})).await;
    let queue = format!("/api/v1/events/{phase}/queue");
    let ann = tour.admitted(&phase, "ann", "").await;
    let stop = json!({"admit_per_minute": 0});
    tour.change_phase(1, stop).await.expect(200);
    let ben = tour.server.sign_in("ben@example.org").await;
    tour.join(&phase, &ben, "").await.expect(200);
    tour.change_sale(1, "pause").await;
    ann.buy(0, &["B-1-1", "C-1-1"]).await;
    let is_selling = |it: &Value| it["state"] == "open" && it["available"] == 1;
    tour.wait_for(&queue, "", is_selling).await;
    ann.buy(0, &["A-1-1"]).await;
    let pass = ann.pass.clone();
    tour.wait_for(&queue, "", |it| it["state"] == "paused").await;

    tour.advance_hours(1).await;
    tour.change_sale(1, "resume").await;
    tour.wait_for(&queue, "", |it| it["state"] == "open").await;
    let ann = tour.server.sign_in("ann@example.org").await;
    let want = json!({"queue_token": pass, "seat_ids": ["A-1-1"]});
    tour.server.try_reserve(&tour.nights[1], &ann, want).await.expect(201);
}

#[tokio::test]
async fn a_message_is_posted_replaced_and_removed_for_one_phase_or_all() {
    let tour = Tour::new().await;
    let (server, ends_at) = (&tour.server, tour.in_hours(2));
    let first = json!({"opens_at": tour.in_hours(1), "ends_at": ends_at});
    let phases = [tour.phase(first).await, tour.phase(json!({"opens_at": ends_at})).await];
    let post = async |id: &str, token: &str, request: Value| {
        let path = format!("/api/v1/events/{id}/queue/message");
        server.patch(&path, token, request).await
    };
    let shown = async |texts: [Value; 2]| {
        for (phase, text) in phases.iter().zip(texts) {
            let path = format!("/api/v1/events/{phase}/queue");
            let has_text = |it: &Value| it["sale"]["message"]["text"] == text;
            tour.wait_for(&path, "", has_text).await;
        }
    };
    let longest = "ü".repeat(200);
    let to_all = json!({"text": longest, "whole_tour": true});
    assert_eq!(post(&tour.nights[1], &tour.olga, to_all).await.status, 204);
    let to_one = json!({"text": " <b>Two</b>\r\nlines "});
    assert_eq!(post(&phases[1], &tour.olga, to_one).await.status, 204);

    for text in [format!("{longest}ü"), "bell\u{7}".to_owned()] {
        let refused = post(&phases[0], &tour.olga, json!({"text": text})).await;
        assert_eq!(refused.error(), "FIELD_INVALID");
    }
    let stranger = server.token("otto", "organizer").await;
    let refused = post(&phases[0], &stranger, json!({"text": ""})).await;
    assert_eq!(refused.status, 403);
    shown([json!(longest), json!("<b>Two</b> lines")]).await;
    let catalogue = server.backend.copy().1;
    let records = catalogue.audit_log().about("<b>Two</b> lines");
    assert_eq!(&*records[0].entry.action, "queue.message");

    let removal = json!({"text": "", "whole_tour": true});
    assert_eq!(post(&phases[0], &tour.olga, removal).await.status, 204);
    shown([Value::Null, Value::Null]).await;
}
