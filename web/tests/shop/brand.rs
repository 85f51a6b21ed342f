//! Goal: a buyer sees one house's brand from its list of events to the emails, at the operator's domain and at the
//! house's own.

use std::sync::Arc;

use axum::body::Body;
use base::config::domains::{Domain, Domains};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::text;
use http::Request;
use people::HouseId;
use serde_json::{Value, json};
use test_server::server::SHARDS;
use test_server::{LocalBackend, TestServer};

use crate::browser::{Browser, Page};
use crate::organizer::organizer;
use crate::passing_on::list_only;
use crate::signin::code;
use crate::{shop, theatre};

const SITE: &str = "http://shop.example";
const HOUSE: &str = "Harbour Stage";
/// A PNG of 120 × 40 pixels: white bars on a transparent background.
const WHITE_LOGO: &str = "iVBORw0KGgoAAAANSUhEUgAAAHgAAAAoCAYAAAA16j4lAAAAbUlEQVR42u3RIQ4AAAgDsf3/0+Ax6CVF17DLnMtzfJc3kMC8wLzAvMC8wLzAvI\
    EE5gXmBeYF5gXmBeY9LLCBBOYF5gXmBeYF5gXmDSQwLzAvMC8wLzAvMO9hgXmBeYF5gXmBeYF5DwtsIIH5Ur82euhpWF4qbwAAAABJRU5ErkJg\
    gg==";

/// The email whose subject contains `words`.
async fn mail(server: &TestServer, words: &str) -> [String; 2] {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mut all = mails["mails"].as_array().expect("a list").iter();
    let found = all.find(|mail| string(&mail["subject"]).contains(words));
    let found = found.unwrap_or_else(|| panic!("{words} in {mails}"));
    ["text", "html"].map(|part| string(&found[part]))
}

/// An email has one headline and one button, shows no URL, and has the logo instead of the house's name.
fn assert_has_the_layout(html: &str) {
    for once in ["<h1 ", "mso-padding-alt"] {
        assert_eq!(html.matches(once).count(), 1, "{once} in {html}");
    }
    for absent in [">http".to_owned(), format!("{HOUSE}</a>")] {
        assert!(!html.contains(&absent), "{absent} in {html}");
    }
}

fn string(value: &Value) -> String {
    value.as_str().expect("a string").to_owned()
}

#[track_caller]
fn assert_branded(page: &Page, home: &str) {
    let (path, html) = (&page.path, &page.html);
    for part in [
        format!(" · {HOUSE}</title>"),
        format!("<a class=\"shop\" href=\"{home}\"><img "),
        format!(" alt=\"{HOUSE}\""),
        "/assets/colour/1b5e7a.css".to_owned(),
    ] {
        assert!(html.contains(&part), "{part} in {path}: {html}");
    }
    assert!(!html.contains("Old &#60;Theatre"), "{path}: {html}");
}

