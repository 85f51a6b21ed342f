//! Tests of an event's link previews and metadata for messengers and search engines.

use std::collections::BTreeMap;
use std::process::Command;

use axum::body::Body;
use http::Request;
use serde_json::{Value, json};
use test_programs::npm;
use test_server::TestServer;
use test_server::server::with_json;
use ticket_files::png::{Pixels, png};

use crate::browser::{Browser, Page};
use crate::shop;

const SITE: &str = "https://shop.example";

/// The event's page as a messenger or a search engine loads it.
async fn read(server: &TestServer, event: &str) -> Page {
    let mut reader = Browser::new(shop(server, Some(SITE)));
    reader.open(&format!("/e/{event}")).await
}

/// The `<meta>` elements of a page with their content.
fn meta(page: &Page) -> BTreeMap<&str, &str> {
    let tags = page.html.split("<meta ").skip(1);
    let pairs = tags.filter_map(|tag| {
        let mut values = tag.split('>').next()?.split('"');
        Some((values.nth(1)?, values.nth(1)?))
    });
    pairs.collect()
}

/// The page's structured data.
fn data(page: &Page) -> Option<Value> {
    let (_, data) = page.html.split_once("<script type=\"application/ld+json\">")?;
    let (data, _) = data.split_once("</script>")?;
    Some(serde_json::from_str(data).expect("JSON"))
}

/// A picture of this size, which compresses badly if it `is_noisy`.
fn picture(size: [u32; 2], is_noisy: bool) -> Vec<u8> {
    let mut state = 1u32;
    let mut pixel = || {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        if is_noisy { (state >> 24) as u8 } else { 0 }
    };
    let pixels: Vec<u8> = (0..size[0] * size[1]).map(|_| pixel()).collect();
    let grey: Vec<[u8; 3]> = (0..=255).map(|part| [part; 3]).collect();
    png(size, &Pixels::Palette(&grey), pixels.chunks(size[0] as usize))
}

async fn event_with_picture(server: &TestServer, picture: Vec<u8>) -> (String, String) {
    let olga = server.token("olga", "organizer").await;
    let request = Request::post("/api/v1/pictures")
        .header("authorization", format!("Bearer {olga}"))
        .body(Body::from(picture));
    let stored = server.send(request.expect("a request")).await.expect(201);
    let id = stored["picture_id"].as_str().expect("an id").to_owned();
    let about = json!({ "picture": id });
    let event = server.event(|event| event["about"] = about).await;
    (event, id)
}

#[tokio::test]
async fn a_shared_link_has_a_picture_that_every_messenger_shows() {
    let server = TestServer::start().await;
    let plain = server.event(|_| ()).await;
    let (photo, id) = event_with_picture(&server, picture([1_200, 630], false)).await;
    let (heavy, heavy_id) = event_with_picture(&server, picture([1_000, 900], true)).await;
    let (tall, _) = event_with_picture(&server, picture([300, 1_800], false)).await;
    let copy = |id: &str| format!("{SITE}/api/v1/pictures/{id}/large");
    let poster = |event: &str| format!("{SITE}/poster/{event}.png");
    for (event, url, kind) in [
        (&plain, poster(&plain), "image/png"),
        (&photo, copy(&id), "image/png"),
        // WhatsApp shows no picture of more than 600 kB, but the copy is smaller.
        (&heavy, copy(&heavy_id), "image/jpeg"),
        // Its copy is too narrow.
        (&tall, poster(&tall), "image/png"),
    ] {
        let page = read(&server, event).await;
        let meta = meta(&page);
        assert_eq!(meta["og:image"], url);
        // The page cannot know the size and the type of a reduced copy.
        let stated = ["og:image:type", "og:image:width", "og:image:height"];
        let of_poster = ["image/png", "1200", "630"];
        assert_eq!(
            stated.map(|name| meta.get(name).copied()),
            of_poster.map(|value| (url == poster(event)).then_some(value))
        );
        assert_eq!(meta["og:image:alt"], "Gala");
        let readable = crate::readable_path(&server, event).await;
        assert_eq!(meta["og:url"], format!("{SITE}{readable}"));
        assert_eq!(meta["twitter:card"], "summary_large_image");
        let mut reader = Browser::new(shop(&server, Some(SITE)));
        let path = url.strip_prefix(SITE).expect("on this site");
        let request = Request::get(path).body(Body::empty());
        let loaded = reader.send(path, request.expect("a request")).await;
        assert_eq!(loaded.status, 200);
        assert_eq!(loaded.header("content-type"), kind);
        assert!(loaded.html.len() < 600_000, "{}", loaded.html.len());
    }
    let mut guest = Browser::new(shop(&server, None));
    for unknown in [
        "/poster/5b0ee6ac-0000-0000-0000-000000000000.png",
        "/poster/x.png",
        "/poster/x",
    ] {
        assert_eq!(guest.open(unknown).await.status, 404, "{unknown}");
    }
}

