//! Queue tokens and ballots after the ledgers were restored from a backup.

use ledger::Ledger;
use serde_json::{Value, json};
use test_server::server::Answer;

use super::ballot::send_results;
use super::{Tour, id};

const STATUS: &str = "/api/v1/queue/status";

#[tokio::test]
async fn a_single_code_lets_one_person_buy_although_a_restore_has_lost_its_first_use() {
    let tour = Tour::new().await;
    let server = &tour.server;
    let phase = tour.phase(json!({"access": "generated_codes", "codes": 3})).await;
    let file = server.get(&format!("{}/1/codes", tour.phases_path()), &tour.olga).await;
    let file = String::from_utf8_lossy(&file.bytes).into_owned();
    let codes: Vec<&str> = file.lines().skip(1).collect();
    let early = tour.admitted(&phase, "early", codes[0]).await;
    let (backup, ..) = server.backend.copy();
    let ada = tour.admitted(&phase, "ada", codes[1]).await;

    server.backend.restore_ledgers(&backup, 1);
    let bob = tour.admitted(&phase, "bob", codes[1]).await;
    for path in [STATUS, "/api/v1/queue/proof"] {
        server.get(path, &ada.pass).await.refused(403, "QUEUE_TOKEN_INVALID");
    }
    ada.reserve(0, &["A-1-1"]).await.refused(403, "QUEUE_TOKEN_INVALID");
    tour.join(&phase, &ada.token, codes[1])
        .await
        .refused(409, "PHASE_CODE_USED");
    bob.reserve(0, &["A-1-1"]).await.expect(201);

    // The same backup is restored once more, so Bob's position is lost too.
    server.backend.restore_ledgers(&backup, 2);
    let ada = tour.admitted(&phase, "ada", codes[2]).await;
    bob.reserve(0, &["A-1-2"]).await.refused(403, "QUEUE_TOKEN_INVALID");
    ada.reserve(0, &["A-1-2"]).await.expect(201);
    assert_eq!(server.get(STATUS, &early.pass).await.expect(200)["queue_position"], 1);
    early.reserve(0, &["A-1-3"]).await.expect(201);
}

/// A ballot that was drawn after a backup.
struct Ballot {
    tour: Tour,
    phase: String,
    /// The queue tokens of the people in the backup.
    passes: Vec<String>,
    backup: Vec<Ledger>,
}

impl Ballot {
    /// Five people register before the backup, and `later` after it.
    async fn drawn(later: &[&str]) -> Self {
        let tour = Tour::new().await;
        let ballot = json!({"closes_at": tour.in_hours(1), "winners": 2});
        let phase = tour
            .phase(json!({"opens_at": tour.in_hours(5), "ballot": ballot}))
            .await;
        let mut ballot = Self {
            tour,
            phase,
            passes: Vec::new(),
            backup: Vec::new(),
        };
        for name in ["ann", "ben", "cleo", "dan", "eve"] {
            let joined = ballot.register(name).await.expect(200);
            ballot.passes.push(id(&joined, "queue_token"));
        }
        ballot.backup = ballot.tour.server.backend.copy().0;
        for name in later {
            ballot.register(name).await.expect(200);
        }
        ballot.close().await;
        ballot
    }

    async fn register(&self, name: &str) -> Answer {
        let token = self.tour.server.sign_in(&format!("{name}@example.org")).await;
        self.tour.join(&self.phase, &token, "").await
    }

    /// Lets the roster close at the very end of the registration, however slow the test is.
    async fn close(&mut self) {
        let backend = self.tour.server.backend.clone();
        let event = catalogue::text::parse_event(&self.phase).expect("an id");
        let record = self.tour.server.context.event_or_phase(event).expect("the phase");
        let rules = &record.plan.rules;
        let closes_at = rules.ballot().expect("a ballot").closes_at;
        backend.tick_at(rules.waiting_room_shard, closes_at);
        self.tour.advance_hours(1).await;
    }

    async fn document(&self, is_done: impl Fn(&Value) -> bool) -> Value {
        let path = format!("/api/v1/events/{}/queue", self.phase);
        self.tour.wait_for(&path, "", is_done).await
    }

    /// Waits for the draw, and returns its public inputs and the positions.
    async fn result(&self) -> (Value, Vec<Value>) {
        let mut document = self.document(|it| it["draw"]["signature"].is_string()).await;
        let mut positions = Vec::new();
        for pass in &self.passes {
            let mut status = self.tour.server.get(STATUS, pass).await.expect(200);
            positions.push(status["queue_position"].take());
        }
        (document["draw"].take(), positions)
    }

