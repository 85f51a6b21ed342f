//! Events for benchmarks.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::calls;
use api_types::events::{CreateRequest, SaleState, SeatQuery, SectionRequest};
use catalogue::seat_ids::seat_id;
use http_client::Connection;
use ledger::SeatNo;

use super::{Error, Wait, get};
use crate::client::open_event::rfc3339;
use crate::client::{api_adapter, now_ms, requests};

const OPENING_TIMEOUT: Duration = Duration::from_secs(20);
const OPENING_PAUSE: Duration = Duration::from_millis(100);

/// The layout of equal seated sections, which are named `S0`, `S1`, ...
#[derive(Clone, Copy, Debug)]
pub struct Grid {
    pub rows: u32,
    pub seats_per_row: u32,
    /// Of a seat, in cents.
    pub price: u64,
}

impl Grid {
    pub const fn new(rows: u32, seats_per_row: u32, price: u64) -> Self {
        Self {
            rows,
            seats_per_row,
            price,
        }
    }

    /// Seats of one section.
    pub const fn seats(self) -> u32 {
        self.rows * self.seats_per_row
    }

    pub fn section(self, name: String) -> SectionRequest {
        requests::seated_section(name, self.rows, self.seats_per_row, self.price)
    }

    pub fn sections(self, count: u32) -> Vec<SectionRequest> {
        (0..count).map(|number| self.section(format!("S{number}"))).collect()
    }

    /// Seats are counted from 0, row by row.
    pub fn seat_id(self, section: &str, seat: u32) -> String {
        seat_id(section, self.seats_per_row as u16, SeatNo(seat as u16))
    }

    /// Ids of `count` consecutive seats.
    pub fn seat_ids(self, section: &str, first: u32, count: u32) -> Vec<String> {
        let id = |seat| self.seat_id(section, seat);
        (first..first + count).map(id).collect()
    }
}

/// Gives an event a waiting room that opens after `lobby`.
pub fn with_waiting_room(event: CreateRequest, lobby: Duration, admit_per_minute: u32) -> CreateRequest {
    let lobby_ms = i64::try_from(lobby.as_millis()).unwrap_or(i64::MAX);
    CreateRequest {
        opens_at: rfc3339(now_ms().saturating_add(lobby_ms)),
        queue: Some(requests::waiting_room(admit_per_minute)),
        ..event
    }
}

/// The path of one section's seat map.
pub fn section_map(event: &str, section: &str) -> String {
    let query = SeatQuery {
        section: Some(section.to_owned()),
        ..SeatQuery::default()
    };
    calls::seats(event).query(&query).target().to_owned()
}

/// Waits until these nodes have installed the event and sell it.
pub async fn await_open(nodes: &[SocketAddr], event: &str) -> Result<(), Error> {
    let call = calls::event_show(event);
    for &node in nodes {
        let (mut connection, wait) = (Connection::new(node), Wait::new(OPENING_TIMEOUT, OPENING_PAUSE));
        loop {
            let reply = get(&mut connection, call.target()).await?;
            let event = api_adapter::answer(&call, reply.status, reply.body);
            if event.is_ok_and(|event| event.sale() == SaleState::Open) {
                break;
            }
            let last = Error::unexpected("the event", reply.status, reply.body);
            wait.pause_or(last).await?;
        }
    }
    Ok(())
}
