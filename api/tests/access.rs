//! Access control: every route with every role and without one, API keys from creation to expiry or
//! revocation, and the audit log.

use api::Route;
use api::auth::access::Access;
use axum::body::Body;
use base::identity::key::{ApiKey, WRONG_PER_S_MAX};
use catalogue::backend::{Backend, Shards};
use catalogue::{Actor, AuditEntry, CatalogueCommand, KeyRecord, KeyRole};
use ledger::{EventId, Timestamp};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::order_id;
use test_server::server::{Answer, example, request, with_json};

const ABSENT: &str = "00000000-0000-4000-8000-000000000000";

fn audit_entry(id: u128) -> AuditEntry {
    AuditEntry {
        id,
        actor: Actor::Unproven,
        request: String::new(),
        action: "key.create".to_owned(),
        about: String::new(),
    }
}

pub async fn commit(server: &TestServer, id: u128, command: CatalogueCommand) {
    let deadline = std::time::Duration::from_secs(1);
    let proposed = server.backend.propose_catalogue(audit_entry(id), command, deadline);
    let committed = proposed.await.expect("a backend in this process");
    committed.outcome.expect("a valid command");
}

/// Creates a key as `usher key create` does.
pub async fn key(server: &TestServer, role: KeyRole, number: u8, change: impl FnOnce(&mut KeyRecord)) -> ApiKey {
    let key = ApiKey::from_random(&[number; 40]);
    let mut record = KeyRecord {
        role,
        name: format!("{role:?} {number}"),
        event: None,
        hash: key.hash(),
        created_at: server.backend.now(),
        expires_at: None,
        revoked_at: None,
        set_up_by: None,
        last_contact_at: None,
        house: None,
        set_up_by_key: None,
        replaces: None,
    };
    change(&mut record);
    let record = Box::new(record);
    let command = CatalogueCommand::CreateKey { key: key.id, record };
    commit(server, u128::from(number), command).await;
    key
}

async fn call(server: &TestServer, method: &str, path: &str, token: &str) -> Answer {
    let path = path.replace("{id}", ABSENT).replace("{gateway}", "sandbox");
    let builder = request(method, &path, token);
    server.send(builder.body(Body::empty()).expect("a request")).await
}

#[tokio::test]
async fn every_route_serves_the_roles_of_its_access_rule_and_refuses_all_others() {
    let server = TestServer::start().await;
    let mut callers = vec![("none", String::new())];
    for role in ["buyer", "organizer", "operator", "gate"] {
        callers.push((role, server.token("someone", role).await));
    }
    for (number, role, name) in [
        (1, KeyRole::Organizer, "organizer"),
        (2, KeyRole::Operator, "operator"),
        (3, KeyRole::Gate, "gate"),
        (4, KeyRole::ReadOnly, "read-only"),
    ] {
        callers.push((name, key(&server, role, number, |_| ()).await.text()));
    }
    let documented = api::routes();
    let rules = documented
        .iter()
        .map(|route| (route.method.as_str(), route.path, route.access));
    let undocumented = [("GET", "/docs"), ("GET", "/no-such-path")];
    let public = undocumented.map(|(method, path)| (method, path, Access::Public));
    let mut calls = 0;
    for (method, path, access) in rules.chain(public) {
        for (role, token) in &callers {
            let answer = call(&server, method, path, token).await;
            let (status, error) = (answer.status.as_u16(), answer.error());
            let what = format!("{method} {path} as {role}: {status} {error}");
            let refused_role = error == "FORBIDDEN" && answer.json()["detail"].to_string().contains("needs the role");
            match access {
                Access::Public | Access::DevelopmentOnly => {
                    assert!(!matches!(status, 401 | 403), "{what}");
                }
                Access::QueueToken | Access::PassToken | Access::WebhookSignature => {
                    assert!(!refused_role, "{what}")
                }
                Access::Roles(_) if *role == "none" => assert_eq!(status, 401, "{what}"),
                Access::Roles(roles) => {
                    let allowed = roles.iter().any(|allowed| allowed.name() == *role);
                    assert_eq!(!refused_role, allowed, "{what}");
                    assert_ne!(status, 401, "{what}");
                }
            }
            calls += 1;
        }
    }
    assert!(calls > 200, "{calls}");
    let head = call(&server, "HEAD", "/api/v1/orders", "").await;
    assert_eq!(head.status, 401, "HEAD needs the role that GET needs");
}

