//! The checkout: the buyer's name, and an event that changes before the payment.

use serde_json::json;
use test_server::TestServer;

use crate::browser::Browser;
use crate::signin::code;
use crate::{shop, signed_in, theatre};

#[tokio::test]
async fn the_checkout_asks_for_a_name_once() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    let page = ann
        .press(&page, "Send me a code", &[("email", "ann@example.org")])
        .await;
    ann.press(&page, "Sign in", &[("code", &code(&server).await)]).await;
    let seats = ann.open(&format!("/e/{}/seats", theatre(&server).await)).await;
    let first = ann.find(&seats, &[]).await;
    first.has("Your name");
    let seats = ann.open(&format!("/e/{}/seats", theatre(&server).await)).await;
    let second = ann.find(&seats, &[]).await;

    let refused = ann.press(&second, "Pay €136", &[("buyer_name", "Ann\nLee")]).await;
    refused.has("on one line");
    let paid = ann.press(&refused, "Pay €136", &[("buyer_name", "Ann Lee")]).await;
    paid.has("Your tickets are confirmed");
    assert_eq!(ann.open("/account").await.values("name")[0], "Ann Lee");
    let first = ann.open(&first.path).await;
    first.has_not("Your name");
    first.has("Ann Lee");
}

#[tokio::test]
async fn a_buyer_sees_a_change_of_the_event_before_paying() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let olga = server.token("olga", "organizer").await;
    let (path, moved) = (format!("/api/v1/events/{event}"), json!({"venue": "Old Mill"}));
    server.patch(&path, &olga, moved).await.expect(200);

    for pay_by in ["transfer", "online"] {
        let again = ann.press(&checkout, "Pay €136", &[("pay_by", pay_by)]).await;
        again.has("The event details have changed.");
        again.has("Old Mill (instead of ");
    }
    let again = ann.open(&checkout.path).await;
    let paid = ann.press(&again, "Pay €136", &[]).await;
    paid.has("Your tickets are confirmed");
    // The form of an earlier release has no such field.
    let seats = ann.open(&seats.path).await;
    let checkout = ann.find(&seats, &[]).await;
    let paid = ann.press(&checkout, "Pay €136", &[("notice", "")]).await;
    paid.has("Your tickets are confirmed");
}
