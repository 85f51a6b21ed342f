//! The stadium and its buyers, each with their own session, seats and card.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::calls;
use api_types::events::CreateRequest;
use api_types::reserve::ReserveRequest;
use futures::TryStreamExt;
use futures::stream::FuturesUnordered;
use server::config::Role;
use tokio::time::{Instant, sleep, sleep_until};

use crate::bench::harness::{Error, Grid, SETTLE_TIME, ask, await_open, people};
use crate::client::open_event::{self, OpenedEvent};
use crate::client::requests::TicketLimits;
use crate::client::{Buyer, requests};
use crate::local_cluster::Cluster;

const SECTIONS: u32 = 64;
const GRID: Grid = Grid::new(25, 40, PRICE);
const SEATS_PER_ORDER: u32 = 2;
/// The number of orders that sell the stadium out.
pub const ORDERS_MAX: u32 = SECTIONS * GRID.seats() / SEATS_PER_ORDER;
/// Price of a seat, in cents.
pub(super) const PRICE: u64 = 5_000;
/// For how long a request without a final answer is repeated.
pub(super) const ANSWER_TIMEOUT: Duration = Duration::from_secs(60);
pub(super) const RETRY_PAUSE: Duration = Duration::from_secs(1);

pub(super) struct Sale {
    targets: Vec<SocketAddr>,
    event: OpenedEvent,
    /// The `Authorization` header line of each buyer.
    sessions: Vec<String>,
}

impl Sale {
    /// Signs the buyers in, creates the event on `spread` shards, and waits until the cluster is idle.
    pub(super) async fn prepare(cluster: &Cluster, spread: u16, buyers: u32) -> Result<Self, Error> {
        let cores: Vec<_> = cluster.with_role(Role::Core).map(|it| it.http).collect();
        let sessions = people::signed_in(&cores, buyers as usize).await?;
        let event = CreateRequest {
            spread: Some(spread),
            ..requests::event(
                "Stadium",
                "Bench",
                600,
                TicketLimits {
                    per_order: 4,
                    per_buyer: 4,
                },
                GRID.sections(SECTIONS),
            )
        };
        let event = open_event::submit(&cores, &event).await?;
        let targets = cluster.http_addresses();
        await_open(&targets, &event.id).await?;
        sleep(SETTLE_TIME).await;
        Ok(Self {
            targets,
            event,
            sessions,
        })
    }

    /// Starts `rate` purchases a second, regardless of the answers. Returns the paid orders per second.
    pub(super) async fn sell(&self, rate: u32) -> Result<f64, Error> {
        let start = Instant::now();
        let purchase = |number: u32| async move {
            sleep_until(start + Duration::from_secs(number.into()) / rate).await;
            let mut buyer = self.buyer(number);
            let call = calls::reserve(&self.seats(number, SEATS_PER_ORDER));
            let order = ask(&mut buyer, &call, "a reservation").await?;
            pay(&mut buyer, &order.order_id, number).await
        };
        let purchases: FuturesUnordered<_> = (0..self.buyer_count()).map(purchase).collect();
        purchases.try_collect::<()>().await?;
        Ok(f64::from(self.buyer_count()) / start.elapsed().as_secs_f64())
    }

    pub(super) fn buyer_count(&self) -> u32 {
        self.sessions.len() as u32
    }

    /// A buyer reserves only once, so the idempotency key is fixed.
    pub(super) fn buyer(&self, number: u32) -> Buyer {
        // Every node gets buyers of every section.
        let turn = (number + number / SECTIONS) as usize;
        let target = self.targets[turn % self.targets.len()];
        let session = &self.sessions[number as usize];
        let headers = format!("{session}Idempotency-Key: stadium-{number}\r\n");
        Buyer::new(target, headers, &self.event.id).repeating()
    }

    pub(super) fn organizer(&self) -> Buyer {
        let headers = self.event.organizer_header.clone();
        Buyer::new(self.targets[0], headers, &self.event.id).repeating()
    }

    /// Adjacent seats that only this buyer asks for, if all buyers have the same `count`. Buyers take the sections in
    /// turn.
    pub(super) fn seats(&self, number: u32, count: u32) -> ReserveRequest {
        let (section, first) = (number % SECTIONS, number / SECTIONS * count);
        let seats = GRID.seat_ids(&format!("S{section}"), first, count);
        requests::seats(&self.event.id, seats)
    }
}

/// Unlike [`Buyer::pay`], this fails at the first refusal, also at a 503.
pub(super) async fn pay(buyer: &mut Buyer, order: &str, card: u32) -> Result<(), Error> {
    let call = calls::order_pay(order, &requests::payment(&format!("pm_card_{card}")));
    let start = Instant::now();
    loop {
        let answer = buyer.call(&call).await;
        match answer.payment().map(|payment| payment.status).as_deref() {
            Some("paid") => return Ok(()),
            Some("processing") if start.elapsed() < ANSWER_TIMEOUT => sleep(RETRY_PAUSE).await,
            _ => return Err(Error::refused("a payment", &answer)),
        }
    }
}
