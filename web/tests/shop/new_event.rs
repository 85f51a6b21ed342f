//! The first step of a new event leads to a sale for each of its four kinds, without scripts. Mistakes and repetitions
//! lose nothing, and create nothing twice.

use catalogue::backend::Backend;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::browser::{Browser, Page};
use crate::organizer::organizer;
use crate::shop;

const NIGHT: [(&str, &str); 7] = [
    ("name", "Basement Friday"),
    ("venue", "The Cellar"),
    ("zone", "Europe/Berlin"),
    ("date", "2030-03-15"),
    ("time", "23:00"),
    ("capacity", "300"),
    ("price", "€16"),
];
const EARLY_BIRD: [(&str, &str); 4] = [
    ("early", "1"),
    ("early_price", "12"),
    ("early_quantity", "100"),
    ("early_until", "2030-02-28"),
];
const NO_WAITING_ROOM: &str = "The general sale has no waiting room";

/// Fills in [`NIGHT`] and further fields, and presses Enter.
pub async fn first_step(browser: &mut Browser, query: &str, fields: &[(&str, &str)]) -> Page {
    let page = browser.open(&format!("/organizer/new{query}")).await;
    browser.enter(&page, &[&NIGHT[..], fields].concat()).await
}

/// All events, in the order of their start.
pub async fn events(server: &TestServer) -> Vec<Value> {
    let mut events = Vec::new();
    for record in server.backend.events() {
        let id = catalogue::text::id(record.plan.event.0);
        events.push(server.get(&format!("/api/v1/events/{id}"), "").await.expect(200));
    }
    events.sort_by_key(|it| it["about"]["starts_at"].to_string());
    events
}

#[track_caller]
fn assert_time(value: &Value, expected: &str) {
    let parse = catalogue::text::parse_time;
    assert_eq!(value.as_str().and_then(parse), parse(expected), "{value}");
}

#[tokio::test]
async fn one_date_with_an_early_bird_is_on_sale_after_two_steps() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let wrong = [
        ("early", "1"),
        ("early_price", "16"),
        ("early_quantity", "300"),
        ("early_until", "2030-03-16"),
        ("reduced", "14"),
    ];
    let refused = first_step(&mut olga, "", &wrong).await;
    assert_eq!(refused.status, 422);
    refused.has("Enter less than the regular price.");
    refused.has("Enter fewer than the capacity.");
    refused.has("Choose a day after the start of the sale and before the event.");
    for (field, typed) in NIGHT.iter().chain(&wrong) {
        assert_eq!(refused.values(field), [*typed], "{field}");
    }
    let updated = olga.press(&refused, "Update", &EARLY_BIRD).await;
    updated.has("Early bird then €16 €12");
    updated.has("If all 300 tickets sell €4,400");
    assert!(server.backend.drafts().is_empty());

    let preview = olga.press(&updated, "Next: preview", &[]).await;
    assert!(preview.html.contains("#sale\">Sale and waiting room</a>"));
    assert!(preview.html.contains(NO_WAITING_ROOM));
    let details = olga.click(&preview, "Edit event details").await;
    assert!(details.html.contains("name=\"hall\" value=\"\" checked"));
    let late = olga.enter(&details, &[("opens", "2030-03-01T10:00")]).await;
    assert!(late.html.contains("€12 ends before the sale starts"));
    let details = olga.click(&late, "Edit event details").await;
    let preview = olga.enter(&details, &[("opens", ""), ("queue", "lot")]).await;
    assert!(!preview.html.contains(NO_WAITING_ROOM) && !preview.html.contains("ends before"));
    assert!(preview.html.contains("admits 15 people per minute"));
    olga.publish(&preview).await.has("On sale");
    let area = &events(&server).await[0]["areas"][0];
    assert_eq!(area["capacity"], 300);
    let tiers = [0, 1].map(|at| &area["tiers"][at]);
    let terms = tiers.map(|it| json!([it["price"], it["type_prices"]["Reduced"], it["quantity"]]));
    assert_eq!(terms, [json!([1200, 1200, 100]), json!([1600, 1400, null])]);
    assert_time(&tiers[0]["until"], "2030-02-28T22:59:00Z");
}

