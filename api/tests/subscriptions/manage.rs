//! Input, rights, limits and repeated requests.

use std::sync::Arc;
use std::time::Duration;

use catalogue::backend::{Backend, Shards};
use catalogue::subscriptions::{QUEUED_MAX, ReceiverUrl, SUBSCRIPTIONS_PER_HOUSE_MAX, Settings};
use catalogue::{CatalogueCommand, KeyId, KeyRole};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::best;
use test_server::server::{example, with_json};

use super::{Leader, Receivers, WEBHOOKS, get, hurry, olga, post, subscribe, text, until, url};
use crate::{access, houses};

#[tokio::test]
async fn bad_input_names_its_field() {
    let server = TestServer::start().await;
    let long = format!("https://a.example/{}", "a".repeat(2_000));
    for (field, value, named) in [
        ("url", json!("http://a.example"), "url"),
        ("url", json!("https://user:hunter2@a.example"), "url"),
        ("url", json!("https://a.example/\0"), "url"),
        ("url", json!("https://127.0.0.1/"), "url"),
        ("url", json!(long), "url"),
        ("description", json!("a\0b"), "description"),
        ("description", json!("🎫".repeat(201)), "description"),
        ("types", json!(["order_paid", "order.paid"]), "types[1]"),
        ("types", json!(vec!["order_paid"; 65]), "types"),
    ] {
        let mut request = json!({"url": url("a")});
        request[field] = value;
        let problem = post(&server, WEBHOOKS, request).await.refused(422, "FIELD_INVALID");
        assert_eq!(problem["field"], named);
        assert!(!problem.to_string().contains("hunter2"));
    }
    let description = format!("'\"{}", "🎫".repeat(198));
    let path = subscribe(&server, "a", json!({ "description": description })).await;
    assert_eq!(get(&server, &path).await["description"], description);
    let replay = format!("{path}/replay");
    post(&server, &replay, json!({})).await.refused(422, "FIELD_INVALID");
    post(&server, &replay, json!({"cursor": "a"}))
        .await
        .refused(400, "CURSOR_INVALID");
    let foreign = json!({"cursor": "0000000a000000ff_1"});
    post(&server, &replay, foreign).await.refused(400, "CURSOR_FOREIGN");
}

#[tokio::test]
async fn only_admins_of_the_house_manage_its_webhooks() {
    let server = TestServer::start().await;
    let (olga, otto) = (olga(&server).await, server.token("otto", "organizer").await);
    houses::name(&server, &olga, "Old Theatre").await;
    houses::invite(&server, &olga, "sam@example.org", "sale").await;
    let sam = houses::organizer(&server, "sam@example.org").await;
    let event = server.event(|_| ()).await;
    let path = subscribe(&server, "a", json!({})).await;
    for (method, end, body) in [
        ("GET", "", Value::Null),
        ("PATCH", "", json!({"enabled": false})),
        ("DELETE", "", Value::Null),
        ("GET", "/secret", Value::Null),
        ("POST", "/secret/rotate", Value::Null),
        ("POST", "/test", Value::Null),
        ("POST", "/replay", json!({"since": "2020-01-01T00:00:00Z"})),
        ("POST", "/resend", json!({"message_id": "a"})),
        ("GET", "/deliveries", Value::Null),
    ] {
        for (token, status, error) in [(&otto, 404, "WEBHOOK_UNKNOWN"), (&sam, 403, "ROLE_MISSING")] {
            let request = with_json(method, &format!("{path}{end}"), token, &body);
            server.send(request).await.refused(status, error);
        }
    }
    assert_eq!(server.get(WEBHOOKS, &otto).await.expect(200)["webhooks"], json!([]));
    let filtered = json!({"url": url("b"), "event_id": event});
    server
        .post(WEBHOOKS, &otto, filtered)
        .await
        .refused(404, "EVENT_UNKNOWN");

    // Another house cannot request Olga's facts by their ids.
    let own = server.post(WEBHOOKS, &otto, json!({"url": url("b")})).await.expect(201);
    let resend = format!("{WEBHOOKS}/{}/resend", text(&own, "webhook_id"));
    let fact = json!({"message_id": get(&server, "/api/v1/feed").await["facts"][0]["id"]});
    server.post(&resend, &otto, fact).await.refused(422, "FIELD_INVALID");

    server.delete(&path, &olga).await.expect(204);
    server.get(&path, &olga).await.refused(404, "WEBHOOK_UNKNOWN");
}

