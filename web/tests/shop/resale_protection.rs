//! The defaults and the switch against resellers: four tickets per person with a waiting room, and "Protect against
//! resale".

use catalogue::backend::Backend;
use serde_json::json;
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::new_event::{events, first_step};
use crate::organizer::organizer;
use crate::signed_in;

const PROTECT: (&str, &str) = ("protect", "1");
const WAITING_ROOM: [(&str, &str); 1] = [("queue", "lot")];
const TOUR: [(&str, &str); 2] = [("date-2", "2030-03-17"), ("opens", "2030-01-10T10:00")];
const TERMS: &str = "each visitor has to show an ID with the name on the ticket";

/// Opens a page of the draft to which `page` belongs, and saves it with these changes.
async fn edit(olga: &mut Browser, page: &Page, tail: &str, changes: &[(&str, &str)]) -> Page {
    let draft = Vec::from_iter(page.path.split('/').take(4)).join("/");
    let form = olga.open(&format!("{draft}{tail}")).await;
    olga.enter(&form, changes).await
}

async fn limits(olga: &mut Browser, page: &Page) -> [String; 2] {
    let draft = Vec::from_iter(page.path.split('/').take(4)).join("/");
    let prices = olga.open(&format!("{draft}/prices")).await;
    ["limit", "order_limit"].map(|field| prices.values(field).concat())
}

#[tokio::test]
async fn a_waiting_room_lowers_the_default_limit_and_keeps_a_chosen_one() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    for (typed, expected) in [
        (None, ["4", ""]),
        (Some(("limit", "6")), ["6", ""]),
        (Some(("order_limit", "2")), ["4", "2"]),
        (Some(("order_limit", "6")), ["10", "6"]),
    ] {
        let preview = first_step(&mut olga, "", &[]).await;
        assert_eq!(limits(&mut olga, &preview).await, ["10", ""]);
        if let Some(typed) = typed {
            edit(&mut olga, &preview, "/prices", &[typed]).await;
        }
        edit(&mut olga, &preview, "", &WAITING_ROOM).await;
        assert_eq!(limits(&mut olga, &preview).await, expected);
        edit(&mut olga, &preview, "/prices", &[("limit", "10")]).await;
        edit(&mut olga, &preview, "", &[("town", "Bern")]).await;
        assert_eq!(limits(&mut olga, &preview).await[0], "10");
    }

    let festival = [("last_day", "2030-03-16")];
    let areas = first_step(&mut olga, "?kind=festival", &festival).await;
    edit(&mut olga, &areas, "", &WAITING_ROOM).await;
    assert_eq!(limits(&mut olga, &areas).await, ["4", ""]);

    let form = olga.open("/organizer/new?kind=tour").await;
    form.has("4 tickets per person");
    let tour = first_step(&mut olga, "?kind=tour", &TOUR).await;
    assert_eq!(limits(&mut olga, &tour).await, ["4", ""]);
    edit(&mut olga, &tour, "/prices", &[("limit", "10")]).await;
    edit(&mut olga, &tour, "", &WAITING_ROOM).await;
    assert_eq!(limits(&mut olga, &tour).await, ["10", ""]);
}

#[tokio::test]
async fn all_nights_of_a_tour_are_protected_together() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let preview = first_step(&mut olga, "?kind=tour", &[TOUR[0], TOUR[1], PROTECT]).await;
    let refused = edit(&mut olga, &preview, "", &[("law", "US")]).await;
    refused.has("so they cannot be protected against resale");
    let refused = edit(&mut olga, &preview, "/questions", &[("names", "optional")]).await;
    refused.has("needs a required name on all tickets");
    let preview = edit(&mut olga, &preview, "", &[("town", "Bern")]).await;
    olga.publish(&preview).await;
    let are_protected = |is_on: bool| {
        let nights = server.backend.events();
        assert_eq!(nights.len(), 2);
        for night in nights {
            assert_eq!(night.details.has_resale_protection, is_on);
            assert_eq!(night.plan.rules.after_sale.is_personal, is_on);
            assert_eq!(night.plan.rules.buyer_seats_max, 4);
        }
    };
    are_protected(true);

    let id = events(&server).await[0]["event_id"].clone();
    let path = format!("/organizer/events/{}", id.as_str().expect("an id"));
    let stale = olga.open(&path).await;
    let refused = olga.enter(&stale, &[("personal", "")]).await;
    refused.has("Turn that off first.");
    olga.enter(&stale, &[("protect", ""), ("dates", "all")]).await;
    are_protected(false);
    // A colleague's page from before does not turn it on again, and one from now does not turn it off.
    olga.enter(&stale, &[("description", "Loud")]).await;
    assert_eq!(events(&server).await[0]["about"]["description"], "Loud");
    are_protected(false);
    let stale = olga.open(&path).await;
    olga.enter(&stale, &[PROTECT, ("dates", "all")]).await;
    olga.enter(&stale, &[("description", "Quiet")]).await;
    assert_eq!(events(&server).await[0]["about"]["description"], "Quiet");
    are_protected(true);
}

