//! Changing one's mind between the seats and the payment, and signing in with chosen seats.

use serde_json::{Value, json};
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::signin::code;
use crate::{shop, signed_in, theatre};

/// An event with two rows of six seats. A person may have `max` of them.
async fn small_event(server: &TestServer, max: u16) -> String {
    let change = |event: &mut Value| {
        event["max_per_buyer"] = json!(max);
        event["sections"] = json!([
            {"name": "Box", "rows": 2, "seats_per_row": 6, "price": 5000, "accessible": ["Box-2-1"]},
        ]);
    };
    server.placed_event(change).await
}

/// The seats that the page of an order names.
fn seats(page: &Page) -> Vec<String> {
    let labels = page.html.split("<span class=\"plate").skip(1);
    let labels = labels.map(|label| label.split("</span></span>").next().unwrap_or_default());
    labels
        .map(|label| label.chars().filter(char::is_ascii_digit).collect())
        .collect()
}

in_both_placements!(others_are_shown_until_there_are_none_and_the_last_ones_stay);
async fn others_are_shown_until_there_are_none_and_the_last_ones_stay(placement: Placement) {
    let server = placement.server().await;
    let event = small_event(&server, 8).await;
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}/seats")).await;
    // Twelve seats are three groups of four, because a row has six.
    let wanted = [("count", "4")];
    let mut found = ann.press(&page, "Find best seats", &wanted).await;
    found.has("We found these seats for you");
    found.has("4 tickets, €50 each €200");
    let mut seen = seats(&found);
    assert_eq!(seen.len(), 4);
    loop {
        let next = ann.press(&found, "Show other seats", &[]).await;
        if next.text().contains("No similar seats are available.") {
            next.has("These are still reserved for you.");
            assert_eq!(seats(&next), seats(&found));
            break;
        }
        let others = seats(&next);
        assert!(
            others.iter().all(|seat| !seen.contains(seat)),
            "{others:?} after {seen:?}"
        );
        seen.extend(others);
        found = next;
    }
    assert!(seen.len() >= 8, "{seen:?}");
    let checkout = ann.click(&found, "Keep these seats").await;
    checkout.has("Checkout");
    assert_eq!(seats(&checkout), seats(&found));
    // The other seats are free for others.
    let mut ben = signed_in(&server, "ben").await;
    let page = ben.open(&format!("/e/{event}/seats")).await;
    assert_eq!(page.values("seat").len(), 8);
}

in_both_placements!(after_the_back_button_three_seats_replace_two);
async fn after_the_back_button_three_seats_replace_two(placement: Placement) {
    let server = placement.server().await;
    for max in [8, 3] {
        let event = small_event(&server, max).await;
        let mut ann = signed_in(&server, "ann").await;
        let path = format!("/e/{event}/seats");
        let page = ann.open(&path).await;
        let two = [("seat", "Box-1-1"), ("seat", "Box-1-2")];
        let first = ann.press(&page, "Reserve seats", &two).await;
        first.has("Pay €100");
        // The page is loaded again, and knows the order.
        assert_eq!(page.header("cache-control"), "no-store");
        let again = ann.open(&path).await;
        again.has("Box, Row 1, Seat 1 and Row 1, Seat 2 Reserved until");
        assert_eq!(again.values("seat").len(), 12, "the own seats can be chosen");
        let kept = ann.press(&again, "Reserve seats", &[]).await;
        assert_eq!(kept.path, first.path, "they are chosen already");
        let three = [two[0], two[1], ("seat", "Box-1-3")];
        let second = ann.press(&again, "Reserve seats", &three).await;
        second.has("Pay €150");
        assert_ne!(second.path, first.path);
        // The checkout of the first choice leads to the second one, and pays nothing.
        let stale = ann.press(&first, "Pay €100", &[]).await;
        assert_eq!(stale.path, second.path);
        stale.has("Pay €150");
        let one = ann.find(&again, &[("count", "1")]).await;
        one.has("Pay €50");
    }
}

#[tokio::test]
async fn whoever_signs_in_sees_the_chosen_seats_and_gets_them_also_in_another_browser() {
    let server = TestServer::with_config(|config| {
        config.shop.public_url = Some("http://shop.example".to_owned());
    })
    .await;
    let event = theatre(&server).await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open(&format!("/e/{event}/seats")).await;
    page.has("Next, sign in. Your tickets are reserved once you have signed in.");
    let two = [("seat", "Stalls-3-4"), ("seat", "Stalls-3-5"), ("standing-Floor", "1")];
    let signin = ann.press(&page, "Reserve seats", &two).await;
    let chosen = "The Night Ferry Stalls, Row 3, Seat 4 and Row 3, Seat 5 and 1 × Floor";
    signin.has(chosen);
    let address = [("email", "ann@example.org")];
    let page = ann.press(&signin, "Send me a code", &address).await;
    page.has(chosen);
    page.has("We will reserve your selection as soon as you sign in.");

    let mails = server.get("/dev/mails", "").await.expect(200);
    let text = mails["mails"][0]["text"].as_str().expect("a mail");
    let mut words = text.split_whitespace();
    let link = words.find(|word| word.contains("/signin/link?")).expect("a link");
    let link = link.strip_prefix("http://shop.example").expect("the shop");
    let mut phone = Browser::new(shop(&server, None));
    let page = phone.open(link).await;
    page.has(chosen);
    let page = phone.press(&page, "Yes, sign in", &[]).await;
    // Nothing is reserved by opening a link: the seats are chosen, and one tap takes them.
    let checkout = phone.press(&page, "Reserve seats", &[]).await;
    checkout.has("Row 3 Seat 5");
    checkout.has("1 × Floor");
}

