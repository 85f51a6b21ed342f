//! An event that more people of one domain join than their group keeps: some unverified, and two with the same mailbox.
//! `checker/draw_is_fair` recomputes the positions, and `checker/queue_order` compares them with what nodes and fronts
//! have answered.

use std::sync::Arc;

use futures::future::{join, join_all};
use serde_json::{Value, json};

use super::World;
use super::accounts::Person;
use super::unverified::create_rush;
use crate::client::Reply;
use crate::history::History;
use crate::seed::Stream;
use crate::workload::{self, EventOnSale};

const DOMAIN: &str = "company.example";
const UNVERIFIED: u64 = 7;
/// The last two have one mailbox.
const VERIFIED: [&str; 4] = ["ann", "ben", "cleo+a", "cleo+b"];
/// Long enough for the sign-ins, unless a fault delays them.
const OPENS_IN_MS: u64 = 12_000;
const TRIES: u32 = 12;

/// `None` if the run has no such event.
pub async fn create_event(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<EventOnSale> {
    let scenario = &world.scenario;
    if scenario.sign_ins == 0 || !Stream::new(scenario.entropy, "groups").percent(40) {
        return None;
    }
    Some(create_rush(world, history, main, "Canteen", OPENS_IN_MS).await)
}

pub async fn work(world: Arc<World>, event: EventOnSale, history: Arc<History>) {
    let person = |name: &str| {
        let name = format!("account-in-group-{name}");
        Person::new(&world, &history, &event, &name)
    };
    let unverified = async |number: u64| {
        let client = person(&number.to_string()).client;
        let email = format!("{}@{DOMAIN}", client.name());
        let body = json!({"event_id": event.event_id, "email": email});
        let path = "/api/v1/queue/join-unverified";
        client.call_until_final(TRIES, "POST", path, None, &body).await;
    };
    let verified = async |name| take_part(&person(name)).await.is_some();
    let unverified = join_all((0..UNVERIFIED).map(unverified));
    let (_, joined) = join(unverified, join_all(VERIFIED.map(verified))).await;
    if joined[2..] == [true, true] && has_groups(&world, &event) {
        let found = "two accounts of one mailbox have joined".to_owned();
        world.report_violation("queue_order", found);
    }
}

/// `None` unless the person has joined.
async fn take_part(person: &Person) -> Option<()> {
    let client = person.with_token(&person.session_at(DOMAIN).await?);
    let path = format!("/api/v1/queue/join?event_id={}", person.event.event_id);
    let joined = client.call_until_final(TRIES, "POST", &path, None, &Value::Null);
    let Reply::Answered(200, joined) = joined.await else {
        return None;
    };
    let token = joined["queue_token"].as_str()?;
    client
        .call_as(token, "GET", "/api/v1/queue/group", None, &Value::Null)
        .await;
    let has_bought = workload::buy_one(client, person.event.clone()).await.is_some();
    let note = format!("{} has bought: {has_bought}", person.client.name());
    person.client.history().note(&note);
    Some(())
}

/// An event that was created during an upgrade has the earlier rules.
fn has_groups(world: &World, event: &EventOnSale) -> bool {
    let id = catalogue::text::parse_event(&event.event_id);
    let mut nodes = world.members().into_iter().filter_map(|it| world.running_node(it));
    nodes.any(|node| {
        node.replicas.catalogue.read(|catalogue, _, _| {
            let record = id.and_then(|id| catalogue.event(id));
            record.is_some_and(|it| it.plan.rules.has_groups())
        })
    })
}
