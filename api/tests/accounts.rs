//! Signing in by code, sessions, profiles and erasure through the HTTP API.

use base::people::profile::Profile;
use locale::Language;
use people::limits::{CODE_MS, CODE_TRIES, CODES_PER_PERSON_MAX, CODES_WINDOW_MS, SESSION_MS};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::with_json;

const CODES: &str = "/api/v1/signin/codes";
const SESSIONS: &str = "/api/v1/signin/sessions";
const RENEWALS: &str = "/api/v1/sessions/renewals";
const ME: &str = "/api/v1/me";

/// Requests a code. Returns the id of the sign-in and the code in the newest mail.
async fn code_for(server: &TestServer, email: &str) -> (String, String) {
    let request = json!({"email": email, "return_to": "/e/1?a=b"});
    let requested = server.post(CODES, "", request).await.expect(202);
    let id = requested["sign_in_id"].as_str().expect("an id").to_owned();
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    let (code, _) = subject.split_once(' ').expect("words after the code");
    (id, code.to_owned())
}

async fn sign_in(server: &TestServer, email: &str) -> Value {
    let (id, code) = code_for(server, email).await;
    let request = json!({"sign_in_id": id, "code": code});
    server.post(SESSIONS, "", request).await.expect(201)
}

fn token(session: &Value) -> &str {
    session["token"].as_str().expect("a token")
}

#[tokio::test]
async fn a_person_signs_in_with_a_code_buys_and_reads_and_erases_their_data() {
    let server = TestServer::start().await;
    let ann = sign_in(&server, "Ann.Smith@example.org").await;
    assert_eq!(ann["email"], "Ann.Smith@example.org");
    let event = server.event(|_| ()).await;
    let reserve = json!({"event_id": event, "best_available": {"count": 2}});
    let order = server
        .post("/api/v1/seats/reserve", token(&ann), reserve.clone())
        .await
        .expect(201);

    // Another spelling of the address is the same person, with the same order.
    let again = sign_in(&server, "ann.smith@EXAMPLE.org").await;
    let path = format!("/api/v1/orders/{}", order["order_id"].as_str().expect("an id"));
    server.get(&path, token(&again)).await.expect(200);
    let bob = sign_in(&server, "bob@example.org").await;
    server.get(&path, token(&bob)).await.refused(404, "ORDER_UNKNOWN");

    let change = json!({"name": " Ann <b>Smith</b> ", "language": "de", "news_consent": true});
    let changed = with_json("PATCH", ME, token(&ann), &change);
    server.send(changed).await.expect(200);
    let me = server.get(ME, token(&ann)).await.expect(200);
    assert_eq!(
        (&me["name"], &me["language"]),
        (&json!("Ann <b>Smith</b>"), &json!("de"))
    );
    assert!(me["news_consent_at"].is_string());
    let data = server.get("/api/v1/me/data", token(&ann)).await.expect(200);
    assert_eq!(data["sessions"].as_array().map(Vec::len), Some(2));

    assert_eq!(server.delete(ME, token(&ann)).await.status, 204);
    server.get(ME, token(&ann)).await.refused(401, "UNAUTHENTICATED");
    let renewal = json!({"renewal_token": again["renewal_token"]});
    server.post(RENEWALS, "", renewal).await.refused(401, "SESSION_OVER");
    server.get(ME, token(&bob)).await.expect(200);
}

/// A node that has just started has every entry, and cannot yet say how old its replica is.
#[tokio::test]
async fn a_node_that_has_just_caught_up_knows_the_people_it_has() {
    let server = TestServer::start().await;
    let ann = sign_in(&server, "ann@example.org").await;
    let age_ms = &server.backend.people_age_ms;
    age_ms.store(60_000, std::sync::atomic::Ordering::SeqCst);
    let me = server.get(ME, token(&ann)).await.expect(200);
    assert_eq!(me["email"], "ann@example.org");
}