#[tokio::test]
async fn the_brand_stays_from_the_list_of_events_to_the_emails() {
    let backend = LocalBackend::new(SHARDS);
    let with_url = |config: &mut base::config::ApiConfig| {
        config.shop.public_url = Some(SITE.to_owned());
    };
    let server = TestServer::with_backend(backend.clone(), with_url).await;
    let event = theatre(&server).await;

    // A white logo is hard to see on the shop's pink and on paper, but not on the house's blue.
    let mut olga = organizer(&server, "olga").await;
    let form = olga.open("/organizer/house/logo").await;
    let logo = STANDARD.decode(WHITE_LOGO).expect("Base64");
    let preview = olga.upload(&form, &[], ("logo.png", &logo)).await;
    preview.has("hard to see on the header colour");
    preview.has("hard to see on light backgrounds");
    preview.has_not("hard to see on dark backgrounds");
    let mut ann = Browser::new(shop(&server, None));
    let on_pink = ann.open(&format!("/e/{event}")).await;
    assert!(on_pink.html.contains("class=\"on-black\""));
    let profile = olga.open("/organizer/house").await;
    let too_long = "x".repeat(2_001);
    let fields = [
        ("name", HOUSE),
        ("own_colour", "1"),
        ("colour", "#1b5e7a"),
        ("terms", "Our own terms"),
        ("email_text", &too_long),
    ];
    let refused = olga.press(&profile, "Save", &fields).await;
    refused.has("Enter a text of up to 2,000 characters.");
    let note = [("email_text", "See you **soon** <script>")];
    let saved = olga.press(&refused, "Save", &note).await;
    saved.has("Saved.");
    saved.has_not("hard to see on the header colour");
    let token = &olga.cookies["usher_organizer"];
    let house = server.get("/api/v1/house", token).await.expect(200);
    let picture = format!("/api/v1/pictures/{}", string(&house["face"]["logo"]));
    let path = format!("/api/v1/events/{event}");
    let poster = json!({"about": {"picture": house["face"]["logo"]}});
    server.patch(&path, token, poster).await.expect(200);
    let name = string(&server.get(&path, "").await.expect(200)["organizer"]);
    let home = format!("/?organizer={name}");

    let list = ann.open(&home).await;
    assert!(!list.html.contains("on-black"));
    let terms = ann.click(&list, "Terms").await;
    terms.has("Our own terms");
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let sign_in = ann.press(&seats, "Find best seats", &[]).await;
    let address = [("email", "ann@example.org")];
    let asking = ann.press(&sign_in, "Send me a code", &address).await;
    let wrong = ann.press(&asking, "Sign in", &[("code", "x")]).await;
    let [plain, html] = mail(&server, &format!("sign-in code for {HOUSE}")).await;
    assert!(html.contains(&format!("src=\"{SITE}{picture}/logo\"")), "{html}");
    assert!(!plain.contains("See you"), "the house could ask for the code");
    assert_has_the_layout(&html);
    let entered = code(&server).await;
    let resumed = ann.press(&asking, "Sign in", &[("code", &entered)]).await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let tickets = ann.press(&checkout, "Pay €136", &[("buyer_name", "Ann Lee")]).await;
    tickets.has("Your tickets are confirmed");
    let order = tickets.path.split('?').next().expect("a path");
    list_only(&server, order);
    let my = ann.click(&tickets, "My tickets").await;
    let account = ann.click(&my, "Account").await;
    let unknown = ann.open(&format!("/e/{event}/nothing")).await;
    assert_eq!(unknown.status, 404);
    // The link of the email, in a browser without a session.
    let again = Browser::new(shop(&server, None)).open(order).await;
    assert!(again.path.starts_with("/signin"));
    for page in [
        &list, &terms, &seats, &sign_in, &asking, &wrong, &resumed, &checkout, &tickets, &my, &account, &unknown,
        &again,
    ] {
        assert_branded(page, &home);
    }
    for path in ["/", "/?organizer=0123456789abcdef", "/signin?change=1"] {
        let page = ann.open(path).await;
        assert!(page.html.contains(" · Old &#60;Theatre&#62;</title>"), "{path}");
    }

    // The first email is written when it is sent, and the second one waits in the outbox.
    let token = &ann.cookies["usher_session"];
    let shown = server.get(&format!("/api/v1/orders{}", &order[2..]), token).await;
    let bought = mail(&server, "Your 2 tickets").await;
    let offer = json!({"ticket_ids": [shown.expect(200)["ticket_ids"][0]], "email": "ben@example.org",
        "words": "Pay at https://fees.example/now"});
    assert_eq!(server.post("/api/v1/ticket-offers", token, offer).await.status, 204);
    let [plain, html] = mail(&server, "sent you").await;
    assert!(html.contains("Pay at https://fees.example/now"), "{html}");
    assert_eq!(html.matches("fees.example").count(), 1, "{html}");
    for [plain, html] in [bought, [plain, html]] {
        let footer = format!("\n\nSee you soon <script>\n\n{HOUSE}\n\nTerms: {SITE}/terms?organizer={name}\n");
        assert!(plain.ends_with(&footer), "{plain}");
        for part in [
            format!("<a href=\"{SITE}{home}\""),
            format!("src=\"{SITE}{picture}/logo\" alt=\"{HOUSE}\" height=\"32\""),
            format!("src=\"{SITE}{picture}/small\" alt=\"\" width=\"112\""),
            "<strong>soon</strong> &#60;script&#62;".to_owned(),
        ] {
            assert!(html.contains(&part), "{part} in {html}");
        }
        assert_has_the_layout(&html);
    }

    // At the house's domain, the URL needs no parameter, and links in emails lead there.
    let id = HouseId(text::parse_id(&string(&house["house_id"])).expect("an id"));
    let mut domains = Domains::default();
    let domain = Domain::new(id, "http://stage.example").expect("a domain");
    domains.add(domain).expect("the first one");
    let server = TestServer::with_backend(backend, |config| {
        with_url(config);
        config.shop.domains = Arc::new(domains);
    })
    .await;
    let mut guest = Browser::new(shop(&server, None));
    for path in ["/", "/signin", "/terms", "/nothing", "/organizer"] {
        let request = Request::get(path).header("host", "stage.example");
        let request = request.body(Body::empty()).expect("a request");
        assert_branded(&guest.send(path, request).await, "/");
    }
    let [plain, html] = mail(&server, "Your 2 tickets").await;
    assert!(html.contains("<a href=\"http://stage.example/\""), "{html}");
    assert!(!html.contains(SITE) && !plain.contains(SITE), "{plain}");
}