#[tokio::test]
async fn a_house_is_asked_once_about_tax_before_it_sells() {
    const QUESTION: &str = "Do your prices include tax?";
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let free = first_step(&mut olga, "", &[("price", "0")]).await;
    assert!(!free.html.contains(QUESTION));
    let preview = first_step(&mut olga, "", &[]).await;
    let unanswered = olga
        .press(&preview, "Publish without tax", &[("action", "publish")])
        .await;
    assert!(unanswered.status == 409 && unanswered.html.contains(QUESTION));
    assert!(events(&server).await.is_empty());
    let form = olga.click(&preview, "Enter seller and tax").await;
    let answer = [&crate::receipts::SELLER[..], &[("rate-0", "7")]].concat();
    let preview = olga.press(&form, "Save", &answer).await;
    let first = olga.press(&preview, "Publish", &[]).await;
    let preview = first_step(&mut olga, "", &[]).await;
    let second = olga.press(&preview, "Publish", &[]).await;
    for event in [first, second] {
        assert_eq!(olga.tab(&event, &["Prices", "Tax"]).await.values("rate-0"), ["7"]);
    }

    let mut otto = organizer(&server, "otto").await;
    let free = first_step(&mut otto, "", &[("price", "0")]).await;
    let free = otto.press(&free, "Publish", &[]).await;
    let prices = otto.tab(&free, &["Prices"]).await;
    let review = otto.press(&prices, "Review changes", &[("price-0-0", "20")]).await;
    let unanswered = otto.press(&review, "Apply without tax", &[("action", "apply")]).await;
    unanswered.has(QUESTION);
    otto.press(&review, "Apply without tax", &[]).await;
    otto.open(&prices.path).await.has("€20");
    for button in ["Publish without tax", "Publish"] {
        let preview = first_step(&mut otto, "", &[]).await;
        otto.press(&preview, button, &[]).await.has("On sale");
    }
}

#[tokio::test]
async fn a_form_that_is_sent_again_has_one_draft_and_one_event() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open("/organizer/new").await;
    let first = olga.enter(&page, &NIGHT).await;
    for _ in 0..2 {
        server.backend.advance(1_000);
        assert_eq!(olga.enter(&page, &NIGHT).await.path, first.path);
    }
    let details = olga.click(&first, "Edit event details").await;
    olga.enter(&details, &[("town", "Lindhaven")]).await;
    let cheaper = [&NIGHT[..6], &[("price", "9")]].concat();
    let told = olga.enter(&page, &cheaper).await;
    told.has("This form is already saved as a draft, which has changed since.");
    let preview = olga.press(&told, "Next: preview", &[]).await;
    assert_eq!(preview.path, first.path);
    let event = olga.publish(&preview).await;
    assert_eq!(olga.enter(&page, &NIGHT).await.path, event.path);
    assert!(server.backend.drafts().is_empty());
    let events = events(&server).await;
    assert_eq!(events.len(), 1);
    assert_eq!(events[0]["sections"][0]["price"], 900);
    server.backend.advance(60_000);
    let mut guest = Browser::new(shop(&server, None));
    guest.open("/").await.has("Basement Friday");
}

#[tokio::test]
async fn going_back_from_several_dates_leads_to_the_stored_ones() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let form = olga.open("/organizer/new?kind=dates").await;
    let rule = [
        ("every-5", "1"),
        ("from", "2030-03-15"),
        ("until", "2030-03-29"),
        ("removed-2030-03-22", "1"),
        ("changed-2030-03-29", "20:00"),
    ];
    let preview = olga.enter(&form, &[&NIGHT[..], &rule].concat()).await;
    let back = olga.open(&form.path).await;
    assert_eq!(format!("{}/preview", back.path), preview.path);
    let dates = ["starts", "date-2", "time-2", "date-3"].map(|it| back.values(it).concat());
    assert_eq!(dates, ["2030-03-15T23:00", "2030-03-29", "20:00", ""]);
}

