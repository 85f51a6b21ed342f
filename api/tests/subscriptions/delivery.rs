//! Signatures, order, retries, replays and gaps.

use std::sync::Arc;

use after_sale::feed::fact_type;
use after_sale::subscriptions::WebhookRequest;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use catalogue::backend::{Backend, Shards};
use catalogue::feed::Fact;
use catalogue::subscriptions::SECRET_OVERLAP_MS;
use ledger::ShardId;
use ring::hmac;
use ring::signature::{ED25519, UnparsedPublicKey};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::best;
use test_server::server::SHARDS;

use super::{Behavior, Leader, Receivers, WEBHOOKS, body, get, hurry, olga, post, settle, subscribe, text, until, url};
use crate::houses;

const HOUR_MS: u64 = 3_600_000;

async fn start() -> (TestServer, Arc<Receivers>, Leader, String) {
    let (server, receivers) = (TestServer::with_config(hurry).await, Arc::default());
    let leader = Leader::start(&server, &receivers);
    let event = server.event(|_| ()).await;
    (server, receivers, leader, event)
}

fn paid_only() -> Value {
    json!({"types": ["order_paid"]})
}

/// A fact `order_paid` and its shard, to append copies of it.
async fn paid_fact(server: &TestServer) -> (ShardId, Fact) {
    for shard in (1..=SHARDS).map(ShardId) {
        let lines = server.backend.read_feed(shard, 1, 1_000).await.expect("kept");
        if let Some(line) = lines.iter().find(|line| fact_type(line) == Some("order_paid")) {
            return (shard, line.fact.clone());
        }
    }
    panic!("no order was paid");
}

fn is_signed_by(request: &WebhookRequest, key: &str) -> bool {
    let content = [
        format!("{}.{}.", request.id, request.timestamp).as_bytes(),
        &request.body,
    ]
    .concat();
    let (prefix, key) = key.split_once('_').expect("a prefix");
    let key = STANDARD.decode(key).expect("Base64");
    request.signature.split(' ').any(|signature| {
        let (version, signature) = signature.split_once(',').expect("a version");
        let signature = STANDARD.decode(signature).expect("Base64");
        match (prefix, version) {
            ("whsec", "v1") => hmac::verify(&hmac::Key::new(hmac::HMAC_SHA256, &key), &content, &signature).is_ok(),
            ("whpk", "v1a") => UnparsedPublicKey::new(&ED25519, &key)
                .verify(&content, &signature)
                .is_ok(),
            _ => false,
        }
    })
}

#[tokio::test]
async fn a_receiver_gets_the_facts_of_its_filter_and_its_house() {
    let (server, receivers, _leader, event) = start().await;
    let other_event = server.event(|event| event["name"] = "Matinee".into()).await;
    let path = subscribe(&server, "paid", paid_only()).await;
    subscribe(&server, "default", json!({})).await;
    subscribe(&server, "matinee", json!({ "event_id": other_event })).await;
    let otto = server.token("otto", "organizer").await;
    server
        .post(WEBHOOKS, &otto, json!({"url": url("otto")}))
        .await
        .expect(201);
    server.buy_as(&event, "ann", best(1)).await;
    settle().await;

    let facts = get(&server, "/api/v1/feed?types=order_paid").await;
    let (fact, requests) = (&facts["facts"][0], receivers.take("paid"));
    let bodies: Vec<Value> = requests.iter().map(body).collect();
    assert_eq!(
        bodies,
        [json!({"type": "order_paid", "timestamp": fact["at"], "data": fact})]
    );
    assert_eq!(requests[0].id, text(fact, "id"));
    let types = receivers.take_types("default");
    assert!(types.contains(&"seats_sold".to_owned()) && !types.contains(&"seats_held".to_owned()));
    assert_eq!([receivers.attempts("matinee"), receivers.attempts("otto")], [0, 0]);
    let log = get(&server, &format!("{path}/deliveries")).await;
    let line = &log["deliveries"][0];
    assert_eq!(
        (&line["message_id"], &line["outcome"]),
        (&fact["id"], &json!("delivered"))
    );

    // Facts that were only skipped are not worth an entry.
    settle().await;
    let before = server.backend.subscriptions();
    let ann = server.token("ann", "buyer").await;
    let wanted = json!({"event_id": event, "best_available": {"count": 1}});
    server.post("/api/v1/seats/reserve", &ann, wanted).await.expect(201);
    settle().await;
    assert_eq!(server.backend.subscriptions(), before);
}

