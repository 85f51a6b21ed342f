//! A festival that goes on sale during the faults: two days with day tickets and passes in three tiers, extras, and two
//! standing sections that give some fans another home shard. While it sells, an area is added and a capacity changes.
//! The first day ends in the middle of the run.
//!
//! The checkers `areas_are_kept`, `allowance_kept` and `ticket_admits_once` judge the log.

use std::sync::Arc;
use std::time::Duration;

use catalogue::text;
use cluster::route::SHARDS_MAX;
use futures::future::{join, join_all, join3};
use ledger::Timestamp;
use serde_json::{Value, json};

use super::buyer::BuyerClient;
use super::event::EventOnSale;
use super::person::{Person, Role};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success};
use crate::scenario::Scenario;

const TRIES: u32 = 12;
const FANS: u64 = 6;
const ORDERS_PER_FAN: u64 = 3;
/// Two orders can exceed it.
const TICKETS_MAX: u64 = 3;
const DAY_CAPACITY: u64 = 6;
const STANDING_CAPACITY: u64 = 2;
/// The story lasts as long as the faults, within these bounds.
const STORY_MS: (u64, u64) = (20_000, 40_000);
/// The tier that ends with time is chosen twice as often. The last one is added during the sale.
const TICKETS: [&str; 9] = [
    "Friday",
    "Saturday",
    "Weekend",
    "Weekend – Regular",
    "Weekend – Regular",
    "Weekend – Late",
    "Terrace",
    "Lawn",
    "Saturday night",
];

struct Festival<D> {
    organizer: BuyerClient<D>,
    begun: Duration,
    begun_ms: u64,
    length_ms: u64,
}

pub async fn sell<D: Endpoint>(endpoint: Arc<D>, history: Arc<History>, main: EventOnSale, scenario: Scenario) {
    let given_up_at = endpoint.elapsed() + Duration::from_millis(scenario.duration_ms);
    let entropy = scenario.entropy.rotate_left(37);
    let client = Client::sign_in(endpoint.clone(), history, entropy, "organizer", "organizer").await;
    let queue = client.random().percent(40);
    let mut festival = Festival {
        organizer: BuyerClient {
            client,
            event: EventOnSale {
                queue,
                others: Arc::default(),
                ..main
            },
            entropy,
            pass: String::new(),
        },
        begun: Duration::ZERO,
        begun_ms: 0,
        length_ms: 0,
    };
    while let Some(left) = given_up_at.checked_sub(endpoint.elapsed()) {
        (festival.begun, festival.begun_ms) = (endpoint.elapsed(), endpoint.now_ms());
        festival.length_ms = (left.as_millis() as u64).clamp(STORY_MS.0, STORY_MS.1);
        if festival.create().await.is_some() {
            let fans = (0..FANS).map(|number| festival.visit(number));
            let postponed = festival.organizer.postpone_event();
            join3(festival.change(), join_all(fans), postponed).await;
            return;
        }
        festival.organizer.client.pause(3_000, 5_000).await;
    }
}

impl<D: Endpoint> Festival<D> {
    /// A time of the story, in percent of its length.
    fn time(&self, percent: u64) -> String {
        text::time(Timestamp(self.begun_ms + self.length_ms * percent / 100))
    }

    async fn wait_until(&self, percent: u64) {
        let at = self.begun + Duration::from_millis(self.length_ms * percent / 100);
        tokio::time::sleep(at.saturating_sub(self.organizer.client.endpoint().elapsed())).await;
    }

    /// The second day outlasts the run, also after a jump of the clock.
    fn days(&self, [friday, saturday]: [u64; 2]) -> Value {
        json!([
            {"name": "Friday", "starts_at": self.time(10), "ends_at": self.time(70), "capacity": friday},
            {"name": "Saturday", "starts_at": self.time(70), "ends_at": self.time(400_000), "capacity": saturday},
        ])
    }

    /// `None` without a success.
    async fn ask(&self, method: &str, path: &str, key: Option<&str>, body: &Value) -> Option<Value> {
        let (organizer, path) = (&self.organizer, format!("/api/v1/events{path}"));
        let reply = organizer.client.call_until_final(TRIES, method, &path, key, body).await;
        organizer.note(&format!("festival, {method} {path}: {}", reply.code()));
        let is_valid = reply.code() != "BODY_INVALID";
        organizer.must(is_valid, "a valid request about a festival", reply.clone());
        match reply {
            Reply::Answered(200..300, answer) => Some(answer),
            _ => None,
        }
    }

