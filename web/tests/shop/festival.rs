//! A festival in the shop: quantities instead of seats, tiers that end while buyers look, hidden areas, and extras.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::browser::{Browser, Page};
use crate::latest_order::LatestOrder;
use crate::support::TestServer;
use crate::{shop, signed_in};

async fn festival(server: &TestServer, change: impl FnOnce(&mut Value)) -> String {
    let day = |name, day: u8| {
        json!({"name": name, "capacity": 12,
            "starts_at": format!("2040-07-0{day}T12:00:00Z"), "ends_at": format!("2040-07-0{}T01:00:00Z", day + 1)})
    };
    let (both, child) = (["Friday", "Saturday"], json!({"Child": 0}));
    let fields = json!({
        "sections": [], "max_per_order": 6, "max_per_buyer": 6,
        "ticket_types": [{"name": "Adult"}, {"name": "Child", "needs_adult": true}],
        "days": [day("Friday", 6), day("Saturday", 7)],
        "about": {
            "starts_at": "2040-07-06T12:00:00Z", "time_zone": "Europe/Berlin",
            "after_sale": {"returns": {"kept": 0}, "resale": {"kept": 0}},
            "questions": [{"kind": "date", "text": "Arrival", "areas": ["Camping"]}],
        },
        "areas": [
            {"name": "Weekend", "description": "Both days <live>", "days": both, "tiers": [
                {"name": "Early", "price": 9900, "quantity": 4, "type_prices": child},
                {"name": "Regular", "price": 12900, "until": "2040-02-29T23:00:00Z", "type_prices": child},
                {"name": "Late", "price": 14900},
            ]},
            {"name": "Friday", "days": ["Friday"], "tiers": [{"price": 5000}]},
            {"name": "Saturday", "days": ["Saturday"], "opens_at": "2040-06-01T08:00:00Z", "tiers": [{"price": 6000}]},
            {"name": "Crew", "audience": "box_office", "days": both, "tiers": [{"price": 0}]},
            {"name": "Guests", "audience": "code", "capacity": 4, "tiers": [{"price": 2000}]},
            {"name": "Camping", "kind": "extra", "capacity": 1, "needs_ticket": true, "tiers": [{"price": 1500}]},
            {"name": "Parking", "kind": "extra", "capacity": 20, "tiers": [{"price": 1000}]},
            {"name": "Donation", "kind": "donation", "tiers": [{"price": 500}]},
        ],
    });
    let change = |event: &mut Value| {
        for (name, value) in fields.as_object().expect("fields") {
            event[name] = value.clone();
        }
        change(event);
    };
    server.event(change).await
}

/// Checks that a page has no words for seats, and none of the areas that are not public.
#[track_caller]
fn assert_plain(page: &Page) {
    for word in ["seat", "Seat", "standing", "section", "block", "map"] {
        page.has_not(word);
    }
    for hidden in ["Crew", "Guests"] {
        assert!(!page.html.contains(hidden), "{hidden} is in {}", page.path);
    }
}

