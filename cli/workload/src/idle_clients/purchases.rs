//! A buyer who buys one seat after the other.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use http_client::{Connection, Request};

use super::Error;
use crate::client::{self, Answer, open_event, requests};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
const OPENING_TIMEOUT: Duration = Duration::from_secs(20);
const RETRY_PAUSE: Duration = Duration::from_millis(5);

pub(crate) struct Buyer {
    node: SocketAddr,
    buyer: client::Buyer,
}

impl Buyer {
    /// Creates an event, waits until its seats can be bought, and buys the first one.
    pub(crate) async fn new(nodes: &[SocketAddr]) -> Result<Self, Error> {
        let section = |number: u32| requests::seated_section(format!("S{number}"), 20, 50, 1_000);
        let sections = (0..8).map(section).collect();
        let event =
            requests::event_on_fewest_shards("Idle clients", "Bench", 600, (4, 65_535), sections);
        let event = open_event::submit(nodes, &event).await?.id;
        let mut buyer = client::Buyer::sign_in(nodes, "idle-clients", &event)
            .await?
            .repeating();
        buyer.pause = RETRY_PAUSE;
        let node = nodes[0];
        let mut buyer = Self { node, buyer };
        let start = Instant::now();
        while let Err(error) = buyer.purchase().await {
            if start.elapsed() > OPENING_TIMEOUT {
                return Err(error);
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        Ok(buyer)
    }

    pub(crate) fn event(&self) -> &str {
        &self.buyer.event
    }

    /// Reserves a seat and pays for it. Returns the time until the order was paid.
    pub(crate) async fn purchase(&mut self) -> Result<Duration, Error> {
        let start = Instant::now();
        let granted = self.buyer.reserve_best(1).await;
        let order = granted.order();
        let order = order.ok_or_else(|| unexpected("a reservation", &granted))?;
        let paid = self.buyer.pay(&order, "pm_ok").await;
        match paid
            .payment()
            .is_some_and(|payment| payment.status == "paid")
        {
            true => Ok(start.elapsed()),
            false => Err(unexpected("a payment", &paid)),
        }
    }

    /// Returns the latency of a health probe on a new connection.
    pub(super) async fn probe(&self) -> Result<Duration, Error> {
        let start = Instant::now();
        let mut connection = Connection::new(self.node);
        let reply = connection
            .call(&Request::get("/livez"), REQUEST_TIMEOUT)
            .await?;
        let answer = Answer {
            status: reply.status,
            body: reply.body.to_vec(),
        };
        match answer.status {
            200 => Ok(start.elapsed()),
            _ => Err(unexpected("a probe", &answer)),
        }
    }
}

fn unexpected(what: &'static str, answer: &Answer) -> Error {
    let body = String::from_utf8_lossy(&answer.body);
    Error::Unexpected {
        what,
        status: answer.status,
        body: body.chars().take(300).collect(),
    }
}