#[tokio::test]
async fn after_a_rotation_both_secrets_sign_for_a_day() {
    let (server, receivers, _leader, _) = start().await;
    for scheme in ["hmac", "ed25519"] {
        let path = subscribe(&server, scheme, json!({ "scheme": scheme })).await;
        let old = text(&get(&server, &format!("{path}/secret")).await, "key");
        let rotated = post(&server, &format!("{path}/secret/rotate"), Value::Null).await;
        let new = text(&rotated.expect(200), "key");
        for (wait_ms, expected) in [(SECRET_OVERLAP_MS - 60_000, [true, true]), (60_000, [false, true])] {
            server.backend.advance(wait_ms);
            let queued = post(&server, &format!("{path}/test"), Value::Null).await.expect(202);
            settle().await;
            let requests = receivers.take(scheme);
            assert_eq!(requests.len(), 1);
            assert_eq!(requests[0].id, text(&queued, "message_id"));
            assert_eq!(
                [&old, &new].map(|key| is_signed_by(&requests[0], key)),
                expected,
                "{scheme}"
            );
        }
    }
}

#[tokio::test]
async fn failing_receivers_delay_only_themselves() {
    let (server, receivers, _leader, event) = start().await;
    server.buy_as(&event, "ann", best(1)).await;
    receivers.set("hangs", Behavior::Hangs);
    receivers.set("flaky", Behavior::FailsEveryOtherTime);
    receivers.set("busy", Behavior::RetryAfter("600"));
    receivers.set("gone", Behavior::Status(410));
    let mut paths = Vec::new();
    for name in ["hangs", "busy", "gone", "flaky", "healthy"] {
        paths.push(subscribe(&server, name, paid_only()).await);
    }
    // More than the sender keeps in memory for a receiver.
    let (shard, fact) = paid_fact(&server).await;
    let first = server.backend.feed_range(shard).end;
    server.backend.add_facts(shard, vec![fact; 300]);
    let expected: Vec<u64> = (first..first + 300).collect();
    let numbers = |name| -> Vec<u64> {
        let number = |request| body(request)["data"]["number"].as_u64().expect("a number");
        receivers.take(name).iter().map(number).collect()
    };
    until(async || receivers.attempts("flaky") >= 600 && receivers.attempts("hangs") >= 2).await;
    assert_eq!(numbers("healthy"), expected);
    assert_eq!(numbers("flaky"), expected);
    assert_eq!(["busy", "gone"].map(|name| receivers.attempts(name)), [1, 1]);
    assert_eq!(get(&server, &paths[0]).await["last_delivery"]["outcome"], "timeout");
    assert_eq!(get(&server, &paths[1]).await["status"], "failing");
    assert_eq!(get(&server, &paths[2]).await["status"], "disabled_by_receiver");
    let log = get(&server, &format!("{}/deliveries", paths[3])).await;
    assert_eq!(log["deliveries"].as_array().map(Vec::len), Some(40));
    let metrics = server.metrics().await;
    assert!(metrics.contains("usher_api_webhooks{kind=\"failing\"} 2"), "{metrics}");

    // Sending the failed delivery again ends the pause.
    receivers.set("busy", Behavior::Status(204));
    let failed = json!({"message_id": get(&server, &paths[1]).await["last_delivery"]["message_id"]});
    post(&server, &format!("{}/resend", paths[1]), failed).await.expect(202);
    until(async || receivers.attempts("busy") > 300).await;
    assert_eq!(numbers("busy"), expected);
}

#[tokio::test]
async fn three_days_of_failures_disable_a_webhook_and_lose_nothing() {
    let (server, receivers, leader, event) = start().await;
    receivers.set("down", Behavior::Status(500));
    let path = subscribe(&server, "down", paid_only()).await;
    server.buy_as(&event, "ann", best(1)).await;
    server.buy_as(&event, "ann", best(1)).await;
    settle().await;
    let since = get(&server, &path).await["failing_since"].clone();

    // The next leader continues the same period.
    drop(leader);
    server.backend.advance(71 * HOUR_MS);
    let before = receivers.attempts("down");
    let _leader = Leader::start(&server, &receivers);
    until(async || receivers.attempts("down") > before).await;
    let view = get(&server, &path).await;
    assert_eq!((&view["status"], &view["failing_since"]), (&json!("failing"), &since));
    server.backend.advance(HOUR_MS);
    until(async || get(&server, &path).await["status"] == "disabled_after_failures").await;

    receivers.set("down", Behavior::Status(204));
    settle().await;
    assert!(receivers.take("down").is_empty());
    server
        .patch(&path, &olga(&server).await, json!({"enabled": true}))
        .await
        .expect(200);
    settle().await;
    assert_eq!(receivers.take_types("down"), ["order_paid"; 2]);
    assert_eq!(get(&server, &path).await["status"], "active");
}

