//! Goal: an organizer sets up, tests, repairs and deletes a webhook on the pages.
//!
//! Method: the real sender delivers to a receiver in this process, so nothing is resolved or connected.

use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use after_sale::subscriptions::{WebhookAnswer, WebhookTransport, send_webhooks};
use after_sale::subscriptions::{WebhookError, WebhookRequest};
use futures::future::BoxFuture;
use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::{organizer, sign_in};
use crate::{shop, theatre};

const LIST: &str = "/organizer/house/webhooks";
const URL: &str = "https://receiver.test/hooks?a=1&b=2";

#[derive(Default)]
struct Receiver {
    status: AtomicU16,
    /// Ids of the messages that were answered with 200.
    accepted: Mutex<Vec<String>>,
}

impl Receiver {
    fn accepted(&self) -> Vec<String> {
        self.accepted.lock().expect("no panic").clone()
    }
}

impl WebhookTransport for Receiver {
    fn post<'a>(&'a self, request: &'a WebhookRequest) -> BoxFuture<'a, Result<WebhookAnswer, WebhookError>> {
        let status = self.status.load(Ordering::SeqCst);
        if status == 200 {
            let mut accepted = self.accepted.lock().expect("no panic");
            accepted.push(request.id.clone());
        }
        // No retry comes by itself during the test.
        let retry_after = Some("3600".to_owned());
        Box::pin(async move { Ok(WebhookAnswer { status, retry_after }) })
    }
}

/// Adds a webhook, and returns the path of its page.
async fn add(browser: &mut Browser, fields: &[(&str, &str)]) -> String {
    let form = browser.open(&format!("{LIST}/new")).await;
    let fields = [&[("url", URL)][..], fields].concat();
    let page = browser.press(&form, "Add webhook", &fields).await;
    page.has("The webhook was added");
    page.path.replace("?done=created", "")
}

/// Reloads a page until it has a text so many times.
async fn await_text(browser: &mut Browser, path: &str, text: &str, count: usize) -> Page {
    for _ in 0..300 {
        let page = browser.open(path).await;
        if page.text().matches(text).count() >= count {
            return page;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("no {text:?} in {}", browser.open(path).await.text());
}

/// The values of the ticked boxes.
fn selected_types(page: &Page) -> Vec<String> {
    let mut types = page.values("types");
    types.retain(|name| page.html.contains(&format!("value=\"{name}\" checked")));
    types
}

fn shown_key(page: &Page) -> String {
    let text = page.text();
    let mut words = text.split(' ');
    let key = words.find(|word| word.starts_with("whsec_") || word.starts_with("whpk_"));
    key.expect("a key").to_owned()
}

#[tokio::test]
async fn a_webhook_is_added_edited_and_deleted_and_refusals_keep_the_input() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server, "olga").await;
    let house = olga.open("/organizer/house").await;
    let list = olga.tab(&house, &["Webhooks"]).await;
    list.has("You have no webhooks yet.");
    let form = olga.click(&list, "Add a webhook").await;
    assert!(selected_types(&form).contains(&"order_paid".to_owned()));
    form.has("The payment is captured, and the tickets are issued.");

    let fields = [
        ("url", "receiver.test"),
        ("description", "CRM <b>"),
        ("event_id", event.as_str()),
        ("types", "seats_held"),
        ("scheme", "ed25519"),
    ];
    let refused = olga.press(&form, "Add webhook", &fields).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a public URL");
    assert_eq!(refused.values("url"), ["receiver.test"]);
    // A double click adds one webhook.
    olga.enter(&refused, &[("url", URL)]).await;
    let page = olga.enter(&refused, &[("url", URL)]).await;
    for text in [URL, "CRM <b>", "The Night Ferry", "seats_held", "Ed25519"] {
        page.has(text);
    }
    page.has_not("order_paid");
    assert!(!page.html.contains("<b>"));
    assert_eq!(olga.open(LIST).await.text().matches(URL).count(), 1);
    let key = olga.click(&page, "Show public key").await;
    assert!(shown_key(&key).starts_with("whpk_"));

    let form = olga.click(&page, "Edit").await;
    assert_eq!(selected_types(&form), ["seats_held"]);
    let unticked = Page {
        html: form.html.replace(" checked", ""),
        ..form
    };
    let refused = olga.press(&unticked, "Save", &[("event_id", "")]).await;
    refused.has("Select at least one of these types.");
    let page = olga.press(&refused, "Save", &[("types", "order_paid")]).await;
    for text in ["Saved.", "CRM <b>", "All events", "order_paid"] {
        page.has(text);
    }

    let page = olga.press(&page, "Disable", &[]).await;
    page.has("Disabled by your team");
    let page = olga.press(&page, "Enable", &[]).await;
    page.has("Active");

    let question = olga.click(&page, "Delete").await;
    olga.open(LIST).await.has(URL);
    let list = olga.press(&question, "Delete webhook", &[]).await;
    list.has("The webhook was deleted.");
    list.has_not(URL);
    let gone = olga.open(&page.path).await;
    assert_eq!(gone.status, 404);
    gone.has("This webhook does not exist.");
}