#[tokio::test]
async fn several_dates_are_one_draft_until_all_are_published() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let mut page = first_step(&mut olga, "?kind=dates", &EARLY_BIRD).await;
    page.has("Choose at least one weekday.");
    // Dates need no rule, and no order.
    for _ in 0..4 {
        page = olga.press(&page, "Add a date", &[]).await;
    }
    let wrong = [
        ("added-1-day", "2030-04-05"),
        ("added-2-day", "2030-04-05"),
        ("added-3-day", "2020-04-06"),
        ("added-3-time", "15:00"),
    ];
    let refused = olga.enter(&page, &wrong).await;
    refused.has("This date is a duplicate.");
    refused.has("This time is in the past.");
    let right = [("added-2-day", "2030-03-15"), ("added-3-day", "2030-04-06")];
    let list = olga.press(&refused, "Save for later", &right).await;
    assert_eq!(server.backend.drafts().len(), 1);
    assert_eq!(list.path, "/organizer?list=drafts");
    let details = olga.click(&list, "Basement Friday").await;
    assert_eq!(details.values("time-2"), ["23:00"]);
    let preview = olga.enter(&details, &[("date-4", "2030-04-12")]).await;
    assert!(preview.html.contains("Saturday 6 April 2030, 15:00"));
    assert!(events(&server).await.is_empty());

    // A publication that was interrupted after its first event.
    let token = server.token("olga", "organizer").await;
    let path = preview.path.replace("/organizer", "/api/v1").replace("/preview", "");
    let mut draft = server.get(&path, &token).await.expect(200);
    let mut request = draft["event"].take();
    request.as_object_mut().expect("fields").remove("further_dates");
    let key = draft["publish_key"].as_str().expect("a key");
    server.keyed("/api/v1/events", &token, key, request).await.expect(201);
    let preview = olga.open(&preview.path).await;
    assert!(preview.html.contains("Publishing was interrupted"));
    for _ in 0..2 {
        olga.publish(&preview).await.has("On sale");
    }
    let events = events(&server).await;
    assert_eq!(events.len(), 4);
    assert!(server.backend.drafts().is_empty());
    assert_time(&events[1]["about"]["starts_at"], "2030-04-05T21:00:00Z");
    for event in &events {
        for field in ["production_id", "opens_at", "areas", "venue"] {
            assert_eq!(event[field], events[0][field], "{field}");
        }
        assert!(event["tour"].is_null());
    }
}

#[tokio::test]
async fn repeating_dates_keep_their_exceptions_and_their_local_time() {
    const SHOW: &str = "Show the dates";
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open("/organizer/new?kind=dates").await;
    // Clocks go forward on 31 March.
    let fridays = [("every-5", "1"), ("from", "2030-03-15"), ("until", "2030-04-12")];
    let page = olga.press(&page, SHOW, &[&NIGHT[..], &fridays].concat()).await;
    page.has("5 dates 5 by the rule");
    let page = olga.press(&page, "Remove", &[]).await;
    page.has("Fri 15 Mar Removed Undo");
    let matinee = [("at-2030-04-12", "15:00")];
    let page = olga.press(&page, "Add a date", &matinee).await;
    let shorter = [
        ("added-1-day", "2030-03-20"),
        ("from", "2030-03-29"),
        ("until", "2030-04-05"),
    ];
    let page = olga.press(&page, SHOW, &shorter).await;
    page.has("4 dates 2 by the rule, 2 added");
    let earlier = [&fridays[..], &[("time", "20:00")]].concat();
    let page = olga.press(&page, SHOW, &earlier).await;
    page.has("5 dates 5 by the rule, 1 added, 1 removed");
    page.has("Fri 12 Apr Changed");
    page.has("5 dates, 20 Mar to 12 Apr. The Cellar");
    olga.press(&page, "Undo", &[]).await.has("6 dates");
    let drop_added = [("action", "dates drop 1")];
    olga.press(&page, SHOW, &drop_added).await.has("4 dates");
    assert!(server.backend.drafts().is_empty());

    let preview = olga.press(&page, "Next: preview", &[]).await;
    olga.publish(&preview).await;
    let events = events(&server).await;
    let starts = ["03-20T22", "03-22T19", "03-29T19", "04-05T18", "04-12T13"];
    assert_eq!(events.len(), starts.len());
    for (event, start) in events.iter().zip(starts) {
        assert_time(&event["about"]["starts_at"], &format!("2030-{start}:00:00Z"));
        assert_eq!(event["production_id"], events[0]["production_id"]);
    }
}

#[tokio::test]
async fn a_rule_needs_between_one_and_61_dates() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let fridays = |from, until| [("every-5", "1"), ("from", from), ("until", until)];
    for (from, until, why) in [
        ("2030-03-15", "", "Enter a date"),
        ("2030-03-15", "2030-03-14", "This is before the first day."),
        ("2030-03-16", "2030-03-21", "No date is left."),
        ("2020-03-15", "2020-04-15", "This time is in the past."),
        ("2030-03-15", "2031-05-16", "Choose an earlier end."),
        ("2030-03-15", "9000-01-01", "Choose an earlier end."),
    ] {
        let refused = first_step(&mut olga, "?kind=dates", &fridays(from, until)).await;
        assert_eq!(refused.status, 422, "{why}");
        refused.has(why);
    }
    assert!(server.backend.drafts().is_empty());
    let most = fridays("2030-03-15", "2031-05-15");
    let preview = first_step(&mut olga, "?kind=dates", &most).await;
    assert!(preview.html.contains("Friday 9 May 2031, 23:00"));
}

