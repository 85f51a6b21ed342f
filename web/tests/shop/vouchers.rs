//! Codes: the organizer makes one, and buyers use it when they pay, or come with a link.

use serde_json::json;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::Browser;
use crate::{shop, signed_in};

/// A browser of the organizer.
async fn organizer(server: &TestServer) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.token("olga", "organizer").await;
    browser.cookies.insert("usher_organizer".to_owned(), token);
    browser
}

/// A small theatre.
async fn theatre(server: &TestServer) -> String {
    let change = |event: &mut serde_json::Value| {
        event["name"] = json!("The Night Ferry");
        event["about"]["starts_at"] = json!("2999-01-01T19:00:00Z");
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800, "blocked": ["Stalls-1-1", "Stalls-1-2"]},
            {"name": "Circle", "rows": 2, "seats_per_row": 10, "price": 4250, "tier": 1},
        ]);
    };
    server.placed_event(change).await
}

in_both_placements!(an_organizer_makes_a_code_and_a_buyer_pays_less);
async fn an_organizer_makes_a_code_and_a_buyer_pays_less(placement: Placement) {
    let server = placement.server().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server).await;
    let path = format!("/organizer/events/{event}/vouchers");
    let page = olga.open(&path).await;
    page.has("No promo codes yet.");
    for end in ["vouchers", "correct", "seats", "questions", "standby", "review"] {
        let page = olga.open(&format!("/organizer/events/{event}/{end}")).await;
        let (_, body) = page.html.split_once("<body").expect("a page");
        assert!(body.contains("1 January"), "{end}");
    }
    let wrong = [("code", "abc"), ("value", "many"), ("category", "Circle")];
    let refused = olga.press(&page, "Create promo code", &wrong).await;
    assert_eq!(refused.status, 422);
    refused.has("At least four letters or digits");
    refused.has("Enter a percentage from 1 to 100.");
    assert_eq!(refused.values("value"), ["many"]);
    assert!(refused.html.contains("value=\"Circle\" checked"));
    let right = [
        ("code", "school <27>"),
        ("value", "12,5 %"),
        ("tickets", "3"),
        ("each", "2"),
        ("category", "Stalls"),
    ];
    let made = olga.press(&refused, "Create promo code", &right).await;
    made.has("The promo code is ready to use.");
    made.has("SCHOOL <27>");
    made.has("12.5% off");
    made.has("3 left");
    let other = [("code", "school27"), ("value", "20")];
    let again = olga.press(&made, "Create promo code", &other).await;
    again.has("This promo code already exists.");

    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    checkout.has("Enter promo code");
    // These buttons stand outside of their form.
    let use_it = |typed: &'static str| [("action", "code"), ("code", typed)];
    let refused = ann.press(&checkout, "Pay €136", &use_it("NO &1")).await;
    refused.has("This promo code is not valid.");
    assert_eq!(refused.values("code"), ["NO &1"]);
    let cheaper = ann.press(&refused, "Pay €136", &use_it("school27")).await;
    cheaper.has("SCHOOL <27>: €17 off");
    let without = [("action", "no_code")];
    let dearer = ann.press(&cheaper, "Pay €119", &without).await;
    dearer.has("Pay €136");
    // Whoever types the code and pays at once sees the new price first.
    let cheaper = ann.press(&dearer, "Pay €136", &[("code", "SCHOOL27")]).await;
    let tickets = ann.press(&cheaper, "Pay €119", &[]).await;
    tickets.has("Your tickets are confirmed");
    let page = olga.open(&path).await;
    page.has("2 used");
    page.has("1 left");
    // The last ticket of the code is shown at its price, in the code's category only.
    let (link, choose) = (format!("/e/{event}/code?code=school27"), format!("/e/{event}/seats"));
    let (mut ben, mut cleo) = (signed_in(&server, "ben").await, signed_in(&server, "cleo").await);
    // Ann has reached the limit per person.
    ann.open(&link).await.has("has reached its usage limit");
    ben.open(&link).await;
    cleo.open(&link).await;
    let seats = ben.open(&choose).await;
    seats.has("€59.50");
    seats.has("€42.50");
    seats.has("1 January");
    ben.find(&seats, &[("count", "1")]).await.has("Pay €59.50");
    ben.open(&choose).await.has("€59.50");
    cleo.open(&link).await.has("has reached its usage limit");
    let seats = cleo.open(&choose).await;
    seats.has("has reached its usage limit");
    seats.has_not("€59.50");
    cleo.find(&seats, &[]).await.has("Pay €136");
    let ended = olga.press(&page, "Deactivate", &[]).await;
    ended.has("ended");
    let count = ended.html.matches("12.5% off").count();
    let again = olga.press(&ended, "Reactivate", &[]).await;
    again.has_not("Reactivate");
    assert_eq!(again.html.matches("12.5% off").count(), count);
}

in_both_placements!(a_link_with_a_code_opens_the_seats_that_are_kept);
async fn a_link_with_a_code_opens_the_seats_that_are_kept(placement: Placement) {
    let server = placement.server().await;
    let event = theatre(&server).await;
    let mut olga = organizer(&server).await;
    let page = olga.open(&format!("/organizer/events/{event}/vouchers")).await;
    let guests = [
        ("code", "NORDBANK"),
        ("gives", "price"),
        ("value", "0"),
        ("row", "Stalls-1-1"),
        ("each", "2"),
    ];
    let mut for_one = guests;
    (for_one[0].1, for_one[4].1) = ("SINGLE", "1");
    let made = olga.press(&page, "Create promo code", &guests).await;
    made.has("Free tickets, unlocks 2 blocked seats");
    olga.press(&made, "Create promo code", &for_one).await;
    let mut ben = signed_in(&server, "ben").await;
    ben.open(&format!("/e/{event}/code?code=single")).await;
    ben.open(&format!("/e/{event}")).await.has("Promo code: single");
    let seats = ben.open(&format!("/e/{event}/seats")).await;
    let both = [("seat", "Stalls-1-1"), ("seat", "Stalls-1-2")];
    let refused = ben.press(&seats, "Reserve seats", &both).await;
    refused.has("does not cover this many tickets. Valid for up to 1 ticket.");

    let mut ann = signed_in(&server, "ann").await;
    let unknown = ann.open(&format!("/e/{event}/code?code=NORDBANG")).await;
    assert_eq!(unknown.status, 422);
    unknown.has("This promo code is not valid.");
    let page = ann.open(&format!("/e/{event}/code?code=nordbank")).await;
    page.has("Free tickets.");
    page.has("This promo code unlocks 2 seats.");
    let seats = ann.click(&page, "Choose seats").await;
    seats.has("Promo code: nordbank");
    let found = ann.find(&seats, &[("count", "2")]).await;
    found.has("free");
    let map = server
        .get(&format!("/api/v1/events/{event}/seats?section=Stalls"), "")
        .await;
    let states = map.expect(200)["sections"][0]["states"]
        .as_str()
        .expect("states")
        .to_owned();
    assert!(states.starts_with("HHA"), "{states}");
}
