//! The box office blocks a row, moves the people who sit there, and gives tickets away.

use serde_json::json;

use crate::browser::{Browser, Page};
use crate::support::{Placement, TestServer, in_both_placements};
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

/// Buys the two best seats, which are in the first row.
async fn buy(server: &TestServer, event: &str, name: &str) -> Page {
    let mut buyer = signed_in(server, name).await;
    let seats = buyer.open(&format!("/e/{event}/seats")).await;
    let checkout = buyer.find(&seats, &[]).await;
    buyer.press(&checkout, "Pay €136", &[]).await
}

in_both_placements!(a_row_is_cleared_without_scripts_and_pressing_again_moves_nobody);
async fn a_row_is_cleared_without_scripts_and_pressing_again_moves_nobody(placement: Placement) {
    let server = placement.server().await;
    let (mut olga, event) = office(&server).await;
    for name in ["ann", "ben"] {
        buy(&server, &event, name)
            .await
            .has("Your tickets are confirmed");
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
    let moved = olga
        .press(&moving, "Move them now", &[("move", &first)])
        .await;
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
    let day = day.to_zoned(jiff::tz::TimeZone::UTC).date() + jiff::Span::new().days(5);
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
    let asked = olga
        .press(&page, "Review", &[("names", "Press\nNoor")])
        .await;
    asked.has("Column 1: Press");
    let skipped = [("status-1-0", "void:1:press"), ("rows", "Stalls 2: 1")];
    olga.press(&asked, "Review", &skipped)
        .await
        .has("Issue 1 ticket");
    let asked = olga
        .press(&page, "Review", &[("names", "Ada and Ben Quill")])
        .await;
    asked.has("“Ada and Ben Quill” may be several people.");
    let counted = [
        ("party-0", "tickets:2:ada and ben quill"),
        ("rows", "Stalls 2: 1-2"),
    ];
    olga.press(&asked, "Review", &counted)
        .await
        .has("Issue 2 tickets");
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
    let refused = olga
        .press(&checked, "Issue 4 tickets", &[("names", &*long)])
        .await;
    refused.has("This name is too long or cannot be printed: nnn");
    let again = olga.press(&checked, "Issue 4 tickets", &[]).await;
    again.has("Issued: 4.");

    let token = server.token("olga", "organizer").await;
    let list = format!("/api/v1/organizer/lists/attendees?events={event}");
    let list = server.get(&list, &token).await.expect(200);
    assert_eq!(list["count"], 4, "a second press gives nothing: {list}");

    // A file, and the best places of a price.
    let page = olga
        .open(&format!("/organizer/events/{event}/guests"))
        .await;
    let list = "First night\n\nName;Firma;E-Mail;Wunsch\nÅse Öst;Post;ase@example.org;3\n";
    let checked = olga
        .upload(&page, &[("zone", "1")], ("guests.csv", list.as_bytes()))
        .await;
    checked.has("Åse Öst , by email ase@example.org");
    // A correction is shown before it is carried out.
    let corrected = olga
        .press(
            &checked,
            "Issue 1 ticket",
            &[("column-4", "column:4:quantity")],
        )
        .await;
    corrected.has_not("Issued");
    let given = olga.press(&corrected, "Issue 3 tickets", &[]).await;
    given.has_not("guests.csv");
    given.has("Issued: 3.");
}