#[tokio::test]
async fn a_tour_has_a_venue_for_each_night_and_goes_on_to_its_phases() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let nights = [
        ("date-2", "2030-03-17"),
        ("venue-2", "Harbour Hall"),
        ("opens", "2030-01-10T10:00"),
    ];
    let refused = first_step(&mut olga, "?kind=tour", &nights[..2]).await;
    assert_eq!(refused.status, 422);
    assert!(refused.html.contains("id=\"opens-wrong\""));
    let wrong = [("date-3", "2030-03-01"), ("date-4", "2030-03-17")];
    let more = olga.press(&refused, "More dates", &[]).await;
    let wrong = olga.enter(&more, &wrong).await;
    wrong.has("This is before the first date.");
    wrong.has("This date is a duplicate.");
    let preview = olga.enter(&refused, &nights[2..]).await;
    let details = olga.click(&preview, "Edit event details").await;
    let at_once = olga.enter(&details, &[("opens", "")]).await;
    assert!(at_once.html.contains("All nights go on sale"));
    let details = olga.click(&at_once, "Edit event details").await;
    let preview = olga.enter(&details, &nights[2..]).await;
    assert!(!preview.html.contains("All nights go on sale"));

    // A fault in any date publishes none.
    let token = server.token("olga", "organizer").await;
    let path = preview.path.replace("/organizer", "/api/v1").replace("/preview", "");
    let mut event = server.get(&path, &token).await.expect(200)["event"].take();
    event["further_dates"]["dates"][0]["venue"] = json!("");
    let faulty = server.post("/api/v1/drafts", &token, json!({ "event": event }));
    let faulty = faulty.await.expect(201);
    let id = faulty["draft_id"].as_str().expect("an id");
    let publish = format!("/api/v1/drafts/{id}/publish");
    let refused = server.post(&publish, &token, json!({ "revision": 1 })).await;
    assert_eq!(refused.expect(422)["field"], "further_dates.dates[0].venue");
    assert!(events(&server).await.is_empty());

    let phases = olga.publish(&preview).await;
    assert!(phases.path.contains("/phases?done=published"), "{}", phases.path);
    let nights = events(&server).await;
    assert_eq!(
        [&nights[0]["venue"], &nights[1]["venue"]],
        ["The Cellar", "Harbour Hall"]
    );
    assert_time(&nights[1]["opens_at"], "2030-01-10T09:00:00Z");
    let records = server.backend.events();
    assert!(records.iter().all(|it| it.plan.rules.tour.is_some()));
    assert_eq!(records[0].plan.tour_id(), records[1].plan.tour_id());
}

#[tokio::test]
async fn a_festival_gets_the_template_for_its_days_and_ignores_hidden_fields() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let hidden = [("last_day", "2030-03-14"), ("early", "1"), ("date-2", "2020-01-01")];
    let refused = first_step(&mut olga, "?kind=festival", &hidden).await;
    refused.has("A festival lasts from 2 to 31 days.");
    let areas = olga.enter(&refused, &[("last_day", "2030-03-23")]).await;
    let preview = olga.click(&areas, "Next: preview").await;
    olga.publish(&preview).await;
    let events = events(&server).await;
    let days = events[0]["days"].as_array().expect("days");
    assert_eq!((events.len(), days.len()), (1, 9));
    assert!(days.iter().all(|day| day["capacity"] == 300));
    let (pass, camping) = (&events[0]["areas"][9], &events[0]["areas"][10]);
    assert_eq!(pass["name"], "9-day pass");
    assert_eq!([&pass["tiers"][0]["quantity"], &camping["capacity"]], [30, 120]);
}

