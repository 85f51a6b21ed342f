//! An organizer sets up a tour on the pages: a further night, a presale with a list, and a ballot.

use catalogue::text;
use ledger::Timestamp;
use serde_json::json;
use test_server::TestServer;

use crate::organizer::organizer;

const DAY_S: u64 = 86_400;

#[tokio::test]
async fn a_tour_is_planned_on_its_timeline() {
    let server = TestServer::start().await;
    let start_s = server.now_s();
    let day = |days: u64| text::time(Timestamp((start_s + days * DAY_S) * 1_000));
    let field = |days| day(days)[.."2027-01-01T10:00".len()].to_owned();
    let about = json!({"starts_at": day(30), "time_zone": "UTC"});
    let event = server.event(|it| it["about"] = about).await;
    let mut olga = organizer(&server, "olga").await;
    let own = format!("/organizer/events/{event}");
    let timeline = olga.open(&format!("{own}/phases")).await;
    timeline.has("Adding a phase stops that sale at once");
    let dates = olga.open(&format!("{own}/production?night=true")).await;
    let timeline = olga.press(&dates, "Publish all", &[("date-0", &field(31))]).await;
    assert_eq!(timeline.html.matches("<h3><a href=\"/organizer/events/").count(), 2);

    let (opens, ends) = (field(2), field(3));
    let presale = [
        ("name", "Fan presale"),
        ("opens_at", &ends),
        ("ends_at", &opens),
        ("share_percent", "70 %"),
        ("access", "member_numbers"),
    ];
    let unconfirmed = olga.enter(&timeline, &presale).await;
    unconfirmed.has("it would stop the running sale");
    let refused = olga.enter(&unconfirmed, &[("stop_sale", "1")]).await;
    refused.has("The sale has to end after it starts.");
    let list = olga.enter(&refused, &[("opens_at", &opens), ("ends_at", &ends)]).await;
    let repeated = olga
        .upload(&list, &[], ("fans.csv", b"Member no.,Surname\n17,Quill\n017,Quill\n"))
        .await;
    repeated.has("Line 3: The entry is the same as in line 2.");
    repeated.has_not("Add to the list");
    let answer = [("status-1-0", "valid:1:repeated")];
    let accepted = olga.press(&repeated, "Update preview", &answer).await;
    accepted.has("Entries: 1");
    accepted.has("Lines that repeat an earlier one: 3");
    assert!(accepted.html.contains("value=\"valid:1:repeated\" selected"));
    let unclear = olga
        .upload(&list, &[], ("fans.csv", b"Name,Phone,Card\nAda,555,17\nBen,556,18\n"))
        .await;
    unclear.has("Choose the column that has the entries.");
    let columns = [("column-3", "column:3:code"), ("column-1", "column:1:last_name")];
    let guessable = olga.press(&unclear, "Update preview", &columns[..1]).await;
    guessable.has("Strangers could guess these member numbers.");
    let preview = olga.press(&guessable, "Update preview", &columns).await;
    let timeline = olga.press(&preview, "Add to the list", &[]).await;
    timeline.has("Access: Uploaded member numbers (2). Sells 70% of the seats.");

    let (closes, last) = (field(1), field(4));
    let ballot = [
        ("name", "Ballot"),
        ("opens_at", &opens),
        ("share_percent", "40"),
        ("ends_at", &last),
        ("ballot", "1"),
        ("closes_at", &closes),
        ("winners", "1"),
    ];
    let refused = olga.enter(&timeline, &ballot).await;
    refused.has("30% is left.");
    let timeline = olga.enter(&refused, &[("share_percent", "30")]).await;
    timeline.has("This phase overlaps with “Fan presale”.");
    let phase = timeline
        .values("phase")
        .into_iter()
        .rfind(|it| !it.is_empty())
        .expect("the ballot");
    let form = olga.open(&format!("{own}/phases?phase={phase}")).await;
    let timeline = olga.press(&form, "Save", &[("opens_at", &ends)]).await;
    timeline.has_not("This phase overlaps");
    olga.open(&format!("{own}/phases/preview")).await.has("Fan presale");

    for name in ["ada", "ben"] {
        let buyer = server.sign_in(&format!("{name}@example.org")).await;
        let join = format!("/api/v1/queue/join?event_id={phase}");
        server.post(&join, &buyer, json!(null)).await.expect(200);
    }
    server.backend.advance(DAY_S * 1_000);
    let mut olga = organizer(&server, "olga").await;
    let live = olga.open(&format!("{own}/live")).await;
    live.has("Sells in phases");
    let tour = olga.click(&live, "Watch the whole tour").await;
    assert!(tour.html.contains("Tour, 2 nights"));
    tour.has("Fan presale opens on");
    tour.has("30% of the seats, by ballot 2 registered");
    olga.click(&tour, "All sources and links").await.has("No source");
    let timeline = olga.tab(&tour, &["Sale phases"]).await;
    timeline.has("2 Registered");
    assert_eq!(olga.tab(&timeline, &["Overview"]).await.path, tour.path);
    // The figures are cached for a moment.
    server.backend.advance(1_000);
    olga.press(&live, "Pause the sale", &[]).await.has("Resume the sale");
    let timeline = olga.open(&format!("{own}/phases")).await;
    for _ in 0..2 {
        let admitted = olga
            .press(&timeline, "Select more winners", &[("further-2", "1")])
            .await;
        admitted.has("Winners: 2.");
    }
    let timeline = olga.press(&timeline, "Delete the phase", &[]).await;
    let consequence = "It is the last phase, so each night goes on sale to everyone";
    timeline.has("The general sale does not start earlier.");
    timeline.has_not(consequence);
    let closed = olga.press(&timeline, "Close the phase", &[]).await;
    closed.has("Ended.");
    closed.has("The general sale waits for its planned end");
    closed.has(consequence);
    let started = olga.press(&closed, "Start the general sale", &[]).await;
    started.has_not("The general sale waits");
}

