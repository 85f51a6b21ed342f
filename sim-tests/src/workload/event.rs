//! The event on sale, and what buyers know of each other.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use cluster::route::SHARDS_MAX;
use serde_json::{Value, json};

use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::History;
use crate::scenario::Scenario;
use crate::seed::Stream;

pub const SEATS_PER_ROW: u64 = 6;
/// Maximum number of seats per order.
pub const ORDER_MAX: u64 = 6;

/// The event on sale.
#[derive(Clone, Debug)]
pub struct EventOnSale {
    pub event_id: String,
    /// Another event with a waiting room and few buyers.
    pub other_id: String,
    pub seats_per_row: u64,
    /// Capacity of the standing area.
    pub standing: u64,
    /// Capacity of the event.
    pub capacity: u64,
    /// Capacity of the other event.
    pub other_capacity: u64,
    /// A sold-out event with a standby list; empty if the run has none.
    pub small_id: String,
    /// Its capacity.
    pub small_capacity: u64,
    /// Whether the event has a waiting room.
    pub queue: bool,
    /// By section number.
    pub sections: Vec<String>,
    /// Maximum number of seats per person.
    pub buyer_max: u64,
    /// The request that created the event.
    pub body: Value,
    pub others: Arc<OtherBuyers>,
    pub published: Arc<PublishedEvents>,
}

/// Capacities of the events that were published during the run and may have orders, by event id.
#[derive(Debug, Default)]
pub struct PublishedEvents(Mutex<BTreeMap<String, u64>>);

impl PublishedEvents {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, u64>> {
        self.0.lock().expect("no holder of the lock panics")
    }

    pub fn add(&self, event: &str, capacity: u64) {
        self.lock().insert(event.to_owned(), capacity);
    }

    pub fn contains(&self, event: &str) -> bool {
        self.lock().contains_key(event)
    }

    pub fn capacity(&self) -> u64 {
        self.lock().values().sum()
    }
}

/// Queue tokens and orders by buyer, for attempts to use those of others.
#[derive(Debug, Default)]
pub struct OtherBuyers(Mutex<TokensAndOrders>);

#[derive(Debug, Default)]
struct TokensAndOrders {
    passes: BTreeMap<String, String>,
    orders: BTreeMap<String, String>,
}

impl OtherBuyers {
    fn lock(&self) -> MutexGuard<'_, TokensAndOrders> {
        self.0.lock().expect("no holder of the lock panics")
    }

    pub fn pass(&self, name: &str, token: &str) {
        self.lock().passes.insert(name.to_owned(), token.to_owned());
    }

    pub fn order(&self, name: &str, order: &str) {
        self.lock().orders.insert(name.to_owned(), order.to_owned());
    }

    /// The queue token of a buyer other than `name`.
    pub fn pass_of_another(&self, name: &str) -> Option<String> {
        let known = self.lock();
        let mut others = known.passes.iter().filter(|(who, _)| *who != name);
        others.next_back().map(|(_, token)| token.clone())
    }

    /// The order of a buyer other than `name`.
    pub fn order_of_another(&self, name: &str) -> Option<String> {
        let known = self.lock();
        let mut others = known.orders.iter().filter(|(who, _)| *who != name);
        others.next_back().map(|(_, order)| order.clone())
    }
}

fn rfc3339(ms: u64) -> String {
    jiff::Timestamp::from_millisecond(ms as i64)
        .expect("simulated time is in range")
        .to_string()
}

