//! Goal: nobody keeps others from signing in, and nobody guesses codes.

use std::sync::atomic::Ordering;

use api::clients::Peer;
use axum::body::Body;
use catalogue::backend::read_people;
use http::Request;
use mail::{MailLimits, MailSource, NoMessage};
use people::limits::{
    CODE_DELIVERY_MS, CODE_DIGITS, CODE_DIGITS_UNDER_ATTACK, CODE_MS, CODE_TRIES, CODES_PER_PERSON_MAX,
    STAFF_CODE_DIGITS, WRONG_CODES_USUAL,
};
use people::{CodePriority, PeopleCommand, Roles, SignInId, StaffRole};
use sale::accounts::code_queue::{CodeMails, codes_per_second};
use serde_json::{Value, json};
use test_server::TestServer;
use test_server::server::{Answer, with_json};

const CODES: &str = "/api/v1/signin/codes";
const SESSIONS: &str = "/api/v1/signin/sessions";
const DEADLINE: std::time::Duration = std::time::Duration::from_secs(1);

/// A request for a code from a client with this address.
fn from(peer: &str, email: &str) -> Request<Body> {
    let mut request = with_json("POST", CODES, "", &json!({ "email": email }));
    let peer = Peer(peer.parse().expect("an address"));
    request.extensions_mut().insert(peer);
    request
}

/// The code in the newest mail.
async fn newest_code(server: &TestServer) -> String {
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    subject.split(' ').next().expect("a word").to_owned()
}

/// The solution of the challenge in a refusal, as the header `altcha` expects it.
fn solved(refusal: &Value) -> String {
    use base64::Engine;
    let challenge: altcha::Challenge = serde_json::from_value(refusal["challenge"].clone()).expect("a challenge");
    let solution = altcha::solve_challenge(altcha::SolveChallengeOptions::new(&challenge));
    let solution = solution.expect("well-formed").expect("in time");
    let payload = json!({ "challenge": challenge, "solution": solution });
    base64::engine::general_purpose::STANDARD.encode(payload.to_string())
}

async fn ask_with(server: &TestServer, peer: &str, email: &str, solution: &str) -> Answer {
    let mut request = from(peer, email);
    let solution = solution.parse().expect("Base64");
    request.headers_mut().insert("altcha", solution);
    server.send(request).await
}

/// Whoever knew an address could use up its codes, and keep its owner out of a sale.
#[tokio::test]
async fn the_owner_of_an_address_gets_a_code_after_others_have_asked_for_many() {
    let server = TestServer::start().await;
    let (email, bot, owner) = ("ann@example.org", "192.0.2.1", "203.0.113.9");
    for _ in 0..CODES_PER_PERSON_MAX {
        server.send(from(bot, email)).await.expect(202);
    }
    let refused = server.send(from(bot, email)).await;
    refused.refused(429, "TOO_MANY_CODES");

    let asked = server.send(from(owner, email)).await;
    let challenge = asked.refused(428, "CHALLENGE_REQUIRED");
    let solution = solved(&challenge);
    let other = ask_with(&server, owner, "bob@example.org", &solution).await;
    other.expect(202);
    ask_with(&server, owner, email, &solution).await.expect(202);
}

/// Without `trusted_proxies`, one client could request codes for any number of addresses.
#[tokio::test]
async fn a_client_that_asks_for_codes_of_many_addresses_has_to_solve_challenges() {
    let server = TestServer::start().await;
    let mut free = 0;
    let refused = loop {
        let email = format!("person{free}@example.org");
        let answer = server.send(from("192.0.2.1", &email)).await;
        if answer.status != 202 {
            break answer;
        }
        free += 1;
    };
    assert!((30..100).contains(&free), "{free}");
    let challenge = refused.refused(428, "CHALLENGE_REQUIRED");
    assert!(challenge["wait_until"].is_string(), "{challenge}");
    let other = server.send(from("192.0.2.2", "ann@example.org")).await;
    other.expect(202);
}

