//! The requests of a tour with sale phases: those of its organizer, and those of fans who buy at several nights in one
//! turn. `world/phases.rs` puts them in order.

use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use cluster::route::SHARDS_MAX;
use futures::future::join;
use http::Request;
use serde_json::{Value, json};

use super::buyer::{BuyerClient, read_success};
use super::event::{EventOnSale, create};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};

const TRIES: u32 = 12;
/// Over all nights. Two orders of two places exceed it.
const TICKETS_MAX: u64 = 3;
/// Each night also has a section with seats.
const STANDING: [&str; 2] = ["Field", "Terrace"];
/// How long a fan's ticket stays listed for resale.
const LISTED_MS: u64 = 4_000;
const SECTION_CAPACITY: u64 = 8;
const NIGHT_CAPACITY: u64 = 3 * SECTION_CAPACITY;

pub struct PhasedTour<D> {
    organizer: BuyerClient<D>,
    /// The id of the first night.
    pub id: String,
    nights: Mutex<Vec<String>>,
    /// Every order that a fan was granted.
    orders: Mutex<Vec<String>>,
}

pub struct SalePhase {
    pub id: String,
    pub number: u64,
    /// Its end in the time of the run. For a phase without an end, when fans stop waiting.
    pub over_at: Duration,
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("no holder of the lock panics")
}

/// Without phases, the first night would sell to everybody. The own sales of the others open much later.
fn night(number: usize) -> Value {
    let standing = |name| json!({"name": name, "capacity": SECTION_CAPACITY, "price": 500});
    json!({
        "name": format!("Night {number}"), "venue": "The Stadium", "currency": "EUR",
        "opens_at": if number == 1 { "2000-01-01T00:00:00Z" } else { "2998-01-01T00:00:00Z" },
        "hold_seconds": 10, "max_per_order": 2, "max_per_buyer": TICKETS_MAX,
        "queue": (number == 2).then(|| json!({"admit_per_minute": 600})),
        "release_window_seconds": 0, "spread": SHARDS_MAX, "about": {"after_sale": {"resale": {"kept": 0}}},
        "sections": [
            standing(STANDING[0]),
            standing(STANDING[1]),
            // `seats_linearize` tells seats apart by their names.
            {"name": format!("Stand{number}"), "rows": 1, "seats_per_row": SECTION_CAPACITY, "price": 900},
        ],
    })
}

impl<D: Endpoint> PhasedTour<D> {
    /// Creates the first night.
    pub async fn create(endpoint: Arc<D>, history: Arc<History>, main: &EventOnSale, entropy: u64) -> Self {
        let client = Client::sign_in(endpoint, history, entropy, "organizer", "organizer").await;
        let id = create(&client, "night-1", &night(1)).await;
        main.published.add(&id, NIGHT_CAPACITY);
        Self {
            organizer: BuyerClient {
                client,
                event: main.clone(),
                entropy,
                pass: String::new(),
            },
            nights: Mutex::new(vec![id.clone()]),
            orders: Mutex::default(),
            id,
        }
    }

    pub fn nights(&self) -> Vec<String> {
        lock(&self.nights).clone()
    }

    pub fn orders(&self) -> Vec<String> {
        lock(&self.orders).clone()
    }

    /// A request of the organizer to a path behind `/api/v1/events`. `None` without a success.
    pub async fn ask(&self, method: &str, path: &str, key: Option<&str>, body: &Value) -> Option<Value> {
        let path = format!("/api/v1/events{path}");
        let reply = self
            .organizer
            .client
            .call_until_final(TRIES, method, &path, key, body)
            .await;
        self.organizer
            .note(&format!("phases, {method} {path}: {}", reply.code()));
        let is_valid = reply.code() != "BODY_INVALID";
        self.organizer
            .must(is_valid, "a valid request about a tour", reply.clone());
        match reply {
            Reply::Answered(200..300, answer) => Some(answer),
            _ => None,
        }
    }

    pub async fn add_night(&self, number: usize) -> Option<()> {
        let mut request = night(number);
        request["night_of"] = json!(self.id);
        let created = self.ask("POST", "", Some(&format!("night-{number}")), &request).await?;
        let id = created["event_id"].as_str()?;
        self.organizer.event.published.add(id, NIGHT_CAPACITY);
        lock(&self.nights).push(id.to_owned());
        Some(())
    }

    pub async fn change_sale(&self, night: &str, action: &str) -> Option<()> {
        let (path, change) = (format!("/{night}/sale"), json!({"action": action}));
        self.ask("PATCH", &path, None, &change).await.map(drop)
    }

