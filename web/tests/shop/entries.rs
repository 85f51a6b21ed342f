//! A buyer's entries outlive the order: they apply to the next attempt, which names what no longer applies.

use ledger::BuyerId;
use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page, noise};
use crate::shop;
use crate::signin::code;

const TOTAL: &str = "Pay €92.80";

/// Seats for €68, or €48 reduced, each with a name. The promo code SPRING gives 20% on two tickets.
async fn play(server: &TestServer) -> String {
    let event = server
        .event(|event| {
            event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
            let section = |name| json!({"name": name, "rows": 5, "seats_per_row": 10, "price": 6800, "type_prices": [4800]});
            event["sections"] = json!([section("A"), section("B")]);
            let seller = json!({
                "name": "Harbour Theatre Ltd", "address": "Quay 1", "postcode": "24103", "town": "Lindhaven", "country": "DE",
                "vat_id": "DE136695976",
            });
            event["about"] = json!({
                "questions": [{"kind": "name", "text": ""}], "tax": {"seller": seller, "rates": [{"rate": 1900}]},
            });
        })
        .await;
    with_code(server, event).await
}

async fn with_code(server: &TestServer, event: String) -> String {
    let olga = server.token("olga", "organizer").await;
    let code = json!({"name": "Spring", "code": "SPRING", "discount": {"share": 2000}, "tickets": 2});
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, code).await.expect(201);
    event
}

async fn sign_in(server: &TestServer, browser: &mut Browser, email: &str) {
    let token = server.sign_in(email).await;
    browser.cookies.insert("usher_session".to_owned(), token);
}

async fn take(browser: &mut Browser, event: &str, seats: &[&str]) -> Page {
    let page = browser.open(&format!("/e/{event}/seats")).await;
    let seats = Vec::from_iter(seats.iter().map(|it| ("seat", *it)));
    browser.press(&page, "Reserve seats", &seats).await
}

fn name_fields(checkout: &Page) -> Vec<String> {
    let fields = checkout.html.split("name=\"a.").skip(1);
    let fields = fields.filter_map(|rest| Some(format!("a.{}", rest.split_once('"')?.0)));
    fields.collect()
}

fn names(checkout: &Page) -> Vec<String> {
    let fields = name_fields(checkout);
    fields.iter().flat_map(|it| checkout.values(it)).collect()
}

/// Ann enters everything, and leaves the checkout by its link to the billing address.
async fn filled_checkout(server: &TestServer, event: &str) -> (Browser, Page) {
    let mut ann = Browser::new(shop(server, None));
    sign_in(server, &mut ann, "ann@example.org").await;
    let checkout = take(&mut ann, event, &["A-1-1", "A-1-2"]).await;
    let fields = name_fields(&checkout);
    let typed = [
        ("type", "Reduced"),
        ("type", "Full"),
        ("code", "SPRING"),
        (&*fields[0], "Ada"),
        (&*fields[1], "Ben"),
        ("action", "company"),
    ];
    let form = ann.press(&checkout, "Pay €136", &typed).await;
    let company = [
        ("company", "Berg Boats"),
        ("address", "Quay 2"),
        ("postcode", "24103"),
        ("town", "Lindhaven"),
        ("country", "DE"),
    ];
    ann.press(&form, "Save address", &company).await;
    let checkout = ann.open(&checkout.path).await;
    assert_complete(&mut ann, &checkout).await;
    (ann, checkout)
}

async fn company(browser: &mut Browser, checkout: &Page) -> Vec<String> {
    let order = checkout.path.trim_end_matches("/found");
    let form = browser.open(&format!("{order}/receipts")).await;
    form.values("company")
}

async fn assert_complete(browser: &mut Browser, checkout: &Page) {
    checkout.has(TOTAL);
    assert!(!checkout.html.contains("class=\"message\" role=\"alert\""));
    assert_eq!(names(checkout), ["Ada", "Ben"]);
    let [reduced, full] = ["Reduced", "Full"].map(|it| checkout.html.find(&format!("{it}\" selected")));
    assert!(reduced.is_some() && reduced < full, "Ada has the reduced ticket");
    assert_eq!(company(browser, checkout).await, ["Berg Boats"]);
}

