//! Events without a waiting room, and buyers who reserve their seats.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::{Call, calls};
use api_types::reserve::ReserveAnswer;
use http_client::{Answer, Request, bearer};

use super::Error;
use crate::client::{ClusterClient, Timeouts, adapter, open_event, requests};
use crate::random::random_hex;

/// One attempt may last longer than an election.
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(5),
    total: Duration::from_secs(60),
};
const OPENING_TIMEOUT: Duration = Duration::from_secs(20);
pub(super) const SEATS_PER_ROW: u32 = 50;

/// Creates an event whose sections are named `S0`, `S1`, ..., and returns its id.
pub(super) async fn create_event(
    addresses: &[SocketAddr],
    sections: u32,
    rows: u32,
) -> Result<String, Error> {
    let section =
        |number| requests::seated_section(format!("S{number}"), rows, SEATS_PER_ROW, 1_000);
    let sections = (0..sections).map(section).collect();
    let event = requests::event_on_fewest_shards("Pauses", "Bench", 3_600, (16, 65_535), sections);
    Ok(open_event::submit(addresses, &event).await?.id)
}

/// Ids of `count` seats of a row, or of fewer at the end of it. Sections, rows and `first` begin at 0.
pub(super) fn seat_ids(section: u32, row: u32, first: u32, count: u32) -> Vec<String> {
    let seats = first..(first + count).min(SEATS_PER_ROW);
    seats
        .map(|seat| format!("S{section}-{}-{}", row + 1, seat + 1))
        .collect()
}

pub(super) fn reservation(event_id: &str, seat_ids: Vec<String>) -> Call<ReserveAnswer> {
    calls::reserve(&requests::seats(event_id, seat_ids))
}

pub(super) struct Buyer {
    client: ClusterClient,
    /// The `Authorization` header line.
    bearer: String,
}

impl Buyer {
    pub(super) async fn new(
        addresses: &[SocketAddr],
        connections_per_node: usize,
        subject: &str,
    ) -> Result<Self, Error> {
        let client = ClusterClient::new(addresses, connections_per_node);
        let bearer = bearer(&open_event::token(&client, subject, "buyer").await?);
        Ok(Self { client, bearer })
    }

    /// Reserves seats with a new idempotency key. Returns the order's id.
    ///
    /// # Errors
    /// [`Error::Unexpected`] if the seats were not granted.
    pub(super) async fn reserve(&self, call: &Call<ReserveAnswer>) -> Result<uuid::Uuid, Error> {
        granted_order(&self.request_seats(call).await?)
    }

    /// Like [`reserve`](Self::reserve), but repeats the request until the event is open on all nodes.
    pub(super) async fn reserve_when_open(
        &self,
        call: &Call<ReserveAnswer>,
    ) -> Result<uuid::Uuid, Error> {
        let start = Instant::now();
        loop {
            let answer = self.request_seats(call).await?;
            if answer.status == 201 || start.elapsed() > OPENING_TIMEOUT {
                return granted_order(&answer);
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Releases the hold of an order.
    pub(super) async fn release(&self, order: uuid::Uuid) -> Result<(), Error> {
        let call = calls::order_cancel(&order.to_string());
        let request = adapter::request(&call, &self.bearer);
        let answer = self.call(&request, "a release").await?;
        match answer.status {
            200 => Ok(()),
            _ => Err(unexpected("a release", &answer)),
        }
    }

    async fn request_seats(&self, call: &Call<ReserveAnswer>) -> Result<Answer, Error> {
        let headers = format!("{}Idempotency-Key: {}\r\n", self.bearer, random_hex(8));
        let request = adapter::request(call, &headers);
        self.call(&request, "a reservation").await
    }

    async fn call(&self, request: &Request<'_>, what: &str) -> Result<Answer, Error> {
        let answered = self.client.call(0, request, TIMEOUTS).await;
        let answered = answered.map_err(|_| Error::Timeout {
            what: format!("no answer to {what}"),
            seconds: TIMEOUTS.total.as_secs(),
        })?;
        Ok(answered.answer)
    }
}

fn granted_order(answer: &Answer) -> Result<uuid::Uuid, Error> {
    let granted = (answer.status == 201)
        .then(|| answer.json::<ReserveAnswer>().ok())
        .flatten();
    let id = granted.and_then(|granted| granted.order_id.parse().ok());
    id.ok_or_else(|| unexpected("a reservation", answer))
}

fn unexpected(what: &'static str, answer: &Answer) -> Error {
    let body = String::from_utf8_lossy(&answer.body);
    Error::Unexpected {
        what,
        status: answer.status,
        body: body.chars().take(300).collect(),
    }
}