fn evening(event: &mut Value) {
    event["about"] = json!({
        "starts_at": "2030-07-02T03:00:00Z", "doors_at": "2030-07-02T02:15:00Z", "ends_at": "2030-07-02T06:00:00Z",
        "time_zone": "America/Los_Angeles", "town": "Oakland", "address": "1 Pier Street",
        "seller": "Pier Hall", "description": "One night only.",
    });
}

#[tokio::test]
async fn search_engines_read_the_day_and_the_place_as_people_do() {
    let server = TestServer::start().await;
    let event = server.event(evening).await;
    let read_data = async || data(&read(&server, &event).await).expect("structured data");
    let first = read_data().await;
    assert_eq!(first["startDate"], "2030-07-01T20:00:00-07:00");
    assert_eq!(first["doorTime"], "2030-07-01T19:15:00-07:00");
    assert_eq!(first["endDate"], "2030-07-01T23:00:00-07:00");
    assert_eq!(first["eventStatus"], "https://schema.org/EventScheduled");
    assert_eq!(first["location"]["address"]["addressLocality"], "Oakland");
    let offer = &first["offers"][2];
    assert_eq!(
        (&offer["@type"], &offer["price"], &offer["priceCurrency"]),
        (&json!("Offer"), &json!("30.00"), &json!("EUR"))
    );
    assert_eq!(offer["availability"], "https://schema.org/InStock");
    // The sale was opened early, at the time of the test's clock.
    let opened = offer["validFrom"].as_str().expect("a time");
    assert!(
        opened.starts_with("2027-01-15T00:") && opened.ends_with("-08:00"),
        "{opened}"
    );
    for unknown in ["isAccessibleForFree", "performer", "previousStartDate"] {
        assert!(first.get(unknown).is_none(), "{unknown}: {first}");
    }

    let olga = server.token("olga", "organizer").await;
    let patch = async |path: String, body: Value| {
        let request = with_json("PATCH", &path, &olga, &body);
        server.send(request).await.expect(200);
    };
    let path = format!("/api/v1/events/{event}");
    let later = json!({"about": {"starts_at": "2030-07-03T03:00:00Z", "ends_at": "2030-07-03T06:00:00Z"}});
    patch(path.clone(), later).await;
    patch(path.clone(), json!({"venue": "Pier Hall"})).await;
    let moved = read_data().await;
    assert_eq!(moved["startDate"], "2030-07-02T20:00:00-07:00");
    assert_eq!(moved["previousStartDate"], first["startDate"]);
    assert_eq!(moved["eventStatus"], "https://schema.org/EventRescheduled");

    patch(format!("{path}/sale"), json!({"action": "cancel"})).await;
    let cancelled = read_data().await;
    assert_eq!(cancelled["eventStatus"], "https://schema.org/EventCancelled");
    assert_eq!(cancelled["startDate"], moved["startDate"]);
    assert!(cancelled.get("previousStartDate").is_none());
    is_known_to_schema_org("moved", &[first, moved, cancelled]);

    // Without a date it is no event for search engines.
    let undated = server.event(|_| ()).await;
    assert_eq!(data(&read(&server, &undated).await), None);
}