#[tokio::test]
async fn requests_that_get_only_a_challenge_do_not_use_up_the_codes_of_a_network() {
    let server = TestServer::with_config(|config| {
        config.client_limits.trusted_proxies = Some(Vec::new());
        config.client_limits.codes_max = 40;
    })
    .await;
    let ask = async |number: u32| {
        let email = format!("person{number}@example.org");
        server.send(from("192.0.2.1", &email)).await
    };
    for number in 1..40 {
        ask(number).await.expect(202);
    }
    ask(40).await.refused(428, "CHALLENGE_REQUIRED");
    let solution = solved(&ask(41).await.refused(428, "CHALLENGE_REQUIRED"));
    let last = ask_with(&server, "192.0.2.1", "person41@example.org", &solution).await;
    last.expect(202);
    ask(42).await.refused(429, "CLIENT_LIMIT_EXCEEDED");
}

/// An old code became valid again when the request for it was repeated after half an hour.
#[tokio::test]
async fn a_key_that_is_used_again_after_a_code_has_expired_gets_another_code() {
    let server = TestServer::start().await;
    let mut seen = Vec::new();
    for _ in 0..4 {
        let body = json!({"email": "ann@example.org"});
        let first = server.keyed(CODES, "", "k", body.clone()).await.expect(202);
        server.backend.advance(CODE_MS * 9 / 10);
        let again = server.keyed(CODES, "", "k", body).await.expect(202);
        assert_eq!(first, again, "the code is still valid");
        let code = newest_code(&server).await;
        assert!(!seen.contains(&code), "{code}");
        seen.push(code);
        server.backend.advance(people::limits::CODES_WINDOW_MS);
    }
}

#[tokio::test]
async fn codes_for_sign_ins_that_are_over_or_unknown_cost_no_log_entry() {
    let server = TestServer::start().await;
    let copy = &mut server.backend.copy();
    for id in 1..20u128 {
        let body = json!({"sign_in_id": catalogue::text::id(id), "code": "123456"});
        let refused = server.post(SESSIONS, "", body).await;
        refused.refused(409, "CODE_EXPIRED");
    }
    assert!(server.backend.unchanged_since(copy));
}

/// Over 10,000 addresses, thirty tries each found a code of six digits in a quarter of all half hours.
#[tokio::test]
async fn codes_get_longer_for_staff_and_while_many_are_wrong() {
    let server = TestServer::start().await;
    let length = async |email: &str| {
        let body = json!({ "email": email });
        let asked = server.post(CODES, "", body).await.expect(202);
        let code = newest_code(&server).await;
        let enter = json!({"sign_in_id": asked["sign_in_id"], "code": code});
        server.post(SESSIONS, "", enter).await.expect(201);
        code.len() as u8
    };
    assert_eq!(length("ann@example.org").await, CODE_DIGITS);

    let address = people::address::Address::parse("ann@example.org").expect("an address");
    let person = server.state.config.people.person_id(&address);
    let propose = async |command| {
        let committed = server.context.backend.propose_people(None, command, DEADLINE);
        committed.await.expect("a backend in this process").outcome
    };
    let promoted = propose(PeopleCommand::SetRoles {
        person,
        roles: Roles::default().with(StaffRole::Operator),
        profile: bytes::Bytes::new(),
    });
    promoted.await.expect("a valid command");
    assert_eq!(length("ann@example.org").await, STAFF_CODE_DIGITS);

    let guessed = WRONG_CODES_USUAL as u128 / u128::from(CODE_TRIES) + 1;
    for number in 1..=guessed {
        let requested = propose(PeopleCommand::RequestCode {
            sign_in: SignInId(number),
            person: ledger::BuyerId(number),
            profile: bytes::Bytes::new(),
            mail: bytes::Bytes::new(),
            network: 0,
            digits: 0,
            priority: None,
        });
        requested.await.expect("an address of its own");
        for _ in 0..CODE_TRIES {
            let wrong = propose(PeopleCommand::EnterCode {
                sign_in: SignInId(number),
                is_right: false,
                session: people::NewSession {
                    id: people::SessionId(number),
                    role: None,
                    is_granted: false,
                },
            });
            wrong.await.expect_err("it is wrong");
        }
    }
    let wrong = read_people(&*server.context.backend, |people, _| people.wrong_codes());
    assert!(wrong > WRONG_CODES_USUAL);
    let finished = propose(PeopleCommand::FinishMails {
        numbers: (0..2_000).collect(),
    });
    finished.await.expect("a valid command");
    assert_eq!(length("bob@example.org").await, CODE_DIGITS_UNDER_ATTACK);
}

