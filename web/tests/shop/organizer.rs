//! An organizer writes an event down, looks it over and publishes it, without scripts. Whatever is refused stays in the
//! form.

use api_types::drafts::DraftView;
use axum::body::Body;
use base::people::profile::Profile;
use catalogue::backend::Backend;
use http::Request;
use locale::Language;
use people::address::Address;
use people::{PeopleCommand, Roles, StaffRole};
use test_server::TestServer;

use crate::browser::{Browser, HOST, Page};
use crate::{shop, signed_in};

const HALL: &str = "row,number,category\nA,1-10,Front\nB,1-10,Front\nC,1-12,Back\n";

/// A browser with an organizer's session.
pub async fn organizer(server: &TestServer, name: &str) -> Browser {
    let mut browser = Browser::new(shop(server, None));
    let token = server.token(name, "organizer").await;
    browser.cookies.insert("usher_organizer".to_owned(), token);
    browser
}

/// What `usher staff add` does.
async fn make_organizer(server: &TestServer, email: &str) {
    let address = Address::parse(email).expect("an address");
    let profile = Profile::new(address.to_string(), Language::EN);
    let command = PeopleCommand::SetRoles {
        person: server.state.config.people.person_id(&address),
        roles: Roles::default().with(StaffRole::Organizer),
        profile: server.context.seal_profile(&profile),
    };
    let deadline = std::time::Duration::from_secs(1);
    let set = server.backend.propose_people(None, command, deadline).await;
    set.expect("in this process").outcome.expect("valid");
}

/// Signs in on the sign-in page with the code from the newest mail.
pub async fn sign_in(server: &TestServer, browser: &mut Browser, page: &Page, email: &str) -> Page {
    let page = browser.press(page, "Send me a code", &[("email", email)]).await;
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    let code = subject.split(' ').next().expect("a code");
    browser.press(&page, "Sign in", &[("code", code)]).await
}

const EVENING: [(&str, &str); 7] = [
    ("name", "Antigone <live>"),
    ("venue", "Old Theatre"),
    ("zone", "Europe/Berlin"),
    ("starts", "2030-03-05T19:30"),
    ("doors", "2030-03-05T18:45"),
    ("description", "By Sophocles.\r\n\r\nDirected by the house."),
    ("town", "Lindhaven"),
];

/// The form with all details of an empty draft, which is created through the API.
pub async fn long_form(browser: &mut Browser) -> Page {
    let (path, token) = ("/api/v1/drafts", &browser.cookies["usher_organizer"]);
    let request = Request::post(path)
        .header("host", HOST)
        .header("authorization", format!("Bearer {token}"))
        .header("content-type", "application/json");
    let request = request.body(Body::from("{}")).expect("a request");
    let created = browser.send(path, request).await;
    let draft: DraftView = serde_json::from_str(&created.html).expect("a draft");
    browser.open(&format!("/organizer/drafts/{}", draft.draft_id)).await
}

/// A draft with name, place and time. Returns the page with its prices.
async fn begin(browser: &mut Browser) -> Page {
    let page = long_form(browser).await;
    browser.press(&page, "Next: prices", &EVENING).await
}

#[tokio::test]
async fn organizers_find_their_pages_and_others_learn_what_is_missing() {
    let server = TestServer::start().await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/organizer").await;
    page.has("For organizers. To protect your events");
    let refused = sign_in(&server, &mut ann, &page, "ann@example.org").await;
    assert_eq!((refused.status.as_u16(), &*refused.path), (403, "/organizer"));
    refused.has("ann@example.org is not registered as an organizer.");
    refused.has("usher staff add ann@example.org --role organizer");
    assert!(!ann.open("/").await.html.contains("href=\"/organizer\""));
    ann.open("/account").await.has_not("Your events");

    make_organizer(&server, "ann@example.org").await;
    let account = ann.open("/account").await;
    let page = ann.click(&account, "Go to your events").await;
    assert_eq!(page.values("email"), ["ann@example.org"], "it is known");
    let events = sign_in(&server, &mut ann, &page, "ann@example.org").await;
    events.has("Nothing here yet.");
    let shop_page = ann.open("/").await;
    assert!(shop_page.html.contains("href=\"/organizer\""), "the menu");
    // The buyer's session is still there.
    ann.open("/account").await.has("ann@example.org");

    let events = ann.open("/organizer").await;
    ann.press(&events, "Sign out", &[]).await;
    assert!(ann.cookies.is_empty(), "{:?}", ann.cookies);
}

