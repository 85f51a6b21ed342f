//! The box office blocks a row, moves the people who sit there, and gives tickets away.

use serde_json::json;
use test_server::{Placement, TestServer, in_both_placements};

use crate::browser::Browser;
use crate::organizer::sign_in;
use crate::{shop, signed_in};

/// A browser of the organizer, and the id of an event with three rows.
async fn office(server: &TestServer) -> (Browser, String) {
    let change = |event: &mut serde_json::Value| {
        event["name"] = json!("The Night Ferry");
        event["sections"] = json!([
            {"name": "Stalls", "rows": 3, "seats_per_row": 10, "price": 6800},
            {"name": "Floor", "capacity": 30, "price": 850},
        ]);
    };
    let event = server.placed_event(change).await;
    let mut browser = Browser::new(shop(server, None));
    let token = server.token("olga", "organizer").await;
    browser.cookies.insert("usher_organizer".to_owned(), token);
    (browser, event)
}

in_both_placements!(a_row_is_cleared_without_scripts_and_pressing_again_moves_nobody);
async fn a_row_is_cleared_without_scripts_and_pressing_again_moves_nobody(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, event) = office(&server).await;
    for name in ["ann", "ben"] {
        signed_in(&server, name).await.buy(&event).await;
    }
    let page = olga.open(&format!("/organizer/events/{event}/seats")).await;
    let refused = olga.press(&page, "Next", &[("rows", "Stalls 9")]).await;
    assert_eq!(refused.status, 422);
    refused.has("The hall has no such seats: Stalls 9");
    let none = olga.press(&refused, "Next", &[("rows", "")]).await;
    none.has("Choose at least one seat.");
    let chosen = olga.press(&none, "Next", &[("rows", "stalls row 1")]).await;
    chosen.has("10 seats");
    chosen.has("6 available");
    chosen.has("4 sold");

    let moving = olga.click(&chosen, "Reseat attendees").await;
    moving.has("2 orders");
    assert_eq!(moving.values("move").len(), 2);
    // One of them stays for now.
    let first = moving.values("move")[0].clone();
    let moved = olga.press(&moving, "Move them now", &[("move", &first)]).await;
    moved.has("Orders with new seats: 1.");
    moved.has("1 order");
    let again = olga.press(&moving, "Move them now", &[]).await;
    again.has("Orders with new seats: 2.");
    again.has("There are no ticket holders in these seats.");

    let seats = olga.click(&again, "Choose other seats").await;
    seats.has("10 not for sale");
    let released = olga.press(&seats, "Put on sale", &[]).await;
    released.has("These seats are for sale.");
    released.has("10 available");
    let blocked = olga.press(&released, "Block", &[]).await;
    blocked.has("10 not for sale");

    // A school pays later, and leaves no address.
    let form = olga.click(&blocked, "Reserve until a date").await;
    let nobody = olga.press(&form, "Reserve", &[]).await;
    nobody.has("Enter a name of up to 200 characters.");
    let day = jiff::Timestamp::from_second(server.now_s() as i64).expect("a time");
    let day = day.to_zoned_datetime(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(5);
    let school = [("name", "Hill School"), ("until", &*day.to_string())];
    let kept = olga.press(&nobody, "Reserve", &school).await;
    kept.has("The tickets are reserved.");
    kept.has("Hill School");
    let found = olga.open("/organizer/orders?text=hill").await;
    found.has("Hill School");
    let moving = format!("/organizer/events/{event}/reseat?rows=Stalls%201");
    olga.open(&moving).await.has("Hill School");
    // A colleague still has the pages from before a change.
    let form = olga.click(&kept, "Extend, move or change").await;
    olga.enter(&form, &[("count-0", "9")]).await.has("9 × ");
    let kept = olga.click(&kept, "Extend, move or change").await;
    kept.has("This is its current state.");
    let freed = olga.press(&kept, "Cancel reservation", &[]);
    freed.await.has("The seats were released.");
}

