//! Goal: organizers see and exempt the large email domains of a waiting room, and buyers learn what their domain means
//! for the draw.
//!
//! Method: people sign in with addresses and join in browsers without scripts. The scripts that check a draw run in
//! node.

use std::process::Command;
use std::sync::atomic::Ordering;

use base::config::ChallengeMode;
use catalogue::text;
use ledger::Timestamp;
use serde_json::json;
use test_programs::debian;
use test_server::TestServer;
use test_server::server::example;

use crate::browser::{Browser, Page};
use crate::organizer::{organizer, sign_in};
use crate::shop;

const JOIN: &str = "Join the waiting room";
const EXEMPT: &str = "Exempt this domain";
const MOVED: &str = "The draw has put you at the back.";
const HOUR_MS: u64 = 3_600_000;

async fn server() -> TestServer {
    TestServer::with_config(|config| config.challenge = ChallengeMode::Off).await
}

fn in_hours(server: &TestServer, hours: u64) -> String {
    text::time(Timestamp(server.now_s() * 1_000 + hours * HOUR_MS))
}

/// An event that opens in an hour, and whose waiting room admits nobody.
async fn event(server: &TestServer, verify_at_turn: bool) -> String {
    let mut event = example();
    event["queue"] = json!({"admit_per_minute": 0, "verify_at_turn": verify_at_turn});
    event["opens_at"] = json!(in_hours(server, 1));
    let olga = server.token("olga", "organizer").await;
    let created = server.post("/api/v1/events", &olga, event).await;
    let id = &created.expect(201)["event_id"];
    id.as_str().expect("an id").to_owned()
}

/// Signs in, and presses the button of the waiting room.
async fn join(server: &TestServer, room: &str, email: &str, button: &str) -> (Browser, Page) {
    let mut browser = Browser::new(shop(server, None));
    let token = server.sign_in(email).await;
    browser.cookies.insert("usher_session".to_owned(), token);
    let form = browser.open(&format!("/e/{room}/queue")).await;
    let page = browser.press(&form, button, &[]).await;
    (browser, page)
}

async fn crowd(server: &TestServer, room: &str, host: &str, count: u8, button: &str) -> Vec<Browser> {
    let mut browsers = Vec::new();
    for number in 0..count {
        browsers.push(join(server, room, &format!("p{number}@{host}"), button).await.0);
    }
    browsers
}

