//! Goal: the link of a transfer shows each visitor only what they may know, and pages and emails name the event's date.

use std::sync::Arc;

use serde_json::{Value, json};
use test_server::server::SHARDS;
use test_server::{LocalBackend, Placement, TestServer, in_both_placements};

use crate::browser::Browser;
use crate::latest_order::LatestOrder;
use crate::passing_on::{order_page, signed_in};
use crate::shop;

const SITE: &str = "http://shop.example";
const DATE: &str = "Tuesday 1 January 2999, 20:00";

/// The text of the email whose subject has this start, followed by event and date.
async fn mail(server: &TestServer, start: &str) -> String {
    let subject = format!("{start}: Gala, Tue 1 Jan 2999, 20:00");
    let mails = server.get("/dev/mails", "").await.expect(200);
    let mut all = mails["mails"].as_array().expect("a list").iter();
    let found = all.find(|mail| mail["subject"] == subject);
    let found = found.unwrap_or_else(|| panic!("{subject} in {mails}"));
    found["text"].as_str().expect("a text").to_owned()
}

in_both_placements!(a_transfer_is_shown_before_signing_in_and_its_recipient_owns_the_name);
async fn a_transfer_is_shown_before_signing_in_and_its_recipient_owns_the_name(placement: Placement) {
    let backend = LocalBackend::new(SHARDS).placed(placement);
    let server = TestServer::with_backend(backend, |config| config.shop.public_url = Some(SITE.to_owned())).await;
    assert!(server.state.history.set(Arc::new(LatestOrder::default())).is_ok());
    let describe = |event: &mut Value| {
        event["ticket_types"] = json!([{"name": "Adult"}, {"name": "Child"}]);
        event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 9, "price": 5000, "type_prices": [3000]}]);
        event["about"] = json!({
            "starts_at": "2999-01-01T19:00:00Z", "time_zone": "Europe/Berlin",
            "questions": [{"kind": "name", "optional": true}, {"kind": "text", "text": "Buyer phone", "optional": true, "per_order": true}],
            "after_sale": {"returns": {"kept": 1000}, "resale": {"kept": 0}},
        });
    };
    let event = server.placed_event(describe).await;
    let mut ann = signed_in(&server, "ann@example.org").await;
    ann.open(&format!("/e/{event}"))
        .await
        .has("Resale closes on Tuesday 1 January 2999, 19:00");
    let order = order_page(&server, &ann, &event).await;
    let bought = mail(&server, "Your ticket").await;
    for rule in [
        "You can transfer tickets online.",
        "return them online and get 90% of the price back. Deadline: Tue 1 Jan 2999, 20:00 CET.",
        "resell them in our shop and get 100% of the price back once they are sold. Deadline: Tue 1 Jan 2999, 19:00 CET.",
    ] {
        assert!(bought.contains(rule), "{rule} in {bought}");
    }
    for page in ["", "/pass-on", "/resell", "/return", "/receipts"] {
        ann.open(&format!("{order}{page}")).await.has(DATE);
    }
    let form = ann.open(&format!("{order}/pass-on")).await;
    let fields = [("email", "ben@example.org"), ("words", "Enjoy <it>")];
    ann.press(&form, "Send tickets", &fields).await;
    let tickets = ann.open(&order).await;
    tickets.has("Transfer pending");
    tickets.has(&format!("Order {}", order[order.len() - 6..].to_uppercase()));

    let offer = mail(&server, "ann@example.org sent you a ticket").await;
    let link = offer.split_once(SITE).expect("a link").1.trim();
    let mut guest = Browser::new(shop(&server, None));
    let mut cleo = signed_in(&server, "cleo@example.org").await;
    for stranger in [&mut guest, &mut cleo] {
        let page = stranger.open(link).await;
        for shown in ["ann@example.org sent you", "Gala", DATE, "1 × Adult"] {
            page.has(shown);
        }
        for private in ["Seat", "Enjoy", "ben@", "Accept"] {
            page.has_not(private);
        }
    }
    let route = link.replace("/offers", "/api/v1/ticket-offers/preview");
    let preview = server.get(&route, &cleo.cookies["usher_session"]).await.expect(200);
    assert_eq!((&preview["ticket_ids"], &preview["words"]), (&json!([]), &json!("")));
    let truncated = guest.open(&link[..link.len() - 4]).await;
    truncated.has("This link is no longer valid.");

    let mut ben = signed_in(&server, "ben@example.org").await;
    let page = ben.open(link).await;
    page.has("Enjoy <it>");
    page.has_not("Buyer phone");
    let start = page.html.find("a.0.").expect("a field for the name");
    let name = page.html[start..].split('"').next().expect("its end");
    ben.press(&page, "Accept", &[(name, "Bne")])
        .await
        .has("Transfer accepted.");
    guest.open(link).await.has_not("Gala");
    mail(&server, "Tickets transferred").await;
    let received = mail(&server, "Your ticket").await;
    assert!(received.contains("original buyer") && !received.contains("resell"));
    let tickets = ben.open(&order).await;
    tickets.has("Bne");
    tickets.has("cannot be resold");
    let details = ben.click(&tickets, "Edit attendee details").await;
    details.has_not("Buyer phone");
    ben.press(&details, "Save", &[(name, "Ben Ost")]).await;
    ben.open(&order).await.has("Ben Ost");
    let details = ann.open(&format!("{order}/answers")).await;
    assert!(!details.html.contains(name));

    // A return cancels a pending transfer. Its recipient has chosen another language than the sender.
    let page = cleo.open("/offers").await;
    cleo.press(&page, "Deutsch", &[]).await;
    let form = ben.open(&format!("{order}/pass-on")).await;
    ben.press(&form, "Send tickets", &[("email", "cleo@example.org")]).await;
    let form = ben.open(&format!("{order}/return")).await;
    let ticket = form.values("ticket").remove(0);
    let last_step = ben.press(&form, "Continue", &[("ticket", &ticket)]).await;
    last_step.has(DATE);
    last_step.has("A Row 1");
    last_step.has("cancels its pending transfer");
    ben.press(&last_step, "Confirm return (€45 back)", &[]).await.has(DATE);
    let mails = server.get("/dev/mails", "").await.expect(200).to_string();
    for text in ["möchte Tickets an Sie weitergeben", "Tickets zurückgezogen"] {
        assert!(mails.contains(text), "{text} in {mails}");
    }
}