#[tokio::test]
async fn a_code_is_refused_when_it_is_wrong_used_expired_or_tried_too_often() {
    let server = TestServer::start().await;
    let enter = |id: &str, code: &str| {
        let request = json!({"sign_in_id": id, "code": code});
        server.post(SESSIONS, "", request)
    };
    let (id, code) = code_for(&server, "ann@example.org").await;
    let wrong = if code == "000000" { "000001" } else { "000000" };
    let problem = enter(&id, wrong).await.refused(422, "CODE_WRONG");
    assert_eq!(problem["attempts_left"], CODE_TRIES - 1);
    let spaced = format!(" {}-{} ", &code[..3], &code[3..]);
    enter(&id, &spaced).await.expect(201);
    enter(&id, &code).await.refused(409, "CODE_EXPIRED");

    let (id, code) = code_for(&server, "ann@example.org").await;
    for _ in 0..CODE_TRIES {
        let wrong = if code == "000000" { "000001" } else { "000000" };
        enter(&id, wrong).await.refused(422, "CODE_WRONG");
    }
    enter(&id, &code).await.refused(409, "CODE_EXPIRED");

    let (id, code) = code_for(&server, "ann@example.org").await;
    server.backend.advance(CODE_MS);
    enter(&id, &code).await.refused(409, "CODE_EXPIRED");
    let other = code_for(&server, "bob@example.org").await.0;
    enter(&other, "").await.refused(422, "CODE_WRONG");
    enter("7", &code).await.refused(422, "FIELD_INVALID");
}

#[tokio::test]
async fn repeated_requests_send_one_mail_and_start_one_session() {
    let server = TestServer::start().await;
    let email = json!({"email": "ann@example.org"});
    let first = server.keyed(CODES, "", "k1", email.clone()).await.expect(202);
    let again = server.keyed(CODES, "", "k1", email.clone()).await.expect(202);
    assert_eq!(first, again);
    let mails = server.get("/dev/mails", "").await.expect(200);
    assert_eq!(mails["mails"].as_array().map(Vec::len), Some(1));
    let code = &mails["mails"][0]["subject"].as_str().expect("a mail")[..6];
    let enter = json!({"sign_in_id": first["sign_in_id"], "code": code});
    let session = server.keyed(SESSIONS, "", "k2", enter.clone()).await.expect(201);
    let again = server.keyed(SESSIONS, "", "k2", enter.clone()).await.expect(201);
    assert_eq!(session["renewal_token"], again["renewal_token"]);
    server
        .keyed(SESSIONS, "", "k3", enter)
        .await
        .refused(409, "CODE_EXPIRED");
}

/// A repetition gets the session of the first request, whatever role it asks for.
#[tokio::test]
async fn a_repeated_sign_in_gets_no_role_that_the_person_does_not_have() {
    let server = TestServer::start().await;
    let (id, code) = code_for(&server, "ann@example.org").await;
    let as_buyer = json!({"sign_in_id": id, "code": code});
    server.keyed(SESSIONS, "", "k1", as_buyer).await.expect(201);
    for role in ["organizer", "operator", "gate"] {
        let with_role = json!({"sign_in_id": id, "code": code, "role": role});
        let repeated = server.keyed(SESSIONS, "", "k1", with_role).await;
        repeated.refused(409, "CODE_EXPIRED");
    }
}

#[tokio::test]
async fn known_and_unknown_addresses_get_the_same_answer_and_a_limited_number_of_codes() {
    let server = TestServer::start().await;
    sign_in(&server, "known@example.org").await;
    let fields = |answer: Value| {
        let object = answer.as_object().expect("an object").clone();
        object.into_iter().map(|(name, _)| name).collect::<Vec<_>>()
    };
    let request = |email: &str| server.post(CODES, "", json!({"email": email}));
    let known = fields(request("known@example.org").await.expect(202));
    assert_eq!(known, fields(request("unknown@example.org").await.expect(202)));
    for _ in 1..CODES_PER_PERSON_MAX {
        request("unknown@example.org").await.expect(202);
    }
    let refused = request("Unknown@Example.org").await;
    let wait: u64 = refused.header("retry-after").parse().expect("seconds");
    assert!((1..=CODES_WINDOW_MS / 1_000).contains(&wait), "{wait}");
    refused.refused(429, "TOO_MANY_CODES");
    request("another@example.org").await.expect(202);
    for (field, body) in [
        ("email", json!({"email": "no address"})),
        (
            "return_to",
            json!({"email": "a@example.org", "return_to": "//evil.example"}),
        ),
    ] {
        let problem = server.post(CODES, "", body).await.refused(422, "FIELD_INVALID");
        assert_eq!(problem["field"], field);
    }
}