#[tokio::test]
async fn the_list_says_what_is_special_and_the_page_explains_the_rule_of_the_event() {
    let server = TestServer::start().await;
    let event = small_event(&server, 8).await;
    let organizer = server.token("olga", "organizer").await;
    let change = json!({"about": {"no_single_seats": true}});
    let path = format!("/api/v1/events/{event}");
    let request = test_server::server::with_json("PATCH", &path, &organizer, &change);
    server.send(request).await.expect(200);
    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}/seats")).await;
    page.has("1: wheelchair space");
    page.has("Wheelchair spaces and companion seats only");
    page.has("Please do not leave a single empty seat next to yours.");
    let two = [("seat", "Box-1-2"), ("seat", "Box-1-3")];
    let refused = ann.press(&page, "Reserve seats", &two).await;
    refused.has("Your selection leaves a single empty seat.");
    refused.has("Try these seats instead: Box, Row 1, Seat 1 and Row 1, Seat 2, €50 each.");
    let checkout = ann.press(&refused, "Reserve seats", &[]).await;
    checkout.has("Row 1 Seat 1");
}

in_both_placements!(the_checkout_says_who_sells_and_where_the_tickets_go_and_another_address_gets_the_same_seats);
async fn the_checkout_says_who_sells_and_where_the_tickets_go_and_another_address_gets_the_same_seats(
    placement: Placement,
) {
    let server = placement.server().await;
    let change = |event: &mut Value| {
        event["about"] = json!({"seller": "Old Theatre Ltd", "refund_rules": "Until a week before."});
    };
    let event = server.placed_event(change).await;
    let mut ann = Browser::new(shop(&server, None));
    let sign_in = async |browser: &mut Browser, page: &Page, address: &str| {
        let page = browser.press(page, "Send me a code", &[("email", address)]).await;
        let code = code(&server).await;
        browser.press(&page, "Sign in", &[("code", &code)]).await
    };
    let page = ann.open("/signin").await;
    sign_in(&mut ann, &page, "ann@example.org").await;
    let page = ann.open(&format!("/e/{event}/seats")).await;
    let two = [("seat", "C-1-4"), ("seat", "C-1-5")];
    let checkout = ann.press(&page, "Reserve seats", &two).await;
    checkout.has("Sold by Old Theatre Ltd. You can transfer tickets to other people.");
    checkout.has("Tickets cannot be returned online. Until a week before.");
    checkout.has("Tickets will be sent to ann@example.org");
    // An account that has all seats that it may have cannot take these, and the buyer keeps them.
    let full = server.sign_in("full@example.org").await;
    for count in [8, 4] {
        let want = json!({"event_id": event, "general_admission": [{"section": "Floor", "count": count}]});
        server.post("/api/v1/seats/reserve", &full, want).await.expect(201);
    }
    let page = ann.click(&checkout, "Use another email").await;
    let kept = sign_in(&mut ann, &page, "full@example.org").await;
    kept.has("These tickets cannot be moved to that email address.");
    kept.has("Tickets will be sent to ann@example.org");
    let page = ann.click(&checkout, "Use another email").await;
    let moved = sign_in(&mut ann, &page, "ann@work.example").await;
    moved.has("Tickets will be sent to ann@work.example");
    moved.has("Row 1 Seat 5");
    assert_ne!(moved.path, checkout.path);
    ann.press(&moved, "Pay €100", &[])
        .await
        .has("Your tickets are confirmed");
}

in_both_placements!(seats_whose_time_is_over_are_offered_only_if_they_can_be_had);
async fn seats_whose_time_is_over_are_offered_only_if_they_can_be_had(placement: Placement) {
    let server = placement.server().await;
    let event = small_event(&server, 4).await;
    let mut ann = signed_in(&server, "ann").await;
    let path = format!("/e/{event}/seats");
    let page = ann.open(&path).await;
    let two = [("seat", "Box-1-1"), ("seat", "Box-1-2")];
    let checkout = ann.press(&page, "Reserve seats", &two).await;
    server.backend.advance(601_000);
    let over = ann.open(&checkout.path).await;
    over.has("Your reservation has expired Nothing was charged.");
    over.has("Still available: Box, Row 1, Seat 1 and Row 1, Seat 2.");
    over.has("Try the same seats");
    let mut ben = signed_in(&server, "ben").await;
    let page = ben.open(&path).await;
    ben.press(&page, "Reserve seats", &two[1..]).await.has("Pay €50");
    let over = ann.open(&checkout.path).await;
    over.has("Some of these seats are no longer available:");
    over.has_not("Try the same seats");
    over.has("Choose seats");

    // Whoever keeps all the seats that one may have until the time is over can take them once more, and then pauses.
    let mut eva = signed_in(&server, "eva").await;
    let page = eva.open(&path).await;
    let checkout = eva.find(&page, &[("count", "4")]).await;
    server.backend.advance(601_000);
    let over = eva.open(&checkout.path).await;
    let checkout = eva.press(&over, "Try the same seats", &[]).await;
    checkout.has("Pay €200");
    server.backend.advance(601_000);
    let token = server.token("eva", "buyer").await;
    eva.cookies.insert("usher_session".to_owned(), token);
    let over = eva.open(&checkout.path).await;
    over.has("Please wait before reserving again. You can reserve again in 20 min.");
    over.has_not("Try the same seats");
}