    async fn restore(&self) {
        self.tour.server.backend.restore_ledgers(&self.backup, 1);
        let document = self.document(|it| it["lost_draw"] == "undecided").await;
        assert!(document["draw"].is_null());
    }

    async fn decide(&self, decision: Value) -> Answer {
        let path = format!("{}/1/lost-draw", self.tour.phases_path());
        self.tour.server.post(&path, &self.tour.olga, decision).await
    }
}

fn repeat(root: &Value, round: &Value) -> Value {
    json!({"decision": "repeat", "root": root, "round": round})
}

#[tokio::test]
async fn a_ballot_waits_after_a_restore_until_the_organizer_repeats_the_published_draw() {
    let ballot = Ballot::drawn(&[]).await;
    let (tour, (draw, positions)) = (&ballot.tour, ballot.result().await);
    let (root, round) = (&draw["root"], &draw["round"]);
    let inputs = format!("{}. Round of the random value: {round}.", id(&draw, "root"));
    assert!(send_results(tour).await["ann@example.org"].contains(&inputs));

    ballot.restore().await;
    assert!(send_results(tour).await.is_empty());
    assert_eq!(tour.timeline().await["phases"][0]["lost_draw"], "undecided");
    let live = format!("/api/v1/events/{}/live", tour.nights[1]);
    let live = tour.server.get(&live, &tour.olga).await.expect(200);
    assert_eq!(live["attention"][0]["kind"], "ballot_waits");

    let next_round = json!(round.as_u64().expect("a round") + 1);
    for (decision, status, code, field) in [
        (json!({"decision": "maybe"}), 422, "FIELD_INVALID", "decision"),
        (
            json!({"decision": "redraw", "round": round}),
            422,
            "FIELD_INVALID",
            "decision",
        ),
        (repeat(&json!("abc"), round), 422, "FIELD_INVALID", "root"),
        (repeat(root, &Value::Null), 422, "FIELD_INVALID", "round"),
        (repeat(&json!("0".repeat(64)), round), 409, "DRAW_DIFFERS", "root"),
        (repeat(root, &next_round), 409, "DRAW_DIFFERS", "round"),
    ] {
        assert_eq!(ballot.decide(decision).await.refused(status, code)["field"], field);
    }
    for _ in 0..2 {
        assert_eq!(ballot.decide(repeat(root, round)).await.status, 204);
    }
    ballot
        .decide(json!({"decision": "redraw"}))
        .await
        .refused(409, "DRAW_NOT_LOST");
    // The record is written before the shard decides.
    assert_eq!(ballot.tour.server.backend.copy().1.audit_log().about("redraw").len(), 1);
    assert_eq!(ballot.result().await, (draw, positions));
    assert!(send_results(tour).await["ann@example.org"].contains("has repeated the published draw"));
}

#[tokio::test]
async fn a_ballot_that_has_lost_a_registration_opens_again_and_gets_a_future_round() {
    let mut ballot = Ballot::drawn(&["fay"]).await;
    let (first, _) = ballot.result().await;
    let reopen = json!({"closes_at": ballot.tour.in_hours(1)});
    ballot
        .tour
        .change_phase(1, reopen.clone())
        .await
        .refused(422, "FIELD_INVALID");

    ballot.restore().await;
    let published = repeat(&first["root"], &first["round"]);
    ballot.decide(published.clone()).await.refused(409, "DRAW_DIFFERS");
    ballot.register("fay").await.refused(409, "QUEUE_CLOSED");
    ballot.tour.change_phase(1, reopen).await.expect(200);
    ballot.register("fay").await.expect(200);
    // The roster is the published one again, but it was formed when the value was known.
    ballot.decide(published).await.refused(409, "DRAW_DIFFERS");
    assert_eq!(ballot.decide(json!({"decision": "redraw"})).await.status, 204);

    ballot.close().await;
    let (second, _) = ballot.result().await;
    assert_eq!(second["root"], first["root"]);
    assert!(second["round"].as_u64() > first["round"].as_u64());
    ballot.document(|it| it["lost_draw"] == "redrawn").await;
    assert!(send_results(&ballot.tour).await["fay@example.org"].contains("has ordered a new draw"));
}
