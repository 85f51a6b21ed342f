//! The buyer's name at checkout.

use crate::browser::Browser;
use crate::signin::code;
use crate::support::TestServer;
use crate::{shop, theatre};

#[tokio::test]
async fn the_checkout_asks_for_a_name_once() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    let page = ann
        .press(&page, "Send me a code", &[("email", "ann@example.org")])
        .await;
    ann.press(&page, "Sign in", &[("code", &code(&server).await)])
        .await;
    let seats = ann
        .open(&format!("/e/{}/seats", theatre(&server).await))
        .await;
    let first = ann.find(&seats, &[]).await;
    first.has("Your name");
    let seats = ann
        .open(&format!("/e/{}/seats", theatre(&server).await))
        .await;
    let second = ann.find(&seats, &[]).await;

    let refused = ann
        .press(&second, "Pay €136", &[("buyer_name", "Ann\nLee")])
        .await;
    refused.has("on one line");
    let paid = ann
        .press(&refused, "Pay €136", &[("buyer_name", "Ann Lee")])
        .await;
    paid.has("Your tickets are confirmed");
    assert_eq!(ann.open("/account").await.values("name")[0], "Ann Lee");
    let first = ann.open(&first.path).await;
    first.has_not("Your name");
    first.has("Ann Lee");
}
