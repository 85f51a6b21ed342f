//! Events, requests and settings of earlier releases.

use ledger::events::DrawRules;
use ledger::queue::draw::commitment;
use ledger::queue::merkle;
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::example;

const LOTTERY: &str = "Lotto 2026-12-19: 4 8 15 16 23 42";

fn bytes<const N: usize>(value: &Value) -> [u8; N] {
    let bytes = catalogue::text::parse_hex(value.as_str().expect("text"));
    bytes
        .and_then(|bytes| bytes.try_into().ok())
        .expect("hexadecimal digits")
}

#[tokio::test]
async fn a_secret_decides_the_draw_of_an_earlier_event_and_everyone_can_check_it() {
    let server = TestServer::start().await;
    server.backend.store_events_as(|it| {
        it.plan.rules.queue.as_mut().expect("a waiting room").draw = DrawRules::Secret {
            secret: [5; 32],
            public_value: LOTTERY.into(),
        };
    });
    let olga = server.token("olga", "organizer").await;
    let mut event = example();
    event["queue"] = json!({"admit_per_minute": 6_000, "draw": "random"});
    let create = async |event| server.keyed("/api/v1/events", &olga, "gala", event).await;
    let created = create(event.clone()).await.expect(201);
    assert_eq!(create(event).await.expect(201), created, "repeated");
    let event = created["event_id"].as_str().expect("an id");
    let published = created["draw_commitment"].clone();

    let document = async || {
        server.backend.advance(1_000);
        let path = format!("/api/v1/events/{event}/queue");
        server.get(&path, "").await.expect(200)["draw"].clone()
    };
    let before = json!({
        "commitment": published, "beacon": LOTTERY, "n": null, "root": null, "seed": null, "secret": null,
    });
    assert_eq!(document().await, before);

    let join = format!("/api/v1/queue/join?event_id={event}");
    let mut tokens = Vec::new();
    for name in ["ann", "ben", "cem"] {
        let person = server.token(name, "buyer").await;
        let joined = server.post(&join, &person, Value::Null).await.expect(200);
        tokens.push(joined["queue_token"].as_str().expect("a token").to_owned());
    }
    server.open_sale(event, &olga).await;
    server.admitted(event, &server.token("ann", "buyer").await).await;

    let draw = document().await;
    assert_eq!(commitment(&bytes(&draw["secret"])), bytes(&published));
    let mut positions = Vec::new();
    for token in &tokens {
        let proof = server.get("/api/v1/queue/proof", token).await.expect(200);
        for field in ["n", "root", "seed"] {
            assert_eq!(proof[field], draw[field], "{field}");
        }
        let path: Vec<_> = proof["path"].as_array().expect("hashes").iter().map(bytes).collect();
        let leaf = merkle::leaf(u128::from_be_bytes(bytes(&proof["buyer"])), None);
        let index = proof["index"].as_u64().expect("a number");
        assert!(merkle::verify(leaf, index, 3, &path, &bytes(&draw["root"])));
        positions.push(proof["position"].as_u64().expect("a number"));
    }
    positions.sort_unstable();
    assert_eq!(positions, [0, 1, 2]);
}

#[tokio::test]
async fn a_public_value_of_the_organizer_is_accepted_and_changes_nothing() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let mut event = example();
    event["queue"] = json!({"admit_per_minute": 600, "beacon": LOTTERY});
    let created = server.post("/api/v1/events", &olga, event).await.expect(201);
    assert_eq!(created["draw_commitment"], Value::Null);
    let event = created["event_id"].as_str().expect("an id");
    let path = format!("/api/v1/events/{event}/queue");
    let document = server.get(&path, "").await.expect(200);
    assert_eq!((&document["beacon"], &document["draw"]), (&json!("test"), &Value::Null));
}

#[tokio::test]
async fn metrics_are_served_to_everyone_if_the_operator_wants_it() {
    let private = TestServer::start().await;
    private.get("/metrics", "").await.refused(404, "NOT_FOUND");
    let public = TestServer::with_config(|config| config.public_metrics = true).await;
    let answer = public.get("/metrics", "").await;
    assert_eq!(answer.status, 200);
    assert!(
        answer
            .header("content-type")
            .starts_with("application/openmetrics-text")
    );
}
