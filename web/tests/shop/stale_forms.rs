//! Goal: a form saves only what its user has changed.
//!
//! Method: each form is opened twice, and both pages are saved. The templates show whether a form is left out.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::AssertUnwindSafe;
use std::path::Path;
use std::sync::Arc;

use base::config::backup_places::BackupPlaces;
use catalogue::text;
use futures::FutureExt;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::backups::Places;
use crate::browser::{Browser, Page};
use crate::organizer::{long_form, organizer};
use crate::receipts::SELLER;
use crate::reservations::{id, reserve};
use crate::{signed_in, theatre};

/// The forms with entry fields that lack `data-edit`, by their template. They create something, confirm an action, or
/// set one value. A form that edits several stored values belongs into
/// [`every_form_keeps_what_a_colleague_has_saved_meanwhile`] instead.
const OTHER_FORMS: &[(&str, usize)] = &[
    ("organizer/bank.html", 2),
    ("organizer/bank_columns.html", 1),
    ("organizer/blocks.html", 1),
    ("organizer/chosen_seats.html", 2),
    ("organizer/closings.html", 1),
    ("organizer/counter.html", 1),
    ("organizer/counter_basket.html", 1),
    ("organizer/doors.html", 1),
    ("organizer/ending.html", 2),
    ("organizer/exchange.html", 1),
    ("organizer/facts.html", 1),
    ("organizer/guests.html", 1),
    ("organizer/hall.html", 1),
    ("organizer/hall_draw.html", 1),
    ("organizer/import.html", 2),
    ("organizer/letters.html", 2),
    ("organizer/live/panel.html", 2),
    ("organizer/members.html", 2),
    ("organizer/new_event/page.html", 1),
    ("organizer/order.html", 6),
    ("organizer/phases/list.html", 2),
    ("organizer/phases/timeline.html", 2),
    ("organizer/picture.html", 1),
    ("organizer/postpone.html", 1),
    ("organizer/preview.html", 1),
    ("organizer/production.html", 3),
    ("organizer/queue_groups.html", 1),
    ("organizer/ready.html", 1),
    ("organizer/refund.html", 1),
    ("organizer/reseat.html", 1),
    ("organizer/reservations/list.html", 1),
    ("organizer/restored/page.html", 1),
    ("organizer/review.html", 1),
    ("organizer/seats.html", 1),
    ("organizer/sources.html", 1),
    ("organizer/split.html", 1),
    ("organizer/ticket_types.html", 1),
    ("organizer/vouchers.html", 2),
    ("organizer/webhooks/detail.html", 1),
    ("shop/account.html", 3),
    ("shop/checkout.html", 1),
    ("shop/checkout_cards.html", 1),
    ("shop/code.html", 1),
    ("shop/conflict.html", 1),
    ("shop/festival.html", 1),
    ("shop/give_back.html", 1),
    ("shop/offers.html", 2),
    ("shop/pass_on.html", 2),
    ("shop/quantities.html", 1),
    ("shop/queue.html", 4),
    ("shop/resell.html", 2),
    ("shop/seats.html", 1),
    ("shop/seats_list.html", 1),
    ("shop/signin.html", 1),
    ("shop/tour_action.html", 1),
];

const CONFLICT: &str = "Someone else has changed this";
const START: &str = "2040-07-06T18:00:00Z";

type Fields<'a> = &'a [(&'a str, &'a str)];

/// Counts the forms with entry fields in the templates below `folder`, with and without `data-edit`.
fn count_forms(root: &Path, folder: &Path, counts: &mut BTreeMap<(bool, String), usize>) {
    for entry in std::fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            count_forms(root, &path, counts);
            continue;
        }
        let name = path.strip_prefix(root).expect("it is below the root");
        let template = std::fs::read_to_string(&path).expect("a template");
        for rest in template.split("<form").skip(1) {
            let form = rest.split("</form>").next().unwrap_or_default();
            let form = form.replace("<input type=\"hidden\"", "");
            let form = form.replace(" call fields::confirm", "");
            let entries = ["<input", "<select", "<textarea", " call ", " include ", "|safe"];
            if form.contains("method=\"post\"") && entries.iter().any(|it| form.contains(it)) {
                let key = (form.contains(" data-edit=\""), name.display().to_string());
                *counts.entry(key).or_default() += 1;
            }
        }
    }
}