#[tokio::test]
async fn repeated_requests_act_once_and_limits_hold() {
    let server = TestServer::start().await;
    let (olga, new) = (olga(&server).await, json!({"url": url("a")}));
    let created = server.keyed(WEBHOOKS, &olga, "k", new.clone()).await.expect(201);
    assert_eq!(
        server.keyed(WEBHOOKS, &olga, "k", new.clone()).await.expect(201),
        created
    );
    let path = format!("{WEBHOOKS}/{}", text(&created, "webhook_id"));
    let (rotate, test) = (format!("{path}/secret/rotate"), format!("{path}/test"));
    let rotated = server.keyed(&rotate, &olga, "k", Value::Null).await.expect(200);
    assert_eq!(
        server.keyed(&rotate, &olga, "k", Value::Null).await.expect(200),
        rotated
    );

    for _ in 0..QUEUED_MAX {
        post(&server, &test, Value::Null).await.expect(202);
    }
    post(&server, &test, Value::Null)
        .await
        .refused(409, "WEBHOOK_MESSAGES_MAX");
    for _ in 1..SUBSCRIPTIONS_PER_HOUSE_MAX {
        subscribe(&server, "a", json!({})).await;
    }
    post(&server, WEBHOOKS, new).await.refused(409, "WEBHOOKS_MAX");

    get(&server, &format!("{path}/secret")).await;
    let records = format!("{:?}", server.backend.audit_records(""));
    assert!(records.contains("webhook.create") && records.contains("webhook.rotate"));
    assert!(records.contains("webhook.secret"));
    assert!(!records.contains("hunter2") && !records.contains("a.example"));
}

#[tokio::test]
async fn a_webhook_stops_with_its_admin_until_another_one_takes_it_over() {
    let server = TestServer::with_config(hurry).await;
    let (olga, receivers) = (olga(&server).await, Arc::new(Receivers::default()));
    houses::name(&server, &olga, "Old Theatre").await;
    let event = server.event(|_| ()).await;
    let invited = houses::invite(&server, &olga, "eve@example.org", "everything").await;
    let member = format!("/api/v1/house/members/{}", text(&invited, "member_id"));
    let eve = houses::organizer(&server, "eve@example.org").await;
    let paid_only = || json!({"types": ["order_paid"]});
    let kept = subscribe(&server, "kept", paid_only()).await;
    // Eve sets one up, redirects another, and only renames the third.
    let own = json!({"url": url("own"), "types": ["order_paid"]});
    let own = server.post(WEBHOOKS, &eve, own).await.expect(201);
    assert_eq!(own["set_up_by"], invited["member_id"]);
    let own = format!("{WEBHOOKS}/{}", text(&own, "webhook_id"));
    let redirected = subscribe(&server, "before", paid_only()).await;
    for (path, name) in [(&redirected, "redirected"), (&kept, "kept")] {
        let change = json!({"url": url(name), "description": "CRM"});
        server.patch(path, &eve, change).await.expect(200);
    }
    let _leader = Leader::start(&server, &receivers);

    let demoted = server.patch(&member, &olga, json!({"role": "sale"})).await;
    demoted.expect(200);
    assert_eq!(get(&server, &own).await["has_lost_admin"], true);
    server.delete(&member, &olga).await.expect(204);
    server.buy_as(&event, "ann", best(1)).await;
    until(async || receivers.attempts("kept") == 1).await;
    let stored = server.backend.subscriptions();
    assert_eq!(stored.values().filter(|it| it.is_reported).count(), 2);
    for (path, name) in [(&own, "own"), (&redirected, "redirected")] {
        assert_eq!(receivers.attempts(name), 0, "{name}");
        let shown = get(&server, path).await;
        assert_eq!(
            json!([shown["enabled"], shown["status"], shown["has_lost_admin"]]),
            json!([false, "disabled", true])
        );
    }

    let enabled = server.patch(&own, &olga, json!({"enabled": true})).await;
    assert_eq!(enabled.expect(200)["status"], "active");
    until(async || receivers.attempts("own") == 1).await;
    assert_eq!(receivers.attempts("redirected"), 0);
}

