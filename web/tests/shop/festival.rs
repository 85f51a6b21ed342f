//! A festival in the shop: quantities instead of seats, tiers that end while buyers look, hidden areas, and extras.

use std::sync::Arc;

use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::latest_order::LatestOrder;
use crate::{shop, signed_in};

const RESERVE: &str = "Reserve and continue";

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
    let (mut ann, mut ben) = (signed_in(&server, "ann").await, signed_in(&server, "ben").await);
    let page = ann.open(&format!("/e/{event}")).await;
    for text in [
        "Daily 14:00 to 03:00.",
        "Tickets Up to 6 per person",
        "Fri 6 Sat 7 Both days <live> Early €99 Now Regular €129 Next Early is on sale while supplies last.",
        "Child Only with an adult Free",
        "On sale from Fri 1 Jun 2040, 10:00 CEST.",
        "Extras Or add them later",
        "Donation, in steps of €5 €0 €5 €10",
    ] {
        page.has(text);
    }
    page.has_not("resell");
    let why = "Only 4 left at €99. At this quantity, the price is €129 each.";
    assert!(page.html.contains(why), "the steppers know the next tier");
    assert_eq!(page.text().matches("Weekend").count(), 1);
    let alone = ann.press(&page, RESERVE, &[("standing-Camping", "1")]).await;
    alone.has("This extra is only sold with a ticket.");

    // Both see the first tier, which has places for only one of the parties.
    let list = ann.open(&format!("/e/{event}/seats")).await;
    assert_eq!(list.text(), page.text());
    let bens_list = ben.open(&page.path).await;
    let child = ann.press(&list, RESERVE, &[("type1-Weekend", "1")]).await;
    child.has("An adult’s ticket is needed.");
    ann.open(&list.path).await.has_not("Reserved until");
    let mut guest = Browser::new(shop(&server, None));
    let guests_list = guest.open(&page.path).await;
    guests_list.has("Next, sign in.");
    let nothing = guest.press(&guests_list, RESERVE, &[]).await;
    nothing.has("Choose a quantity in the list.");

    // A double click reserves once.
    let all = [
        ("standing-Weekend", "2"),
        ("standing-Camping", "1"),
        ("standing-Donation", "3"),
    ];
    let cookies = ann.cookies.clone();
    let first = ann.press(&child, RESERVE, &all).await;
    ann.cookies = cookies;
    let checkout = ann.press(&child, RESERVE, &all).await;
    assert_eq!(checkout.path, first.path);
    checkout.has("2 × Weekend €198 Adult Weekend Free Child Camping €15 Arrival Donation €15");
    checkout.has("Total (incl. fees) €228");

    // Ben's tier is gone, and so is the last camping pitch. Nothing is reserved until he has seen the new price.
    let changed = ben.press(&bens_list, RESERVE, &all).await;
    assert_eq!(changed.status, 409);
    changed.has("The price has changed. Weekend now costs €129 each instead of €99.");
    changed.has("Early €99 1 left Regular €129 Now Late €149 Next");
    changed.has("Regular is on sale until Thu 1 Mar 2040, 00:00 CET.");
    changed.has_not("Reserved until");
    let fewer = ben.click(&changed, "Choose only 1 at €99").await;
    fewer.has("Weekend 1 left at this price");
    let gone = ben.press(&changed, RESERVE, &[all[1]]).await;
    gone.has("2 × Weekend and Donation Reserved until");
    gone.has("This quantity is no longer available. Not reserved: 1 × Camping.");
    gone.has("Camping Reserved");
    let bens_checkout = ben.press(&gone, "Continue", &[("standing-Donation", "0")]).await;
    bens_checkout.has("2 × Weekend");
    bens_checkout.has_not("Arrival");
    let held = ben.press(&bens_checkout, "Change order", &[]).await;
    let why = "Only 1 left at €99. At this quantity, the price is €129 each.";
    assert!(held.html.contains(why), "fewer tickets get the cheaper tier");

    // A change starts from the whole order. Only the camping pitch has a question.
    let date = checkout.html.split("<input type=\"date\" name=\"").nth(1);
    let date = date.and_then(|it| it.split('"').next()).expect("a date");
    let again = ann.press(&checkout, "Change order", &[(date, "2040-07-05")]).await;
    let checkout = ann.press(&again, RESERVE, &[("standing-Friday", "1")]).await;
    assert_eq!(checkout.text().matches("Arrival").count(), 1);
    assert!(
        checkout.html.contains("value=\"2040-07-05\""),
        "the answer moves with its pitch"
    );
    let tickets = ann.press(&checkout, "Pay €278", &[]).await;
    tickets.has("Your tickets are confirmed");
    tickets.has_not("Resell");

    let bens_tickets = ben.press(&bens_checkout, "Pay €258", &[]).await;
    let later = ben.click(&bens_tickets, "Buy extras").await;
    later.has("Camping Sold out");
    let parking = ben.press(&later, "Continue", &[("standing-Parking", "1")]).await;
    parking.has_not("Change order");
    let parked = ben.press(&parking, "Pay €10", &[]).await;
    parked.has("Your order is confirmed");
    parked.has("Parking");
    parked.has_not("Edit attendee details");
    let later = ben.click(&parked, "Buy extras").await;
    let donation = [("standing-Donation", "2")];
    let donation = ben.press(&later, "Continue", &donation).await;
    donation.has_not("transfer");
    let donated = ben.press(&donation, "Pay €10", &[]).await;
    donated.has("Thank you for your donation");
    for page in [donation, donated] {
        page.has_not("icket");
    }

    let giving_back = ann.click(&tickets, "Return tickets").await;
    giving_back.has("Weekend, Child");
    let ids = giving_back.values("ticket");
    let is_camping = |id: &&String| {
        let rest = giving_back.html.split(&**id).nth(1).expect("a line");
        rest.split("</label>").next().expect("its end").contains("Camping")
    };
    let others: Vec<_> = ids
        .iter()
        .filter(|id| !is_camping(id))
        .map(|id| ("ticket", &**id))
        .collect();
    let chosen = ann.press(&giving_back, "Continue", &others).await;
    let button = chosen.html.split("value=\"return\">").nth(1);
    let button = button.and_then(|it| it.split('<').next()).expect("a button");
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
    let waiting = ann.open(&format!("/e/{event}")).await;
    waiting.has("Early €99 Now");
    waiting.has("Join the waiting room");
    assert!(!waiting.html.contains("<select"), "steppers need a turn");
    let room = ann.open(&format!("/e/{event}/seats")).await;
    assert_eq!(room.path, format!("/e/{event}/queue"));
    assert_plain(&room);
    let page = ann.open(&format!("/e/{event}/code?code=friends")).await;
    let list = ann.click(&page, "Choose tickets").await;
    list.has_not("Weekend");
    let both = [("standing-Guests", "2"), ("standing-Parking", "1")];
    let checkout = ann.press(&list, RESERVE, &both).await;
    checkout.has("Total (incl. fees) €50");
    let extras = ann.press(&checkout, "Add or change extras", &[]).await;
    assert!(extras.path.starts_with(&format!("/e/{event}/extras?order=")));

    // A day that is sold has no pass, whatever is reserved on another day.
    let event = festival(&server, |it| it["days"][1]["capacity"] = json!(1)).await;
    let path = format!("/e/{event}/seats");
    let list = ann.open(&path).await;
    let pass = [("standing-Weekend", "1")];
    // The form of earlier releases leads to the extras.
    let earlier = [pass[0], ("action", "take")];
    let mut form = list.clone();
    form.html = form.html.replace(" name=\"action\" value=\"order\"", "");
    let extras = ann.press(&form, RESERVE, &earlier).await;
    let checkout = ann.press(&extras, "Continue", &[]).await;
    ann.press(&checkout, "Pay €99", &[]).await;
    let list = ann.open(&path).await;
    let friday = [("standing-Friday", "1")];
    ann.press(&list, RESERVE, &friday).await;
    let list = ann.open(&path).await;
    list.has("Weekend Fri 6 Sat 7 Sold out");
    list.has_not("€129");

    // Neither does a ticket return whose own capacity is sold.
    let event = festival(&server, |it| it["areas"][1]["capacity"] = json!(1)).await;
    let list = ann.open(&format!("/e/{event}")).await;
    let checkout = ann.press(&list, RESERVE, &friday).await;
    ann.press(&checkout, "Pay €50", &[]).await;
    ann.press(&list, RESERVE, &pass).await;
    ann.open(&list.path).await.has("Friday Fri 6 Sold out");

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
    let checkout = ann.press(&extras, "Continue", &[("standing-Parking", "2")]).await;
    checkout.has("Total (incl. fees) €70");
    let types = ["Adult", "Child", "Adult", "Adult"].map(|name| ("type", name));
    let tickets = ann.press(&checkout, "Pay €70", &types).await;
    tickets.has("Your tickets are confirmed");
}