#[tokio::test]
async fn all_entries_follow_an_expiry_other_seats_and_a_search_but_not_the_purchase() {
    let server = TestServer::start().await;
    let event = play(&server).await;
    let (mut ann, first) = filled_checkout(&server, &event).await;
    server.backend.advance(601_000);
    let over = ann.open(&first.path).await;
    let same = ann.press(&over, "Try the same seats", &[]).await;
    assert_complete(&mut ann, &same).await;

    let other = take(&mut ann, &event, &["B-3-1", "B-3-2"]).await;
    assert_complete(&mut ann, &other).await;
    let seats = ann.press(&other, "Cancel reservation", &[]).await;
    let found = ann.find(&seats, &[]).await;
    assert_complete(&mut ann, &found).await;

    let tickets = ann.press(&found, TOTAL, &[]).await;
    tickets.has("Your tickets are confirmed");
    let next = take(&mut ann, &event, &["A-5-1"]).await;
    next.has("Pay €68");
    assert_eq!(names(&next), [""]);
}

#[tokio::test]
async fn the_checkout_names_what_no_longer_applies() {
    let server = TestServer::start().await;
    let event = play(&server).await;
    let (mut ann, first) = filled_checkout(&server, &event).await;
    ann.press(&first, "Cancel reservation", &[]).await;
    let ben = server.token("ben", "buyer").await;
    let wanted = json!({"seat_ids": ["A-5-1", "A-5-2"], "voucher": "SPRING"});
    server.reserve(&event, &ben, wanted).await;

    let dearer = take(&mut ann, &event, &["A-1-1", "A-1-2"]).await;
    dearer.has("Your promo code SPRING no longer applies. The total is now €116 instead of €92.80.");
    let fewer = take(&mut ann, &event, &["A-1-2"]).await;
    fewer.has("Some names or answers that you entered do not fit these tickets");
    fewer.has_not("SPRING");
    assert_eq!(names(&fewer), ["Ben"]);
}

#[tokio::test]
async fn entries_reach_no_other_person_and_do_not_survive_an_erasure() {
    for email in ["ben@example.org", "ann@example.org"] {
        let server = TestServer::start().await;
        let event = play(&server).await;
        let (mut browser, first) = filled_checkout(&server, &event).await;
        browser.press(&first, "Cancel reservation", &[]).await;
        if email.starts_with("ann") {
            let erased = server.delete("/api/v1/me", &browser.cookies["usher_session"]);
            assert_eq!(erased.await.status, 204);
        }
        sign_in(&server, &mut browser, email).await;
        let stored = || {
            let (.., people) = server.backend.copy();
            Vec::from_iter(people.answers_from(BuyerId(0)).map(|(person, it)| (person, it.clone())))
        };
        let before = stored();
        let checkout = take(&mut browser, &event, &["A-2-1", "A-2-2"]).await;
        checkout.has("Pay €136");
        checkout.has_not("SPRING");
        assert_eq!(names(&checkout), ["", ""]);
        assert_eq!(company(&mut browser, &checkout).await, [""]);
        assert!(stored() == before, "no answers were copied");
    }
}

/// Types everything into a new checkout, and presses `button` after `wait_ms`.
async fn type_and_press(
    server: &TestServer,
    browser: &mut Browser,
    checkout: &Page,
    button: &str,
    wait_ms: u64,
) -> Page {
    assert!(!checkout.html.contains("http-equiv=\"refresh\""));
    let fields = name_fields(checkout);
    let typed = [
        ("type", "Reduced"),
        ("type", "Full"),
        ("code", "SPRING"),
        (&*fields[0], "Ada"),
        (&*fields[1], "Ben"),
    ];
    server.backend.advance(wait_ms);
    browser.press(checkout, button, &typed).await
}