/// The pages of these people after the draw that is due in an hour.
async fn draw(server: &TestServer, room: &str, people: &mut [Browser]) -> Vec<Page> {
    server.backend.advance(HOUR_MS);
    let mut pages = Vec::new();
    for _ in 0..400 {
        let page = people[pages.len()].open(&format!("/e/{room}/queue")).await;
        if page.text().contains("You are number") {
            pages.push(page);
            if pages.len() == people.len() {
                return pages;
            }
            continue;
        }
        server.backend.advance(1_000);
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("there is no draw");
}

/// The warning precedes the heading, and nothing on the page contradicts it.
#[track_caller]
fn assert_warns_first(page: &Page) {
    let (top, rest) = page.html.split_once("<div data-view=").expect("a view");
    let warning = "only 6 of them get an ordinary place";
    assert!(top.contains(warning) && !rest.contains(warning));
    page.has_not("same chance");
    page.has_not("close this page");
}

fn moved(pages: &[Page]) -> Vec<&Page> {
    Vec::from_iter(pages.iter().filter(|it| it.text().contains(MOVED)))
}

#[tokio::test]
async fn buyers_and_the_organizer_see_a_large_group_before_and_after_the_draw() {
    let server = server().await;
    let event = event(&server, false).await;
    let (room, live) = (format!("/e/{event}/queue"), format!("/organizer/events/{event}/live"));
    let mut olga = organizer(&server, "olga").await;
    let (_, at_provider) = join(&server, &event, "ann@gmail.com", JOIN).await;
    at_provider.has_not("email domain");
    let (_, alone) = join(&server, &event, "bob@family.example", JOIN).await;
    alone.has("You are the only one so far with your email domain");
    let mut people = crowd(&server, &event, "firm.example", 6, JOIN).await;
    let calm = people[0].open(&room).await;
    calm.has("6 people have joined with your email domain (the part after the @). Up to 6 have the same chance");
    let page = olga.open(&live).await;
    page.has("No domain has more than 6 entries so far.");
    page.has_not("firm.example");

    people.extend(crowd(&server, &event, "mail.firm.example", 2, JOIN).await);
    let warned = people[0].open(&room).await;
    warned.has("8 people have joined with your email domain");
    warned.has("only 6 of them get an ordinary place");
    warned.has("Ask the organizer to exempt your domain");
    warned.has_not("Verify your address");
    assert_warns_first(&warned);
    let page = olga.open(&live).await;
    page.has("firm.example 8 entries: 6 in the ordinary order, 2 at the back.");
    page.has_not("family.example");
    // The script asks for the groups only now and then.
    olga.open(&format!("{live}?refresh=true")).await.has_not("firm.example");
    olga.open(&format!("{live}?refresh=true&slow=true"))
        .await
        .has("firm.example");

    // Nothing changes without its audit record.
    server.backend.refuses_audit_records.store(true, Ordering::Relaxed);
    olga.press(&page, "Exempt", &[]).await;
    server.backend.refuses_audit_records.store(false, Ordering::Relaxed);
    let page = olga.open(&live).await;
    page.has("2 at the back");

    let page = olga.press(&page, "Exempt", &[]).await;
    page.has("firm.example Exempt. All 8 entries are in the ordinary order.");
    people[0].open(&room).await.has("The organizer has exempted it");
    let open = olga.press(&page, "Remove the exemption", &[]).await;
    open.has("2 at the back");
    let records = server.backend.copy().1.audit_log().about("firm.example");
    let actions = Vec::from_iter(records.iter().map(|it| &*it.entry.action));
    assert_eq!(actions, ["queue.exempt", "queue.unexempt"]);

    let pages = draw(&server, &event, &mut people).await;
    assert_eq!(moved(&pages).len(), 2);
    for page in moved(&pages) {
        page.has("8 people joined with your email domain");
        let text = page.text();
        assert!(
            text.contains("number 9 of 10") || text.contains("number 10 of 10"),
            "{text}"
        );
    }
    let closed = olga.press(&open, "Exempt", &[]).await;
    closed.has("exemptions can no longer be changed");
    closed.has("8 entries when the list closed: 6 in the ordinary order, 2 moved to the back.");
    closed.has_not(EXEMPT);
}

#[tokio::test]
async fn a_typed_domain_is_understood_or_refused_with_its_reason() {
    let server = server().await;
    let event = event(&server, false).await;
    let live = format!("/organizer/events/{event}/live");
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&live).await;
    let reloads = |page: &Page| page.html.contains("http-equiv=\"refresh\"");
    assert!(reloads(&page));
    assert!(!reloads(&olga.open(&format!("{live}?typing=true")).await));
    for (typed, why) in [
        ("", "Enter one domain"),
        ("school", "Enter one domain"),
        ("a.example, b.example", "Enter one domain"),
        ("<b>\"x\".example", "Enter one domain"),
        ("10.0.0.1", "Enter one domain"),
        ("GMail.com", "known email provider"),
        ("co.uk", "the ending of many domains"),
    ] {
        let refused = olga.press(&page, EXEMPT, &[("domain", typed)]).await;
        refused.has(why);
        refused.has("No domain has more than 6 entries so far.");
        assert_eq!(refused.values("domain"), [typed]);
        assert!(!reloads(&refused));
    }
    for (typed, domain) in [
        (" School.EXAMPLE ", "school.example"),
        ("@school.example", "school.example"),
        ("Ann+x@staff.firm.co.uk", "firm.co.uk"),
        ("https://www.club.example/about", "club.example"),
        ("BÜCHER.example", "bücher.example"),
        ("xn--bcher-kva.example", "bücher.example"),
    ] {
        let saved = olga.press(&page, EXEMPT, &[("domain", typed)]).await;
        saved.has(&format!("{domain} is exempt, with all its subdomains."));
    }
    let mut people = crowd(&server, &event, "bücher.example", 7, JOIN).await;
    let path = format!("/api/v1/events/{event}/queue/groups");
    let list = server.get(&path, &server.token("olga", "organizer").await).await;
    let list = list.expect(200);
    let largest = json!({"domain": "bücher.example", "entries": 7, "kept": 7, "is_exempt": true});
    assert_eq!(list["groups"][0], largest);
    assert_eq!(list["groups"].as_array().map(Vec::len), Some(4));
    let stranger = server.token("oscar", "organizer").await;
    server.get(&path, &stranger).await.expect(403);
    assert_eq!(moved(&draw(&server, &event, &mut people).await).len(), 0);
}