/// A line for each route: name, method, path, class, roles, scope, key rule, and the limit of a large body.
fn list_of_routes() -> String {
    let describe = |route: &Route| {
        let roles = match route.access {
            Access::Public => "public".to_owned(),
            Access::DevelopmentOnly => "development".to_owned(),
            Access::QueueToken => "queue token".to_owned(),
            Access::WebhookSignature => "signature".to_owned(),
            Access::PassToken => "pass token".to_owned(),
            Access::Roles(roles) => {
                let names: Vec<_> = roles.iter().map(|role| role.name()).collect();
                names.join(" ")
            }
        };
        let Route {
            name,
            method,
            path,
            class,
            scope,
            key,
            body,
            ..
        } = route;
        let body = body
            .right
            .map(|right| format!(", {} bytes for {right:?}", body.bytes_max));
        let body = body.unwrap_or_default();
        format!("{name}: {method} {path}, {class:?}, {roles}, {scope:?}, {key:?}{body}\n")
    };
    let mut routes: Vec<_> = api::routes().iter().map(describe).collect();
    routes.sort();
    routes.concat()
}

const LIST: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/routes.txt");

/// Writes the list again after a route was added or changed on purpose:
/// `cargo xtask check api renew_the_list -- --run-ignored=only`.
#[test]
#[ignore = "it changes a file of the project"]
fn renew_the_list_of_routes() {
    std::fs::write(LIST, list_of_routes()).expect("the project can be written to");
}

/// The names of routes are metric labels, which dashboards and alerts refer to. They must not change by accident, nor
/// must the rules.
#[tokio::test]
async fn routes_keep_their_names_paths_and_access_rules_and_are_documented() {
    let listed = std::fs::read_to_string(LIST).expect("the project can be read");
    assert_eq!(list_of_routes(), listed);
    let server = TestServer::start().await;
    let document = server.get("/openapi.json", "").await.expect(200);
    let operations = document["paths"].as_object().expect("paths").values();
    let operations = operations.map(|methods| methods.as_object().expect("methods").len());
    assert_eq!(operations.sum::<usize>(), api::routes().len());
    for route in api::routes() {
        let method = route.method.as_str().to_lowercase();
        let operation = &document["paths"][route.path][method];
        assert_eq!(operation["operationId"], route.name);
        let needs_role = operation["security"].to_string().contains("\"bearer\"");
        let has_roles = matches!(route.access, Access::Roles(_));
        assert_eq!(needs_role, has_roles, "{}", route.name);
    }
}