#[tokio::test]
async fn a_changed_order_keeps_the_latest_decision_about_its_promo_code() {
    let server = TestServer::start().await;
    let event = festival(&server, |_| ()).await;
    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/vouchers");
    for (code, share) in [("SMALL", 1000), ("BIGGER", 5000)] {
        let code = json!({"name": code, "code": code, "discount": {"share": share}, "tickets": 20, "tickets_each": 6});
        server.post(&path, &olga, code).await.expect(201);
    }
    let mut ann = Browser::new(shop(&server, None));
    let token = server.sign_in("ann@example.org").await;
    ann.cookies.insert("usher_session".to_owned(), token);
    let (link, seats) = (format!("/e/{event}/code?code=SMALL"), format!("/e/{event}/seats"));
    ann.open(&link).await;
    let list = ann.open(&seats).await;
    let checkout = ann.press(&list, RESERVE, &[("standing-Friday", "2")]).await;
    checkout.has("Total (incl. fees) €90");

    // The tick is not lost with the page on which it was ticked.
    let ticked = crate::news::unticked_box(&checkout);
    let changes = [("news", &*ticked), ("pay_by", "transfer")];
    let checkout = ann.press(&checkout, "Remove", &changes).await;
    assert!(checkout.path.ends_with("?pay_by=transfer"), "{}", checkout.path);
    assert!(
        checkout
            .html
            .contains(&format!("{ticked}\" autocomplete=\"off\" checked"))
    );
    let list = ann.press(&checkout, "Change order", &[]).await;
    let checkout = ann.press(&list, RESERVE, &[("standing-Parking", "1")]).await;
    checkout.has("Total (incl. fees) €110");

    let checkout = ann.press(&checkout, "Apply", &[("code", "SMALL")]).await;
    let typed = [("code", "BIGGER")];
    let list = ann.press(&checkout, "Change order", &typed).await;
    list.has("Promo code: BIGGER");
    list.has("€25");
    let checkout = ann.press(&list, RESERVE, &[("standing-Parking", "2")]).await;
    checkout.has("Total (incl. fees) €70");

    // A code that is entered later comes first, also if the quantities stay.
    ann.open(&link).await;
    let list = ann.open(&seats).await;
    let checkout = ann.press(&list, RESERVE, &[]).await;
    checkout.has("Total (incl. fees) €110");
    checkout.has("SMALL: €10 off.");
}

