//! A mailbox with several accounts in the phases of a tour.

use serde_json::json;
use test_server::Placement;

use super::Tour;
use super::ballot::send_results;

#[tokio::test]
async fn a_ballots_result_goes_to_the_account_that_has_entered() {
    let mut tour = Tour::new().await;
    let ballot = json!({"closes_at": tour.in_hours(1), "winners": 1});
    let phase = json!({"name": "Ballot", "opens_at": tour.in_hours(2), "ballot": ballot});
    let phase = tour.phase(phase).await;
    let tagged = tour.server.sign_in("ann+tour@example.org").await;
    let joined = tour.join(&phase, &tagged, "").await.expect(200);
    let plain = tour.server.sign_in("ann@example.org").await;
    let second = tour.join(&phase, &plain, "").await;
    second.refused(409, "MAILBOX_JOINED");
    tour.advance_hours(1).await;
    let pass = super::id(&joined, "queue_token");
    tour.wait_for("/api/v1/queue/status", &pass, |it| it["queue_position"] == 1)
        .await;
    let recipients = Vec::from_iter(send_results(&tour).await.into_keys());
    assert_eq!(recipients, ["ann+tour@example.org"]);
}

#[tokio::test]
async fn two_accounts_in_two_phases_share_the_limit_of_the_tour() {
    let mut tour = Tour::placed(Placement::OneShard, |_| ()).await;
    let presale = tour
        .phase(json!({"name": "Presale", "ends_at": tour.in_hours(1)}))
        .await;
    let first = tour.admitted(&presale, "ann+1", "").await;
    first.buy(0, &["A-1-1", "A-1-2", "A-1-3"]).await;
    tour.advance_hours(1).await;
    let general = tour.phase(json!({})).await;
    let second = tour.admitted(&general, "ann+2", "").await;
    let refused = second.reserve(1, &["B-1-1", "B-1-2"]).await;
    assert_eq!(refused.refused(403, "ALLOWANCE_EXCEEDED")["left"], 1);
    second.buy(1, &["B-1-1"]).await;
}
