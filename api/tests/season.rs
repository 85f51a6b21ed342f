//! Goal: a slug belongs to one event, no public answer leads to an unlisted event, and the season's totals agree with
//! the journal.

use catalogue::backend::Shards;
use catalogue::text;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::example;

use crate::houses::{name, organizer};

const EVENTS: &str = "/api/v1/events";
const DAY_MS: u64 = 86_400_000;

fn path(event: &str) -> String {
    format!("{EVENTS}/{event}")
}

fn in_days(server: &TestServer, days: u64) -> String {
    text::time(server.backend.now().plus_ms(days * DAY_MS))
}

/// An event of Olga with these fields.
async fn create(server: &TestServer, days: u64, fields: Value) -> String {
    let change = |event: &mut Value| {
        event["opens_at"] = json!("2020-01-01T00:00:00Z");
        for (field, value) in fields.as_object().expect("fields") {
            event[field] = value.clone();
        }
        event["about"]["starts_at"] = json!(in_days(server, days));
    };
    server.event(change).await
}

#[tokio::test]
async fn a_slug_belongs_to_one_event_also_after_it_was_replaced() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let otto = server.token("otto", "organizer").await;
    let slug = async |event: &str| server.get(&path(event), &olga).await.expect(200)["slug"].clone();
    let first = create(&server, 2, json!({"name": "Café Müller"})).await;
    let second = create(&server, 3, json!({"name": "Café Müller"})).await;
    assert_eq!(slug(&first).await, "cafe-muller");
    let dated = format!("cafe-muller-{}", &in_days(&server, 3)[..10]);
    assert_eq!(slug(&second).await, dated);

    let rename = async |event: &str, slug: &str| {
        let change = json!({ "slug": slug });
        server.patch(&path(event), &olga, change).await
    };
    rename(&first, "premiere").await.expect(200);
    let too_long = "a".repeat(81);
    for (wanted, cause) in [
        ("premiere", "slug_taken"),
        ("cafe-muller", "slug_taken"),
        ("../queue", "slug_invalid"),
        (first.as_str(), "slug_invalid"),
        (too_long.as_str(), "slug_invalid"),
    ] {
        let mut theirs = example();
        theirs["slug"] = json!(wanted);
        let of_other_house = server.post(EVENTS, &otto, theirs).await;
        for answer in [of_other_house, rename(&second, wanted).await] {
            let problem = answer.json();
            assert_eq!(problem["field"], "slug", "{wanted}");
            assert_eq!(problem["cause"]["code"], cause, "{wanted}");
        }
    }
    assert_eq!(slug(&second).await, dated);

    let both = tokio::join!(rename(&first, "encore"), rename(&second, "encore"));
    assert_ne!(both.0.status == 200, both.1.status == 200);
    let create_one = || server.post(EVENTS, &otto, example());
    let both = tokio::join!(create_one(), create_one());
    let slug_of = async |created: Value| slug(created["event_id"].as_str().expect("an id")).await;
    let slugs = (slug_of(both.0.expect(201)).await, slug_of(both.1.expect(201)).await);
    assert!(slugs.0.is_string() && slugs.1.is_string() && slugs.0 != slugs.1);

    // A slug that its event has lost stays with the house.
    let hide = json!({"about": {"unlisted": true}, "slug": ""});
    server.patch(&path(&first), &olga, hide).await.expect(200);
    let mut theirs = example();
    theirs["slug"] = json!("premiere");
    let refused = server.post(EVENTS, &otto, theirs).await;
    assert_eq!(refused.json()["cause"]["code"], "slug_taken");
    rename(&second, "premiere").await.expect(200);
}

#[tokio::test]
async fn no_public_answer_has_the_id_of_an_unlisted_event() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let get = async |path: &str| server.get(path, &olga).await.expect(200);
    // The first date gives its production and its tour their ids.
    let secret = create(&server, 2, json!({"about": {"unlisted": true}})).await;
    let public = create(&server, 3, json!({"date_of": secret, "night_of": secret})).await;
    let shown = get(&path(&secret)).await;
    assert_eq!(shown["about"]["unlisted"], true);
    assert!(shown["slug"].is_null());
    let production = shown["production_id"].as_str().expect("an id");
    for path in [
        EVENTS.to_owned(),
        format!("{EVENTS}?search=gala"),
        format!("{EVENTS}?production={production}"),
        format!("{EVENTS}?dates_of={public}"),
        path(&public),
        format!("{}/tour", path(&public)),
    ] {
        let answer = get(&path).await.to_string();
        assert!(answer.contains(&public), "{path}");
        assert!(!answer.contains(&secret), "{path}: {answer}");
    }
    let tour = get(&format!("{}/tour", path(&secret))).await;
    assert_eq!(tour["nights"].as_array().map(Vec::len), Some(2));
    let own = get("/api/v1/organizer/events?order=start").await;
    assert_eq!(own["events"][0]["unlisted"], true);

    for (is_unlisted, listed) in [(true, 0), (false, 2)] {
        let change = json!({"about": {"unlisted": is_unlisted}, "all_dates": true});
        let changed = server.patch(&path(&public), &olga, change).await;
        changed.expect(200);
        // Another query each time, because lists are cached.
        let list = get(&format!("{EVENTS}?limit={}", 10 + listed)).await;
        assert_eq!(list["events"].as_array().map(Vec::len), Some(listed));
    }
    assert!(get(&path(&secret)).await["slug"].is_string());
}

