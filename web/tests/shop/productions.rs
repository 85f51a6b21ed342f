//! The organizer combines dates and changes all of them, and buyers see one production.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};
use test_server::TestServer;

use crate::organizer::organizer;
use crate::signed_in;

const ALL: (&str, &str) = ("dates", "all");

async fn date(server: &TestServer, name: &str, in_minutes: u64, section: &str) -> String {
    let start = text::time(Timestamp((server.now_s() + in_minutes * 60) * 1_000));
    let change = |event: &mut Value| {
        event["name"] = json!(name);
        event["about"] = json!({"starts_at": start, "time_zone": "Europe/Berlin"});
        event["sections"] = json!([{"name": section, "rows": 2, "seats_per_row": 8, "price": 3000}]);
    };
    server.event(change).await
}

#[tokio::test]
async fn dates_are_combined_changed_together_and_listed_once() {
    let server = TestServer::start().await;
    let first = date(&server, "Medea", 2_000, "Stalls").await;
    let gala = date(&server, "Gala night", 4_000, "Stalls").await;
    let tour = date(&server, "Medea", 6_000, "Lawn").await;
    let mut olga = organizer(&server, "olga").await;
    let own = format!("/organizer/events/{first}");
    olga.open(&own).await.has_not("All dates");
    let dates = olga.open(&format!("{own}/production")).await;
    let join = "Add to this production";
    olga.press(&dates, join, &[]).await.has("Choose at least one.");
    let dates = olga.press(&dates, join, &[("event", &gala), ("event", &tour)]).await;

    let mut ann = signed_in(&server, "ann").await;
    let list = ann.open("/").await;
    list.has("Other dates (2)");
    assert_eq!(list.text().matches("Medea").count(), 1);
    let embedded: Value = serde_json::from_str(&ann.open("/embed/").await.html).expect("JSON");
    assert_eq!(embedded["events"].as_array().map(Vec::len), Some(1));
    assert_eq!(
        embedded["events"][0]["other_dates"][1]["path"],
        crate::readable_path(&server, &tour).await
    );

    let gala_details = olga.open(&format!("/organizer/events/{gala}")).await;
    let returns = [("allow_returns", "1"), ("kept", "10")];
    olga.press(&gala_details, "Save", &returns).await;
    let details = olga.open(&own).await;
    olga.press(&details, "Save", &[("town", "Corinth"), ALL])
        .await
        .has("Saved for all dates.");
    let changed = olga.open(&gala_details.path).await;
    for (field, value) in [("town", "Corinth"), ("name", "Gala night"), ("kept", "10")] {
        assert_eq!(changed.values(field), [value]);
    }

    let types = olga.open(&format!("{own}/ticket-types")).await;
    let refused = olga.press(&types, "Add ticket type", &[("name", "Child"), ALL]).await;
    assert_eq!(refused.status, 422);
    let results = olga.press(&refused, "Add ticket type", &[("price-0", "12")]).await;
    results.has("Not changed: This date has other ticket types or categories.");
    let tour = olga.open(&format!("/organizer/events/{tour}/production")).await;
    olga.press(&tour, "Remove this date from the production", &[]).await;
    olga.press(&results, "Try again", &[]).await.has("Saved for all dates.");

    let prices = olga.open(&format!("{own}/correct")).await;
    let review = olga.press(&prices, "Review changes", &[("price-0-0", "35")]).await;
    olga.press(&review, "Apply changes", &[]).await;
    let prices = olga.open(&prices.path).await;
    let review = olga.press(&prices, "Review changes", &[("price-0-1", "9")]).await;
    olga.press(&review, "Apply changes", &[ALL]).await;
    let in_shop = format!("/e/{gala}");
    ann.open(&in_shop).await.has("€30 €9");
    olga.press(&dates, "Overwrite other dates", &[("settings", "prices")])
        .await;
    ann.open(&in_shop).await.has("€35 €9");

    let questions = olga.open(&format!("{own}/questions")).await;
    olga.press(&questions, "Save", &[("text_0", "Any allergies?"), ALL])
        .await;
    let seats = ann.open(&format!("{in_shop}/seats")).await;
    let checkout = ann.find(&seats, &[]).await;
    checkout.has("Any allergies?");
    checkout.has("Child");
    let types = olga.open(&types.path).await;
    olga.press(&types, "Retire", &[ALL]).await;
    ann.open(&in_shop).await.has_not("Child");
    let late = ann.press(&checkout, "Pay €70", &[("type", "Child"); 2]).await;
    late.has("This ticket type is no longer sold.");
    late.has_not("Child");
}