#[tokio::test]
async fn an_admin_is_offered_a_passkey_and_can_work_without_one() {
    let server = TestServer::with_config(|config| {
        config.shop.public_url = Some("http://shop.example".to_owned());
    })
    .await;
    make_organizer(&server, "ann@example.org").await;
    let mut ann = Browser::new(shop(&server, None));
    let page = ann.open("/organizer").await;
    let home = sign_in(&server, &mut ann, &page, "ann@example.org").await;
    home.has("Nothing here yet.");
    let is_offered = |page: &Page| page.html.contains("data-passkey=\"create\"");
    assert!(is_offered(&home));
    let declined = [("action", "no_passkey")];
    let home = ann.press(&home, "Add a passkey", &declined).await;
    home.has("Nothing here yet.");
    assert!(!is_offered(&home));
}

#[tokio::test]
async fn an_evening_with_places_only_is_on_sale_after_three_pages() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = long_form(&mut olga).await;
    let wrong = [
        ("name", "Antigone"),
        ("starts", "2030-03-05T19:30"),
        ("doors", "2030-03-05T20:45"),
        ("zone", "Berlin"),
    ];
    let refused = olga.press(&page, "Next: prices", &wrong).await;
    assert_eq!(refused.status, 422);
    refused.has("Please check the marked fields.");
    refused.has("Enter a time zone as in Europe/Berlin.");
    refused.has("Doors must open before the event starts.");
    refused.has("This field is required.");
    assert_eq!(refused.values("starts"), ["2030-03-05T19:30"]);
    assert_eq!(refused.values("name"), ["Antigone"]);
    assert_eq!(olga.open(&page.path).await.values("name"), [""]);

    let prices = olga.press(&refused, "Next: prices", &EVENING).await;
    assert!(prices.path.ends_with("/prices"), "{}", prices.path);
    let lines = [
        ("section-0", "Stalls"),
        ("places-0", "120"),
        ("price-0-0", "65,00 €"),
        ("price-0-1", "40"),
        ("section-1", "Gallery"),
        ("places-1", "some"),
        ("price-1-0", "0.65"),
    ];
    let refused = olga.press(&prices, "Next: preview", &lines).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter a whole number above 0.");
    assert_eq!(refused.values("price-0-0"), ["65,00 €"], "nothing is lost");
    // A price without a name for its ticket type.
    refused.has("This field is required.");
    let mended = [("type-1", "Reduced"), ("places-1", "40"), ("price-1-1", "1")];
    let preview = olga.press(&refused, "Next: preview", &mended).await;
    preview.has("Antigone <live>");
    preview.has("Tuesday 5 March 2030, 19:30");
    assert!(preview.html.contains("Gallery costs €0.65, and others cost €65."));
    assert!(
        preview
            .html
            .contains("Gallery: Reduced costs €1, more than the full price of €0.65.")
    );
    assert!(preview.html.contains("The sale starts as soon as you publish."));
    // Nobody else sees it.
    let guest = Browser::new(shop(&server, None)).open("/").await;
    guest.has("No upcoming events");

    let prices = olga.click(&preview, "Change prices").await;
    assert_eq!(prices.values("price-1-0"), ["0.65"]);
    let right = [("price-1-0", "25"), ("price-1-1", "")];
    let missing = olga.press(&prices, "Next: preview", &right).await;
    missing.has("The price is missing.");
    let right = [("price-1-1", "15")];
    let preview = olga.press(&missing, "Next: preview", &right).await;
    assert!(
        !preview.html.contains(" costs ") && !preview.html.contains(" is free, "),
        "all prices fit each other"
    );
    assert!(
        preview
            .html
            .contains("160 tickets, €8,800 if all are sold at the full price.")
    );
    let event = olga.publish(&preview).await;
    assert!(event.html.contains("<strong>Antigone &#60;live&#62;</strong>"));
    event.has("On sale");
    let again = olga.publish(&preview).await;
    assert_eq!(again.path, event.path, "a double click publishes once");
    let events = olga.open("/organizer").await;
    events.has("Tickets sold: 0 of 160 0% No sales yet");
    events.has_not("Drafts");

    server.backend.advance(60_000);
    let mut buyer = signed_in(&server, "bob").await;
    let page = buyer.open("/").await;
    let list = buyer.click(&page, "Choose tickets").await;
    let two = [("standing-Stalls", "2")];
    buyer.press(&list, "Continue", &two).await.has("Checkout");
    olga.open(&event.path).await.has("0 sold 2 reserved 158 available");
}