/// The page from its form with `data-edit` on.
fn edit_form(page: &Page) -> Page {
    let at = page.html.find(" data-edit=\"");
    let at = at.unwrap_or_else(|| panic!("{} edits nothing: {}", page.path, page.text()));
    let start = page.html[..at].rfind("<form").expect("it is in a form");
    Page {
        html: page.html[start..].to_owned(),
        ..page.clone()
    }
}

/// The form's main button, or else its first one.
fn main_button(form: &Page) -> &str {
    let (form, _) = form.html.split_once("</form>").expect("its end");
    let start = form.find("<button class=\"main\"").or(form.find("<button"));
    let (button, _) = form[start.expect("a button")..]
        .split_once("</button>")
        .expect("its end");
    button.rsplit_once('>').expect("a closed tag").1
}

/// The values that the form would send for this field.
fn values(page: &Page, name: &str) -> BTreeSet<String> {
    let form = edit_form(page);
    let fields = form.form(main_button(&form)).1.into_iter();
    fields.filter(|it| it.0 == name).map(|it| it.1).collect()
}

/// Saves the form, and confirms its review.
async fn save(browser: &mut Browser, page: &Page, fields: Fields<'_>) -> Page {
    let form = edit_form(page);
    let answer = browser.press(&form, main_button(&form), fields).await;
    if answer.html.contains(">Apply changes</button>") {
        browser.press(&answer, "Apply changes", &[]).await
    } else {
        answer
    }
}

