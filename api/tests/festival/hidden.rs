//! Goal: hidden areas, outdated translations and amounts reach only the house, or only some of its members.

use axum::body::Body;
use serde_json::{Value, json};
use test_server::server::request;

use super::Festival;
use crate::houses::{name, organizer};

#[tokio::test]
async fn the_public_reads_neither_hidden_areas_nor_replaced_texts() {
    let festival = Festival::with(|it| {
        it["about"]["description"] = json!("With Surprise Act");
        it["about"]["translations"] = json!({
            "With Surprise Act": {"de": "Mit Überraschung"}, "Crew": {"de": "Team"}, "Guests": {"de": "Gäste"}, "Friday": {"de": "Freitag"},
        });
        it["about"]["questions"] = json!([{"kind": "text", "text": "Which stage?", "areas": ["Crew"]}]);
        it["about"]["doors"] = json!([{"name": "Back", "sections": ["Crew", "Guests"]}]);
    })
    .await;
    let (server, replaced) = (&festival.server, json!({"about": {"description": "Three days"}}));
    festival.change(replaced).await.expect(200);
    let code = json!({"name": "Friends", "code": "FRIENDS", "categories": ["Guests"]});
    festival.add_voucher(code).await.expect(201);
    let words = [
        "Friday",
        "Freitag",
        "Guests",
        "Gäste",
        "Crew",
        "Team",
        "Which stage",
        "Surprise",
    ];
    let (ann, otto) = (festival.buyer("ann").await, server.token("otto", "organizer").await);
    for (tail, token, shown) in [
        ("", "", 2),
        ("", ann.as_str(), 2),
        ("", otto.as_str(), 2),
        ("?code=FRIENDS", "", 4),
        ("", festival.olga.as_str(), words.len()),
        ("/seats", "", 1),
    ] {
        let answer = server.get(&festival.path(tail), token).await.expect(200).to_string();
        let found = Vec::from_iter(words.into_iter().filter(|it| answer.contains(it)));
        assert_eq!(found, words[..shown], "{tail}");
    }
    for (query, accept) in [
        ("section=Guests", "application/json"),
        ("section=Crew", "text/event-stream"),
        ("sections=%5B%22Guests%22%5D", "text/event-stream"),
    ] {
        let named = request("GET", &festival.path(&format!("/seats?{query}")), "").header("accept", accept);
        let answer = server.stream(named.body(Body::empty()).expect("a request")).await;
        assert_eq!(answer.status(), 422, "{query}");
    }
    let guessed = server.get(&festival.path("?code=GUESS"), "").await;
    assert_eq!(guessed.error(), "VOUCHER_UNKNOWN");
}

#[tokio::test]
async fn stewards_and_cashiers_read_no_sum_of_money() {
    let festival = Festival::with(|it| it["areas"][0]["tiers"][0]["price"] = json!(43_219)).await;
    let (server, olga) = (&festival.server, &festival.olga);
    festival.buy(&festival.buyer("ann").await, &[("Friday", 2)]).await;
    name(server, olga, "Lindhaven Live").await;
    let lists = ["sources", "promo_codes"].map(|it| format!("/api/v1/organizer/lists/{it}?events={}", festival.event));
    let of_house = ["home", "season"].map(|it| format!("/api/v1/organizer/{it}"));
    let of_event = ["/live", "/tour/live", "/refunds"].map(|it| festival.path(it));
    // The first role fills the caches.
    for (role, may_see) in [("numbers", true), ("gate", false), ("cashier", false)] {
        let email = format!("{role}@example.org");
        let invitation = json!({"email": email, "role": role});
        server.post("/api/v1/house/members", olga, invitation).await.expect(201);
        let member = organizer(server, &email).await;
        for path in of_event.iter().chain(&of_house).chain(&lists) {
            let status = if may_see || !lists.contains(path) { 200 } else { 403 };
            let answer: Value = server.get(path, &member).await.expect(status);
            let text = answer.to_string();
            let has_sum = text.contains(":86438") || text.contains("\"864.38");
            assert_eq!(has_sum, may_see, "{role} {path}: {text}");
        }
    }
}