#[tokio::test]
async fn a_hall_plan_is_mended_with_its_faults_and_has_a_price_for_each_category() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = long_form(&mut olga).await;
    let hall = olga.press(&page, "Upload a seating plan", &EVENING[..3]).await;
    hall.has("Upload your seating plan");
    let none = olga.upload(&hall, &[("name", "Barn")], ("", b"")).await;
    none.has("Choose a file.");
    let twice = format!("{HALL}C,12,Back\n");
    let refused = olga
        .upload(&hall, &[("name", "")], ("barn.csv", twice.as_bytes()))
        .await;
    assert_eq!(refused.status, 422);
    refused.has("This plan cannot be used yet");
    refused.has("Row C, Seat 12");
    let brought = olga.upload(&hall, &[("name", "")], ("barn.csv", HALL.as_bytes())).await;
    brought.has("barn Capacity: 32");
    brought.has("Front Capacity: 20");
    let prices = olga.click(&brought, "Next: prices").await;
    prices.has("Front Capacity: 20");
    let one = [("price-0-0", "40")];
    let missing = olga.press(&prices, "Next: preview", &one).await;
    missing.has("The price is missing.");
    let both = [("price-1-0", "30")];
    let not_ready = olga.press(&missing, "Next: preview", &both).await;
    // The draft was begun without a time, which an event can lack.
    not_ready.has_not("Something is missing");
    assert!(not_ready.html.contains("The event has no date."));
    let event = olga.publish(&not_ready).await;
    event.has("0 sold 0 reserved 32 available");
    event.has("Back");
}

#[tokio::test]
async fn two_people_who_edit_a_draft_are_told() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let prices = begin(&mut olga).await;
    let path = prices.path.trim_end_matches("/prices").to_owned();
    let mut laptop = organizer(&server, "olga").await;
    let (here, there) = (olga.open(&path).await, laptop.open(&path).await);
    laptop.press(&there, "Save for later", &[("town", "Northhaven")]).await;
    let told = olga.press(&here, "Save for later", &[("town", "Southhaven")]).await;
    told.has("Someone else has changed this");
    assert_eq!(told.values("town"), ["Southhaven", "Northhaven"]);
    assert_eq!(laptop.open(&path).await.values("town"), ["Northhaven"]);
    let events = olga.press(&told, "Save", &[("town", "Southhaven")]).await;
    events.has("Antigone <live>");
    assert_eq!(laptop.open(&path).await.values("town"), ["Southhaven"]);

    // The preview of an old version does not publish the new one.
    let lines = [("section-0", "Hall"), ("places-0", "9"), ("price-0-0", "9")];
    let prices = olga.open(&format!("{path}/prices")).await;
    for currency in ["AUD", "BRL", "CAD", "INR", "KWD", "MXN", "NZD", "ZAR"] {
        let option = format!("<option value=\"{currency}\"");
        assert!(prices.html.contains(&option), "{currency}");
    }
    let preview = olga.press(&prices, "Next: preview", &lines).await;
    let there = laptop.open(&path).await;
    laptop.press(&there, "Save for later", &[("name", "Elektra")]).await;
    let told = olga.publish(&preview).await;
    assert!(told.html.contains("This draft was changed after you previewed it."));

    let draft = olga.open(&path).await;
    let unsure = olga.press(&draft, "Delete this draft", &[]).await;
    assert_eq!(unsure.status, 400);
    let gone = olga.press(&draft, "Delete this draft", &[("sure", "1")]).await;
    gone.has("Nothing here yet.");
    let other = organizer(&server, "otto").await.open(&path).await;
    assert_eq!(other.status, 404);
}

