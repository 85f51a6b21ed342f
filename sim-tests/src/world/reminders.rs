//! An event on the next day, whose reminder becomes due during the faults. A person with two orders gets exactly one.

use std::sync::Arc;

use serde_json::json;

use super::accounts::Person;
use super::{RunningNode, World};
use crate::client::Client;
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::workload::{self, EventOnSale};

const NAME: &str = "reminded";
const ORDERS: u64 = 2;

/// `None` if the run has no such event.
pub async fn create_event(world: &Arc<World>, history: &Arc<History>, main: &EventOnSale) -> Option<EventOnSale> {
    if world.scenario.sign_ins == 0 {
        return None;
    }
    let (endpoint, entropy) = (world.clone(), world.scenario.entropy.rotate_left(41));
    let organizer = Client::sign_in(endpoint, history.clone(), entropy, "organizer", "organizer");
    let organizer = organizer.await;
    let opens_at = catalogue::text::time(ledger::Timestamp(Endpoint::now_ms(&**world)));
    let body = json!({
        "name": "The Club Night", "venue": "The Shed", "currency": "EUR", "opens_at": opens_at,
        "max_per_order": 1, "max_per_buyer": ORDERS, "queue": null,
        "about": {"starts_at": "2026-01-02T10:00:00Z", "time_zone": "Australia/Darwin"},
        "sections": [{"name": "Shed", "rows": 1, "seats_per_row": ORDERS, "price": 100}],
    });
    let event_id = workload::create(&organizer, "the-club-night", &body).await;
    main.published.add(&event_id, ORDERS);
    Some(EventOnSale {
        event_id,
        queue: false,
        body,
        others: Arc::default(),
        ..main.clone()
    })
}

pub async fn work(world: Arc<World>, event: EventOnSale, history: Arc<History>) {
    let person = Person::new(&world, &history, &event, NAME);
    let Some(token) = person.session().await else {
        return;
    };
    for number in 0..ORDERS {
        let key = format!("order {number}");
        workload::buy_with_key(person.with_token(&token), event.clone(), &key).await;
    }
}

/// No other event of a run has a reminder with recipients, and no announcement goes to this person.
pub(super) fn check(world: &World, running: &RunningNode) {
    let (queued, is_finished) = running.replicas.people.read(|people, _, _| {
        let letters = people.letters().map(|(_, letter)| letter);
        let own: Vec<_> = letters.filter(|it| it.is_reminder()).collect();
        let queued: u32 = own.iter().map(|it| it.people).sum();
        let is_finished = own.iter().all(|it| it.due.is_empty() && it.missed == 0);
        (queued as usize, is_finished)
    });
    let arrived = world.mailbox.count_letters(&format!("{NAME}@example.org"));
    if arrived > 0 {
        world.fault_counts.count("a holder is reminded");
    }
    if queued > 1 || arrived > 1 || (is_finished && arrived < queued) {
        let found = format!("{queued} reminders of an event were queued, and {arrived} have arrived");
        world.report_violation("mails_are_sent", found);
    }
}
