//! A customer at the counter buys several dates with one payment.

use serde_json::json;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::{Browser, Page};
use crate::counter::{PROPOSE, counter};
use crate::names::printed;

const STALLS: (&str, &str) = ("zone", "0");

async fn event(server: &TestServer, name: &str, currency: &str) -> String {
    let change = |event: &mut serde_json::Value| {
        event["name"] = json!(name);
        event["currency"] = json!(currency);
        event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
        event["sections"] =
            json!([{"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": 6800, "type_prices": [3400]}]);
        event["about"] = json!({"changing_codes": true});
    };
    server.placed_event(change).await
}

/// Begins a sale with two seats for €136.
async fn begin(clerk: &mut Browser, path: &str, customer: &[(&str, &str)]) -> Page {
    let empty = clerk.open(path).await;
    let proposed = clerk.press(&empty, PROPOSE, &[STALLS]).await;
    let basket = clerk.press(&proposed, "Add another date", customer).await;
    let again = clerk.press(&proposed, "Add another date", customer).await;
    assert_eq!(again.path, basket.path);
    basket
}

async fn add(clerk: &mut Browser, basket: &Page, event: &str) -> Page {
    let date = [("event", event)];
    let empty = clerk.press(basket, "Choose tickets", &date).await;
    let proposed = clerk.press(&empty, PROPOSE, &[STALLS]).await;
    clerk.press(&proposed, "Add to this sale", &[]).await
}

fn unpaid(basket: &Page) -> Vec<String> {
    let due = basket.values("due").into_iter();
    due.map(|it| it[..36].to_owned()).collect()
}

in_both_placements!(two_dates_are_paid_once_and_printed_together);
async fn two_dates_are_paid_once_and_printed_together(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, path) = counter(&server).await;
    let medea = event(&server, "Medea", "EUR").await;
    let basket = begin(&mut olga, &path, &[("name", "Tilda Berg")]).await;

    // The choice of the second date takes longer than a proposal is held.
    server.backend.advance(11 * 60_000);
    let date = [("event", medea.as_str())];
    let second = olga.press(&basket, "Choose tickets", &date).await;
    let seats = olga.click(&second, "Choose specific seats").await;
    let chosen = olga.press(&seats, "Next", &[("rows", "Stalls 4: 6")]).await;
    let second = olga.click(&chosen, "Sell these seats").await;
    assert_eq!(second.values("name"), ["Tilda Berg"]);
    let proposed = olga.press(&second, PROPOSE, &[]).await;
    assert!(proposed.values("tender").is_empty(), "no payment of one date");
    let basket = olga.press(&proposed, "Add to this sale", &[]).await;
    basket.has("Total €204");

    let entered = olga.enter(&basket, &[("given", "250")]).await;
    assert_eq!(unpaid(&entered), unpaid(&basket));
    let short = olga.press(&basket, "Cash", &[("given", "200")]).await;
    short.has("This is less than the total of €204.");
    let sold = olga.press(&entered, "Cash", &[]).await;
    sold.has("Sold €204 Change €46");
    assert_eq!(olga.press(&entered, "Cash", &[]).await.path, sold.path);
    let by_card = olga.press(&basket, "Card", &[]).await;
    by_card.has("Paid separately");
    by_card.has_not("Card terminal");
    let not_cleared = olga.press(&basket, "Start over", &[]).await;
    not_cleared.has("Paid separately");
    let not_removed = olga.press(&basket, "Remove", &[]).await;
    assert_eq!(not_removed.path, basket.path);
    olga.open("/organizer/closings").await.has("€204");

    let roll = olga.click(&sold, "Print on a ticket roll").await;
    let count = |text: &str| roll.html.matches(text).count();
    assert_eq!(["<h2>The Night Ferry", "<h2>Medea"].map(count), [2, 1]);
    assert_eq!(count("<svg"), 3, "also the rotating code is on paper");
    let (orders, token) = (unpaid(&basket), &olga.cookies["usher_organizer"]);
    let file = |with: &str| format!("/api/v1/orders/{}/tickets.pdf?with={with}", orders[0]);
    let pdf = server.get(&file(&orders[1]), token).await;
    assert_eq!(pdf.status, 200);
    if let Some(text) = printed(&pdf.bytes) {
        assert!(text.contains("The Night Ferry") && text.contains("Medea"), "{text}");
    }
    let too_many = file(&[orders[1].as_str(); 24].join(","));
    server.get(&too_many, token).await.refused(400, "QUERY_INVALID");
}

#[tokio::test]
async fn after_a_failure_the_clerk_sees_what_was_paid_and_goes_on() {
    let server = TestServer::start().await;
    let (mut olga, path) = counter(&server).await;
    let token = olga.cookies["usher_organizer"].clone();
    let medea = event(&server, "Medea", "EUR").await;
    let abroad = event(&server, "Abroad", "USD").await;
    let mut basket = begin(&mut olga, &path, &[]).await;
    assert!(basket.html.contains(&medea) && !basket.html.contains(&abroad));
    for event in [&medea, &medea, &medea, &abroad] {
        basket = add(&mut olga, &basket, event).await;
    }
    basket.has("Not included: it has another currency.");
    basket.has("Total €544");
    let orders = unpaid(&basket);
    let at_office = |at: usize| format!("/api/v1/organizer/orders/{}", orders[at]);

    // A change that is known before the payment sells nothing.
    server.delete(&at_office(1), &token).await.expect(200);
    let changed = olga.press(&basket, "Card", &[]).await;
    changed.has("Not sold yet: the seats or the total have changed.");
    changed.has("Not sold: the seats are no longer held.");
    changed.has("Total €408");

    let (pay, transfer) = (at_office(2) + "/pay", json!({"method": "transfer"}));
    server.post(&pay, &token, transfer).await.expect(200);
    let types = format!("/api/v1/orders/{}/ticket-types", orders[3]);
    let cheaper = json!({"types": ["Full", "Reduced"]});
    server.post(&types, &token, cheaper).await.expect(200);
    let partly = olga.press(&basket, "Cash", &[("given", "600")]).await;
    for text in [
        "Partly sold €136",
        "Change €464",
        "Paid separately",
        "Still to pay €102",
    ] {
        partly.has(text);
    }
    // The refusals of the ended order and the paid one come first, and must not hide this one.
    partly.has("Not sold yet: the seats or the total have changed.");
    partly.has_not("Your reservation");
    let removed = [("remove", orders[1].as_str())];
    let partly = olga.press(&partly, "Remove", &removed).await;
    partly.has("Change €464");
    partly.has_not("no longer held");
    let rest = olga.press(&partly, "Card", &[]).await;
    rest.has("Card terminal €102");

    let foreign = rest.values("remove").pop().expect("the order in dollars");
    let next = olga.press(&rest, "Finish without the unpaid dates", &[]).await;
    assert_eq!(next.path, path);
    let foreign = server.get(&format!("/api/v1/orders/{foreign}"), &token).await;
    assert_eq!(foreign.expect(200)["status"], "cancelled");
    let till = olga.open("/organizer/closings").await;
    till.has("€136");
    till.has("€102");
}