#[tokio::test]
async fn a_buyer_reads_the_terms_before_paying_and_cannot_edit_the_name() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| {
            event["about"] = json!({"starts_at": "2030-03-15T19:00:00Z", "resale_protection": true});
            event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 10, "price": 5000}]);
        })
        .await;
    let mut ann = signed_in(&server, "ann").await;
    ann.open(&format!("/e/{event}")).await.has(TERMS);
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    let unfolded = checkout.html.split("<details class=\"small\">").next();
    assert!(unfolded.is_some_and(|it| it.contains(TERMS)));
    let fields = checkout.html.split("name=\"a.").skip(1);
    let fields = fields.filter_map(|rest| Some(format!("a.{}", rest.split_once('"')?.0)));
    let fields = Vec::from_iter(fields);
    let names = [(&*fields[0], "Ann Ost"), (&*fields[1], "Ben Ost")];
    let tickets = ann.press(&checkout, "Pay €100", &names).await;
    tickets.has("Ticket code available on");
    tickets.has("Resell tickets");
    tickets.has_not("Transfer tickets");

    let answers = ann.click(&tickets, "Edit attendee details").await;
    assert_eq!(answers.html.matches(" readonly").count(), 2);
    let refused = ann.press(&answers, "Save", &[(&fields[1], "Zoe")]).await;
    refused.has("Only the box office can change this name.");
    let answers = ann.open(&answers.path).await;
    assert_eq!(answers.values(&fields[1]), ["Ben Ost"]);
}

#[tokio::test]
async fn a_refused_change_of_the_protection_leaves_nothing_behind() {
    let server = TestServer::start().await;
    let event = server
        .event(|event| {
            event["about"] = json!({"starts_at": "2030-03-15T19:00:00Z", "time_zone": "Europe/Berlin"});
            event["sections"] = json!([{"name": "A", "rows": 2, "seats_per_row": 10, "price": 6800}]);
        })
        .await;
    signed_in(&server, "ann").await.buy(&event).await;
    let mut olga = organizer(&server, "olga").await;
    let rules = async || events(&server).await[0]["about"]["after_sale"].clone();
    let before = rules().await;
    for (name, why) in [
        ("Play", "the protection can no longer be turned on"),
        ("", "Protect against resale"),
    ] {
        let form = olga.open(&format!("/organizer/events/{event}")).await;
        let refused = olga.enter(&form, &[PROTECT, ("name", name)]).await;
        assert_eq!(refused.status, 422);
        refused.has(why);
        let saved = olga.enter(&refused, &[("protect", ""), ("name", "Play")]).await;
        assert_eq!(saved.status, 200);
        assert_eq!(rules().await, before);
    }

    // The same holds for turning it off.
    let preview = first_step(&mut olga, "", &[PROTECT]).await;
    let refused = edit(&mut olga, &preview, "", &[("protect", ""), ("zone", "?")]).await;
    assert_eq!(refused.status, 422);
    let saved = olga.enter(&refused, &[PROTECT, ("zone", "Europe/Berlin")]).await;
    assert_eq!(saved.status, 200);
}

#[tokio::test]
async fn buyers_learn_before_paying_which_tickets_cannot_be_resold() {
    const PROMISE: &str = "you can resell your tickets here";
    const NEITHER: &str = "Tickets can be neither transferred nor resold.";
    let server = TestServer::start().await;
    let mut ann = signed_in(&server, "ann").await;
    let tiers = json!([{"name": "Early", "price": 1200, "quantity": 5}, {"name": "Regular", "price": 1600}]);
    let floor = json!({"name": "Floor", "capacity": 30, "tiers": tiers});
    let balcony = json!({"name": "Balcony", "capacity": 30, "tiers": [{"price": 2000}]});
    let protected = async |areas: serde_json::Value| {
        let change = |event: &mut serde_json::Value| {
            event["about"] = json!({"starts_at": "2030-03-15T19:00:00Z", "resale_protection": true});
            event["sections"] = json!([]);
            event["areas"] = areas;
        };
        format!("/e/{}", server.event(change).await)
    };
    let page = ann.open(&protected(json!([floor])).await).await;
    page.has(NEITHER);
    page.has_not(PROMISE);

    let mixed = protected(json!([floor, balcony])).await;
    ann.open(&mixed).await.has("Some tickets cannot be resold.");
    let (early, plain) = (("standing-Floor", "1"), ("standing-Balcony", "1"));
    for (buyer, chosen, warning, is_promised) in [
        ("ben", &[early][..], Some(NEITHER), false),
        ("cat", &[early, plain], Some("cannot be resold: Floor."), true),
        ("dan", &[plain], None, true),
    ] {
        let mut buyer = signed_in(&server, buyer).await;
        let page = buyer.open(&mixed).await;
        let checkout = buyer.press(&page, "Reserve and continue", chosen).await;
        assert_eq!(checkout.text().contains(PROMISE), is_promised);
        let (_, terms) = checkout.html.split_once(TERMS).expect("the terms");
        let (terms, _) = terms.split_once("</p>").expect("their end");
        match warning {
            Some(warning) => {
                assert!(terms.contains(warning), "{terms}");
                assert!(terms.contains("cannot be returned online"), "{terms}");
            }
            None => checkout.has_not("resold"),
        }
    }

    let mut olga = organizer(&server, "olga").await;
    let form = olga.open("/organizer/new").await;
    form.has("allow returns to give their buyers a way out");
    let fields = [
        PROTECT,
        ("capacity", "300"),
        ("price", "16"),
        ("early", "1"),
        ("early_price", "12"),
        ("early_quantity", "100"),
    ];
    let updated = olga.press(&form, "Update", &fields).await;
    updated.has("Not allowed. No returns or resale");
}