#[tokio::test]
async fn a_long_text_is_kept_when_the_session_has_ended() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = long_form(&mut olga).await;
    let token = olga.cookies.remove("usher_organizer").expect("a session");
    let text = "Long ago. ".repeat(500) + &crate::browser::noise(4_000);
    let long = [("name", "Antigone"), ("description", text.trim())];
    let kept = olga.press(&page, "Save for later", &long).await;
    assert_eq!(kept.status, 401);
    kept.has("Everything you entered is kept on this page");
    // In another tab.
    olga.cookies.insert("usher_organizer".to_owned(), token);
    let events = olga.press(&kept, "Submit again", &[]).await;
    let draft = olga.click(&events, "Antigone").await;
    assert!(draft.html.contains(text.trim()));
}

#[tokio::test]
async fn a_published_event_is_paused_changed_and_copied() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let prices = begin(&mut olga).await;
    let lines = [("section-0", "Hall"), ("places-0", "9"), ("price-0-0", "9")];
    let preview = olga.press(&prices, "Next: preview", &lines).await;
    let event = olga.publish(&preview).await;
    // The overview's figures are cached for a moment.
    server.backend.advance(1_000);
    let paused = olga.press(&event, "Pause the sale", &[]).await;
    paused.has("Paused");
    // The first page is still open in another tab.
    olga.press(&event, "Pause the sale", &[]).await.has("Paused");
    server.backend.advance(1_000);
    olga.press(&paused, "Resume the sale", &[]).await.has("On sale");

    let event = olga.tab(&event, &["Setup"]).await;
    let early = [("ends", "2030-03-05T18:00")];
    let refused = olga.press(&event, "Save", &early).await;
    refused.has("The event has to end after it starts.");
    assert_eq!(refused.values("ends"), ["2030-03-05T18:00"]);
    let removed = olga.press(&event, "Save", &[("doors", "")]).await;
    removed.has("This field cannot be left blank.");
    let later = [("starts", "2030-03-05T20:00"), ("town", "")];
    let saved = olga.press(&event, "Save", &later).await;
    saved.has("Saved. Ticket holders will be notified by email.");
    assert!(saved.html.contains("5 March 2030, 20:00"));
    assert_eq!(saved.values("town"), [""]);

    let dates = olga.tab(&saved, &["Dates"]).await;
    let copy = olga
        .press(&dates, "Create drafts", &[("date-0", "2030-04-09T20:00")])
        .await;
    assert!(copy.path.starts_with("/organizer/drafts/"), "{}", copy.path);
    assert_eq!(copy.values("starts"), ["2030-04-09T20:00"]);
    assert_eq!(copy.values("doors"), ["2030-04-09T18:45"]);

    let other = organizer(&server, "otto").await.open(&event.path).await;
    assert_eq!(other.status, 404, "it belongs to somebody else");
    let end = olga.tab(&saved, &["Close or cancel"]).await;
    server.backend.advance(1_000);
    let unsure = olga.press(&end, "Close the sale", &[]).await;
    assert_eq!(unsure.status, 400);
    let closed = olga.press(&end, "Close the sale", &[("sure", "1")]).await;
    closed.has("Sale closed");
}

/// The path at which buyers see the event of a page.
fn in_shop(page: &Page) -> String {
    format!("/e/{}", page.path.split('/').nth(3).expect("an id"))
}

/// A PNG with four pixels.
const PICTURE: &[u8] =
    b"\x89PNG\r\n\x1a\n\x00\x00\x00\x0dIHDR\x00\x00\x00\x02\x00\x00\x00\x02\x08\x02\x00\x00\x00\xfd\xd4\x9a\x73\
\x00\x00\x00\x10IDAT\x78\x9c\x63\xf8\xb2\xe5\x08\x10\x31\x40\x28\x00\x44\x9e\x09\xb1\
\x40\x19\xe9\x31\x00\x00\x00\x00IEND\xae\x42\x60\x82";
const HALL_WITH_9: [(&str, &str); 3] = [("section-0", "Hall"), ("places-0", "9"), ("price-0-0", "9")];