/// Saves each list of fields in a page of its own. All pages are opened first.
async fn save_all(browser: &mut Browser, path: &str, changes: &[Fields<'_>]) -> Page {
    let mut pages = Vec::new();
    for _ in changes {
        pages.push(browser.open(path).await);
    }
    for (page, fields) in pages.iter().zip(changes) {
        let saved = save(browser, page, fields).await;
        assert_eq!(saved.status, 200, "{path}: {}", saved.text());
    }
    let page = browser.open(path).await;
    // A reservation with other tickets is another order.
    match (page.path.strip_suffix("?done=replaced"), path.rsplit_once('/')) {
        (Some(order), Some((_, form))) => browser.open(&format!("{order}/{form}")).await,
        _ => page,
    }
}

/// The names on the tickets of an order's page.
fn names(page: &Page) -> Vec<String> {
    Vec::from_iter((0..4).flat_map(|at| page.values(&format!("names[{at}]"))))
}

/// The value of a date field, so many days from now.
fn day(server: &TestServer, days: u64) -> String {
    let at = Timestamp((server.now_s() + days * 86_400) * 1_000);
    text::time(at)[.."YYYY-MM-DD".len()].to_owned()
}

async fn change_event(server: &TestServer, event: &str, change: Value) -> Value {
    let (path, token) = (
        format!("/api/v1/events/{event}"),
        server.token("olga", "organizer").await,
    );
    server.patch(&path, &token, change).await.expect(200);
    server.get(&path, &token).await.expect(200)
}

#[tokio::test]
async fn every_form_keeps_what_a_colleague_has_saved_meanwhile() {
    let server = TestServer::start().await;
    let (event, tour) = (theatre(&server).await, server.event(|_| {}).await);
    let (own, token) = (
        format!("/organizer/events/{event}"),
        server.token("olga", "organizer").await,
    );
    let (mut olga, mut ann) = (organizer(&server, "olga").await, signed_in(&server, "ann").await);

    let profile = [
        ("name", "Old Theatre"),
        ("imprint", "Harbour Street 4"),
        ("contact", "Call us"),
        ("holder", "Theatre"),
        ("iban", "DE89370400440532013000"),
    ];
    save_all(&mut olga, "/organizer/house", &[&profile]).await;
    let tax = [&SELLER[..], &[("rate-0", "19")]].concat();
    for owner in ["/organizer/house", &own] {
        save_all(&mut olga, &format!("{owner}/tax"), &[&tax]).await;
    }
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let order = ann.find(&seats, &[]).await.path;
    let order = order.split('?').next().unwrap_or_default();
    let order = order.trim_end_matches("/found");
    let in_office = order.replace("/o/", "/organizer/orders/");
    save_all(
        &mut ann,
        &format!("{order}/receipts"),
        &[&[("company", "Quill Ltd"), SELLER[1], SELLER[2], SELLER[3], SELLER[4]]],
    )
    .await;
    let checkout = ann.open(order).await;
    ann.press(&checkout, "Pay €136", &[]).await;
    let question = json!({"kind": "text", "text": "Meal", "optional": true});
    let about = json!({"starts_at": START, "time_zone": "UTC", "questions": [question]});
    let shown = change_event(&server, &event, json!({ "about": about })).await;
    let question = shown["about"]["questions"][0]["id"].as_str().expect("an id");
    let answers = [0, 1].map(|ticket| format!("a.{ticket}.{question}"));
    save_all(&mut olga, &format!("{own}/bank-transfer"), &[&[]]).await;
    let page = olga.open(&format!("{own}/ticket-types")).await;
    let child = [("name", "Child"), ("price-0", "9"), ("price-1", "8"), ("price-2", "7")];
    olga.press(&page, "Add ticket type", &child).await;
    let extra = [("name", "Programme"), ("price-0", "4")];
    let page = olga.open(&format!("{own}/areas?kind=extra")).await;
    save(&mut olga, &page, &extra).await;
    let page = olga.open(&format!("{own}/doors")).await;
    olga.enter(&page, &[("until", ""), ("name", "North")]).await;
    let page = olga.open(&format!("/organizer/events/{tour}/phases")).await;
    let presale = [
        ("opens_at", "2040-01-01T10:00"),
        ("name", "Presale"),
        ("stop_sale", "1"),
    ];
    olga.enter(&page, &presale).await;
    let phases = server
        .get(&format!("/api/v1/events/{tour}/phases"), &token)
        .await
        .expect(200);
    let phase = phases["phases"][0]["phase_id"].as_str().expect("a phase");
    let hook = json!({"url": "https://receiver.test/a"});
    let hook = server.post("/api/v1/organizer/webhooks", &token, hook).await.json();
    let hook = hook["webhook_id"].as_str().expect("a webhook");
    let member = json!({"email": "max@example.org", "role": "sale", "events": [event], "language": "en"});
    let member = server.post("/api/v1/house/members", &token, member).await.expect(201);
    let member = member["member_id"].as_str().expect("a member");
    let page = long_form(&mut olga).await;
    let festival = [
        ("name", "Meadow Days"),
        ("venue", "The Meadow"),
        ("starts", "2040-07-05T14:00"),
        ("zone", "UTC"),
        ("hall", "festival"),
    ];
    save(&mut olga, &page, &festival).await;
    let draft = page.path;
    let places: Arc<dyn BackupPlaces> = Arc::new(Places::default());
    server.context.backup_places.get_or_init(|| places);
    let bucket = [("kind", "bucket"), ("bucket", "good")];
    save_all(&mut olga, "/organizer/backups", &[&bucket]).await;
    let class = reserve(&server, &theatre(&server).await, json!([{"count": 4}])).await;
    let class = format!("/organizer/orders/{}", id(&class));
    let school = [
        SELLER[1],
        SELLER[2],
        SELLER[3],
        SELLER[4],
        ("bank_details", "Account 123"),
    ];
    save_all(&mut olga, &format!("{class}/invoice"), &[&school]).await;
    let [soon, until, later] = [2, 9, 12].map(|days| day(&server, days));
    save_all(&mut olga, &format!("{class}/reservation"), &[&[("until", &until)]]).await;
    let one_row = |event: &mut Value| {
        event["sections"] = json!([{"name": "A", "rows": 1, "seats_per_row": 3, "price": 900}]);
    };
    let sold_out = server.event(one_row).await;
    server.buy_as(&sold_out, "bob", ["A-1-1", "A-1-2", "A-1-3"]).await;
    let standby = format!("/e/{sold_out}/standby");
    let page = ann.open(&standby).await;
    let wish = [("count", "2"), ("together", "")];
    ann.press(&page, "Join the list", &wish).await;

    let rate = [("rate-0", "7"), ("phone", "+49 30 1234567")];
    let texts = [("text-0", "Le premier texte"), ("text-1", "Le second texte")];
    let area = [("price-0", "5"), ("description", "New")];
    #[rustfmt::skip]
    let cases = [
        ("shop/answers.html", format!("{order}/answers"), [(&*answers[0], "Fish"), (&*answers[1], "Nuts")]),
        ("shop/receipts.html", format!("{order}/receipts"), [("town", "Northhaven"), ("reference", "PO 7")]),
        ("shop/receipts.html", format!("{in_office}/receipts"), [("town", "Southhaven"), ("reference", "PO 6")]),
        ("organizer/answers.html", format!("{in_office}/answers"), [(&*answers[0], "Soup"), (&*answers[1], "Rice")]),
        ("organizer/event.html", own.clone(), [("starts", "2040-09-06T18:00"), ("description", "With an interval.")]),
        ("organizer/questions.html", format!("{own}/questions"), [("text_1", "School"), ("text_0", "Dinner")]),
        ("organizer/questions.html", format!("{draft}/questions"), [("text_0", "School"), ("names", "needed")]),
        ("organizer/tax.html", format!("{own}/tax"), rate),
        ("organizer/tax.html", format!("{draft}/tax"), rate),
        ("organizer/tax.html", "/organizer/house/tax".to_owned(), rate),
        ("organizer/translations.html", format!("{own}/translations?target=fr"), texts),
        ("organizer/translations.html", format!("{draft}/translations?target=fr"), texts),
        ("organizer/translations.html", "/organizer/house/translations?target=fr".to_owned(), texts),
        ("organizer/ticket_types.html", format!("{own}/ticket-types?edit=1"), [("price-0", "11"), ("price-1", "10")]),
        ("organizer/correct.html", format!("{own}/correct"), [("price-0-0", "70"), ("price-1-0", "43")]),
        ("organizer/doors.html", format!("{own}/doors?edit=North"), [("from", "2040-09-06T16:00"), ("until", "2040-09-06T20:00")]),
        ("organizer/bank_transfer.html", format!("{own}/bank-transfer"), [("days_to_pay", "5"), ("unpaid_seats_max", "9")]),
        ("organizer/standby.html", format!("{own}/standby"), [("answer", "30"), ("closes", "2880")]),
        ("organizer/review_rules.html", format!("{own}/review/rules"), [("fast", "1"), ("threshold", "57")]),
        ("organizer/areas/area.html", format!("{own}/areas?kind=extra&name=Programme"), area),
        ("organizer/areas/area.html", format!("{draft}/areas?kind=ticket&name=Friday%20ticket"), area),
        ("organizer/areas/days.html", format!("{draft}/areas?days=true"), [("capacity-0", "900"), ("capacity-1", "800")]),
        ("organizer/facts.html", draft.clone(), [("town", "Lindhaven"), ("address", "Meadow Lane")]),
        ("organizer/prices.html", format!("{draft}/prices"), [("limit", "9"), ("order_limit", "3")]),
        ("organizer/house.html", "/organizer/house".to_owned(), [("name", "Barn"), ("sender", "The Barn")]),
        ("organizer/phases/timeline.html", format!("/organizer/events/{tour}/phases?phase={phase}"), [("opens_at", "2040-02-01T10:00"), ("name", "Fans")]),
        ("organizer/webhooks/form.html", format!("/organizer/house/webhooks/{hook}/edit"), [("url", "https://receiver.test/b"), ("description", "CRM")]),
        ("organizer/order.html", in_office.clone(), [("names[0]", "Ada"), ("names[1]", "Ben")]),
        ("organizer/reservations/invoice.html", format!("{class}/invoice"), [("town", "Easthaven"), ("reference", "PO 9")]),
        ("organizer/reservations/invoice.html", format!("{class}/invoice"), [("due_at", &*soon), ("reference", "PO 8")]),
        ("organizer/reservations/change.html", format!("{class}/reservation"), [("count-0", "3"), ("until", &*later)]),
        ("shop/standby.html", standby, [("together", "1"), ("count", "3")]),
    ];
    let (mut expected, mut failed) = (BTreeMap::new(), Vec::new());
    for (template, path, [theirs, ours]) in cases {
        let browser = if !path.starts_with("/organizer/") {
            &mut ann
        } else {
            &mut olga
        };
        let case = async {
            let page = save_all(browser, &path, &[&[theirs], &[ours]]).await;
            for (name, value) in [theirs, ours] {
                assert_eq!(
                    values(&page, name),
                    BTreeSet::from([value.to_owned()]),
                    "{name} in {path}"
                );
            }
        };
        // Each failure prints its own message.
        if AssertUnwindSafe(case).catch_unwind().await.is_err() {
            failed.push(path);
        }
        expected.insert((true, template.to_owned()), 1);
    }

    // Checkboxes with one name: one person adds an event, and the other replaces the first one.
    let third = theatre(&server).await;
    let (added, replaced) = ([("event", &*event), ("event", &*tour)], [("event", &*third)]);
    let path = format!("/organizer/house/people/{member}");
    let case = async {
        let page = save_all(&mut olga, &path, &[&added, &replaced]).await;
        assert_eq!(values(&page, "event"), BTreeSet::from([tour.clone(), third.clone()]));
    };
    if AssertUnwindSafe(case).catch_unwind().await.is_err() {
        failed.push(path);
    }
    expected.insert((true, "organizer/member_events.html".to_owned()), 1);

    // Keys are never shown: one admin moves the backups, and the other replaces the keys.
    let path = "/organizer/backups".to_owned();
    let case = async {
        let (moved, keys) = ([("bucket", "good/b")], [("access_key", "A"), ("secret_key", "S")]);
        let page = save_all(&mut olga, &path, &[&moved, &keys]).await;
        assert_eq!(page.values("bucket"), ["good/b"]);
    };
    if AssertUnwindSafe(case).catch_unwind().await.is_err() {
        failed.push(path);
    }
    expected.insert((true, "organizer/backups.html".to_owned()), 1);

    // It has one field, so `settlement.rs` tests the conflict.
    expected.insert((true, "organizer/settlement.html".to_owned()), 1);

    let others = OTHER_FORMS.iter();
    expected.extend(others.map(|(template, count)| ((false, (*template).to_owned()), *count)));
    let mut found = BTreeMap::new();
    for folder in ["templates", "back-office/templates"] {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
        count_forms(&root, &root, &mut found);
    }
    let (found, expected) = (BTreeSet::from_iter(found), BTreeSet::from_iter(expected));
    let differing = Vec::from_iter(found.symmetric_difference(&expected));
    assert!(
        failed.is_empty() && differing.is_empty(),
        "failed forms: {failed:?}; add a case above, or correct OTHER_FORMS: {differing:?}"
    );
}

#[tokio::test]
async fn of_two_changes_of_one_field_the_second_person_chooses() {
    let server = TestServer::start().await;
    let path = format!("/organizer/events/{}", theatre(&server).await);
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&path).await;
    let theirs = [
        ("venue", "Barn <1>"),
        ("description", "One\r\nTwo"),
        ("address", "Lane 1"),
    ];
    save(&mut olga, &page, &theirs).await;
    let ours = [("venue", "Yard"), ("description", "Three"), ("town", "Lindhaven")];
    let told = save(&mut olga, &page, &ours).await;
    assert_eq!(told.status, 409);
    told.has(CONFLICT);
    told.has("Venue Your value Yard Their value Barn <1>");
    told.has("Your value Three Their value One Two");
    assert_eq!(olga.open(&path).await.values("town"), [""], "nothing is saved");

    assert!(!told.html.contains(" checked"), "nothing is preselected");
    let chosen = [("description", "One\r\nTwo"), theirs[2]];
    let again = olga.press(&told, "Save", &chosen).await;
    assert_eq!(again.status, 409, "a choice is missing");
    again.has("Venue Your value Yard Their value Barn <1>");
    again.has_not("Three");
    let saved = olga.press(&again, "Save", &[ours[0]]).await;
    for (name, value) in [ours[0], ours[2], theirs[2], ("description", "One\nTwo")] {
        assert_eq!(values(&saved, name), BTreeSet::from([value.to_owned()]));
    }
}

