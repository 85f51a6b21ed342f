//! `usher bench rush --attackers`: a sale in which some people try to get more than their share, or to keep seats from
//! the others, compared with the same sale among honest people.
//!
//! Every person has one account and one card. [`person`] is the common behaviour, and [`attacker`] that of attackers.
//! They report addresses with `X-Forwarded-For`, as behind a proxy: attackers another one with each request, and a
//! tenth of the honest people share one, as on a campus.

mod attacker;
mod person;
pub mod unverified;

use std::fmt;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::{CreateRequest, QueueRequest};
use http_client::Connection;
use serde::Serialize;

use self::attacker::Attacker;
use self::person::Person;
use super::harness::{CORE_NODES, Error, Grid, Setup, get, people, print, print_line, with_waiting_room};
use crate::client::requests::TicketLimits;
use crate::client::{api_adapter, open_event, requests};
use crate::local_cluster::RequestLimits;
use crate::one_thread::on_one_thread;

/// These people want about 2,000 seats. As in a large sale, selling all takes much longer than a hold.
const PEOPLE: usize = 800;
const SEATS: u32 = 1_200;
const ADMIT_PER_MINUTE: u32 = 480;
const HOLD_S: u32 = 5;
const HOLD: Duration = Duration::from_secs(HOLD_S as u64);
const LOBBY: Duration = Duration::from_secs(8);
const SALE_MAX: Duration = Duration::from_secs(300);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// The result of one sale.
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

/// State that all people of a sale share.
struct Sale {
    nodes: Vec<SocketAddr>,
    event: String,
    opens: Instant,
    /// When all people give up.
    end: Instant,
    is_over: AtomicBool,
    bought: AtomicU64,
    bought_by_attackers: AtomicU64,
    refused: AtomicU64,
}

impl Sale {
    async fn create(nodes: Vec<SocketAddr>, verify_at_turn: bool) -> Result<Arc<Self>, Error> {
        let section = Grid::new(SEATS / 20, 20, 5_000).section("A".to_owned());
        let event = CreateRequest {
            release_window_seconds: Some(1),
            ..requests::event(
                "Rush",
                "Bench",
                HOLD_S,
                TicketLimits {
                    per_order: 4,
                    per_buyer: 4,
                },
                vec![section],
            )
        };
        let event = CreateRequest {
            queue: Some(QueueRequest {
                verify_at_turn,
                ..requests::waiting_room(ADMIT_PER_MINUTE)
            }),
            ..with_waiting_room(event, LOBBY, ADMIT_PER_MINUTE)
        };
        Ok(Arc::new(Self {
            event: open_event::submit(&nodes, &event).await?.id,
            nodes,
            opens: Instant::now() + LOBBY,
            end: Instant::now() + SALE_MAX,
            is_over: false.into(),
            bought: AtomicU64::new(0),
            bought_by_attackers: AtomicU64::new(0),
            refused: AtomicU64::new(0),
        }))
    }

    fn is_over(&self) -> bool {
        self.is_over.load(Ordering::Relaxed) || Instant::now() > self.end
    }
}

/// Sells the event twice: among honest people, and with this percentage of attackers.
pub async fn run(percent: u8, json: bool, dir: &Path) -> Result<(), Error> {
    let setup = Setup::new(dir, CORE_NODES, 8).limits(RequestLimits::PEOPLE);
    let ratio = setup.run(async |cluster| {
        let sold_out_s = async |attackers: u8| {
            let nodes = cluster.http_addresses();
            let outcome = on_one_thread(move || sell(nodes, attackers)).await?;
            print(json, &outcome);
            Ok::<_, Error>(outcome.sold_out_s)
        };
        let (honest, attacked) = (sold_out_s(0).await, sold_out_s(percent).await);
        Ok(attacked? / honest?)
    });
    let ratio = ratio.await?;
    if !json {
        print_line(format!("the attack made the sale {ratio:.2} times as long"));
    }
    Ok(())
}

async fn sell(nodes: Vec<SocketAddr>, attackers_percent: u8) -> Result<Outcome, Error> {
    let bearers = people::with_tokens(&nodes, "", PEOPLE).await?;
    let sale = Sale::create(nodes, false).await?;
    let mut tasks = Vec::new();
    let percent = usize::from(attackers_percent);
    for (number, bearer) in bearers.into_iter().enumerate() {
        let person = Person::new(number, bearer, sale.clone());
        // Attackers are spread over the order of arrival.
        let is_attacker = number * percent % 100 + percent > 99;
        tasks.push(tokio::spawn(async move {
            if is_attacker {
                Attacker::new(person, number).run().await
            } else {
                person.buy().await
            }
        }));
    }
    let sold_out = watch(&sale).await;
    sale.is_over.store(true, Ordering::Relaxed);
    for task in tasks {
        task.abort();
    }
    let sold_out_s = sold_out?.as_secs_f64();
    let honest = sale.bought.load(Ordering::Relaxed);
    let attackers = sale.bought_by_attackers.load(Ordering::Relaxed);
    let people_share = 1.0 - f64::from(attackers_percent) / 100.0;
    let seat_share = honest as f64 / (honest + attackers).max(1) as f64;
    Ok(Outcome {
        attackers_percent,
        sold_out_s,
        seats_of_honest_people: honest,
        seats_of_attackers: attackers,
        honest_share: seat_share / people_share,
        refused: sale.refused.load(Ordering::Relaxed),
    })
}

/// Waits until all seats are sold, and returns the time since the opening.
async fn watch(sale: &Sale) -> Result<Duration, Error> {
    let call = calls::event_show(&sale.event);
    let mut connection = Connection::new(sale.nodes[0]);
    let mut sold = 0;
    while Instant::now() < sale.end {
        tokio::time::sleep(Duration::from_millis(250)).await;
        let reply = get(&mut connection, call.target()).await?;
        if let Ok(event) = api_adapter::answer(&call, reply.status, reply.body) {
            sold = event.counts.sold;
        }
        if sold >= u64::from(SEATS) {
            return Ok(sale.opens.elapsed());
        }
    }
    let seconds = SALE_MAX.as_secs();
    Err(Error::Failed(format!(
        "{sold} of {SEATS} seats were sold after {seconds} s"
    )))
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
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
