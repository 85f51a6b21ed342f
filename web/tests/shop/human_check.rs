//! A waiting room whose operator has chosen a service that recognizes people.

use base::config::ChallengeMode;
use serde_json::json;
use test_server::TestServer;
use test_server::human_check::ScriptedHumanCheck;

use crate::signed_in;

#[tokio::test]
async fn the_page_shows_the_service_and_sends_its_answer() {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Always;
        config.human_check = Some(ScriptedHumanCheck::new());
    });
    let server = server.await;
    let event = server
        .event(|event| event["queue"] = json!({"admit_per_minute": 60}))
        .await;
    let mut ann = signed_in(&server, "ann").await;
    let room = ann.open(&format!("/e/{event}/queue")).await;
    let check = ann.press(&room, "Join the waiting room", &[]).await;
    check.has("confirm that you are human");
    assert!(check.html.contains("data-sitekey=\"0x4A\""));
    let policy = check.header("content-security-policy");
    for rule in [
        "script-src 'self' https://check.example https://frames.example;",
        "style-src 'self' https://check.example https://frames.example;",
        "frame-src https://check.example https://frames.example;",
    ] {
        assert!(policy.contains(rule), "{policy}");
    }
    let again = ann.press(&check, "Continue", &[("check-response", "robot")]);
    again.await.has("confirm that you are human");
    let joined = ann.press(&check, "Continue", &[("check-response", "person")]);
    joined.await.has_not("confirm that you are human");
    let has_place = |cookie: &String| cookie.ends_with(&format!("queue-{event}"));
    assert!(ann.cookies.keys().any(has_place), "{:?}", ann.cookies);
}