#[tokio::test]
async fn the_live_page_of_a_tour_controls_its_phase_and_that_of_a_night_its_own_queue() {
    let server = TestServer::start().await;
    let start_s = server.now_s();
    let day = |days: u64| text::time(Timestamp((start_s + days * DAY_S) * 1_000));
    let event = server.event(|it| it["queue"] = json!({"admit_per_minute": 60})).await;
    let mut olga = organizer(&server, "olga").await;
    let path = format!("/organizer/events/{event}/live");
    let before = olga.open(&path).await;

    let token = server.token("olga", "organizer").await;
    let phases = format!("/api/v1/events/{event}/phases");
    let presale = json!({"name": "Presale", "opens_at": day(1), "admit_per_minute": 600});
    let phase = server.post(&phases, &token, presale).await.expect(201);
    let phase = phase["phase_id"].as_str().expect("an id");
    for name in ["ada", "ben"] {
        let buyer = server.sign_in(&format!("{name}@example.org")).await;
        let join = format!("/api/v1/queue/join?event_id={phase}");
        server.post(&join, &buyer, json!(null)).await.expect(200);
    }
    let live = olga.press(&before, "Apply", &[("rate", "7")]).await;
    assert_eq!(live.status, 422);
    live.has("The rate was not saved");
    live.has("2 people waiting");
    assert!(live.values("rate").is_empty(), "the night's own room never opens");

    let tour = olga.tab(&live, &["Tour and phases"]).await;
    tour.has("2 people registered");
    assert_eq!(tour.values("rate"), ["600"]);
    let refused = olga.press(&tour, "Apply", &[("rate", "many")]).await;
    refused.has("Enter a whole number above 0.");
    let saved = olga.press(&refused, "Apply", &[("rate", "5")]).await;
    assert_eq!(saved.values("rate"), ["5"]);
    let list = server.get(&phases, &token).await.expect(200);
    assert_eq!(list["phases"][0]["admit_per_minute"], 5);

    let paused = olga.press(&saved, "Pause the phase", &[]).await;
    paused.has("The phase is paused.");
    let resumed = olga.press(&paused, "Resume the phase", &[]).await;
    resumed.has_not("The phase is paused.");
    let text = [("text", "Doors open at ten.")];
    olga.press(&resumed, "Show message", &text)
        .await
        .has("Doors open at ten.");
    let room = format!("/api/v1/events/{phase}/queue");
    let room = server.get(&room, "").await.expect(200);
    assert_eq!(room["sale"]["message"]["text"], "Doors open at ten.");

    let phase_path = format!("{phases}/1");
    server
        .patch(&phase_path, &token, json!({"ends_at": day(2)}))
        .await
        .expect(200);
    let live = olga.open(&path).await;
    live.has("This rate applies after the last phase has ended.");
    assert_eq!(live.values("rate"), ["60"]);
    let own = [("room", "after_phases"), ("rate", "90")];
    assert_eq!(olga.press(&live, "Apply", &own).await.values("rate"), ["90"]);

    server
        .patch(&phase_path, &token, json!({"action": "start_sale"}))
        .await
        .expect(200);
    let after = olga.press(&resumed, "Apply", &[("rate", "7")]).await;
    after.has("The rate was not saved");
    after.has_not("Pause the phase");
    assert_eq!(olga.open(&path).await.values("rate"), ["90"]);
}

#[tokio::test]
async fn the_shop_announces_the_general_sale_that_a_closed_phase_holds_back() {
    let server = TestServer::start().await;
    let start_s = server.now_s();
    let day = |days: u64| text::time(Timestamp((start_s + days * DAY_S) * 1_000));
    let token = server.token("olga", "organizer").await;
    let mut olga = organizer(&server, "olga").await;
    for (ends_at, expected) in [(Some(day(3)), "Next sale"), (None, "not been announced")] {
        let about = json!({"starts_at": day(30), "time_zone": "UTC"});
        let event = server.event(|it| it["about"] = about).await;
        let phases = format!("/api/v1/events/{event}/phases");
        let phase = json!({"name": "Presale", "opens_at": day(1), "ends_at": ends_at, "admit_per_minute": 60});
        server.post(&phases, &token, phase).await.expect(201);
        let (phase, page) = (format!("{phases}/1"), format!("/e/{event}"));
        let close = json!({"action": "close"});
        server.patch(&phase, &token, close).await.expect(200);
        server.backend.advance(5_000);
        let closed = olga.open(&page).await;
        closed.has(expected);
        closed.has_not("On sale now");
        let start = json!({"action": "start_sale"});
        server.patch(&phase, &token, start).await.expect(200);
        server.backend.advance(5_000);
        olga.open(&page).await.has_not(expected);
    }
}