/// Creates both events; repeats the requests until they exist.
pub async fn create_events<D: Endpoint>(endpoint: &Arc<D>, history: &Arc<History>, scenario: &Scenario) -> EventOnSale {
    let (endpoint, history) = (endpoint.clone(), history.clone());
    let entropy = scenario.entropy;
    let organizer = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
    let (seats_per_row, standing) = (SEATS_PER_ROW, scenario.standing);
    let name = |number: u64| char::from(b'A' + number as u8).to_string();
    let mut sections: Vec<Value> = (0..scenario.sections)
        .map(|number| {
            let name = name(number);
            json!({"name": name, "rows": scenario.rows, "seats_per_row": seats_per_row,
                   "price": 4_500 + number * 100, "tier": number, "blocked": [format!("{name}-1-1")]})
        })
        .collect();
    sections.push(json!({"name": "Floor", "capacity": standing, "price": 3_000}));
    for section in &mut sections {
        section["type_prices"] = json!([1_200, 0]);
    }
    // With a slow rate, people wait in front of a cursor that advances one person at a time.
    let rate = Stream::new(scenario.seed, "rate");
    let rate = [120, 400, 1_200, 1_200][rate.below(4) as usize];
    let queue = json!({"admit_per_minute": rate, "draw": "random"});
    let release_window = Stream::new(scenario.seed, "release window");
    let release_window_s = [0, 0, 1, 3][release_window.below(4) as usize];
    let buyer_max = if scenario.cross_shard_orders > 0 { 60 } else { 8 };
    let kept = Stream::new(scenario.seed, "returned tickets");
    let (kept, as_credit) = ([0, 1_000, 3_333, 10_000][kept.below(4) as usize], kept.percent(50));
    let about = json!({
        "after_sale": {"returns": {"kept": kept, "as_credit": as_credit}},
        "questions": [
            {"kind": "name", "optional": true},
            {"kind": "text", "text": "Contact", "optional": true, "per_order": true},
            {"kind": "text", "text": "Proof", "optional": true, "ticket_types": ["Reduced"]},
        ],
        "tax": {
            "seller": {
                "name": "The Bowl Ltd", "address": "Bowl Road 1", "postcode": "1234", "town": "Lindhaven",
                "country": "DE", "vat_id": "DE123456789",
            },
            "rates": [{"rate": 1_900}],
        },
    });
    let event = json!({
        "name": "The Show", "venue": "The Bowl", "currency": "EUR",
        "opens_at": rfc3339(organizer.endpoint().now_ms() + 4_000),
        "hold_seconds": scenario.hold_seconds, "max_per_order": ORDER_MAX,
        "max_per_buyer": buyer_max, "spread": SHARDS_MAX,
        "queue": scenario.queue.then(|| queue.clone()), "sections": sections,
        "ticket_types": [{"name": "Full"}, {"name": "Reduced"}, {"name": "Free"}],
        "release_window_seconds": release_window_s, "about": about,
    });
    let (event_id, other_id, other_capacity) = match scenario.cross_shard_orders {
        0 => {
            // Printing needs changing codes. Calendar files and late delivery need a date.
            let starts_at = rfc3339(organizer.endpoint().now_ms() + 365 * 86_400_000);
            let other = json!({
                "name": "The Other", "venue": "The Shed", "currency": "EUR",
                "opens_at": rfc3339(organizer.endpoint().now_ms() + 3_600_000),
                "hold_seconds": 600, "max_per_order": 2, "max_per_buyer": 2,
                "queue": queue, "about": {"starts_at": starts_at, "changing_codes": true},
                "sections": [{"name": "Shed", "capacity": 3, "price": 100}],
            });
            let event_id = create(&organizer, "the-show", &event).await;
            (event_id, create(&organizer, "the-other", &other).await, 3)
        }
        _ => (create(&organizer, "the-show", &event).await, String::new(), 0),
    };
    let mut names: Vec<_> = (0..scenario.sections).map(name).collect();
    names.push("Floor".to_owned());
    EventOnSale {
        event_id,
        other_id,
        seats_per_row,
        standing,
        capacity: scenario.sections * scenario.rows * seats_per_row + standing,
        other_capacity,
        small_id: String::new(),
        small_capacity: 0,
        queue: scenario.queue,
        sections: names,
        buyer_max,
        body: event,
        others: Arc::default(),
        published: Arc::default(),
    }
}

pub async fn create<D: Endpoint>(organizer: &Client<D>, key: &str, event: &Value) -> String {
    loop {
        let reply = organizer
            .call_until_final(20, "POST", "/api/v1/events", Some(key), event)
            .await;
        organizer.history().note(&format!("create {key}: {}", reply.code()));
        if let Reply::Answered(201, body) = &reply {
            return body["event_id"].as_str().expect("an id").to_owned();
        }
        assert!(
            !matches!(reply, Reply::Answered(400..=499, _)),
            "the event was refused: {reply:?}"
        );
    }
}