#[tokio::test]
async fn doors_for_the_old_day_conflict_with_a_postponement() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let about = json!({"starts_at": START, "time_zone": "UTC"});
    change_event(&server, &event, json!({ "about": about })).await;
    let mut olga = organizer(&server, "olga").await;
    let path = format!("/organizer/events/{event}");
    let (starts, doors) = (("starts", "2040-09-06T18:00"), ("doors", "2040-07-06T17:00"));
    let old = olga.open(&path).await;
    for _ in 0..2 {
        assert_eq!(save(&mut olga, &old, &[starts]).await.status, 200);
    }
    let told = save(&mut olga, &old, &[doors]).await;
    assert_eq!(told.status, 409);
    told.has("Your value Friday 6 July 2040, 18:00 Their value Thursday 6 September 2040, 18:00");
    told.has("Your value Friday 6 July 2040, 17:00 Their value (empty)");
    let saved = olga.press(&told, "Save", &[starts, ("doors", "")]).await;
    assert_eq!(saved.values("starts"), [starts.1]);
    assert_eq!(saved.values("doors"), [""]);
}

#[tokio::test]
async fn questions_are_merged_by_their_ids() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let questions = ["Meal", "School", "Phone"].map(|text| json!({"kind": "text", "text": text}));
    change_event(&server, &event, json!({"about": {"questions": questions}})).await;
    let path = format!("/organizer/events/{event}/questions");
    let mut olga = organizer(&server, "olga").await;
    let texts = |page: &Page| Vec::from_iter((0..5).flat_map(|at| page.values(&format!("text_{at}"))));
    let old = olga.open(&path).await;

    // The first person removes a question, which moves the others up. Both add one, and the second form is sent twice.
    let theirs = [("text_0", ""), ("text_3", "Age")];
    let ours = [("text_2", "Mobile"), ("text_3", "Town")];
    let page = save_all(&mut olga, &path, &[&theirs, &ours, &ours]).await;
    assert_eq!(texts(&page), ["School", "Mobile", "Age", "Town", ""]);

    let told = save(&mut olga, &old, &[("text_0", "Dinner")]).await;
    told.has("Your value Dinner Their value (removed or replaced)");
    let page = olga.press(&told, "Save", &[("text_4", "Dinner")]).await;
    assert_eq!(texts(&page), ["School", "Mobile", "Age", "Town", "Dinner"]);
}

