//! Holds all seats of a new event, as the state that a replacement node has to receive.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use super::buyer::{Buyer, create_event, reservation};
use crate::bench::harness::{Error, Grid, join_tasks};

const GRID: Grid = Grid::new(20, 50, 1_000);
const SEATS_PER_ORDER: u32 = 10;
const BUYERS: u32 = 32;

/// Returns the number of held seats: `seats`, rounded up to whole sections.
pub async fn hold_all_seats(addresses: &[SocketAddr], seats: u32) -> Result<u32, Error> {
    let sections = seats.div_ceil(GRID.seats());
    let event = create_event(addresses, GRID.sections(sections)).await?;
    let next = Arc::new(AtomicU32::new(0));
    let mut buyers = Vec::new();
    for number in 0..BUYERS {
        let buyer = Buyer::new(addresses, 1, &format!("holder-{number}")).await?;
        let (event, next) = (event.clone(), next.clone());
        buyers.push(tokio::spawn(async move {
            let mut held = 0;
            loop {
                let order = next.fetch_add(1, Ordering::Relaxed);
                let seat = order * SEATS_PER_ORDER;
                let (section, first) = (seat / GRID.seats(), seat % GRID.seats());
                if section >= sections {
                    return Ok::<_, Error>(held);
                }
                let seats = GRID.seat_ids(&format!("S{section}"), first, SEATS_PER_ORDER);
                let call = reservation(&event, seats);
                match order {
                    0..BUYERS => buyer.reserve_when_open(&call).await?,
                    _ => buyer.reserve(&call).await?,
                };
                held += SEATS_PER_ORDER;
            }
        }));
    }
    Ok(join_tasks(buyers).await?.into_iter().sum())
}