#[tokio::test]
async fn a_webhook_ends_with_its_key_unless_a_successor_has_taken_it_over() {
    let server = TestServer::with_config(hurry).await;
    let create = async |number: u8, replaces: Option<KeyId>| {
        let key = access::key(&server, KeyRole::Organizer, number, |record| {
            (record.name, record.replaces) = ("website".to_owned(), replaces);
        });
        key.await
    };
    let revoke = async |key: KeyId| {
        let at = server.backend.now();
        access::commit(&server, key.0.into(), CatalogueCommand::RevokeKey { key, at }).await;
    };
    let first = create(1, None).await;
    let new = json!({ "url": url("own") });
    let own = server.post(WEBHOOKS, &first.text(), new).await.expect(201);
    let own = format!("{WEBHOOKS}/{}", text(&own, "webhook_id"));
    let stored = || server.backend.subscriptions().into_values().next().expect("one");
    assert_eq!(stored().settings.key, Some(first.id));

    // Below cluster version 8, a webhook did not name its key.
    let earlier = CatalogueCommand::ChangeSubscription {
        subscription: stored().id,
        expected: stored().revision,
        settings: Box::new(Settings {
            key: None,
            ..stored().settings.clone()
        }),
    };
    access::commit(&server, 100, earlier).await;
    let receivers = Arc::new(Receivers::default());
    let _leader = Leader::start(&server, &receivers);
    until(async || stored().settings.key == Some(first.id)).await;

    let second = create(2, Some(first.id)).await;
    revoke(first.id).await;
    let shown = server.get(&own, &second.text()).await.expect(200);
    assert_eq!(shown["status"], "active");

    revoke(second.id).await;
    let third = create(3, Some(second.id)).await.text();
    let event = server.post("/api/v1/events", &third, example()).await;
    event.expect(201);
    until(async || stored().is_reported).await;
    assert_eq!(receivers.attempts("own"), 0);
    let enabled = server.patch(&own, &third, json!({"enabled": true})).await;
    assert_eq!(enabled.expect(200)["status"], "active");
    until(async || receivers.attempts("own") > 0).await;
}

#[tokio::test]
async fn urls_are_stored_encrypted_also_those_from_before_the_upgrade() {
    let server = TestServer::with_config(hurry).await;
    let is_readable = || {
        let parts = catalogue::codec::save(&server.backend.copy().1);
        let mut parts = parts.iter();
        parts.any(|part| part.windows(7).any(|bytes| bytes == b"hunter2"))
    };
    let earlier = subscribe(&server, "earlier", json!({})).await;
    let stored = server.backend.subscriptions().into_values().next();
    let stored = stored.expect("a subscription");
    let plain = CatalogueCommand::ChangeSubscription {
        subscription: stored.id,
        expected: stored.revision,
        settings: Box::new(Settings {
            url: ReceiverUrl(url("earlier")),
            sealed_url: Default::default(),
            admin: None,
            ..stored.settings.clone()
        }),
    };
    let changed = server.backend.propose_own_change(plain, Duration::ZERO);
    changed.await.expect("committed").outcome.expect("accepted");
    assert!(is_readable());
    let receivers = Arc::new(Receivers::default());
    let _leader = Leader::start(&server, &receivers);
    until(async || !is_readable()).await;

    let longest = format!("{:a<2000}", url("later"));
    let later = post(&server, WEBHOOKS, json!({ "url": longest })).await;
    assert_eq!(later.expect(201)["url"], longest);
    assert!(!is_readable());
    assert_eq!(get(&server, &earlier).await["url"], url("earlier"));
    let test = post(&server, &format!("{earlier}/test"), Value::Null).await;
    test.expect(202);
    until(async || receivers.attempts("earlier") > 0).await;
}
