//! Events without a waiting room, and buyers who reserve their seats.

use std::net::SocketAddr;
use std::time::Duration;

use api_types::client::{Call, calls};
use api_types::events::SectionRequest;
use api_types::reserve::ReserveAnswer;
use http_client::bearer;
use ops::entropy::random_hex;

use crate::bench::harness::{Error, Wait, ask_cluster, expect};
use crate::client::requests::TicketLimits;
use crate::client::{Answer, ClusterClient, Timeouts, open_event, requests};

/// One attempt may last longer than an election.
const TIMEOUTS: Timeouts = Timeouts {
    attempt: Duration::from_secs(5),
    total: Duration::from_secs(60),
};
const OPENING_TIMEOUT: Duration = Duration::from_secs(20);
const OPENING_PAUSE: Duration = Duration::from_millis(50);

/// Creates an event, and returns its id.
pub(super) async fn create_event(addresses: &[SocketAddr], sections: Vec<SectionRequest>) -> Result<String, Error> {
    let event = requests::event_on_fewest_shards(
        "Pauses",
        "Bench",
        3_600,
        TicketLimits {
            per_order: 16,
            per_buyer: 65_535,
        },
        sections,
    );
    Ok(open_event::submit(addresses, &event).await?.id)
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
    pub(super) async fn reserve_when_open(&self, call: &Call<ReserveAnswer>) -> Result<uuid::Uuid, Error> {
        let wait = Wait::new(OPENING_TIMEOUT, OPENING_PAUSE);
        loop {
            match granted_order(&self.request_seats(call).await?) {
                Ok(order) => return Ok(order),
                Err(error) => wait.pause_or(error).await?,
            }
        }
    }

    /// Releases the hold of an order.
    pub(super) async fn release(&self, order: uuid::Uuid) -> Result<(), Error> {
        let call = calls::order_cancel(&order.to_string());
        let answer = ask_cluster(&self.client, 0, &call, &self.bearer, TIMEOUTS).await?;
        expect("a release", 200, answer).map(drop)
    }

    async fn request_seats(&self, call: &Call<ReserveAnswer>) -> Result<Answer, Error> {
        let headers = format!("{}Idempotency-Key: {}\r\n", self.bearer, random_hex(8));
        ask_cluster(&self.client, 0, call, &headers, TIMEOUTS).await
    }
}

fn granted_order(answer: &Answer) -> Result<uuid::Uuid, Error> {
    let id = answer.order().and_then(|id| id.parse().ok());
    id.ok_or_else(|| Error::refused("a reservation", answer))
}
