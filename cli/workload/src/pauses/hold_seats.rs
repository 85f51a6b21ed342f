//! Holds all seats of a new event, as the state that a replacement node has to receive.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use super::Error;
use super::buyer::{Buyer, SEATS_PER_ROW, create_event, reservation, seat_ids};

const ROWS_PER_SECTION: u32 = 20;
const SEATS_PER_ORDER: u32 = 10;
const ORDERS_PER_ROW: u32 = SEATS_PER_ROW / SEATS_PER_ORDER;
const BUYERS: u32 = 32;

/// Returns the number of held seats: `seats`, rounded up to whole sections.
pub(crate) async fn hold_all_seats(addresses: &[SocketAddr], seats: u32) -> Result<u32, Error> {
    let sections = seats.div_ceil(ROWS_PER_SECTION * SEATS_PER_ROW);
    let event = create_event(addresses, sections, ROWS_PER_SECTION).await?;
    let next = Arc::new(AtomicU32::new(0));
    let mut buyers = Vec::new();
    for number in 0..BUYERS {
        let buyer = Buyer::new(addresses, 1, &format!("holder-{number}")).await?;
        let (event, next) = (event.clone(), next.clone());
        buyers.push(tokio::spawn(async move {
            let mut held = 0;
            loop {
                let order = next.fetch_add(1, Ordering::Relaxed);
                let (row, first) = (
                    order / ORDERS_PER_ROW,
                    order % ORDERS_PER_ROW * SEATS_PER_ORDER,
                );
                let (section, row) = (row / ROWS_PER_SECTION, row % ROWS_PER_SECTION);
                if section >= sections {
                    return Ok::<_, Error>(held);
                }
                let call = reservation(&event, seat_ids(section, row, first, SEATS_PER_ORDER));
                match order {
                    0..BUYERS => buyer.reserve_when_open(&call).await?,
                    _ => buyer.reserve(&call).await?,
                };
                held += SEATS_PER_ORDER;
            }
        }));
    }
    let mut held = 0;
    for buyer in buyers {
        held += match buyer.await {
            Ok(held) => held?,
            Err(error) => std::panic::resume_unwind(error.into_panic()),
        };
    }
    Ok(held)
}