    pub async fn add_phase(&self, mut request: Value, over_at: Duration) -> Option<SalePhase> {
        request["admit_per_minute"] = json!([60, 600][self.organizer.client.random().below(2) as usize]);
        let path = format!("/{}/phases", self.id);
        let created = self.ask("POST", &path, request["name"].as_str(), &request).await?;
        Some(SalePhase {
            id: created["phase_id"].as_str()?.to_owned(),
            number: created["number"].as_u64()?,
            over_at,
        })
    }

    /// A request to the route of a phase, or to one below it.
    pub async fn ask_phase(&self, method: &str, phase: &SalePhase, below: &str, body: &Value) -> Option<Value> {
        let path = format!("/{}/phases/{}{below}", self.id, phase.number);
        self.ask(method, &path, None, body).await
    }

    pub async fn generated_codes(&self, phase: &SalePhase) -> Option<Vec<String>> {
        let file = self.exchange_file("GET", phase, "codes", String::new()).await?;
        Some(file.lines().skip(1).map(str::to_owned).collect())
    }

    /// Returns the id of the file.
    pub async fn upload_codes(&self, phase: &SalePhase, codes: &[String]) -> Option<String> {
        let file = format!("code\n{}\n", codes.join("\n"));
        let answer = self.exchange_file("POST", phase, "lists", file).await?;
        let answer: Value = serde_json::from_str(&answer).ok()?;
        answer["file_id"].as_str().map(str::to_owned)
    }

    /// For requests and answers that are not JSON.
    async fn exchange_file(&self, method: &str, phase: &SalePhase, route: &str, body: String) -> Option<String> {
        let client = &self.organizer.client;
        for _ in 0..TRIES {
            let request = Request::builder()
                .method(method)
                .uri(format!("/api/v1/events/{}/phases/{}/{route}", self.id, phase.number))
                .header("authorization", format!("Bearer {}", client.token))
                .header("content-type", "text/csv")
                .body(Bytes::from(body.clone()))
                .expect("a well formed request");
            let answer = client.endpoint().exchange(client.random().next(), request).await;
            let status = answer.as_ref().map(|it| it.status);
            self.organizer.note(&format!("phases, {method} {route}: {status:?}"));
            if let Some(200..300) = status {
                return String::from_utf8(answer?.body.into()).ok();
            }
            client.pause(100, 800).await;
        }
        None
    }

    pub fn fan(&self, client: Client<D>) -> Fan<'_, D> {
        let buyer = BuyerClient {
            client,
            event: self.organizer.event.clone(),
            entropy: self.organizer.entropy,
            pass: String::new(),
        };
        Fan { tour: self, buyer }
    }
}

pub struct Fan<'a, D> {
    tour: &'a PhasedTour<D>,
    buyer: BuyerClient<D>,
}