#[tokio::test]
async fn only_admins_of_the_house_see_and_rotate_the_secret() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let path = add(&mut olga, &[]).await;
    let page = olga.open(&path).await;
    assert!(!page.html.contains("whsec_"));
    let secret = olga.click(&page, "Show signing secret").await;
    assert_eq!(secret.header("cache-control"), "no-store");
    secret.has_not("previous key until");
    let rotated = olga.press(&secret, "Rotate secret", &[]).await;
    rotated.has("Messages are also signed with the previous key until");
    assert_ne!(shown_key(&rotated), shown_key(&secret));
    let repeated = olga.press(&secret, "Rotate secret", &[]).await;
    assert_eq!(shown_key(&repeated), shown_key(&rotated));

    let house = olga.open("/organizer/house").await;
    olga.press(&house, "Save", &[("name", "Old Theatre")]).await;
    let people = olga.open("/organizer/house/people").await;
    let invitation = [("email", "bob@example.org"), ("role", "sale")];
    olga.press(&people, "Invite", &invitation).await;
    let mut bob = Browser::new(shop(&server, None));
    let page = bob.open("/organizer").await;
    sign_in(&server, &mut bob, &page, "bob@example.org").await;
    bob.open("/organizer/house").await.has_not("Webhooks");
    assert_eq!(bob.open(LIST).await.status, 403);
    assert_eq!(bob.open(&format!("{LIST}/new")).await.status, 403);
    let mut otto = organizer(&server, "otto").await;
    otto.open(LIST).await.has_not(URL);
    for page in ["", "/edit", "/secret", "/delete"] {
        let path = format!("{path}{page}");
        assert_eq!(bob.open(&path).await.status, 403, "{path}");
        assert_eq!(otto.open(&path).await.status, 404, "{path}");
    }
}

#[tokio::test]
async fn a_failing_receiver_is_diagnosed_and_gets_its_messages_again() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let path = add(&mut olga, &[("types", "event_created")]).await;
    let receiver = Arc::new(Receiver::default());
    receiver.status.store(503, Ordering::SeqCst);
    theatre(&server).await;
    let context = server.context.clone();
    let sender = tokio::spawn(send_webhooks(context, receiver.clone()));

    let list = await_text(&mut olga, LIST, "Failing since", 1).await;
    for text in ["answered HTTP 503", "Next retry:", "Messages waiting: 1"] {
        list.has(text);
    }
    olga.language = "de";
    olga.open(&path).await.has("Wartende Nachrichten: 1");
    olga.language = "en";

    // A test that succeeds ends the pause.
    receiver.status.store(200, Ordering::SeqCst);
    let page = olga.open(&path).await;
    let tested = olga.press(&page, "Send a test message", &[]).await;
    let page = await_text(&mut olga, &tested.path, "event_created Delivered", 1).await;
    page.has("Webhook Delivered (HTTP 200)");
    page.has("webhook.test Delivered");
    page.has("attempt 2");
    let fact = receiver.accepted().pop().expect("a message");
    assert_eq!(page.values("message"), [fact.as_str(); 2]);

    olga.press(&page, "Resend", &[]).await;
    let page = await_text(&mut olga, &path, "event_created Delivered", 2).await;

    let future = [("since", "2999-01-01T00:00")];
    let refused = olga.press(&page, "Start replay", &future).await;
    refused.has("Enter a date and time in the past.");
    assert_eq!(refused.values("since"), [future[0].1]);
    let page = olga.enter(&refused, &[("since", "2020-01-01T00:00")]).await;
    page.has("Delivery continues from the time that you chose.");
    await_text(&mut olga, &path, "event_created Delivered", 3).await;
    assert_eq!(receiver.accepted()[1..], [fact.as_str(); 3]);

    receiver.status.store(422, Ordering::SeqCst);
    theatre(&server).await;
    let failing = await_text(&mut olga, &path, "All other messages wait", 1).await;
    let other = [("failing", fact.as_str())];
    let refused = olga.press(&failing, "Skip this message", &other).await;
    refused.has("Nothing was skipped");
    let skipped = olga.press(&failing, "Skip this message", &[]).await;
    skipped.has("The message was skipped.");
    skipped.has_not("Failing since");
    sender.abort();
}

#[tokio::test]
async fn the_page_names_the_admin_of_a_webhook_and_why_it_has_stopped() {
    let server = TestServer::start().await;
    let token = server.token("olga", "organizer").await;
    let name = json!({"revision": 0, "face": {"name": "Theatre"}});
    let named = server.patch("/api/v1/house", &token, name).await;
    named.expect(200);
    let invitation = json!({"email": "eve@example.org", "role": "everything"});
    let invited = server.post("/api/v1/house/members", &token, invitation);
    let member = invited.await.expect(201)["member_id"].clone();
    let asked = json!({"email": "eve@example.org"});
    let asked = server.post("/api/v1/signin/codes", "", asked).await;
    let id = asked.expect(202)["sign_in_id"].clone();
    let code = crate::signin::code(&server).await;
    let entered = json!({"sign_in_id": id, "code": code, "role": "organizer"});
    let session = server.post("/api/v1/signin/sessions", "", entered).await;
    let session = session.expect(201);
    let mut eve = Browser::new(shop(&server, None));
    let cookie = session["token"].as_str().expect("a token").to_owned();
    eve.cookies.insert("usher_organizer".to_owned(), cookie);
    let path = add(&mut eve, &[]).await;

    let mut olga = organizer(&server, "olga").await;
    olga.open(&path).await.has("eve@example.org");
    let member = format!("/api/v1/house/members/{}", member.as_str().expect("an id"));
    server.delete(&member, &token).await.expect(204);
    let stopped = olga.open(&path).await;
    stopped.has("the member who set it up is no longer an admin");
    stopped.has("A former team member");
    let enabled = olga.press(&stopped, "Enable", &[]).await;
    enabled.has_not("no longer an admin");
}
