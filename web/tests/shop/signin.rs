//! Signing in with a code, and what the account page does.

use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::{shop, theatre};

/// The code in the newest mail.
pub async fn code(server: &TestServer) -> String {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    subject.split(' ').next().expect("a code").to_owned()
}

async fn ask_for_code(browser: &mut Browser, page: &Page) -> Page {
    let page = browser
        .press(page, "Send me a code", &[("email", "ann@example.org")])
        .await;
    page.has("We sent a sign-in code to ann@example.org");
    page
}

#[tokio::test]
async fn the_page_says_how_long_the_email_will_take_or_that_it_would_be_too_late() {
    let server = TestServer::with_config(|config| {
        config.mail_limits.get_or_insert_default().per_minute = Some(1);
    })
    .await;
    let mut pages = Vec::new();
    for number in 0..6 {
        let mut browser = Browser::new(shop(&server, None));
        let (page, email) = (browser.open("/signin").await, format!("p{number}@example.org"));
        pages.push(browser.press(&page, "Send me a code", &[("email", &email)]).await);
    }
    pages[0].has("We sent a sign-in code");
    pages[1].has("Your email will take about 1 minute.");
    pages[4].has("Your email will take about 4 minutes.");
    pages[5].has("Your code would not arrive in time.");
    assert_eq!(pages[5].values("email"), ["p5@example.org"]);
}

#[tokio::test]
async fn the_page_names_the_character_that_no_domain_can_have() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    let typed = [("email", "ann@post_box.example")];
    let refused = ann.press(&page, "Send me a code", &typed).await;
    refused.has("This email address contains an invalid character.");
    assert_eq!(refused.values("email"), ["ann@post_box.example"]);
}

#[tokio::test]
async fn somebody_signs_in_with_a_code_and_continues_where_they_were() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut ann = Browser::new(shop(&server, None));
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let signin = ann.press(&seats, "Find best seats", &[]).await;
    let wrong = ann.press(&signin, "Send me a code", &[("email", "ann")]).await;
    wrong.has("This email address is incomplete.");
    assert!(wrong.html.contains("value=\"ann\""), "nothing is typed twice");
    let page = ask_for_code(&mut ann, &wrong).await;
    // The phone loads the page again after a look at the mail.
    let page = ann.open(&page.path).await;
    let code = code(&server).await;
    let other = if code == "000000" { "000001" } else { "000000" };
    let wrong = ann.press(&page, "Sign in", &[("code", other)]).await;
    wrong.has("Incorrect sign-in code. Check the most recent email. Attempts left:");
    assert_eq!(wrong.values("code"), [other]);
    let spaced = format!("{} {}", &code[..3], &code[3..]);
    let back = ann.press(&wrong, "Sign in", &[("code", &spaced)]).await;
    back.has("You are signed in");
    // With scripts, this form is sent by itself.
    let found = ann.press(&back, "Continue", &[]).await;
    found.has("Reserved until");
    // The back button does not reserve again.
    let again = ann.press(&back, "Continue", &[]).await;
    assert_eq!(again.path, found.path);
}

#[tokio::test]
async fn a_session_is_renewed_without_a_word_and_ends_everywhere_at_once() {
    let server = TestServer::start().await;
    let mut phone = Browser::new(shop(&server, None));
    let page = phone.open("/signin").await;
    let page = ask_for_code(&mut phone, &page).await;
    let code = code(&server).await;
    phone.press(&page, "Sign in", &[("code", &code)]).await;
    phone.open("/account").await.has("ann@example.org");
    // The browser drops the access token shortly before it expires.
    let old = phone.cookies.remove("usher_session").expect("a session");
    server.backend.advance(15 * 60_000);
    let account = phone.open("/account").await;
    account.has("ann@example.org");
    assert_ne!(phone.cookies["usher_session"], old);
    let mut laptop = Browser::new(shop(&server, None));
    laptop.cookies = phone.cookies.clone();
    let mut tablet = Browser::new(shop(&server, None));
    tablet.cookies = phone.cookies.clone();
    let out = phone.press(&account, "Sign out everywhere", &[]).await;
    assert_eq!(out.path, "/");
    assert!(phone.cookies.is_empty(), "{:?}", phone.cookies);
    // Its access token has not expired.
    laptop.open("/account").await.has("Email address");
    assert!(laptop.cookies.is_empty(), "{:?}", laptop.cookies);
    assert_eq!(tablet.open("/signin").await.path, "/signin");
    assert!(tablet.cookies.is_empty(), "{:?}", tablet.cookies);
}

#[tokio::test]
async fn somebody_takes_their_data_with_them_and_erases_it() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    let page = ask_for_code(&mut ann, &page).await;
    let code = code(&server).await;
    ann.press(&page, "Sign in", &[("code", &code)]).await;
    let file = ann.open("/account/data").await;
    assert!(file.header("content-disposition").starts_with("attachment"));
    assert!(file.html.contains("ann@example.org"));
    let account = ann.open("/account").await;
    let unsure = ann.press(&account, "Delete my account", &[]).await;
    assert_eq!(unsure.status, 400, "the box was not ticked");
    ann.press(&account, "Delete my account", &[("sure", "1")]).await;
    ann.open("/account").await.has("Email address");
}

#[tokio::test]
async fn the_link_in_the_mail_signs_in_only_after_a_click() {
    let server = TestServer::with_config(|config| {
        config.shop.public_url = Some("http://shop.example".to_owned());
    })
    .await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/signin").await;
    ask_for_code(&mut ann, &page).await;
    let mails = server.get("/dev/mails", "").await.expect(200);
    let text = mails["mails"][0]["text"].as_str().expect("a mail");
    let link = text.split_whitespace().find(|word| word.contains("/signin/link?"));
    let (_, query) = link.expect("a link").split_once('?').expect("found above");
    let mut other = Browser::new(shop(&server, None));
    let path = format!("/signin/link?{query}");
    let page = other.open(&path).await;
    assert!(other.cookies.is_empty(), "mail scanners open links");
    // Somebody may have sent this link from their own mail.
    page.has("Is this your email address?");
    page.has("ann@example.org");
    other.press(&page, "Yes, sign in", &[]).await;
    other.open("/account").await.has("ann@example.org");

    let (foreign, _) = path.split_once("&who=").expect("the address");
    let mut victim = Browser::new(shop(&server, None));
    victim.open(foreign).await;
    victim.open("/account").await.has("Email address");

    let page = ann.open(&path).await;
    ann.press(&page, "Sign in", &[]).await;
}

#[tokio::test]
async fn each_tab_continues_at_its_own_page_and_refused_cookies_are_named() {
    const REFUSED: &str = "role=\"alert\"><strong>Your browser does not accept cookies.";
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let first = ann.open("/signin?return_to=/account").await;
    let first = ask_for_code(&mut ann, &first).await;
    let second = ann.open("/signin?return_to=/my").await;
    ask_for_code(&mut ann, &second).await;

    let mut without_cookies = Browser::new(shop(&server, None));
    assert!(without_cookies.open(&first.path).await.html.contains(REFUSED));
    let reloaded = ann.open(&first.path).await;
    let code = code(&server).await;
    let next = ann.press(&reloaded, "Sign in", &[("code", &code)]).await;
    assert_eq!(next.path, "/account");

    // The cookie has ended with its code.
    server.backend.advance(600_000);
    assert!(!without_cookies.open(&first.path).await.html.contains(REFUSED));
}
