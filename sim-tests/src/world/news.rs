//! People who agree to a house's news during the faults, and revoke it at other nodes. After an acknowledged
//! revocation, every node refuses a repetition of the consent.

use base::config::ApiConfig;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use people::HouseId;
use people::address::Address;
use serde_json::Value;

use super::{World, machine};
use crate::client::{Client, Reply};
use crate::history::ForbiddenRequest;
use crate::workload::EventOnSale;

const MINE: &str = "/api/v1/me/news-consents";
const TRIES: u32 = 10;

/// `client` has the token of a session.
pub(super) async fn agree_and_revoke(world: &World, client: &Client<World>, email: &str, event: &EventOnSale) {
    let call =
        async |method: &str, path: &str, body: &Value| client.call_until_final(TRIES, method, path, None, body).await;
    let path = format!("/api/v1/events/{}/news-consent", event.event_id);
    let Reply::Answered(200, offer) = call("GET", &path, &Value::Null).await else {
        return;
    };
    // Absent if the person has agreed already.
    let Some(request) = offer.get("request") else {
        return;
    };
    let Reply::Answered(204, _) = call("POST", &path, request).await else {
        return;
    };
    let Reply::Answered(200, list) = call("GET", MINE, &Value::Null).await else {
        return;
    };
    // The node can be behind.
    let Some(house) = list["consents"][0]["house_id"].as_str() else {
        return;
    };
    let link = unsubscribe_route(world, house, email);
    call("GET", &link, &Value::Null).await;
    let revoked = match client.random().below(3) {
        0 => call("POST", &link, &Value::Null).await,
        1 => call("DELETE", &format!("{MINE}/{house}"), &Value::Null).await,
        // The consent stays for snapshots and erasures.
        _ => return,
    };
    if matches!(revoked, Reply::Answered(200 | 204, _)) {
        let reply = call("POST", &path, request).await;
        client.history().forbidden_request(ForbiddenRequest {
            who: client.name().to_owned(),
            what: "a consent that was revoked".to_owned(),
            reply,
            allowed: &["FIELD_INVALID"],
        });
    }
}

/// The simulator's client reads only JSON, so the token is computed here instead of being read from the house's export.
fn unsubscribe_route(world: &World, house: &str, email: &str) -> String {
    let config = machine::config(&world.scenario, 0);
    let secret = config.root_secret().expect("a valid secret");
    let origin = config.origin_cluster_id().to_string();
    let secrets = ApiConfig::from_secret(&origin, &secret, config.dev).people;
    let house = HouseId(catalogue::text::parse_id(house).expect("the id of a house"));
    let person = secrets.person_id(&Address::parse(email).expect("an address"));
    let signature = secrets.unsubscribe_signature(house, person);
    let token = [house.0.to_be_bytes(), person.0.to_be_bytes(), signature];
    let token = URL_SAFE_NO_PAD.encode(token.as_flattened());
    format!("/api/v1/unsubscribe/{token}")
}