#[tokio::test]
async fn buyers_see_the_picture_and_the_rules_for_returns() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let new = long_form(&mut olga).await;
    let rules = [EVENING[0], EVENING[1], EVENING[2], ("refund_rules", "Until <noon>.")];
    let page = olga.press(&new, "Add an image", &rules).await;
    olga.upload(&page, &[], ("", b"")).await.has("Choose a file.");
    let refused = olga.upload(&page, &[], ("a.jpg", b"<svg/>")).await;
    assert_eq!(refused.status, 422);
    refused.has("Save it as JPEG, PNG or WebP, with at most 4,000 pixels on each side.");
    let shown = olga.upload(&page, &[], ("a.png", PICTURE)).await;
    assert!(shown.html.contains("src=\"/api/v1/pictures/"), "{}", shown.html);
    let draft = olga.click(&shown, "Back to the event").await;
    draft.has("Change the image");
    assert!(draft.html.contains("Until &#60;noon&#62;."), "{}", draft.html);
    let prices = olga.press(&draft, "Save for later", &[]).await;
    let draft = olga.click(&prices, "Antigone").await;
    let prices = olga.open(&format!("{}/prices", draft.path)).await;
    let preview = olga.press(&prices, "Next: preview", &HALL_WITH_9).await;
    let event = olga.publish(&preview).await;

    let address = in_shop(&event);
    let mut guest = Browser::new(shop(&server, None));
    let page = guest.open(&address).await;
    page.has("Until <noon>.");
    assert!(page.html.contains("class=\"poster uncut\" src=\"/api/v1/pictures/"));
    let picture = olga.tab(&event, &["Setup", "Image"]).await;
    let removed = olga.upload(&picture, &[("action", "remove")], ("", b"")).await;
    removed.has_not("Remove the image");
    server.backend.advance(60_000);
    let page = guest.open(&address).await;
    assert!(page.html.contains("class=\"poster\" src=\"/poster/"));
    let other = organizer(&server, "otto").await.open(&picture.path).await;
    assert_eq!(other.status, 404, "it belongs to somebody else");
}

#[tokio::test]
async fn a_waiting_room_admits_as_many_people_as_suit_the_places() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let new = long_form(&mut olga).await;
    let by_lot = [&EVENING[..], &[("queue", "lot")]].concat();
    let prices = olga.press(&new, "Next: prices", &by_lot).await;
    assert_eq!(prices.values("rate"), [""]);
    let wrong = [
        ("section-0", "Field"),
        ("places-0", "3.000"),
        ("price-0-0", "9"),
        ("order_limit", "65"),
        ("rate", "many"),
    ];
    let refused = olga.press(&prices, "Next: preview", &wrong).await;
    refused.has("At most 64.");
    refused.has("Enter a whole number above 0.");
    assert_eq!(refused.values("rate"), ["many"], "nothing is lost");
    let unreachable = [("order_limit", "40")];
    let refused = olga.press(&refused, "Next: preview", &unreachable).await;
    refused.has("Raise the limit per person too.");
    let right = [("order_limit", "3"), ("rate", "")];
    let preview = olga.press(&refused, "Next: preview", &right).await;
    assert!(preview.html.contains("The waiting room admits 150 people per minute."));
    let prices = olga.click(&preview, "Change prices").await;
    assert_eq!(
        (prices.values("order_limit"), prices.values("rate")),
        (vec!["3".into()], vec!["".into()])
    );
    let event = olga.publish(&preview).await;
    assert_eq!(event.values("rate"), ["150"]);
    event.has("150 suggested for your capacity");
    let change = |rate| [("action", "rate"), ("rate", rate)];
    let refused = olga.press(&event, "Apply", &change("0")).await;
    refused.has("Enter a whole number above 0.");
    server.backend.advance(1_000);
    let saved = olga.press(&event, "Apply", &change("200")).await;
    assert_eq!(saved.values("rate"), ["200"]);
}