#[tokio::test]
async fn a_ballot_has_its_own_groups_on_the_page_of_the_tour() {
    const REGISTER: &str = "Register for the ballot";
    let server = server().await;
    let event = server.event(|_| {}).await;
    let ballot = json!({"name": "Ballot", "opens_at": in_hours(&server, 3), "admit_per_minute": 600,
        "ballot": {"closes_at": in_hours(&server, 1), "winners": 6}});
    let (path, token) = (
        format!("/api/v1/events/{event}/phases"),
        server.token("olga", "organizer").await,
    );
    let created = server.keyed(&path, &token, "ballot", ballot).await.expect(201);
    let phase = created["phase_id"].as_str().expect("an id");
    let mut people = crowd(&server, phase, "firm.example", 7, REGISTER).await;
    let registered = people[0].open(&format!("/e/{phase}/queue")).await;
    registered.has("You are registered");
    assert_warns_first(&registered);
    let (_, again) = join(&server, phase, "p0+again@firm.example", REGISTER).await;
    again.has("This mailbox has already joined.");

    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/events/{event}/tour")).await;
    page.has("Largest email domains: Ballot");
    page.has("firm.example 7 entries: 6 in the ordinary order, 1 at the back.");
    olga.press(&page, EXEMPT, &[("domain", "?")])
        .await
        .has("Enter one domain");
    let saved = olga.press(&page, EXEMPT, &[("domain", "school.example")]).await;
    saved.has("school.example Exempt. No entries.");
    let path = format!("/api/v1/events/{phase}/queue/groups");
    let stranger = server.token("oscar", "organizer").await;
    let change = json!({"domain": "firm.example", "is_exempt": true});
    server.patch(&path, &stranger, change).await.expect(403);

    let pages = draw(&server, phase, &mut people).await;
    let [loser] = moved(&pages)[..] else {
        panic!("one of seven is moved");
    };
    loser.has("You were not selected");
}

#[tokio::test]
async fn a_second_spelling_is_explained_and_leads_to_the_position_of_the_first() {
    let server = server().await;
    let event = event(&server, false).await;
    join(&server, &event, "ann@family.example", JOIN).await;
    let (mut browser, refused) = join(&server, &event, "ann+2@family.example", JOIN).await;
    refused.has("This mailbox has already joined.");
    let form = browser.click(&refused, "Sign in with another email address").await;
    let joined = sign_in(&server, &mut browser, &form, "ann@family.example").await;
    joined.has("You are the only one so far with your email domain");
}

#[tokio::test]
async fn the_seventh_of_a_domain_signs_in_and_goes_before_the_unverified() {
    let server = server().await;
    let event = event(&server, true).await;
    let room = format!("/e/{event}/queue");
    let mut people = Vec::from_iter((0..7).map(|_| Browser::new(shop(&server, None))));
    let form = people[0].open(&room).await;
    for (number, browser) in people.iter_mut().enumerate() {
        let email = format!("p{number}@firm.example");
        let page = browser.press(&form, JOIN, &[("email", &email)]).await;
        if number < 6 {
            page.has("Verified addresses then go first.");
            continue;
        }
        page.has("please confirm your email address first");
        let joined = sign_in(&server, browser, &page, &email).await;
        joined.has("7 people have joined with your email domain");
        joined.has_not("Verify your address");
    }
    let warned = people[0].open(&room).await;
    warned.has("Verify your address below.");

    // An address at a provider replaces the browser's position.
    let form = people[0].click(&warned, "Join with another address").await;
    let joined = sign_in(&server, &mut people[0], &form, "p0@gmail.com").await;
    joined.has("You are in");
    joined.has_not("email domain");
    joined.has_not("You joined as");
}

#[test]
fn the_scripts_that_check_a_draw_pass_their_tests() {
    let Some(node) = debian("node", "nodejs") else {
        return;
    };
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/draw/steps.test.mjs");
    let run = Command::new(node).args(["--test", file]).output();
    let run = run.expect("node runs");
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stdout));
}
