//! Tickets that cost nothing: no page asks for a card, and none speaks of money.

use payments::ProviderState;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::signed_in;

/// An event for adults, who pay, and children, who do not.
async fn family_event(server: &TestServer, adult: u32) -> String {
    let change = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Adult"}, {"name": "Child"}]);
        event["sections"] = json!([
            {"name": "Stalls", "rows": 5, "seats_per_row": 8, "price": adult, "type_prices": [0]},
        ]);
    };
    server.event(change).await
}

#[tokio::test]
async fn tickets_that_cost_nothing_are_got_without_a_card() {
    let server = TestServer::start().await;
    let event = family_event(&server, 0).await;
    for (person, language, find, keep, get, has) in [
        (
            "ann",
            "en",
            "Find best seats",
            "Keep these seats",
            "Get free tickets",
            "Your tickets are confirmed",
        ),
        (
            "ben",
            "de",
            "Bestplätze finden",
            "Plätze übernehmen",
            "Kostenlos bestellen",
            "Ihre Tickets sind gebucht",
        ),
    ] {
        let mut person = signed_in(&server, person).await;
        person.language = language;
        let seats = person.open(&format!("/e/{event}/seats")).await;
        let found = person.press(&seats, find, &[]).await;
        let checkout = person.click(&found, keep).await;
        assert_eq!(checkout.values("method"), [""; 0], "no card");
        checkout.has_not("€");
        for money in [
            "card",
            "Karte",
            "Pay ",
            "Checkout",
            "bezahlen",
            "abschließen",
            "bank",
            "Bank",
        ] {
            checkout.has_not(money);
        }
        let tickets = person.press(&checkout, get, &[]).await;
        tickets.has(has);
        tickets.has_not("€");
    }
    assert_eq!(server.gateway.count(ProviderState::Captured), 0);
}

#[tokio::test]
async fn the_page_follows_the_ticket_types_between_free_and_paid() {
    let server = TestServer::start().await;
    let event = family_event(&server, 5_000).await;
    let mut ann = signed_in(&server, "ann").await;
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let adults = ann.find(&seats, &[]).await;
    let children = [("type", "Child"), ("type", "Child")];
    let free = ann.press(&adults, "Pay €100", &children).await;
    free.has("The total has changed");
    free.has("Get free tickets");
    let mixed = [("type", "Child"), ("type", "Adult")];
    let mixed = ann.press(&free, "Get free tickets", &mixed).await;
    mixed.has("The total has changed");
    let tickets = ann.press(&mixed, "Pay €50", &[]).await;
    tickets.has("€50 was paid.");
    assert_eq!(server.gateway.count(ProviderState::Captured), 1);
}