impl<D: Endpoint> Fan<'_, D> {
    /// Joins a phase, waits for their turn and buys. Some change the buyer of an order, list a ticket for resale, or
    /// keep a part of their allowance and come back after the phase.
    pub async fn take_part(&self, phase: &SalePhase, code: Option<&str>) -> Option<()> {
        let (client, key) = (&self.buyer.client, |step: &str| {
            format!("phase {} {step}", phase.number)
        });
        let (random, left) = (client.random(), || {
            phase.over_at.saturating_sub(client.endpoint().elapsed())
        });
        client.pause(0, 300).await;
        let joined = self.join(phase, code).await;
        let Reply::Answered(200, joined) = joined else {
            self.buy(&key("without a pass"), None, 1).await;
            return None;
        };
        let token = joined["queue_token"].as_str()?;
        if random.percent(25) {
            self.buy(&key("early"), Some(token), 1).await;
        }
        loop {
            let status = client
                .call_as(token, "GET", "/api/v1/queue/status", None, &Value::Null)
                .await;
            match &status {
                Reply::Answered(200, body) if body["status"] == "admitted" => break,
                // The ballot's losers try as well.
                _ if left() < Duration::from_secs(2) => break,
                _ => client.pause(700, 2_000).await,
            }
        }
        let tour = format!("/api/v1/events/{}/tour", phase.id);
        client.call("GET", &tour, None, &Value::Null).await;
        let keys = ["first", "second", "third"].map(key);
        if random.percent(20) {
            self.hand_over(&keys[0], token).await;
            self.buy(&keys[1], Some(token), 2).await;
        } else if random.percent(20) {
            self.buy_and_list(&keys[0], token).await;
        } else if random.percent(35) {
            self.buy(&keys[0], Some(token), 1).await;
            tokio::time::sleep(left()).await;
            client.pause(0, 1_500).await;
        } else {
            join(self.buy(&keys[0], Some(token), 2), self.buy(&keys[1], Some(token), 2)).await;
        }
        self.buy(&keys[2], Some(token), 1).await
    }

    pub async fn join_without_code(&self, phase: &SalePhase) {
        let reply = self.join(phase, None).await;
        self.buyer
            .refused("a presale without a code", reply, &["PHASE_CODE_REQUIRED"]);
    }

    async fn join(&self, phase: &SalePhase, code: Option<&str>) -> Reply {
        let code = code.map(|it| format!("&code={it}")).unwrap_or_default();
        let path = format!("/api/v1/queue/join?event_id={}{code}", phase.id);
        let reply = self
            .buyer
            .client
            .call_until_final(TRIES, "POST", &path, None, &Value::Null)
            .await;
        self.buyer.note(&format!(
            "{} joins phase {}: {}",
            self.buyer.name(),
            phase.number,
            reply.code()
        ));
        reply
    }

    /// Orders at any night. Most fans pay, and all with the same card.
    pub async fn buy(&self, key: &str, token: Option<&str>, count: u64) -> Option<()> {
        let (random, nights) = (self.buyer.client.random(), self.tour.nights());
        let night = &nights[random.below(nights.len() as u64) as usize];
        let mut order = self.reserve(key, &self.wanted(night, token, count)).await?;
        if random.percent(20) {
            let mut wanted = self.wanted(night, token, 2);
            wanted["replaces"] = json!(order.order);
            order = self.reserve(&format!("{key} again"), &wanted).await?;
        }
        match random.below(10) {
            0 => self.buyer.reread(&order).await,
            1 => self.buyer.give_back(&order).await,
            _ => drop(self.buyer.pay(&order, "pm_card_fans").await),
        }
        Some(())
    }

    /// Gives a held order to an account that has not joined the phase, which pays. Its places still count against the
    /// fan's admission.
    async fn hand_over(&self, key: &str, token: &str) -> Option<()> {
        let order = self.reserve(key, &self.two_places(token)).await?;
        let name = format!("friend of {} at {key}", self.buyer.name());
        let friend = self.tour.fan(self.buyer.sign_in_as(&name, "buyer").await);
        let path = format!("/api/v1/orders/{}/buyer", order.order);
        let change = json!({"token": friend.buyer.client.token});
        let reply = self
            .buyer
            .client
            .call_until_final(TRIES, "POST", &path, None, &change)
            .await;
        self.buyer
            .note(&format!("{} goes to {name}: {}", order.order, reply.code()));
        let Reply::Answered(200, changed) = reply else {
            return None;
        };
        let order = read_success(SuccessKind::Held, &changed);
        lock(&self.tour.orders).push(order.order.clone());
        friend.buyer.pay(&order, "pm_ok").await;
        Some(())
    }

    /// Buys two places, lists one for resale, and meanwhile buys another one in the same section, whose share may be
    /// full.
    ///
    /// The fan pays without the card of the others, because `cards_are_limited` does not follow the refunds of single
    /// tickets.
    async fn buy_and_list(&self, key: &str, token: &str) -> Option<()> {
        let mut wanted = self.two_places(token);
        let order = self.reserve(key, &wanted).await?;
        if self.buyer.pay(&order, "pm_ok").await != "200" {
            return None;
        }
        wanted["general_admission"][0]["count"] = json!(1);
        let buy_again = async {
            self.buyer.client.pause(500, LISTED_MS).await;
            let further = self.reserve(&format!("{key} listed"), &wanted).await?;
            self.buyer.pay(&further, "pm_ok").await;
            Some(())
        };
        join(self.buyer.resell(&order, LISTED_MS), buy_again).await.1
    }

    /// A request for standing places at the latest night. `seats_linearize` follows numbered seats neither to a new
    /// buyer nor through a resale.
    fn two_places(&self, token: &str) -> Value {
        let section = STANDING[self.buyer.client.random().below(2) as usize];
        json!({
            "event_id": self.tour.nights().pop(), "queue_token": token,
            "general_admission": [{"section": section, "count": 2}],
        })
    }

    async fn reserve(&self, key: &str, wanted: &Value) -> Option<Success> {
        let order = self.buyer.reserve(key, wanted).await?;
        lock(&self.tour.orders).push(order.order.clone());
        Some(order)
    }

    /// The first section of a first order becomes the fan's home.
    fn wanted(&self, night: &str, token: Option<&str>, count: u64) -> Value {
        let places = |at: u64, count| json!({"section": STANDING[at as usize % 2], "count": count});
        let mut wanted = json!({"event_id": night, "queue_token": token});
        match self.buyer.client.random().below(7) {
            0 => wanted["best_available"] = json!({"count": count}),
            at @ (1 | 2) => wanted["general_admission"] = (at..at + count).map(|at| places(at, 1)).collect(),
            at => wanted["general_admission"] = json!([places(at, count)]),
        }
        wanted
    }
}
