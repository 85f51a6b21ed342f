//! `usher bench rush --attackers`: a sale in which some people try to get more than their share, or to keep seats from the
//! others, compared with the same sale among honest people.
//!
//! Every person has one account and one card. [`person`] has what all of them do, [`attacker`] what only attackers do. They
//! report addresses with `X-Forwarded-For`, as behind a proxy: attackers another one with each request, and a tenth of the
//! honest people share one, as on a campus.

mod attacker;
mod person;

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::CreateRequest;
use futures::future::{BoxFuture, join_all};
use http_client::{Connection, bearer};
use serde::Serialize;

use self::attacker::Attacker;
use self::person::Person;
use crate::client::open_event::{self, rfc3339};
use crate::client::{ClusterClient, adapter, now_ms, requests};
use crate::load::on_one_thread;
use crate::local_cluster::Cluster;
use crate::random::random_hex;

#[derive(Clone, Copy, Debug)]
pub struct Plan {
    pub people: u32,
    /// Percentage of the people.
    pub attackers: u8,
    pub seats: u32,
    pub admit_per_minute: u32,
    pub hold_s: u32,
}

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Event(#[from] open_event::Error),
    #[error(transparent)]
    Call(#[from] http_client::Error),
    #[error("{sold} of {seats} seats were sold after {after_s} s")]
    NotSoldOut { sold: u64, seats: u32, after_s: u64 },
}

/// What became of the seats.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Outcome {
    pub attackers_percent: u8,
    /// From the opening until the last seat was paid.
    pub sold_out_s: f64,
    pub seats_of_honest_people: u64,
    pub seats_of_attackers: u64,
    /// Share of the honest people's seats divided by their share of the people.
    pub honest_share: f64,
    /// Requests of attackers that were refused.
    pub refused: u64,
}

/// What all people of a sale share.
struct Sale {
    nodes: Vec<SocketAddr>,
    event: String,
    hold: Duration,
    /// When everybody gives up.
    end: Instant,
    is_over: std::sync::atomic::AtomicBool,
    bought: AtomicU64,
    bought_by_attackers: AtomicU64,
    refused: AtomicU64,
}

const SALE_MAX: Duration = Duration::from_secs(300);
const LOBBY_MS: i64 = 8_000;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

impl Sale {
    fn is_over(&self) -> bool {
        self.is_over.load(Ordering::Relaxed) || Instant::now() > self.end
    }
}

/// Sells one event, and returns what became of its seats.
pub fn run<'a>(cluster: &'a Cluster, plan: &'a Plan) -> BoxFuture<'a, Result<Outcome, Error>> {
    Box::pin(async move {
        let nodes = cluster.http_addresses();
        let plan = *plan;
        on_one_thread(move || sell(nodes, plan)).await
    })
}

async fn sell(nodes: Vec<SocketAddr>, plan: Plan) -> Result<Outcome, Error> {
    let client = ClusterClient::new(&nodes, 8);
    let run = random_hex(4);
    let subjects: Vec<String> = (0..plan.people).map(|n| format!("{run}-{n}")).collect();
    let tokens = subjects
        .iter()
        .map(|subject| open_event::token(&client, subject, "buyer"));
    let tokens = join_all(tokens).await;
    let opens_at = now_ms() + LOBBY_MS;
    let section = requests::seated_section("A".to_owned(), plan.seats / 20, 20, 5_000);
    let event = CreateRequest {
        opens_at: rfc3339(opens_at),
        queue: Some(requests::waiting_room(plan.admit_per_minute)),
        release_window_seconds: Some(1),
        ..requests::event("Rush", "Bench", plan.hold_s, (4, 4), vec![section])
    };
    let event = open_event::submit(&nodes, &event).await?.id;
    let opening = Duration::from_millis(LOBBY_MS as u64);
    let sale = Arc::new(Sale {
        nodes: nodes.clone(),
        event,
        hold: Duration::from_secs(plan.hold_s.into()),
        end: Instant::now() + SALE_MAX,
        is_over: false.into(),
        bought: AtomicU64::new(0),
        bought_by_attackers: AtomicU64::new(0),
        refused: AtomicU64::new(0),
    });
    let opened = Instant::now() + opening;
    let mut tasks = Vec::new();
    for (number, token) in tokens.into_iter().enumerate() {
        let person = Person::new(number, bearer(&token?), sale.clone());
        // Attackers are spread over the order of arrival.
        let is_attacker =
            number * usize::from(plan.attackers) % 100 + usize::from(plan.attackers) > 99;
        tasks.push(tokio::spawn(async move {
            match is_attacker {
                true => Attacker::new(person, number).run().await,
                false => person.buy().await,
            }
        }));
    }
    let sold_out = watch(&sale, &plan, opened).await;
    sale.is_over.store(true, Ordering::Relaxed);
    for task in tasks {
        task.abort();
    }
    let sold_out_s = sold_out?.as_secs_f64();
    let honest = sale.bought.load(Ordering::Relaxed);
    let attackers = sale.bought_by_attackers.load(Ordering::Relaxed);
    let people_share = 1.0 - f64::from(plan.attackers) / 100.0;
    let seat_share = honest as f64 / (honest + attackers).max(1) as f64;
    Ok(Outcome {
        attackers_percent: plan.attackers,
        sold_out_s,
        seats_of_honest_people: honest,
        seats_of_attackers: attackers,
        honest_share: seat_share / people_share,
        refused: sale.refused.load(Ordering::Relaxed),
    })
}

/// Waits until all seats are sold, and returns the time since the opening.
async fn watch(sale: &Sale, plan: &Plan, opened: Instant) -> Result<Duration, Error> {
    let call = calls::event_show(&sale.event);
    let mut connection = Connection::new(sale.nodes[0]);
    let mut sold = 0;
    while Instant::now() < sale.end {
        tokio::time::sleep(Duration::from_millis(250)).await;
        let reply = connection
            .call(&adapter::request(&call, ""), REQUEST_TIMEOUT)
            .await?;
        if let Ok(event) = adapter::answer(&call, reply.status, reply.body) {
            sold = event.counts.sold;
        }
        if sold >= u64::from(plan.seats) {
            return Ok(opened.elapsed());
        }
    }
    Err(Error::NotSoldOut {
        sold,
        seats: plan.seats,
        after_s: SALE_MAX.as_secs(),
    })
}

impl std::fmt::Display for Outcome {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{} % attackers: sold out after {:.1} s; honest people bought {} seats, attackers {}: {:.0} % of the honest people's share; {} requests of attackers refused",
            self.attackers_percent,
            self.sold_out_s,
            self.seats_of_honest_people,
            self.seats_of_attackers,
            100.0 * self.honest_share,
            self.refused
        )
    }
}