#[tokio::test]
async fn codes_are_sent_in_order_with_a_stated_wait_and_only_while_they_can_arrive_in_time() {
    let limits = MailLimits {
        connections: 1,
        per_minute: None,
    };
    let server = TestServer::with_config(|config| config.mail_limits = Some(limits)).await;
    let context = &server.context;
    assert_eq!(codes_per_second(context), 10.0);
    let early = PeopleCommand::RequestCode {
        sign_in: SignInId(1),
        person: ledger::BuyerId(1),
        profile: bytes::Bytes::new(),
        mail: bytes::Bytes::new(),
        network: 0,
        digits: 0,
        priority: Some(CodePriority::Last),
    };
    for command in [early, PeopleCommand::SetMailTime { ms: 128_000 }] {
        context.propose_people(command).await.expect("a valid command");
    }
    let ask = async |name: &str| {
        let body = json!({"email": format!("{name}@example.org"), "return_to": "/e/1"});
        server.post(CODES, "", body).await
    };
    for (name, wait_s) in [("ann", 0), ("ben", 128)] {
        assert_eq!(ask(name).await.expect(202)["email_wait_s"], wait_s);
    }
    assert_eq!(ask("cleo").await.refused(503, "OVERLOADED")["email_wait_s"], 256);

    let (ordinary, last) = (
        CodeMails::<false> {
            context: context.clone(),
        },
        CodeMails::<true> {
            context: context.clone(),
        },
    );
    assert_eq!(last.due(9, &|_| true).ids, [0]);
    assert_eq!(ordinary.due(9, &|_| true).ids, [1, 2]);
    server.backend.advance(CODE_MS - 2 * CODE_DELIVERY_MS);
    // A node whose clock is a day ahead does not give the code up.
    for lead_ms in [86_400_000, 0] {
        let lead = &server.backend.clock_lead_ms;
        lead.store(lead_ms, Ordering::SeqCst);
        let message = ordinary.message(1).await.expect("it is in time");
        assert_eq!(message.to, "ann@example.org");
    }
    server.backend.advance(CODE_DELIVERY_MS);
    assert!(matches!(ordinary.message(1).await, Err(NoMessage::Never(_))));
}

/// The mail server takes a code every 10 s, so the queue has room for 25.
#[tokio::test]
async fn one_client_cannot_fill_the_queue_of_a_slow_mail_server() {
    let server = TestServer::with_config(|config| {
        config.client_limits.trusted_proxies = Some(Vec::new());
        config.mail_limits = Some(MailLimits {
            connections: 1,
            per_minute: Some(6),
        });
    })
    .await;
    let ask = async |peer, number| server.send(from(peer, &format!("{number}@a.org"))).await;
    // Only the last one enters a busy queue. Address 0 gets so many codes that its next one needs a challenge.
    for number in [0; CODES_PER_PERSON_MAX].into_iter().chain(1..=8) {
        ask("192.0.2.1", number).await.expect(202);
    }
    let refused = ask("192.0.2.1", 13).await;
    refused.refused(429, "CLIENT_LIMIT_EXCEEDED");
    // A request that is challenged adds no code, so it does not count.
    ask("192.0.2.2", 0).await.refused(428, "CHALLENGE_REQUIRED");
    assert_eq!(ask("192.0.2.2", 14).await.expect(202)["email_wait_s"], 140);
    // Other nodes give a client the same share, so it is small.
    let refused = ask("192.0.2.2", 15).await;
    refused.refused(429, "CLIENT_LIMIT_EXCEEDED");
}
