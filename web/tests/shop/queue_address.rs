//! Joining a waiting room with an email address, in a browser without scripts.

use base::config::ChallengeMode;
use ledger::limits::{CALL_GRACE_MS, LATE_VERIFICATION_MS};
use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::shop;
use crate::signin::code;

const JOIN: &str = "Join the waiting room";

/// Loads the waiting room again until it `fits`.
async fn wait(server: &TestServer, browser: &mut Browser, event: &str, fits: &str) -> Page {
    for _ in 0..200 {
        let page = browser.open(&format!("/e/{event}/queue")).await;
        if page.text().contains(fits) {
            return page;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("the page never says {fits:?}");
}

#[tokio::test]
async fn a_visitor_joins_with_an_address_and_enters_a_code_when_the_turn_is_near() {
    let server = TestServer::with_config(|config| {
        config.challenge = ChallengeMode::Off;
        config.shop.public_url = Some("http://shop.example".to_owned());
    })
    .await;
    let queue = json!({"admit_per_minute": 0, "verify_at_turn": true});
    let event = server.event(|event| event["queue"] = queue).await;
    let [mut ann, mut bob] = [(); 2].map(|()| Browser::new(shop(&server, None)));
    let start = ann.open(&format!("/e/{event}")).await;
    let form = ann.press(&start, JOIN, &[]).await;
    let refused = ann.press(&form, JOIN, &[("email", "ann")]).await;
    refused.has("This email address is incomplete.");
    let typo = ann.enter(&refused, &[("email", "ann@exmaple.org")]).await;
    typo.has("You joined as ann@exmaple.org");
    let without_cookies = bob.open(&typo.path).await;
    without_cookies.has("Your browser does not accept cookies.");
    let again = ann.click(&typo, "Change").await;
    ann.press(&again, JOIN, &[("email", "ann@example.org")]).await;
    // The same address keeps its position.
    let waiting = ann.press(&again, JOIN, &[("email", "ann@example.org")]).await;
    bob.press(&form, JOIN, &[("email", "bob@example.org")]).await;
    assert_eq!(server.backend.copy().2.mails_waiting(), 0);
    let early = ann.press(&waiting, "Verify my address now", &[]).await;
    early.has("Your code is sent after those of people whose turn is near.");
    early.has("You are number 2");

    let (olga, sale) = (
        server.token("olga", "organizer").await,
        format!("/api/v1/events/{event}/sale"),
    );
    server
        .patch(&sale, &olga, json!({"admit_per_minute": 600}))
        .await
        .expect(200);
    let due = wait(&server, &mut ann, &event, "Verify your email address").await;
    let sent = ann.press(&due, "Send me a code", &[]).await;
    // Another tab requests a code for its own page.
    let other = ann.open("/signin?return_to=/my").await;
    ann.press(&other, "Send me a code", &[]).await;
    let verified = ann.press(&sent, "Continue", &[("code", &code(&server).await)]).await;
    assert!(verified.path.contains(&event), "{}", verified.path);
    verified.has_not("You joined as");
    server.backend.advance(CALL_GRACE_MS);
    let seats = wait(&server, &mut ann, &event, "Find best seats").await;

    // A pause keeps Ann's turn and Bob's position. The message is text.
    let path = format!("/api/v1/events/{event}/queue/message");
    let posted = server.patch(&path, &olga, json!({"text": "<b>Soon</b>"}));
    assert_eq!(posted.await.status, 204);
    let pause = json!({"action": "pause"});
    server.patch(&sale, &olga, pause).await.expect(200);
    let refused = ann.press(&seats, "Find best seats", &[]).await;
    assert!(refused.html.contains("data-view=\"kept\""));
    server.backend.advance(LATE_VERIFICATION_MS);
    let kept = ann.open(&format!("/e/{event}/seats")).await;
    assert!(kept.html.contains("data-view=\"kept\"") && kept.html.contains("<title>Paused · "));
    kept.has("<b>Soon</b>");
    let waiting = bob.open(&format!("/e/{event}/queue")).await;
    waiting.has_not("Your place has expired.");
    let olga = server.token("olga", "organizer").await;
    let resume = json!({"action": "resume"});
    server.patch(&sale, &olga, resume).await.expect(200);

    server.backend.advance(LATE_VERIFICATION_MS);
    let lapsed = wait(&server, &mut bob, &event, "Your place has expired.").await;
    bob.press(&lapsed, JOIN, &[]).await.has("You joined as bob@example.org");

    // The link in the email verifies the position in a browser without its cookie.
    let due = wait(&server, &mut bob, &event, "Verify your email address").await;
    let sent = bob.press(&due, "Send me a code", &[]).await;
    // The cookie ends with the code.
    bob.cookies.retain(|name, _| !name.ends_with("signin"));
    let expired = bob.press(&sent, "Continue", &[("code", "123456")]).await;
    expired.has("Verify your email address");
    let mails = server.get("/dev/mails", "").await.expect(200);
    let text = mails["mails"][0]["text"].as_str().expect("a mail");
    let (_, query) = text.split_once("/signin/link?").expect("a link");
    let query = query.split_whitespace().next().expect("its query");
    let mut phone = Browser::new(shop(&server, None));
    let link = phone.open(&format!("/signin/link?{query}")).await;
    phone.press(&link, "Yes, sign in", &[]).await;
    wait(&server, &mut phone, &event, "Find best seats").await;
}

#[tokio::test]
async fn a_visitor_who_has_to_sign_in_first_is_told_so_and_keeps_the_typed_address() {
    let server = TestServer::start().await;
    let queue = json!({"admit_per_minute": 0, "verify_at_turn": true});
    let event = server.event(|event| event["queue"] = queue).await;
    let mut ann = Browser::new(shop(&server, None));
    let form = ann.open(&format!("/e/{event}/queue")).await;
    let olga = server.token("olga", "organizer").await;
    let (sale, choice) = (format!("/api/v1/events/{event}/sale"), json!({"verify_at_turn": false}));
    server.patch(&sale, &olga, choice).await.expect(200);
    let sign_in = ann.press(&form, JOIN, &[("email", "ann@example.org")]);
    let sign_in = sign_in.await;
    sign_in.has("please confirm your email address first");
    let sent = ann.press(&sign_in, "Send me a code", &[]).await;
    sent.has("ann@example.org");
    let code = code(&server).await;
    let joined = ann.enter(&sent, &[("code", &code)]).await;
    joined.has("You are number 1");
}
