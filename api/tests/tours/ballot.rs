//! A ballot from the registration to the purchase, with its emails.

use std::collections::BTreeMap;

use back_office::phases::BallotMails;
use ledger::ShardId;
use mail::MailSource;
use serde_json::json;

use super::{Buyer, Tour, id};

const STATUS: &str = "/api/v1/queue/status";

/// Sends the due emails, and returns their texts by recipient.
pub async fn send_results(tour: &Tour) -> BTreeMap<String, String> {
    let mut sent = BTreeMap::new();
    for shard in (1..=3).map(ShardId) {
        let context = tour.server.context.clone();
        let source = BallotMails { context, shard };
        // The last one first, as after a delay of the others.
        while let Some(due) = source.due(10, &|_| true).ids.pop() {
            let mail = source.message(due).await.expect("a message");
            assert!(sent.insert(mail.to, mail.text).is_none());
            source.record(vec![(due, true)]).await.expect("recorded");
            assert!(!source.is_due(&due));
        }
    }
    sent
}

#[tokio::test]
async fn the_draw_picks_the_winners_and_further_ones_follow_in_its_order() {
    let mut tour = Tour::new().await;
    let ballot = json!({"closes_at": tour.in_hours(1), "winners": 2});
    let phase = tour
        .phase(json!({"name": "Ballot", "opens_at": tour.in_hours(2), "ballot": ballot}))
        .await;
    let mut passes = Vec::new();
    for name in ["ann", "ben", "cleo", "dan"] {
        let token = tour.server.sign_in(&format!("{name}@example.org")).await;
        passes.push((
            name,
            id(&tour.join(&phase, &token, "").await.expect(200), "queue_token"),
        ));
    }
    assert!(send_results(&tour).await.is_empty());

    tour.advance_hours(1).await;
    let eve = tour.server.sign_in("eve@example.org").await;
    tour.join(&phase, &eve, "").await.refused(409, "QUEUE_CLOSED");
    let mut drawn = BTreeMap::new();
    for (name, pass) in passes {
        let status = tour.wait_for(STATUS, &pass, |it| it["queue_position"].is_u64()).await;
        let position = status["queue_position"].as_u64().expect("a position");
        assert_eq!(status["status"], if position <= 2 { "waiting" } else { "not_selected" });
        let proof = tour.server.get("/api/v1/queue/proof", &pass).await.expect(200);
        assert_eq!(proof["position"], position - 1);
        drawn.insert(position, (name, pass));
    }
    assert_eq!(tour.timeline().await["phases"][0]["emails_due"], 4);
    let outbox = tour.server.get("/dev/mails", "").await.expect(200).to_string();
    assert!(outbox.contains("You were not selected in the ballot"));
    let sent = send_results(&tour).await;
    for (position, (name, _)) in &drawn {
        let text = &sent[&format!("{name}@example.org")];
        assert!(text.contains(&format!("position is {position}.")), "{text}");
        assert_eq!(text.contains("not selected"), *position > 2, "{text}");
    }
    tour.change_phase(1, json!({"winners": 1}))
        .await
        .refused(422, "FIELD_INVALID");

    tour.advance_hours(1).await;
    tour.admitted(&phase, drawn[&2].0, "").await.buy(1, &["A-1-1"]).await;
    let (third, pass) = drawn[&3].clone();
    let token = tour.server.sign_in(&format!("{third}@example.org")).await;
    let loser = Buyer {
        tour: &tour,
        token,
        pass,
    };
    loser.reserve(0, &["A-1-1"]).await.refused(403, "NOT_SELECTED");

    // A winner who comes hours after the admission can still buy.
    tour.advance_hours(5).await;
    tour.admitted(&phase, drawn[&1].0, "").await.buy(1, &["B-1-1"]).await;
    tour.change_phase(1, json!({"winners": 3})).await.expect(200);
    assert_eq!(
        Vec::from_iter(send_results(&tour).await.into_keys()),
        [format!("{third}@example.org")]
    );
    tour.admitted(&phase, third, "").await.buy(0, &["A-1-1"]).await;
    let figures = &tour.timeline().await["phases"][0];
    assert_eq!(
        [&figures["registered"], &figures["waiting"], &figures["admitted"]],
        [4, 0, 3]
    );
}