#[tokio::test]
async fn an_old_form_does_not_turn_on_what_was_turned_off() {
    let server = TestServer::start().await;
    let path = format!("/organizer/events/{}/bank-transfer", theatre(&server).await);
    let mut olga = organizer(&server, "olga").await;
    let account = [("holder", "Theatre"), ("iban", "DE89370400440532013000")];
    save_all(&mut olga, "/organizer/house", &[&account]).await;
    let page = save_all(&mut olga, &path, &[&[]]).await;
    save(&mut olga, &page, &[("action", "off")]).await;
    let told = save(&mut olga, &page, &[("days_to_pay", "5")]).await;
    told.has("Someone else has turned off bank transfer");
    let saved = save(&mut olga, &told, &[]).await;
    assert_eq!(
        (saved.status.as_u16(), saved.values("days_to_pay")),
        (200, vec!["5".to_owned()])
    );
}

#[tokio::test]
async fn forms_follow_a_reservation_that_a_colleague_has_replaced() {
    let server = TestServer::start().await;
    let order = reserve(&server, &theatre(&server).await, json!([{"count": 4}])).await;
    let path = format!("/organizer/orders/{}", id(&order));
    let mut olga = organizer(&server, "olga").await;
    let invoice = olga.open(&format!("{path}/invoice")).await;
    let path = format!("{path}/reservation");
    let (theirs, ours, third) = (olga.open(&path).await, olga.open(&path).await, olga.open(&path).await);

    // A second click changes nothing.
    let fewer = [("count-0", "3")];
    let replaced = save(&mut olga, &theirs, &fewer).await;
    assert_eq!(save(&mut olga, &theirs, &fewer).await.path, replaced.path);
    let later = day(&server, 9);
    let saved = save(&mut olga, &ours, &[("until", &later)]).await;
    assert_eq!(saved.path, replaced.path);
    let told = save(&mut olga, &third, &[("count-0", "5")]).await;
    told.has("Your value 5 Their value 3");
    let present = olga.open(&told.path).await;
    assert_eq!(present.values("count-0"), ["3"]);
    assert_eq!(present.values("until"), [later]);

    let school = [
        SELLER[1],
        SELLER[2],
        SELLER[3],
        SELLER[4],
        ("bank_details", "Account 123"),
    ];
    // The invoice's form has shown four tickets.
    let review = save(&mut olga, &invoice, &school).await;
    review.has("No invoice was issued, because the reservation has changed");
    review.has("3 × ");
    let issued = save(&mut olga, &review, &[]).await;
    assert!(issued.path.ends_with("done=invoiced"), "{}", issued.text());
    let again = olga.open(&told.path.replace("/reservation", "/invoice")).await;
    for _ in 0..2 {
        save(&mut olga, &again, &[("reference", "PO 7")]).await;
    }
    let token = server.token("olga", "organizer").await;
    let view = server.get(&format!("/api/v1{}", told.path), &token).await.expect(200);
    assert_eq!(view["invoices"].as_array().map(Vec::len), Some(2));
}