#[tokio::test]
async fn a_policy_for_all_dates_leaves_their_other_policies() {
    let server = TestServer::start().await;
    let date = async |day: u8, of: Option<&str>, rules: Value| {
        let about = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z"), "time_zone": "UTC", "after_sale": rules});
        let change = |event: &mut Value| (event["about"], event["date_of"]) = (about, json!(of));
        server.event(change).await
    };
    let first = date(1, None, Value::Null).await;
    let personal = json!({"pass_on": false, "resale": {"kept": 1000}});
    let second = date(2, Some(&first), personal).await;
    let third = date(3, Some(&first), json!({"returns": {"kept": 500}})).await;
    let mut olga = organizer(&server, "olga").await;
    let details = olga.open(&format!("/organizer/events/{first}")).await;
    let returns = [("allow_returns", "1"), ("as_credit", "1"), ALL];
    olga.press(&details, "Save", &returns).await.has("Saved for all dates.");

    let rules_of = async |id: &str| {
        let event = server.get(&format!("/api/v1/events/{id}"), "").await.expect(200);
        let rules = &event["about"]["after_sale"];
        json!([rules["pass_on"], rules["resale"], rules["returns"]])
    };
    let credit = |kept: u16| json!({"kept": kept, "as_credit": true});
    assert_eq!(rules_of(&second).await, json!([false, {"kept": 1000}, credit(0)]));
    assert_eq!(rules_of(&third).await, json!([true, null, credit(500)]));
}

#[tokio::test]
async fn a_time_for_all_dates_is_either_shared_or_refused() {
    let server = TestServer::start().await;
    let token = server.token("olga", "organizer").await;
    let date = async |day: u8, of: Option<&str>, opens_at: &str| {
        let mut event = test_server::server::example();
        event["about"] = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z"), "time_zone": "UTC"});
        (event["opens_at"], event["date_of"]) = (json!(opens_at), json!(of));
        let created = server.post("/api/v1/events", &token, event).await.expect(201);
        created["event_id"].as_str().expect("an id").to_owned()
    };
    let first = date(1, None, "2040-01-01T10:00:00Z").await;
    let second = date(2, Some(&first), "2040-01-01T10:00:00Z").await;
    let third = date(3, Some(&first), "2040-03-01T10:00:00Z").await;
    let (mut olga, own) = (organizer(&server, "olga").await, format!("/organizer/events/{first}"));
    let prices = olga.open(&format!("{own}/correct")).await;
    let review = olga
        .press(&prices, "Review changes", &[("opens", "2040-01-08T10:00")])
        .await;
    let results = olga.press(&review, "Apply changes", &[ALL]).await;
    let repeated = olga.press(&results, "Try again", &[]).await;
    for page in [results, repeated] {
        page.has("sale starts at another time.");
        assert_eq!(page.html.matches("Not changed:").count(), 1);
    }
    for (id, day) in [(&second, "2040-01-08"), (&third, "2040-03-01")] {
        let event = server.get(&format!("/api/v1/events/{id}"), "").await.expect(200);
        assert!(
            event["opens_at"].as_str().is_some_and(|at| at.starts_with(day)),
            "{day}"
        );
    }

    let details = olga.open(&own).await;
    for edit in [("returns_end", "2040-06-01T10:00"), ("zone", "Europe/Berlin")] {
        let refused = olga.press(&details, "Save", &[("allow_returns", "1"), edit, ALL]).await;
        refused.has("This can be changed for one date only.");
    }
}

#[tokio::test]
async fn dates_without_a_time_zone_are_changed_together_and_keep_their_times() {
    let server = TestServer::start().await;
    let undated = server.event(|_| ()).await;
    let about = json!({"starts_at": "2040-07-01T18:00:00Z"});
    let change = |event: &mut Value| (event["about"], event["date_of"]) = (about, json!(undated));
    let dated = server.event(change).await;
    let mut olga = organizer(&server, "olga").await;
    // The page's script fills an empty field with the browser's time zone.
    for (id, zone, town) in [(&undated, "Europe/Berlin", "Corinth"), (&dated, "UTC", "Thebes")] {
        let details = olga.open(&format!("/organizer/events/{id}")).await;
        let saved = olga
            .press(&details, "Save", &[("zone", zone), ("town", town), ALL])
            .await;
        saved.has("Saved for all dates.");
    }
    let details = olga.open(&format!("/organizer/events/{dated}")).await;
    assert_eq!(details.values("zone"), ["UTC"]);
    assert_eq!(details.values("starts"), ["2040-07-01T18:00"]);
}