#[tokio::test]
async fn a_key_is_accepted_until_it_expires_or_is_revoked_and_only_unchanged() {
    let server = TestServer::start().await;
    let expiring = key(&server, KeyRole::Operator, 1, |record| {
        record.expires_at = Some(record.created_at.plus_ms(60_000));
    });
    let expiring = expiring.await;
    let event = server.event(|_| ()).await;
    let sale = format!("/api/v1/events/{event}/sale");
    let set_rate = |token: &str| with_json("PATCH", &sale, token, &json!({"admit_per_minute": 1}));
    // The key is accepted; the event has no waiting room.
    let accepted = server.send(set_rate(&expiring.text())).await;
    accepted.refused(409, "QUEUE_NONE");

    let mut wrong_secret = expiring.clone();
    wrong_secret.secret[31] ^= 1;
    let mut wrong_id = expiring.clone();
    wrong_id.id.0 ^= 1;
    for wrong in [
        wrong_secret.text(),
        wrong_id.text(),
        expiring.text().replace("usher_", "usher_x"),
    ] {
        server.send(set_rate(&wrong)).await.refused(401, "UNAUTHENTICATED");
    }
    server.backend.advance(60_001);
    let expired = server.send(set_rate(&expiring.text())).await;
    assert_eq!(expired.refused(401, "UNAUTHENTICATED")["detail"], "the key has expired");

    let leaked = key(&server, KeyRole::Operator, 2, |_| ()).await;
    server.send(set_rate(&leaked.text())).await.refused(409, "QUEUE_NONE");
    let (key, at) = (leaked.id, server.backend.now());
    commit(&server, 99, CatalogueCommand::RevokeKey { key, at }).await;
    let revoked = server.send(set_rate(&leaked.text())).await;
    assert_eq!(revoked.refused(401, "UNAUTHENTICATED")["detail"], "the key was revoked");

    let metrics = server.metrics().await;
    for line in [
        "usher_api_keys_refused_total{kind=\"unknown\"} 2",
        "usher_api_keys_refused_total{kind=\"malformed\"} 1",
        "usher_api_keys_refused_total{kind=\"expired\"} 1",
        "usher_api_keys_refused_total{kind=\"revoked\"} 1",
    ] {
        assert!(metrics.contains(line), "{line}\n{metrics}");
    }
}

#[tokio::test]
async fn requests_with_wrong_keys_are_limited_and_those_with_valid_keys_are_not() {
    let server = TestServer::start().await;
    let good = key(&server, KeyRole::ReadOnly, 1, |_| ()).await.text();
    let wrong = ApiKey::from_random(&[9; 40]).text();
    let path = format!("/api/v1/orders/{ABSENT}");
    server.backend.freeze();
    let mut statuses = Vec::new();
    for _ in 0..=WRONG_PER_S_MAX {
        statuses.push(server.get(&path, &wrong).await.status.as_u16());
    }
    assert_eq!(statuses.pop(), Some(429));
    assert!(statuses.iter().all(|&status| status == 401), "{statuses:?}");
    let limited = server.get(&path, &wrong).await;
    assert_eq!(limited.header("retry-after"), "1");
    limited.refused(429, "TOO_MANY_WRONG_KEYS");
    server.get(&path, &good).await.refused(404, "ORDER_UNKNOWN");
}

#[tokio::test]
async fn a_key_for_one_event_is_refused_at_others_and_keys_of_one_name_share_their_events() {
    let server = TestServer::start().await;
    let organizer = key(&server, KeyRole::Organizer, 1, |r| r.name = "box office".to_owned()).await;
    let create = |token: &str| with_json("POST", "/api/v1/events", token, &example());
    let made = server.send(create(&organizer.text())).await.expect(201);
    let own = made["event_id"].as_str().expect("an id").to_owned();
    let other = server.event(|_| ()).await;
    let open = |event: &str, token: &str| {
        let path = format!("/api/v1/events/{event}/sale");
        with_json("PATCH", &path, token, &json!({"action": "open"}))
    };
    server.send(open(&own, &organizer.text())).await.expect(200);
    server
        .send(open(&other, &organizer.text()))
        .await
        .refused(403, "FORBIDDEN");
    // Another key with the same name has the same holder.
    let second = key(&server, KeyRole::Organizer, 2, |r| r.name = "box office".to_owned()).await;
    server.send(open(&own, &second.text())).await.expect(200);

    let bound = catalogue::text::parse_event(&other).map(|event| EventId(event.0));
    let for_other = key(&server, KeyRole::Organizer, 3, |record| record.event = bound).await;
    server.send(open(&other, &for_other.text())).await.expect(200);
    server
        .send(open(&own, &for_other.text()))
        .await
        .refused(403, "FORBIDDEN");
    server.send(create(&for_other.text())).await.refused(403, "FORBIDDEN");
    // Nor does the founder's name give such a key the whole house.
    let change = |record: &mut KeyRecord| (record.name, record.event) = ("box office".to_owned(), bound);
    let namesake = key(&server, KeyRole::Organizer, 20, change).await;
    for (key, status) in [(&second, 200), (&namesake, 403)] {
        let answer = server.get("/api/v1/organizer/test-orders", &key.text()).await;
        assert_eq!(answer.status, status);
    }

    // A gate key for one event reads the tickets of that event only.
    let ann = server.token("ann", "buyer").await;
    let (order, tickets) = server.buy(&own, &ann, ["A-1-2"]).await;
    let ticket = format!("/api/v1/tickets/{}", tickets[0]);
    let gate = key(&server, KeyRole::Gate, 4, |_| ()).await.text();
    let gate_of_other = key(&server, KeyRole::Gate, 5, |record| record.event = bound)
        .await
        .text();
    let read_only = key(&server, KeyRole::ReadOnly, 6, |_| ()).await.text();
    server.get(&ticket, &gate).await.expect(200);
    server.get(&ticket, &gate_of_other).await.refused(404, "TICKET_UNKNOWN");
    server.get(&ticket, &read_only).await.refused(403, "FORBIDDEN");
    server.get(&order, &read_only).await.expect(200);
    server.get(&order, &gate).await.refused(403, "FORBIDDEN");
}

