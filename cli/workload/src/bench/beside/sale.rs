//! The sale that is measured: an event of 70,000 seats, which buyers take one at a time.

use std::cell::Cell;
use std::net::SocketAddr;
use std::time::Instant;

use api_types::events::{About, CreateRequest};
use futures::future::try_join_all;
use ops::entropy::random_hex;

use super::Ratio;
use crate::bench::harness::{Error, Grid, expect};
use crate::client::open_event::{self, OpenedEvent};
use crate::client::requests::TicketLimits;
use crate::client::{Buyer, requests};
use crate::statistics::fractional_millis;

const BUYERS: usize = 32;
/// The rounds of [`PAIRS_PER_EVENT`](super::PAIRS_PER_EVENT) pairs, and one before them, fit into the event.
const PURCHASES_PER_ROUND: usize = 2_000;

pub(super) struct Sale {
    pub event: OpenedEvent,
    buyers: Vec<Buyer>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Round {
    pub per_s: f64,
    /// Medians.
    pub reserve_ms: f64,
    pub pay_ms: f64,
}

/// An event with this many sections of 1,000 seats.
pub(super) fn event(sections: u32, about: Option<About>) -> CreateRequest {
    let sections = Grid::new(25, 40, 1_000).sections(sections);
    CreateRequest {
        about,
        ..requests::event_on_fewest_shards(
            "Bench",
            "Bench",
            600,
            TicketLimits {
                per_order: 16,
                per_buyer: 65_535,
            },
            sections,
        )
    }
}

impl Sale {
    /// Creates the event, and warms up with a first round.
    pub async fn open(nodes: &[SocketAddr], about: Option<About>) -> Result<Self, Error> {
        let event = open_event::submit(nodes, &event(70, about)).await?;
        let mut buyers = Vec::with_capacity(BUYERS);
        for number in 0..BUYERS {
            let node = &nodes[number % nodes.len()..];
            let buyer = Buyer::sign_in(node, &random_hex(8), &event.id).await?;
            buyers.push(buyer.repeating());
        }
        let mut sale = Self { event, buyers };
        sale.round().await?;
        Ok(sale)
    }

    pub async fn round(&mut self) -> Result<Round, Error> {
        let (left, start) = (&Cell::new(PURCHASES_PER_ROUND), Instant::now());
        let buy = async |buyer: &mut Buyer| {
            let mut times = Vec::new();
            while let Some(rest) = left.get().checked_sub(1) {
                left.set(rest);
                times.push(purchase(buyer, 1).await?.0);
            }
            Ok::<_, Error>(times)
        };
        let times = try_join_all(self.buyers.iter_mut().map(buy)).await?;
        let median = |at: usize| Ratio::of(times.iter().flatten().map(|times| times[at])).median;
        Ok(Round {
            per_s: PURCHASES_PER_ROUND as f64 / start.elapsed().as_secs_f64(),
            reserve_ms: median(0),
            pay_ms: median(1),
        })
    }
}

/// Reserves the best seats and pays. Returns how many milliseconds each took, and the tickets.
pub(super) async fn purchase(buyer: &mut Buyer, seats: u8) -> Result<([f64; 2], Vec<String>), Error> {
    let start = Instant::now();
    let reserved = expect("a reservation", 201, buyer.reserve_best(seats).await)?;
    let reserving = start.elapsed();
    let order = reserved.order().unwrap_or_default();
    let paid = expect("a payment", 200, buyer.pay(&order, "pm_ok").await)?;
    let times = [reserving, start.elapsed() - reserving].map(fractional_millis);
    let tickets = paid.payment().map(|payment| payment.ticket_ids);
    Ok((times, tickets.unwrap_or_default()))
}
