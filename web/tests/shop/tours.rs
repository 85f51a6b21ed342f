//! The sale phases of a tour, in a browser without scripts.

use std::sync::Arc;

use base::config::ChallengeMode;
use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::rebuilt::Rebuilt;

use crate::browser::{Browser, Page};
use crate::organizer::organizer;
use crate::signin::code;
use crate::{news, shop, signed_in};

const JOIN: &str = "Join the waiting room";
const MINUTE_MS: u64 = 60_000;

async fn server() -> TestServer {
    TestServer::with_config(|config| config.challenge = ChallengeMode::Off).await
}

fn in_minutes(server: &TestServer, minutes: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + minutes * MINUTE_MS))
}

/// A night with 20 seats and a limit of 3, whose own sale would be open.
async fn night(server: &TestServer, day: u8, night_of: Option<&str>) -> String {
    let change = |event: &mut Value| {
        let starts_at = format!("2040-07-0{day}T19:00:00Z");
        event["about"] = json!({"starts_at": starts_at, "time_zone": "Europe/London"});
        event["sections"] = json!([{"name": "Stalls", "rows": 2, "seats_per_row": 10, "price": 5000, "tier": 0}]);
        (event["max_per_buyer"], event["max_per_order"]) = (json!(3), json!(3));
        event["night_of"] = json!(night_of);
    };
    server.event(change).await
}

/// Returns the path of its waiting room.
async fn phase(server: &TestServer, night: &str, mut phase: Value) -> String {
    let olga = server.token("olga", "organizer").await;
    phase["admit_per_minute"] = json!(600);
    let (path, key) = (format!("/api/v1/events/{night}/phases"), phase["name"].to_string());
    let created = server
        .keyed(&path, &olga, key.trim_matches('"'), phase)
        .await
        .expect(201);
    format!("/e/{}/queue", created["phase_id"].as_str().expect("an id"))
}