#[tokio::test]
async fn a_cancellation_says_first_whom_it_concerns() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let prices = begin(&mut olga).await;
    let preview = olga.press(&prices, "Next: preview", &HALL_WITH_9).await;
    let event = olga.publish(&preview).await;
    let event = olga.tab(&event, &["Setup", "Close or cancel"]).await;
    event.has("Ticket holders: 0 Total to refund: €0");
    server.backend.advance(60_000);
    for name in ["ann", "bob"] {
        let mut buyer = signed_in(&server, name).await;
        let address = in_shop(&event);
        let page = buyer.open(&format!("{address}/seats")).await;
        let found = buyer.press(&page, "Continue", &[]).await;
        let paid = buyer.press(&found, "Pay €18", &[]).await;
        paid.has("Your tickets are confirmed");
    }
    let event = olga.open(&event.path).await;
    event.has("Ticket holders: 2 Total to refund: €36");
    let unsure = olga.press(&event, "Cancel the event", &[]).await;
    assert_eq!(unsure.status, 400);
    let cancelled = olga.press(&event, "Cancel the event", &[("sure", "1")]).await;
    cancelled.has("Cancelled");
    let end = olga.open(&event.path).await;
    end.has_not("Yes, cancel it permanently");
}

#[tokio::test]
async fn one_click_publishes_a_play_on_several_dates() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let prices = begin(&mut olga).await;
    let preview = olga.press(&prices, "Next: preview", &HALL_WITH_9).await;
    let event = olga.publish(&preview).await;
    let event = olga.tab(&event, &["Setup", "Dates"]).await;
    let none = olga.press(&event, "Publish all", &[]).await;
    none.has("Enter a date and a time");
    let wrong = [
        ("date-0", "2030-03-06T20:00"),
        ("date-1", "2030-03-06T20:00"),
        ("date-3", "2020-03-06T20:00"),
    ];
    let refused = olga.press(&event, "Publish all", &wrong).await;
    assert_eq!(refused.status, 422);
    refused.has("This date is a duplicate.");
    refused.has("This time is in the past.");
    assert_eq!(refused.values("date-3"), ["2020-03-06T20:00"]);
    let right = [("date-1", "2030-04-06T20:00"), ("date-3", "")];
    let more = olga.press(&refused, "More dates", &right).await;
    assert_eq!(more.values("date-5"), [""]);
    assert_eq!(more.values("date-1"), ["2030-04-06T20:00"]);
    for _ in 0..2 {
        let events = olga.press(&more, "Publish all", &[]).await;
        events.has("Dates published: 2.");
        events.has_not("Drafts");
        events.has("Upcoming 1 ");
        // There are three also after a second click.
        events.has("Antigone <live> 3 dates, ");
        let dates = olga.open(&crate::season::link_to_dates(&events)).await;
        let on_sale = dates.text().matches("On sale since").count();
        assert_eq!(on_sale, 3, "their sale begins with that of the first");
    }
    // The address of the page has the form's key, so the tab opens a new form.
    let again = olga.tab(&event, &["Setup", "Dates"]).await;
    assert_ne!(again.values("key"), event.values("key"));
    let existing = [("date-0", "2030-04-06T20:00")];
    let again = olga.press(&again, "Publish all", &existing).await;
    again.has("The production has this date already.");
    let dates = [("date-2", "2030-05-06T20:00")];
    let drafts = olga.press(&more, "Create drafts", &dates).await;
    drafts.has("Dates saved as drafts: 3.");
    let draft = olga.click(&drafts, "Antigone").await;
    assert_eq!(draft.values("doors")[0][10..], *"T19:15", "the distance stays");
}

#[tokio::test]
async fn faults_notes_and_reasons_are_in_the_organizers_language() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    olga.language = "de";
    let new = long_form(&mut olga).await;
    let hall = olga.press(&new, "Saalplan hochladen", &EVENING[..3]).await;
    let twice = "row,number,category\nA,1,Front\nA,1,Front\nA,,Front\n";
    let refused = olga.upload(&hall, &[], ("a.csv", twice.as_bytes())).await;
    assert_eq!(refused.status, 422);
    assert!(!refused.html.contains("<span lang=\"en\">"), "{}", refused.text());
    let brought = olga.upload(&hall, &[], ("a.csv", HALL.as_bytes())).await;
    brought.has("Was wir angenommen haben");
    assert!(!brought.html.contains("<li lang=\"en\">"), "{}", brought.text());
    let preview = olga.open(&hall.path.replace("/hall", "/preview")).await;
    preview.has("Etwas fehlt noch Die Preise fehlen.");
}