#[tokio::test]
async fn a_name_with_a_comma_survives_the_sign_in() {
    let server = TestServer::start().await;
    let event = festival(&server, |it| it["areas"][0]["name"] = json!("Friday, late")).await;
    let mut guest = Browser::new(shop(&server, None));
    let page = guest.open(&format!("/e/{event}")).await;
    let both = [("standing-Friday", "1"), ("standing-Friday, late", "2")];
    let sign_in = guest.press(&page, RESERVE, &both).await;
    sign_in.has("1 × Friday and 2 × Friday, late");
}

#[tokio::test]
async fn resale_is_promised_only_for_areas_that_allow_it() {
    let server = TestServer::start().await;
    let event = festival(&server, |it| it["areas"][4]["audience"] = json!("public")).await;
    let mut ann = crate::passing_on::signed_in(&server, "ann@example.org").await;
    for (area, pay, is_promised) in [
        ("standing-Friday", "Pay €50", false),
        ("standing-Guests", "Pay €20", true),
    ] {
        let page = ann.open(&format!("/e/{event}")).await;
        let checkout = ann.press(&page, RESERVE, &[(area, "1")]).await;
        assert_eq!(checkout.text().contains("resell"), is_promised);
        ann.press(&checkout, pay, &[]).await;
        let mails = server.get("/dev/mails", "").await.expect(200).to_string();
        assert!(mails.contains("return them online"), "{mails}");
        assert_eq!(mails.contains("resell"), is_promised, "{mails}");
    }
}