/// Lets time pass until the page `fits`.
async fn wait(server: &TestServer, browser: &mut Browser, path: &str, fits: &str) -> Page {
    for _ in 0..200 {
        let page = browser.open(path).await;
        if page.text().contains(fits) {
            return page;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("never {fits:?}: {}", browser.open(path).await.text());
}

#[tokio::test]
async fn a_phase_offers_an_unlisted_night_only_to_visitors_who_have_its_link() {
    let server = server().await;
    let first = night(&server, 1, None).await;
    let secret = night(&server, 2, Some(&first)).await;
    let olga = server.token("olga", "organizer").await;
    let (path, change) = (format!("/api/v1/events/{secret}"), json!({"about": {"unlisted": true}}));
    server.patch(&path, &olga, change).await.expect(200);
    let general = json!({"name": "General", "access": "everybody", "opens_at": in_minutes(&server, 1)});
    let room = phase(&server, &first, general).await;
    let mut ann = signed_in(&server, "ann").await;
    for path in [&format!("/e/{first}"), &room] {
        let page = ann.open(path).await;
        page.has_not("2 Jul");
        assert!(!page.html.contains(&secret));
    }
    ann.open(&format!("/e/{secret}")).await;
    ann.open(&room).await.has("2 Jul");
}

#[tokio::test]
async fn a_long_tour_has_one_row_in_the_list_and_one_page_with_months_states_and_shared_prices() {
    let server = server().await;
    let first = night(&server, 1, None).await;
    for day in 2..=8 {
        night(&server, day, Some(&first)).await;
    }
    let cancelled = night(&server, 9, Some(&first)).await;
    let elsewhere = |event: &mut Value| {
        (event["venue"], event["night_of"]) = (json!("Quarry <Stage>"), json!(first));
        event["about"] = json!({"starts_at": "2040-08-01T19:00:00Z", "time_zone": "Europe/London"});
        event["sections"] = json!([
            {"name": "Pit", "capacity": 2, "price": 9000}, {"name": "Lawn", "capacity": 2, "price": 4000},
        ]);
        (event["max_per_buyer"], event["max_per_order"]) = (json!(3), json!(3));
    };
    server.event(elsewhere).await;
    let olga = server.token("olga", "organizer").await;
    let (path, cancel) = (format!("/api/v1/events/{cancelled}/sale"), json!({"action": "cancel"}));
    server.patch(&path, &olga, cancel).await.expect(200);
    let mut guest = Browser::new(shop(&server, None));
    let without_phases = guest.open(&format!("/e/{first}/tour")).await;
    without_phases.has("On sale now General sale Choose a night");
    without_phases.has("4 left");
    server.backend.advance(2_000);
    let general = json!({"name": "General", "opens_at": in_minutes(&server, 1)});
    let room = phase(&server, &first, general).await;
    let mut ann = signed_in(&server, "ann").await;
    let tour = ann.open(&format!("/e/{first}")).await;
    let lobby = ann.press(&tour, JOIN, &[]).await;
    lobby.has("Gala General 9 nights, 1 July to 1 August 2040");
    lobby.has("Nights with tickets now 9 of 10");
    server.backend.advance(MINUTE_MS + 2_000);

    let list = guest.open("/").await;
    list.has("Tour: 9 nights at 2 venues");
    list.has("from €40");
    list.has_not("Other dates");
    let tour = guest.click(&list, "More info").await;
    for text in [
        "On sale now General One queue for all nights.",
        "July 2040 1 Jul Sun 20:00",
        "Available €50 2 more nights 9 Jul",
        "Cancelled August 2040 1 Aug Wed 20:00 Quarry <Stage> 4 left from €40",
        "A Pit €90 B Lawn €40",
    ] {
        tour.has(text);
    }
    assert_eq!(tour.text().matches("A Stalls €50").count(), 1);
    assert!(tour.values("code").is_empty() && !tour.html.contains("<Stage>"));
    assert_eq!(tour.header("set-cookie"), "");
    guest
        .open(&format!("/e/{cancelled}"))
        .await
        .has("All 10 nights of this tour");

    let choice = wait(&server, &mut ann, &room, "Choose a night").await;
    choice.has("August 2040");
    choice.has_not("more nights");
    assert_eq!(choice.html.matches("<a class=\"night\"").count(), 9);
}

#[tokio::test]
async fn a_fan_enters_a_presale_with_its_code_and_buys_two_nights_within_one_limit() {
    let server = server().await;
    let history = Arc::new(Rebuilt(server.backend.clone()));
    assert!(server.state.history.set(history).is_ok());
    let first = night(&server, 1, None).await;
    let second = night(&server, 2, Some(&first)).await;
    let presale = |name, code, opens| {
        json!({"name": name, "access": "shared_code", "code": code, "share_percent": 10,
            "opens_at": in_minutes(&server, opens), "ends_at": in_minutes(&server, opens + 60)})
    };
    let fans = phase(&server, &first, presale("Fans", "FANCLUB", 1)).await;
    phase(&server, &first, presale("Sponsor", "BANK2040", 120)).await;
    server.backend.advance(2_000);

    let mut ann = Browser::new(shop(&server, None));
    ann.open("/").await.has("See sale dates");
    let event = ann.open(&format!("/e/{second}")).await;
    for text in [
        "Next sale Fans",
        "With the access code.",
        "No code? General sale opens",
        "2 nights, 1 July to 2 July 2040",
        "1 Jul Sun 20:00",
        "Up to 3 tickets per person for the whole tour.",
    ] {
        event.has(text);
    }
    event.has_not("Choose seats");
    event.has_not("Available");
    assert_eq!(event.html.matches("class=\"main\"").count(), 1);
    let details = ann.click(&event, "2 Jul</strong>").await;
    details.has("Monday 2 July 2040, 20:00");
    details.has("The limit applies to all nights together.");
    let event = ann.click(&details, "All 2 nights of this tour").await;
    let calendar = ann.click(&event, "Add to calendar").await;
    assert!(calendar.html.contains("Tickets on sale: Gala · Fans"));
    let form = ann.open(&format!("/e/{second}/seats")).await;
    assert_eq!(form.path, fans);

    // The code survives the sign-in and its refusal.
    let sign_in = ann.press(&event, JOIN, &[("code", "bank2040")]).await;
    let sent = ann.enter(&sign_in, &[("email", "ann@example.org")]).await;
    let resume = ann.enter(&sent, &[("code", &code(&server).await)]).await;
    let refused = ann.press(&resume, "Continue", &[]).await;
    refused.has("This code is for another sale.");
    let other = ann.click(&refused, "Continue to Sponsor").await;
    let waiting = ann.press(&other, JOIN, &[]).await;
    waiting.has("You are in the waiting room");
    let wrong = ann.press(&refused, JOIN, &[("code", "FANCLOB")]).await;
    wrong.has("This access code is not valid.");
    ann.press(&wrong, JOIN, &[("code", "fan-club")]).await;

    // A browser without the queue's cookies finds the position without the code.
    ann.cookies.retain(|name, _| !name.contains("queue"));
    server.backend.advance(MINUTE_MS);
    let nights = wait(&server, &mut ann, &fans, "Choose a night").await;
    let seats = ann.open(&format!("/e/{first}/seats")).await;
    nights.has("2 left");
    nights.has("You can buy up to 3 tickets");
    let tour = ann.open(&format!("/e/{first}")).await;
    tour.has("It is your turn Fans");
    seats.has("Stalls 2 left");
    let checkout = ann.find(&seats, &[("count", "2")]).await;
    // The unpaid order counts, and has the last seats of its night.
    let held = wait(&server, &mut ann, &fans, "Awaiting payment 2 Jul").await;
    held.has("You can buy 1 more ticket");
    held.has("Awaiting payment. 2 for Sun 1 Jul 2040");
    for link in ["Continue to payment", "1 Jul</strong>"] {
        ann.click(&held, link).await.has("Pay €100");
    }
    let tickets = ann.press(&checkout, "Pay €100", &[]).await;
    let beyond_share = ann.press(&seats, "Find best seats", &[("count", "1")]).await;
    beyond_share.has("These tickets are not available in this sale.");
    server.backend.advance(2_000);
    let nights = ann.click(&tickets, "Buy another night").await;
    nights.has("None left in this sale 2 Jul");
    let nights = wait(&server, &mut ann, &nights.path, "You can buy 1 more ticket").await;
    nights.has("The tour’s limit is 3. You have 2 for Sun 1 Jul 2040");
    let seats = ann.click(&nights, "2 Jul</strong>").await;
    let too_many = ann.press(&seats, "Find best seats", &[("count", "2")]).await;
    too_many.has("The limit applies to all nights together.");
    let checkout = ann.find(&too_many, &[("count", "1")]).await;
    let tour = ann.open(&format!("/e/{first}")).await;
    tour.has("You have reached the limit Fans Continue to payment");
    let tickets = ann.press(&checkout, "Pay €50", &[]).await;
    tickets.has("Your tickets are confirmed");
    let done = wait(&server, &mut ann, &fans, "You have reached the limit").await;
    done.has("Show tickets");
    done.has_not("Choose a night");
    assert_eq!(done.text().matches("reached the limit").count(), 1);
    let tour = ann.open(&format!("/e/{first}")).await;
    tour.has("You have reached the limit Fans Show tickets");

    let (olga, close) = (server.token("olga", "organizer").await, json!({"action": "close"}));
    let path = format!("/api/v1/events/{first}/phases/1");
    server.patch(&path, &olga, close).await.expect(200);
    server.backend.advance(2_000);
    let too_late = ann.press(&seats, "Find best seats", &[]).await;
    too_late.has("This sale has ended");
    let next_phase = ann.open(&format!("/e/{second}/seats")).await;
    next_phase.has("Sponsor");
}

#[tokio::test]
async fn people_agree_to_news_when_they_register_or_after_a_later_sign_in() {
    const REGISTER: &str = "Register for the ballot";
    let server = server().await;
    let event = night(&server, 1, None).await;
    let ballot = json!({"name": "Ballot", "opens_at": in_minutes(&server, 10), "ends_at": in_minutes(&server, 20),
        "ballot": {"closes_at": in_minutes(&server, 1), "winners": 1}});
    let room = phase(&server, &event, ballot).await;
    for (email, is_signed_in) in [("ann@example.org", true), ("bob@example.org", false)] {
        let mut browser = Browser::new(shop(&server, None));
        let guest_form = browser.open(&room).await;
        guest_form.has_not("Send me news");
        let token = server.sign_in(email).await;
        browser.cookies.insert("usher_session".to_owned(), token);
        if is_signed_in {
            let form = browser.open(&room).await;
            let ticked = news::unticked_box(&form);
            let registered = browser.press(&form, REGISTER, &[("news", &ticked)]).await;
            registered.has("You are registered");
            registered.has_not("Send me news");
        } else {
            let registered = browser.press(&guest_form, REGISTER, &[]).await;
            let ticked = news::unticked_box(&registered);
            let saved = browser.press(&registered, "Save", &[("news", &ticked)]).await;
            saved.has("You are subscribed");
        }
        news::account_with_consent(&mut browser).await;
        browser.open(&room).await.has_not("Send me news");
    }
}

#[tokio::test]
async fn people_register_for_a_ballot_and_see_their_own_result_in_any_browser() {
    let server = server().await;
    let event = night(&server, 1, None).await;
    let ballot = json!({"name": "Ballot", "opens_at": in_minutes(&server, 10), "ends_at": in_minutes(&server, 20),
        "ballot": {"closes_at": in_minutes(&server, 1), "winners": 1}});
    let room = phase(&server, &event, ballot).await;
    for person in ["ann", "bob"] {
        let mut browser = signed_in(&server, person).await;
        let page = browser.open(&format!("/e/{event}")).await;
        page.has("A public draw selects 1 person");
        let deadline = browser.click(&page, "Add the deadline").await;
        assert!(deadline.html.contains("Ballot registration closes"));
        let form = browser.click(&page, "Register for the ballot").await;
        let registered = browser.press(&form, "Register for the ballot", &[]).await;
        registered.has("You are registered");
    }

    server.backend.advance(MINUTE_MS);
    // All of them use one other browser.
    let mut browser = Browser::new(shop(&server, None));
    let switch_to = async |browser: &mut Browser, person| {
        let token = server.token(person, "buyer").await;
        browser.cookies.insert("usher_session".to_owned(), token);
    };
    let mut results = Vec::new();
    for person in ["ann", "bob"] {
        switch_to(&mut browser, person).await;
        let result = wait(&server, &mut browser, &room, "Only the first was selected.").await;
        let proof = browser.click(&result, "Check the draw").await;
        proof.has("Check my place");
        results.push((result.text().contains("You were not selected"), person));
    }
    results.sort_unstable();
    let [(false, winner), (true, loser)] = results[..] else {
        panic!("one of them wins: {results:?}");
    };
    switch_to(&mut browser, winner).await;
    let won = browser.open(&room).await;
    for text in ["You are number 1 of 2.", "Come back on", "Buy up to 3 tickets"] {
        won.has(text);
    }
    let tour = browser.open(&format!("/e/{event}")).await;
    tour.has("You were selected Ballot");
    switch_to(&mut browser, loser).await;
    browser.open(&room).await.has("General sale: opens on");
    let tour = browser.open(&format!("/e/{event}")).await;
    tour.has("Next sale General sale");
    tour.has("Ballot: You were not selected");
    switch_to(&mut browser, "late").await;
    browser.open(&room).await.has("This account is not registered");

    server.backend.advance(9 * MINUTE_MS);
    switch_to(&mut browser, winner).await;
    let turn = wait(&server, &mut browser, &room, "Your turn until").await;
    for (person, status, remembered) in [
        (winner, "It is your turn Ballot", 0),
        ("late", "Next sale General sale", 1),
    ] {
        let mut phone = signed_in(&server, person).await;
        for _ in 0..2 {
            phone.open(&format!("/e/{event}")).await.has(status);
        }
        let unregistered = phone.cookies.keys().filter(|it| it.ends_with("-none"));
        assert_eq!(unregistered.count(), remembered);
    }
    let seats = browser.click(&turn, "Choose seats").await;
    browser.find(&seats, &[]).await.has("Reserved until");

    server.backend.advance(10 * MINUTE_MS);
    let ended = signed_in(&server, loser).await.open(&room).await;
    ended.has("You were not selected");
    ended.has("You are number 2 of 2.");
}

#[tokio::test]
async fn the_pages_explain_a_lost_position_and_a_lost_draw() {
    let server = server().await;
    let event = night(&server, 1, None).await;
    let ballot = json!({"name": "Ballot", "opens_at": in_minutes(&server, 20),
        "ballot": {"closes_at": in_minutes(&server, 2), "winners": 1}});
    let room = phase(&server, &event, ballot).await;
    let register = async |browser: &mut Browser| {
        let form = browser.open(&room).await;
        let registered = browser.press(&form, "Register for the ballot", &[]).await;
        registered.has("You are registered");
    };
    let (mut ann, mut bob) = (signed_in(&server, "ann").await, signed_in(&server, "bob").await);
    register(&mut ann).await;
    let (backup, ..) = server.backend.copy();
    register(&mut bob).await;

    server.backend.restore_ledgers(&backup, 1);
    ann.open(&room).await.has_not("technical failure");
    let draw = room.replace("/queue", "/draw");
    wait(&server, &mut ann, &draw, "The shop was restored to an earlier state").await;
    bob.open(&room)
        .await
        .has("Your place was lost in a technical failure. We are sorry. Please join again.");
    register(&mut bob).await;

    let (backup, ..) = server.backend.copy();
    server.backend.advance(2 * MINUTE_MS);
    server.backend.restore_ledgers(&backup, 2);
    wait(&server, &mut ann, &room, "The draw is delayed.").await;
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("/organizer/events/{event}/live")).await;
    let timeline = olga.click(&live, "Decide about the draw").await;
    let root = "0".repeat(64);
    let fields = [("root-1", root.as_str()), ("round-1", "7")];
    let refused = olga.press(&timeline, "Repeat the published draw", &fields).await;
    refused.has("This is not the fingerprint of the present list.");
    let decided = olga.press(&refused, "Order a new draw", &[]).await;
    decided.has("A new draw replaces any from before a technical failure.");

    let result = wait(&server, &mut ann, &room, "You are number").await;
    let draw = ann.click(&result, "Check the draw").await;
    draw.has("This is a new draw after a technical failure.");
}

#[tokio::test]
async fn a_hold_of_free_tickets_awaits_no_payment() {
    let server = server().await;
    let history = Arc::new(Rebuilt(server.backend.clone()));
    assert!(server.state.history.set(history).is_ok());
    let free_night = async |day: u8, night_of: Option<&str>| {
        let change = |event: &mut Value| {
            event["about"] = json!({"starts_at": format!("2040-07-0{day}T19:00:00Z"), "time_zone": "UTC"});
            event["sections"] = json!([{"name": "Stalls", "rows": 1, "seats_per_row": 2, "price": 0}]);
            event["night_of"] = json!(night_of);
        };
        server.event(change).await
    };
    let first = free_night(1, None).await;
    free_night(2, Some(&first)).await;
    let general = json!({"name": "General", "opens_at": in_minutes(&server, 1)});
    let room = phase(&server, &first, general).await;
    let mut ann = signed_in(&server, "ann").await;
    let tour = ann.open(&format!("/e/{first}")).await;
    ann.press(&tour, JOIN, &[]).await;
    server.backend.advance(MINUTE_MS + 2_000);
    wait(&server, &mut ann, &room, "Choose a night").await;
    let seats = ann.open(&format!("/e/{first}/seats")).await;
    ann.find(&seats, &[("count", "2")]).await;

    let held = wait(&server, &mut ann, &room, "Reserved, not yet confirmed 2 Jul").await;
    held.has("Reserved, not yet confirmed. 2 for Sun 1 Jul 2040");
    held.has_not("payment");
}
