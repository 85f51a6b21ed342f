//! Buyers whose orders all span sections of different shards, each with crashes at given steps.
//!
//! Seats that are to be sold come from a shuffled list, each once, so that an order takes the steps that its
//! plan needs. The front row is contested, and its first seat is blocked.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use cluster::route::{fixed_home, registrar};
use http::Request;
use ledger::command::{LegWant, OpenOrder, Want};
use ledger::events::Layout;
use ledger::quotas::Claimant;
use ledger::seat_list::SeatList;
use ledger::{Acceptance, BuyerId, Command, EventId, OrderId, Outcome, SectionNo, ShardId};
use serde_json::{Value, json};

use super::planned_crash::{Behaviour, Plan};
use crate::client::{Client, Reply};
use crate::endpoint::Endpoint;
use crate::history::{History, Success, SuccessKind};
use crate::platform::world_now_ms;
use crate::seed::Stream;
use crate::workload::{EventOnSale, read_success};
use crate::world::{PROPOSE, World};

/// Unassigned seats by section, without the front row.
pub struct UnassignedSeats {
    sections: Vec<(SectionNo, ShardId)>,
    left: Mutex<Vec<Vec<(u64, u64)>>>,
}

impl UnassignedSeats {
    /// All seats of the event in random order.
    pub async fn new(world: &World, event: &EventOnSale) -> Self {
        let random = Stream::new(world.scenario.seed, "deck");
        let sections = loop {
            if let Some(sections) = numbered_sections(world, event_id(event)) {
                break sections;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        };
        let left = sections.iter().map(|_| {
            let rows = 2..=world.scenario.rows;
            let mut seats: Vec<_> = rows
                .flat_map(|row| (1..=event.seats_per_row).map(move |seat| (row, seat)))
                .collect();
            for at in (1..seats.len()).rev() {
                seats.swap(at, random.below(at as u64 + 1) as usize);
            }
            seats
        });
        let left = Mutex::new(left.collect());
        Self { sections, left }
    }

    /// Two or three sections in different shards.
    fn sections(&self, random: &Stream) -> Vec<usize> {
        let count = if random.percent(60) { 2 } else { 3 };
        let mut chosen: Vec<usize> = Vec::new();
        for _ in 0..100 {
            let next = random.below(self.sections.len() as u64) as usize;
            let shard = self.sections[next].1;
            if chosen.iter().all(|known| self.sections[*known].1 != shard) {
                chosen.push(next);
            }
            if chosen.len() == count {
                break;
            }
        }
        chosen
    }

    fn seat(&self, section: usize, random: &Stream) -> (u64, u64) {
        let mut left = self.left.lock().expect("no holder of the lock panics");
        // When the list is empty, seats are requested that have been assigned before.
        left[section].pop().unwrap_or_else(|| (2, random.between(1, 6)))
    }
}

/// The numbered sections and their shards; `None` until a running node has the event.
fn numbered_sections(world: &World, event: EventId) -> Option<Vec<(SectionNo, ShardId)>> {
    let running = world.members().into_iter().find_map(|node| world.running_node(node))?;
    running.replicas.catalogue.read(|catalogue, _, _| {
        let plan = &catalogue.event(event)?.plan;
        let all = plan.sections.iter().enumerate();
        let numbered = all
            .filter(|(_, section)| matches!(section.layout, Layout::Seated(_)))
            .map(|(number, section)| (SectionNo(number as u16), section.shard));
        Some(numbered.collect())
    })
}

fn event_id(event: &EventOnSale) -> EventId {
    let id = event.event_id.parse::<uuid::Uuid>();
    EventId(id.expect("the API server returned it").as_u128())
}

/// One buyer with all their orders.
pub async fn buyer(
    world: Arc<World>,
    event: EventOnSale,
    unassigned: Arc<UnassignedSeats>,
    history: Arc<History>,
    number: u64,
) {
    let name = format!("buyer-{number}");
    let client = Client::sign_in(world.clone(), history.clone(), world.scenario.entropy, &name, "buyer").await;
    let person = base::identity::person_id(base::config::OWN_ISSUER, &name);
    let random = Stream::new(world.scenario.seed, &format!("plans of {name}"));
    client.pause(5_000, 8_000).await;
    for round in 0..world.scenario.cross_shard_orders {
        let plan = Plan::draw(&random);
        let sections = unassigned.sections(&random);
        let mut seats: Vec<(usize, (u64, u64))> = Vec::new();
        for &section in &sections {
            seats.push((section, unassigned.seat(section, &random)));
        }
        if plan.behaviour == Behaviour::Refuse
            && let Some(last) = seats.last_mut()
        {
            // Blocked or contested.
            last.1 = (1, if random.percent(60) { 1 } else { random.between(2, 6) });
        }
        history.note(&format!("{name} plans {:?} {:?}", plan.behaviour, plan.crashes));
        world.injector.plan(person, plan.crashes.clone());
        let order_in_progress = OrderInProgress {
            client: &client,
            event: &event,
            history: &history,
            key: format!("{name}-{round}"),
        };
        let order = if plan.orphan {
            order_in_progress
                .abandon_after_opening(&unassigned, person, &seats)
                .await
        } else {
            order_in_progress.reserve(&seats).await
        };
        if let Some(order) = order {
            order_in_progress.follow(plan.behaviour, &order).await;
        }
        client.pause(10, 1_000).await;
    }
}

/// Proposes a command once, as an API server would that dies right afterwards. Returns its outcome.
async fn propose(client: &Client<World>, shard: ShardId, command: &Command) -> Option<Outcome> {
    let request = Request::post(format!("{PROPOSE}/{}", shard.0))
        .body(proto::encode_command(command))
        .expect("a well formed request");
    let answer = client.endpoint().exchange(client.random().next(), request).await?;
    (answer.status == 200)
        .then(|| proto::decode_outcome(&answer.body).ok())
        .flatten()
}

/// An order in progress.
struct OrderInProgress<'a> {
    client: &'a Client<World>,
    event: &'a EventOnSale,
    history: &'a History,
    key: String,
}