#[tokio::test]
async fn a_form_that_is_sent_after_the_expiry_is_kept_or_its_loss_is_named() {
    for is_in_time in [true, false] {
        let server = TestServer::start().await;
        let event = play(&server).await;
        let mut ann = Browser::new(shop(&server, None));
        sign_in(&server, &mut ann, "ann@example.org").await;
        let checkout = take(&mut ann, &event, &["A-1-1", "A-1-2"]).await;
        let over = type_and_press(&server, &mut ann, &checkout, "Pay €136", 601_000).await;
        let has_answers = |name: &String| name.starts_with("usher_answers");
        ann.cookies.retain(|name, _| is_in_time || !has_answers(name));
        let again = ann.press(&over, "Try the same seats", &[]).await;
        again.has("The total is now €92.80 instead of €136.");
        if is_in_time {
            assert_eq!(names(&again), ["Ada", "Ben"]);
        } else {
            again.has("We could not restore the details");
        }
        assert!(!ann.cookies.keys().any(has_answers));
    }
}

#[tokio::test]
async fn the_title_and_the_button_for_other_seats_save_the_form() {
    for button in ["Gala", "Show other seats"] {
        let server = TestServer::start().await;
        let event = play(&server).await;
        let mut ann = Browser::new(shop(&server, None));
        sign_in(&server, &mut ann, "ann@example.org").await;
        let seats = ann.open(&format!("/e/{event}/seats")).await;
        let found = ann.find(&seats, &[]).await;
        let mut next = type_and_press(&server, &mut ann, &found, button, 0).await;
        assert_ne!(next.path, found.path);
        if button == "Gala" {
            assert_eq!(next.path, format!("/e/{event}"));
            next = ann.open(&found.path).await;
        }
        next.has(TOTAL);
        assert_eq!(names(&next), ["Ada", "Ben"]);
    }
}

#[tokio::test]
async fn the_largest_order_keeps_its_seats_at_the_sign_in_and_its_price_after_an_expiry() {
    let server = TestServer::start().await;
    let (letters, reduced) = (noise(4 * 64), "Schüler und Studierende");
    let sections = [0, 64, 128, 192].map(|at| &letters[at..at + 64]);
    let event = server.event(|event| {
        let section =
            |name| json!({"name": name, "rows": 8, "seats_per_row": 10, "price": 2000, "type_prices": [1000]});
        event["sections"] = json!(sections.map(section));
        event["ticket_types"] = json!([{"name": "Full"}, {"name": reduced}]);
        event["max_per_order"] = json!(64);
        event["max_per_buyer"] = json!(64);
    });
    let event = with_code(&server, event.await).await;
    let seat = |at: usize| format!("{}-{}-{}", sections[at / 16], at % 16 / 8 + 1, at % 8 + 1);
    let seats = Vec::from_iter((0..64).map(seat));
    let seats = Vec::from_iter(seats.iter().map(String::as_str));
    let mut ann = Browser::new(shop(&server, None));
    let page = take(&mut ann, &event, &seats).await;
    // The address has the seats too, for a sign-in in another browser.
    page.has(sections[3]);
    let address = [("email", "ann@example.org")];
    let page = ann.press(&page, "Send me a code", &address).await;
    let page = ann.press(&page, "Sign in", &[("code", &code(&server).await)]).await;
    let checkout = ann.press(&page, "Continue", &[]).await;

    let mut typed = vec![("type", reduced); 64];
    typed.push(("code", "SPRING"));
    let checkout = ann.press(&checkout, "Pay €1,280", &typed).await;
    checkout.has("Pay €636");
    server.backend.advance(601_000);
    let over = ann.open(&checkout.path).await;
    let again = ann.press(&over, "Try the same seats", &[]).await;
    let tickets = ann.press(&again, "Pay €636", &[]).await;
    tickets.has("Your tickets are confirmed");
    assert!(ann.cookies[&format!("usher_order-{event}")].len() < 150);
}