#[tokio::test]
async fn buyers_see_each_price_before_they_get_it_and_extras_never_cost_them_their_tickets() {
    let server = TestServer::start().await;
    let event = festival(&server, |_| ()).await;
    let (mut ann, mut ben) = (
        signed_in(&server, "ann").await,
        signed_in(&server, "ben").await,
    );
    let page = ann.open(&format!("/e/{event}")).await;
    for text in [
        "Saturday 7 July 2040, 14:00 – 03:00",
        "Both days <live> Valid on Friday 6 July and Saturday 7 July.",
        "Early €99 while supplies last, then Regular €129 until Thu 1 Mar 2040, 00:00 CET, then Late €149.",
        "Child free only with an adult",
        "On sale from Fri 1 Jun 2040, 10:00 CEST.",
        "€50 to €99",
    ] {
        page.has(text);
    }
    page.has_not("resell");
    assert!(!page.html.contains("Parking"), "an extra is no offer");
    let extras = ann.click(&page, "Buy extras").await;
    let alone = ann
        .press(&extras, "Continue", &[("standing-Camping", "1")])
        .await;
    alone.has("This extra is only sold with a ticket.");

    // Both see the first tier, which has places for only one of the parties.
    let list = ann.click(&page, "Choose tickets").await;
    let bens_list = ben.open(&list.path).await;
    let child = ann
        .press(&list, "Continue", &[("type1-Weekend", "1")])
        .await;
    child.has("An adult’s ticket is needed.");
    ann.open(&list.path).await.has_not("Reserved until");
    let mut guest = Browser::new(shop(&server, None));
    let guests_list = guest.open(&list.path).await;
    let nothing = guest.press(&guests_list, "Continue", &[]).await;
    nothing.has("Choose a quantity in the list.");
    let anns_extras = ann
        .press(&child, "Continue", &[("standing-Weekend", "2")])
        .await;
    anns_extras.has("3 × Weekend");
    let changed = ben
        .press(&bens_list, "Continue", &[("standing-Weekend", "2")])
        .await;
    assert_eq!(changed.status, 409);
    changed.has("The price has changed. Weekend now costs €129 each instead of €99.");
    let fewer = ben.click(&changed, "Choose only 1 at €99").await;
    fewer.has("Weekend 1 left at this price");
    let bens_extras = ben.press(&changed, "Continue", &[]).await;

    // A double click adds the extras once, and the child stays free.
    let all = [("standing-Camping", "1"), ("standing-Donation", "3")];
    let cookies = ann.cookies.clone();
    let first = ann.press(&anns_extras, "Continue", &all).await;
    ann.cookies = cookies;
    let checkout = ann.press(&anns_extras, "Continue", &all).await;
    assert_eq!(checkout.path, first.path);
    checkout.has("1 × Donation €15");
    checkout.has("Total (incl. fees) €228");
    let gone = ben.press(&bens_extras, "Continue", &all).await;
    gone.has("This quantity is no longer available.");
    gone.has("Camping Reserved");
    let bens_checkout = ben
        .press(&gone, "Continue", &[("standing-Donation", "0")])
        .await;
    bens_checkout.has("2 × Weekend");
    bens_checkout.has_not("Arrival");

    // Other tickets keep the extras. Only the camping pitch has a question.
    let again = ann.click(&checkout, "Change tickets").await;
    let kept = ann
        .press(&again, "Continue", &[("standing-Friday", "1")])
        .await;
    let checkout = ann.press(&kept, "Continue", &[]).await;
    assert_eq!(checkout.text().matches("Arrival").count(), 1);
    let date = checkout.html.split("<input type=\"date\" name=\"").nth(1);
    let date = date.and_then(|it| it.split('"').next()).expect("a date");
    // This browser does not send the selects outside a form. The extras have hidden fields.
    let extras = checkout.values("type");
    assert_eq!(extras, ["Adult"; 4]);
    let types = ["Adult", "Adult", "Adult", "Child"].into_iter();
    let types = types.chain(extras.iter().map(String::as_str));
    let mut fields: Vec<_> = types.map(|name| ("type", name)).collect();
    fields.push((date, "2040-07-05"));
    let tickets = ann.press(&checkout, "Pay €278", &fields).await;
    tickets.has("Your tickets are confirmed");
    tickets.has_not("Resell");

    let bens_tickets = ben.press(&bens_checkout, "Pay €258", &[]).await;
    let later = ben.click(&bens_tickets, "Buy extras").await;
    later.has("Camping Sold out");
    let parking = ben
        .press(&later, "Continue", &[("standing-Parking", "1")])
        .await;
    parking.has_not("Change tickets");
    let parked = ben.press(&parking, "Pay €10", &[]).await;
    parked.has("Parking");
    parked.has_not("Edit attendee details");
    let later = ben.click(&parked, "Buy extras").await;
    let donation = [("standing-Donation", "2")];
    let donation = ben.press(&later, "Continue", &donation).await;
    donation.has_not("transfer");

    let giving_back = ann.click(&tickets, "Return tickets").await;
    giving_back.has("Weekend, Child");
    let ids = giving_back.values("ticket");
    let is_camping = |id: &&String| {
        let rest = giving_back.html.split(&**id).nth(1).expect("a line");
        rest.split("</label>")
            .next()
            .expect("its end")
            .contains("Camping")
    };
    let others: Vec<_> = ids
        .iter()
        .filter(|id| !is_camping(id))
        .map(|id| ("ticket", &**id))
        .collect();
    let chosen = ann.press(&giving_back, "Continue", &others).await;
    let button = chosen.html.split("value=\"return\">").nth(1);
    let button = button
        .and_then(|it| it.split('<').next())
        .expect("a button");
    let refused = ann.press(&chosen, button, &[]).await;
    refused.has("Return your extras too.");
    assert_eq!(refused.values("ticket"), ids, "all can be chosen again");
    for page in [
        page, alone, list, child, changed, gone, checkout, tickets, parking, refused,
    ] {
        assert_plain(&page);
    }
}