#[tokio::test]
async fn the_season_adds_up_live_and_archived_dates_by_currency() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let ann = server.token("ann", "buyer").await;
    let premiere = create(&server, 2, json!({"name": "Medea"})).await;
    let guest = create(
        &server,
        30,
        json!({"name": "L’Œdipe de Saint-Étienne", "currency": "CHF"}),
    )
    .await;
    let last = create(&server, 40, json!({"name": "Medea", "date_of": premiere})).await;
    server.buy(&premiere, &ann, ["A-1-2", "A-1-3"]).await;
    server.buy(&guest, &ann, ["A-1-2"]).await;
    server.buy(&last, &ann, ["C-1-1"]).await;
    let live = format!("{}/live", path(&premiere));
    let income = server.get(&live, &olga).await.expect(200)["income"].clone();
    assert_eq!(income, 18_000);
    server.backend.advance(4 * DAY_MS);
    server.archive(&premiere).await;

    let olga = server.token("olga", "organizer").await;
    let read = async |query: &str, token: &str| {
        let path = format!("/api/v1/organizer/season?{query}");
        server.get(&path, token).await
    };
    let first = read("period=all&limit=2", &olga).await.expect(200);
    let revenue = json!([{"currency": "CHF", "amount": 9_000}, {"currency": "EUR", "amount": 23_000}]);
    let totals = json!({"events": 3, "tickets": 4, "events_not_counted": 0, "revenue": revenue});
    assert_eq!(first["totals"], totals);
    let medea = &first["productions"][0];
    assert_eq!(medea["totals"]["tickets"], 3);
    assert!(medea["dates"][0]["live"].is_null());
    assert_eq!(medea["dates"][0]["totals"]["revenue"][0]["amount"], income);
    assert_eq!(first["next"], last);
    let second = read(&format!("period=all&after={last}"), &olga).await;
    let second = second.expect(200);
    assert_eq!(second["productions"][0]["name"], "L’Œdipe de Saint-Étienne");
    assert_eq!(second["totals"], totals);

    let from_next_week = format!("first_day={}", &in_days(&server, 7)[..10]);
    for (query, events, tickets) in [
        ("", 2, 2),
        ("search=MED", 2, 3),
        ("search=oedipe+%C3%A9tienne", 1, 1),
        ("search=l'oedipe+saint-etienne", 1, 1),
        ("search=m%C3%A9dea", 2, 3),
        ("search=-", 1, 1),
        ("period=past", 1, 2),
        ("period=upcoming&search=medea", 1, 1),
        ("state=open", 2, 2),
        ("state=archived", 1, 2),
        (from_next_week.as_str(), 2, 2),
    ] {
        let totals = read(query, &olga).await.expect(200)["totals"].clone();
        assert_eq!(totals["events"], events, "{query}");
        assert_eq!(totals["tickets"], tickets, "{query}");
    }
    for field in ["state", "period", "last_day"] {
        let refused = read(&format!("{field}=soon"), &olga).await;
        assert_eq!(refused.json()["field"], field);
    }

    name(&server, &olga, "Old Theatre").await;
    for (role, seen) in [("numbers", revenue), ("gate", json!([]))] {
        let email = format!("{role}@example.org");
        let invitation = json!({"email": email, "role": role});
        let invited = server.post("/api/v1/house/members", &olga, invitation);
        invited.await.expect(201);
        let member = organizer(&server, &email).await;
        let totals = read("period=all", &member).await.expect(200)["totals"].clone();
        assert_eq!((&totals["tickets"], &totals["revenue"]), (&json!(4), &seen));
    }
    let stranger = server.token("otto", "organizer").await;
    let theirs = read("period=all", &stranger).await.expect(200);
    assert_eq!(theirs["totals"]["events"], 0);
}