#[tokio::test]
async fn corrections_of_an_invoice_are_neither_dropped_nor_undone_nor_mixed() {
    let server = TestServer::start().await;
    let order = reserve(&server, &theatre(&server).await, json!([{"count": 4}])).await;
    let path = format!("/organizer/orders/{}/invoice", id(&order));
    let mut olga = organizer(&server, "olga").await;
    let account = [("holder", "Theatre"), ("iban", "DE89370400440532013000")];
    save_all(&mut olga, "/organizer/house", &[&account]).await;

    // The clerk goes back, and adds a reference.
    let page = olga.open(&path).await;
    let school = [SELLER[1], SELLER[2], SELLER[3], ("country", "DE")];
    save(&mut olga, &page, &school).await;
    let corrected = [&school[..], &[("reference", "PO 7")]].concat();
    let told = save(&mut olga, &page, &corrected).await;
    told.has("already issued an invoice with other details");
    let issued = save(&mut olga, &told, &[]).await;
    issued.has("The pro forma invoice is issued");
    assert_eq!(olga.open(&path).await.values("reference"), ["PO 7"]);

    let (bank, reference) = (("bank_details", "Project Bank"), ("reference", "PO 8"));
    let page = save_all(&mut olga, &path, &[&[bank], &[reference]]).await;
    page.has("Project Bank In the organizer profile:");
    assert_eq!(page.values("reference"), ["PO 8"]);

    let other = olga.open(&path).await;
    save(&mut olga, &other, &[("company", "Other Ltd")]).await;
    let told = save(&mut olga, &page, &[("address", "Quay 22")]).await;
    told.has("Your value 7b Their value Other Ltd");
    told.has("Your value Quay 22");
}