#[tokio::test]
async fn admins_get_one_email_about_a_disabled_webhook_and_skip_one_message() {
    let (server, receivers, leader, event) = start().await;
    let token = olga(&server).await;
    houses::name(&server, &token, "Old Theatre").await;
    for (email, role) in [("eve@example.org", "everything"), ("sam@example.org", "sale")] {
        houses::invite(&server, &token, email, role).await;
        houses::organizer(&server, email).await;
    }
    receivers.set("crm", Behavior::Status(410));
    let path = subscribe(&server, "crm", paid_only()).await;
    for _ in 0..3 {
        server.buy_as(&event, "ann", best(1)).await;
    }
    let reports = async || -> Vec<Value> {
        let mails = get(&server, "/dev/mails").await;
        let mails = mails["mails"].as_array().expect("a list").iter();
        let is_report = |it: &&Value| it["subject"] == "Your webhook to crm.example was disabled";
        mails.filter(is_report).cloned().collect()
    };
    until(async || !reports().await.is_empty()).await;
    let first = text(&get(&server, &path).await, "failing_message_id");
    let replay = format!("{path}/replay");
    let skip = async |id: &str| post(&server, &replay, json!({ "skip": id })).await;
    skip("nonsense").await.refused(422, "FIELD_INVALID");
    assert_eq!(skip(&first).await.expect(200)["enabled"], false);

    // Neither the change of a disabled webhook nor a new leader repeats the email.
    drop(leader);
    let _leader = Leader::start(&server, &receivers);
    settle().await;
    let mails = reports().await;
    let [mail] = &mails[..] else {
        panic!("one email: {mails:?}");
    };
    assert_eq!(mail["to"], "eve@example.org");
    let secret = text(&get(&server, &format!("{path}/secret")).await, "key");
    let words = text(mail, "text");
    assert!(words.contains("410 Gone"), "{words}");
    assert!(!words.contains("hunter2") && !words.contains(&secret));

    let enable = async || server.patch(&path, &token, json!({"enabled": true})).await;
    enable().await.expect(200);
    until(async || reports().await.len() == 2).await;
    let second = text(&get(&server, &path).await, "failing_message_id");
    assert_ne!(second, first);
    // A second click does not skip the message that fails now.
    assert_eq!(skip(&first).await.expect(200)["failing_message_id"], second);
    receivers.set("crm", Behavior::Status(204));
    enable().await.expect(200);
    until(async || receivers.with("crm", |it| it.accepted.len()) >= 2).await;
    let ids: Vec<String> = receivers.take("crm").into_iter().map(|it| it.id).collect();
    assert!(
        ids.len() == 2 && ids.contains(&second) && !ids.contains(&first),
        "{ids:?}"
    );
    skip(&second).await.refused(409, "WEBHOOK_CHANGED");
    let records = format!("{:?}", server.backend.audit_records(""));
    assert_eq!(records.matches("webhook.skip").count(), 1);
    assert!(records.contains(&format!("message {first}")));
}

#[tokio::test]
async fn a_replay_repeats_facts_with_their_ids() {
    let (server, receivers, _leader, event) = start().await;
    let path = subscribe(&server, "a", paid_only()).await;
    let beginning = get(&server, &path).await["cursor"].clone();
    server.buy_as(&event, "ann", best(1)).await;
    settle().await;
    let between = catalogue::text::time(server.backend.now());
    settle().await;
    server.buy_as(&event, "ann", best(1)).await;
    settle().await;
    let ids = || -> Vec<String> { receivers.take("a").into_iter().map(|request| request.id).collect() };
    let all = ids();
    assert_eq!(all.len(), 2);
    for (end, request, status, expected) in [
        ("replay", json!({ "cursor": beginning }), 200, &all[..]),
        ("replay", json!({ "since": between }), 200, &all[1..]),
        ("resend", json!({"message_id": all[0]}), 202, &all[..1]),
    ] {
        post(&server, &format!("{path}/{end}"), request).await.expect(status);
        settle().await;
        assert_eq!(ids(), expected, "{end}");
    }
}

#[tokio::test]
async fn expired_facts_and_a_restore_are_reported_and_delivery_continues() {
    let (server, receivers, leader, event) = start().await;
    drop(leader);
    let path = subscribe(&server, "a", paid_only()).await;
    server.buy_as(&event, "ann", best(1)).await;
    let (shard, fact) = paid_fact(&server).await;
    server.backend.expire_facts(shard, server.backend.feed_range(shard).end);
    server.backend.add_facts(shard, [fact]);
    let leader = Leader::start(&server, &receivers);
    settle().await;
    assert_eq!(receivers.take_types("a"), ["webhook.feed_gone", "order_paid"]);
    let log = get(&server, &format!("{path}/deliveries")).await;
    assert_eq!(log["deliveries"][1]["type"], "webhook.feed_gone");

    let backend = server.backend.clone();
    drop((leader, server));
    let restored = TestServer::with_backend(backend, |config| {
        hurry(config);
        config.present_cluster = "restored".to_owned();
    })
    .await;
    for expected in [&["webhook.feed_rewound", "order_paid"][..], &[]] {
        let _leader = Leader::start(&restored, &receivers);
        settle().await;
        assert_eq!(receivers.take_types("a"), expected);
    }
}