impl OrderInProgress<'_> {
    async fn reserve(&self, seats: &[(usize, (u64, u64))]) -> Option<Success> {
        let name = |(section, (row, seat)): &(usize, (u64, u64))| {
            format!("{}-{row}-{seat}", char::from(b'A' + *section as u8))
        };
        let ids: Vec<_> = seats.iter().map(name).collect();
        let body = json!({"event_id": self.event.event_id, "seat_ids": ids});
        let path = "/api/v1/seats/reserve";
        let reply = self
            .client
            .call_until_final(20, "POST", path, Some(&self.key), &body)
            .await;
        let Reply::Answered(201, answer) = &reply else {
            self.history.note(&format!("{} reserve: {}", self.key, reply.code()));
            return None;
        };
        let success = read_success(SuccessKind::Held, answer);
        self.history.success(success.clone());
        Some(success)
    }

    /// Does what an API server does that dies right after the home shard has opened the order: it does not ask
    /// the legs.
    async fn abandon_after_opening(
        &self,
        unassigned: &UnassignedSeats,
        buyer: BuyerId,
        seats: &[(usize, (u64, u64))],
    ) -> Option<Success> {
        let world = self.client.endpoint();
        let event = event_id(self.event);
        let number = (buyer.0 % unassigned.sections.len() as u128) as usize;
        let home = self.claim_home(buyer, unassigned.sections[number].1).await?;
        let id = u128::from(Stream::new(world.scenario.seed, &self.key).next());
        let order = OrderId::new(home, id << 64 | id);
        let leg = |(section, (row, seat)): &(usize, (u64, u64))| {
            let (section, shard) = unassigned.sections[*section];
            let number = (row - 1) * self.event.seats_per_row + seat - 1;
            let seats = SeatList::new(&[ledger::SeatNo(number as u16)]);
            LegWant {
                shard,
                want: Want::Seats {
                    section,
                    seats: seats.expect("one seat fits"),
                },
            }
        };
        let open = Command::OpenOrder(Box::new(OpenOrder {
            order,
            event,
            buyer,
            pass: None,
            legs: seats.iter().map(leg).collect(),
            instead_of: None,
            voucher: None,
            office: None,
            source: ledger::SourceId::NONE,
        }));
        for _ in 0..20 {
            if let Some(outcome) = propose(self.client, home, &open).await {
                self.history.note(&format!(
                    "{} opened by an API server that stopped: {outcome:?}",
                    self.key
                ));
                let refused = matches!(outcome, Ok(Acceptance::OrderRefused(_)) | Err(_));
                return (!refused).then(|| Success {
                    kind: SuccessKind::Held,
                    order: uuid::Uuid::from_u128(order.0).to_string(),
                    seats: Vec::new(),
                    amount: 0,
                    held_until_ms: 0,
                    tickets: Vec::new(),
                });
            }
            self.client.pause(100, 800).await;
        }
        None
    }

    async fn claim_home(&self, buyer: BuyerId, wanted: ShardId) -> Option<ShardId> {
        let (world, event, person) = (self.client.endpoint(), event_id(self.event), Claimant::Person(buyer));
        let running = world.members().into_iter().find_map(|node| world.running_node(node))?;
        let record = running.replicas.catalogue.read(|it, _, _| it.event(event).cloned())?;
        drop(running);
        if let Some(home) = fixed_home(&record.plan, person) {
            return Some(home);
        }
        let claim = Command::ClaimHomes {
            event,
            claims: vec![(person, wanted)],
        };
        for _ in 0..20 {
            if let Some(Ok(Acceptance::HomesClaimed { homes })) =
                propose(self.client, registrar(&record.plan, person), &claim).await
            {
                return homes.first().copied();
            }
            self.client.pause(100, 800).await;
        }
        None
    }

    async fn follow(&self, behaviour: Behaviour, order: &Success) {
        self.client.pause(0, 1_500).await;
        match behaviour {
            Behaviour::Pay | Behaviour::Refuse => self.pay(order, "pm_ok").await,
            Behaviour::Doubt => self.pay(order, "pm_silent").await,
            Behaviour::Decline => {
                self.pay(order, "pm_declined").await;
                match self.client.random().below(3) {
                    0 => self.cancel(order).await,
                    1 => {}
                    _ => self.pay(order, "pm_ok").await,
                }
            }
            Behaviour::Cancel => self.cancel(order).await,
            Behaviour::Abandon => {}
            Behaviour::Late => {
                let over = order.held_until_ms.saturating_sub(world_now_ms());
                self.client.pause(over + 50, over + 700).await;
                self.pay(order, "pm_ok").await;
            }
        }
    }

    /// Repeats the payment until the answer is final.
    async fn pay(&self, order: &Success, method: &str) {
        let path = format!("/api/v1/orders/{}/pay", order.order);
        let body = json!({"payment_method": method});
        for _ in 0..40 {
            let reply = self.client.call_until_final(10, "POST", &path, None, &body).await;
            match (&reply, reply.code().as_str()) {
                (Reply::Answered(200, answer), _) => {
                    self.history.success(self.paid(order, answer).await);
                    return;
                }
                (Reply::Answered(202, _) | Reply::Unknown, _) | (_, "ORDER_NOT_HELD_YET") => {
                    self.client.pause(300, 1_500).await;
                }
                (_, code) => {
                    self.history.note(&format!("{} pay: {code}", self.key));
                    return;
                }
            }
        }
        self.history.note(&format!("{} pay: still in doubt", self.key));
    }

    async fn paid(&self, order: &Success, answer: &Value) -> Success {
        let tickets = answer["ticket_ids"].as_array().into_iter().flatten();
        let tickets = tickets.filter_map(Value::as_str).map(str::to_owned);
        let mut success = Success {
            kind: SuccessKind::Paid,
            tickets: tickets.collect(),
            ..order.clone()
        };
        if success.seats.is_empty() {
            // The buyer has not been told what they hold, and a replica that has just started may return an
            // older state.
            let path = format!("/api/v1/orders/{}?consistency=linearizable", order.order);
            let reply = self.client.call_until_final(40, "GET", &path, None, &Value::Null).await;
            if let Reply::Answered(200, answer) = &reply {
                let read = read_success(SuccessKind::Paid, answer);
                (success.seats, success.amount) = (read.seats, read.amount);
            }
        }
        success
    }

    async fn cancel(&self, order: &Success) {
        let path = format!("/api/v1/orders/{}/hold", order.order);
        let reply = self
            .client
            .call_until_final(20, "DELETE", &path, None, &Value::Null)
            .await;
        if let Reply::Answered(200, _) = reply {
            self.history.success(Success {
                kind: SuccessKind::Cancelled,
                ..order.clone()
            });
        } else {
            self.history.note(&format!("{} cancel: {}", self.key, reply.code()));
        }
    }
}