#[tokio::test]
async fn a_selection_survives_another_tab_and_an_expired_reservation() {
    let server = TestServer::start().await;
    let event = festival(&server, |_| ()).await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open(&format!("/e/{event}")).await;
    let wanted = [("standing-Weekend", "2"), ("standing-Parking", "1")];
    let first_tab = ann.press(&page, RESERVE, &wanted).await;
    ann.press(&page, RESERVE, &[("standing-Friday", "1")]).await;
    ann.cookies.extend(signed_in(&server, "ann").await.cookies);
    let chosen = ann.open(&first_tab.values("return_to")[0]).await;
    let checkout = ann.press(&chosen, RESERVE, &[]).await;
    checkout.has("Total (incl. fees) €208");

    let then = checkout.html.split("data-then=\"").nth(1);
    let then = then.and_then(|it| it.split('"').next()).expect("a path");
    server.backend.advance(601_000);
    ann.press(&checkout, "Pay €208", &[])
        .await
        .has("Your reservation has expired");
    let over = ann.open(&then.replace("&#38;", "&")).await;
    let chosen = ann.click(&over, "Choose tickets").await;
    let checkout = ann.press(&chosen, RESERVE, &[]).await;
    checkout.has("Total (incl. fees) €208");
}

#[tokio::test]
async fn quantities_return_for_a_day_and_a_sold_out_extra_is_named() {
    let server = TestServer::start().await;
    let one_place = json!({"name": "Locker", "kind": "extra", "capacity": 1, "tiers": [{"price": 500}]});
    let event = festival(&server, |it| it["areas"].as_array_mut().expect("areas").push(one_place)).await;
    let path = format!("/e/{event}");
    let wanted = [("standing-Friday", "2"), ("standing-Locker", "1")];
    let (mut ann, mut ben) = (signed_in(&server, "ann").await, signed_in(&server, "ben").await);
    let page = ann.open(&path).await;
    let checkout = ann.press(&page, RESERVE, &wanted).await;
    ann.press(&checkout, "Cancel reservation", &[]).await;
    ben.press(&page, RESERVE, &wanted).await;

    let page = ann.open(&path).await;
    page.has("No longer available, and removed from your selection: 1 × Locker.");
    let checkout = ann.press(&page, RESERVE, &[]).await;
    checkout.has("Total (incl. fees) €100");

    server.backend.advance(25 * 3_600_000);
    ann.cookies.extend(signed_in(&server, "ann").await.cookies);
    let page = ann.open(&path).await;
    ann.press(&page, RESERVE, &[])
        .await
        .has("Choose a quantity in the list.");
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
    let held = laptop.press(&list, RESERVE, &adults).await;
    history.set(&server, held.path.trim_start_matches("/o/"));

    let mut phone = signed_in(&server, "ann").await;
    let list = phone.open(&path).await;
    let children = [("type1-Weekend", "3")];
    let refused = phone.press(&list, RESERVE, &children).await;
    assert_eq!(refused.status, 409);
    laptop.open(&path).await.has("4 × Friday Reserved until");
}

#[tokio::test]
async fn a_donation_has_no_tickets_to_show_while_the_list_of_tickets_lags() {
    let server = TestServer::start().await;
    let history = Arc::new(LatestOrder::default());
    assert!(server.state.history.set(history.clone()).is_ok());
    let path = format!("/e/{}/seats", festival(&server, |_| ()).await);
    let mut ann = signed_in(&server, "ann").await;
    let list = ann.open(&path).await;
    let checkout = ann.press(&list, RESERVE, &[("standing-Donation", "2")]).await;
    ann.press(&checkout, "Pay €10", &[]).await;
    // The order is not listed yet either. Only this browser knows it, and shows it to no other person.
    ann.open("/my").await.has("Gala");
    let mut ben = signed_in(&server, "ben").await;
    for (name, value) in ann.cookies.clone() {
        ben.cookies.entry(name).or_insert(value);
    }
    let empty = ben.open("/my").await;
    empty.has("Your tickets appear here shortly after you buy them.");
    empty.has_not("Gala");

    history.set(&server, checkout.path.trim_start_matches("/o/"));
    let my = ann.open("/my").await;
    assert_eq!(my.text().matches("Gala").count(), 1);
    my.has_not("Show tickets");
}

