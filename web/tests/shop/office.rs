//! Somebody calls and remembers only a name. The organizer finds the order, sends the tickets again, and refunds one.

use payments::ProviderState;
use serde_json::json;
use test_server::TestServer;

use crate::browser::Browser;
use crate::organizer::sign_in;
use crate::{shop, theatre};

/// A buyer with an account. Returns their browser.
async fn buyer(server: &TestServer, email: &str, name: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let page = browser.open("/signin").await;
    sign_in(server, &mut browser, &page, email).await;
    let token = browser.cookies["usher_session"].clone();
    let change = json!({ "name": name });
    server.patch("/api/v1/me", &token, change).await.expect(200);
    browser
}

#[tokio::test]
async fn a_caller_is_found_by_the_beginning_of_a_name() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    for (email, name) in [
        ("m.olsen@example.org", "Meike <Olsen>"),
        ("jan@meisenweg.example", "Jan Lind"),
        ("tove@example.org", "Tove Lind"),
    ] {
        let mut browser = buyer(&server, email, name).await;
        browser.buy(&event).await;
    }
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let page = olga.open("/organizer/orders").await;
    page.has("Name, email, seat, order number or ticket code");
    let found = olga.open("/organizer/orders?text=MEI").await;
    found.has("Meike <Olsen>");
    found.has("Jan Lind");
    found.has_not("Tove Lind");
    olga.open("/organizer/orders?text=nobody").await.has("No orders found.");

    let order = olga.click(&found, "Meike").await;
    order.has("m.olsen@example.org");
    order.has("The Night Ferry");
    let number = order.text().split("Order ").nth(1).map(|rest| rest[..6].to_owned());
    let number = number.expect("the order's number");
    let by_number = olga.open(&format!("/organizer/orders?text={number}")).await;
    by_number.has("Meike <Olsen>");
    by_number.has_not("Jan Lind");

    let ticket = order.values("ticket").first().expect("a ticket").clone();
    let nothing = olga.press(&order, "Refund", &[]).await;
    nothing.has("Select at least one ticket.");
    let asked = olga.press(&order, "Refund", &[("ticket", &ticket)]).await;
    asked.has("Meike <Olsen>");
    assert_eq!(asked.values("ticket"), [ticket]);
    let refunded = olga.press(&asked, "Refund €68", &[]).await;
    refunded.has("The refund has started.");
    assert_eq!(refunded.values("ticket").len(), 1);
    assert_eq!(server.gateway.count(ProviderState::Captured), 3);

    // A second click refunds no second amount.
    let asked = olga.press(&refunded, "Review refund", &[("amount", "5")]).await;
    asked.has("€5 is refunded to the original payment method.");
    for _ in 0..2 {
        let refunded = olga.press(&asked, "Refund €5", &[]).await;
        refunded.has("At most €63.");
        assert_eq!(refunded.values("ticket").len(), 1);
    }

    // Others see nothing.
    let mut other = Browser::new(shop(&server, None));
    let token = server.token("another", "organizer").await;
    other.cookies.insert("usher_organizer".to_owned(), token);
    other.open("/organizer/orders?text=meike").await.has("No orders found.");
    let path = order.path.clone();
    assert_eq!(other.open(&path).await.status, 404);
}

#[tokio::test]
async fn a_clerk_reads_what_happened_writes_a_note_and_corrects_the_address() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let mut meike = buyer(&server, "meike@exmaple.org", "Meike Olsen").await;
    meike.buy(&event).await;
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let found = olga.open("/organizer/orders?text=meike").await;
    let order = olga.click(&found, "Meike").await;
    order.has("Order history");
    order.has("Seats chosen online.");
    order.has("€136 paid online.");
    let note = [("note", "Comes by <wheelchair>")];
    let noted = olga.press(&order, "Save the note", &note).await;
    noted.has("The note is saved.");
    noted.has("Comes by <wheelchair>");
    let empty = olga.press(&noted, "Save the note", &[("note", " ")]).await;
    assert_eq!(empty.status, 422);
    empty.has("Enter 1 to 2,000 characters.");

    let wrong = [("email", "meike")];
    let refused = olga.press(&empty, "Use this address", &wrong).await;
    refused.has("Enter a valid email address.");
    assert_eq!(refused.values("email"), ["meike"]);
    let right = [("email", "meike@example.org")];
    let saved = olga.press(&refused, "Use this address", &right).await;
    saved.has("Emails about this order go to meike@example.org.");
    // An online buyer has verified her address, so she keeps the tickets.
    saved.has("The order stays in the account of meike@exmaple.org");
    saved.has_not("A correction moves the tickets");
    let sent = olga.press(&saved, "Resend tickets", &[]).await;
    sent.has("The tickets are on their way.");
    sent.has("Email address changed.");

    let deleted = olga.press(&sent, "Delete this note", &[]).await;
    deleted.has("The note is deleted.");
    deleted.has_not("wheelchair");

    // The buyer sees nothing of it.
    let own = order.path.replace("/organizer/orders/", "/o/");
    let own = meike.open(&own).await;
    own.has_not("wheelchair");
    own.has_not("meike@example.org");
}