in_both_placements!(guests_of_a_list_get_a_free_ticket_each);
async fn guests_of_a_list_get_a_free_ticket_each(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, event) = office(&server).await;
    let path = format!("/organizer/events/{event}/guests?rows=Stalls%202:%201-3");
    let page = olga.open(&path).await;
    let asked = olga.press(&page, "Review", &[("names", "Press\nNoor")]).await;
    asked.has("Column 1: Press");
    let skipped = [("status-1-0", "void:1:press"), ("rows", "Stalls 2: 1")];
    olga.press(&asked, "Review", &skipped).await.has("Issue 1 ticket");
    let asked = olga.press(&page, "Review", &[("names", "Ada and Ben Quill")]).await;
    asked.has("“Ada and Ben Quill” may be several people.");
    let counted = [("party-0", "tickets:2:ada and ben quill"), ("rows", "Stalls 2: 1-2")];
    olga.press(&asked, "Review", &counted).await.has("Issue 2 tickets");
    let wrong = [("names", "Noor\nJan, jan@")];
    let refused = olga.press(&page, "Review", &wrong).await;
    refused.has("Line 2: “Jan, jan@” must contain exactly one valid email address.");
    let names = "Noor Haddad, noor@example.org\nJan <Olsen>\nMeike\nTove";
    let refused = olga.press(&refused, "Review", &[("names", names)]).await;
    refused.has("There are 4 tickets and 3 seats.");
    let seats = [("rows", "Stalls 2: 1-4")];
    let checked = olga.press(&refused, "Review", &seats).await;
    checked.has("Noor Haddad : Stalls, Row 2, Seat 1, by email noor@example.org");
    checked.has("Meike : Stalls, Row 2, Seat 3, to print");
    let given = olga.press(&checked, "Issue 4 tickets", &[]).await;
    given.has("Issued: 4.");
    let long = "n".repeat(201);
    let refused = olga.press(&checked, "Issue 4 tickets", &[("names", &*long)]).await;
    refused.has("This name is too long or cannot be printed: nnn");
    let again = olga.press(&checked, "Issue 4 tickets", &[]).await;
    again.has("Issued: 4.");

    let token = server.token("olga", "organizer").await;
    let list = format!("/api/v1/organizer/lists/attendees?events={event}");
    let list = server.get(&list, &token).await.expect(200);
    assert_eq!(list["count"], 4, "a second press gives nothing: {list}");

    // A file, and the best places of a price.
    let page = olga.open(&format!("/organizer/events/{event}/guests")).await;
    let list = "First night\n\nName;Firma;E-Mail;Wunsch\nÅse Öst;Post;ase@example.org;3\n";
    let checked = olga
        .upload(&page, &[("zone", "1")], ("guests.csv", list.as_bytes()))
        .await;
    checked.has("Åse Öst , by email ase@example.org");
    // A correction is shown before it is carried out.
    let corrected = olga
        .press(&checked, "Issue 1 ticket", &[("column-4", "column:4:quantity")])
        .await;
    corrected.has_not("Issued");
    let given = olga.press(&corrected, "Issue 3 tickets", &[]).await;
    given.has_not("guests.csv");
    given.has("Issued: 3.");
}

#[tokio::test]
async fn seats_get_a_name_and_a_time_which_a_cashier_only_reads() {
    let server = TestServer::start().await;
    let (mut olga, event) = office(&server).await;
    let zone = json!({"about": {"time_zone": "Europe/Berlin"}});
    let (token, api) = (
        olga.cookies["usher_organizer"].clone(),
        format!("/api/v1/events/{event}"),
    );
    server.patch(&api, &token, zone).await.expect(200);
    let seats = format!("/organizer/events/{event}/seats");
    let chosen = olga.open(&format!("{seats}?rows=Stalls%202")).await;
    let time = ("release_at", "2099-07-01T18:00");
    let nameless = olga.enter(&chosen, &[time]).await;
    nameless.has("Enter a name to set a release time.");
    let blocked = olga.enter(&nameless, &[("block", "Press <b>")]).await;
    blocked.has("10 in “Press <b>”");
    let stored = server.get(&format!("{api}/blocks"), &token).await.expect(200);
    assert_eq!(stored["blocks"][0]["release_at"], "2099-07-01T16:00:00.000Z");

    let blocks = olga.click(&blocked, "Named blocks").await;
    assert!(!blocks.html.contains("Press <b>"));
    let map = olga.click(&blocks, "Add seats").await;
    let chosen = olga.press(&map, "Next", &[("rows", "Stalls 3: 1-2")]).await;
    olga.press(&chosen, "Block", &[]).await;
    let blocks = olga.open(&blocks.path).await;
    blocks.has("12 seats");
    blocks.has("2099, 18:00");
    let past = olga.enter(&blocks, &[("time-0", "2020-01-01T10:00")]).await;
    past.has("Enter a time in the future");
    let blocks = olga.enter(&past, &[("time-0", "")]).await;
    blocks.has("No release time");

    let name = json!({"revision": 0, "face": {"name": "Barn"}});
    server.patch("/api/v1/house", &token, name).await.expect(200);
    let invitation = json!({"email": "cleo@example.org", "role": "cashier"});
    let invited = server.post("/api/v1/house/members", &token, invitation).await;
    invited.expect(201);
    let mut cleo = Browser::new(shop(&server, None));
    let start = cleo.open("/organizer").await;
    sign_in(&server, &mut cleo, &start, "cleo@example.org").await;
    let read = cleo.open(&format!("{seats}/blocks")).await;
    read.has("12 seats");
    read.has_not("Release now");
    let chosen = cleo.click(&read, "Select these seats").await;
    chosen.has("12 not for sale");
    chosen.has_not("Put on sale");
    let sale = json!({"event_id": event, "seat_ids": ["Stalls-2-1"], "name": "Noor"});
    let order = server.post("/api/v1/organizer/orders", &token, sale).await.expect(201);
    let order = format!("/organizer/orders/{}", order["order_id"].as_str().expect("an id"));
    let cash = json!({"method": "cash"});
    server
        .post(&format!("/api/v1{order}/pay"), &token, cash)
        .await
        .expect(200);
    let (of_admin, of_cashier) = (olga.open(&order).await, cleo.open(&order).await);
    assert!(of_cashier.html.contains("tickets.pdf"));
    for action in ["refund", "refund_amount", "move", "exchange"] {
        let button = format!("value=\"{action}\"");
        assert!(of_admin.html.contains(&button), "{action}");
        assert!(!of_cashier.html.contains(&button), "{action}");
    }

    let released = olga.press(&blocks, "Release now", &[]).await;
    released.has("This event has no named blocks.");
    let again = olga.press(&blocks, "Release now", &[]).await;
    again.has("This block no longer exists.");
}