#[tokio::test]
async fn questions_that_a_protected_date_refuses_are_not_blamed_on_its_tickets() {
    let server = TestServer::start().await;
    let first = date(&server, "Medea", 2_000, "Stalls").await;
    let about = json!({"starts_at": "2040-07-01T18:00:00Z", "resale_protection": true});
    let protected = |event: &mut Value| (event["about"], event["date_of"]) = (about, json!(first));
    server.event(protected).await;
    let mut olga = organizer(&server, "olga").await;
    let questions = olga.open(&format!("/organizer/events/{first}/questions")).await;
    let results = olga
        .press(&questions, "Save", &[("text_0", "Any allergies?"), ALL])
        .await;
    results.has("Not changed: Open this date and make the change there to see why.");
}

#[tokio::test]
async fn a_category_of_a_ticket_type_for_all_dates_leaves_their_other_categories() {
    let server = TestServer::start().await;
    let date = async |day: u8, of: Option<&str>, sections: &[&str]| {
        let section =
            |name: &&str| json!({"name": name, "rows": 1, "seats_per_row": 8, "price": 6000, "type_prices": [1000]});
        let change = |event: &mut Value| {
            event["about"] = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z"), "time_zone": "UTC"});
            event["date_of"] = json!(of);
            event["ticket_types"] = json!([{"name": "Full"}, {"name": "Reduced"}]);
            event["sections"] = sections.iter().map(section).collect();
        };
        server.event(change).await
    };
    let first = date(1, None, &["Box", "Stalls", "Circle"]).await;
    let gala = date(2, Some(&first), &["Box", "Stalls", "Circle", "Lawn"]).await;
    let mut olga = organizer(&server, "olga").await;
    let form = |id: &str| format!("/organizer/events/{id}/ticket-types?edit=1");
    let page = olga.open(&form(&gala)).await;
    olga.press(&page, "Save", &[("excluded-0", "1")]).await;
    let sold_at_gala = async || {
        let event = server.get(&format!("/api/v1/events/{gala}"), "").await.expect(200);
        [0, 1, 2, 3].map(|at| event["sections"][at]["excluded_types"] != json!(["Reduced"]))
    };

    let page = olga.open(&form(&first)).await;
    let saved = olga.press(&page, "Save", &[("excluded-2", "1"), ALL]).await;
    saved.has("Saved for all dates.");
    assert_eq!(sold_at_gala().await, [false, true, false, true]);

    let page = olga.open(&form(&first)).await;
    let included = [("excluded-2", ""), ("price-2", "12"), ALL];
    olga.press(&page, "Save", &included).await.has("Saved for all dates.");
    assert_eq!(sold_at_gala().await, [false, true, true, true]);
}