#[tokio::test]
async fn the_checkout_names_each_type_beside_the_questions_for_it() {
    let server = TestServer::start().await;
    let event = festival(&server, |_| ()).await;
    let mut olga = Browser::new(shop(&server, None));
    let token = server.token("olga", "organizer").await;
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let path = format!("/organizer/events/{event}/questions");
    let form = olga.open(&path).await;
    let size = [
        ("names", "optional"),
        ("text_1", "Size"),
        ("options_1", "S\nM"),
        ("types_1_1", "Child"),
    ];
    olga.press(&form, "Save", &size).await.has("Saved.");
    let form = olga.open(&path).await;
    assert!(form.html.contains(r#"name="types_1_1" value="Child" checked"#));

    let mut ann = signed_in(&server, "ann").await;
    let page = ann.open(&format!("/e/{event}")).await;
    let family = [
        ("standing-Weekend", "1"),
        ("type1-Weekend", "1"),
        ("standing-Donation", "2"),
    ];
    let checkout = ann.press(&page, RESERVE, &family).await;
    checkout.has("Weekend €99 Adult Ticket 1 of 2 Name on the ticket optional Weekend Free");
    checkout.has("Child Ticket 2 of 2 Name on the ticket optional Size S M Donation €10 Total");
    let missing = ann.press(&checkout, "Pay €109", &[]).await;
    missing.has("Some details are missing.");
    let size = missing.html.split("<input type=\"radio\" name=\"").nth(1);
    let size = size.and_then(|it| it.split('"').next()).expect("buttons");
    let tickets = ann.press(&missing, "Pay €109", &[(size, "M")]).await;
    let answers = ann.click(&tickets, "Edit attendee details").await;
    answers.has("Weekend, Child, Ticket 2 Name on the ticket optional Size");
}

#[tokio::test]
async fn names_at_the_counter_stay_with_their_tickets() {
    let server = TestServer::start().await;
    let event = festival(&server, |it| {
        it["about"]["questions"] = json!([{"kind": "name", "text": ""}])
    })
    .await;
    let mut olga = crate::organizer::organizer(&server, "olga").await;
    let empty = olga.open(&format!("/organizer/events/{event}/counter")).await;
    let friday = olga.enter(&empty, &[("area-1-0", "2")]).await;
    let id = friday.html.split("name=\"a.0.").nth(1);
    let id = id.and_then(|it| it.split('"').next()).expect("a field");
    let fields = [0, 1, 2, 3].map(|at| format!("a.{at}.{id}"));
    let names = |page: &Page| Vec::from_iter(fields.iter().flat_map(|it| page.values(it)));

    let typed = [("area-0-0", "1"), (&*fields[0], "Ann"), (&*fields[1], "Ben")];
    let with_pass = olga.enter(&friday, &typed).await;
    assert_eq!(names(&with_pass), ["", "Ann", "Ben"]);
    let too_many = olga
        .enter(&with_pass, &[("area-1-0", "13"), (&fields[0], "Cleo")])
        .await;
    assert!(too_many.values("order").is_empty());
    let with_child = olga.enter(&too_many, &[("area-1-0", "2"), ("area-0-1", "1")]).await;
    assert_eq!(names(&with_child), ["Cleo", "", "Ann", "Ben"]);
    let adult = [("area-0-0", "2"), ("area-0-1", "0"), (&*fields[1], "Dan")];
    let retyped = olga.enter(&with_child, &adult).await;
    assert_eq!(names(&retyped), ["Cleo", "Dan", "Ann", "Ben"]);
    let without_passes = olga.enter(&retyped, &[("area-0-0", "0")]).await;
    assert_eq!(names(&without_passes), ["Ann", "Ben"]);
}

#[tokio::test]
async fn many_tickets_are_grouped_by_day_and_only_unchosen_extras_are_folded() {
    let server = TestServer::start().await;
    let many = |it: &mut Value| {
        let areas = it["areas"].as_array_mut().expect("areas");
        for number in 1..=6 {
            let tiers = json!([{"price": 1000}]);
            areas.push(json!({"name": format!("Stage {number}"), "days": ["Friday"], "tiers": tiers}));
            areas.push(json!({"name": format!("Shirt {number}"), "kind": "extra", "capacity": 99, "tiers": tiers}));
        }
    };
    let path = format!("/e/{}/seats", festival(&server, many).await);
    let mut guest = Browser::new(shop(&server, None));
    let page = guest.open(&path).await;
    page.has("Passes Fri 6 Sat 7 Extras Passes Weekend");
    page.has("Friday 6 July Friday");
    page.has("Saturday 7 July Saturday");
    page.has("3 more extras Shirt 4");
    let chosen = guest.open(&format!("{path}?standing=1%20Shirt%204")).await;
    chosen.has("2 more extras Shirt 5");
}
