//! A sign-in at a house's domain during the faults. The house then tries the code and the session at the operator's
//! domain, which `checker/abuse_is_refused` judges.

use base::config::OWN_ISSUER;
use base::identity::person_id;
use catalogue::text;
use serde_json::{Value, json};
use server::config::HouseDomain;

use super::World;
use crate::client::{Client, ClientRequest, Reply};
use crate::history::ForbiddenRequest;

const HOST: &str = "house.example";
const OPERATOR: &str = "tickets.example";
const SESSIONS: &str = "/api/v1/signin/sessions";
const RENEWALS: &str = "/api/v1/sessions/renewals";
const TRIES: u32 = 10;

/// The domain belongs to a house without events.
pub(super) fn settings() -> Vec<HouseDomain> {
    vec![HouseDomain {
        house: text::id(person_id(OWN_ISSUER, "house with a domain").0),
        url: format!("https://{HOST}"),
    }]
}

/// Sends a request to a domain until the answer is final. With a body it is a `POST`.
async fn call(client: &Client<World>, host: &str, path: &str, token: &str, body: &Value) -> Reply {
    let request = ClientRequest {
        token,
        method: if body.is_null() { "GET" } else { "POST" },
        path,
        key: (!body.is_null()).then_some(host),
        headers: &[("host", host)],
        body,
    };
    for _ in 0..TRIES {
        match client.send(&request).await.0 {
            Reply::Answered(429 | 500.., _) | Reply::Unknown => client.pause(100, 800).await,
            reply @ Reply::Answered(..) => return reply,
        }
    }
    Reply::Unknown
}

/// The id of the sign-in.
pub(super) async fn request_code(client: &Client<World>, email: &str) -> Option<Value> {
    match call(client, HOST, "/api/v1/signin/codes", "", &json!({ "email": email })).await {
        Reply::Answered(202, answer) => Some(answer["sign_in_id"].clone()),
        _ => None,
    }
}

/// Returns whether a session was started. `event` belongs to another house.
pub(super) async fn replay(client: &Client<World>, id: &Value, code: &str, event: &str) -> bool {
    let forbidden = |what: &str, reply: Reply, allowed: &'static [&'static str]| {
        client.history().forbidden_request(ForbiddenRequest {
            who: client.name().to_owned(),
            what: what.to_owned(),
            reply,
            allowed,
        });
    };
    let enter = json!({ "sign_in_id": id, "code": code });
    let reply = call(client, OPERATOR, SESSIONS, "", &enter).await;
    forbidden(
        "a house's code at the operator's domain",
        reply,
        &["CODE_WRONG", "CODE_EXPIRED"],
    );
    let Reply::Answered(201, session) = call(client, HOST, SESSIONS, "", &enter).await else {
        return false;
    };
    let renewal = json!({ "renewal_token": session["renewal_token"] });
    let reply = call(client, OPERATOR, RENEWALS, "", &renewal).await;
    forbidden("a house's session at the operator's domain", reply, &["SESSION_OVER"]);

    let renewed = match call(client, HOST, RENEWALS, "", &renewal).await {
        Reply::Answered(200, renewed) => renewed,
        _ => session,
    };
    let token = renewed["token"].as_str().unwrap_or_default();
    let reply = call(client, OPERATOR, "/api/v1/me", token, &Value::Null).await;
    forbidden("a house's token at the operator's domain", reply, &["UNAUTHENTICATED"]);
    let reply = call(client, HOST, "/api/v1/me/data", token, &Value::Null).await;
    forbidden("to export the account at a house's domain", reply, &["NOT_FOUND"]);
    let path = format!("/api/v1/events/{event}/house");
    let reply = call(client, HOST, &path, token, &Value::Null).await;
    forbidden("to read another house at a house's domain", reply, &["EVENT_UNKNOWN"]);
    true
}