    async fn create(&mut self) -> Option<()> {
        let standing = |name| json!({"name": name, "capacity": STANDING_CAPACITY, "price": 500});
        let request = json!({
            "name": "The Festival", "venue": "The Meadow", "currency": "EUR", "opens_at": self.time(5),
            "hold_seconds": 10, "max_per_order": 2, "max_per_buyer": TICKETS_MAX,
            "queue": self.organizer.event.queue.then(|| json!({"admit_per_minute": 600})),
            "release_window_seconds": 0, "spread": SHARDS_MAX,
            "sections": [standing("Terrace"), standing("Lawn")],
            "days": self.days([DAY_CAPACITY; 2]),
            "areas": [
                {"name": "Friday", "days": ["Friday"], "tiers": [{"price": 600}]},
                {"name": "Saturday", "days": ["Saturday"], "tiers": [{"price": 700}]},
                {"name": "Weekend", "days": ["Friday", "Saturday"], "tiers": [
                    {"name": "Early", "price": 900, "quantity": 2},
                    {"name": "Regular", "price": 1_100, "until": self.time(25)},
                    {"name": "Late", "price": 1_200},
                ]},
                {"name": "Camping", "kind": "extra", "needs_ticket": true, "capacity": 3, "tiers": [{"price": 150}]},
                {"name": "Parking", "kind": "extra", "tiers": [{"price": 100}]},
            ],
        });
        let key = format!("festival-{}", self.begun.as_millis());
        let created = self.ask("POST", "", Some(&key), &request).await?;
        let event = &mut self.organizer.event;
        event.event_id = created["event_id"].as_str()?.to_owned();
        event.published.add(&event.event_id, 2 * STANDING_CAPACITY);
        Some(())
    }

    async fn change(&self) {
        let (random, path) = (
            self.organizer.client.random(),
            format!("/{}", self.organizer.event.event_id),
        );
        self.wait_until(random.between(10, 35)).await;
        let night = json!({"name": "Saturday night", "days": ["Saturday"], "capacity": 2, "tiers": [{"price": 300}]});
        self.ask("PATCH", &path, None, &json!({"areas": [night]})).await;
        self.wait_until(random.between(35, 60)).await;
        let capacities = [(); 2].map(|()| random.between(DAY_CAPACITY - 2, DAY_CAPACITY + 4));
        self.ask("PATCH", &path, None, &json!({"days": self.days(capacities)}))
            .await;
    }

    /// A fan orders several times without regard to the limit, and shows a ticket again on the second day.
    async fn visit(&self, number: u64) -> Option<()> {
        let (organizer, name) = (&self.organizer, format!("festival-fan-{number}"));
        let mut fan = BuyerClient {
            client: organizer.sign_in_as(&name, "buyer").await,
            event: organizer.event.clone(),
            entropy: organizer.entropy,
            pass: String::new(),
        };
        self.wait_until(fan.client.random().between(5, 40)).await;
        let person = Person {
            name,
            role: Role::Buyer,
            arrives_ms: 0,
            tasks: Vec::new(),
        };
        fan.enter(&person).await.then_some(())?;
        let mut paid = None;
        for round in 0..ORDERS_PER_FAN {
            paid = paid.or(fan.buy_areas(&format!("festival {round}")).await);
            fan.client.pause(0, self.length_ms / 8).await;
        }
        let order = format!("/api/v1/orders/{}", paid?.order);
        self.wait_until(75).await;
        let get = async |path: &str| match fan.client.call("GET", path, None, &Value::Null).await {
            Reply::Answered(200, answer) => Some(answer),
            _ => None,
        };
        let ticket = format!("/api/v1/tickets/{}", get(&order).await?["ticket_ids"][0].as_str()?);
        let code = get(&ticket).await?["code"].as_str()?.to_owned();
        let enter = || fan.enter_other(&fan.event.event_id, &code);
        join(enter(), enter()).await;
        Some(())
    }
}

impl<D: Endpoint> BuyerClient<D> {
    /// Returns the order if it was paid and kept.
    async fn buy_areas(&self, key: &str) -> Option<Success> {
        let random = self.client.random();
        let mut order = self.reserve(key, &self.wanted_areas()).await?;
        if random.percent(20) {
            let mut wanted = self.wanted_areas();
            wanted["replaces"] = json!(order.order);
            order = self.reserve(&format!("{key} again"), &wanted).await?;
        }
        match random.below(10) {
            0 => self.reread(&order).await,
            1 => self.give_back(&order).await,
            choice => {
                (self.pay(&order, "pm_ok").await == "200").then_some(())?;
                if choice > 2 {
                    return Some(order);
                }
                self.refund(&order).await;
            }
        }
        None
    }

    /// Tickets of one or two kinds, an extra, or both.
    fn wanted_areas(&self) -> Value {
        let random = self.client.random();
        let places = |section: &str, count: u64| json!({"section": section, "count": count});
        let first = random.below(TICKETS.len() as u64) as usize;
        let mut wanted = match random.below(10) {
            0 => Vec::new(),
            1 | 2 => [0, 2].map(|it| places(TICKETS[(first + it) % TICKETS.len()], 1)).into(),
            _ => vec![places(TICKETS[first], random.between(1, 2))],
        };
        if wanted.is_empty() || random.percent(60) {
            let extra = if random.percent(30) { "Camping" } else { "Parking" };
            wanted.push(places(extra, random.between(1, 3)));
        }
        let token = Some(&self.pass).filter(|it| !it.is_empty());
        json!({"event_id": self.event.event_id, "queue_token": token, "general_admission": wanted})
    }
}