#[tokio::test]
async fn a_session_gives_short_tokens_until_it_is_ended_or_expires() {
    let server = TestServer::start().await;
    let session = sign_in(&server, "ann@example.org").await;
    let other = sign_in(&server, "ann@example.org").await;
    let renew = |session: &Value| server.post(RENEWALS, "", json!({"renewal_token": session["renewal_token"]}));
    server.backend.advance(sale::accounts::TOKEN_MS);
    server.get(ME, token(&session)).await.refused(401, "UNAUTHENTICATED");
    let renewed = renew(&session).await.expect(200);
    server.get(ME, token(&renewed)).await.expect(200);
    server
        .get(ME, session["renewal_token"].as_str().expect("a token"))
        .await
        .refused(401, "UNAUTHENTICATED");

    assert_eq!(server.delete("/api/v1/me/session", token(&renewed)).await.status, 204);
    renew(&session).await.refused(401, "SESSION_OVER");
    let event = server.event(|_| ()).await;
    let seat = json!({"event_id": event, "best_available": {"count": 1}});
    for refused in [
        server.post("/api/v1/seats/reserve", token(&renewed), seat).await,
        server.get("/api/v1/tickets", token(&renewed)).await,
        server.delete("/api/v1/me/sessions", token(&renewed)).await,
    ] {
        refused.refused(401, "UNAUTHENTICATED");
    }
    let renewed = renew(&other).await.expect(200);
    assert_eq!(server.delete("/api/v1/me/sessions", token(&renewed)).await.status, 204);
    renew(&other).await.refused(401, "SESSION_OVER");

    let last = sign_in(&server, "ann@example.org").await;
    server.backend.advance(SESSION_MS);
    renew(&last).await.refused(401, "SESSION_OVER");
    for token in ["", "x", &"A".repeat(43), &"A".repeat(10_000)] {
        server
            .post(RENEWALS, "", json!({"renewal_token": token}))
            .await
            .refused(401, "SESSION_OVER");
    }
}

#[tokio::test]
async fn staff_roles_need_to_be_given_and_codes_need_a_mail_server() {
    let server = TestServer::start().await;
    let (id, code) = code_for(&server, "olga@example.org").await;
    let enter = json!({"sign_in_id": id, "code": code, "role": "organizer"});
    server.post(SESSIONS, "", enter.clone()).await.refused(403, "FORBIDDEN");
    let address = people::address::Address::parse("olga@example.org").expect("an address");
    let command = people::PeopleCommand::SetRoles {
        person: server.state.config.people.person_id(&address),
        roles: people::Roles::default().with(people::StaffRole::Organizer),
        profile: server
            .context
            .seal_profile(&Profile::new(address.to_string(), Language::EN)),
    };
    let deadline = std::time::Duration::from_secs(1);
    let given = server.context.backend.propose_people(None, command, deadline).await;
    given
        .expect("a backend in this process")
        .outcome
        .expect("a valid command");
    // The refusal has not used up the code.
    let olga = server.post(SESSIONS, "", enter).await.expect(201);
    server
        .post("/api/v1/events", token(&olga), test_server::server::example())
        .await
        .expect(201);

    let server = TestServer::with_config(|config| config.shop.sends_mail = false).await;
    let refused = server.post(CODES, "", json!({"email": "ann@example.org"})).await;
    refused.refused(404, "SIGN_IN_UNAVAILABLE");
}