#[tokio::test]
async fn a_promo_code_opens_its_area_beside_the_waiting_room_and_seats_have_extras_too() {
    let server = TestServer::start().await;
    let event = festival(&server, |it| it["queue"] = json!({"admit_per_minute": 600})).await;
    let olga = server.token("olga", "organizer").await;
    let code = json!({"name": "Friends", "code": "FRIENDS", "categories": ["Guests"]});
    let path = format!("/api/v1/events/{event}/vouchers");
    server.post(&path, &olga, code).await.expect(201);
    let mut ann = signed_in(&server, "ann").await;
    let room = ann.open(&format!("/e/{event}/seats")).await;
    assert_eq!(room.path, format!("/e/{event}/queue"));
    assert_plain(&room);
    let page = ann.open(&format!("/e/{event}/code?code=friends")).await;
    let list = ann.click(&page, "Choose tickets").await;
    list.has_not("Weekend");
    let extras = ann
        .press(&list, "Continue", &[("standing-Guests", "2")])
        .await;
    let checkout = ann
        .press(&extras, "Continue", &[("standing-Parking", "1")])
        .await;
    checkout.has("Total (incl. fees) €50");

    // A day that is sold has no pass, whatever is reserved on another day.
    let event = festival(&server, |it| it["days"][1]["capacity"] = json!(1)).await;
    let path = format!("/e/{event}/seats");
    let list = ann.open(&path).await;
    let pass = [("standing-Weekend", "1")];
    let extras = ann.press(&list, "Continue", &pass).await;
    let checkout = ann.press(&extras, "Continue", &[]).await;
    ann.press(&checkout, "Pay €99", &[]).await;
    let list = ann.open(&path).await;
    let friday = [("standing-Friday", "1")];
    ann.press(&list, "Continue", &friday).await;
    let list = ann.open(&path).await;
    list.has("Weekend Sold out");
    list.has("Adult €99");

    let only_by_code = |it: &mut Value| it["areas"] = json!([it["areas"][4], it["areas"][5]]);
    festival(&server, only_by_code).await;
    ann.open("/").await.has_not("free");

    let stalls = json!([{"name": "Stalls", "rows": 2, "seats_per_row": 8, "price": 4000, "type_prices": [1000]}]);
    let event = festival(&server, |it| it["sections"] = stalls).await;
    let mut guest = Browser::new(shop(&server, None));
    let seats = guest.open(&format!("/e/{event}/seats")).await;
    seats.has("Early €99");
    for word in ["Parking", "Crew", "Guests"] {
        assert!(!seats.html.contains(word), "{word}");
    }
    let extras = ann.find(&seats, &[]).await;
    let checkout = ann.press(&extras, "Continue", &[]).await;
    let types = [("type", "Adult"), ("type", "Child")];
    let checkout = ann.press(&checkout, "Pay €80", &types).await;
    let extras = ann.click(&checkout, "Add or change extras").await;
    let checkout = ann
        .press(&extras, "Continue", &[("standing-Parking", "2")])
        .await;
    checkout.has("Total (incl. fees) €70");
    let types = ["Adult", "Child", "Adult", "Adult"].map(|name| ("type", name));
    let tickets = ann.press(&checkout, "Pay €70", &types).await;
    tickets.has("Your tickets are confirmed");
}

#[tokio::test]
async fn refused_types_leave_the_order_of_another_browser_as_it_is() {
    let server = TestServer::start().await;
    let history = Arc::new(LatestOrder::default());
    assert!(server.state.history.set(history.clone()).is_ok());
    let path = format!("/e/{}/seats", festival(&server, |_| ()).await);
    let mut laptop = signed_in(&server, "ann").await;
    let list = laptop.open(&path).await;
    let adults = [("standing-Friday", "4")];
    let held = laptop.press(&list, "Continue", &adults).await;
    history.set(&server, &held.values("order")[0]);

    let mut phone = signed_in(&server, "ann").await;
    let list = phone.open(&path).await;
    let children = [("type1-Weekend", "3")];
    let refused = phone.press(&list, "Continue", &children).await;
    assert_eq!(refused.status, 409);
    laptop.open(&path).await.has("4 × Friday Reserved until");
}