#[tokio::test]
async fn a_shared_link_says_what_is_left_and_what_it_costs() {
    let server = TestServer::start().await;
    let two_prices = |event: &mut Value| {
        evening(event);
        event["about"]["age_min"] = json!(12);
        event["sections"] = json!([
            {"name": "Stalls", "capacity": 1, "price": 4_000, "tier": 0},
            {"name": "Circle", "capacity": 1, "price": 1_500, "tier": 1},
        ]);
    };
    let event = server.event(two_prices).await;
    let ann = server.token("ann", "buyer").await;
    let buy = async |section: &str| {
        let want = json!({"general_admission": [{"section": section, "count": 1}]});
        server.buy(&event, &ann, want).await;
    };
    let described = async || {
        let page = read(&server, &event).await;
        let description = meta(&page)["og:description"].to_owned();
        (description, data(&page).expect("structured data"))
    };
    let availability = |data: &Value| {
        let offers = data["offers"].as_array().expect("an offer for each price");
        let offers = offers.iter().map(|offer| {
            let state = offer["availability"].as_str().expect("a text");
            let state = state.trim_start_matches("https://schema.org/");
            format!("{} {} {state}", offer["name"], offer["price"]).replace('"', "")
        });
        offers.collect::<Vec<_>>()
    };
    buy("Circle").await;
    let (text, open) = described().await;
    assert_eq!(
        text,
        "Monday 1 July 2030, 20:00. Opera, Oakland. €15 to €40. One night only."
    );
    assert_eq!(availability(&open), ["Stalls 40.00 InStock", "Circle 15.00 SoldOut"]);
    assert_eq!(open["typicalAgeRange"], "12-");
    buy("Stalls").await;
    let (text, sold_out) = described().await;
    assert!(text.starts_with("Sold out. Monday 1 July"), "{text}");
    assert!(!text.contains('€'), "{text}");
    assert!(availability(&sold_out)[0].ends_with("SoldOut"));

    let olga = server.token("olga", "organizer").await;
    let path = format!("/api/v1/events/{event}/sale");
    let cancel = with_json("PATCH", &path, &olga, &json!({"action": "cancel"}));
    server.send(cancel).await.expect(200);
    let (text, cancelled) = described().await;
    assert!(text.starts_with("Cancelled. Monday 1 July"), "{text}");

    let free = |event: &mut Value| {
        evening(event);
        event["sections"] = json!([{"name": "Hall", "capacity": 9, "price": 0}]);
    };
    let free = server.event(free).await;
    let free = data(&read(&server, &free).await).expect("structured data");
    assert_eq!(free["isAccessibleForFree"], true);
    assert_eq!(free["offers"]["price"], "0.00");
    is_known_to_schema_org("sold", &[open, sold_out, cancelled, free]);
}

/// Lets the TypeScript compiler check the data against the types that Google generates from schema.org.
fn is_known_to_schema_org(name: &str, data: &[Value]) {
    let Some(compiler) = npm("tsc", "typescript@7.1.2 schema-dts@2.1.0") else {
        return;
    };
    let packages = compiler.ancestors().nth(3);
    let folder = packages
        .expect("it is in node_modules/.bin")
        .join(format!("event-{name}"));
    std::fs::create_dir_all(&folder).expect("the build directory can be written");
    let data: String = data
        .iter()
        .enumerate()
        .map(|(number, data)| format!("export const event{number}: WithContext<Event> = {data};\n"))
        .collect();
    let source = format!("import type {{ Event, WithContext }} from \"schema-dts\";\n{data}");
    std::fs::write(folder.join("event.ts"), source).expect("the folder can be written");
    let mut compile = Command::new(&compiler);
    compile.args(["--noEmit", "--strict", "--skipLibCheck"]);
    let output = compile.arg(folder.join("event.ts")).output();
    let output = output.expect("the compiler starts");
    let errors = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{errors}");
}