#[tokio::test]
async fn the_unedited_times_of_a_draft_follow_its_start() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let early = [&EARLY_BIRD[..3], &[("early_until", "2028-02-28")]].concat();
    let preview = first_step(&mut olga, "", &early).await;
    let path = preview.path.replace("/preview", "");
    let times = [
        ("doors", "2030-03-15T22:00"),
        ("ends", "2030-03-16T05:00"),
        ("sale_ends", "2030-03-15T18:00"),
        ("tickets_end", "2030-03-15T12:00"),
    ];
    // The mistaken year moves the end of the early bird into the past.
    let mistake = [("starts", "2028-03-15T23:00")];
    for changes in [&times[..], &mistake] {
        let details = olga.open(&path).await;
        assert_eq!(olga.enter(&details, changes).await.status, 200);
    }
    let details = olga.open(&path).await;
    let refused = olga
        .enter(&details, &[("starts", "2031-03-15T23:00"), ("venue", "")])
        .await;
    let corrected = [
        ("starts", "2030-04-15T23:00"),
        ("venue", "The Cellar"),
        ("ends", "2030-04-16T03:00"),
    ];
    olga.enter(&refused, &corrected).await;
    // A delay within the day moves nothing.
    let details = olga.open(&path).await;
    let preview = olga.enter(&details, &[("starts", "2030-04-15T23:30")]).await;
    olga.publish(&preview).await;
    let event = &events(&server).await[0];
    let about = &event["about"];
    assert_time(&about["doors_at"], "2030-04-15T20:00:00Z");
    assert_time(&about["ends_at"], "2030-04-16T01:00:00Z");
    assert_time(&about["sale_ends_at"], "2030-04-15T16:00:00Z");
    assert_time(&about["after_sale"]["ends_at"], "2030-04-15T10:00:00Z");
    assert_time(&event["areas"][0]["tiers"][0]["until"], "2028-03-30T21:59:00Z");
}

#[tokio::test]
async fn the_days_of_a_festival_and_their_names_follow_its_start() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let weekend = [("last_day", "2030-03-17")];
    let areas = first_step(&mut olga, "?kind=festival", &weekend).await;
    areas.has("Weekend pass");
    let details = olga.open(&areas.path.replace("/areas", "")).await;
    // This Monday is in summer time.
    let preview = olga.enter(&details, &[("starts", "2030-04-01T18:00")]).await;
    olga.publish(&preview).await;
    let event = &events(&server).await[0];
    assert_time(&event["days"][0]["starts_at"], "2030-04-01T16:00:00Z");
    assert_time(&event["days"][2]["ends_at"], "2030-04-04T02:00:00Z");
    let (ticket, pass) = (&event["areas"][0], &event["areas"][3]);
    assert_eq!([&ticket["name"], &pass["name"]], ["Monday ticket", "3-day pass"]);
    assert_eq!(pass["days"], json!(["Monday", "Tuesday", "Wednesday"]));
    // The tier still ends 30 days earlier by the clock at the venue.
    assert_time(&pass["tiers"][1]["until"], "2030-03-02T17:00:00Z");

    let id = event["event_id"].as_str().expect("an id");
    let dates = olga.open(&format!("/organizer/events/{id}/production")).await;
    let thursday = [("date-0", "2030-05-02T18:00")];
    let warned = olga.press(&dates, "Publish all", &thursday).await;
    warned.has("the weekdays change");
    assert_eq!(server.backend.events().len(), 1);
    olga.press(&warned, "Publish all", &[]).await;
    assert_eq!(server.backend.events().len(), 2);
}

#[tokio::test]
async fn questions_are_asked_for_all_when_one_ticket_type_remains() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let preview = first_step(&mut olga, "", &[("reduced", "14")]).await;
    let draft = preview.path.replace("/preview", "");
    let questions = olga.open(&format!("{draft}/questions")).await;
    let limited = [
        ("text_0", "Company"),
        ("types_0_0", "Full price"),
        ("text_1", "School"),
        ("kind_1", "text"),
        ("types_1_1", "Reduced"),
    ];
    olga.enter(&questions, &limited).await;
    let prices = olga.open(&format!("{draft}/prices")).await;
    let preview = olga.enter(&prices, &[("type-1", ""), ("price-0-1", "")]).await;
    olga.publish(&preview).await;
    let questions = &events(&server).await[0]["about"]["questions"];
    assert_eq!([&questions[0]["text"], &questions[1]["text"]], ["Company", "School"]);
    assert!((0..2_usize).all(|at| questions[at]["ticket_types"][0].is_null()));
}

#[tokio::test]
async fn numbered_seats_lead_to_a_plan_or_to_the_prices_of_a_hall() {
    let server = TestServer::start().await;
    let mut olga = organizer(&server, "olga").await;
    let upload = first_step(&mut olga, "", &[("seating", "numbered"), ("early", "1")]).await;
    upload.has("Upload your seating plan");
    let plan = b"row,number,category\nA,1-10,Front\n";
    olga.upload(&upload, &[], ("barn.csv", plan)).await;
    let query = format!("?hall={}", olga.open("/organizer/new").await.values("hall")[0]);
    let prices = first_step(&mut olga, &query, &[]).await;
    prices.has("Front Capacity: 10");
    let preview = olga.enter(&prices, &[("price-0-0", "40")]).await;
    let event = olga.publish(&preview).await;
    event.has("0 sold 0 reserved 10 available");
}