#[tokio::test]
async fn the_nights_of_a_tour_take_over_price_tiers_and_keep_their_capacities() {
    let server = TestServer::start().await;
    let night = async |day: u8, fields: Value| {
        let change = |event: &mut Value| {
            event["about"] = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z"), "time_zone": "UTC"});
            event["ticket_types"] = json!([{"name": "Adult"}, {"name": "Child"}]);
            event["sections"] = json!([{"name": "Box", "capacity": 9, "price": 900, "type_prices": [400]}]);
            for (name, value) in fields.as_object().expect("fields") {
                event[name] = value.clone();
            }
        };
        server.event(change).await
    };
    let tiers = |price: u64, day: u8| {
        json!([
            {"name": "Early", "price": 3000, "until": format!("2040-06-0{day}T00:00:00Z")},
            {"name": "Regular", "price": price, "type_prices": {"Child": price / 2}},
        ])
    };
    let floor = |capacity: u32, tiers| json!({"name": "Floor", "capacity": capacity, "tiers": tiers});
    let parking = |price: u64| json!({"name": "Parking", "kind": "extra", "tiers": [{"price": price}]});
    let first = night(1, json!({"areas": [floor(100, tiers(4500, 1)), parking(700)]})).await;
    let areas = [floor(50, tiers(4000, 7)), parking(500)];
    let second = night(2, json!({"date_of": first, "night_of": first, "areas": areas})).await;
    let sections = json!([
        {"name": "Box", "capacity": 9, "price": 900, "type_prices": [400]},
        {"name": "Floor", "capacity": 70, "price": 4000, "type_prices": [2000]},
    ]);
    let types = json!([{"name": "Adult"}, {"name": "Child", "only_for": ["Floor"]}]);
    let plain = night(
        3,
        json!({"date_of": first, "sections": sections, "ticket_types": types}),
    )
    .await;
    night(4, json!({"date_of": first})).await;
    night(5, json!({"night_of": first})).await;

    let mut olga = organizer(&server, "olga").await;
    let nights = olga.open(&format!("/organizer/events/{first}/production")).await;
    assert!(nights.html.contains(r#"name="night" value="1" checked"#));
    assert_eq!(nights.html.matches("This night is not in the production").count(), 1);
    let results = olga
        .press(&nights, "Overwrite other dates", &[("settings", "prices")])
        .await;
    results.has("Not changed: This date has other tickets, extras or ticket types.");
    assert_eq!(results.html.matches("Not changed:").count(), 1);

    let view = async |id: &str| server.get(&format!("/api/v1/events/{id}"), "").await.expect(200);
    let (second, plain) = (view(&second).await, view(&plain).await);
    for (date, capacity, day) in [(&second, 50, "07"), (&plain, 70, "03")] {
        let floor = &date["areas"][0];
        assert_eq!(floor["capacity"], capacity);
        assert_eq!(floor["tiers"][1], tiers(4500, 1)[1]);
        let until = floor["tiers"][0]["until"].as_str().expect("a time");
        assert!(until.starts_with(&format!("2040-06-{day}")), "{until}");
    }
    assert_eq!(second["areas"][1]["tiers"][0]["price"], 700);
    assert_eq!(plain["areas"][1], Value::Null);
    assert_eq!(plain["sections"][0]["excluded_types"][0], Value::Null);
}

#[tokio::test]
async fn the_copy_of_a_single_event_with_a_presale_is_not_a_night_by_default() {
    let server = TestServer::start().await;
    let about = json!({"starts_at": "2040-07-01T18:00:00Z", "time_zone": "UTC"});
    let gala = server.event(|it| it["about"] = about).await;
    let (mut olga, own) = (organizer(&server, "olga").await, format!("/organizer/events/{gala}"));
    let timeline = olga.open(&format!("{own}/phases")).await;
    let at = |days: u64| text::time(Timestamp((server.now_s() + days * 86_400) * 1_000));
    let (opens, ends) = (at(2), at(3));
    let presale = [
        ("name", "Presale"),
        ("opens_at", &opens[..16]),
        ("ends_at", &ends[..16]),
        ("stop_sale", "1"),
    ];
    olga.enter(&timeline, &presale).await;
    let event = server.get(&format!("/api/v1/events/{gala}"), "").await;
    assert!(event.expect(200)["tour"].is_object());
    let dates = olga.open(&format!("{own}/production")).await;
    assert!(dates.html.contains(r#"name="night" value="1">"#));
}

#[tokio::test]
async fn copied_prices_neither_end_nor_reopen_a_sale() {
    let server = TestServer::start().await;
    let date = async |day: u8, of: Option<&str>, further: &str, floor: Value| {
        let change = |event: &mut Value| {
            event["about"] = json!({"starts_at": format!("2040-07-0{day}T18:00:00Z")});
            event["date_of"] = json!(of);
            event["ticket_types"] = json!([{"name": "Adult"}, {"name": further}]);
            event["sections"] = json!([]);
            if floor.is_array() {
                event["areas"] = json!([{"name": "Floor", "capacity": 50, "tiers": floor}]);
            } else {
                event["sections"] = json!([floor]);
            }
        };
        server.event(change).await
    };
    let tiers = |name: &str, quantity: u32, price: u64, further: &str| {
        json!([
            {"name": name, "price": price, "quantity": quantity, "type_prices": {further: 500}},
            {"name": "Regular", "price": 5000, "type_prices": {further: 500}},
        ])
    };
    let first = date(1, None, "Old", tiers("Early", 9, 3000, "Old")).await;
    let of = Some(&*first);
    let mut own = tiers("Early", 2, 2000, "Student");
    own[0]["until"] = json!("2020-01-01T00:00:00Z");
    let ended = date(2, of, "Student", own).await;
    let section = json!({"name": "Floor", "capacity": 50, "price": 2000, "type_prices": [500]});
    let plain = date(3, of, "Student", section.clone()).await;
    date(4, of, "Student", tiers("Early bird", 2, 2000, "Student")).await;

    let mut olga = organizer(&server, "olga").await;
    let types = olga.open(&format!("/organizer/events/{first}/ticket-types")).await;
    olga.press(&types, "Retire", &[]).await;
    let mut copy_from = async |id: &str| {
        let page = olga.open(&format!("/organizer/events/{id}/production")).await;
        let prices = [("settings", "prices")];
        let results = olga.press(&page, "Overwrite other dates", &prices).await;
        let count = |text: &str| results.html.matches(text).count();
        (count("Not changed:"), count("This date has other price tiers."))
    };
    let tiers_of = async |id: &str| {
        let event = server.get(&format!("/api/v1/events/{id}"), "").await;
        event.expect(200)["areas"][0]["tiers"].take()
    };
    let mut expected = tiers_of(&ended).await;
    expected[0]["price"] = json!(3000);
    assert_eq!(copy_from(&first).await, (1, 1));
    assert_eq!(tiers_of(&ended).await, expected);
    assert_eq!(tiers_of(&plain).await, tiers("Early", 9, 3000, "Student"));

    // The price of an ordinary section replaces a single price, and no tiers.
    let single = date(5, of, "Student", json!([{"price": 100}])).await;
    let last = date(6, of, "Student", section).await;
    assert_eq!(copy_from(&last).await, (4, 4));
    let expected = json!([{"price": 2000, "type_prices": {"Student": 500}}]);
    assert_eq!(tiers_of(&single).await, expected);
}

#[tokio::test]
async fn the_details_of_an_event_that_has_begun_are_corrected_except_its_start() {
    let server = TestServer::start().await;
    let event = date(&server, "Festival", 1, "Lawn").await;
    server.backend.advance(120_000);
    let mut olga = organizer(&server, "olga").await;
    let details = olga.open(&format!("/organizer/events/{event}")).await;
    olga.press(&details, "Save", &[("description", "Bring boots")])
        .await
        .has("Saved.");
    let moved = olga.press(&details, "Save", &[("starts", "2099-01-01T20:00")]).await;
    moved.has("The event has begun, so its start cannot be changed.");
}

#[tokio::test]
async fn reports_offer_the_production_and_uncombined_events_with_the_same_title() {
    let server = TestServer::start().await;
    let first = date(&server, "Medea", 1_000, "Stalls").await;
    let gala = date(&server, "Gala night", 2_000, "Stalls").await;
    let revival = date(&server, "Medea", 3_000, "Stalls").await;
    let last = date(&server, "Medea", 4_000, "Stalls").await;
    let single = date(&server, "Medea", 5_000, "Stalls").await;
    let token = server.token("olga", "organizer").await;
    for (event, original) in [(&gala, &first), (&last, &revival)] {
        let (path, join) = (format!("/api/v1/events/{event}"), json!({"date_of": original}));
        server.patch(&path, &token, join).await.expect(200);
    }
    let mut olga = organizer(&server, "olga").await;
    let reports = |event| format!("/organizer/events/{event}/lists");
    let page = olga.open(&reports(&first)).await;
    assert_eq!(page.values("event"), [&*gala, &*single]);
    page.has(", Gala night");
    let page = olga.open(&reports(&single)).await;
    assert_eq!(page.values("event"), [&*first, &*revival, &*last]);
}

#[tokio::test]
async fn an_events_page_links_its_production_or_else_uncombined_events_with_its_title() {
    let server = TestServer::start().await;
    let first = date(&server, "Medea", 1_000, "Stalls").await;
    let second = date(&server, "Medea", 2_000, "Stalls").await;
    let gala = date(&server, "Medea gala", 3_000, "Stalls").await;
    let token = server.token("olga", "organizer").await;
    let mut ann = signed_in(&server, "ann").await;
    for (event, change, linked) in [
        (&gala, json!({"venue": "Annex"}), [true, false]),
        (&gala, json!({"name": "Medea"}), [true, true]),
        (&second, json!({"name": "Electra"}), [false, true]),
        (&second, json!({"date_of": first}), [true, false]),
    ] {
        let path = format!("/api/v1/events/{event}");
        server.patch(&path, &token, change.clone()).await.expect(200);
        // The list may be a minute old.
        server.backend.advance(60_000);
        let page = ann.open(&format!("/e/{first}")).await;
        for (other, is_linked) in [&second, &gala].into_iter().zip(linked) {
            let link = format!("href=\"{}\"", crate::readable_path(&server, other).await);
            assert_eq!(page.html.contains(&link), is_linked, "{link} after {change}");
        }
    }
}