#[tokio::test]
async fn an_extension_can_be_sent_twice_and_numbers_of_tickets_conflict_as_a_group() {
    let server = TestServer::start().await;
    let order = reserve(&server, &theatre(&server).await, json!([{"count": 4}])).await;
    let path = format!("/organizer/orders/{}/reservation", id(&order));
    let mut olga = organizer(&server, "olga").await;
    let (page, later) = (olga.open(&path).await, day(&server, 9));
    for _ in 0..2 {
        let saved = save(&mut olga, &page, &[("until", &later)]).await;
        saved.has("The reservation is saved");
    }

    let (theirs, ours) = (olga.open(&path).await, olga.open(&path).await);
    save(&mut olga, &theirs, &[("count-0", "5")]).await;
    let told = save(&mut olga, &ours, &[("complimentary", "1")]).await;
    told.has("Your value 4 Their value 5");
    told.has("Your value 1 Their value 0");
}

#[tokio::test]
async fn names_stay_with_their_tickets_when_a_colleague_refunds_one() {
    let server = TestServer::start().await;
    let one_row = |event: &mut Value| {
        event["sections"] = json!([{"name": "A", "rows": 1, "seats_per_row": 3, "price": 900}]);
    };
    let event = server.event(one_row).await;
    let order = server.buy_as(&event, "bob", ["A-1-1", "A-1-2", "A-1-3"]).await;
    let path = order.replace("/api/v1/", "/organizer/");
    let mut olga = organizer(&server, "olga").await;
    let all = [("names[0]", "Ann"), ("names[1]", "Ben"), ("names[2]", "Cy")];
    let page = save_all(&mut olga, &path, &[&all]).await;

    let token = server.token("olga", "organizer").await;
    let shown = server.get(&order, &token).await.expect(200);
    let first = json!({"ticket_ids": [shown["ticket_ids"][0]]});
    let refund = format!("{order}/refund");
    let refunded = server.keyed(&refund, &token, "first", first).await;
    assert!(refunded.status.is_success(), "{refunded:?}");
    let mut tries = 0;
    while names(&olga.open(&path).await) != ["Ben", "Cy"] {
        tries += 1;
        assert!(tries < 1_000, "the ticket is not refunded");
        tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    }

    let saved = save(&mut olga, &page, &[("names[1]", "Bob")]).await;
    assert_eq!(names(&saved), ["Bob", "Cy"]);
    let told = save(&mut olga, &page, &[("names[0]", "Ada"), ("names[2]", "Cem")]).await;
    told.has("Your value Ada Their value (removed or replaced)");
    let saved = olga.press(&told, "Save", &[("names[2]", "Ada")]).await;
    assert_eq!(names(&saved), ["Bob", "Cem"]);
}

