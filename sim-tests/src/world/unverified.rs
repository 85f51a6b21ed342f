//! An event whose people join with unverified addresses, some of them twice, and sign in at their turn: in time, late,
//! or never. `checker/queue_order` judges the result.

use std::sync::Arc;

use futures::future::join_all;
use serde_json::{Value, json};

use super::World;
use super::accounts::Person;
use crate::client::{Client, Reply};
use crate::history::{ForbiddenRequest, History};
use crate::workload::{self, EventOnSale};

const PEOPLE: u64 = 4;
const TRIES: u32 = 12;
/// Also how long admission waits at a called position.
const HOLD_SECONDS: u64 = 5;

/// `None` if the run has no such event.
pub async fn create_event(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<EventOnSale> {
    if world.scenario.sign_ins == 0 {
        return None;
    }
    Some(create_rush(world, history, main, "Shed", 3_000).await)
}

/// Creates an event that verifies addresses at the turn. The checkers know seats by name, so each event needs a
/// `section` of its own.
pub(super) async fn create_rush(
    world: &Arc<World>,
    history: &Arc<History>,
    main: &EventOnSale,
    section: &str,
    opens_in_ms: u64,
) -> EventOnSale {
    let entropy = world.scenario.entropy.rotate_left(23);
    let organizer = Client::sign_in(world.clone(), history.clone(), entropy, "organizer", "organizer").await;
    let opens_at = catalogue::text::time(ledger::Timestamp(
        crate::endpoint::Endpoint::now_ms(&**world) + opens_in_ms,
    ));
    let body = json!({
        "name": "The Rush", "venue": "The Shed", "currency": "EUR", "opens_at": opens_at,
        "hold_seconds": HOLD_SECONDS, "max_per_order": 1, "max_per_buyer": 1, "release_window_seconds": 0,
        "queue": {"admit_per_minute": 60, "verify_at_turn": true},
        "sections": [{"name": section, "rows": 1, "seats_per_row": 2 * PEOPLE, "price": 100}],
    });
    let event_id = workload::create(&organizer, &format!("rush-{section}"), &body).await;
    main.published.add(&event_id, 2 * PEOPLE);
    EventOnSale {
        event_id,
        queue: true,
        body,
        others: Arc::default(),
        ..main.clone()
    }
}

pub async fn work(world: Arc<World>, event: EventOnSale, history: Arc<History>) {
    let person = async |number| {
        let (name, entropy) = (format!("account-at-turn{number}"), world.scenario.entropy);
        let person = Person {
            client: Client::new(world.clone(), history.clone(), entropy, &name),
            event: event.clone(),
            world: world.clone(),
        };
        let has_bought = buy(&person).await.is_some();
        history.note(&format!("{name} has bought: {has_bought}"));
    };
    join_all((0..PEOPLE).map(person)).await;
}

async fn buy(person: &Person) -> Option<()> {
    let (client, event) = (&person.client, &person.event.event_id);
    let body = json!({"event_id": event, "email": format!("{}@example.org", client.name())});
    let mut token = String::new();
    for _ in 0..client.random().between(1, 2) {
        client.pause(0, 5_000).await;
        let joined = client.call_until_final(TRIES, "POST", "/api/v1/queue/join-unverified", None, &body);
        let Reply::Answered(200, joined) = joined.await else {
            return None;
        };
        token = joined["queue_token"].as_str()?.to_owned();
    }
    for _ in 0..30 {
        let status = client.call_as(&token, "GET", "/api/v1/queue/status", None, &Value::Null);
        if matches!(status.await, Reply::Answered(200, status) if status["verification"] == "due") {
            break;
        }
        client.pause(300, 1_000).await;
    }
    if client.random().percent(20) {
        return None;
    }
    client.pause(0, 3_000 * HOLD_SECONDS).await;
    let signed_in = person.with_token(&person.session().await?);
    let wanted = json!({"event_id": event, "best_available": {"count": 1}, "queue_token": token});
    let reply = signed_in.call("POST", "/api/v1/seats/reserve", None, &wanted).await;
    client.history().forbidden_request(ForbiddenRequest {
        who: client.name().to_owned(),
        what: "the token of an unverified join".to_owned(),
        reply,
        allowed: &["QUEUE_TOKEN_INVALID"],
    });
    workload::buy_one(signed_in, person.event.clone()).await.map(drop)
}
