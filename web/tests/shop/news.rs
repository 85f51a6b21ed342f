//! Consent to a house's news: the checkbox, the account page, the export and the unsubscribe link.

use std::time::Duration;

use axum::body::Body;
use http::Request;
use sale::checkout::news_consent::settle_all;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::{shop, theatre};

const WORDING: &str = "Send me news and offers from";

async fn checkout(server: &TestServer, browser: &mut Browser) -> Page {
    let seats = format!("/e/{}/seats", theatre(server).await);
    let seats = browser.open(&seats).await;
    browser.find(&seats, &[]).await
}

/// The value of the checkbox, which must not be ticked.
pub fn unticked_box(page: &Page) -> String {
    let (_, rest) = page.html.split_once("name=\"news\" value=\"").expect("the checkbox");
    let (tag, _) = rest.split_once('>').expect("its end");
    assert!(!tag.contains("checked"), "{tag}");
    tag.split('"').next().expect("its value").to_owned()
}

/// The account page, once it shows the consent that is stored in the background.
pub async fn account_with_consent(browser: &mut Browser) -> Page {
    for _ in 0..500 {
        let account = browser.open("/account").await;
        if account.html.contains(WORDING) {
            return account;
        }
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    panic!("the consent was not stored");
}

async fn buy_and_agree(server: &TestServer, browser: &mut Browser) -> Page {
    let page = checkout(server, browser).await;
    let ticked = unticked_box(&page);
    let paid = browser.press(&page, "Pay €136", &[("news", &ticked)]).await;
    paid.has("Your tickets are confirmed");
    settle_all(&server.context).await;
    account_with_consent(browser).await
}

#[tokio::test]
async fn a_tick_is_carried_and_becomes_a_consent_only_with_the_purchase() {
    let server = TestServer::start().await;
    let seats = format!("/e/{}/seats", theatre(&server).await);
    for (email, agrees) in [("ann@example.org", true), ("ben@example.org", false)] {
        let mut buyer = Browser::new(shop(&server, None));
        let token = server.sign_in(email).await;
        buyer.cookies.insert("usher_session".to_owned(), token);
        let page = buyer.open(&seats).await;
        let page = buyer.find(&page, &[]).await;
        let ticked = unticked_box(&page);
        let declined = [("news", &*ticked), ("method", "pm_decline")];
        let page = buyer.press(&page, "Pay €136", &declined).await;
        let page = buyer.press(&page, "Cancel reservation", &[]).await;
        settle_all(&server.context).await;
        assert_eq!(server.backend.copy().2.pending_consents().count(), 0);
        buyer.open("/account").await.has_not(WORDING);

        let page = buyer.find(&page, &[]).await;
        let page = buyer.press(&page, "Pay €136", &declined[1..]).await;
        assert_eq!(server.backend.copy().2.pending_consents().count(), 1);
        let untick = [("news", "")];
        let changes: &[_] = if agrees { &[] } else { &untick };
        let paid = buyer.press(&page, "Pay €136", changes).await;
        paid.has("Your tickets are confirmed");
        settle_all(&server.context).await;
        let account = buyer.open("/account").await;
        assert_eq!(account.html.contains(WORDING), agrees);
    }
}

#[tokio::test]
async fn a_buyer_agrees_at_the_checkout_and_unsubscribes_in_three_ways() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let token = server.sign_in("ann@example.org").await;
    ann.cookies.insert("usher_session".to_owned(), token);

    // Neither an unticked box nor a refused consent affects the purchase.
    for changes in [&[][..], &[("news", "wrong")]] {
        let page = checkout(&server, &mut ann).await;
        page.has(WORDING);
        let paid = ann.press(&page, "Pay €136", changes).await;
        paid.has("Your tickets are confirmed");
        ann.open("/account").await.has_not("Newsletters");
    }
    let account = buy_and_agree(&server, &mut ann).await;
    let page = checkout(&server, &mut ann).await;
    page.has_not(WORDING);
    ann.press(&page, "Pay €136", &[]).await;

    let mut olga = crate::organizer::organizer(&server, "olga").await;
    let list = olga.open("/organizer/subscribers").await;
    list.has("into a new list or with a new tag");
    list.has("Subscribers: 1");
    let file = olga.click(&list, "CSV").await.html;
    let (_, token) = file.rsplit_once("/unsubscribe/").expect("a link");
    let link = format!("/unsubscribe/{}", token.trim_end().trim_end_matches('"'));

    let left = ann.press(&account, "Unsubscribe", &[]).await;
    left.has("You are unsubscribed");
    left.has_not(WORDING);

    // The link needs no sign-in, and opening it changes nothing.
    buy_and_agree(&server, &mut ann).await;
    let mut reader = Browser::new(shop(&server, None));
    let page = reader.open(&format!("{link}?utm_source=newsletter")).await;
    page.has_not("ann@example.org");
    ann.open("/account").await.has(WORDING);
    reader
        .press(&page, "Unsubscribe", &[])
        .await
        .has("You are unsubscribed");
    ann.open("/account").await.has_not(WORDING);
    assert_eq!(reader.open("/unsubscribe/unknown").await.status, 404);

    // A mail provider sends neither a cookie nor an origin, and follows no redirect.
    let multipart = "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
    for (kind, body) in [
        ("application/x-www-form-urlencoded", "List-Unsubscribe=One-Click"),
        ("multipart/form-data; boundary=b", multipart),
    ] {
        buy_and_agree(&server, &mut ann).await;
        let request = Request::post(&link).header("content-type", kind);
        let request = request.body(Body::from(body)).expect("a request");
        assert_eq!(reader.send(&link, request).await.status, 200);
        ann.open("/account").await.has_not(WORDING);
    }
}