#[tokio::test]
async fn of_two_names_for_one_ticket_the_second_clerk_chooses() {
    let server = TestServer::start().await;
    let order = reserve(&server, &theatre(&server).await, json!([{"count": 2}])).await;
    let mut olga = organizer(&server, "olga").await;
    let page = olga.open(&format!("/organizer/orders/{}", id(&order))).await;
    save(&mut olga, &page, &[("names[0]", "Ada")]).await;
    let told = save(&mut olga, &page, &[("names[0]", "Eve"), ("names[1]", "Ben")]).await;
    told.has("Your value Eve Their value Ada");
    let saved = olga.press(&told, "Save", &[("names[0]", "Ada")]).await;
    assert_eq!(names(&saved), ["Ada", "Ben"]);

    // A form that was refused does not undo the colleague's change when it is corrected.
    save(&mut olga, &saved, &[("names[0]", "Ida")]).await;
    let refused = save(&mut olga, &saved, &[("names[1]", &"B".repeat(201))]).await;
    assert_eq!(refused.status, 422);
    let corrected = save(&mut olga, &refused, &[("names[1]", "Bo")]).await;
    assert_eq!(names(&corrected), ["Ida", "Bo"]);
}

#[tokio::test]
async fn an_outdated_checkout_keeps_the_answers_that_were_saved_meanwhile() {
    let server = TestServer::start().await;
    let event = theatre(&server).await;
    let question = json!({"kind": "text", "text": "Meal", "optional": true});
    let about = json!({"starts_at": START, "time_zone": "UTC", "questions": [question]});
    let shown = change_event(&server, &event, json!({ "about": about })).await;
    let question = shown["about"]["questions"][0]["id"].as_str().expect("an id");
    let (mut ann, token) = (signed_in(&server, "ann").await, server.token("ann", "buyer").await);
    let seats = ann.open(&format!("/e/{event}/seats")).await;
    let found = ann.find(&seats, &[]).await.path;
    let order = found.split('?').next().unwrap_or_default().trim_end_matches("/found");
    let path = format!("{}/answers", order.replace("/o/", "/api/v1/orders/"));
    let meals = |meals: [&str; 2]| json!({"tickets": meals.map(|it| json!({ question: it }))});
    server.patch(&path, &token, meals(["Fish", "Fish"])).await.expect(200);

    let checkout = ann.open(order).await;
    server.patch(&path, &token, meals(["Rice", "Fish"])).await.expect(200);
    let second = format!("a.1.{question}");
    ann.press(&checkout, "Pay €136", &[(&second, "Soup")]).await;
    let stored = server.get(&path, &token).await.expect(200);
    assert_eq!(stored["tickets"][0]["answers"][question], "Rice");
    assert_eq!(stored["tickets"][1]["answers"][question], "Soup");
}

#[tokio::test]
async fn of_two_requests_that_expect_one_version_one_is_refused() {
    let server = TestServer::start().await;
    let event = format!("/api/v1/events/{}", theatre(&server).await);
    let token = server.token("olga", "organizer").await;
    let hooks = "/api/v1/organizer/webhooks";
    let hook = json!({"url": "https://receiver.test/a"});
    let hook = server.post(hooks, &token, hook).await.json();
    let hook = format!("{hooks}/{}", hook["webhook_id"].as_str().expect("a webhook"));
    let standby = format!("{event}/standby");
    for (path, view, field, values) in [
        (&event, "", "venue", [json!("Barn"), json!("Yard")]),
        (&hook, "", "description", [json!("CRM"), json!("Shop")]),
        (&standby, "/figures", "offer_minutes", [json!(45), json!(50)]),
    ] {
        let view = format!("{path}{view}");
        let version = server.get(&view, &token).await.expect(200)["version"].clone();
        let [one, other] = values
            .clone()
            .map(|value| server.patch(path, &token, json!({"expected_version": version, field: value})));
        let (one, other) = futures::future::join(one, other).await;
        let statuses = [one, other].map(|answer| answer.status.as_u16());
        assert!(matches!(statuses, [200, 409] | [409, 200]), "{path}: {statuses:?}");
        let stored = server.get(&view, &token).await.expect(200);
        assert_eq!(stored[field], values[usize::from(statuses[1] == 200)]);
    }
}