#[tokio::test]
async fn each_change_by_an_organizer_has_one_audit_log_entry_with_actor_and_request() {
    let server = TestServer::start().await;
    let olga = server.token("olga", "organizer").await;
    let with_id = |mut request: http::Request<Body>, id: &str| {
        let id = id.parse().expect("a header");
        request.headers_mut().insert("x-request-id", id);
        request
    };
    let made = with_json("POST", "/api/v1/events", &olga, &example());
    let made = server.send(with_id(made, "made")).await.expect(201);
    let event = made["event_id"].as_str().expect("an id").to_owned();
    let sale = format!("/api/v1/events/{event}/sale");
    let change = |action: &str| with_json("PATCH", &sale, &olga, &json!({ "action": action }));
    server.send(with_id(change("open"), "opened")).await.expect(200);
    // Nothing changes, so there is no entry. No client can pose as the setup.
    let again = server.send(with_id(change("open"), "setup")).await;
    assert_ne!(again.header("x-request-id"), "setup");
    again.expect(200);
    server.send(with_id(change("pause"), "paused")).await.expect(200);
    server.send(with_id(change("resume"), "resumed")).await.expect(200);
    let ann = server.token("ann", "buyer").await;
    let path = server.reserve(&event, &ann, ["A-1-2"]).await;
    let (order, refund) = (order_id(&path), format!("{path}/refund"));
    let refund = || with_json("POST", &refund, &olga, &Value::Null);
    server.send(with_id(refund(), "early")).await.refused(409, "NOT_PAID");
    server.pay(&path, &ann).await.expect(200);
    server.send(with_id(refund(), "refunded")).await.expect(202);
    server.send(with_id(refund(), "repeated")).await.expect(202);

    let (_, catalogue, _) = server.backend.copy();
    let entries: Vec<_> = catalogue.audit_log().records().map(|record| &record.entry).collect();
    let lines: Vec<_> = entries.iter().map(|entry| (&*entry.request, &*entry.action)).collect();
    assert_eq!(
        lines,
        [
            ("made", "event.create"),
            ("opened", "sale.open"),
            ("paused", "sale.pause"),
            ("resumed", "sale.resume"),
            ("refunded", "order.refund"),
        ]
    );
    assert!(entries[0].about.starts_with(&event) && entries[0].about.contains("Gala"));
    assert_eq!(entries[4].about, order);
    let olga = base::identity::person_id(base::config::OWN_ISSUER, "olga");
    let role = "organizer".to_owned();
    assert!(entries.iter().all(|entry| entry.actor
        == Actor::Person {
            id: olga.0,
            role: role.clone()
        }));
    let times: Vec<_> = catalogue.audit_log().records().map(|record| record.at).collect();
    assert!(times[0] > Timestamp(0) && times.is_sorted());
}
