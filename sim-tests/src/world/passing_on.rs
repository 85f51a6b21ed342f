//! People who get a ticket from a friend during the faults. When it is theirs, the friend's copy admits nobody, which
//! the checker `earlier_codes_are_void` judges.

use catalogue::text;
use ledger::Timestamp;
use serde_json::{Value, json};

use super::World;
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::workload::{self, EventOnSale};

const OFFERS: &str = "/api/v1/ticket-offers";
const SCANS: &str = "/api/v1/gate/scans";
const TRIES: u32 = 30;

/// `own` has signed in with the address `email`.
pub async fn receive(own: &Client<World>, email: &str, event: &EventOnSale) {
    let friend = client(own, &format!("{}'s friend", own.name()), "buyer").await;
    let again = client(own, friend.name(), "buyer").await;
    let Some(order) = workload::buy_one(again, event.clone()).await else {
        return;
    };
    let get = async |client: &Client<World>, path: &str| {
        let shown = client.call("GET", path, None, &Value::Null).await;
        match shown {
            Reply::Answered(200, shown) => Some(shown),
            _ => None,
        }
    };
    let shown = get(&friend, &format!("/api/v1/orders/{}", order.order)).await;
    let Some(id) = shown.and_then(|order| Some(order["ticket_ids"][0].as_str()?.to_owned())) else {
        return;
    };
    let path = format!("/api/v1/tickets/{id}");
    let Some(before) = get(&friend, &path).await else {
        return;
    };
    let offer = json!({"ticket_ids": [id], "email": email, "words": "See you there!"});
    let offered = friend.call_until_final(TRIES, "POST", OFFERS, None, &offer).await;
    get(own, OFFERS).await;
    // The email may arrive later than this, or never.
    own.pause(0, 2_000).await;
    if let Some(token) = own.endpoint().mailbox.transfer(email) {
        get(own, &format!("{OFFERS}/preview?transfer={token}")).await;
    }
    if own.random().percent(40) {
        let withdrawn = json!({ "ticket_ids": [id] });
        let path = format!("{OFFERS}/withdraw");
        friend.call_until_final(TRIES, "POST", &path, None, &withdrawn).await;
    }
    let accept = json!({"tickets": [{ "ticket_id": id }]});
    let accepting = format!("{OFFERS}/accept");
    let accepted = own.call_until_final(TRIES, "POST", &accepting, None, &accept).await;
    let codes = [offered.code(), accepted.code()].join(", ");
    own.history().note(&format!("{} gets ticket {id}: {codes}", own.name()));
    let now = get(own, &path).await;
    for person in [own, &friend] {
        get(person, &format!("{path}/history")).await;
    }
    let door = client(own, "door", "gate").await;
    for ticket in [Some(before), now].into_iter().flatten() {
        let random = own.random();
        let scan_id = text::id(u128::from(random.next()) << 64 | u128::from(random.next()));
        let at = text::time(Timestamp(own.endpoint().now_ms()));
        let scan = json!({
            "scan_id": scan_id, "kind": "entry", "code": ticket["code"], "at": at, "offline": false,
        });
        let scans = json!({"event_id": event.event_id, "door": "Door 1", "scans": [scan]});
        door.call_until_final(TRIES, "POST", SCANS, None, &scans).await;
    }
}

async fn client(own: &Client<World>, name: &str, role: &str) -> Client<World> {
    let (endpoint, history) = (own.endpoint().clone(), own.history().clone());
    let entropy = own.random().next();
    Client::sign_in(endpoint, history, entropy, name, role).await
}
